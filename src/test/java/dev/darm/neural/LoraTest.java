package dev.darm.neural;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.darm.learning.train.Averaging;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The laws of low-rank adapters and of their base in four bits. */
class LoraTest {

    private static final Llama.Shape SHAPE = new Llama.Shape(16, 2, 2, 24, 32);
    private static final Llama BASE = Llama.untrained(SHAPE, 1);
    private static final List<String> TEXTS = List.of("The gate is red.", "A pump runs dry.", "Bees like thyme.");

    private static Lora built(int layers, int matrices, int width, int rank) {
        return Lora.untrained(
                IntStream.range(0, layers * matrices)
                        .mapToObj(i -> new Llama.Projection("m" + i, width, width))
                        .toList(),
                rank,
                1);
    }

    @Test
    void adaptersThatAreBuiltHaveThePapersNumbersOfParameters() {
        assertThat(100.0 * built(1, 1, 4096, 16).parameters() / (4096 * 4096)).isCloseTo(0.78, within(0.005));
        assertThat(built(32, 4, 4096, 16).parameters()).isEqualTo(16_777_216);
        assertThat(built(12, 4, 1024, 8).parameters()).isEqualTo(786_432);
        assertThat(built(1, 1, 64, 16).scale()).isEqualTo(2);
        assertThat(Llama.untrained(Llama.Shape.TINY, 1).tensors().values().stream()
                        .mapToInt(one -> one.values().length)
                        .sum())
                .isEqualTo(105_024)
                .isEqualTo((int) Llama.Shape.TINY.parameters());
    }

    @Test
    void anUntrainedAdapterChangesNoBit() {
        Lora untrained = Lora.untrained(SHAPE.projections(), 4, 1);

        assertThat(new LlamaLayers(BASE, untrained, false).loss(TEXTS, null)).isEqualTo(BASE.loss(TEXTS));
        assertThat(BASE.with(untrained)).isEqualTo(BASE);
    }

    @Test
    void aMergedAdapterDoesWhatItDoesBesideTheMatrices() {
        Lora adapter = Samples.adapter(SHAPE, 4, 2, 0.3);

        assertThat(BASE.with(adapter).loss(TEXTS))
                .isCloseTo(new LlamaLayers(BASE, adapter, false).loss(TEXTS, null), within(1e-5))
                .isNotCloseTo(BASE.loss(TEXTS), within(1e-3));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void trainingAnAdapterLowersTheLossAndLeavesTheBaseAlone(boolean fourBits) {
        LlamaTrainer trainer = LlamaTrainer.ofAdapter(BASE, Lora.untrained(SHAPE.projections(), 4, 1), 0.01, fourBits);
        for (int step = 0; step < 30; step++) trainer.step(TEXTS);

        assertThat(BASE.with(trainer.adapter()).loss(TEXTS)).isLessThan(BASE.loss(TEXTS) - 0.2);
        assertThat(trainer.model()).isEqualTo(BASE);
    }

    @Test
    void aModelGoesOnWithWhatItHasLearnedAndEnds() {
        LlamaTrainer trainer = LlamaTrainer.ofAll(BASE, 0.02);
        for (int step = 0; step < 120; step++) trainer.step(List.of("Der Zaun ist grün."));

        assertThat(trainer.model().continuation("Der Z")).isEqualTo("aun ist grün.");
        assertThat(trainer.model().continuation("x".repeat(100))).isEmpty();
    }

    @Test
    void theNearestAdapterOfItsOwnRankHasTheSameProducts() {
        SortedMap<String, WeightMatrix> products =
                Samples.adapter(SHAPE, 3, 2, 0.3).products();

        Lora.nearest(products, 3)
                .products()
                .forEach((name, product) -> assertThat(product.values())
                        .containsExactly(
                                Objects.requireNonNull(products.get(name)).values(), within(1e-5f)));
    }

    @Test
    void oneStepOfAveragingEqualsOneOfCentralTraining() {
        // equally long, so that an example weighs the same everywhere
        List<Averaging.Trained> apart = List.of(
                new Averaging.Trained(descended(TEXTS.subList(0, 1)), 1),
                new Averaging.Trained(descended(TEXTS.subList(1, 3)), 2));
        Lora start = Lora.untrained(SHAPE.projections(), 4, 1);

        Lora averaged =
                new Averaging(Averaging.Rule.MEAN, 1000).of(start, apart, 0).adapter();

        Lora central = descended(TEXTS);
        assertThat(Averaging.length(Averaging.update(central, averaged)))
                .isLessThan(1e-5 * Averaging.length(Averaging.update(start, central)));
    }

    /** After one step of plain gradient descent. */
    private static Lora descended(List<String> texts) {
        LlamaLayers layers = new LlamaLayers(BASE, Lora.untrained(SHAPE.projections(), 4, 1), false);
        float[] gradient = new float[layers.weights().length];
        layers.loss(texts, gradient);
        for (int i = 0; i < layers.trained(); i++) layers.weights()[i] -= gradient[i];
        return new Lora(8, layers.factors());
    }

    @Test
    void fourBitsHaveTheKnownErrorAndSize() {
        float[] normal = Samples.normal(1 << 16, 1, 1);
        Nf4 packed = new Nf4(normal);
        float[] rounded = packed.values();

        double squares = IntStream.range(0, normal.length)
                .mapToDouble(i -> Math.pow(normal[i] - rounded[i], 2))
                .sum();
        assertThat(Math.sqrt(squares / normal.length)).isCloseTo(0.092, within(0.002));
        assertThat(8.0 * packed.bytes() / normal.length).isEqualTo(4.5);
        assertThat(new Nf4(rounded).values()).isEqualTo(rounded);
        assertThat(new Nf4(new float[65]).values()).hasSize(65).containsOnly(0);
    }

    @Test
    void aSumOfAdaptersOfOtherRanksScalesAndMatricesDoesWhatTheyDoOneAfterTheOther() {
        Llama model = Llama.untrained(new Llama.Shape(16, 1, 2, 16, 48), 1);
        List<Llama.Projection> all = model.shape().projections();
        Lora first = drawn(all, 2, 7);
        Lora second = drawn(all.subList(1, 3), 3, 1.5f);

        Lora sum = Lora.sum(List.of(first, second));

        assertThat(sum.rank()).isEqualTo(5);
        for (Llama.Projection one : all)
            assertThat(model.with(sum).tensor(one.name()).values())
                    .containsExactly(
                            model.with(first).with(second).tensor(one.name()).values(), within(1e-5f));
        assertThatThrownBy(() -> Lora.sum(List.of(
                        first, drawn(List.of(new Llama.Projection(all.getFirst().name(), 3, 3)), 2, 1))))
                .hasMessageContaining("the same size");
    }

    private static Lora drawn(List<Llama.Projection> projections, int rank, float alpha) {
        SortedMap<String, Lora.Factors> factors = new TreeMap<>();
        for (Llama.Projection one : projections)
            factors.put(
                    one.name(),
                    new Lora.Factors(
                            new WeightMatrix(rank, one.inputs(), Samples.normal(rank * one.inputs(), rank, 1)),
                            new WeightMatrix(one.outputs(), rank, Samples.normal(rank * one.outputs(), -rank, 1))));
        return new Lora(alpha, factors);
    }

    @Test
    void sixteenBitsKeepWhatIsTooLargeForThem() {
        assertThat(new WeightMatrix(1, 2, new float[] {0.1f, 1e6f})
                        .inSixteenBits()
                        .values())
                .containsExactly(0.099975586f, 1e6f);
    }
}
