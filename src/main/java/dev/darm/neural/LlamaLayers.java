package dev.darm.neural;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A {@link Llama} as layers over flat weights, of which those that are trained come first. For one thread at a time. */
final class LlamaLayers {

    private final Llama model;
    private final Layout layout = new Layout();
    private final Map<String, Layer> projections = new LinkedHashMap<>();
    private final Map<String, Tensor> others = new LinkedHashMap<>();
    /** For each tensor of the layout, until they are in {@link #weights}. */
    private final List<Matrix> initial = new ArrayList<>();

    private final Rotary rotary;
    private final int trained;
    private final float[] weights;

    /** All weights are trained. */
    static LlamaLayers whole(Llama model) {
        return new LlamaLayers(model, null, false);
    }

    /** With an adapter only that is trained; it has factors for every projection, which {@code fourBits} keeps as {@link Nf4}. */
    LlamaLayers(Llama model, @Nullable Lora adapter, boolean fourBits) {
        this.model = model;
        Llama.Shape shape = model.shape();
        for (Llama.Projection one : shape.projections()) {
            Matrix matrix = model.tensor(one.name()).matrix();
            projections.put(
                    one.name(),
                    adapter == null
                            ? new Dense(projections.size(), place(matrix.transposed()), null)
                            : adapted(one.name(), matrix, adapter, fourBits));
        }
        int ofProjections = layout.parameters();
        others.put(Llama.TABLE, place(model.tensor(Llama.TABLE).matrix()));
        for (String norm : shape.norms())
            others.put(norm, place(model.tensor(norm).matrix()));
        trained = adapter == null ? layout.parameters() : ofProjections;
        weights = new float[layout.parameters()];
        for (Tensor tensor : layout.tensors()) tensor.in(weights).add(1, initial.removeFirst());
        rotary = Rotary.of(shape.context(), shape.width() / shape.heads());
    }

    private Layer adapted(String name, Matrix matrix, Lora adapter, boolean fourBits) {
        Lora.Factors pair = adapter.factors().get(name);
        if (pair == null)
            throw new IllegalArgumentException("expected an adapter for every projection, found none for " + name);
        Supplier<Matrix> frozen;
        if (fourBits) {
            Nf4 packed = new Nf4(matrix.values());
            int columns = matrix.columns();
            frozen = () -> Matrix.of(packed.values(), columns).transposed();
        } else {
            Matrix turned = matrix.transposed();
            frozen = () -> turned;
        }
        return new Adapted(
                frozen,
                place(pair.a().matrix().transposed()),
                place(pair.b().matrix().transposed()),
                adapter.scale());
    }

    private Tensor place(Matrix values) {
        initial.add(values);
        return layout.random(values.rows(), values.columns(), 0);
    }

    /** The layers for one text of so many tokens. */
    Layer over(int tokens) {
        Llama.Shape shape = model.shape();
        List<Layer> layers = new ArrayList<>(List.of(new TokenTable(other(Llama.TABLE))));
        for (int block = 0; block < shape.blocks(); block++) {
            String in = "blk." + block + ".";
            layers.add(new Residual(Series.of(
                    new RmsNorm(other(in + "attn_norm")),
                    new Abreast(
                            List.of(projection(in + "attn_q"), projection(in + "attn_k"), projection(in + "attn_v"))),
                    rotary,
                    new Attention(tokens, shape.heads(), shape.width() / shape.heads(), true),
                    projection(in + "attn_output"))));
            layers.add(new Residual(Series.of(
                    new RmsNorm(other(in + "ffn_norm")),
                    new Abreast(List.of(projection(in + "ffn_gate"), projection(in + "ffn_up"))),
                    new SwiGlu(),
                    projection(in + "ffn_down"))));
        }
        layers.add(new RmsNorm(other("output_norm")));
        layers.add(new TiedScores(other(Llama.TABLE)));
        return new Series(layers);
    }

    private Layer projection(String name) {
        return Objects.requireNonNull(projections.get(name), name);
    }

    private Tensor other(String name) {
        return Objects.requireNonNull(others.get(name), name);
    }

    /** A row for each of the first {@code read} tokens, with the scores of the one after it. */
    Layer.Output scores(int[] tokens, int read) {
        float[] input = new float[read];
        for (int i = 0; i < read; i++) input[i] = tokens[i];
        return over(read).forward(Matrix.of(input, read), () -> weights);
    }

    /** In nats a token; its derivatives are added to {@code gradient}, where there is one. */
    double loss(List<String> texts, float @Nullable [] gradient) {
        List<int[]> all = texts.stream().map(model::tokens).toList();
        int predicted = all.stream().mapToInt(tokens -> tokens.length - 1).sum();
        double sum = 0;
        for (int[] tokens : all) {
            int read = tokens.length - 1;
            float share = (float) read / predicted;
            Layer.Output scores = scores(tokens, read);
            Loss loss = Loss.crossEntropy(scores.value(), Arrays.copyOfRange(tokens, 1, tokens.length));
            sum += share * loss.value();
            if (gradient == null) continue;
            Matrix slope = Matrix.zeros(read, Llama.TOKENS);
            slope.add(share, loss.slope());
            scores.backward().apply(slope, gradient);
        }
        return sum;
    }

    int likeliestAfter(int[] tokens) {
        float[] last = scores(tokens, tokens.length)
                .value()
                .band(tokens.length - 1, 1)
                .repeated(1)
                .values();
        int best = 0;
        for (int token = 1; token < last.length; token++) if (last[token] > last[best]) best = token;
        return best;
    }

    float[] weights() {
        return weights;
    }

    /** So many of the weights are trained. */
    int trained() {
        return trained;
    }

    Layout layout() {
        return layout;
    }

    /** The model with the weights as they are now, but for an adapter. */
    Llama model() {
        SortedMap<String, WeightMatrix> tensors = new TreeMap<>(model.tensors());
        others.forEach((name, tensor) -> tensors.put(name, WeightMatrix.of(tensor.in(weights))));
        projections.forEach((name, layer) -> {
            if (layer instanceof Dense dense) tensors.put(name, turned(dense.matrix()));
        });
        return new Llama(model.shape(), tensors);
    }

    /** The factors of the adapter as they are now. */
    SortedMap<String, Lora.Factors> factors() {
        SortedMap<String, Lora.Factors> factors = new TreeMap<>();
        projections.forEach((name, layer) -> {
            if (layer instanceof Adapted adapted)
                factors.put(name, new Lora.Factors(turned(adapted.down()), turned(adapted.up())));
        });
        return factors;
    }

    private WeightMatrix turned(Tensor tensor) {
        return WeightMatrix.of(tensor.in(weights).transposed());
    }
}
