package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.agent.Tuning;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.RuleSections;
import dev.darm.ledger.block.RuleSections.Key;
import dev.darm.ledger.block.RulesChange;
import dev.darm.ledger.block.RulesHistory;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.consolidation.Samples;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The steps of τ_c that one of seven heads wants. */
class TauStepsTest {

    private static final Genesis GENESIS =
            new Genesis("darm", Instant.parse("2026-01-01T00:00:00Z"), heads(7), Optional.empty(), 1);
    private static final ChainTerms TERMS = ChainTerms.of(GENESIS);

    private final TauSteps steps = new TauSteps(TERMS);
    private RulesHistory history = RulesHistory.of(GENESIS);
    private Tuning.Pulls pulls = Tuning.Pulls.NONE;
    private long height = 1;
    private int inReach = 7;

    private static ValidatorSet heads(int count) {
        return new ValidatorSet(IntStream.rangeClosed(1, count)
                .mapToObj(i -> new ValidatorSet.Member("n" + i, Samples.key(i).publicKey(), 1))
                .toList());
    }

    private void pull(double ordinary, double highStakes) {
        pulls = new Tuning.Pulls(pulls.ordinary() + ordinary, pulls.highStakes() + highStakes);
        steps.see(history, height, inReach, pulls);
    }

    private void comesIntoForce(RulesChange change) {
        history = history.after(change);
        // the next block is under the new rules, and may never come
        height = change.from() - 1;
        pull(0, 0);
    }

    /** The values that {@code rule} takes when it is pulled on and on, and all heads agree. */
    private List<String> walk(Key rule, double ordinary, double highStakes) {
        List<String> values = new ArrayList<>();
        for (int look = 0; look < 10; look++) {
            pull(ordinary, highStakes);
            for (RulesChange change : steps.wanted()) {
                comesIntoForce(change);
                values.add(
                        TERMS.whole(history.latest()).find(rule).orElseThrow().getFirst());
            }
        }
        return values;
    }

    private static RulesChange with(RulesChange change, Key rule, String value) {
        TreeMap<Key, List<String>> rules = new TreeMap<>(change.rules().values());
        rules.put(rule, List.of(value));
        return new RulesChange(change.base(), change.from(), RuleSections.of(rules), List.of());
    }

    @Test
    void eachClassGoesUpInStepsToItsBoundAndDownToTheGenesis() {
        assertThat(walk(GenesisRules.TAU, 1, 0)).as("0.87 would be all seven").containsExactly("0.72", "0.77", "0.82");
        assertThat(walk(GenesisRules.TAU, -1, 0)).containsExactly("0.77", "0.72", "0.67");
        assertThat(walk(GenesisRules.HIGH_STAKES_TAU, 0, 1)).containsExactly("0.85", "0.9");
        assertThat(walk(GenesisRules.HIGH_STAKES_TAU, 0, -1)).containsExactly("0.85", "0.8");
    }

    @Test
    void aStepTakesAWholeStepOfPullsAndUsesThemUp() {
        pull(0.04, 0);
        assertThat(steps.wanted()).isEmpty();

        pull(0.04, 0);
        comesIntoForce(steps.wanted().getFirst());
        pull(0.04, 0);

        assertThat(steps.wanted()).isEmpty();
    }

    @Test
    void whenHeadsLeaveItGoesDownUntilOneMayBeAway() {
        walk(GenesisRules.TAU, 1, 0);
        steps.headsAre(heads(4));

        assertThat(walk(GenesisRules.TAU, 1, 0)).containsExactly("0.77", "0.72");
    }

    @Test
    void whenTooFewAreInReachItGoesDownWithTheNextBlock() {
        walk(GenesisRules.TAU, 1, 0);
        inReach = 5;
        pull(0, 0);
        assertThat(steps.wanted().getFirst().from()).isEqualTo(height + 2);

        assertThat(walk(GenesisRules.TAU, 1, 0)).containsExactly("0.77", "0.72", "0.67");
    }

    @Test
    void aStepUpThatWaitsIsTakenBackWhenHeadsGoAndIsNotFollowedByAnother() {
        pull(1, 0);
        history = history.after(steps.wanted().getFirst());
        pull(1, 0);
        pull(1, 0);
        assertThat(steps.wanted()).isEmpty();

        inReach = 5;
        assertThat(walk(GenesisRules.TAU, 0, 0)).containsExactly("0.67");
    }

    @Test
    void aHeadSignsNothingButWhatItWantsItself() {
        pull(1, 0);
        RulesChange own = steps.wanted().getFirst();

        assertThat(steps.wants(new RulesChange(own.base(), own.from() - 7, own.rules(), List.of())))
                .isTrue();
        assertThat(steps.wants(new RulesChange(own.base(), own.from() + 1, own.rules(), List.of())))
                .isFalse();
        assertThat(steps.wants(with(own, GenesisRules.TAU, "0.9"))).isFalse();
        assertThat(steps.wants(with(own, new Key("consolidation", "min-independent"), "2")))
                .isFalse();
        assertThat(new TauSteps(TERMS).wants(own)).isFalse();
    }

    @Test
    void whatOperatorsHaveDecidedIsLeftAloneWhileItWaitsOrLiesOutOfBounds() {
        pull(1, 0);
        RulesChange own = steps.wanted().getFirst();
        history = history.after(with(own, new Key("consolidation", "min-independent"), "2"));
        inReach = 5;
        pull(1, 1);
        assertThat(steps.wanted()).isEmpty();

        inReach = 7;
        comesIntoForce(with(own, GenesisRules.TAU, "1"));
        assertThat(steps.wanted())
                .singleElement()
                .satisfies(change ->
                        assertThat(change.rules().find(GenesisRules.TAU)).contains(List.of("1")));
    }

    @Test
    void onlyTheApprovalsOfHeadsForTheVeryChangeAreGathered() {
        pull(1, 0);
        RulesChange own = steps.wanted().getFirst();
        RulesChange other = with(own, GenesisRules.TAU, "0.9").approve("darm", Samples.key(2));
        RulesChange gathered = own;
        for (RulesChange came : List.of(
                own.approve("darm", Samples.key(1)),
                own.approve("darm", Samples.key(1)),
                own.approve("darm", Samples.key(8)),
                other,
                new RulesChange(own.base(), own.from(), own.rules(), other.approvals())))
            gathered = gathered.withApprovalsOf(came, heads(7), "darm");

        assertThat(gathered).isEqualTo(own.approve("darm", Samples.key(1)));
    }
}
