package dev.darm.gateway.port;

import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.Power.Supply;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The electricity of a node as people see it. What nothing measures is absent.
 *
 * @param supply {@code GRID} or {@code BATTERY}
 * @param watts that the machine draws
 * @param wattsFrom where that figure comes from, in a few words
 * @param charge of the battery, 0 to 1
 * @param sunWatts that the panels give
 * @param secondsLeft until the battery is empty; with a forecast, absent when it lasts a day and longer
 * @param celsius of the processor
 * @param leastCharge that the battery is expected to have within a day, 0 to 1
 * @param secondsToSun until the panels are expected to feed the whole load; 0 while they do
 * @param warnings of sensors and the supply, for people; absent when there are none
 */
public record PowerView(
        @Nullable String supply,
        @Nullable Double watts,
        @Nullable String wattsFrom,
        @Nullable Double charge,
        @Nullable Double sunWatts,
        @Nullable Double secondsLeft,
        @Nullable Double celsius,
        @Nullable Double leastCharge,
        @Nullable Double secondsToSun,
        @Nullable List<String> warnings) {

    /** Null when nothing is known. */
    static @Nullable PowerView of(Power power) {
        if (power.equals(Power.UNKNOWN)) return null;
        return new PowerView(
                power.supply() == Supply.UNKNOWN ? null : power.supply().name(),
                value(power.watts()),
                power.watts().map(Gauge::origin).orElse(null),
                value(power.charge()),
                value(power.sunWatts()),
                value(power.secondsLeft()),
                value(power.celsius()),
                value(power.leastCharge()),
                value(power.secondsToSun()),
                power.warnings().isEmpty() ? null : power.warnings());
    }

    private static @Nullable Double value(Optional<Gauge> gauge) {
        return rounded(gauge.map(Gauge::value).orElse(null));
    }

    /** To a thousandth: no sensor is better. */
    static @Nullable Double rounded(@Nullable Double value) {
        return value == null ? null : Double.valueOf(Math.round(value * 1e3) / 1e3);
    }
}
