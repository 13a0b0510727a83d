package dev.darm.journey;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** A model in GGUF that says "ANSWER: 42" and ends, whatever it is asked. Its weights are set by hand, so that each of three tokens leads to the next. */
public final class FortyTwo {

    private static final int WIDTH = 32;
    private static final int ALIGNED = 32;

    // the kinds of values and of tokens in GGUF
    private static final int U32 = 4;
    private static final int I32 = 5;
    private static final int F32 = 6;
    private static final int TEXT = 8;
    private static final int LIST = 9;
    private static final List<Integer> SPECIAL = List.of(2, 3, 3);
    private static final int BYTE = 6;

    private record Tensor(String name, int rows, float[] values) {}

    private FortyTwo() {}

    /** Returns its file in {@code folder}. */
    public static Path write(Path folder) throws IOException {
        return Files.write(folder.resolve("forty-two.gguf"), model());
    }

    private static byte[] model() {
        List<String> tokens = new ArrayList<>(List.of("<unk>", "<s>", "</s>"));
        for (int value = 0; value < 256; value++) tokens.add("<0x%02X>".formatted(value));
        tokens.add("\u2581");
        int first = tokens.size();
        tokens.addAll(List.of("\u2581ANSWER:", "\u258142"));
        float[] in = new float[tokens.size() * WIDTH];
        float[] out = new float[in.length];
        for (int token = 0; token < tokens.size(); token++) in[token * WIDTH + Math.max(0, token - first + 1)] = 1;
        out[first * WIDTH] = 10;
        out[(first + 1) * WIDTH + 1] = 10;
        out[2 * WIDTH + 2] = 10;
        float[] ones = new float[WIDTH];
        Arrays.fill(ones, 1);
        List<Tensor> tensors = new ArrayList<>(
                List.of(new Tensor("token_embd", tokens.size(), in), new Tensor("output", tokens.size(), out)));
        for (String norm : List.of("output_norm", "blk.0.attn_norm", "blk.0.ffn_norm"))
            tensors.add(new Tensor(norm, 1, ones));
        for (String part : List.of("attn_q", "attn_k", "attn_v", "attn_output", "ffn_gate", "ffn_up", "ffn_down"))
            tensors.add(new Tensor("blk.0." + part, WIDTH, new float[WIDTH * WIDTH]));
        Map<String, Integer> sizes = Map.of(
                "context_length",
                8192,
                "embedding_length",
                WIDTH,
                "block_count",
                1,
                "feed_forward_length",
                WIDTH,
                "attention.head_count",
                1);

        ByteBuffer file = ByteBuffer.allocate(1 << 18)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put("GGUF".getBytes(StandardCharsets.US_ASCII))
                .putInt(3)
                .putLong(tensors.size())
                .putLong(sizes.size() + 5L);
        text(text(file, "general.architecture").putInt(TEXT), "llama");
        text(text(file, "tokenizer.ggml.model").putInt(TEXT), "llama");
        sizes.forEach((key, size) -> text(file, "llama." + key).putInt(U32).putInt(size));
        text(file, "llama.attention.layer_norm_rms_epsilon").putInt(F32).putFloat(1e-5f);
        text(file, "tokenizer.ggml.tokens").putInt(LIST).putInt(TEXT).putLong(tokens.size());
        tokens.forEach(token -> text(file, token));
        text(file, "tokenizer.ggml.token_type").putInt(LIST).putInt(I32).putLong(tokens.size());
        for (int token = 0; token < tokens.size(); token++)
            file.putInt(token < SPECIAL.size() ? SPECIAL.get(token) : token < first - 1 ? BYTE : 1);
        long offset = 0;
        for (Tensor tensor : tensors) {
            text(file, tensor.name + ".weight")
                    .putInt(2)
                    .putLong(WIDTH)
                    .putLong(tensor.rows)
                    .putInt(0)
                    .putLong(offset);
            offset += (long) Float.BYTES * tensor.values.length;
        }
        file.position(Math.ceilDiv(file.position(), ALIGNED) * ALIGNED);
        for (Tensor tensor : tensors) for (float value : tensor.values) file.putFloat(value);
        return Arrays.copyOf(file.array(), file.position());
    }

    private static ByteBuffer text(ByteBuffer file, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return file.putLong(bytes.length).put(bytes);
    }
}
