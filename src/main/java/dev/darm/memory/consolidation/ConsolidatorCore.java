package dev.darm.memory.consolidation;

import dev.darm.codec.Hash;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.knowledge.Contradiction;
import dev.darm.memory.longterm.Ballot;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.longterm.MemoryRules;
import dev.darm.world.Effect;
import dev.darm.world.Effects;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The state machine of a consolidator, without actors, clock or disk: the {@link Nominator} asks, the {@link Voter}
 * answers, and both look into one {@link VoteMemory}.
 */
public final class ConsolidatorCore {

    private final Nominator nominator;
    private final Voter voter;
    private final VoteMemory votes;
    private Quorum quorum;

    /**
     * @param electorate the enrolled heads; while this one is not among them, it nominates nothing
     * @param contradiction when two claims cannot both hold
     */
    public ConsolidatorCore(
            HeadIdentity self, ValidatorSet electorate, ConsolidationSettings settings, Contradiction contradiction) {
        this.votes = new VoteMemory(contradiction);
        this.quorum = settings.agreement().among(electorate);
        this.nominator = new Nominator(self, quorum, settings, votes);
        this.voter = new Voter(self, quorum, settings, votes);
    }

    public List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> on(
            ConsolidatorInput input, Instant now) {
        return switch (input) {
            case ConsolidatorInput.Tick tick -> nominator.lookForClaims(now);
            case ConsolidatorInput.Eligible eligible -> nominator.nominate(eligible, now);
            case ConsolidatorInput.Retract(List<ClaimBody> bodies) -> nominator.retract(bodies);
            case ConsolidatorInput.NothingToRetract(var bodies) -> nominator.dropRetractions(bodies);
            case ConsolidatorInput.Forgotten(var claimId) -> nominator.forget(claimId);
            case ConsolidatorInput.NotPromotedYet(var bodies) -> nominator.awaitPromotion(bodies, now);
            case ConsolidatorInput.Nominated nominated -> voter.consider(nominated);
            case ConsolidatorInput.Judged judged -> voter.vote(judged, now);
            case ConsolidatorInput.JudgingFailed(var nomination, String why) -> {
                voter.judgingFailed(nomination);
                yield List.of(new Effect.Publish<>(new ConsolidatorOutput.Refused("this node", why)));
            }
            case ConsolidatorInput.BallotArrived(Ballot ballot) -> nominator.count(ballot, now);
            case ConsolidatorInput.RecordSeen(var nomination, long height, List<Integer> inEffect) -> {
                voter.recordSeen(nomination, height);
                yield nominator.recordSeen(nomination, inEffect);
            }
            case ConsolidatorInput.ChainAt(long applied, boolean caughtUp) -> {
                Effects<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effects =
                        new Effects<>(nominator.chainAt(applied, caughtUp));
                effects.addAll(voter.chainAt(applied, caughtUp));
                yield effects;
            }
            case ConsolidatorInput.HeadsAre(ValidatorSet heads) -> {
                quorum = quorum.of(heads);
                voter.decidesBy(quorum);
                yield nominator.decidesBy(quorum);
            }
            case ConsolidatorInput.RulesAre(MemoryRules rules) -> {
                votes.judgeBy(rules.contradiction());
                Quorum before = quorum;
                quorum = quorum.under(rules);
                boolean changed = nominator.closeSplitVotes(rules.closesSplitVotes()) || !quorum.equals(before);
                voter.decidesBy(quorum);
                yield changed ? nominator.decidesBy(quorum) : List.of();
            }
            case ConsolidatorInput.Rebroadcast(var nomination, int doublings) ->
                nominator.askAgain(nomination, doublings);
            case ConsolidatorInput.Met(var nodes) -> nominator.met(nodes);
            case ConsolidatorInput.VotingOver(var nomination) -> nominator.over(nomination, now);
            case ConsolidatorInput.Resubmit(var nomination) -> nominator.submitAgain(nomination);
        };
    }

    /** After recovery: takes up what was open. */
    public List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> resume() {
        return nominator.resume();
    }

    public void apply(ConsolidatorEvent event) {
        switch (event) {
            case ConsolidatorEvent.NominationOpened opened -> nominator.apply(opened);
            case ConsolidatorEvent.NominationClosed closed -> nominator.apply(closed);
            case ConsolidatorEvent.NominationSettled settled -> nominator.apply(settled);
            case ConsolidatorEvent.BallotCast cast -> voter.apply(cast);
            case ConsolidatorEvent.RetractionsNoted noted -> nominator.apply(noted);
            case ConsolidatorEvent.RetractionsDropped dropped -> nominator.apply(dropped);
        }
    }

    /** Whether so few retractions are due that those of one more document are welcome. */
    boolean takesRetractions() {
        return nominator.takesRetractions();
    }

    List<Hash> retractionsOf(List<Hash> claimIds, String uri) {
        return nominator.retractionsOf(claimIds, uri);
    }

    int retractionsDue(Predicate<String> documents) {
        return nominator.retractionsDue(documents);
    }

    /** All that must survive a restart. */
    public ConsolidatorSnapshot snapshot() {
        return new ConsolidatorSnapshot(nominator.opened(), nominator.closed(), votes.all(), nominator.retractions());
    }

    public void restore(ConsolidatorSnapshot snapshot) {
        snapshot.opened().forEach(nominator::apply);
        snapshot.closed().forEach(nominator::apply);
        snapshot.votes().forEach(voter::apply);
        nominator.apply(new ConsolidatorEvent.RetractionsNoted(snapshot.retractions()));
    }

    /** The latest rejection of a claim that this head nominated, as long as it remembers that. */
    public Optional<Rejection> rejection(Hash claimId) {
        return nominator.rejection(claimId);
    }

    /** Nominations of this node that are voted on or not yet in the chain. */
    public int openNominations() {
        return nominator.openCount();
    }
}
