package dev.darm.memory.consolidation;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Postings;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.world.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The claims that a document no longer says and that this head is to have withdrawn, each by the hash of its body.
 *
 * <p>A retraction is <em>due</em> at first. It is <em>undecided</em> once the heads could not tell, and <em>early</em> while long-term memory does not have
 * what it takes back, which may never come. Only those that are due keep further ones waiting. After a restart all are due again.
 */
final class Retractions {

    /** For so long a claim may still be on its way into long-term memory. Chosen. */
    static final Duration AWAITED = Duration.ofMinutes(10);

    /** A document that is withdrawn before it was read leaves an early one for each of its claims. Beyond so many they wait for {@link #BRIEFLY} only. */
    static final int MOST_EARLY = 10_000;

    /** From a nomination by another head to its block. Chosen. */
    static final Duration BRIEFLY = Duration.ofMinutes(1);

    private record Noted(ClaimBody body, Hash claimId) {}

    private final Map<Hash, Noted> all = new LinkedHashMap<>();
    private final Postings<Hash, Hash> byClaim = new Postings<>();
    private final Set<Hash> due = new LinkedHashSet<>();
    private final Set<Hash> undecided = new LinkedHashSet<>();

    /** Since when each is early, in the order in which they were last looked for. */
    private final Map<Hash, Instant> early = new LinkedHashMap<>();

    void add(ClaimBody body) {
        Hash hash = body.hash();
        Noted noted = new Noted(body, body.claim().id());
        all.put(hash, noted);
        byClaim.add(noted.claimId, hash);
        makeDue(hash);
    }

    void remove(Hash hash) {
        Noted noted = all.remove(hash);
        if (noted != null) byClaim.remove(noted.claimId, hash);
        unqueue(hash);
    }

    void makeDue(Hash hash) {
        unqueue(hash);
        due.add(hash);
    }

    void makeUndecided(Hash hash) {
        unqueue(hash);
        undecided.add(hash);
    }

    private void unqueue(Hash hash) {
        due.remove(hash);
        undecided.remove(hash);
        early.remove(hash);
    }

    /**
     * Notes that long-term memory had nothing to take back for {@code hashes}; returns those to give up.
     *
     * @param nominated the claims that this head has put to the vote; however long that takes, they may still pass
     */
    List<Hash> foundEarly(List<Hash> hashes, Set<Hash> nominated, Instant now) {
        List<Hash> over = new ArrayList<>();
        for (Hash hash : hashes) {
            if (!all.containsKey(hash)) continue;
            Instant since = early.getOrDefault(hash, now);
            unqueue(hash);
            early.put(hash, since);
            if (Deadline.after(since, early.size() - over.size() > MOST_EARLY ? BRIEFLY : AWAITED)
                            .isOver(now)
                    && !nominated.contains(noted(hash).claimId)) over.add(hash);
        }
        return over;
    }

    /** Those to look at next: {@code most} that are due or undecided, and {@code mostEarly} more unless too many are early; none of a claim that is {@code busy}. */
    List<ClaimBody> next(int most, int mostEarly, Predicate<Hash> busy) {
        Predicate<Hash> idle = hash -> !busy.test(noted(hash).claimId);
        return Stream.concat(
                        Stream.concat(due.stream(), undecided.stream())
                                .filter(idle)
                                .limit(most),
                        early.keySet().stream().filter(idle).limit(early.size() > MOST_EARLY ? most : mostEarly))
                .map(this::body)
                .toList();
    }

    boolean isDue(Hash hash) {
        return due.contains(hash);
    }

    int dueCount() {
        return due.size();
    }

    /** The number of those that are due and of one of {@code documents}, by their URIs. */
    int dueCount(Predicate<String> documents) {
        return (int) due.stream()
                .filter(hash -> documents.test(body(hash).sources().getFirst().uri()))
                .count();
    }

    boolean has(Hash hash) {
        return all.containsKey(hash);
    }

    List<Hash> of(Hash claimId) {
        return List.copyOf(byClaim.of(claimId));
    }

    ClaimBody body(Hash hash) {
        return noted(hash).body;
    }

    /** The oldest first. */
    List<ClaimBody> bodies() {
        return all.values().stream().map(Noted::body).toList();
    }

    private Noted noted(Hash hash) {
        return Objects.requireNonNull(all.get(hash));
    }
}
