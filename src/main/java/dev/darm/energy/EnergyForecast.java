package dev.darm.energy;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The next day of a battery that panels fill, told from what a machine there can know. The weather is taken to be that of the last days: under a
 * clear sky the panels would have given more by the same share.
 *
 * <p>Devices make three things hard. While a battery is charged, most tell no time until it is empty, so what it holds is remembered. A meter at
 * the battery then measures what the sun leaves of the load, and its time has a ceiling, so load and battery are learned by night. And a charger takes no more from the panels than a
 * full battery wants, so such hours teach nothing of the sun.
 */
public final class EnergyForecast {

    private static final Duration AHEAD = Duration.ofDays(1);
    private static final int STEP_SECONDS = 900;

    /** Chosen: sun and load count e times less after so many seconds. */
    private static final double SUN_REMEMBERED = 3 * 86_400;

    private static final double LOAD_REMEMBERED = 6 * 3_600;

    /** Chosen: a monitor's time is a mean of minutes and its watts are those of a moment, so one reading tells little of the battery. */
    private static final double WHOLE_REMEMBERED = 900;

    /** Chosen: a figure stands for so long at most, when the next one is late. */
    private static final double LONGEST_GAP = 3_600;

    /** Chosen, in J/m²: two hours around noon in a northern December. Less light tells too little of the panels. */
    private static final double ENOUGH_LIGHT = 0.2 * 3.6e6;

    private static final double NEARLY_FULL = 0.95;

    /** Chosen: the rest of a battery that is nearly empty tells too little of the whole. */
    private static final double TELLS_THE_WHOLE = 0.1;

    private final ClearSky clear;
    private Optional<Instant> last = Optional.empty();

    /** By the panels in the last days, in J, and the light that would have fallen onto flat ground meanwhile, in J/m². */
    private double given;

    private double light;

    /** In watts. */
    private double load = Double.NaN;

    /** All that the battery can give, in J. */
    private double whole = Double.NaN;

    /** Whether both were measured without sun. */
    private boolean knowsNight;

    /**
     * Measured figures; {@code NaN} where nothing measures one.
     *
     * @param charge of the battery, 0 to 1
     * @param loadWatts of all that hangs on it
     * @param secondsLeft until it is empty, at {@code loadWatts}
     */
    public record Reading(double charge, double loadWatts, double secondsLeft, double sunWatts) {}

    /**
     * The next 24 hours.
     *
     * @param leastCharge that the battery will have, 0 to 1
     * @param secondsLeft until it is empty; absent when it lasts
     * @param secondsToSun until the panels feed the whole load; 0 while they do, absent when they will not
     */
    public record Outlook(double leastCharge, OptionalDouble secondsLeft, OptionalDouble secondsToSun) {}

    /**
     * All that was learned until {@code at}; see the fields of the same names.
     *
     * @param load {@code NaN} while it is not known, like {@code whole}
     */
    public record Learned(Instant at, double given, double light, double load, double whole) implements Canonical {

        private static final int KIND = 0x82;
        private static final int VERSION = 1;

        public Learned {
            if (!(given >= 0 && light >= 0) || load <= 0 || whole <= 0 || !Double.isFinite(given + light))
                throw new IllegalArgumentException("no energy is below 0 or without end");
        }

        public static Learned read(ByteReader from) {
            from.expect("forecast", KIND, VERSION);
            Instant at = from.instant();
            double given = from.f64();
            double light = from.f64();
            double load = from.f64();
            double whole = from.f64();
            return from.valid(() -> new Learned(at, given, light, load, whole));
        }

        @Override
        public void write(ByteWriter to) {
            to.u8(KIND).u8(VERSION).instant(at).f64(given).f64(light).f64(load).f64(whole);
        }
    }

    /** @param clear above the panels */
    public EnergyForecast(ClearSky clear) {
        this.clear = clear;
    }

    /** Empty before the first reading. */
    public Optional<Learned> learned() {
        return last.map(at -> new Learned(at, given, light, load, whole));
    }

    /** Goes on from {@code before}, at {@code now}. The sun counts less by the time that has passed, as if it had learned on. */
    public void resume(Learned before, Instant now) {
        double since = Math.max(0, Duration.between(before.at(), now).toMillis() / 1e3);
        double kept = StrictMath.exp(-since / SUN_REMEMBERED);
        given = before.given() * kept;
        light = before.light() * kept;
        load = before.load();
        whole = before.whole();
        knowsNight = !Double.isNaN(load);
    }

    /** Takes in what was measured at {@code now}. A clock that was set back teaches nothing until the next reading. */
    public void learn(Instant now, Reading reading) {
        double since = last.map(
                        before -> Math.clamp(Duration.between(before, now).toMillis() / 1e3, 0, LONGEST_GAP))
                .orElse(0.0);
        last = Optional.of(now);
        Sun sun = clear.sun(now);
        double kept = StrictMath.exp(-since / SUN_REMEMBERED);
        if (Double.isNaN(reading.sunWatts())) {
            // so the weather of a sensor that has gone is not foretold for ever
            given *= kept;
            light *= kept;
        } else if (reading.sunWatts() >= 0 && !(reading.charge() > NEARLY_FULL)) {
            given = given * kept + reading.sunWatts() * since;
            light = light * kept + clear.global(sun) * since;
        }
        if (!(reading.loadWatts() > 0)) return;
        double holds = reading.charge() >= TELLS_THE_WHOLE && reading.secondsLeft() > 0
                ? reading.secondsLeft() * reading.loadWatts() / reading.charge()
                : Double.NaN;
        if (sun.elevation() > 0) {
            // better than nothing, until the first night
            if (Double.isNaN(load)) load = reading.loadWatts();
            if (Double.isNaN(whole) || !knowsNight && holds > 0) whole = holds;
            return;
        }
        load = knowsNight ? toward(load, reading.loadWatts(), since / LOAD_REMEMBERED) : reading.loadWatts();
        if (holds > 0) whole = knowsNight && whole > 0 ? toward(whole, holds, since / WHOLE_REMEMBERED) : holds;
        knowsNight = true;
    }

    /** @param age of {@code known}, in the times that it is remembered for */
    private static double toward(double known, double now, double age) {
        return known + (now - known) * (1 - StrictMath.exp(-age));
    }

    /** Whether a full battery feeds the load for all the time in which the sun is down, in the day after {@code now}; true until both are known. */
    public boolean lastsANight(Instant now) {
        if (Double.isNaN(load) || Double.isNaN(whole)) return true;
        double night = 0;
        for (int from = 0; from < AHEAD.toSeconds(); from += STEP_SECONDS)
            if (clear.sun(now.plusSeconds(from)).elevation() <= 0) night += STEP_SECONDS;
        return whole >= load * night;
    }

    /** The day after {@code now} of a battery with this charge, 0 to 1; empty until enough was learned. */
    public Optional<Outlook> ahead(Instant now, double charge) {
        if (light < ENOUGH_LIGHT || Double.isNaN(load) || Double.isNaN(whole)) return Optional.empty();
        OptionalDouble empty = OptionalDouble.empty();
        OptionalDouble fed = OptionalDouble.empty();
        double stored = charge * whole;
        double least = stored;
        for (int from = 0; from < AHEAD.toSeconds(); from += STEP_SECONDS) {
            double more = given / light * clear.global(clear.sun(now.plusSeconds(from + STEP_SECONDS / 2))) - load;
            if (more >= 0 && fed.isEmpty()) fed = OptionalDouble.of(from);
            if (more < 0 && stored + more * STEP_SECONDS <= 0 && empty.isEmpty())
                empty = OptionalDouble.of(from - stored / more);
            stored = Math.clamp(stored + more * STEP_SECONDS, 0, whole);
            least = Math.min(least, stored);
        }
        return Optional.of(new Outlook(least / whole, empty, fed));
    }
}
