package dev.darm.neural;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

class TrainerTest {

    private final NeuralNetwork mlp = NeuralNetwork.mlp();
    private final float[][] inputs = Samples.units(4, 512, 4);
    private final float[][] targets = Samples.units(4, 64, 1);

    @Test
    void theNetworksHaveTheSizesThatTheirDocsGive() {
        assertThat(mlp.parameters()).isEqualTo(102_784);
        assertThat(NeuralNetwork.transformer().parameters()).isEqualTo(103_552);
    }

    @Test
    void bothNetworksLearnToTellInputsApart() {
        for (NeuralNetwork network : List.of(mlp, NeuralNetwork.transformer())) {
            Trainer trainer = new Trainer(network, network.initial(1), 0.003);

            double first = trainer.step(inputs, targets);
            for (int step = 0; step < 30; step++) trainer.step(inputs, targets);

            assertThat(first).isBetween(1.0, 2.0);
            assertThat(trainer.step(inputs, targets)).isLessThan(0.1);
            assertThat(network.forward(trainer.weights(), inputs[2])).containsExactly(targets[2], within(0.1f));
        }
    }

    @Test
    void aSteadyGradientOfAnySizeMovesAWeightByTheLearningRateBesideItsDecay() {
        float[] weights = {0, 0, 1};
        AdamW optimiser = new AdamW(3, 0.1);

        for (int step = 0; step < 2; step++) optimiser.step(weights, new float[] {500, -0.01f, 0});

        assertThat(weights).containsExactly(new float[] {-0.1999f, 0.1999f, 0.998001f}, within(1e-6f));
    }

    @Test
    void aBadBatchIsRefusedAndTeachesNothing() {
        Trainer trainer = new Trainer(mlp, mlp.initial(1), 0.003);
        targets[3][5] = Float.NaN;

        assertThatThrownBy(() -> trainer.step(inputs, targets))
                .hasMessage("target 3: expected finite numbers, found NaN at index 5");
        assertThatThrownBy(() -> trainer.step(targets, targets)).hasMessage("input 0: expected 512 numbers, found 64");
        assertThatThrownBy(() -> trainer.step(inputs, new float[0][])).hasMessageContaining("found 4 and 0");
        assertThat(trainer.weights()).isEqualTo(mlp.initial(1));
    }

    @Test
    void theCallersWeightsStayAsTheyWere() {
        float[] weights = mlp.initial(1);

        new Trainer(mlp, weights, 0.003).step(inputs, targets);

        assertThat(weights).isEqualTo(mlp.initial(1));
    }

    @Test
    void narrowProductsOfManyRowsHaveTheBitsOfThoseRowByRow() {
        Matrix left = Matrix.of(Samples.normal(11 * 9, 1, 1), 9).part(1, 10, 2, 6);
        for (int width = 1; width <= 17; width++) {
            Matrix right = Matrix.of(Samples.normal(7 * 20, width, 1), 20).part(1, 6, 3, width);
            Matrix product = left.times(right);
            for (int row = 0; row < left.rows(); row++)
                assertThat(product.band(row, 1).repeated(1).values())
                        .containsExactly(left.band(row, 1).times(right).values());
        }
    }
}
