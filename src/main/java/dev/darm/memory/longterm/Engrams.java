package dev.darm.memory.longterm;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Audience;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.Postings;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.SourceScope;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The entries of long-term memory, folded from what the chain says of each claim.
 *
 * <p>A <em>fact</em> is a passed item in its place in the chain. Claims that contradict or contest each other form a
 * <em>quarrel</em>; its entries are the {@link Fold} of its facts in chain order, made anew when a body arrives or when the
 * time of a contest is over, so the order in which bodies arrive does not matter.
 *
 * <p>What is forgotten has no body any more, so the entries are those of a node that never had it; of its place in the
 * chain stays what needs no body, see {@link Fold}.
 */
final class Engrams {

    private final RulesByHeight rules;
    private final Contradictions contradictions;
    private final Map<Hash, Fact> facts = new HashMap<>();

    /** Commitments that a tombstone named. */
    private final Map<Hash, Fact.Burial> forgotten = new HashMap<>();

    private final Postings<Hash, Placed> commitmentsByClaim = new Postings<>();

    /** Challenges by the commitment that they contest. */
    private final Map<Hash, TreeSet<Hash>> challengers = new HashMap<>();

    /** Evidence by the challenge whose contest it is for. */
    private final Map<Hash, TreeSet<Hash>> evidence = new HashMap<>();

    private final TreeMap<Instant, TreeSet<Hash>> due = new TreeMap<>();
    private final Map<Hash, LongTermEntry> entries = new HashMap<>();

    /** The claims that each document has been a source of, some of them perhaps twice or no longer. */
    private final TreeMap<String, List<Hash>> claimsByDocument = new TreeMap<>();

    /** How many entries have each standing. */
    private final TreeMap<Standing, Integer> standings = new TreeMap<>();

    private final TreeMap<Hash, Contest> contests = new TreeMap<>();
    private int openContests;
    private final Map<Hash, Long> placeOf = new HashMap<>();
    private final TreeMap<Long, Hash> claimByPlace = new TreeMap<>();
    private final VoterWeights voters = new VoterWeights();
    private long nextPlace;
    private Instant now = Instant.EPOCH;

    /** The commitment of a fact, ordered by its place in the chain. */
    private record Placed(long place, Hash commitment) implements Comparable<Placed> {
        @Override
        public int compareTo(Placed other) {
            return Long.compare(place, other.place);
        }
    }

    /** Claims and challenges that have to do with each other. */
    private record Quarrel(TreeSet<Hash> claims, TreeSet<Hash> challenges) {}

    Engrams(RulesByHeight rules) {
        this.rules = rules;
        this.contradictions = new Contradictions(rules.at(0).contradiction());
    }

    /** The block of {@code height} comes next, and has other rules than the one before. */
    void rulesFrom(long height) {
        List<Claim> known = new ArrayList<>();
        for (Hash claimId : commitmentsByClaim.keys().toList())
            Optional.ofNullable(facts.get(commitments(claimId).getFirst()))
                    .flatMap(Fact::body)
                    .ifPresent(body -> known.add(body.claim()));
        contradictions.change(height, rules.at(height).contradiction(), known);
    }

    /** A block of this time comes next; returns the entries that change because a contest's time is over. */
    List<LongTermEntry> at(Instant time) {
        now = time;
        TreeSet<Hash> over = new TreeSet<>();
        SortedMap<Instant, TreeSet<Hash>> past = due.headMap(time, true);
        past.values().forEach(over::addAll);
        past.clear();
        List<LongTermEntry> changed = new ArrayList<>();
        for (Hash challenge : over) changed.addAll(fold(quarrel(List.of(), List.of(challenge))));
        return changed;
    }

    /** Takes the next fact of the chain; false when its commitment is known already. */
    boolean add(ConsolidationRecord record, ConsolidationRecord.Passed passed, long height, Instant time) {
        Fact fact = Fact.of(nextPlace, record, passed, height, time);
        if (facts.containsKey(fact.item().commitment())) return false;
        if (rules.at(height).stages().weighsVoters() && fact.votes() > 0)
            fact = fact.weighed(voters.weigh(record.ballots(), passed.item()));
        Fact.Burial before = forgotten.get(fact.item().commitment());
        if (before != null) fact = fact.buried(before);
        NominationItem item = fact.item();
        facts.put(item.commitment(), fact);
        nextPlace++;
        if (item.kind() == NominationItem.Kind.CHALLENGE) {
            for (Hash target : item.targets())
                challengers.computeIfAbsent(target, t -> new TreeSet<>()).add(item.commitment());
            due.computeIfAbsent(time.plus(rules.at(height).contestPeriod()), t -> new TreeSet<>())
                    .add(item.commitment());
        }
        if (item.kind() == NominationItem.Kind.EVIDENCE)
            evidence.computeIfAbsent(item.targets().getFirst(), t -> new TreeSet<>())
                    .add(item.commitment());
        return true;
    }

    /** Applies a fact as far as the chain alone tells, before its body is here; returns the entries that changed. */
    List<LongTermEntry> touch(Hash commitment) {
        Fact fact = facts.get(commitment);
        if (fact == null) return List.of();
        return switch (fact.item().kind()) {
            case CHALLENGE -> fold(quarrel(List.of(), List.of(commitment)));
            case EVIDENCE -> fold(quarrel(List.of(), fact.item().targets().subList(0, 1)));
            case PROMOTE, WITHDRAW, RESOLVE -> List.of();
        };
    }

    /**
     * Joins a fact with its body; returns the entries that changed.
     *
     * @param commitment that of {@code disclosure}, which the caller has: it is a hash of all its bytes
     */
    List<LongTermEntry> join(Hash commitment, Disclosure disclosure) {
        Fact fact = facts.get(commitment);
        if (fact == null || fact.opening().isPresent() || fact.burial().isPresent()) return List.of();
        facts.put(commitment, fact.with(disclosure));
        Hash claimId = disclosure.body().claim().id();
        commitmentsByClaim.add(claimId, new Placed(fact.place(), fact.item().commitment()));
        contradictions.add(disclosure.body().claim(), fact.height());
        if (fact.item().kind() != NominationItem.Kind.WITHDRAW)
            for (String uri : SourceRef.uris(disclosure.body().sources()))
                claimsByDocument
                        .computeIfAbsent(uri, none -> new ArrayList<>(1))
                        .add(claimId);
        return fold(quarrel(List.of(claimId), List.of()));
    }

    /**
     * The effect of a tombstone on the entries of a claim.
     *
     * @param gone the entry as it was, when none is left under its commitment
     * @param changed the entries that changed: of the same claim, by the facts that were not forgotten, and of the claims
     *     that it quarrelled with
     */
    record Forgetting(Optional<LongTermEntry> gone, List<LongTermEntry> changed) {}

    /** The block applied last, of this height and time, says that the body of {@code commitment} is forgotten. */
    Forgetting forget(Hash commitment, long height, Instant time) {
        Fact.Burial burial = new Fact.Burial(height, time);
        Fact fact = facts.get(commitment);
        if (forgotten.putIfAbsent(commitment, burial) != null || fact == null)
            return new Forgetting(Optional.empty(), List.of());
        Optional<Claim> claim = fact.body().map(ClaimBody::claim);
        Optional<LongTermEntry> before = claim.map(Claim::id).flatMap(this::byClaim);
        Quarrel quarrel = quarrel(claim.map(Claim::id).stream().toList(), challengesAbout(fact));
        facts.put(commitment, fact.buried(burial));
        claim.ifPresent(said -> unlink(said, new Placed(fact.place(), commitment)));
        fact.body()
                .filter(any -> fact.item().kind() != NominationItem.Kind.WITHDRAW)
                .ifPresent(this::unlist);
        List<LongTermEntry> changed = fold(quarrel);
        Optional<LongTermEntry> gone = before.filter(was -> byClaim(was.claim().id())
                .filter(now -> now.commitment().equals(was.commitment()))
                .isEmpty());
        return new Forgetting(gone, changed);
    }

    /** Whether the sources of a body that has joined were to be further ones of a claim that is held for other projects or users, and are not. */
    boolean isLeftOut(Disclosure joined) {
        Fact fact = facts.get(joined.commitment());
        return fact != null
                && (fact.item().kind() == NominationItem.Kind.PROMOTE
                        || fact.item().kind() == NominationItem.Kind.EVIDENCE)
                && byClaim(joined.body().claim().id())
                        .filter(entry -> entry.standing().holds()
                                && !Audience.of(entry.sources())
                                        .includes(Audience.of(joined.body().sources())))
                        .isPresent();
    }

    private List<Hash> challengesAbout(Fact fact) {
        Hash commitment = fact.item().commitment();
        TreeSet<Hash> about = new TreeSet<>(challengers.getOrDefault(commitment, new TreeSet<>()));
        if (fact.item().kind() == NominationItem.Kind.CHALLENGE) about.add(commitment);
        return List.copyOf(about);
    }

    /** Takes the fact at {@code place} from its claim; a claim without facts is one that nobody here knows. */
    private void unlink(Claim claim, Placed place) {
        Hash id = claim.id();
        count(entries.remove(id), null);
        Long listed = placeOf.remove(id);
        if (listed != null) claimByPlace.remove(listed);
        commitmentsByClaim.remove(id, place);
        if (commitmentsByClaim.of(id).isEmpty()) contradictions.remove(claim);
    }

    private void unlist(ClaimBody body) {
        for (String uri : SourceRef.uris(body.sources()))
            claimsByDocument.computeIfPresent(uri, (any, claims) -> {
                claims.remove(body.claim().id());
                return claims.isEmpty() ? null : claims;
            });
    }

    /** The entries that rest on the document {@code uri}, by the ids of their claims. */
    SortedMap<Hash, LongTermEntry> from(String uri) {
        SortedMap<Hash, LongTermEntry> found = new TreeMap<>();
        for (Hash claimId : claimsByDocument.getOrDefault(uri, List.of()))
            byClaim(claimId).filter(entry -> restsOn(entry, uri)).ifPresent(entry -> found.put(claimId, entry));
        return found;
    }

    private static boolean restsOn(LongTermEntry entry, String uri) {
        return entry.standing() != Standing.WITHDRAWN
                && entry.sources().stream().anyMatch(source -> source.uri().equals(uri));
    }

    /** The documents on which entries rest, in order: at most {@code most}, next after {@code uri}. */
    List<String> sourcesAfter(String uri, int most) {
        return claimsByDocument.tailMap(uri, false).entrySet().stream()
                .filter(document -> document.getValue().stream()
                        .flatMap(claimId -> byClaim(claimId).stream())
                        .anyMatch(entry -> restsOn(entry, document.getKey())))
                .map(Map.Entry::getKey)
                .limit(most)
                .toList();
    }

    /** The height of the tombstone that named {@code commitment}. */
    Optional<Long> forgottenAt(Hash commitment) {
        return Optional.ofNullable(forgotten.get(commitment)).map(Fact.Burial::height);
    }

    int forgottenCount() {
        return forgotten.size();
    }

    /** Whether the chain has promoted {@code commitment}, forgotten or not. */
    boolean stands(Hash commitment) {
        return facts.containsKey(commitment);
    }

    /** All commitments of the claim that this commitment or claim id names, which may be forgotten; sorted. */
    TreeSet<Hash> factsOf(Hash commitmentOrClaimId) {
        Fact fact = facts.get(commitmentOrClaimId);
        Optional<Hash> claimId = fact == null ? Optional.of(commitmentOrClaimId) : fact.claimId();
        TreeSet<Hash> all = new TreeSet<>(claimId.map(this::commitments).orElse(List.of()));
        if (fact != null && fact.burial().isEmpty()) all.add(commitmentOrClaimId);
        return all;
    }

    /** The life of a claim by its id or a commitment of it; without events when the chain knows no such thing, or has forgotten it. */
    ClaimHistory history(Hash commitmentOrClaimId) {
        TreeMap<Long, Fact> about = new TreeMap<>();
        for (Hash commitment : factsOf(commitmentOrClaimId)) {
            about(commitment).ifPresent(fact -> about.put(fact.place(), fact));
            for (Hash challenge : challengers.getOrDefault(commitment, new TreeSet<>()))
                about(challenge).ifPresent(fact -> about.put(fact.place(), fact));
        }
        return new ClaimHistory(
                find(commitmentOrClaimId),
                about.values().stream()
                        .flatMap(fact -> ClaimHistory.Event.of(fact, challengedBy(fact)).stream())
                        .toList());
    }

    private List<Claim> challengedBy(Fact fact) {
        if (fact.item().kind() != NominationItem.Kind.CHALLENGE) return List.of();
        return fact.item().targets().stream()
                .flatMap(target -> about(target).flatMap(Fact::body).stream())
                .map(ClaimBody::claim)
                .toList();
    }

    private Optional<Fact> about(Hash commitment) {
        return Optional.ofNullable(facts.get(commitment));
    }

    /** The part that {@code source} has in the entries; it costs what that source has ever said. */
    SourceRecord of(SourceScope source) {
        Set<Hash> claims = new HashSet<>();
        claimsByDocument
                .subMap(source.name(), source.name() + Character.MAX_VALUE)
                .values()
                .forEach(claims::addAll);
        int held = 0;
        TreeSet<String> uris = new TreeSet<>();
        TreeSet<Long> withdrawn = new TreeSet<>();
        for (Hash claimId : claims) {
            LongTermEntry entry = entries.get(claimId);
            List<String> its = entry == null || entry.standing() == Standing.WITHDRAWN
                    ? List.of()
                    : covered(entry.sources(), source);
            if (!its.isEmpty()) held++;
            uris.addAll(its);
            for (Placed one : commitmentsByClaim.of(claimId))
                about(one.commitment)
                        .filter(fact -> withdraws(fact, source))
                        .ifPresent(fact -> withdrawn.add(fact.height()));
        }
        return new SourceRecord(held, uris, withdrawn);
    }

    private static boolean withdraws(Fact fact, SourceScope source) {
        return fact.item().kind() == NominationItem.Kind.WITHDRAW
                && fact.body()
                        .filter(body -> !covered(body.sources(), source).isEmpty())
                        .isPresent();
    }

    private static List<String> covered(List<SourceRef> sources, SourceScope by) {
        return sources.stream().map(SourceRef::uri).filter(by::covers).toList();
    }

    Optional<LongTermEntry> byClaim(Hash claimId) {
        return Optional.ofNullable(entries.get(claimId));
    }

    Optional<LongTermEntry> find(Hash commitmentOrClaimId) {
        Fact fact = facts.get(commitmentOrClaimId);
        return byClaim(fact == null ? commitmentOrClaimId : fact.claimId().orElse(commitmentOrClaimId));
    }

    TreeMap<Long, LongTermEntry> list(long before, int max) {
        TreeMap<Long, LongTermEntry> page = new TreeMap<>();
        for (Map.Entry<Long, Hash> place :
                claimByPlace.headMap(before, false).descendingMap().entrySet()) {
            if (page.size() == max) break;
            LongTermEntry entry = entries.get(place.getValue());
            if (entry != null) page.put(place.getKey(), entry);
        }
        return page;
    }

    /** The contests of the chain, by the commitments of their challenges. */
    SortedMap<Hash, Contest> contests() {
        return contests;
    }

    int openContests() {
        return openContests;
    }

    SortedMap<Standing, Integer> countByStanding() {
        return new TreeMap<>(standings);
    }

    private void count(@Nullable LongTermEntry before, @Nullable LongTermEntry after) {
        if (after != null) standings.merge(after.standing(), 1, Integer::sum);
        if (before != null)
            standings.computeIfPresent(before.standing(), (standing, count) -> count == 1 ? null : count - 1);
    }

    private List<LongTermEntry> fold(Quarrel quarrel) {
        Fold fold = new Fold(rules, facts::get, contradictions::of);
        fold.over(inOrder(quarrel).values(), now);
        fold.contests().forEach((challenge, contest) -> {
            Contest before = contests.put(challenge, contest);
            if (before != null && before.open()) openContests--;
            if (contest.open()) openContests++;
        });
        List<LongTermEntry> changed = new ArrayList<>();
        fold.lines().forEach((claimId, line) -> {
            Long was = placeOf.put(claimId, line.place());
            if (was != null) claimByPlace.remove(was);
            claimByPlace.put(line.place(), claimId);
            LongTermEntry entry = fold.entry(line);
            LongTermEntry before = entries.put(claimId, entry);
            count(before, entry);
            if (!entry.equals(before)) changed.add(entry);
        });
        return changed;
    }

    private TreeMap<Long, Fact> inOrder(Quarrel quarrel) {
        TreeMap<Long, Fact> inOrder = new TreeMap<>();
        for (Hash claim : quarrel.claims) for (Hash commitment : commitments(claim)) put(inOrder, commitment);
        for (Hash challenge : quarrel.challenges) {
            put(inOrder, challenge);
            evidence.getOrDefault(challenge, new TreeSet<>()).forEach(commitment -> put(inOrder, commitment));
        }
        return inOrder;
    }

    private void put(TreeMap<Long, Fact> inOrder, Hash commitment) {
        Fact fact = facts.get(commitment);
        if (fact != null) inOrder.put(fact.place(), fact);
    }

    /** All that has to do with these claims and challenges, however far apart. */
    private Quarrel quarrel(List<Hash> claims, List<Hash> challenges) {
        Quarrel quarrel = new Quarrel(new TreeSet<>(claims), new TreeSet<>(challenges));
        ArrayDeque<Hash> claimsToDo = new ArrayDeque<>(claims);
        ArrayDeque<Hash> challengesToDo = new ArrayDeque<>(challenges);
        while (!claimsToDo.isEmpty() || !challengesToDo.isEmpty()) {
            TreeSet<Hash> nextClaims = new TreeSet<>();
            TreeSet<Hash> nextChallenges = new TreeSet<>();
            if (!claimsToDo.isEmpty()) around(claimsToDo.remove(), nextClaims, nextChallenges);
            else sidesOf(challengesToDo.remove(), nextClaims);
            for (Hash claim : nextClaims) if (quarrel.claims.add(claim)) claimsToDo.add(claim);
            for (Hash challenge : nextChallenges) if (quarrel.challenges.add(challenge)) challengesToDo.add(challenge);
        }
        return quarrel;
    }

    private void around(Hash claim, TreeSet<Hash> claims, TreeSet<Hash> challenges) {
        claims.addAll(contradictions.ever(claim));
        for (Hash commitment : commitments(claim)) {
            challenges.addAll(challengers.getOrDefault(commitment, new TreeSet<>()));
            Fact fact = facts.get(commitment);
            if (fact != null && fact.item().kind() == NominationItem.Kind.CHALLENGE) challenges.add(commitment);
        }
    }

    private void sidesOf(Hash challenge, TreeSet<Hash> claims) {
        Fact fact = facts.get(challenge);
        if (fact == null) return;
        fact.claimId().ifPresent(claims::add);
        for (Hash target : fact.item().targets())
            Optional.ofNullable(facts.get(target)).flatMap(Fact::claimId).ifPresent(claims::add);
    }

    private List<Hash> commitments(Hash claimId) {
        return commitmentsByClaim.of(claimId).stream().map(Placed::commitment).toList();
    }

    int discountedVoters() {
        return voters.discounted();
    }
}
