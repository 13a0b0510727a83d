package dev.darm.cli.encoder;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The weights in a model's file, by their names. Of the ONNX format, which is protocol buffers, this reads what it needs: the model's graph (field
 * 7), its initializers (5), and of each the floats (4), the name (8) and the raw values (9).
 */
final class OnnxWeights {

    private static final int GRAPH = 7;
    private static final int INITIALIZER = 5;
    private static final int FLOATS = 4;
    private static final int NAME = 8;
    private static final int RAW = 9;

    private static final int VARINT = 0;
    private static final int EIGHT_BYTES = 1;
    private static final int LENGTH = 2;
    private static final int FOUR_BYTES = 5;

    private final Map<String, ByteBuffer> byName = new HashMap<>();

    private OnnxWeights() {}

    static OnnxWeights of(ByteBuffer file) throws IOException {
        OnnxWeights weights = new OnnxWeights();
        try {
            ByteBuffer model = file.slice().order(ByteOrder.LITTLE_ENDIAN);
            for (ByteBuffer graph = next(model, GRAPH); graph != null; graph = next(model, GRAPH))
                for (ByteBuffer one = next(graph, INITIALIZER); one != null; one = next(graph, INITIALIZER))
                    weights.add(one);
        } catch (BufferUnderflowException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | ArithmeticException e) {
            throw new IOException("the model's file is cut or of another format", e);
        }
        return weights;
    }

    private void add(ByteBuffer initializer) {
        ByteBuffer name = next(initializer.slice(), NAME);
        ByteBuffer values = next(initializer.slice(), RAW);
        if (values == null) values = next(initializer.slice(), FLOATS);
        if (name != null && values != null)
            byName.put(StandardCharsets.UTF_8.decode(name).toString(), values);
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    /** The values of the weights {@code name}, as they lie in the file. */
    ByteBuffer values(String name) throws IOException {
        ByteBuffer values = byName.get(name);
        if (values == null) throw new IOException("the model has no weights " + name);
        return values;
    }

    /** The next field {@code wanted} of {@code message}, which is read up to behind it; null when there is no more. */
    private static @Nullable ByteBuffer next(ByteBuffer message, int wanted) {
        while (message.hasRemaining()) {
            long tag = varint(message);
            switch ((int) (tag & 7)) {
                case VARINT -> varint(message);
                case EIGHT_BYTES -> message.position(message.position() + Long.BYTES);
                case FOUR_BYTES -> message.position(message.position() + Integer.BYTES);
                case LENGTH -> {
                    int length = Math.toIntExact(varint(message));
                    ByteBuffer field = message.slice(message.position(), length).order(ByteOrder.LITTLE_ENDIAN);
                    message.position(message.position() + length);
                    if (tag >> 3 == wanted) return field;
                }
                default -> throw new IllegalArgumentException("no such kind of field: " + (tag & 7));
            }
        }
        return null;
    }

    private static long varint(ByteBuffer message) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte part = message.get();
            value |= (long) (part & 0x7F) << shift;
            if (part >= 0) break;
        }
        return value;
    }
}
