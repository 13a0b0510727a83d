package dev.darm.energy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.darm.codec.ByteReader;
import dev.darm.energy.EnergyForecast.Learned;
import dev.darm.energy.EnergyForecast.Outlook;
import dev.darm.energy.EnergyForecast.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** A battery of 300 Wh that a load of 20 W empties in 15 hours, under panels that give 100 W at 1,000 W/m². */
class EnergyForecastTest {

    private static final ClearSky HUT = ClearSky.over(45, 8);
    private static final double LOAD = 20;
    private static final double WHOLE = 15 * 3_600;
    private static final Instant JUNE = Instant.parse("2026-06-21T11:30:00Z");
    private static final Instant DECEMBER = Instant.parse("2026-12-14T18:00:00Z");

    private final EnergyForecast forecast = new EnergyForecast(HUT);

    private static double sunWatts(Instant now) {
        return 0.1 * HUT.global(HUT.sun(now));
    }

    /** Three days of readings every ten minutes, up to {@code now}. */
    private EnergyForecast after(Instant now) {
        for (Duration ago = Duration.ofDays(3); !ago.isNegative(); ago = ago.minusMinutes(10)) {
            Instant then = now.minus(ago);
            forecast.learn(then, new Reading(0.5, LOAD, WHOLE / 2, sunWatts(then)));
        }
        return forecast;
    }

    @Test
    void atNoonInJuneAThirdOfTheChargeIsEnough() {
        Outlook outlook = after(JUNE).ahead(JUNE, 0.35).orElseThrow();

        assertThat(outlook.leastCharge()).isBetween(0.25, 0.35);
        assertThat(outlook.secondsLeft()).isEmpty();
        assertThat(outlook.secondsToSun()).hasValue(0);
    }

    @Test
    void onADecemberEveningMoreThanHalfOfItIsNot() {
        Outlook outlook = after(DECEMBER).ahead(DECEMBER, 0.6).orElseThrow();

        assertThat(outlook.leastCharge()).isZero();
        assertThat(outlook.secondsLeft().orElseThrow()).isCloseTo(0.6 * WHOLE, within(600.0));
        assertThat(outlook.secondsToSun().orElseThrow()).isBetween(14 * 3_600.0, 17 * 3_600.0);
    }

    @Test
    void itSaysNothingBeforeItHasSeenSomeSun() {
        forecast.learn(DECEMBER, new Reading(0.5, LOAD, WHOLE / 2, 0));
        forecast.learn(DECEMBER.plusSeconds(3_600), new Reading(0.5, LOAD, WHOLE / 2, 0));

        assertThat(forecast.ahead(DECEMBER, 0.6)).isEmpty();
    }

    /** As where sensors are read each second. */
    @Test
    void readingsLessThanASecondApartTeachToo() {
        for (int i = 0; i <= 4_000; i++)
            forecast.learn(JUNE.plusMillis(900L * i), new Reading(0.5, LOAD, WHOLE / 2, sunWatts(JUNE)));

        assertThat(forecast.ahead(JUNE, 0.5)).isPresent();
    }

    /** Most devices tell no time while they charge, and a meter at the battery then measures what the sun leaves of the load. */
    @Test
    void whatADeviceSaysWhileItChargesDoesNotMislead() {
        Outlook before = after(JUNE).ahead(JUNE, 0.35).orElseThrow();
        for (int minute = 1; minute <= 120; minute++) {
            Instant then = JUNE.plusSeconds(60 * minute);
            forecast.learn(then, new Reading(0.5, 1, Double.NaN, sunWatts(then)));
        }

        assertThat(forecast.ahead(JUNE, 0.35).orElseThrow().leastCharge())
                .isCloseTo(before.leastCharge(), within(1e-9));
    }

    /** In the morning the sun leaves next to nothing of the load, and a monitor counts to ten days at most. */
    @Test
    void theLastWattsBeforeTheSunTakesOverDoNotShrinkTheBattery() {
        Outlook before = after(JUNE).ahead(JUNE, 0.35).orElseThrow();
        forecast.learn(JUNE, new Reading(0.5, 0.1, 14_400 * 60, sunWatts(JUNE)));

        assertThat(forecast.ahead(JUNE, 0.35)).hasValue(before);
    }

    @Test
    void theFirstNightReplacesTheLoadOfTheFirstDay() {
        forecast.learn(JUNE, new Reading(0.5, 1, Double.NaN, 50));
        forecast.learn(JUNE.plus(Duration.ofHours(10)), new Reading(0.5, LOAD, WHOLE / 2, 0));

        assertThat(forecast.learned().orElseThrow().load()).isEqualTo(LOAD);
    }

    @Test
    void withoutItsSensorTheSunIsForgotten() {
        after(JUNE);
        for (int hour = 1; hour <= 21 * 24; hour++)
            forecast.learn(JUNE.plusSeconds(3_600L * hour), new Reading(0.5, LOAD, WHOLE / 2, Double.NaN));

        assertThat(forecast.ahead(JUNE, 0.5)).isEmpty();
    }

    /** A charger takes from the panels only what somebody wants. */
    @Test
    void aFullBatteryTeachesNothingOfTheSun() {
        Outlook before = after(DECEMBER).ahead(DECEMBER, 0.9).orElseThrow();
        Instant noon = DECEMBER.plus(Duration.ofHours(17));
        for (int minute = 0; minute < 120; minute++)
            forecast.learn(noon.plusSeconds(60 * minute), new Reading(1, LOAD, Double.NaN, 2));

        assertThat(forecast.ahead(DECEMBER, 0.9)).hasValue(before);
    }

    @Test
    void aClockThatIsSetTeachesNothing() {
        Outlook before = after(JUNE).ahead(JUNE, 0.5).orElseThrow();
        forecast.learn(JUNE.minus(Duration.ofDays(3_650)), new Reading(0.5, LOAD, WHOLE / 2, 0));

        assertThat(forecast.ahead(JUNE, 0.5)).hasValue(before);
    }

    @Test
    void aForecastThatGoesOnFromWhatWasLearnedSaysTheSame() {
        Learned learned = after(DECEMBER).learned().orElseThrow();
        EnergyForecast next = new EnergyForecast(HUT);
        next.resume(ByteReader.readAll(learned.bytes(), Learned::read), DECEMBER);

        assertThat(next.ahead(DECEMBER, 0.6)).isEqualTo(forecast.ahead(DECEMBER, 0.6));
        assertThat(next.learned()).isEmpty();
    }

    @Test
    void afterWeeksThatNobodySawTheSunIsLearnedAnew() {
        EnergyForecast next = new EnergyForecast(HUT);
        next.resume(after(DECEMBER).learned().orElseThrow(), DECEMBER.plus(Duration.ofDays(30)));

        assertThat(next.ahead(DECEMBER.plus(Duration.ofDays(30)), 0.6)).isEmpty();
    }

    @Test
    void theBytesOfWhatWasLearnedStayTheSame() {
        assertThat(HexFormat.of().formatHex(new Learned(Instant.ofEpochMilli(1_000), 1, 2, Double.NaN, 4).bytes()))
                .isEqualTo("8201" + "00000000000003e8" + "3ff0000000000000" + "4000000000000000" + "7ff8000000000000"
                        + "4010000000000000");
    }

    @Property(tries = 200)
    void aFullerBatteryLastsNoShorter(
            @ForAll @DoubleRange(min = 0, max = 1) double charge,
            @ForAll @DoubleRange(min = 0, max = 1) double other,
            @ForAll @IntRange(min = 0, max = 365 * 24) int hour) {
        Instant now = JUNE.plus(Duration.ofHours(hour));
        EnergyForecast taught = new EnergyForecastTest().after(now);
        Outlook less = taught.ahead(now, Math.min(charge, other)).orElseThrow();
        Outlook more = taught.ahead(now, Math.max(charge, other)).orElseThrow();

        assertThat(less.leastCharge()).isBetween(0.0, Math.min(charge, other) + 1e-9);
        if (less.secondsLeft().isPresent()) assertThat(less.leastCharge()).isZero();
        assertThat(more.leastCharge()).isGreaterThanOrEqualTo(less.leastCharge());
        assertThat(more.secondsLeft().orElse(Double.MAX_VALUE))
                .isGreaterThanOrEqualTo(less.secondsLeft().orElse(Double.MAX_VALUE));
        assertThat(more.secondsToSun()).isEqualTo(less.secondsToSun());
    }
}
