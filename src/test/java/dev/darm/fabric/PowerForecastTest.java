package dev.darm.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.darm.energy.ClearSky;
import dev.darm.energy.Panel;
import dev.darm.world.EnergyUse;
import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.Power.Supply;
import dev.darm.world.SheddingLadder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A hut with a battery of 300 Wh, 20 W of load and panels of 100 W: what it measures, what it foretells, and what it gives up. */
class PowerForecastTest {

    private static final ClearSky HUT = ClearSky.over(45, 8);
    private static final Panel PANELS = new Panel(100, 30, 180, Panel.LOSSES, 0.004);
    private static final Instant JUNE = Instant.parse("2026-06-21T11:30:00Z");
    private static final Instant DECEMBER = Instant.parse("2026-12-14T18:00:00Z");

    private final PowerForecast forecast = new PowerForecast(HUT);
    private final SheddingLadder ladder =
            SheddingLadder.of(ConfigFactory.defaultReference().resolve());

    private static Power measured(Supply supply, double charge, Instant now) {
        return new Power(
                supply,
                gauge(20, now),
                gauge(charge, now),
                gauge(PANELS.watts(HUT.at(now)), now),
                gauge(charge * 15 * 3_600, now),
                Optional.empty());
    }

    private static Optional<Gauge> gauge(double value, Instant now) {
        return Optional.of(new Gauge(value, "test", now));
    }

    private Power after(Instant now, Supply supply, double charge) {
        for (Duration ago = Duration.ofDays(3); !ago.isZero(); ago = ago.minusMinutes(10))
            forecast.with(measured(Supply.BATTERY, 0.5, now.minus(ago)), now.minus(ago));
        return forecast.with(measured(supply, charge, now), now);
    }

    @Test
    void aBatteryOfFifteenHoursIsTooSmallForADecemberNightAndNotForOneInJune() {
        assertThat(after(JUNE, Supply.BATTERY, 0.9).warnings()).isEmpty();
        assertThat(after(DECEMBER, Supply.BATTERY, 0.9).warnings())
                .singleElement()
                .asString()
                .contains("does not last a night");
    }

    @Test
    void aNodeSaysWhyItHasNoForecastWhenNothingMeasuresTheSun() {
        Power power = forecast.with(Power.UNKNOWN.onBattery(new Gauge(0.5, "test", JUNE)), JUNE);

        assertThat(power.warnings()).singleElement().asString().contains("no sensor tells what the panels give");
    }

    @Test
    void aThirdOfTheChargeAtNoonOnAClearDayGivesUpNothing() {
        Power power = after(JUNE, Supply.BATTERY, 0.35);

        assertThat(ladder.affords(EnergyUse.LARGE_MODELS, power)).isTrue();
        assertThat(ladder.affords(EnergyUse.LARGE_MODELS, measured(Supply.BATTERY, 0.35, JUNE)))
                .isFalse();
    }

    @Test
    void aBatteryThatWillNotLastADecemberNightGivesUpLargeModelsAtOnceAndNothingElseYet() {
        Power power = after(DECEMBER, Supply.BATTERY, 0.6);

        assertThat(ladder.affords(EnergyUse.LARGE_MODELS, power)).isFalse();
        assertThat(ladder.affords(EnergyUse.BACKGROUND, power)).isTrue();
        assertThat(power.secondsLeft().orElseThrow().value()).isLessThan(10 * 3_600);
        assertThat(power.secondsToSun()).isPresent();
    }

    @Test
    void onTheGridNothingIsForetold() {
        assertThat(after(JUNE, Supply.GRID, 0.35)).isEqualTo(measured(Supply.GRID, 0.35, JUNE));
    }
}
