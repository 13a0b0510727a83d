package dev.darm.neural;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** P42 of DARM-ANN 6.0 on the agents' perceptron; what it prints stands in {@code docs/performance.md}. */
class InterleavingTest {

    private static final NeuralNetwork NETWORK = NeuralNetwork.mlp();

    private final Random random = new Random(1);

    private float[][] units(int count, int length) {
        float[][] all = new float[count][length];
        for (float[] one : all)
            for (int i = 0; i < length; i++) one[i] = (float) (random.nextGaussian() / Math.sqrt(length));
        return all;
    }

    private static float[] trained(float[] from, float[][] inputs, float[][] targets, int first, int end) {
        Trainer trainer = new Trainer(NETWORK, from, 0.003);
        for (int step = 0; step < 40; step++)
            trainer.step(Arrays.copyOfRange(inputs, first, end), Arrays.copyOfRange(targets, first, end));
        return trainer.weights();
    }

    private static double distance(float[] one, float[] other) {
        return Math.sqrt(IntStream.range(0, one.length)
                .mapToDouble(i -> (one[i] - other[i]) * (one[i] - other[i]))
                .sum());
    }

    private static double loss(float[] weights, float[][] inputs, float[][] targets, int first, int end) {
        return IntStream.range(first, end)
                .mapToDouble(i -> Math.pow(distance(NETWORK.forward(weights, inputs[i]), targets[i]), 2))
                .average()
                .orElseThrow();
    }

    private static Matrix row(float[] values) {
        Matrix row = Matrix.zeros(1, values.length);
        System.arraycopy(values, 0, row.values(), row.start(0), values.length);
        return row;
    }

    /** The gradient of the loss on the pairs from {@code first} to {@code end}. */
    private static float[] gradient(float[] weights, float[][] inputs, float[][] targets, int first, int end) {
        float[] sum = new float[weights.length];
        for (int i = first; i < end; i++) {
            Layer.Output output = Layered.of(NETWORK).layers().forward(row(inputs[i]), () -> weights);
            output.backward()
                    .apply(Loss.squared(output.value(), row(targets[i])).slope(), sum);
        }
        return sum;
    }

    /** Of the length of all steps from {@code old} on the pairs from {@code first}, the share that goes uphill on the loss of the pairs 0 to 40. */
    private static double away(float[] old, float[][] inputs, float[][] targets, int first) {
        Trainer trainer = new Trainer(NETWORK, old, 0.003);
        double away = 0;
        double all = 0;
        for (int step = 0; step < 40; step++) {
            float[] before = trainer.weights();
            float[] uphill = gradient(before, inputs, targets, 0, 40);
            trainer.step(Arrays.copyOfRange(inputs, first, 90), Arrays.copyOfRange(targets, first, 90));
            float[] after = trainer.weights();
            double along = IntStream.range(0, after.length)
                    .mapToDouble(i -> (after[i] - before[i]) * uphill[i])
                    .sum();
            away += Math.max(0, along) / distance(uphill, new float[uphill.length]);
            all += distance(after, before);
        }
        return away / all;
    }

    @Test
    void theShareOfAStepThatLeadsAwayFromWhatWasKnownIsWithinTheBound() {
        float[][] inputs = units(90, NETWORK.inputs());
        float[][] targets = units(90, NETWORK.outputs());
        float[] old = trained(NETWORK.initial(1), inputs, targets, 0, 40);

        double alone = away(old, inputs, targets, 40);
        double interleaved = away(old, inputs, targets, 20);

        System.out.printf("away from the old pairs: %.3f alone, %.3f with 20 of them in between%n", alone, interleaved);
        assertThat(interleaved).isLessThan(alone).isLessThan(1 / 1.4);
    }

    @Test
    void twentyOldPairsBetweenFiftyNewOnesAreNotForgotten() {
        // 0 to 20 old and never replayed, 20 to 40 old and replayed, 40 to 90 new
        float[][] inputs = units(90, NETWORK.inputs());
        float[][] targets = units(90, NETWORK.outputs());
        float[] old = trained(NETWORK.initial(1), inputs, targets, 0, 40);

        float[] alone = trained(old, inputs, targets, 40, 90);
        float[] interleaved = trained(old, inputs, targets, 20, 90);

        for (float[] weights : List.of(old, alone, interleaved))
            System.out.printf(
                    "moved %.2f; loss on old pairs: replayed %.3f, others %.3f; on new ones %.3f%n",
                    distance(weights, old),
                    loss(weights, inputs, targets, 20, 40),
                    loss(weights, inputs, targets, 0, 20),
                    loss(weights, inputs, targets, 40, 90));
        assertThat(loss(interleaved, inputs, targets, 20, 40)).isLessThan(0.2 * loss(alone, inputs, targets, 20, 40));
        assertThat(loss(interleaved, inputs, targets, 40, 90)).isLessThan(0.2 * loss(old, inputs, targets, 40, 90));
    }
}
