package dev.darm.neural;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.darm.codec.SplitMix64;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A small language model of the Llama architecture (Touvron and others 2023) whose tokens are the bytes of UTF-8. Other programs know that architecture, so
 * they run it and its adapters unchanged. Tensors have the names and the order of rows of GGUF; the table of tokens also gives the scores. Immutable.
 */
public record Llama(Shape shape, SortedMap<String, WeightMatrix> tensors) {

    /** Unknown, beginning and end; a token for each byte; and one for a space, which SentencePiece writes otherwise. */
    public static final int TOKENS = 260;

    public static final int BEGIN = 1;
    public static final int END = 2;
    public static final int FIRST_BYTE = 3;
    public static final int SPACE = 259;
    public static final float EPSILON = LayerNorm.EPSILON;
    public static final float ROTARY_BASE = Rotary.BASE;

    static final String TABLE = "token_embd";

    /** A matrix that an adapter can change. */
    public record Projection(String name, int outputs, int inputs) {}

    /**
     * The sizes of a model.
     *
     * @param width of a token; an even multiple of {@code heads}
     * @param hidden units of a block's perceptron
     * @param context the most tokens that it reads; of a longer text it sees the beginning
     */
    public record Shape(int width, int blocks, int heads, int hidden, int context) {

        /** 105,024 parameters. */
        public static final Shape TINY = new Shape(64, 2, 4, 144, 128);

        public Shape {
            if (heads < 1 || width < 2 || width % (2L * heads) != 0 || blocks < 1 || hidden < 1 || context < 2)
                throw new IllegalArgumentException(
                        "expected sizes above 0 and a width that is an even multiple of the heads, found width %d, %d blocks, %d heads, %d hidden units and a context of %d"
                                .formatted(width, blocks, heads, hidden, context));
        }

        public List<Projection> projections() {
            List<Projection> all = new ArrayList<>();
            for (int block = 0; block < blocks; block++) {
                String in = "blk." + block + ".";
                for (String part : List.of("attn_q", "attn_k", "attn_v", "attn_output"))
                    all.add(new Projection(in + part, width, width));
                all.add(new Projection(in + "ffn_gate", hidden, width));
                all.add(new Projection(in + "ffn_up", hidden, width));
                all.add(new Projection(in + "ffn_down", width, hidden));
            }
            return all;
        }

        List<String> norms() {
            List<String> all = new ArrayList<>(List.of("output_norm"));
            for (int block = 0; block < blocks; block++)
                all.addAll(List.of("blk." + block + ".attn_norm", "blk." + block + ".ffn_norm"));
            return all;
        }

        /** The number of its weights; a double, for the sizes may be anybody's. */
        public double parameters() {
            return (double) width * (TOKENS + 1 + blocks * (4.0 * width + 3.0 * hidden + 2));
        }

        /** All tensors, each as rows by columns. */
        List<Projection> tensors() {
            List<Projection> all = projections();
            all.add(new Projection(TABLE, TOKENS, width));
            norms().forEach(name -> all.add(new Projection(name, 1, width)));
            return all;
        }
    }

    /** @throws IllegalArgumentException unless the tensors are those of the shape */
    public Llama {
        List<Projection> expected = shape.tensors();
        for (Projection one : expected) {
            WeightMatrix found = tensors.get(one.name);
            if (found == null || found.rows() != one.outputs || found.columns() != one.inputs)
                throw new IllegalArgumentException("%s: expected %d × %d numbers, found %s"
                        .formatted(one.name, one.outputs, one.inputs, found == null ? "none" : found));
        }
        if (tensors.size() != expected.size())
            throw new IllegalArgumentException("expected " + expected.size() + " tensors, found " + tensors.size());
        tensors = Collections.unmodifiableSortedMap(new TreeMap<>(tensors));
    }

    /** A model before any training. One seed gives the same weights everywhere. */
    public static Llama untrained(Shape shape, long seed) {
        SortedMap<String, WeightMatrix> tensors = new TreeMap<>();
        for (Projection one : shape.tensors()) {
            Layout layout = new Layout();
            if (one.name.endsWith("_norm")) layout.constant(one.inputs, 1);
            else layout.random(one.outputs, one.inputs, 0.04);
            tensors.put(
                    one.name,
                    new WeightMatrix(one.outputs, one.inputs, layout.initial(SplitMix64.at(seed, tensors.size()))));
        }
        return new Llama(shape, tensors);
    }

    WeightMatrix tensor(String name) {
        return Objects.requireNonNull(tensors.get(name), name);
    }

    /** @throws IllegalArgumentException if {@code adapter} names a matrix that this model has not, or has in another size */
    public void requireFits(Lora adapter) {
        List<Projection> own = shape.projections();
        for (Projection one : adapter.projections())
            if (!own.contains(one))
                throw new IllegalArgumentException(
                        "the adapter changes %s of %d × %d, which is no projection of its base"
                                .formatted(one.name, one.outputs, one.inputs));
    }

    /** This model with an adapter added into its matrices. Errors are those of {@link #requireFits} and {@link Lora#products}. */
    public Llama with(Lora adapter) {
        requireFits(adapter);
        SortedMap<String, WeightMatrix> merged = new TreeMap<>(tensors);
        adapter.products().forEach((name, product) -> {
            Matrix sum = tensor(name).matrix().repeated(1);
            sum.add(1, product.matrix());
            merged.put(name, WeightMatrix.of(sum));
        });
        return new Llama(shape, merged);
    }

    /** The surprise at texts, each read by itself, in nats a token; 0 for none. Not finite where weights are absurdly large. */
    public double loss(List<String> texts) {
        return LlamaLayers.whole(this).loss(texts, null);
    }

    /** The likeliest bytes after {@code beginning}, one after the other, until the model ends the text or its context is full. */
    public String continuation(String beginning) {
        LlamaLayers layers = LlamaLayers.whole(this);
        int[] tokens = tokens(beginning);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        while (tokens.length <= shape.context) {
            int next = layers.likeliestAfter(Arrays.copyOf(tokens, tokens.length - 1));
            if (next < FIRST_BYTE) break;
            text.write(next == SPACE ? ' ' : next - FIRST_BYTE);
            tokens[tokens.length - 1] = next;
            tokens = Arrays.copyOf(tokens, tokens.length + 1);
        }
        return text.toString(UTF_8);
    }

    /** With beginning and end, as far as the context reaches and one more. */
    int[] tokens(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        int[] tokens = new int[Math.min(bytes.length + 2, shape.context + 1)];
        tokens[0] = BEGIN;
        for (int i = 1; i < tokens.length; i++)
            tokens[i] = i > bytes.length ? END : bytes[i - 1] == ' ' ? SPACE : FIRST_BYTE + (bytes[i - 1] & 0xFF);
        return tokens;
    }
}
