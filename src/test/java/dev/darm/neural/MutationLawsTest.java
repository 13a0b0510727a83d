package dev.darm.neural;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.darm.codec.SplitMix64;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class MutationLawsTest {

    private static final double SIGMA = 0.01;
    private static final int CHILDREN = 2000;

    /** The weights of the small network's first matrix. */
    private static final int WEIGHTS = 12 * 12;

    private final NeuralNetwork mlp = NeuralNetwork.mlp();
    private final LowRankMutation law = new LowRankMutation(mlp, mlp.initial(1), 2);
    private final float[] input = Samples.units(1, 512, 4)[0];

    /** Saved genomes are seeds: whoever changes these numbers changes every agent that was ever saved. */
    @Test
    void aSeedGivesTheBitsThatItAlwaysGave() {
        assertThat(Samples.normal(3, 42, SIGMA)).containsExactly(0.015045348f, 0.009167312f, 9.357829E-4f);
        assertThat(Arrays.hashCode(Samples.normal(100_000, 42, SIGMA))).isEqualTo(629306486);
        assertThat(Arrays.hashCode(law.weights(Samples.agents(law, 1)[0]))).isEqualTo(-1800098722);
        assertThat(Arrays.hashCode(law.forward(input, Samples.agents(law, 1))[0]))
                .isEqualTo(2057852564);
    }

    @Test
    void drawsAreNormalOutIntoBothTails() {
        double[] bounds = {0, 0.1, 0.5, 1, 2, 3, 4};
        double[] beyond = {0.5, 0.460172, 0.308538, 0.158655, 0.0227501, 0.0013499, 3.16712e-5};

        float[] draws = Samples.normal(4_000_000, 7, 1);

        for (int i = 0; i < bounds.length; i++) {
            double expected = beyond[i] * draws.length;
            for (int side : new int[] {-1, 1}) {
                double found = 0;
                for (float draw : draws) if (side * draw > bounds[i]) found++;
                assertThat(found)
                        .as("beyond %s", side * bounds[i])
                        .isCloseTo(expected, within(4 * Math.sqrt(expected)));
            }
        }
    }

    @Test
    void bothLawsGiveEachWeightTheSameVarianceAndOnlyCovarianceTellsThemApart() {
        NeuralNetwork small = Mlp.of(12, 12, 2, 2);
        LowRankMutation lowRank = new LowRankMutation(small, new float[small.parameters()], 5);

        double[][] independent = covariance(seed -> Samples.normal(WEIGHTS, seed, SIGMA));
        double[][] together = covariance(seed -> {
            float[] coefficients = new float[lowRank.size()];
            lowRank.apply(coefficients, seed, SIGMA);
            return lowRank.weights(coefficients);
        });

        for (int i = 0; i < WEIGHTS; i++) {
            assertThat(independent[i][i]).isCloseTo(1, within(0.13));
            assertThat(together[i][i]).isCloseTo(1, within(0.13));
            for (int j = 0; j < i; j++) assertThat(independent[i][j]).isCloseTo(0, within(5 / Math.sqrt(CHILDREN)));
        }
        assertThat(rank(independent)).isEqualTo(WEIGHTS);
        assertThat(rank(together)).isEqualTo(8 * 8);
    }

    @Test
    void theVariancesOfGenerationsAddUp() {
        float[] coefficients = new float[law.size()];

        for (int generation = 1; generation <= 100; generation++)
            law.apply(coefficients, SplitMix64.at(9, generation), SIGMA);

        double squares = 0;
        for (float coefficient : coefficients) squares += coefficient * coefficient;
        assertThat(squares / law.size() / (SIGMA * SIGMA)).isBetween(70.0, 130.0);
    }

    @Test
    void passesThatUseTheirRoomAgainGiveTheBitsOfTheLayers() {
        Random random = new Random(1);
        for (NeuralNetwork network : List.of(mlp, NeuralNetwork.transformer())) {
            float[] base = network.initial(1);
            // biases begin at zero
            GaussianMutation.apply(base, 3, SIGMA);
            LowRankMutation around = new LowRankMutation(network, base, 2);
            LowRankMutation.Passes passes = around.passes();
            for (int used : new int[] {100, 512, 0, 1, 40}) {
                int[] chosen =
                        random.ints(0, 512).distinct().limit(used).sorted().toArray();
                short[] places = new short[used];
                float[] numbers = new float[used];
                float[] sparse = new float[512];
                for (int i = 0; i < used; i++) {
                    places[i] = (short) chosen[i];
                    numbers[i] = input[chosen[i]];
                    sparse[chosen[i]] = numbers[i];
                }
                float[][] agents = Samples.agents(around, used % 7);

                assertThat(passes.forward(places, numbers, agents)).isDeepEqualTo(around.forward(sparse, agents));
            }
        }
    }

    @Test
    void anAgentInABatchAnswersAsAloneAndAsItsFullWeightsDo() {
        for (NeuralNetwork network : List.of(mlp, NeuralNetwork.transformer())) {
            float[] base = network.initial(1);
            LowRankMutation around = new LowRankMutation(network, base, 2);
            float[][] agents = Samples.agents(around, 4);
            Arrays.fill(agents[1], 0);

            float[][] outputs = around.forward(input, agents);

            assertThat(around.size()).isLessThanOrEqualTo(512);
            assertThat(outputs[1]).isEqualTo(network.forward(base, input)).isNotEqualTo(outputs[0]);
            for (int i = 0; i < agents.length; i++) {
                assertThat(outputs[i]).isEqualTo(around.forward(input, new float[][] {agents[i]})[0]);
                assertThat(outputs[i])
                        .containsExactly(network.forward(around.weights(agents[i]), input), within(1e-5f));
            }
            assertThat(around.forward(input, new float[0][])).isEmpty();
        }
    }

    @Test
    void wrongLengthsAndNumbersAreRefused() {
        float[] broken = mlp.initial(1);
        broken[7] = Float.NaN;

        assertThatThrownBy(() -> new LowRankMutation(mlp, broken, 1)).hasMessageContaining("NaN at index 7");
        assertThatThrownBy(() -> law.forward(input, new float[1][3]))
                .hasMessage("coefficients: expected 192 numbers, found 3");
        assertThatThrownBy(() -> GaussianMutation.apply(input, 1, Double.NaN)).hasMessageStartingWith("sigma");
    }

    /** Of the first {@link #WEIGHTS} weights among children of a parent of zeros, in units of σ². */
    private static double[][] covariance(LongFunction<float[]> childOfSeed) {
        double[][] covariance = new double[WEIGHTS][WEIGHTS];
        for (int n = 1; n <= CHILDREN; n++) {
            float[] child = childOfSeed.apply(SplitMix64.at(0, n));
            for (int i = 0; i < WEIGHTS; i++) {
                double scaled = child[i] / (CHILDREN * SIGMA * SIGMA);
                for (int j = 0; j < WEIGHTS; j++) covariance[i][j] += scaled * child[j];
            }
        }
        return covariance;
    }

    /** By elimination in place, each time of the weight with the most variance left. */
    private static int rank(double[][] covariance) {
        for (int rank = 0; ; rank++) {
            int pivot = 0;
            for (int i = 0; i < WEIGHTS; i++) if (covariance[i][i] > covariance[pivot][pivot]) pivot = i;
            double[] row = covariance[pivot].clone();
            if (row[pivot] < 1e-8) return rank;
            for (int i = 0; i < WEIGHTS; i++)
                for (int j = 0; j < WEIGHTS; j++) covariance[i][j] -= row[i] * row[j] / row[pivot];
        }
    }
}
