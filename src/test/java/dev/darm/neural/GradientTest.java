package dev.darm.neural;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The backward pass against central differences in double precision, for every weight of small models with every kind of layer. */
@Tag("computing")
class GradientTest {

    private static final double STEP = 1e-6;

    @Test
    void thePerceptronHasTheGradientOfItsLoss() {
        checkSquared(Mlp.of(12, 9, 17, 5));
    }

    @Test
    void theTransformerHasTheGradientOfItsLoss() {
        checkSquared(Transformer.of(4, new Attention(3, 2, 3, false), 10, 5));
    }

    @Test
    void aCausalModelWithTiedEmbeddingsHasTheGradientOfItsLoss() {
        Layout layout = new Layout();
        Tensor table = layout.random(5, 6, 0.3);
        Layer block = Transformer.block(layout, new Attention(4, 2, 3, true), 10, 0.3);
        Layer layers = Series.of(new TokenTable(table), block, new TiedScores(table));
        Matrix input = Matrix.of(new float[] {0, 3, 3, 1, 4, 2, 0, 1}, 4);
        int[] next = {3, 3, 1, 4, 2, 0, 1, 1};

        check(layout, layers, input, y -> Loss.crossEntropy(y, next), y -> Textbook.crossEntropy(y, next));
    }

    @Test
    void aLlamaAndItsAdapterHaveTheGradientOfTheirLoss() {
        Llama model = Llama.untrained(new Llama.Shape(8, 1, 2, 6, 5), 1);
        Lora adapter = Lora.untrained(model.shape().projections(), 2, 1);
        Matrix input = Matrix.of(new float[] {1, 70, 259, 70, 9}, 5);
        int[] next = {70, 259, 70, 9, 2};
        // the base's own matrices are too small for a change of the adapter to show beside rounding
        Llama base = model.with(Samples.adapter(model.shape(), 4, 2, 0.3));
        for (LlamaLayers layers : List.of(
                LlamaLayers.whole(model), new LlamaLayers(base, adapter, false), new LlamaLayers(base, adapter, true)))
            check(
                    layers.layout(),
                    layers.over(5),
                    input,
                    y -> Loss.crossEntropy(y, next),
                    y -> Textbook.crossEntropy(y, next));
    }

    private static void checkSquared(Layered network) {
        Matrix input = Matrix.of(Samples.normal(2 * network.inputs(), 1, 1), network.inputs());
        Matrix target = Matrix.of(Samples.normal(2 * network.outputs(), 2, 1), network.outputs());
        double[][] wide = Textbook.widened(target);

        check(network.layout(), network.layers(), input, y -> Loss.squared(y, target), y -> Textbook.squared(y, wide));
    }

    private static void check(
            Layout layout,
            Layer layers,
            Matrix input,
            Function<Matrix, Loss> lossOf,
            ToDoubleFunction<double[][]> exactOf) {
        float[] weights = layout.initial(3);
        // gains of one and biases of zero would hide mistakes
        GaussianMutation.apply(weights, 4, 0.3);
        double[] wide = Textbook.widened(Matrix.of(weights, weights.length))[0];
        ToDoubleFunction<double[]> exact =
                at -> exactOf.applyAsDouble(new Textbook(at).forward(layers, Textbook.widened(input)));

        Layer.Output output = layers.forward(input, () -> weights);
        Loss loss = lossOf.apply(output.value());
        float[] gradient = new float[weights.length];
        output.backward().apply(loss.slope(), gradient);

        assertThat(loss.value() / exact.applyAsDouble(wide)).isCloseTo(1, within(1e-6));
        for (Tensor tensor : layout.tensors()) {
            double error = 0;
            double length = 0;
            for (int i = tensor.at(); i < tensor.end(); i++) {
                double expected = derivative(exact, wide, i);
                error = Math.hypot(error, gradient[i] - expected);
                length = Math.hypot(length, expected);
            }
            assertThat(error).as("%s", tensor).isLessThan(1e-5 * length);
        }
    }

    private static double derivative(ToDoubleFunction<double[]> function, double[] at, int index) {
        double[] above = at.clone();
        double[] below = at.clone();
        above[index] += STEP;
        below[index] -= STEP;
        return (function.applyAsDouble(above) - function.applyAsDouble(below)) / (2 * STEP);
    }
}
