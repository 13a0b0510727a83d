package dev.darm.world;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds out what time it is, from what the nodes of a cluster read: each its machine's clock, and the {@link SteadyClock} that
 * it goes by.
 *
 * <p>What more than half of them go by is the time, so a machine that starts with a wrong clock, or whose clock is set
 * wrong, goes by the others. When more than half of the <em>machines</em> read another time, all have been set: they may have
 * started without a clock and heard from a time server since, or been set wrong together, and right again soon. That is
 * believed after {@link #PATIENCE}, or a hundredth of the difference where that is longer.
 *
 * <p>All this counts the nodes that answer. But it takes more than half of the deployment to set a node back behind what it knows to have happened: two machines
 * that lost their power together are behind alike, and may be the first that it meets. So it does to take a node ahead of a time that
 * most of the deployment have gone by. And while no time has most of the deployment, a node that has just started goes back to one that
 * had them: a document that it dated too late would override the edits of all that time.
 */
public final class Clocks {

    /**
     * The clocks of one node, each by how much it is ahead of the steady clock of the node that asks.
     *
     * @param confirmed whether that node says that its time {@linkplain Clocks#isConfirmed is confirmed}
     */
    public record Reading(Duration machine, Duration steady, boolean confirmed) {
        public Reading(Duration machine, Duration steady) {
            this(machine, steady, false);
        }
    }

    public static final Duration PATIENCE = Duration.ofMinutes(10);

    /** Nodes were not there before: a clock that reads earlier has not been set since its machine started. */
    public static final Instant EARLIEST = Instant.parse("2024-01-01T00:00:00Z");

    private static final int PATIENT = 100;

    private final int nodes;
    private final boolean ranOn;
    private Deadline patience = Deadline.NEVER;
    private boolean patient;

    /** Whether more than half of the deployment have gone by one time with this node, since its start. */
    private boolean confirmed;

    /**
     * @param nodes how many the deployment has
     * @param ranOn whether the machine {@linkplain SteadyClock#hasRunSinceItsPast has run since the last block}
     */
    public Clocks(int nodes, boolean ranOn) {
        this.nodes = nodes;
        this.ranOn = ranOn;
    }

    /**
     * By how much this node's steady clock is to be set; empty when no time has a majority.
     *
     * @param readings of all nodes that answered, this one included
     * @param now this node's steady clock
     * @param past the latest time that this node knows to have been
     * @param elapsed a clock that is never set ({@link World#elapsed})
     */
    public Optional<Duration> judge(Collection<Reading> readings, Instant now, Instant past, Instant elapsed) {
        // a node that is behind its past already may stay there, or go forward
        Duration furthestBack = Collections.min(
                List.of(Duration.between(now, past).minus(SteadyClock.HARMLESS), SteadyClock.JUMP.negated()));
        Optional<Duration> machine = majority(
                        readings.stream().map(Reading::machine).toList(), furthestBack)
                // machines without a time may agree with each other, but not take it from one that has it
                .filter(offset -> now.plus(offset).isAfter(EARLIEST) || !now.isAfter(EARLIEST));
        Optional<Duration> steady = majority(
                        readings.stream().map(Reading::steady).toList(), furthestBack)
                .filter(offset -> now.plus(offset).isAfter(EARLIEST));
        patient = false;
        confirmed |= agree(readings, nodes / 2 + 1);
        Optional<Duration> ofMost =
                weighed(machine, steady, elapsed).filter(offset -> !isLedAheadByFew(readings, offset));
        return Stream.concat(ofMost.stream(), earlierAndConfirmed(readings, now, past).stream())
                .min(Comparator.naturalOrder());
    }

    /** Whether more than half of the deployment have gone by one time with this node: since its start, or at the last block, where its machine has run on. */
    public boolean isConfirmed() {
        return confirmed || ranOn;
    }

    /** Whether the verdict on these readings may depend on which of them are {@linkplain Reading#confirmed confirmed}; this node's own is among them. */
    public boolean needsConfirmations(Collection<Reading> readings) {
        return !confirmed && !agree(readings, nodes / 2 + 1) && !agree(readings, readings.size());
    }

    /** Whether {@code needed} of the nodes go by one time. */
    private static boolean agree(Collection<Reading> readings, int needed) {
        return middle(readings.stream().map(Reading::steady).toList(), needed).isPresent();
    }

    /**
     * The earliest confirmed time of others, unless it is later than this node's. Nobody can check such a word, so it leads neither ahead nor behind the
     * last block: the most that a liar gets is a fleet that is late until it believes its machines.
     */
    private Optional<Duration> earlierAndConfirmed(Collection<Reading> readings, Instant now, Instant past) {
        if (confirmed || !past.isAfter(EARLIEST)) return Optional.empty();
        // machines without a time server differ by seconds, and still tell which day it is
        long likeThisNode = readings.stream()
                .filter(one -> one.machine().abs().compareTo(SteadyClock.HARMLESS) <= 0)
                .count();
        if (likeThisNode > nodes / 2) return Optional.empty();
        return readings.stream()
                .filter(Reading::confirmed)
                .map(Reading::steady)
                .filter(offset -> offset.compareTo(SteadyClock.JUMP) <= 0)
                .filter(offset -> now.plus(offset).isAfter(past.minus(SteadyClock.HARMLESS)))
                .min(Comparator.naturalOrder());
    }

    /** The offset of most nodes, or that of most machines where it has lasted. */
    private Optional<Duration> weighed(Optional<Duration> machine, Optional<Duration> steady, Instant elapsed) {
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
        patient = !patience.isOver(elapsed);
        return patient ? steady : machine;
    }

    /** Whether {@code offset} would take this node ahead of a confirmed time, and far ahead of its own machine, on the word of no more than half of the deployment. */
    private boolean isLedAheadByFew(Collection<Reading> readings, Duration offset) {
        if (!isConfirmed() || offset.compareTo(SteadyClock.JUMP) <= 0) return false;
        Predicate<Duration> agrees = other -> !SteadyClock.isJump(other.minus(offset));
        return readings.stream()
                        .anyMatch(own -> own.steady().isZero()
                                && offset.minus(own.machine()).compareTo(SteadyClock.HARMLESS) > 0)
                && readings.stream()
                                .filter(one -> agrees.test(one.steady()) || agrees.test(one.machine()))
                                .count()
                        <= nodes / 2;
    }

    /** Whether, when it judged last, most machines read another time than the nodes go by, and that was not believed yet. */
    public boolean isPatient() {
        return patient;
    }

    /** The offset of more than half of {@code offsets}; further back than {@code furthestBack}, of more than half of the deployment. */
    private Optional<Duration> majority(List<Duration> offsets, Duration furthestBack) {
        return middle(offsets, offsets.size() / 2 + 1)
                .filter(offset -> offset.compareTo(furthestBack) >= 0
                        || middle(offsets, nodes / 2 + 1).isPresent());
    }

    /** The middle of {@code needed} of the {@code offsets} that are no jump apart. */
    private static Optional<Duration> middle(List<Duration> offsets, int needed) {
        List<Duration> sorted = offsets.stream().sorted().toList();
        for (int first = 0; first + needed <= sorted.size(); first++) {
            int last = first + needed - 1;
            if (!SteadyClock.isJump(sorted.get(last).minus(sorted.get(first))))
                return Optional.of(sorted.get((first + last) / 2));
        }
        return Optional.empty();
    }
}
