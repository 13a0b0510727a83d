package dev.darm.memory.consolidation;

import dev.darm.codec.Hash;
import dev.darm.crypto.PublicKey;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.longterm.Ballot;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.longterm.ConsolidationRecord;
import dev.darm.memory.longterm.Disclosure;
import dev.darm.memory.longterm.ItemVote;
import dev.darm.memory.longterm.Nomination;
import dev.darm.memory.longterm.NominationItem;
import dev.darm.world.Effect;
import dev.darm.world.Effects;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The half of a consolidator that asks: it nominates in batches (Algorithm 12), collects ballots, and on a quorum submits
 * the record until the chain has it (Algorithm 14). A nomination is durable before it is sent; ballots are not, because
 * voters send the same ballot again when the nomination is repeated.
 */
final class Nominator {

    /** Bytes of openings in one nomination: it must fit in one frame of the wire. */
    static final int MAX_DISCLOSED_BYTES = 160 << 10;

    /** The rounds of voting that retractions may fill before further ones have to wait in the library. Chosen. */
    private static final int ROUNDS_OF_RETRACTIONS = 20;

    /** Of the pause before a nomination is repeated. Chosen. */
    private static final int MOST_DOUBLINGS = 3;

    private static final int MAX_REJECTIONS = 1_000;

    private final HeadIdentity self;
    private Quorum quorum;
    private final ConsolidationSettings settings;
    private final VoteMemory votes;

    private final Map<Hash, Open> open = new LinkedHashMap<>();
    private final Retractions retractions = new Retractions();

    /** Not durable: what came in since the start. */
    private final Map<Hash, TreeMap<PublicKey, Ballot>> ballots = new TreeMap<>();

    private final Set<Hash> waitingForStragglers = new TreeSet<>();

    /** Not durable: the latest, by the id of their claim, the oldest first. */
    private final LinkedHashMap<Hash, Rejection> rejections = new LinkedHashMap<>();

    private final Rests rests;

    /** Apart, or one document's withdrawal of a claim would keep another from saying it. */
    private final Rests withdrawalRests;

    private boolean closesSplitVotes;
    private long applied;

    /** Whether long-term memory has once had all of this node's chain. Before, it lacks what a retraction takes back, which would be given up. */
    private boolean caughtUp;

    private record Open(Nomination nomination, List<Disclosure> disclosures, Optional<ConsolidationRecord> record) {}

    Nominator(HeadIdentity self, Quorum quorum, ConsolidationSettings settings, VoteMemory votes) {
        this.self = self;
        this.quorum = quorum;
        this.settings = settings;
        this.votes = votes;
        this.closesSplitVotes = settings.agreement().closesSplitVotes();
        this.rests = new Rests(settings.pace().voteTimeout());
        this.withdrawalRests = new Rests(settings.pace().voteTimeout());
    }

    private Rests restsOf(NominationItem.Kind kind) {
        return kind == NominationItem.Kind.WITHDRAW ? withdrawalRests : rests;
    }

    /**
     * From now on these heads decide, by these rules. What those who are no longer among them said does not count, and a record that rests on
     * it, or would now say something else, is voted on again: no block takes it.
     */
    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> decidesBy(Quorum next) {
        quorum = next;
        ValidatorSet heads = next.electorate();
        for (TreeMap<PublicKey, Ballot> cast : ballots.values())
            cast.keySet().removeIf(voter -> heads.find(voter).isEmpty());
        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        for (Open nomination : open.values()) {
            Hash id = nomination.nomination.id();
            // made under this head's key of before, which no voter and no block takes
            if (quorum.enrols(self) && !heads.enrols(nomination.nomination.proposer(), nomination.nomination.key())) {
                effects.addAll(settle(id, false));
                continue;
            }
            if (nomination.record.isEmpty() || stands(nomination.record.get())) continue;
            effects.persist(new ConsolidatorEvent.NominationOpened(nomination.nomination, nomination.disclosures));
            effects.cancel("submit:" + id);
            effects.addAll(broadcast(new Open(nomination.nomination, nomination.disclosures, Optional.empty())));
        }
        return effects;
    }

    /** @return whether that is a change, after which {@link #decidesBy} must follow */
    boolean closeSplitVotes(boolean allowed) {
        boolean changed = closesSplitVotes != allowed;
        closesSplitVotes = allowed;
        return changed;
    }

    private boolean stands(ConsolidationRecord record) {
        return (closesSplitVotes || !record.passed().isEmpty())
                && quorum.enrolsAll(record.ballots())
                && quorum.passed(record.nomination(), record.ballots()).equals(record.passed());
    }

    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> lookForClaims(Instant now) {
        if (!caughtUp || !quorum.enrols(self)) return List.of();
        long voting = open.values().stream().filter(o -> o.record.isEmpty()).count();
        int slots = (int) Math.max(
                0,
                Math.min(
                        settings.pace().inFlight() - voting,
                        2L * settings.pace().inFlight() - open.size()));
        if (slots == 0) return List.of();
        Set<Hash> nominated = openClaims();

        // half a nomination is left to what is being learned
        List<ClaimBody> idle = retractions.next(
                slots * batchLimit() - batchLimit() / 2,
                batchLimit(),
                claim -> nominated.contains(claim) || withdrawalRests.resting(claim, now));
        return List.of(
                new Effect.Publish<>(new ConsolidatorOutput.FindEligible(slots * batchLimit(), rests.all(now), idle)));
    }

    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> nominate(
            ConsolidatorInput.Eligible eligible, Instant now) {
        Set<Hash> busy = openClaims();
        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        List<NominationItem> items = new ArrayList<>();
        List<Disclosure> disclosures = new ArrayList<>();
        int bytes = 0;
        long slots = settings.pace().inFlight()
                - open.values().stream().filter(o -> o.record.isEmpty()).count();
        for (int i = 0; i < eligible.candidates().size() && slots > 0; i++) {
            Nominee candidate = eligible.candidates().get(i);
            Hash claimId = candidate.body().claim().id();
            if (restsOf(candidate.kind()).resting(claimId, now)
                    || votes.isBeingVotedOn(
                            claimId, self.name(), now, settings.pace().duplicateHold())
                    || !busy.add(claimId)) continue;
            Disclosure disclosure = new Disclosure(eligible.salts().get(i), candidate.body());
            int size = disclosure.bytes().length;
            if (items.size() == batchLimit() || bytes + size > MAX_DISCLOSED_BYTES) {
                effects.addAll(open(items, disclosures, now));
                items.clear();
                disclosures.clear();
                bytes = 0;
                if (--slots == 0) break;
            }
            items.add(new NominationItem(
                    candidate.kind(),
                    disclosure.commitment(),
                    candidate.salience(),
                    candidate.targets(),
                    quorum.highStakes().cover(candidate.kind(), candidate.body().claim())));
            disclosures.add(disclosure);
            bytes += size;
        }
        if (!items.isEmpty()) effects.addAll(open(items, disclosures, now));
        return effects;
    }

    private List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> open(
            List<NominationItem> items, List<Disclosure> disclosures, Instant now) {
        Nomination nomination =
                new Nomination(self.name(), self.key().publicKey(), now.truncatedTo(ChronoUnit.MILLIS), applied, items);
        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        effects.persist(new ConsolidatorEvent.NominationOpened(nomination, disclosures));
        effects.addAll(broadcast(new Open(nomination, List.copyOf(disclosures), Optional.empty())));
        return effects;
    }

    /** Asks the heads that have not answered, and sets the timers of a nomination. */
    private List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> broadcast(Open nomination) {
        Hash id = nomination.nomination.id();
        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        effects.add(mark(ConsolidatorOutput.Standing.VOTING, claimsOf(nomination, allItems(nomination))));
        effects.addAll(ask(nomination, 0));
        effects.schedule("over:" + id, settings.pace().voteTimeout(), new ConsolidatorInput.VotingOver(id));
        return effects;
    }

    /** The pause doubles with each repetition: a head that has not answered is mostly busy, or the first copy still on its way. */
    private List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> ask(Open nomination, int doublings) {
        Hash id = nomination.nomination.id();
        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        effects.addAll(send(nomination, _ -> true));
        effects.schedule(
                "again:" + id,
                settings.pace().rebroadcastEvery().multipliedBy(1L << doublings),
                new ConsolidatorInput.Rebroadcast(id, Math.min(doublings + 1, MOST_DOUBLINGS)));
        return effects;
    }

    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> askAgain(Hash id, int doublings) {
        Open nomination = open.get(id);
        return nomination == null || nomination.record.isPresent() ? List.of() : ask(nomination, doublings);
    }

    /** These nodes have come into reach or started anew, and need not wait for the next repetition. */
    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> met(Set<String> nodes) {
        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        for (Open nomination : open.values())
            if (nomination.record.isEmpty()) effects.addAll(send(nomination, nodes::contains));
        return effects;
    }

    private List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> send(
            Open nomination, Predicate<String> to) {
        Map<PublicKey, Ballot> answered = ballots.getOrDefault(nomination.nomination.id(), new TreeMap<>());
        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        for (ValidatorSet.Member head : quorum.electorate().members())
            if (!answered.containsKey(head.key()) && to.test(head.name()))
                effects.send(
                        head.name(), new ConsolidatorOutput.Nominate(nomination.nomination, nomination.disclosures));
        return effects;
    }

    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> count(Ballot ballot, Instant now) {
        Hash id = ballot.nomination();
        Open nomination = open.get(id);
        if (nomination == null
                || nomination.record.isPresent()
                || ballots.getOrDefault(id, new TreeMap<>()).containsKey(ballot.voter()))
            return List.of(new Effect.Publish<>(new ConsolidatorOutput.PassedOver()));
        Optional<ValidatorSet.Member> voter = quorum.electorate().find(ballot.voter());
        if (voter.isEmpty()) return refuse(ballot.voter().hex(), "a ballot of a key that is not enrolled");
        if (ballot.votes().size() != nomination.nomination.items().size() || !ballot.verifies(self.chainId()))
            return refuse(voter.get().name(), "a ballot with a wrong signature or number of votes");
        if (ConsolidationRules.weakYes(ballot).isPresent())
            return refuse(voter.get().name(), "a ballot that says YES below the least score");
        Map<PublicKey, Ballot> cast = ballots.computeIfAbsent(id, any -> new TreeMap<>());
        cast.put(ballot.voter(), ballot);
        Set<Quorum.Outcome> outcomes = new HashSet<>(outcomes(nomination));
        boolean decided = !outcomes.contains(Quorum.Outcome.WAITING);
        boolean passes = outcomes.contains(Quorum.Outcome.PROMOTED);
        boolean mayBeSplit =
                !passes && closesSplitVotes && Closing.awaitsBallots(nomination.nomination, cast.values(), quorum);
        if (decided && !mayBeSplit) return close(id, now);
        if ((passes || decided && cast.size() >= quorum.needed()) && waitingForStragglers.add(id))
            return List.of(new Effect.Schedule<>(
                    "over:" + id, settings.pace().stragglerWait(), new ConsolidatorInput.VotingOver(id)));
        return List.of();
    }

    /**
     * The time for voting is over. While fewer heads than a quorum have answered, nothing else could pass either, so the
     * nomination stays open and is repeated: a partition must not pile up nominations of the same claims.
     */
    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> over(Hash id, Instant now) {
        Open nomination = open.get(id);
        if (nomination == null || nomination.record.isPresent()) return List.of();
        if (ballots.getOrDefault(id, new TreeMap<>()).size() >= quorum.needed()) return close(id, now);
        return List.of(new Effect.Schedule<>(
                "over:" + id, settings.pace().voteTimeout(), new ConsolidatorInput.VotingOver(id)));
    }

    /** Ends the voting: submits what passed, and gives the rest back to short-term memory. */
    private List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> close(Hash id, Instant now) {
        Open nomination = open.get(id);
        if (nomination == null || nomination.record.isPresent()) return List.of();
        Collection<Ballot> cast = ballots.getOrDefault(id, new TreeMap<>()).values();
        List<ConsolidationRecord.Passed> passed = quorum.passed(nomination.nomination, cast);
        Instant at = now.isBefore(nomination.nomination.time()) ? nomination.nomination.time() : now;
        Optional<ConsolidationRecord> record = passed.isEmpty()
                ? closing(nomination.nomination, cast, at)
                : Optional.of(new ConsolidationRecord(
                        nomination.nomination, List.copyOf(cast), passed, at.truncatedTo(ChronoUnit.MILLIS)));
        List<Integer> rejected = itemsThat(nomination, Quorum.Outcome.REJECTED);
        for (int item : rejected) noteRejection(nomination, item, cast, at);
        List<Integer> undecided = new ArrayList<>(itemsThat(nomination, Quorum.Outcome.DEFERRED));
        undecided.addAll(itemsThat(nomination, Quorum.Outcome.WAITING));

        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        effects.persist(new ConsolidatorEvent.NominationClosed(id, record));
        List<Hash> refused = retractionsOf(nomination, rejected);
        if (!refused.isEmpty()) effects.persist(new ConsolidatorEvent.RetractionsDropped(refused));
        effects.cancel("over:" + id);
        effects.cancel("again:" + id);
        retractionsOf(nomination, undecided).forEach(retractions::makeUndecided);
        List<Integer> toRest = new ArrayList<>(undecided);
        rejected.stream()
                .filter(item -> nomination.nomination.items().get(item).kind() == NominationItem.Kind.RESOLVE)
                .forEach(toRest::add);
        for (int item : toRest)
            restsOf(nomination.nomination.items().get(item).kind())
                    .restFrom(nomination.disclosures.get(item).body().claim().id(), now);
        passed.forEach(item -> restsOf(
                        nomination.nomination.items().get(item.item()).kind())
                .forget(nomination.disclosures.get(item.item()).body().claim().id()));
        effects.add(mark(ConsolidatorOutput.Standing.REJECTED, claimsOf(nomination, rejected)));
        effects.add(mark(ConsolidatorOutput.Standing.PENDING, claimsOf(nomination, undecided)));
        record.ifPresent(value -> effects.addAll(submit(value)));
        return effects;
    }

    private Optional<ConsolidationRecord> closing(Nomination nomination, Collection<Ballot> cast, Instant at) {
        boolean mayClose = closesSplitVotes
                && quorum.enrols(self)
                && nomination.key().equals(self.key().publicKey());
        if (!mayClose || !Closing.isWanted(nomination, cast, quorum)) return Optional.empty();
        return Optional.of(Closing.of(nomination, self, at.truncatedTo(ChronoUnit.MILLIS)));
    }

    private void noteRejection(Open nomination, int item, Collection<Ballot> cast, Instant at) {
        TreeMap<String, ItemVote> byHead = new TreeMap<>();
        for (Ballot ballot : cast)
            quorum.electorate()
                    .find(ballot.voter())
                    .ifPresent(head -> byHead.put(head.name(), ballot.votes().get(item)));
        for (Hash claimId : claimsOf(nomination, List.of(item)))
            rejections.putLast(claimId, new Rejection(at.truncatedTo(ChronoUnit.MILLIS), byHead));
        if (rejections.size() > MAX_REJECTIONS) rejections.pollFirstEntry();
    }

    Optional<Rejection> rejection(Hash claimId) {
        return Optional.ofNullable(rejections.get(claimId));
    }

    private List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> submit(ConsolidationRecord record) {
        Hash id = record.nomination().id();
        return List.of(
                new Effect.Publish<>(new ConsolidatorOutput.Submit(record)),
                new Effect.Schedule<>(
                        "submit:" + id, settings.pace().resubmitEvery(), new ConsolidatorInput.Resubmit(id)));
    }

    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> submitAgain(Hash id) {
        return Optional.ofNullable(open.get(id))
                .flatMap(Open::record)
                .map(this::submit)
                .orElse(List.of());
    }

    /** Nobody signs the set of ballots, so the record in the chain may be another head's, in which less has passed: then all is tried again. */
    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> recordSeen(Hash id, List<Integer> inEffect) {
        Open nomination = open.get(id);
        return settle(id, nomination != null && inEffect.containsAll(passedItems(nomination)));
    }

    private List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> settle(Hash id, boolean effective) {
        Open nomination = open.get(id);
        if (nomination == null) return List.of();
        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        effects.persist(new ConsolidatorEvent.NominationSettled(id, effective));
        for (String timer : List.of("over:", "again:", "submit:")) effects.cancel(timer + id);
        if (!effective)
            effects.add(mark(ConsolidatorOutput.Standing.PENDING, claimsOf(nomination, passedItems(nomination))));
        return effects;
    }

    /** Gives up records that the chain is too high for. */
    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> chainAt(long height, boolean nowCaughtUp) {
        applied = height;
        caughtUp |= nowCaughtUp;
        List<Hash> tooLate = open.entrySet().stream()
                .filter(entry -> entry.getValue().nomination.height()
                                + settings.agreement().ballotWindow()
                        < height)
                .map(Map.Entry::getKey)
                .toList();
        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        for (Hash id : tooLate) effects.addAll(settle(id, false));
        return effects;
    }

    /** A node without a seat can do nothing about them, so nothing waits for it. */
    boolean takesRetractions() {
        return !quorum.enrols(self)
                || retractions.dueCount()
                        < ROUNDS_OF_RETRACTIONS * settings.pace().inFlight() * batchLimit();
    }

    /** The retractions of these claims from the document {@code uri}. */
    List<Hash> retractionsOf(List<Hash> claimIds, String uri) {
        return claimIds.stream()
                .flatMap(claimId -> retractions.of(claimId).stream())
                .filter(noted ->
                        SourceRef.uris(retractions.body(noted).sources()).contains(uri))
                .toList();
    }

    int retractionsDue(Predicate<String> documents) {
        return quorum.enrols(self) ? retractions.dueCount(documents) : 0;
    }

    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> retract(List<ClaimBody> bodies) {
        List<ClaimBody> fresh =
                bodies.stream().filter(body -> !retractions.isDue(body.hash())).toList();
        return fresh.isEmpty()
                ? List.of()
                : List.of(new Effect.Persist<>(new ConsolidatorEvent.RetractionsNoted(fresh)));
    }

    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> dropRetractions(List<Hash> bodies) {
        List<Hash> known = bodies.stream().filter(retractions::has).toList();
        return known.isEmpty()
                ? List.of()
                : List.of(new Effect.Persist<>(new ConsolidatorEvent.RetractionsDropped(known)));
    }

    /** There is nothing left to retract of a claim that was forgotten. */
    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> forget(Hash claimId) {
        rejections.remove(claimId);
        return dropRetractions(retractions.of(claimId));
    }

    /** A retraction of a claim that does not reach long-term memory in time is dropped. */
    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> awaitPromotion(
            List<Hash> bodies, Instant now) {
        return dropRetractions(retractions.foundEarly(bodies, openClaims(), now));
    }

    /** After a restart: asks and submits again what was open. */
    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> resume() {
        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        for (Open nomination : open.values())
            effects.addAll(nomination.record.map(this::submit).orElseGet(() -> broadcast(nomination)));
        return effects;
    }

    void apply(ConsolidatorEvent.NominationOpened event) {
        open.put(event.nomination().id(), new Open(event.nomination(), event.disclosures(), Optional.empty()));
    }

    void apply(ConsolidatorEvent.NominationClosed event) {
        ballots.remove(event.nomination());
        waitingForStragglers.remove(event.nomination());
        if (event.record().isEmpty()) open.remove(event.nomination());
        else
            open.computeIfPresent(
                    event.nomination(), (id, was) -> new Open(was.nomination, was.disclosures, event.record()));
    }

    void apply(ConsolidatorEvent.NominationSettled event) {
        ballots.remove(event.nomination());
        waitingForStragglers.remove(event.nomination());
        Open was = open.remove(event.nomination());
        if (was == null || !event.effective()) return;
        retractionsOf(was, passedItems(was)).forEach(retractions::remove);
        for (Hash promoted : claimsOf(was, passedItems(was)))
            retractions.of(promoted).forEach(retractions::makeDue);
    }

    void apply(ConsolidatorEvent.RetractionsNoted event) {
        event.bodies().forEach(retractions::add);
    }

    void apply(ConsolidatorEvent.RetractionsDropped event) {
        event.bodies().forEach(retractions::remove);
    }

    List<ConsolidatorEvent.NominationOpened> opened() {
        return open.values().stream()
                .map(o -> new ConsolidatorEvent.NominationOpened(o.nomination, o.disclosures))
                .toList();
    }

    List<ConsolidatorEvent.NominationClosed> closed() {
        return open.values().stream()
                .filter(o -> o.record.isPresent())
                .map(o -> new ConsolidatorEvent.NominationClosed(o.nomination.id(), o.record))
                .toList();
    }

    List<ClaimBody> retractions() {
        return retractions.bodies();
    }

    int openCount() {
        return open.size();
    }

    private int batchLimit() {
        return Math.min(
                settings.pace().batch(),
                ConsolidationRecord.itemsThatFit(quorum.electorate().size()));
    }

    private Set<Hash> openClaims() {
        Set<Hash> claims = new TreeSet<>();
        for (Open nomination : open.values())
            for (Disclosure disclosure : nomination.disclosures)
                claims.add(disclosure.body().claim().id());
        return claims;
    }

    private List<Quorum.Outcome> outcomes(Open nomination) {
        Collection<Ballot> cast = ballots.getOrDefault(nomination.nomination.id(), new TreeMap<>())
                .values();
        return allItems(nomination).stream()
                .map(item -> quorum.outcome(nomination.nomination, item, cast))
                .toList();
    }

    private List<Integer> itemsThat(Open nomination, Quorum.Outcome outcome) {
        List<Quorum.Outcome> outcomes = outcomes(nomination);
        return allItems(nomination).stream()
                .filter(item -> outcomes.get(item) == outcome)
                .toList();
    }

    private static List<Integer> allItems(Open nomination) {
        List<Integer> items = new ArrayList<>();
        for (int i = 0; i < nomination.disclosures.size(); i++) items.add(i);
        return items;
    }

    private static List<Integer> passedItems(Open nomination) {
        return nomination
                .record
                .map(record -> record.passed().stream()
                        .map(ConsolidationRecord.Passed::item)
                        .toList())
                .orElseGet(() -> allItems(nomination));
    }

    /** Claim ids of the items that short-term memory knows of. */
    private static List<Hash> claimsOf(Open nomination, List<Integer> items) {
        return items.stream()
                .filter(item -> nomination.nomination.items().get(item).kind().fromShortTerm())
                .map(item -> nomination.disclosures.get(item).body().claim().id())
                .toList();
    }

    /** The retractions that these items were about. An item names the passages that long-term memory has, which may be older than those noted. */
    private List<Hash> retractionsOf(Open nomination, List<Integer> items) {
        List<Hash> found = new ArrayList<>();
        for (int item : items) {
            if (nomination.nomination.items().get(item).kind() != NominationItem.Kind.WITHDRAW) continue;
            ClaimBody body = nomination.disclosures.get(item).body();
            Set<String> documents = SourceRef.uris(body.sources());
            for (Hash noted : retractions.of(body.claim().id()))
                if (documents.containsAll(SourceRef.uris(retractions.body(noted).sources()))) found.add(noted);
        }
        return found;
    }

    private static Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> mark(
            ConsolidatorOutput.Standing standing, List<Hash> claimIds) {
        return new Effect.Publish<>(new ConsolidatorOutput.Mark(standing, claimIds));
    }

    private static List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> refuse(
            String from, String why) {
        return List.of(new Effect.Publish<>(new ConsolidatorOutput.Refused(from, why)));
    }
}
