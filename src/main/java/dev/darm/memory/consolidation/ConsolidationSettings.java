package dev.darm.memory.consolidation;

import com.typesafe.config.Config;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.knowledge.CommitStages;
import dev.darm.memory.knowledge.Contradiction;
import dev.darm.memory.longterm.Basis;
import dev.darm.memory.longterm.ChangedRules;
import dev.darm.memory.longterm.HighStakes;
import dev.darm.memory.longterm.LongTermSettings;
import dev.darm.memory.longterm.MemoryRules;
import dev.darm.memory.longterm.Nomination;
import dev.darm.settings.Checked;
import java.time.Duration;
import java.util.List;

/**
 * The keys {@code darm.consolidation.*}; {@code reference/consolidation.conf} says what each means.
 *
 * @param agreement by which heads agree: rules of the chain, equal on all nodes
 * @param pace when a head nominates, votes and says it again
 * @param evidence how a head gets what it judges by
 * @param snapshotEvery events of the consolidator
 * @param statistics when and how corpus statistics are learned
 */
public record ConsolidationSettings(
        Agreement agreement, Pace pace, Evidence evidence, int snapshotEvery, StatisticsSettings statistics) {

    /**
     * The rules by which heads agree.
     *
     * @param tau τ_c in basis points
     * @param highStakes the claims on which more heads must agree
     * @param minIndependent least independent origins of evidence
     * @param ballotWindow blocks for which ballots hold after their nomination's height
     * @param contestVotes evidence-votes that decide a contest
     * @param contestPeriod after which a contest is decided by the votes there are
     * @param breaksTies whether a tie goes to a challenger whose document is newer, or is the only one
     * @param keepsTiesOfAgents whether a tie in which only agents say both sides stays contested
     * @param countsSources whether a source is one evidence-vote
     * @param closesSplitVotes whether a head may end its own nomination by a record in which nothing passes
     * @param commitConfidence least consolidated confidence of a held entry, in basis points
     * @param commitSpread most distance between the YES scores of a held entry, in basis points
     * @param weighsVoters whether scores that lie far from most others count less
     */
    public record Agreement(
            int tau,
            HighStakes highStakes,
            int minIndependent,
            long ballotWindow,
            int contestVotes,
            Duration contestPeriod,
            boolean breaksTies,
            boolean keepsTiesOfAgents,
            boolean countsSources,
            boolean closesSplitVotes,
            int commitConfidence,
            int commitSpread,
            boolean weighsVoters) {

        /** The heads of {@code electorate} under these rules. */
        Quorum among(ValidatorSet electorate) {
            return new Quorum(electorate, tau, highStakes, minIndependent, countsSources);
        }

        private static Agreement of(Checked keys) {
            return new Agreement(
                    ConsolidationSettings.tau(keys),
                    ConsolidationSettings.highStakes(keys.section("high-stakes")),
                    keys.integer("min-independent", 1, 1000),
                    keys.integer("ballot-window", 10, 1_000_000),
                    keys.integer("contest-votes", 1, 1_000_000),
                    keys.duration("contest-period", Duration.ofSeconds(1), LONGEST),
                    keys.flag("break-ties"),
                    keys.flag("keep-ties-of-agents"),
                    keys.flag("count-sources"),
                    keys.flag("close-split-votes"),
                    Basis.of(keys.fraction("commit-confidence")),
                    Basis.of(keys.fraction("commit-spread")),
                    keys.flag("weigh-voters"));
        }
    }

    /**
     * The times and amounts of voting.
     *
     * @param batch claims in a nomination
     * @param inFlight nominations of this head that are voted on at one time
     */
    public record Pace(
            Duration minAge,
            Duration nominateEvery,
            int batch,
            int inFlight,
            Duration voteTimeout,
            Duration stragglerWait,
            Duration rebroadcastEvery,
            Duration resubmitEvery,
            Duration duplicateHold) {

        private static Pace of(Checked keys) {
            return new Pace(
                    keys.duration("min-age", Duration.ZERO, LONGEST),
                    keys.duration("nominate-every", Duration.ofMillis(10), LONGEST),
                    keys.integer("batch", 1, Nomination.MAX_ITEMS),
                    keys.integer("in-flight", 1, 64),
                    keys.duration("vote-timeout", Duration.ofMillis(100), LONGEST),
                    keys.duration("straggler-wait", Duration.ZERO, LONGEST),
                    keys.duration("rebroadcast-every", Duration.ofMillis(50), LONGEST),
                    keys.duration("resubmit-every", Duration.ofMillis(100), LONGEST),
                    keys.duration("duplicate-hold", Duration.ZERO, LONGEST));
        }
    }

    /**
     * The fetching of evidence and of missing texts.
     *
     * @param timeout for one passage
     * @param atOnce texts that are asked for at one time
     * @param retry after which another node is asked
     */
    public record Evidence(Duration timeout, int atOnce, Duration retry) {}

    /** A hundred years. */
    static final Duration LONGEST = Duration.ofDays(36_500);

    public static ConsolidationSettings of(Config darm) {
        Checked keys = Checked.section(darm, "consolidation");
        return new ConsolidationSettings(
                Agreement.of(keys),
                Pace.of(keys),
                new Evidence(
                        keys.duration("evidence-timeout", Duration.ofMillis(50), LONGEST),
                        keys.integer("fetch-at-once", 1, 256),
                        keys.duration("fetch-retry", Duration.ofMillis(50), LONGEST)),
                keys.integer("snapshot-every", 10, 100_000),
                StatisticsSettings.of(keys.section("statistics")));
    }

    public ConsolidationRules rules(String chainId) {
        return new ConsolidationRules(
                chainId,
                agreement.tau(),
                agreement.highStakes(),
                agreement.minIndependent(),
                agreement.countsSources(),
                agreement.closesSplitVotes());
    }

    /** The rules of the chain by which long-term memory is folded. */
    public MemoryRules memoryRules(Contradiction contradiction) {
        return new MemoryRules(
                agreement.tau(),
                agreement.highStakes(),
                agreement.minIndependent(),
                agreement.ballotWindow(),
                agreement.contestVotes(),
                agreement.contestPeriod(),
                agreement.breaksTies(),
                agreement.keepsTiesOfAgents(),
                agreement.countsSources(),
                agreement.closesSplitVotes(),
                new CommitStages(agreement.commitConfidence(), agreement.commitSpread(), agreement.weighsVoters()),
                statistics.growth(),
                contradiction);
    }

    /** The settings of long-term memory. */
    public LongTermSettings longTerm(Contradiction contradiction, ChangedRules changed) {
        return new LongTermSettings(memoryRules(contradiction), changed, evidence.atOnce(), evidence.retry());
    }

    private static HighStakes highStakes(Checked keys) {
        List<String> words = keys.config().getStringList("words");
        for (String word : words) if (!word.matches("\\S+")) throw keys.bad("words", "single words", word);
        return HighStakes.of(tau(keys), words);
    }

    private static int tau(Checked keys) {
        double tau = keys.fraction("tau-c");
        if (tau <= 0.5) throw keys.bad("tau-c", "more than 0.5 and at most 1");
        return Basis.of(tau);
    }
}
