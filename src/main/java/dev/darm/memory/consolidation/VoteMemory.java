package dev.darm.memory.consolidation;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Audience;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.knowledge.Contradiction;
import dev.darm.memory.knowledge.Rivals;
import dev.darm.memory.longterm.Ballot;
import dev.darm.world.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The ballots that this head has cast on nominations that are still open, and the claims it said YES to.
 *
 * <p>A head never says YES to two claims that contradict each other while both are open: two quorums share an honest
 * head, so no two contradictory claims are both promoted (P40, decision 0001.4). A nomination is open until its record
 * was applied from the chain (from then on the knowledge graph knows the claim) or until the chain is so high that the
 * record could no longer have an effect.
 */
final class VoteMemory {

    private Contradiction contradiction;

    /** The claims with a YES by what they speak of, so that a new one is not held against all of them. */
    private Rivals rivals;

    private final Map<Hash, ConsolidatorEvent.BallotCast> open = new LinkedHashMap<>();

    /** The claims with a YES, by claim id, and the nominations in which they got it. */
    private final Map<Hash, Agreed> agreed = new TreeMap<>();

    private record Agreed(Claim claim, Set<Hash> nominations) {}

    /** The sources of the claims with a YES, by nomination and claim id. Not durable: after a start such a claim counts as shown to all. */
    private final Map<Hash, Map<Hash, List<SourceRef>>> sources = new TreeMap<>();

    VoteMemory(Contradiction contradiction) {
        this.contradiction = contradiction;
        this.rivals = new Rivals(contradiction);
    }

    /** From now on two claims cannot both be true when {@code rule} says so. */
    void judgeBy(Contradiction rule) {
        if (contradiction.equals(rule)) return;
        contradiction = rule;
        rivals = new Rivals(rule);
        agreed.values().forEach(entry -> rivals.add(entry.claim));
    }

    /** An empty collection of claims in which contradictions are found as they are in this memory. */
    Rivals emptyRivals() {
        return new Rivals(contradiction);
    }

    void add(ConsolidatorEvent.BallotCast cast) {
        Hash nomination = cast.ballot().nomination();
        open.put(nomination, cast);
        for (Claim claim : cast.agreed()) {
            Agreed entry = agreed.computeIfAbsent(claim.id(), id -> new Agreed(claim, new TreeSet<>()));
            if (entry.nominations.isEmpty()) rivals.add(claim);
            entry.nominations.add(nomination);
        }
    }

    Optional<Ballot> ballot(Hash nomination) {
        return Optional.ofNullable(open.get(nomination)).map(ConsolidatorEvent.BallotCast::ballot);
    }

    /** The ballot on {@code nomination} says YES to the claims of these ids as these sources say them. */
    void saidBy(Hash nomination, Map<Hash, List<SourceRef>> byClaim) {
        sources.put(nomination, byClaim);
    }

    Audience audience(List<SourceRef> of) {
        return contradiction.audience(of);
    }

    /** Whether a YES to {@code claim}, which is shown to {@code audience}, would contradict a YES that is still open. */
    boolean forbids(Claim claim, Audience audience) {
        for (Hash rival : rivals.against(claim))
            for (Hash nomination : Objects.requireNonNull(agreed.get(rival)).nominations) {
                List<SourceRef> said =
                        sources.getOrDefault(nomination, Map.of()).get(rival);
                if (said == null || audience.meets(said)) return true;
            }
        return false;
    }

    boolean contradict(Claim one, Claim other) {
        return contradiction.between(one, other);
    }

    /**
     * Whether the same claim got YES in another proposer's nomination with a smaller id within {@code hold}. The smallest
     * id gets everybody's vote, whatever the order of arrival, so of several heads that nominate one claim at once exactly
     * one wins; the time limit lets another try when the winner's proposer is gone.
     */
    boolean hasSmallerDuplicate(Hash claimId, Hash nomination, String proposer, Instant now, Duration hold) {
        return othersWith(claimId, proposer, now, hold)
                .anyMatch(cast -> cast.ballot().nomination().compareTo(nomination) < 0);
    }

    /** Whether an open nomination of another proposer, voted on within {@code hold}, has the claim. */
    boolean isBeingVotedOn(Hash claimId, String self, Instant now, Duration hold) {
        return othersWith(claimId, self, now, hold).findAny().isPresent();
    }

    void release(Hash nomination) {
        ConsolidatorEvent.BallotCast cast = open.remove(nomination);
        sources.remove(nomination);
        if (cast == null) return;
        for (Claim claim : cast.agreed()) {
            Hash id = claim.id();
            Agreed entry = agreed.get(id);
            if (entry == null || !entry.nominations.remove(nomination) || !entry.nominations.isEmpty()) continue;
            agreed.remove(id);
            rivals.remove(claim);
        }
    }

    /** Releases the nominations made below {@code height}; their records can no longer have an effect. */
    void releaseBelow(long height) {
        List<Hash> stale = open.values().stream()
                .filter(cast -> cast.height() < height)
                .map(cast -> cast.ballot().nomination())
                .toList();
        stale.forEach(this::release);
    }

    List<ConsolidatorEvent.BallotCast> all() {
        return List.copyOf(open.values());
    }

    private Stream<ConsolidatorEvent.BallotCast> othersWith(Hash claimId, String proposer, Instant now, Duration hold) {
        Agreed entry = agreed.get(claimId);
        if (entry == null) return Stream.empty();
        return entry.nominations.stream()
                .flatMap(nomination -> Optional.ofNullable(open.get(nomination)).stream())
                .filter(cast -> !cast.proposer().equals(proposer))
                .filter(cast -> !Deadline.after(cast.at(), hold).isOver(now));
    }
}
