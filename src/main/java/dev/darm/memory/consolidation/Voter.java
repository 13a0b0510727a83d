package dev.darm.memory.consolidation;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Audience;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.knowledge.Rivals;
import dev.darm.memory.longterm.Ballot;
import dev.darm.memory.longterm.Basis;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.longterm.Disclosure;
import dev.darm.memory.longterm.FetchedPassage;
import dev.darm.memory.longterm.ItemVote;
import dev.darm.memory.longterm.Nomination;
import dev.darm.memory.longterm.NominationItem;
import dev.darm.world.Effect;
import dev.darm.world.Effects;
import dev.darm.world.Party;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The half of a consolidator that answers (Algorithm 13): it checks a nomination, has its claims looked into, and votes.
 * A ballot is durable before it leaves, and the same one leaves again when the nomination is repeated.
 */
final class Voter {

    /** Nominations of one proposer that this head keeps in hand; more are dropped and come again with the next repeat. */
    private static final int MAX_IN_HAND = 64;

    /** How far a nomination's time may be ahead of this head's clock. It becomes the time at which its claims were recorded. Chosen: far more than clocks drift. */
    private static final Duration AHEAD = Duration.ofHours(1);

    /** The claims that have got a YES so far in the ballot that is being made, and their sources by claim id. */
    private record Beside(Rivals rivals, Map<Hash, List<SourceRef>> sources) {

        void add(ClaimBody body) {
            rivals.add(body.claim());
            sources.computeIfAbsent(body.claim().id(), id -> new ArrayList<>()).addAll(body.sources());
        }

        boolean forbids(Claim claim, Audience audience) {
            return rivals.against(claim).stream().anyMatch(id -> audience.meets(sources.getOrDefault(id, List.of())));
        }
    }

    private final HeadIdentity self;
    private Quorum quorum;
    private final ConsolidationSettings settings;
    private final VoteMemory votes;

    /** Not durable: a nomination in hand at a crash comes again. */
    private final Map<Hash, ConsolidatorInput.Nominated> judging = new LinkedHashMap<>();

    private final Map<Hash, ConsolidatorInput.Nominated> held = new LinkedHashMap<>();

    /** Records applied within the ballot window, with their block's height. */
    private final Map<Hash, Long> seen = new LinkedHashMap<>();

    private long applied;
    private boolean caughtUp;

    Voter(HeadIdentity self, Quorum quorum, ConsolidationSettings settings, VoteMemory votes) {
        this.self = self;
        this.quorum = quorum;
        this.settings = settings;
        this.votes = votes;
    }

    void decidesBy(Quorum next) {
        quorum = next;
    }

    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> consider(
            ConsolidatorInput.Nominated nominated) {
        Nomination nomination = nominated.nomination();
        Hash id = nomination.id();
        Optional<Ballot> cast = votes.ballot(id);
        if (cast.isPresent()) return List.of(send(nomination.proposer(), cast.get()));
        if (judging.containsKey(id) || seen.containsKey(id)) return List.of();
        Optional<String> refused = refuse(nominated);
        if (refused.isPresent())
            return List.of(new Effect.Publish<>(new ConsolidatorOutput.Refused(nomination.proposer(), refused.get())));
        if (inHand(nomination.proposer()) >= MAX_IN_HAND) return List.of();
        if (!caughtUp || nomination.height() > applied) {
            held.put(id, nominated);
            return List.of();
        }
        held.remove(id);
        judging.put(id, nominated);
        return List.of(new Effect.Publish<>(new ConsolidatorOutput.Judge(nomination, nominated.disclosures())));
    }

    private Optional<String> refuse(ConsolidatorInput.Nominated nominated) {
        Nomination nomination = nominated.nomination();
        if (!quorum.electorate().enrols(nomination.proposer(), nomination.key()))
            return Optional.of("a nomination under a name and key that are not enrolled");
        if (nominated.disclosures().size() != nomination.items().size())
            return Optional.of("a nomination of %d items with %d openings"
                    .formatted(
                            nomination.items().size(), nominated.disclosures().size()));
        for (int i = 0; i < nomination.items().size(); i++)
            if (!nomination
                    .items()
                    .get(i)
                    .commitment()
                    .equals(nominated.disclosures().get(i).commitment()))
                return Optional.of("item " + i + " does not match its opening");
        if (nomination.height() + settings.agreement().ballotWindow() < applied)
            return Optional.of("a nomination made at height %d, %d blocks ago"
                    .formatted(nomination.height(), applied - nomination.height()));
        return Optional.empty();
    }

    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> vote(
            ConsolidatorInput.Judged judged, Instant now) {
        ConsolidatorInput.Nominated nominated = judging.remove(judged.nomination());
        if (nominated == null) return List.of();
        Nomination nomination = nominated.nomination();
        if (judged.findings().size() != nomination.items().size())
            throw new IllegalArgumentException("a finding for each item");
        // abstentions close it and drop nothing: a proposer whose clock has been set right nominates it anew
        boolean early = nomination.time().isAfter(now.plus(AHEAD));
        List<ItemVote> choices = new ArrayList<>();
        List<Claim> agreed = new ArrayList<>();
        Beside beside = new Beside(votes.emptyRivals(), new TreeMap<>());
        for (int i = 0; i < nomination.items().size(); i++) {
            Claim claim = nominated.disclosures().get(i).body().claim();
            NominationItem item = nomination.items().get(i);
            ItemVote choice;
            if (early) choice = ItemVote.abstain(ItemVote.Reason.UNAVAILABLE);
            else if (!item.highStakes() && quorum.highStakes().cover(item.kind(), claim))
                choice = ItemVote.no(ItemVote.Reason.INVALID, 0);
            else
                choice = vote(
                        nominated, judged.nomination(), i, judged.findings().get(i), beside, now);
            choices.add(choice);
            if (choice.choice() == ItemVote.Choice.YES && item.kind().entersMemory()) {
                agreed.add(claim);
                beside.add(nominated.disclosures().get(i).body());
            }
        }
        votes.saidBy(judged.nomination(), beside.sources());
        Ballot ballot = Ballot.sign(self.chainId(), judged.nomination(), judged.lineage(), choices, self.key());
        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        effects.persist(new ConsolidatorEvent.BallotCast(
                ballot, nomination.proposer(), nomination.height(), now.truncatedTo(ChronoUnit.MILLIS), agreed));
        effects.add(send(nomination.proposer(), ballot));
        if (early)
            effects.publish(new ConsolidatorOutput.Refused(
                    nomination.proposer(),
                    "a nomination of %s, and here it is %s; set the clocks right".formatted(nomination.time(), now)));
        return effects;
    }

    private ItemVote vote(
            ConsolidatorInput.Nominated nominated,
            Hash nomination,
            int index,
            Finding finding,
            Beside beside,
            Instant now) {
        NominationItem item = nominated.nomination().items().get(index);
        Disclosure disclosure = nominated.disclosures().get(index);
        return switch (finding) {
            case Finding.Unavailable unavailable -> ItemVote.abstain(ItemVote.Reason.UNAVAILABLE);
            case Finding.UnknownTarget unknown -> ItemVote.abstain(ItemVote.Reason.UNKNOWN_TARGET);
            case Finding.Ungrounded ungrounded -> ItemVote.no(ItemVote.Reason.UNGROUNDED, 0);
            case Finding.Overtaken overtaken -> ItemVote.no(ItemVote.Reason.CONTRADICTS_OPEN, 0);
            case Finding.Invalid invalid -> ItemVote.no(ItemVote.Reason.INVALID, 0);
            case Finding.StillSaid still -> ItemVote.no(ItemVote.Reason.STILL_SAID, 0);
            case Finding.Gone gone ->
                item.kind() == NominationItem.Kind.WITHDRAW
                        ? ItemVote.yes(Basis.ONE, evidence(disclosure))
                        : ItemVote.no(ItemVote.Reason.UNGROUNDED, 0);
            case Finding.NotNew notNew -> ItemVote.no(ItemVote.Reason.NOT_NEW, 0);
            case Finding.NoContest none -> ItemVote.abstain(ItemVote.Reason.NO_CONTEST);
            case Finding.DueAt(Instant at) ->
                at.isAfter(now) || at.isAfter(nominated.nomination().time())
                        ? ItemVote.no(ItemVote.Reason.NOT_DUE, 0)
                        : ItemVote.yes(Basis.ONE, evidence(disclosure));
            case Finding.Supports supports -> evidenceVote(supports);
            case Finding.Grounded grounded ->
                voteOnGrounded(
                        item,
                        disclosure,
                        grounded,
                        beside,
                        nomination,
                        nominated.nomination().proposer(),
                        now);
        };
    }

    /** For one side of a contest, judged as a challenge is: that the other side says otherwise is what it is about. */
    private ItemVote evidenceVote(Finding.Supports supports) {
        int score = VoteScore.ofChallenge(true, supports.uncertainty());
        if (!VoteScore.suffices(score, true)) return ItemVote.no(ItemVote.Reason.LOW_SCORE, score);
        return ItemVote.yes(
                score,
                supports.fresh().stream()
                        .map(source ->
                                quorum.countsSources() && supports.known().contains(FetchedPassage.origin(source.uri()))
                                        ? fetched(supports.salt(), source).saidAgain()
                                        : fetched(supports.salt(), source))
                        .toList());
    }

    private ItemVote voteOnGrounded(
            NominationItem item,
            Disclosure disclosure,
            Finding.Grounded grounded,
            Beside beside,
            Hash nomination,
            String proposer,
            Instant now) {
        Claim claim = disclosure.body().claim();
        boolean challenge = item.kind() == NominationItem.Kind.CHALLENGE;
        if (item.kind() == NominationItem.Kind.WITHDRAW) return ItemVote.no(ItemVote.Reason.STILL_SAID, 0);
        if (challenge && !contradictsAll(claim, grounded.targets())) return ItemVote.no(ItemVote.Reason.NO_CONFLICT, 0);
        int score = challenge
                ? VoteScore.ofChallenge(true, grounded.uncertainty())
                : VoteScore.of(grounded.bfsScore(), true, grounded.worstConflict(), grounded.uncertainty());
        if (!VoteScore.suffices(score, true)) return ItemVote.no(ItemVote.Reason.LOW_SCORE, score);
        Audience audience = votes.audience(disclosure.body().sources());
        if (votes.forbids(claim, audience) || beside.forbids(claim, audience))
            return ItemVote.no(ItemVote.Reason.CONTRADICTS_OPEN, score);
        if (votes.hasSmallerDuplicate(
                claim.id(), nomination, proposer, now, settings.pace().duplicateHold()))
            return ItemVote.abstain(ItemVote.Reason.DUPLICATE);
        return ItemVote.yes(score, evidence(disclosure));
    }

    void judgingFailed(Hash nomination) {
        judging.remove(nomination);
    }

    void recordSeen(Hash nomination, long height) {
        seen.put(nomination, height);
        held.remove(nomination);
        // a YES after the record would bind this head until the ballot window is over
        judging.remove(nomination);
        votes.release(nomination);
    }

    /** Forgets what the chain has outgrown, and takes up what waited for this height. */
    List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> chainAt(long height, boolean nowCaughtUp) {
        applied = height;
        caughtUp |= nowCaughtUp;
        votes.releaseBelow(height - settings.agreement().ballotWindow());
        seen.values().removeIf(at -> at < height - settings.agreement().ballotWindow());
        List<ConsolidatorInput.Nominated> ready = held.values().stream()
                .filter(nominated -> caughtUp && nominated.nomination().height() <= height)
                .toList();
        Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects = new Effects<>();
        for (ConsolidatorInput.Nominated nominated : ready) {
            held.remove(nominated.nomination().id());
            effects.addAll(consider(nominated));
        }
        return effects;
    }

    void apply(ConsolidatorEvent.BallotCast event) {
        votes.add(event);
    }

    private boolean contradictsAll(Claim claim, List<Claim> targets) {
        return !targets.isEmpty() && targets.stream().allMatch(target -> votes.contradict(claim, target));
    }

    private long inHand(String proposer) {
        return judging.values().stream()
                        .filter(nominated -> nominated.nomination().proposer().equals(proposer))
                        .count()
                + held.values().stream()
                        .filter(nominated -> nominated.nomination().proposer().equals(proposer))
                        .count();
    }

    private FetchedPassage fetched(Hash salt, SourceRef source) {
        return quorum.countsSources() ? FetchedPassage.ofOrigin(salt, source) : FetchedPassage.of(salt, source);
    }

    private List<FetchedPassage> evidence(Disclosure disclosure) {
        return disclosure.body().sources().stream()
                .map(source -> fetched(disclosure.salt(), source))
                .toList();
    }

    private static Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> send(
            String proposer, Ballot ballot) {
        return new Effect.Send<>(new Party.Node(proposer), new ConsolidatorOutput.Cast(ballot));
    }
}
