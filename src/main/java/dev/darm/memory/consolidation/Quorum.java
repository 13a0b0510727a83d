package dev.darm.memory.consolidation;

import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.longterm.Ballot;
import dev.darm.memory.longterm.Basis;
import dev.darm.memory.longterm.ConsolidationRecord;
import dev.darm.memory.longterm.HighStakes;
import dev.darm.memory.longterm.ItemVote;
import dev.darm.memory.longterm.MemoryRules;
import dev.darm.memory.longterm.Nomination;
import dev.darm.memory.longterm.NominationItem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The heads who must agree (Algorithm 14 with decisions 0001.1 and 0001.2). The electorate is the enrolled validator
 * set, one vote a head, not whoever answered.
 *
 * @param electorate the enrolled heads
 * @param tau τ_c in basis points, 5001 to 10000
 * @param highStakes the claims that need a larger share
 * @param minIndependent the least number of independent origins of the evidence for an item ({@link Origins}), from 1
 * @param countsSources whether a source is a whole document or an agent, and counts only where most YES votes name it
 */
public record Quorum(
        ValidatorSet electorate, int tau, HighStakes highStakes, int minIndependent, boolean countsSources) {

    public Quorum {
        if (tau <= Basis.ONE / 2 || tau > Basis.ONE)
            throw new IllegalArgumentException("τ_c is more than half and at most all: " + tau + " basis points");
        if (minIndependent < 1) throw new IllegalArgumentException("min-independent is at least 1: " + minIndependent);
    }

    /** As on a chain from before {@code count-sources}. */
    public Quorum(ValidatorSet electorate, int tau, HighStakes highStakes, int minIndependent) {
        this(electorate, tau, highStakes, minIndependent, false);
    }

    /** With one share for all that is voted on. */
    public Quorum(ValidatorSet electorate, int tau, int minIndependent) {
        this(electorate, tau, HighStakes.NONE, minIndependent);
    }

    /** The same rules for other heads. */
    public Quorum of(ValidatorSet heads) {
        return new Quorum(heads, tau, highStakes, minIndependent, countsSources);
    }

    /** The same heads under other rules of the chain. */
    public Quorum under(MemoryRules rules) {
        return new Quorum(electorate, rules.tau(), rules.highStakes(), rules.minIndependent(), rules.countsSources());
    }

    /** Whether {@code head} is one of the heads, under its name and key. */
    boolean enrols(HeadIdentity head) {
        return electorate.enrols(head.name(), head.key().publicKey());
    }

    /** Whether all who cast {@code ballots} are heads. */
    boolean enrolsAll(Collection<Ballot> ballots) {
        return ballots.stream()
                .allMatch(ballot -> electorate.find(ballot.voter()).isPresent());
    }

    /** How an item stands. */
    public enum Outcome {
        /** A quorum said YES. */
        PROMOTED,
        /** Half said NO, or so many that the quorum is out of reach. */
        REJECTED,
        /** Abstentions put the quorum out of reach; another time it may pass. */
        DEFERRED,
        /** Heads that have not answered can still decide it. */
        WAITING
    }

    /** Votes on one item, counted in heads. */
    public record Tally(int yes, int no, int abstained) {

        static Tally of(int item, Collection<Ballot> ballots) {
            int yes = 0;
            int no = 0;
            int abstained = 0;
            for (Ballot ballot : ballots) {
                ItemVote vote = ballot.votes().get(item);
                switch (vote.choice()) {
                    case YES -> yes++;
                    case NO -> {
                        // says nothing on the claim: once the other one is decided, it is nominated as a challenge
                        if (vote.reason() == ItemVote.Reason.CONTRADICTS_OPEN) abstained++;
                        else no++;
                    }
                    case ABSTAIN -> abstained++;
                }
            }
            return new Tally(yes, no, abstained);
        }
    }

    /** ⌈τ_c × electorate⌉ heads, in integers: 0.67 × 100 heads is 67, not the 68 of floating point. */
    public int needed() {
        return share(tau);
    }

    /**
     * The heads for a claim of {@link HighStakes}: 6 of 7 at 0.8. A share below 1 never asks for all of them where other claims do not, for then one machine that
     * is away or lies would keep the whole class out of memory: of four heads three suffice.
     */
    public int neededForHighStakes() {
        int most = highStakes.tau() < Basis.ONE ? electorate.size() - 1 : electorate.size();
        return Math.max(needed(), Math.min(share(highStakes.tau()), most));
    }

    int neededFor(NominationItem item) {
        return item.highStakes() ? neededForHighStakes() : needed();
    }

    private int share(int points) {
        return (int) (((long) points * electorate.size() + Basis.ONE - 1) / Basis.ONE);
    }

    public Outcome outcome(Tally tally) {
        return outcome(tally, needed());
    }

    private Outcome outcome(Tally tally, int needed) {
        int heads = electorate.size();
        if (2 * tally.no >= heads || heads - tally.no < needed) return Outcome.REJECTED;
        if (tally.yes >= needed) return Outcome.PROMOTED;
        return heads - tally.no - tally.abstained < needed ? Outcome.DEFERRED : Outcome.WAITING;
    }

    /**
     * How {@code item} of {@code nomination} stands under {@code ballots}, one of each voter, the second condition included. Claims that are
     * in long-term memory already have met it; evidence for one of them comes a source at a time.
     */
    public Outcome outcome(Nomination nomination, int item, Collection<Ballot> ballots) {
        // on a chain without the class there may be builds that cannot read its mark, so no block may have one
        if (highStakes.terms().isEmpty() && nomination.items().stream().anyMatch(NominationItem::highStakes))
            return Outcome.DEFERRED;
        NominationItem asked = nomination.items().get(item);
        int leastOrigins = asked.kind().fromContest() ? 1 : minIndependent;
        Outcome byHeads = outcome(Tally.of(item, ballots), neededFor(asked));
        if (byHeads != Outcome.PROMOTED || Origins.of(item, ballots, countsSources) >= leastOrigins) return byHeads;
        return ballots.size() == electorate.size() ? Outcome.DEFERRED : Outcome.WAITING;
    }

    /** The items with a quorum, with their consolidated confidence. */
    public List<ConsolidationRecord.Passed> passed(Nomination nomination, Collection<Ballot> ballots) {
        List<ConsolidationRecord.Passed> passed = new ArrayList<>();
        for (int item = 0; item < nomination.items().size(); item++)
            if (outcome(nomination, item, ballots) == Outcome.PROMOTED)
                passed.add(new ConsolidationRecord.Passed(item, confidence(item, ballots)));
        return passed;
    }

    /** The mean of the YES scores weighted by the voters' power, rounded down. */
    int confidence(int item, Collection<Ballot> ballots) {
        long weighted = 0;
        long weights = 0;
        for (Ballot ballot : ballots) {
            ItemVote vote = ballot.votes().get(item);
            if (vote.choice() != ItemVote.Choice.YES) continue;
            int power = electorate
                    .find(ballot.voter())
                    .orElseThrow(() -> new IllegalArgumentException("not enrolled: " + ballot.voter()))
                    .power();
            weighted += (long) vote.score() * power;
            weights += power;
        }
        return weights == 0 ? 0 : (int) (weighted / weights);
    }
}
