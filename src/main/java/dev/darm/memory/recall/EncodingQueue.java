package dev.darm.memory.recall;

import dev.darm.memory.recall.RecallMessage.Encode;
import dev.darm.memory.recall.RecallMessage.Purpose;
import dev.darm.world.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * The texts that wait for the node's own encoder. Questions go first, and entries that were just learned last: what a fleet is learning goes before what nobody has
 * asked for yet.
 */
final class EncodingQueue {

    /** When no entry was learned for so long, the fleet is not learning. */
    static final Duration QUIET = Duration.ofMillis(300);

    /** The same for the reading of a chain, whose blocks come in batches. */
    static final Duration CHAIN_READ = Duration.ofSeconds(5);

    /** An entry that was agreed on longer ago is read from the chain, at a start or after an absence. */
    static final Duration NEWS = Duration.ofMinutes(1);

    /** No longer are entries held back: old ones that are withdrawn one after the other look like a chain that is read. */
    static final Duration LONGEST_READING = Duration.ofMinutes(5);

    /** Fewer are not worth holding back. */
    static final int MANY = 2_000;

    /** An entry whose vector waits, until {@code latest} at most, or {@code whileReading} a chain. */
    private record Learned(Encode order, Deadline latest, Deadline whileReading) {}

    private final Duration within;
    private final ArrayDeque<Encode> urgent = new ArrayDeque<>();
    private final ArrayDeque<Encode> patient = new ArrayDeque<>();
    private final ArrayDeque<Learned> learned = new ArrayDeque<>();
    private Deadline quiet = Deadline.PASSED;
    private Deadline chainRead = Deadline.PASSED;

    /** @param within how long an entry waits at most while the fleet is learning */
    EncodingQueue(Duration within) {
        this.within = within;
    }

    /** An entry of that {@code age} was learned. */
    void heard(Duration age, Instant now) {
        quiet = Deadline.after(now, QUIET);
        if (age.compareTo(NEWS) > 0) chainRead = Deadline.after(now, CHAIN_READ);
    }

    void add(Encode order, Instant now) {
        if (order.purpose() instanceof Purpose.ForLookup) urgent.add(order);
        else if (order.purpose() instanceof Purpose.ForEntry)
            learned.add(new Learned(order, Deadline.after(now, within), Deadline.after(now, LONGEST_READING)));
        else patient.add(order);
    }

    /**
     * The next text to encode; empty where none is due. The entries of a long chain wait until it is read: the node is ready sooner, and a later block may change the
     * encoder.
     */
    Optional<Encode> next(Instant now) {
        if (!urgent.isEmpty()) return Optional.of(urgent.remove());
        if (!patient.isEmpty()) return Optional.of(patient.remove());
        if (learned.isEmpty()) return Optional.empty();
        boolean reading = learned.size() > MANY && !chainRead.isOver(now);
        if (reading && !learned.element().whileReading().isOver(now)) return Optional.empty();
        return quiet.isOver(now) || learned.element().latest().isOver(now)
                ? Optional.of(learned.remove().order())
                : Optional.empty();
    }

    /** Whether some wait that will be due later. */
    boolean holdsBack() {
        return !learned.isEmpty();
    }
}
