package dev.darm.node;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A node's knowledge that it stood still, frozen or on a machine that slept, and of whether the others still take it for a member. Its failure
 * detector cannot tell: it takes the pause for that of a slow fleet, and waits the longer ({@link HeartbeatDelays}).
 *
 * <p>Each call is a sign of life, so a request that comes before the first timer finds the pause too. Safe for threads.
 */
final class Thaw {

    /** Less than the others take to miss a node and down it, 11 s as shipped. */
    static final Duration SHORTEST = Duration.ofSeconds(8);

    /** For so long the others are asked whatever they say: they may have been about to down this node. */
    static final Duration WATCHED = Duration.ofSeconds(10);

    /** By then the failure detector has decided, also on members that cannot be asked. */
    static final Duration LONGEST_DOUBT = Duration.ofSeconds(90);

    private final Supplier<Instant> elapsed;
    private final Supplier<Instant> machine;
    private final Supplier<List<String>> others;

    /** Whether each node that has answered since the pause has this one among its members. */
    private final Map<String, Boolean> answers = new HashMap<>();

    private Instant seen;
    private Instant seenByMachine;
    private Instant thawed = Instant.MIN;
    private Duration pause = Duration.ZERO;
    private boolean confirmed;
    private boolean removed;

    /**
     * @param elapsed a clock that is never set
     * @param machine the machine's clock, for only that goes on while it sleeps; setting it ahead costs a few needless questions
     * @param others the names of the other members, as this node sees them
     */
    Thaw(Supplier<Instant> elapsed, Supplier<Instant> machine, Supplier<List<String>> others) {
        this.elapsed = elapsed;
        this.machine = machine;
        this.others = others;
        this.seen = elapsed.get();
        this.seenByMachine = machine.get();
    }

    /** Why the node cannot tell that it is a member, in words; empty when it can. */
    synchronized Optional<String> doubt() {
        look();
        if (!removed && !isInDoubt()) return Optional.empty();
        return Optional.of("this node stood still for %d s, and %s"
                .formatted(
                        pause.toSeconds(),
                        removed
                                ? "the others have removed it; it ends, to join anew"
                                : "has not heard from most of the others since"));
    }

    /** The members whose word is wanted; nearly always none. Must be called far more often than {@link #SHORTEST}. */
    synchronized List<String> toAsk() {
        look();
        return !removed && (isInDoubt() || isWithin(WATCHED)) ? others.get() : List.of();
    }

    /**
     * Takes the word of {@code node} on whether this one is a {@code member} of its cluster.
     *
     * @param asked on the clock that is never set
     * @return whether that settles that this node was removed: half of all members say so. True once at most
     */
    synchronized boolean hear(String node, boolean member, Instant asked) {
        look();
        if (removed || asked.isBefore(thawed)) return false;
        answers.put(node, member);
        List<String> all = others.get();
        removed = 2 * saying(false, all) >= all.size() + 1;
        return removed;
    }

    private void look() {
        Instant now = elapsed.get();
        Instant byMachine = machine.get();
        Duration gap =
                Collections.max(List.of(Duration.between(seen, now), Duration.between(seenByMachine, byMachine)));
        seen = now;
        seenByMachine = byMachine;
        if (gap.compareTo(SHORTEST) >= 0) {
            pause = gap;
            thawed = now;
            confirmed = false;
            answers.clear();
        }
        if (isInDoubt()) {
            List<String> all = others.get();
            confirmed = 2 * (saying(true, all) + 1) > all.size() + 1;
        }
    }

    private boolean isInDoubt() {
        return !confirmed && isWithin(LONGEST_DOUBT);
    }

    private boolean isWithin(Duration time) {
        return seen.isBefore(thawed.plus(time));
    }

    private long saying(Boolean member, List<String> nodes) {
        return nodes.stream().map(answers::get).filter(member::equals).count();
    }
}
