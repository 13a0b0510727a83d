package dev.darm.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import org.junit.jupiter.api.Test;

class SheddingLadderTest {

    private final SheddingLadder ladder = new SheddingLadder(
            Map.of(EnergyUse.LARGE_MODELS, 0.4, EnergyUse.BACKGROUND, 0.3, EnergyUse.EDGE_NODES, 0.2), 0.1);

    private static Power battery(double charge) {
        return new Power(
                Power.Supply.BATTERY,
                Optional.empty(),
                Optional.of(new Power.Gauge(charge, "test", Instant.EPOCH)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static Power battery(double charge, double expected) {
        Power now = battery(charge);
        return new Power(
                now.supply(),
                now.watts(),
                now.charge(),
                now.sunWatts(),
                now.secondsLeft(),
                now.celsius(),
                Optional.of(new Power.Gauge(expected, "test", Instant.EPOCH)),
                Optional.empty(),
                now.warnings());
    }

    @Test
    void oneThingAfterAnotherIsGivenUpAndTakenUpAgainOnceTheChargeIsClearlyHigher() {
        assertThat(ladder.affords(EnergyUse.LARGE_MODELS, battery(0.45))).isTrue();
        assertThat(ladder.affords(EnergyUse.LARGE_MODELS, battery(0.35))).isFalse();
        assertThat(ladder.affords(EnergyUse.BACKGROUND, battery(0.35))).isTrue();
        assertThat(ladder.affords(EnergyUse.LARGE_MODELS, battery(0.45))).isFalse();
        assertThat(ladder.affords(EnergyUse.LARGE_MODELS, battery(0.51))).isTrue();
        assertThat(ladder.affords(EnergyUse.HEADS, battery(0.01))).isTrue();
    }

    @Test
    void whoHasTheGridOrKnowsNoChargeGivesUpNothing() {
        ladder.affords(EnergyUse.BACKGROUND, battery(0.1));

        assertThat(ladder.affords(EnergyUse.BACKGROUND, Power.UNKNOWN)).isTrue();
    }

    @Test
    void aBatteryThatIsExpectedToLastGivesUpNothingAndOneThatIsNotLargeModelsAtOnce() {
        assertThat(ladder.affords(EnergyUse.LARGE_MODELS, battery(0.2, 0.15))).isTrue();
        assertThat(ladder.affords(EnergyUse.BACKGROUND, battery(0.2, 0.15))).isTrue();
        assertThat(ladder.affords(EnergyUse.LARGE_MODELS, battery(0.9, 0))).isFalse();
        assertThat(ladder.affords(EnergyUse.BACKGROUND, battery(0.9, 0))).isTrue();
        assertThat(ladder.affords(EnergyUse.BACKGROUND, battery(0.2, 0))).isFalse();
    }

    @Test
    void whatIsNeverGivenUpStaysSoWhateverIsForecast() {
        SheddingLadder never = new SheddingLadder(Map.of(EnergyUse.LARGE_MODELS, 0.0), 0.1);

        assertThat(never.affords(EnergyUse.LARGE_MODELS, battery(0.1, 0))).isTrue();
    }

    @Property
    void norDoesItWithAForecastThatTrembles(
            @ForAll List<@DoubleRange(min = 0.02, max = 0.14) Double> expected,
            @ForAll @DoubleRange(min = 0.15, max = 1) double charge) {
        for (EnergyUse use : EnergyUse.values()) {
            SheddingLadder fresh = new SheddingLadder(
                    Map.of(EnergyUse.LARGE_MODELS, 0.4, EnergyUse.BACKGROUND, 0.3, EnergyUse.EDGE_NODES, 0.2), 0.1);
            long given = expected.stream()
                    .map(least -> fresh.affords(use, battery(charge, least)))
                    .dropWhile(affords -> affords)
                    .filter(affords -> affords)
                    .count();
            assertThat(given).as("taken up again: " + use).isZero();
        }
    }

    /** A charge that trembles by less than the margin switches nothing twice. */
    @Property
    void itNeverFlaps(@ForAll List<@DoubleRange(min = 0.27, max = 0.36) Double> charges) {
        int switched = 0;
        boolean before = true;
        for (double charge : charges) {
            boolean now = ladder.affords(EnergyUse.BACKGROUND, battery(charge));
            if (now != before) switched++;
            before = now;
        }
        assertThat(switched).isLessThanOrEqualTo(1);
    }
}
