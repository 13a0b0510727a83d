package dev.darm.metrics;

import dev.darm.metrics.Meter.Kind;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The values of one node's meters since it started. Any thread may write and read; nobody waits for another.
 *
 * <p>What a {@link Part} tells is absent until the part has answered, and again once it no longer does, so that nobody takes
 * an old value for one of now.
 */
public final class Meters {

    private static final long ABSENT = Long.MIN_VALUE;
    private static final int SIZE = Meter.values().length;

    private final AtomicLongArray values = new AtomicLongArray(SIZE);
    private final AtomicLongArray nanos = new AtomicLongArray(SIZE);

    /** The totals of a timer: how often something was timed, and how long it took in all. */
    public record Timed(long times, long nanos) {}

    public Meters() {
        for (Meter meter : Meter.values()) if (meter.part().isPresent()) values.set(meter.ordinal(), ABSENT);
        for (Part part : Part.values()) values.set(Meter.up(part).ordinal(), ABSENT);
        unknown(Meter.MACHINE_DRAW);
        unknown(Meter.BATTERY_CHARGE);
        for (Meter meter : Meter.USUAL) unknown(meter);
    }

    /** Nothing tells the level of {@code gauge} any longer, so it is not shown. */
    public void unknown(Meter gauge) {
        require(gauge, gauge.kind() == Kind.GAUGE, "no gauge");
        values.set(gauge.ordinal(), ABSENT);
    }

    /** Counts {@code more} of what this node itself counts where it happens. */
    public void count(Meter counter, long more) {
        require(counter, counter.kind() == Kind.COUNTER && counter.part().isEmpty(), "no counter of the node's own");
        if (more < 0) throw new IllegalArgumentException(counter + " only goes up, not by " + more);
        values.addAndGet(counter.ordinal(), more);
    }

    /** Raises a level of the node's own that several share, or lowers it. */
    public void add(Meter gauge, long more) {
        require(gauge, gauge.kind() == Kind.GAUGE && gauge.part().isEmpty(), "no gauge of the node's own");
        values.addAndGet(gauge.ordinal(), more);
    }

    /** Sets a level, or the total of a counter that is kept elsewhere. */
    public void set(Meter meter, long value) {
        require(meter, meter.kind() != Kind.TIMER, "a timer, which is not set");
        values.set(meter.ordinal(), value);
    }

    /** Takes note of something that took {@code duration} nanoseconds. */
    public void time(Meter timer, long duration) {
        require(timer, timer.kind() == Kind.TIMER, "no timer");
        nanos.addAndGet(timer.ordinal(), Math.max(0, duration));
        values.incrementAndGet(timer.ordinal());
    }

    /** Sets what a timer that is kept elsewhere has timed. */
    public void set(Meter timer, Timed total) {
        require(timer, timer.kind() == Kind.TIMER, "no timer");
        nanos.set(timer.ordinal(), total.nanos());
        values.set(timer.ordinal(), total.times());
    }

    /** The part answered; {@code told} is what it said. */
    public void answered(Part part, Map<Meter, Long> told) {
        told.forEach((meter, value) -> {
            require(meter, meter.part().filter(part::equals).isPresent(), "not of " + part);
            set(meter, value);
        });
        set(Meter.up(part), 1);
    }

    /** The part does not answer, so what it said before is no longer shown. */
    public void silent(Part part) {
        set(Meter.up(part), 0);
        for (Meter meter : Meter.values())
            if (meter.part().filter(part::equals).isPresent()) values.set(meter.ordinal(), ABSENT);
    }

    private static void require(Meter meter, boolean holds, String otherwise) {
        if (!holds) throw new IllegalArgumentException(meter + " is " + otherwise);
    }

    /** All values that are known, in the order of the catalogue; of a timer how often it timed something. */
    public SortedMap<Meter, Long> read() {
        TreeMap<Meter, Long> known = new TreeMap<>();
        for (Meter meter : Meter.values()) {
            value(meter).ifPresent(value -> known.put(meter, value));
        }
        return known;
    }

    /** The value of one meter; empty when its part has not answered. */
    public OptionalLong value(Meter meter) {
        long value = values.get(meter.ordinal());
        return value == ABSENT ? OptionalLong.empty() : OptionalLong.of(value);
    }

    public Timed timed(Meter timer) {
        require(timer, timer.kind() == Kind.TIMER, "no timer");
        return new Timed(values.get(timer.ordinal()), nanos.get(timer.ordinal()));
    }

    /** The counts of the status by their keys. Of meters that differ by a label only those that are not zero. */
    public SortedMap<String, Long> counts() {
        TreeMap<String, Long> counts = new TreeMap<>();
        read().forEach((meter, value) -> {
            if (meter.label().isEmpty() || value != 0) meter.key().ifPresent(key -> counts.put(key, value));
        });
        return counts;
    }
}
