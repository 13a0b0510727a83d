package dev.darm.learning.file;

import dev.darm.neural.Llama;
import dev.darm.neural.WeightMatrix;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The GGUF file of a {@link Llama}: a base that nodes can run and train on. llama.cpp and Ollama run it too. */
public final class LlamaFile {

    /** Beyond so many parameters a round would keep a small board busy for hours. */
    public static final int MOST_PARAMETERS = 4_000_000;

    private static final int LONGEST_CONTEXT = 512;
    /** Numbers that a pass through one text may keep for its way back: 64 MB. */
    private static final int MOST_ACTIVATIONS = 16_000_000;

    private static final int MOST_BLOCKS = 64;
    private static final String WEIGHT = ".weight";
    private static final String VOCABULARY = "tokenizer.ggml.tokens";

    private LlamaFile() {}

    /** The file of the base that comes with DARM; {@code docs/adapters.md} says how it was made. */
    public static byte[] builtIn() {
        try (InputStream in = Objects.requireNonNull(LlamaFile.class.getResourceAsStream("tiny.gguf"), "tiny.gguf")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its matrices are rounded to 16 bits. */
    public static byte[] write(Llama model, String name) {
        Llama.Shape shape = model.shape();
        int[] kinds = new int[Llama.TOKENS];
        // unknown, control, control, bytes, and a normal one
        Arrays.setAll(kinds, token -> token == 0 ? 2 : token < Llama.FIRST_BYTE ? 3 : token < Llama.SPACE ? 6 : 1);
        GgufWriter file = new GgufWriter()
                .text("general.architecture", "llama")
                .text("general.type", "model")
                .text("general.name", name)
                .whole("general.file_type", 1)
                .whole("llama.context_length", shape.context())
                .whole("llama.embedding_length", shape.width())
                .whole("llama.block_count", shape.blocks())
                .whole("llama.feed_forward_length", shape.hidden())
                .whole("llama.attention.head_count", shape.heads())
                .whole("llama.attention.head_count_kv", shape.heads())
                .number("llama.attention.layer_norm_rms_epsilon", Llama.EPSILON)
                .number("llama.rope.freq_base", Llama.ROTARY_BASE)
                .text("tokenizer.ggml.model", "llama")
                .texts(VOCABULARY, vocabulary())
                .words("tokenizer.ggml.scores", Gguf.F32, new int[Llama.TOKENS])
                .words("tokenizer.ggml.token_type", Gguf.I32, kinds)
                .whole("tokenizer.ggml.bos_token_id", Llama.BEGIN)
                .whole("tokenizer.ggml.eos_token_id", Llama.END)
                .flag("tokenizer.ggml.add_bos_token", true)
                .flag("tokenizer.ggml.add_space_prefix", false);
        model.tensors()
                .forEach((tensor, matrix) ->
                        file.tensor(tensor + WEIGHT, matrix, matrix.rows() == 1 ? FloatFormat.F32 : FloatFormat.F16));
        return file.bytes();
    }

    private static List<String> vocabulary() {
        List<String> tokens = new ArrayList<>(List.of("<unk>", "<s>", "</s>"));
        for (int value = 0; value < 256; value++) tokens.add("<0x%02X>".formatted(value));
        tokens.add("\u2581");
        return tokens;
    }

    /** Whether the model of this header has bytes for tokens, as those that {@link #write} makes. */
    public static boolean isRunnable(ByteBuffer header) {
        return isRunnable(new Gguf(header));
    }

    private static boolean isRunnable(Gguf file) {
        return file.text("general.architecture").equals("llama")
                && file.length(VOCABULARY) == Llama.TOKENS
                && file.texts(VOCABULARY, Llama.TOKENS).equals(vocabulary());
    }

    /** @throws IllegalArgumentException if it is damaged, too large, or of another kind */
    public static Llama read(ByteBuffer bytes) {
        Gguf file = new Gguf(bytes);
        if (!isRunnable(file))
            throw new IllegalArgumentException(
                    "expected a base that nodes can run, as `./darm adapter base` makes one; found a model of another architecture or with other tokens");
        Llama.Shape shape = new Llama.Shape(
                file.whole("llama.embedding_length"),
                file.whole("llama.block_count"),
                file.whole("llama.attention.head_count"),
                file.whole("llama.feed_forward_length"),
                file.whole("llama.context_length"));
        requireSmall(shape);
        if (file.value("llama.rope.freq_base", Double.class) != Llama.ROTARY_BASE)
            throw new IllegalArgumentException("llama.rope.freq_base: expected " + Llama.ROTARY_BASE);
        // tensors may lie on top of each other, so a small file can name any amount of them
        if (file.entries().values().stream()
                        .mapToDouble(entry -> (double) entry.rows() * entry.columns())
                        .sum()
                != shape.parameters())
            throw new IllegalArgumentException(
                    "expected tensors of %.0f numbers in all, found others".formatted(shape.parameters()));
        SortedMap<String, WeightMatrix> tensors = new TreeMap<>();
        for (String name : file.entries().keySet()) tensors.put(name.replace(WEIGHT, ""), file.matrix(name));
        return new Llama(shape, tensors);
    }

    /** Refuses a shape that nodes do not run. */
    public static void requireSmall(Llama.Shape shape) {
        if (shape.parameters() > MOST_PARAMETERS || shape.context() > LONGEST_CONTEXT)
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT,
                    "expected at most %,d parameters and a context of at most %d, found %,.0f and %d",
                    MOST_PARAMETERS,
                    LONGEST_CONTEXT,
                    shape.parameters(),
                    shape.context()));
        double aToken = 16.0 * shape.width() + 8.0 * shape.hidden() + (double) shape.heads() * shape.context();
        if (shape.blocks() > MOST_BLOCKS || aToken * shape.context() * shape.blocks() > MOST_ACTIVATIONS)
            throw new IllegalArgumentException(
                    "expected a model whose pass through a text takes at most 64 MB, found " + shape);
    }
}
