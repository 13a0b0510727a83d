package dev.darm.world;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Finds out what time it is, from what the nodes of a cluster read: each its machine's clock, and the {@link SteadyClock} that
 * it goes by.
 *
 * <p>What more than half of them go by is the time, so a machine that starts with a wrong clock, or whose clock is set
 * wrong, goes by the others. When more than half of the <em>machines</em> read another time, all have been set: they may have
 * started without a clock and heard from a time server since, or been set wrong together, and right again soon. That is
 * believed after {@link #PATIENCE}, or a hundredth of the difference where that is longer.
 */
public final class Clocks {

    /** The clocks of one node, each by how much it is ahead of the steady clock of the node that asks. */
    public record Reading(Duration machine, Duration steady) {}

    public static final Duration PATIENCE = Duration.ofMinutes(10);

    /** Nodes were not there before: a clock that reads earlier has not been set since its machine started. */
    public static final Instant EARLIEST = Instant.parse("2024-01-01T00:00:00Z");

    private static final int PATIENT = 100;

    private Deadline patience = Deadline.NEVER;

    /**
     * By how much this node's steady clock is to be set; empty when no time has a majority.
     *
     * @param readings of all nodes that answered, this one included
     * @param now this node's steady clock
     * @param elapsed a clock that is never set ({@link World#elapsed})
     */
    public Optional<Duration> judge(Collection<Reading> readings, Instant now, Instant elapsed) {
        Optional<Duration> machine = majority(
                        readings.stream().map(Reading::machine).toList())
                // machines without a time may agree with each other, but not take it from one that has it
                .filter(offset -> now.plus(offset).isAfter(EARLIEST) || !now.isAfter(EARLIEST));
        Optional<Duration> steady = majority(
                        readings.stream().map(Reading::steady).toList())
                .filter(offset -> now.plus(offset).isAfter(EARLIEST));
        if (machine.isEmpty() || steady.isEmpty()) return steady.or(() -> machine);
        Duration jump = machine.get().minus(steady.get()).abs();
        if (!SteadyClock.isJump(jump)) {
            patience = Deadline.NEVER;
            return steady;
        }
        if (patience.equals(Deadline.NEVER)) {
            Duration longer = jump.dividedBy(PATIENT);
            patience = Deadline.after(elapsed, longer.compareTo(PATIENCE) > 0 ? longer : PATIENCE);
        }
        return patience.isOver(elapsed) ? machine : steady;
    }

    /** The middle of more than half of {@code offsets} that are no jump apart. */
    private static Optional<Duration> majority(List<Duration> offsets) {
        List<Duration> sorted = offsets.stream().sorted().toList();
        int needed = sorted.size() / 2 + 1;
        for (int first = 0; first + needed <= sorted.size(); first++) {
            int last = first + needed - 1;
            if (!SteadyClock.isJump(sorted.get(last).minus(sorted.get(first))))
                return Optional.of(sorted.get((first + last) / 2));
        }
        return Optional.empty();
    }
}
