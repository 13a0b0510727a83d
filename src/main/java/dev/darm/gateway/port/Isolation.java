package dev.darm.gateway.port;

import dev.darm.ledger.LedgerStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's knowledge that it may have missed what the others did, in words for its answers. Such a node stays ready and answers from what it has, as
 * it must where the others are off; but whoever asks should hear that the answer may be an old one. Safe for threads.
 */
public final class Isolation {

    /** More names than these are counted. */
    private static final int NAMED = 3;

    /** The validators that are out of reach, and since when no quorum is in reach, in nanoseconds. */
    private record Cut(List<String> away, long since) {}

    private final LongSupplier nanos;
    private final Supplier<Set<String>> asleep;
    private final Supplier<Optional<String>> standstill;

    /** Null while a quorum is in reach. */
    private volatile @Nullable Cut cut;

    /**
     * @param nanos a clock that is never set
     * @param asleep the nodes that have said that they sleep
     * @param standstill tells that the node stood still, until it has heard that it is still a member
     */
    public Isolation(LongSupplier nanos, Supplier<Set<String>> asleep, Supplier<Optional<String>> standstill) {
        this.nanos = nanos;
        this.asleep = asleep;
        this.standstill = standstill;
    }

    /** Takes what the ledger says of its reach; from one thread at a time. */
    public void hear(LedgerStatus ledger) {
        Cut before = cut;
        cut = ledger.hasQuorumInReach()
                ? null
                : new Cut(ledger.outOfReach(), before == null ? nanos.getAsLong() : before.since());
    }

    /** One sentence; empty where a quorum is in reach, or all who are missing sleep and so change nothing. */
    Optional<String> note() {
        Cut now = cut;
        if (now == null || asleep.get().containsAll(now.away()))
            return standstill.get().map("This may be out of date: %s."::formatted);
        long seconds = Duration.ofNanos(nanos.getAsLong() - now.since()).toSeconds();
        return Optional.of("This may be out of date: this node has reached no quorum for %s (out of reach: %s)."
                .formatted(
                        Learning.about(seconds),
                        now.away().size() > NAMED ? now.away().size() + " validators" : String.join(", ", now.away())));
    }
}
