package dev.darm.learning.reward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.darm.agent.Answer;
import dev.darm.agent.AnswerPolicy;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.recall.Tier;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.DoubleStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The laws of reward, advantage and the Markov graph, and what a policy learns by them. */
class RewardTest {

    private static final String WHO = "Who has the key?";
    private static final String WHY = "Why is the gate shut?";

    @Property(tries = 200)
    void rightIsBetterThanNoAnswerAndThatThanASureWrongOne(
            @ForAll @DoubleRange(min = 0.5, max = 1) double confidence, @ForAll @DoubleRange(max = 60) double seconds) {
        double none = Reward.of(false, 0, 0, seconds, 0).total();

        assertThat(Reward.of(true, confidence, 1, seconds, 0).total()).isBetween(none, 1.0);
        assertThat(Reward.of(true, confidence, 0, seconds, 0).total()).isBetween(-1.0, none);
        assertThat(Reward.of(true, confidence, 1, seconds, 0.3).total()
                        - Reward.of(true, confidence, 1, seconds, 0).total())
                .isCloseTo(0.03, within(1e-12));
    }

    @Property(tries = 200)
    void aStepIsBoundedAndGoesTowardsTheBetter(
            @ForAll @DoubleRange(min = 0.05, max = 0.95) double share,
            @ForAll @DoubleRange(min = -1, max = 1) double first,
            @ForAll @DoubleRange(min = -1, max = 1) double second) {
        double[] shares = {share, 1 - share};
        double after = GroupAdvantage.step(shares, GroupAdvantage.of(new double[] {first, second}), shares, 0.05)[0];

        assertThat(after)
                .isBetween(0.05 - 1e-12, 0.95 + 1e-12)
                .isCloseTo(share, within(GroupAdvantage.CLIP * Math.min(share, 1 - share) + 1e-12));
        assertThat((after - share) * (first - second)).isGreaterThan(-1e-12);
        assertThat(GroupAdvantage.of(new double[] {first + 5, second + 5}))
                .containsExactly(GroupAdvantage.of(new double[] {first, second}), within(1e-9));
    }

    @Property(tries = 200)
    void theStepDoesNotVanishWhileTheBetterWayCanStillGainWhateverTheLevelOfRewards(
            @ForAll @DoubleRange(min = 0.05, max = 0.9) double share,
            @ForAll @DoubleRange(min = -1, max = 0.9) double worse) {
        double[] advantages = GroupAdvantage.of(new double[] {worse + 0.1, worse});

        double after =
                GroupAdvantage.step(new double[] {share, 1 - share}, advantages, new double[] {0.05, 0.95}, 0.05)[0];

        assertThat(after - share).isGreaterThan(0.004);
    }

    @Property(tries = 100)
    void amongManyWaysSharesSumToOneAndEachKeepsItsLeast(
            @ForAll @Size(min = 2, max = 18) List<@DoubleRange(min = -1, max = 1) Double> values) {
        double[] advantages =
                GroupAdvantage.of(values.stream().mapToDouble(one -> one).toArray());
        double[] even = values.stream().mapToDouble(_ -> 1.0 / values.size()).toArray();
        double[] shares = even;
        for (int step = 0; step < 100; step++) shares = GroupAdvantage.step(shares, advantages, even, 0.01);

        assertThat(DoubleStream.of(shares).sum()).isCloseTo(1, within(1e-9));
        assertThat(DoubleStream.of(shares).min().orElseThrow()).isGreaterThan(0.01 - 1e-9);
        assertThat(shares[values.indexOf(Collections.max(values))])
                .isCloseTo(DoubleStream.of(shares).max().orElseThrow(), within(1e-9));
    }

    @Test
    void itFindsThePromptAndTheAdapterThatOnlyTogetherAreRightAndForgetsAModelThatIsGone() {
        RewardedPolicy policy = new RewardedPolicy(new RewardedPolicy.Settings(true, 0.05), new SplittableRandom(1));
        List<String> ways =
                List.of("tell", "copy", "tell by base", "copy by base", "tell by adapted", "copy by adapted");
        for (int i = 0; i < 2_000; i++) {
            String id = "a-" + i;
            String way = policy.goesUsualWay(id, WHO, AnswerPolicy.Fork.FOUND) ? policy.writer(id, WHO, ways) : "";
            if (!way.isEmpty()) assertThat(policy.writer(id, WHO, ways)).isEqualTo(way);
            policy.given(answer(id, way.isEmpty() ? Answer.Inference.EXTRACTIVE : Answer.Inference.MODEL));
            policy.judged(id, way.equals("copy by adapted"));
        }

        assertThat(policy.view().ways())
                .filteredOn(way -> way.share() > 0.9)
                .extracting(RewardedPolicy.Way::action)
                .containsExactly("write", "copy by adapted");

        policy.writer("later", WHO, ways.subList(0, 2));
        assertThat(policy.view().ways()).allMatch(way -> way.value() < 0);
    }

    @Test
    void sweepsContractToTheValuesThatSolveBellmansEquation() {
        MarkovGraph<Integer> graph = new MarkovGraph<>(0.9);
        graph.observe(0, "stay", 0.1, 0);
        graph.observe(0, "go", 0, 1);
        graph.observe(1, "on", 1, 0);
        graph.observe(1, "on", 3, null);

        double change = graph.sweep();
        for (int sweep = 0; sweep < 20; sweep++) {
            double next = graph.sweep();
            assertThat(next).isLessThanOrEqualTo(0.9 * change + 1e-12);
            change = next;
        }

        // V0 = 0.9 V1, and V1 = 2 + 0.9 · V0 / 2
        assertThat(graph.actions(0))
                .hasEntrySatisfying(
                        "go", action -> assertThat(action.value()).isCloseTo(0.9 * 2 / (1 - 0.405), within(1e-3)));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 150, 450})
    void aLateCreditComesToWhatItWouldHaveAtOnce(int place) {
        MarkovGraph<Integer> atOnce = new MarkovGraph<>(0.9);
        MarkovGraph<Integer> late = new MarkovGraph<>(0.9);
        for (int time = 1; time <= 500; time++) {
            atOnce.observe(0, "a", time == place ? -1 : 0.5, null);
            late.observe(0, "a", 0.5, null);
        }

        late.correct(0, "a", place, -1.5);

        assertThat(late.actions(0).firstEntry().getValue().value())
                .isCloseTo(atOnce.actions(0).firstEntry().getValue().value(), within(1e-9));
    }

    private record Counted(int number, AtomicLong comparisons) implements Comparable<Counted> {
        @Override
        public int compareTo(Counted other) {
            comparisons.incrementAndGet();
            return Integer.compare(number, other.number);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 10_000, 100_000})
    void aDecisionAndItsUpdateTakeLogarithmicallyManyComparisons(int states) {
        AtomicLong comparisons = new AtomicLong();
        MarkovGraph<Counted> graph = new MarkovGraph<>(0.9);
        for (int i = 0; i < states; i++)
            graph.observe(new Counted(i, comparisons), "a", 0, new Counted(i / 2, comparisons));
        comparisons.set(0);

        for (int i = 0; i < states; i += states / 100) {
            graph.actions(new Counted(i, comparisons));
            graph.observe(new Counted(i, comparisons), "a", 1, null);
        }

        // three searches each: the state, the next one, and the state again
        assertThat(comparisons.get() / 100.0).isLessThan(3 * (Math.log(states) / Math.log(2) + 2));
    }

    /** The model is wrong on who and right on why, quoting the other way round, and the cache keeps what is outdated; every answer gets a thumb. */
    private static RewardedPolicy.View afterQuestions(boolean steer) {
        RewardedPolicy policy = new RewardedPolicy(new RewardedPolicy.Settings(steer, 0.05), new SplittableRandom(1));
        for (int i = 0; i < 4_000; i++) {
            String id = "a-" + i;
            String question = i % 2 == 0 ? WHO : WHY;
            boolean cached = i % 4 == 1 && policy.goesUsualWay(id, question, AnswerPolicy.Fork.CACHED);
            boolean written = !cached && policy.goesUsualWay(id, question, AnswerPolicy.Fork.FOUND);
            policy.given(answer(
                    id,
                    cached ? Answer.Inference.CACHE : written ? Answer.Inference.MODEL : Answer.Inference.EXTRACTIVE));
            policy.judged(id, !cached && written == question.equals(WHY));
        }
        return policy.view();
    }

    static Answer answer(String id, Answer.Inference inference) {
        return new Answer(
                id,
                "",
                "So.",
                List.of(new SourceRef("a.md", 1, Hash.ZERO)),
                List.of(),
                0.8,
                Optional.of(Tier.LTM),
                inference,
                "small",
                false,
                false,
                "",
                List.of(),
                Optional.empty(),
                List.of(),
                1_000,
                Optional.empty(),
                List.of(),
                List.of(),
                List.of());
    }

    @Test
    void aPolicyThatSteersLearnsEachKindsBetterWayAlsoOverTwoForks() {
        List<RewardedPolicy.Way> ways = afterQuestions(true).ways();

        assertThat(ways)
                .filteredOn(way -> way.share() > 0.9)
                .extracting(way -> way.state() + ": " + way.action())
                .containsExactly("who, found: quote", "why, cached: search", "why, found: write");
        assertThat(ways).allMatch(way -> way.share() >= 0.05 - 1e-9);
    }

    @Test
    void unlessItMaySteerItOnlyWatches() {
        RewardedPolicy.View view = afterQuestions(false);

        assertThat(view.ways()).extracting(RewardedPolicy.Way::action).containsOnly("take", "write");
        assertThat(view.writers())
                .extracting(writer -> writer.name() + (writer.advantage() > 0 ? " ahead" : " behind"))
                .containsExactly("cache behind", "small ahead");
    }
}
