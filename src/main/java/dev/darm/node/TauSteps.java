package dev.darm.node;

import dev.darm.agent.Tuning;
import dev.darm.ledger.block.RuleSections;
import dev.darm.ledger.block.RuleSections.Key;
import dev.darm.ledger.block.RulesChange;
import dev.darm.ledger.block.RulesHistory;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.consolidation.Quorum;
import dev.darm.memory.longterm.Basis;
import dev.darm.memory.longterm.HighStakes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The changes of τ_c that one head wants (DARM-ANN 6.0, OP-23). For each class of claims its advice starts at the rule that was decided last and follows the pulls of
 * its {@link Tuning}; when it is a whole step away, the head wants that step. Shares are in basis points.
 *
 * <p>A share stays between that of the genesis and {@value #MOST}, and one that operators have put outside is left alone. No step makes claims need all heads, or more than are in
 * reach, and where they do after heads have gone, it leads down.
 */
final class TauSteps {

    /** Chosen, like the bounds below. */
    private static final int STEP = 500;

    private static final int MOST = 9_000;

    /** Blocks after which a step up comes into force. */
    private static final int IN = 20;

    /** The same for a step down: while too few agree on claims, no further blocks may come. */
    private static final int AT_ONCE = 2;

    /** τ_c of one class. */
    private final class Share {
        final Key rule;
        final int least;
        int decided;
        double advised;

        Share(Key rule) {
            this.rule = rule;
            this.least = in(terms.whole(Optional.empty()));
            this.decided = least;
            this.advised = least;
        }

        int in(RuleSections rules) {
            return Basis.of(Double.parseDouble(rules.find(rule).orElseThrow().getFirst()));
        }

        /** A step uses up the pulls that led to it. */
        void follow(RuleSections rules, double pull) {
            if (in(rules) != decided) advised = in(rules);
            decided = in(rules);
            if (isTuned())
                advised = Math.clamp(
                        advised + pull * Basis.ONE,
                        Math.max(least, decided - 2 * STEP),
                        Math.min(MOST, decided + 2 * STEP));
        }

        boolean isTuned() {
            return least <= decided && decided <= MOST;
        }

        /** @param waiting whether the rules decided last are not in force yet: that may never be, where the share is too high for blocks to come */
        Optional<RulesChange> next(boolean waiting) {
            if (!isTuned() || waiting && !isTooHigh(decided)) return Optional.empty();
            int down = Math.max(least, decided - STEP);
            int up = Math.min(MOST, decided + STEP);
            if (down < decided && (advised <= down || isTooHigh(decided)))
                return Optional.of(change(rule, down, AT_ONCE));
            return up > decided && advised >= up && !isTooHigh(up)
                    ? Optional.of(change(rule, up, IN))
                    : Optional.empty();
        }

        boolean isTooHigh(int tau) {
            int needed = this == ordinary
                    ? new Quorum(heads, tau, 1).needed()
                    : new Quorum(heads, ordinary.least, new HighStakes(tau, Set.of()), 1).neededForHighStakes();
            return needed > Math.min(inReach, heads.size() - 1);
        }
    }

    private final ChainTerms terms;
    private final Share ordinary;
    private final Share highStakes;
    private Tuning.Pulls pulled = Tuning.Pulls.NONE;
    private ValidatorSet heads;
    private RulesHistory history;
    private long height;
    private int inReach;

    TauSteps(ChainTerms terms) {
        this.terms = terms;
        this.heads = terms.genesis().validators();
        this.history = RulesHistory.of(terms.genesis());
        this.ordinary = new Share(GenesisRules.TAU);
        this.highStakes = new Share(GenesisRules.HIGH_STAKES_TAU);
    }

    ValidatorSet heads() {
        return heads;
    }

    void headsAre(ValidatorSet now) {
        heads = now;
    }

    /** The chain of this node has {@code rules} at the height {@code at}, it reaches {@code reached} heads with itself, and its tuning has come to {@code pulls}. Rules that this build lacks are not tuned. */
    void see(RulesHistory rules, long at, int reached, Tuning.Pulls pulls) {
        inReach = reached;
        history = rules;
        height = at;
        if (!isKnown()) return;
        RuleSections last = terms.whole(rules.latest());
        ordinary.follow(last, pulls.ordinary() - pulled.ordinary());
        highStakes.follow(last, pulls.highStakes() - pulled.highStakes());
        pulled = pulls;
    }

    private boolean isKnown() {
        return history.latest().flatMap(terms::lack).isEmpty();
    }

    double advised(boolean ofHighStakes) {
        return (ofHighStakes ? highStakes : ordinary).advised;
    }

    /** A change for each class that is to take a step, without approvals; none while other rules than these are decided and not in force, which it would hurry. */
    List<RulesChange> wanted() {
        if (!isKnown() || !others(history.at(height + 1)).equals(others(history.latest()))) return List.of();
        boolean waiting = !history.pending(height + 1).isEmpty();
        return Stream.of(ordinary, highStakes)
                .flatMap(share -> share.next(waiting).stream())
                .toList();
    }

    private Map<Key, List<String>> others(Optional<RuleSections> rules) {
        TreeMap<Key, List<String>> others = new TreeMap<>(terms.whole(rules).values());
        others.remove(ordinary.rule);
        others.remove(highStakes.rule);
        return others;
    }

    private RulesChange change(Key rule, int tau, int in) {
        TreeMap<Key, List<String>> rules =
                new TreeMap<>(terms.whole(history.latest()).values());
        rules.put(rule, GenesisRules.share(tau));
        return RulesChange.of(history, height + in, GenesisRules.stated(rules));
    }

    /** Whether {@code change} is one that this head would propose itself, and comes into force no later. */
    boolean wants(RulesChange change) {
        return wanted().stream()
                .anyMatch(own -> own.base().equals(change.base())
                        && own.rules().equals(change.rules())
                        && change.from() <= own.from());
    }
}
