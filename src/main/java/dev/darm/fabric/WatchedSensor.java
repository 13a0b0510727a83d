package dev.darm.fabric;

import dev.darm.fabric.sensor.Sensor;
import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** A sensor with what it said last, the rounds that it sits out after a failure, and how long its figure has stood still. */
final class WatchedSensor {

    /** Older figures count no longer. */
    private static final Duration KEEP = Duration.ofMinutes(1);

    private static final Duration FROZEN = Duration.ofHours(1);

    /** A look at the load ends the time over which it is measured, also for others who look. So this one looks seldom. */
    private static final Duration LOAD_EVERY = Duration.ofMinutes(5);

    /** Share of the processors: no machine draws the same with so much more to do. */
    private static final double MORE_LOAD = 0.2;

    /** Reasons may hold figures that change each time. */
    private static final int MOST_REASONS = 20;

    private final Sensor sensor;
    private final World world;

    private Power last = Power.UNKNOWN;
    private Instant heard = Instant.MIN;

    private final Set<String> reasons = new HashSet<>();

    /** Why it failed when it was asked last, and before; empty when it did not. */
    private String trouble = "";

    private long pause;
    private long sitsOut;

    private double same = Double.NaN;
    private Instant sameSince = Instant.MIN;
    private Instant loadSeen = Instant.MIN;
    private double leastLoad;
    private double mostLoad;
    private boolean frozen;

    WatchedSensor(Sensor sensor, World world) {
        this.sensor = sensor;
        this.world = world;
    }

    Sensor sensor() {
        return sensor;
    }

    /** Whether it is asked in the round that begins now. */
    boolean takesPart() {
        return sitsOut == 0 || --sitsOut == 0;
    }

    /** It measured {@code power}. */
    void said(Power power) {
        last = power;
        heard = world.elapsed();
        trouble = "";
        pause = 0;
        sitsOut = 0;
        // whoever tells a battery's charge tells the watts of much more than this machine, and in coarse steps
        if (power.watts().isPresent() && power.charge().isEmpty())
            look(power.watts().get());
        else frozen = false;
    }

    /** Watts are frozen when they have been the same to the last digit for an hour in which the load changed. */
    private void look(Gauge watts) {
        if (watts.value() != same) {
            same = watts.value();
            frozen = false;
            sameSince = heard;
            loadSeen = heard;
            leastLoad = 1;
            mostLoad = 0;
            return;
        }
        if (frozen || heard.isBefore(loadSeen.plus(LOAD_EVERY))) return;
        loadSeen = heard;
        double load = world.load().processor();
        leastLoad = Math.min(leastLoad, load);
        mostLoad = Math.max(mostLoad, load);
        frozen = !heard.isBefore(sameSince.plus(FROZEN)) && mostLoad - leastLoad >= MORE_LOAD;
    }

    /**
     * It failed, and sits out the next round, then twice as many each time.
     *
     * @param most rounds that it ever sits out
     * @return whether this reason is new
     */
    boolean failed(String reason, long most) {
        boolean again = pause > 0;
        pause = Math.min(Math.max(1, 2 * pause), most);
        sitsOut = pause + 1;
        // one failure is no news: a frame was garbled, or the sensor says something once
        if (again) trouble = reason;
        return reasons.size() < MOST_REASONS && reasons.add(reason);
    }

    /** Why it keeps failing, for people; empty when it does not. */
    Optional<String> trouble() {
        return trouble.isEmpty() ? Optional.empty() : Optional.of(sensor.name() + " does not tell: " + trouble);
    }

    /** Its figures of the last minute. */
    Power power() {
        Instant oldest = world.now().minus(KEEP);
        if (heard.isBefore(world.elapsed().minus(KEEP))) return Power.UNKNOWN;
        Power power = new Power(
                        last.supply(),
                        since(oldest, last.watts()),
                        since(oldest, last.charge()),
                        since(oldest, last.sunWatts()),
                        since(oldest, last.secondsLeft()),
                        since(oldest, last.celsius()))
                .warnings(last.warnings());
        return frozen
                ? power.warning(sensor.name() + " has said " + same
                        + " W for an hour, though the load changed: it may be stuck")
                : power;
    }

    private static Optional<Gauge> since(Instant oldest, Optional<Gauge> gauge) {
        return gauge.filter(figure -> !figure.measured().isBefore(oldest));
    }
}
