package dev.darm.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.Power.Supply;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A battery of ten hours whose sensor is read every ten seconds. */
class TrustedChargeTest {

    private static final int AN_HOUR = 360;

    private final TrustedCharge trusted = new TrustedCharge();
    private Instant now = Instant.EPOCH;

    private Power read(Power measured) {
        now = now.plusSeconds(10);
        return trusted.of(measured, now);
    }

    private Power said(Supply supply, double charge, boolean gives) {
        Optional<Gauge> left =
                Optional.of(new Gauge(charge * 36_000, "test", now)).filter(any -> gives);
        return read(new Power(
                supply,
                Optional.empty(),
                Optional.of(new Gauge(charge, "test", now)),
                Optional.empty(),
                left,
                Optional.empty()));
    }

    private Power said(double charge) {
        return said(Supply.BATTERY, charge, true);
    }

    private static double charge(Power power) {
        return power.charge().orElseThrow().value();
    }

    @Test
    void aSoundBatteryThatTellsStepsOfATenthIsBelievedToItsEnd() {
        for (int i = 0; i < 10 * AN_HOUR; i++) {
            double told = Math.ceil(10 - (double) i / AN_HOUR) / 10;
            Power power = said(told);
            assertThat(charge(power)).isEqualTo(told);
            assertThat(power.warnings()).isEmpty();
        }
    }

    @Test
    void oneReadingOfNothingSendsNobodyToSleep() {
        said(0.8);

        Power glitch = said(0);

        assertThat(charge(glitch)).isEqualTo(0.8);
        assertThat(glitch.warnings()).singleElement().asString().contains("jumped");
        assertThat(said(0.8).warnings()).isEmpty();
    }

    @Test
    void aMonitorThatSetsItselfToFullIsBelievedAfterAMinute() {
        said(0.6);
        for (int i = 0; i < 6; i++) assertThat(charge(said(1))).isEqualTo(0.6);

        assertThat(charge(said(1))).isEqualTo(1);
    }

    @Test
    void aChargeThatStandsStillWhileTheBatteryGivesIsReckonedUntilItMoves() {
        for (int i = 0; i < 5 * AN_HOUR; i++) said(0.8);

        Power stuck = said(0.8);

        assertThat(charge(stuck)).isCloseTo(0.3, within(0.001));
        assertThat(stuck.warnings()).singleElement().asString().contains("stands still");
        assertThat(charge(read(Power.UNKNOWN))).isCloseTo(0.3, within(0.001));
        assertThat(charge(said(0.33))).isEqualTo(0.33);
    }

    @Test
    void aUpsThatSaysItDischargesWhileTheGridFeedsItIsNotReckonedEmptyForGood() {
        for (int i = 0; i < 24 * AN_HOUR; i++) assertThat(charge(said(1))).isEqualTo(1);
        for (int i = 0; i < 24 * AN_HOUR; i++) said(0.95);

        assertThat(charge(said(0.95))).isEqualTo(0.95);
    }

    @Test
    void aMonitorWithNoTimeLeftToItsFloorIsBelievedWhileItsChargeFalls() {
        for (int i = 0; i < AN_HOUR; i++) {
            double told = (505 - i / 10) / 1e3;
            Optional<Gauge> minute = Optional.of(new Gauge(60, "test", now));
            Power power = read(new Power(
                    Supply.BATTERY,
                    Optional.empty(),
                    Optional.of(new Gauge(told, "test", now)),
                    Optional.empty(),
                    minute,
                    Optional.empty()));

            assertThat(charge(power)).isEqualTo(told);
        }
    }

    @Test
    void aFullBatteryInTheSunStandsStillRightly() {
        for (int i = 0; i < 10 * AN_HOUR; i++)
            assertThat(said(Supply.BATTERY, 1, false).warnings()).isEmpty();
    }

    @Test
    void aSilentBatteryKeepsItsChargeUntilTheGridIsBack() {
        said(0.1);

        Power silent = read(Power.UNKNOWN);

        assertThat(silent.supply()).isEqualTo(Supply.BATTERY);
        assertThat(charge(silent)).isEqualTo(0.1);
        assertThat(said(Supply.GRID, 0.9, false).warnings()).isEmpty();
        assertThat(read(Power.UNKNOWN)).isEqualTo(Power.UNKNOWN);
    }
}
