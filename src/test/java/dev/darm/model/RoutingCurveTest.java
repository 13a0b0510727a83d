package dev.darm.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;

class RoutingCurveTest {

    /** @param loss at each gain, beside a model that is always right */
    private static RoutingCurve curve(long tasks, DoubleUnaryOperator loss) {
        return new RoutingCurve(
                List.of("large"),
                tasks,
                List.of(new RoutingCurve.Score(tasks, 1)),
                RoutingCurve.GAINS.stream()
                        .map(gain ->
                                new RoutingCurve.Score(Math.round(tasks * (1 - loss.applyAsDouble(gain))), 1 - gain))
                        .toList());
    }

    @Test
    void manyTasksDecideAndFewOnlyMoveTheChoice() {
        assertThat(curve(100_000, gain -> gain / 20).gain(0.02)).isEqualTo(0.4);
        assertThat(curve(100_000, gain -> gain / 2).gain(0.02)).isEqualTo(0.04);
        assertThat(curve(300, gain -> gain / 20).gain(0.02)).isEqualTo(0.14);
    }

    @Test
    void aGainBehindOneThatLosesTooMuchIsNotTrusted() {
        assertThat(curve(100_000, gain -> gain == 0.2 ? 0.1 : 0).gain(0.02)).isEqualTo(0.17);
    }

    @Test
    void whereAllLoseTooMuchNothingIsPaidForThatGainsNothing() {
        assertThat(curve(100_000, gain -> gain <= 0.3 ? 0.05 : 0.1).gain(0.02)).isEqualTo(0.3);
    }

    @Test
    void evenFewTasksRuleOutWhatPlainlyLosesTooMuch() {
        assertThat(curve(260, gain -> gain == 0 ? 0 : 0.2).gain(0.02)).isZero();
    }
}
