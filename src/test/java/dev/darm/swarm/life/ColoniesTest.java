package dev.darm.swarm.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.darm.neural.NeuralNetwork;
import dev.darm.swarm.answer.PanelCore;
import dev.darm.swarm.answer.PollMessage;
import dev.darm.swarm.answer.PollSettings;
import dev.darm.swarm.answer.Slate;
import dev.darm.swarm.genome.Founder;
import dev.darm.swarm.genome.Heredity;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.MemoryVector;
import dev.darm.swarm.genome.Phenotypes;
import dev.darm.swarm.genome.QuestionVector;
import dev.darm.swarm.genome.ResponseVector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class ColoniesTest {

    @Test
    void aPointOfFitnessIsWorthTheSelectionPressureWithinBounds() {
        LifeRules rules = TestNode.rules(10_000, 0.1);

        assertThat(rules.pace(0.61, 0.6)).isCloseTo(1.1, within(1e-9));
        assertThat(rules.pace(0.58, 0.6)).isCloseTo(1 / 1.21, within(1e-9));
        assertThat(List.of(
                        rules.pace(1, 0), rules.pace(0, 1), TestNode.rules(1, 0).pace(1, 0)))
                .containsExactly(4.0, 1.0 / 16, 1.0);
        assertThat(rules.isDue(9090, 0.61, 0.6)).isFalse();
        assertThat(rules.isDue(9091, 0.61, 0.6)).isTrue();
    }

    @Property(tries = 200)
    void aPanelIsThatOfDrawingSeatBySeat(@ForAll long seed, @ForAll @IntRange(min = 4, max = 12) int agents) {
        Heredity heredity = new Heredity(Heredity.Core.MLP, Heredity.Law.LOW_RANK, 0, 0.1, seed);
        float[] values = new float[MemoryVector.DIMENSIONS];
        values[7] = 1;
        QuestionVector question = new QuestionVector(values);
        Colony colony = new Colony("a");
        for (int i = 1; i <= agents; i++) {
            // some are alike, and then the first that was drawn has the seat
            MemoryVector memory = heredity.inherited(MemoryVector.BLANK, Lineage.of(1 + i / 2));
            colony.put(new AgentState(Lineage.of(i), memory, Career.newborn(0.5)));
        }
        SplittableRandom plainly = new SplittableRandom(seed);
        List<Resident> plain = new ArrayList<>();
        while (plain.size() < 3) {
            List<Resident> drawn = Stream.generate(() -> colony.residents().get(plainly.nextInt(agents)))
                    .limit(3)
                    .toList();
            drawn.stream()
                    .filter(one -> !plain.contains(one))
                    .max(Comparator.comparingDouble(one -> MemoryVector.affinities(question, one.memory)[0]))
                    .ifPresent(plain::add);
        }
        SplittableRandom random = new SplittableRandom(seed);

        assertThat(colony.panel(question, 3, 3, random)).isEqualTo(plain);
        assertThat(random.nextLong()).isEqualTo(plainly.nextLong());
    }

    @Test
    void oldFitnessFadesToOneInEAfterItsDecay() {
        Career career = new Career(1, 5000, 0, 0, 0, "", 0);
        for (int i = 0; i < 1000; i++) career = career.rewarded(0, "any", 1000);

        assertThat(career.fitness()).isCloseTo(1 / Math.E, within(0.001));
    }

    @Test
    void unusedAgentsEndButForTheLastOfALineageThatIsKept() {
        TestNode node = TestNode.with(30, 100, TestNode.rules(1000, 0.1));
        for (int i = 1; i <= 3; i++) node.receive(Lineage.of(77, i), 0.5);
        node.colonies.keep(List.of(Lineage.of(77)));
        node.colonies.age(3600);
        assertThat(node.agents()).hasSize(33);
        List<Resident> used = node.colonies.ask(TestNode.QUESTION, 2, 3);

        for (int i = 0; i < 600; i++) node.colonies.age(5);

        assertThat(node.agents())
                .containsAll(used)
                .hasSizeLessThanOrEqualTo(3)
                .anyMatch(one -> one.lineage().descendsFrom(Lineage.of(77)));
    }

    @Test
    void unusedAgentsEndAlsoOnANodeThatStartsAnewMoreOftenThanTheyMayRest() {
        LifeRules rules = new LifeRules(1000, 1000, 0.1, Duration.ofDays(1), 1_000);
        TestNode node = TestNode.with(30, 100, rules);

        for (int start = 0; start < 8; start++) {
            for (int minute = 0; minute < 6 * 60; minute++) {
                node.colonies.age(60);
                node.colonies.save();
            }
            node.sync();
            node = node.crashed();
        }

        assertThat(node.agents()).hasSize(1);
    }

    @Test
    void aBusyNodeDoesNotCostAQuietOneItsFeedback() {
        TestNode node = TestNode.with(3, 3, TestNode.rules(1_000_000, 0.1));
        List<Resident> taught = new ArrayList<>();
        List<PanelCore.Seat> seats = new ArrayList<>();
        PanelCore.Hands hands = new PanelCore.Hands() {
            @Override
            public void consult(Resident agent, PanelCore.Seat seat, float[] response, Slate slate) {
                seats.add(seat);
            }

            @Override
            public void teach(Resident agent, QuestionVector question, double advantage) {
                taught.add(agent);
            }

            @Override
            public void send(String to, PollMessage message) {}
        };
        PanelCore panels = new PanelCore(
                new PollSettings(3, 3, 3, 8, 0.5, Duration.ofSeconds(3), 10, true),
                node.colonies,
                node.divisions,
                new Phenotypes(
                        new Founder(
                                TestNode.HEREDITY, new float[NeuralNetwork.mlp().parameters()]),
                        1 << 20),
                node.complaints,
                hands);
        Slate slate = new Slate(List.of(new Slate.Choice(ResponseVector.of(TestNode.QUESTION.values()), 0)));

        panels.polled("b", new PollMessage.Poll(1, TestNode.QUESTION, slate, 1));
        for (int number = 1; number <= 100; number++)
            panels.polled("c", new PollMessage.Poll(number, TestNode.QUESTION, slate, 1));
        seats.forEach(seat -> panels.chose(seat, 0));
        panels.judged("b", new PollMessage.Judgement(1, 0, true, "mill"));
        panels.judged("c", new PollMessage.Judgement(1, 0, true, "mill"));

        assertThat(taught).hasSize(1);
        assertThat(node.warnings).singleElement().asString().contains("too old");
    }

    @Test
    void theLastOfAKeptLineageGivesWayToNoChildHoweverUnfit() {
        TestNode node = TestNode.with(2, 2, TestNode.rules(1000, 0.1));
        node.colonies.keep(List.of(Lineage.of(1)));
        for (int i = 0; i < 100; i++) node.colonies.reward(node.agents().getFirst(), 0, "any");

        for (int i = 1; i <= 10; i++) node.receive(Lineage.of(9, i), 0.5);

        assertThat(node.agents()).extracting(Resident::lineage).containsExactly(Lineage.of(1), Lineage.of(9, 10));
    }

    @Test
    void neitherTheHighestCountsNorTheLongestLineageStopAColony() {
        TestNode node = TestNode.with(0, 9, TestNode.rules(1, 0.1));
        Lineage longest = Lineage.of(IntStream.generate(() -> 1).limit(2048).toArray());
        node.colonies.settle(
                "a",
                List.of(new AgentState(
                        longest, MemoryVector.BLANK, new Career(1, Long.MAX_VALUE, Long.MAX_VALUE, 0, 0, "", 0))));

        Resident agent = node.colonies.ask(TestNode.QUESTION, 1, 3).getFirst();
        node.colonies.reward(agent, 0, "any");
        node.divisions.divideIfDue(agent);

        assertThat(node.sync()).isEmpty();
        assertThat(agent.state().bytes()).hasSizeLessThan(4096);
    }

    /** Of a thousand that give way in a colony of which half are unfit, the unfit ones. */
    private static long unfitGivingWay(double selection) {
        TestNode node = TestNode.with(100, 100, TestNode.rules(1000, selection));
        node.agents().subList(0, 50).forEach(agent -> node.colonies.reward(agent, 0, "any"));
        return Stream.generate(
                        () -> node.colonies.givingWay(node.colonies.of("a")).orElseThrow())
                .limit(1000)
                .filter(one -> one.career().fitness() < 0.5)
                .count();
    }

    @Test
    void theLeastFitOfFourGivesWayAndWithoutSelectionAnybody() {
        assertThat(unfitGivingWay(0.1)).isBetween(910L, 965L);
        assertThat(unfitGivingWay(0)).isBetween(450L, 550L);
    }

    @Test
    void aSwarmAtItsQuotaGrowsNoMore() {
        TestNode node = TestNode.with(4, 100, new LifeRules(1, 1000, 0.1, Duration.ofDays(1), 10));
        node.broker.heard("b", new Vacancy(5, 5, 100, 0, 1));

        for (int i = 1; i <= 8; i++) node.receive(Lineage.of(9, i), 0.5);

        assertThat(node.agents()).hasSize(5);
    }

    /** Children that go to "b" for each that goes to an empty, idle "c" on the grid. */
    private static double preference(Vacancy b) {
        ResourceBroker broker = TestNode.with(1, 100, TestNode.rules(1, 0.1)).broker;
        broker.heard("b", b);
        List<String> chosen = Stream.generate(() -> broker.nodeForChild().orElseThrow())
                .limit(20_000)
                .toList();
        return (double) Collections.frequency(chosen, "b") / Collections.frequency(chosen, "c");
    }

    @Test
    void childrenGoWhereThereIsRoomAnIdleProcessorAndEnergy() {
        assertThat(preference(new Vacancy(50, 50, 100, 0, 1))).isCloseTo(0.5, within(0.05));
        assertThat(preference(new Vacancy(0, 0, 100, 1, 1))).isCloseTo(0.09, within(0.02));
        assertThat(preference(new Vacancy(0, 0, 100, 0, 0.3))).isCloseTo(0.3, within(0.03));
        assertThat(preference(new Vacancy(0, 0, 100, 0, 0))).isZero();
    }

    @Test
    void aNodeGainsLittleByOfferingWhatItLacks() {
        assertThat(preference(new Vacancy(0, 0, 1_000_000_000, 0, 1))).isCloseTo(2, within(0.2));
        assertThat(preference(new Vacancy(0, 0, 100, -5, Double.NaN))).isZero();
        TestNode node = TestNode.with(1, 100, TestNode.rules(1, 0.1));
        for (int i = 0; i < 12; i++) node.broker.failed("b");
        assertThat(Stream.generate(() -> node.broker.nodeForChild().orElseThrow())
                        .limit(100))
                .doesNotContain("b");
        assertThat(node.warnings).singleElement().asString().contains("false-offer");
    }
}
