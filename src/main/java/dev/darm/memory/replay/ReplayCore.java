package dev.darm.memory.replay;

import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.knowledge.Verdict;
import dev.darm.memory.recall.Rendezvous;
import dev.darm.memory.shortterm.StmEntry;
import dev.darm.memory.shortterm.StmRequest;
import dev.darm.world.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The rules of replay: when a cycle is due, what it takes, and what a verdict means for a claim. */
public final class ReplayCore {

    /** The score above which a claim stands (Algorithm 15). */
    private static final double STANDS = 0.7;

    /**
     * A claim to hold against the graph.
     *
     * @param old whether it is an entry of long-term memory
     */
    record Item(ExtractedClaim claim, boolean old) {}

    private final ReplaySettings settings;
    private final RandomGenerator random;
    private Deadline next = Deadline.PASSED;
    private @Nullable Instant looked;
    private long workedBefore;

    ReplayCore(ReplaySettings settings, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
    }

    /**
     * Whether a cycle begins now.
     *
     * @param worked the nanoseconds for which the node has kept all processors busy, from any beginning; the first call only notes them
     */
    boolean begins(long worked, Instant now) {
        boolean idled = looked != null
                && worked - workedBefore
                        < settings.idleBelow() * Duration.between(looked, now).toNanos();
        looked = now;
        workedBefore = worked;
        if (!idled || !next.isOver(now)) return false;
        next = Deadline.after(now, settings.every());
        return true;
    }

    /** Draws among the entries that wait, each as likely as it is salient (Efraimidis and Spirakis 2006); none on which the heads are voting or have voted. */
    List<StmEntry> draw(List<StmEntry> entries) {
        record Lot(StmEntry entry, double key) {}
        List<Lot> lots = new ArrayList<>();
        for (StmEntry entry : entries)
            if (entry.state() == StmEntry.State.PENDING && entry.retries() == 0)
                lots.add(new Lot(entry, -StrictMath.log(1 - random.nextDouble()) / entry.salience()));
        return lots.stream()
                .sorted(Comparator.comparingDouble(Lot::key))
                .limit(settings.fresh())
                .map(Lot::entry)
                .toList();
    }

    /**
     * Draws the place before which a cycle takes {@code page} entries of long-term memory, whose places are 0 to {@code newest}. Half of the draws fall into the
     * oldest quarter. Nothing is carried from cycle to cycle, so a node that often starts anew gets to all of them too.
     */
    long drawPlace(long newest, int page) {
        double drawn = random.nextDouble();
        return page + (long) (drawn * drawn * (newest + 1));
    }

    /** The entries of {@code page} that hold and that {@code self} replays, as each of {@code nodes} does its own. */
    List<LongTermEntry> own(List<LongTermEntry> page, String self, SortedSet<String> nodes) {
        Rendezvous owners = new Rendezvous(nodes, 1);
        return page.stream()
                .filter(entry -> entry.standing() == LongTermEntry.Standing.HELD
                        && owners.owners(entry.commitment()).contains(self))
                .toList();
    }

    /** Both kinds evenly mixed, so that a cycle which is cut short has had its share of old ones (P42). */
    static List<Item> interleave(List<StmEntry> fresh, List<LongTermEntry> old) {
        List<Item> items = new ArrayList<>();
        int taken = 0;
        for (int i = 0; i <= fresh.size(); i++) {
            while (taken < old.size() && (long) taken * fresh.size() < (i + 1L) * old.size()) {
                LongTermEntry entry = old.get(taken++);
                items.add(new Item(
                        new ExtractedClaim(
                                entry.claim(), entry.sources().getFirst(), entry.heading(), entry.confidence(), 0),
                        true));
            }
            if (i < fresh.size()) items.add(new Item(fresh.get(i).extracted(), false));
        }
        return items;
    }

    /** The meaning of a verdict for a claim of short-term memory. A correction of long-term memory gains, for the heads are to judge it, and it may have faded while its rival was not theirs yet. */
    static Optional<StmRequest.Signal> signal(Verdict verdict) {
        // the graph keeps only so much evidence of its own, and that it has let some go says nothing against a claim
        if (!verdict.grounding().grounded()) return Optional.empty();
        return Optional.of(
                verdict.challengesLongTerm() || verdict.bfsScore() > STANDS
                        ? StmRequest.Signal.REPLAY_PASSED
                        : StmRequest.Signal.REPLAY_FAILED);
    }
}
