package dev.darm.learning.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.neural.WeightMatrix;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A safetensors file of matrices: the length of a header, the header as JSON, and the numbers (huggingface/safetensors, README). */
final class Safetensors {

    static final ObjectMapper JSON = new ObjectMapper();

    private Safetensors() {}

    private static int headerLength(ByteBuffer file) {
        long length = file.capacity() < Long.BYTES ? -1 : file.getLong(0);
        if (length < 2 || length > file.capacity() - Long.BYTES)
            throw new IllegalArgumentException(
                    "the file is cut short or is no safetensors: expected a header within its " + file.capacity()
                            + " bytes");
        return (int) length;
    }

    private static JsonNode header(byte[] bytes) {
        int length = headerLength(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN));
        return object(new String(bytes, Long.BYTES, length, UTF_8), "the header");
    }

    /** The texts that it holds beside the matrices, by their keys. */
    static JsonNode metadata(byte[] bytes) {
        return header(bytes).path("__metadata__");
    }

    static SortedMap<String, WeightMatrix> read(byte[] bytes) {
        ByteBuffer file = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        long length = headerLength(file);
        SortedMap<String, WeightMatrix> matrices = new TreeMap<>();
        long numbers = 0;
        for (Map.Entry<String, JsonNode> tensor : header(bytes).properties()) {
            if (tensor.getKey().equals("__metadata__")) continue;
            WeightMatrix matrix = matrix(tensor.getKey(), tensor.getValue(), file, Long.BYTES + length);
            numbers += (long) matrix.rows() * matrix.columns();
            FloatFormat.requireRoom(numbers, bytes.length);
            matrices.put(tensor.getKey(), matrix);
        }
        return matrices;
    }

    private static WeightMatrix matrix(String name, JsonNode entry, ByteBuffer file, long first) {
        FloatFormat format = Stream.of(FloatFormat.values())
                .filter(one -> one.name().equals(entry.path("dtype").asText()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        name + ": expected F32, F16 or BF16, found " + entry.path("dtype")));
        long rows = entry.at("/shape/0").asLong();
        long columns = entry.at("/shape/1").asLong();
        long from = entry.at("/data_offsets/0").asLong();
        if (entry.path("shape").size() != 2
                || from < 0
                || entry.at("/data_offsets/1").asLong() - from != rows * columns * format.bytes)
            throw new IllegalArgumentException("%s: expected a matrix and as many bytes as it takes, found %s at %s"
                    .formatted(name, entry.path("shape"), entry.path("data_offsets")));
        return format.read(name, file, first + from, rows, columns);
    }

    static JsonNode object(String json, String what) {
        try {
            if (JSON.readTree(json) instanceof ObjectNode object) return object;
            throw new IllegalArgumentException(what + ": expected a JSON object");
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(what + ": expected JSON, found: " + e.getOriginalMessage(), e);
        }
    }

    static byte[] write(SortedMap<String, WeightMatrix> matrices) {
        return write(matrices, Map.of());
    }

    static byte[] write(SortedMap<String, WeightMatrix> matrices, Map<String, String> metadata) {
        ObjectNode header = JSON.createObjectNode();
        new TreeMap<>(metadata).forEach(header.putObject("__metadata__").put("format", "pt")::put);
        ByteArrayOutputStream numbers = new ByteArrayOutputStream();
        matrices.forEach((name, matrix) -> {
            ObjectNode entry = header.putObject(name).put("dtype", FloatFormat.F32.name());
            ArrayNode shape = entry.putArray("shape");
            // the gains of a norm are a vector
            if (!name.endsWith("norm.weight")) shape.add(matrix.rows());
            shape.add(matrix.columns());
            int from = numbers.size();
            numbers.writeBytes(FloatFormat.F32.write(matrix.values()));
            entry.putArray("data_offsets").add(from).add(numbers.size());
        });
        byte[] json = header.toString().getBytes(UTF_8);
        byte[] padding = " ".repeat(Math.floorMod(-json.length, Long.BYTES)).getBytes(UTF_8);
        return ByteBuffer.allocate(Long.BYTES + json.length + padding.length + numbers.size())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong((long) json.length + padding.length)
                .put(json)
                .put(padding)
                .put(numbers.toByteArray())
                .array();
    }
}
