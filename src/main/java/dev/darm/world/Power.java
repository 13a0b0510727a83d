package dev.darm.world;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The electricity of a node's machine: what feeds it, what it draws, and how full its battery is. A figure that nothing measures is
 * absent, never a guess.
 *
 * @param supply what feeds the machine now
 * @param watts that the machine draws
 * @param charge of the battery, 0 to 1 of what it can give
 * @param sunWatts that the panels give
 * @param secondsLeft until the battery is empty, at what is drawn now; where there is a forecast, with the sun that is expected, and absent
 *     when the battery lasts a day and longer
 * @param celsius of the processor
 * @param leastCharge that the battery is expected to have within a day, 0 to 1
 * @param secondsToSun until the panels are expected to feed the whole load; 0 while they do
 * @param warnings of sensors and the supply, each a sentence for people without its full stop; the same words for as long as the cause lasts
 */
public record Power(
        Supply supply,
        Optional<Gauge> watts,
        Optional<Gauge> charge,
        Optional<Gauge> sunWatts,
        Optional<Gauge> secondsLeft,
        Optional<Gauge> celsius,
        Optional<Gauge> leastCharge,
        Optional<Gauge> secondsToSun,
        List<String> warnings) {

    public Power {
        warnings = List.copyOf(warnings);
    }

    /** Nothing is known of it. */
    public static final Power UNKNOWN = new Power(
            Supply.UNKNOWN, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /** The source that feeds a machine. */
    public enum Supply {
        UNKNOWN,
        /** The grid, or a generator. */
        GRID,
        /** A battery, whether or not the sun fills it meanwhile. */
        BATTERY
    }

    /**
     * A figure with where and when it was measured.
     *
     * @param value in the unit that the component of {@link Power} names
     * @param origin of the figure in a few words, such as {@code "UPS cellar: load of 400 W nominal"}
     * @param measured when, by the node's clock
     */
    public record Gauge(double value, String origin, Instant measured) {

        private static final String SHARED = "all behind ";

        public Gauge {
            if (!Double.isFinite(value)) throw new IllegalArgumentException(origin + " is no number: " + value);
        }

        /** The same watts as those of a meter that other machines may hang on too, and which the origin names in the same words for all. */
        public Gauge shared() {
            return new Gauge(value, SHARED + origin, measured);
        }

        /** The origin, where it is {@linkplain #shared shared}. */
        public Optional<String> meter() {
            return origin.startsWith(SHARED) ? Optional.of(origin) : Optional.empty();
        }
    }

    /** As sensors measure it, without a forecast. */
    public Power(
            Supply supply,
            Optional<Gauge> watts,
            Optional<Gauge> charge,
            Optional<Gauge> sunWatts,
            Optional<Gauge> secondsLeft,
            Optional<Gauge> celsius) {
        this(supply, watts, charge, sunWatts, secondsLeft, celsius, Optional.empty(), Optional.empty(), List.of());
    }

    /** Nothing is known of it but the watts. */
    public static Power drawing(Optional<Gauge> watts) {
        return new Power(Supply.UNKNOWN, watts, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** This, with one more warning. */
    public Power warning(String words) {
        return warnings(List.of(words));
    }

    /** This, with more warnings. */
    public Power warnings(List<String> more) {
        List<String> all =
                Stream.concat(warnings.stream(), more.stream()).distinct().toList();
        return new Power(supply, watts, charge, sunWatts, secondsLeft, celsius, leastCharge, secondsToSun, all);
    }

    /** This, fed by a battery with that charge. */
    public Power onBattery(Gauge full) {
        return new Power(
                Supply.BATTERY,
                watts,
                Optional.of(full),
                sunWatts,
                secondsLeft,
                celsius,
                leastCharge,
                secondsToSun,
                warnings);
    }

    /** This, and what only {@code other} knows. */
    public Power or(Power other) {
        return new Power(
                        supply == Supply.UNKNOWN ? other.supply : supply,
                        watts.or(other::watts),
                        charge.or(other::charge),
                        sunWatts.or(other::sunWatts),
                        secondsLeft.or(other::secondsLeft),
                        celsius.or(other::celsius),
                        leastCharge.or(other::leastCharge),
                        secondsToSun.or(other::secondsToSun),
                        warnings)
                .warnings(other.warnings);
    }
}
