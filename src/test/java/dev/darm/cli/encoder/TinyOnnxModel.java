package dev.darm.cli.encoder;

import static dev.darm.cli.encoder.JsonServer.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The folder of a model that says over again the first message of a conversation. Its network can do that only by what it is handed back as its past: it gives
 * the token that followed the first one in the text which is like the last one that it read, and behind "assistant" the first word of all.
 */
public final class TinyOnnxModel {

    public static final List<String> TOKENS = List.of(
            "<|im_start|>", "<|im_end|>", "?", "system", "user", "assistant", "the", "pump", "is", "red", "very");

    private static final int FLOAT = 1;
    private static final int INT64 = 7;

    private TinyOnnxModel() {}

    public static Path write(Path folder, String past) throws IOException {
        Files.createDirectories(folder.resolve("onnx"));
        Files.writeString(
                folder.resolve("config.json"),
                "{\"num_attention_heads\": 1, \"hidden_size\": %d, \"max_position_embeddings\": 900}"
                        .formatted(TOKENS.size()));
        Files.writeString(
                folder.resolve("tokenizer_config.json"),
                "{\"chat_template\": \"{{ '<|im_start|>' + message.role }}\"}");
        ObjectNode tokenizer = JSON.createObjectNode().put("version", "1.0");
        tokenizer.putObject("pre_tokenizer").put("type", "WhitespaceSplit");
        ObjectNode vocabulary = tokenizer
                .putObject("model")
                .put("type", "WordLevel")
                .put("unk_token", "?")
                .putObject("vocab");
        TOKENS.forEach(token -> vocabulary.put(token, TOKENS.indexOf(token)));
        for (int id = 0; id < 2; id++)
            tokenizer
                    .withArrayProperty("added_tokens")
                    .addObject()
                    .put("id", id)
                    .put("content", TOKENS.get(id))
                    .put("special", true)
                    .put("single_word", false)
                    .put("lstrip", false)
                    .put("rstrip", false)
                    .put("normalized", false);
        Files.writeString(folder.resolve("tokenizer.json"), tokenizer.toString());
        Files.write(folder.resolve("onnx/model.onnx"), message(1, 8, 8, message(2, 17), 7, graph(past)));
        return folder;
    }

    private static byte[] graph(String past) {
        int size = TOKENS.size();
        ByteBuffer rows = ByteBuffer.allocate(size * size * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        // a row for each token, in which "assistant" is "user"
        for (int token = 0; token < size; token++)
            rows.putFloat(
                    Float.BYTES * (token * size + (TOKENS.get(token).equals("assistant") ? token - 1 : token)), 1);
        return message(
                2, "echo",
                5, message(1, size, 1, size, 2, FLOAT, 8, "rows", 9, rows.array()),
                5, message(1, 1, 2, INT64, 8, "one", 7, 1),
                5, message(1, 2, 2, INT64, 8, "first two", 7, 0, 7, 1),
                1, message(4, "Gather", 1, "rows", 1, "input_ids", 2, "read"),
                1, message(4, "Unsqueeze", 1, "read", 1, "one", 2, "keys"),
                1, message(4, "Concat", 1, past, 1, "keys", 2, "present.0.key", 5, attribute("axis", 2)),
                1, message(4, "Squeeze", 1, "present.0.key", 1, "first two", 2, "text"),
                1, message(4, "Transpose", 1, "text", 2, "across"),
                1, message(4, "MatMul", 1, "read", 1, "across", 2, "alike"),
                1, message(4, "ArgMax", 1, "alike", 2, "first", 5, attribute("axis", 2), 5, attribute("keepdims", 0)),
                1, message(4, "Add", 1, "first", 1, "one", 2, "behind"),
                1, message(4, "Min", 1, "behind", 1, "position_ids", 2, "next"),
                1, message(4, "Gather", 1, "text", 1, "next", 2, "logits"),
                11, value("input_ids", INT64, "batch", "tokens"),
                11, value("position_ids", INT64, "batch", "tokens"),
                11, value("attention_mask", INT64, "batch", "all"),
                11, value(past, FLOAT, "batch", 1, "before", "width"),
                12, value("logits", FLOAT, "batch", "tokens", size),
                12, value("present.0.key", FLOAT, "batch", 1, "all", "width"));
    }

    private static byte[] attribute(String name, int value) {
        return message(1, name, 20, 2, 3, value);
    }

    private static byte[] value(String name, int type, Object... sizes) {
        ByteArrayOutputStream shape = new ByteArrayOutputStream();
        for (Object size : sizes) shape.writeBytes(message(1, message(size instanceof String ? 2 : 1, size)));
        return message(1, name, 2, message(1, message(1, type, 2, shape.toByteArray())));
    }

    /** A message of Protocol Buffers: by turns the number of a field, and a number, a text or bytes. */
    private static byte[] message(Object... fields) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int at = 0; at < fields.length; at += 2) {
            Object value =
                    fields[at + 1] instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : fields[at + 1];
            number(out, (Integer) fields[at] << 3 | (value instanceof byte[] ? 2 : 0));
            number(out, value instanceof byte[] bytes ? bytes.length : (Integer) value);
            if (value instanceof byte[] bytes) out.writeBytes(bytes);
        }
        return out.toByteArray();
    }

    private static void number(ByteArrayOutputStream out, int number) {
        int rest = number;
        for (; rest > 0x7F; rest >>>= 7) out.write(rest & 0x7F | 0x80);
        out.write(rest);
    }
}
