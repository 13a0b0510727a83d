package dev.darm.swarm.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.MemoryVector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class DivisionCoreTest {

    /** Three nodes whose agents divide at each question, while messages are lost and overtake each other and nodes crash; then a calm. */
    private static Collection<TestNode> storm(long seed, int limit) {
        RandomGenerator random = new SplittableRandom(seed);
        TreeMap<String, TestNode> nodes = new TreeMap<>();
        for (String name : List.of("a", "b", "c")) {
            TestNode node = new TestNode(name, TestNode.rules(1, 0.1), limit, random, List.of());
            node.settle(1 + 2 * nodes.size(), 2);
            nodes.put(name, node);
        }
        Consumer<TestNode.Mail> deliver =
                mail -> Objects.requireNonNull(nodes.get(mail.to())).divisions.on(mail.from(), mail.message());
        List<TestNode.Mail> underWay = new ArrayList<>();
        for (int step = 0; step < 1000; step++) {
            TestNode node = List.copyOf(nodes.values()).get(random.nextInt(3));
            int percent = random.nextInt(100);
            if (percent < 3) nodes.put(node.name, node.crashed());
            else if (percent < 6) node.divisions.tick();
            else if (percent < 8) node.colonies.save();
            else if (percent < 18) node.colonies.ask(TestNode.QUESTION, 1, 3).forEach(node.divisions::divideIfDue);
            else if (percent < 50) underWay.addAll(node.sync());
            else if (!underWay.isEmpty()) {
                TestNode.Mail mail = underWay.remove(random.nextInt(underWay.size()));
                if (percent >= 55) deliver.accept(mail);
            }
        }
        for (int round = 0; round < 6; round++)
            for (TestNode node : nodes.values()) {
                node.divisions.tick();
                node.sync().forEach(deliver);
            }
        return nodes.values();
    }

    @Property(tries = 150)
    void eachDivisionHasExactlyOneChildAndNoParentIsLostWhoeverCrashes(@ForAll long seed) {
        List<Resident> all = storm(seed, 1000).stream()
                .flatMap(node -> node.agents().stream())
                .toList();

        List<Lineage> expected = new ArrayList<>();
        for (int first = 1; first <= 6; first++) expected.add(Lineage.of(first));
        for (Resident parent : all)
            for (int child = 1; child <= parent.career().children(); child++)
                expected.add(parent.lineage().child(child));
        assertThat(all)
                .extracting(Resident::lineage)
                .hasSizeGreaterThan(6)
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Property(tries = 100)
    void aCounterHasTheQuestionsSinceTheLastDivisionAndACrashSetsItBackToTheLastSave(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TestNode node = TestNode.with(4, 1000, TestNode.rules(5, 0));
        node.broker.inReach(Set.of());
        Map<Lineage, Long> counted = new TreeMap<>();
        Map<Lineage, Long> saved = new TreeMap<>();
        for (int step = 0; step < 100; step++) {
            for (Resident agent : node.colonies.ask(TestNode.QUESTION, 2, 3)) {
                counted.merge(agent.lineage(), 1L, Long::sum);
                node.divisions.divideIfDue(agent);
                counted.remove(agent.lineage(), 5L);
                if (!counted.containsKey(agent.lineage())) saved.remove(agent.lineage());
            }
            for (List<TestNode.Mail> mails = node.sync(); !mails.isEmpty(); mails = node.sync())
                for (TestNode.Mail mail : mails) node.divisions.on(mail.from(), mail.message());
            if (random.nextInt(10) == 0) {
                node.colonies.save();
                node.sync();
                saved = new TreeMap<>(counted);
            } else if (random.nextInt(10) == 0) {
                node = node.crashed();
                node.broker.inReach(Set.of());
                counted = new TreeMap<>(saved);
            }
            for (Resident agent : node.agents())
                assertThat(agent.career().counter()).isEqualTo(counted.getOrDefault(agent.lineage(), 0L));
        }
    }

    @Property(tries = 150)
    void inFullColoniesThePopulationIsBirthsLessDeathsAndNoOrphanIsLeft(@ForAll long seed) {
        Collection<TestNode> nodes = storm(seed, 3);

        for (TestNode node : nodes) {
            Colony colony = node.colonies.of(node.name);
            assertThat((long) colony.population())
                    .isEqualTo(colony.births() - colony.deaths())
                    .isBetween(2L, 3L);
            assertThat(node.colonies.copies).isEmpty();
            assertThat(node.colonies.decisions).isEmpty();
        }
        assertThat(nodes.stream()
                        .flatMap(TestNode::events)
                        .filter(LifeEvent.Born.class::isInstance)
                        .map(born -> ((LifeEvent.Born) born).agent().lineage()))
                .doesNotHaveDuplicates();
    }

    @Property(tries = 20)
    void allThatStandsBeforeAFullSaveMayGoFromAnyRecordOn(@ForAll long seed) {
        TestNode node = storm(seed, 3).iterator().next();
        int before = node.log.size();
        node.colonies.saveAll();

        for (int from = 0; from <= before; from += 3) {
            TestNode again = new TestNode(
                    "a", node.colonies.rules(), 3, new SplittableRandom(1), node.log.subList(from, node.log.size()));
            assertThat(again.agents())
                    .extracting(Resident::state)
                    .containsExactlyInAnyOrderElementsOf(
                            node.agents().stream().map(Resident::state).toList());
            assertThat(again.colonies.of("a").deaths())
                    .isEqualTo(node.colonies.of("a").deaths());
        }
    }

    @Test
    void anAgentDividesAtItsThresholdAndCountsFromZeroAgain() {
        TestNode node = TestNode.with(1, 10, TestNode.rules(7, 0.1));
        node.broker.inReach(Set.of());
        for (int asked = 1; asked <= 7; asked++) {
            assertThat(node.agents()).hasSize(1);
            node.colonies.ask(TestNode.QUESTION, 1, 3).forEach(node.divisions::divideIfDue);
            for (int hop = 0; hop < 4; hop++) node.sync().forEach(mail -> node.divisions.on("a", mail.message()));
        }

        assertThat(node.agents())
                .extracting(one -> one.lineage() + ": " + one.career().counter())
                .containsExactly("1: 0", "1.1: 0");
        assertThat(node.agents().getLast().state().memory()).isNotEqualTo(MemoryVector.BLANK);
    }

    @Test
    void aCopyWhoseParentsNodeNeverComesBackIsReaped() {
        TestNode node = TestNode.with(1, 10, TestNode.rules(1, 0.1));
        node.divisions.on(
                "b", new DivisionMessage.Offer(1, Lineage.of(9).id(), Lineage.of(9, 1), MemoryVector.BLANK, 0.5));
        node.divisions.on("c", new DivisionMessage.Commit(1));
        for (int i = 0; i < DivisionCore.SILENT_TICKS; i++) node.divisions.tick();
        assertThat(node.colonies.copies).hasSize(1);

        node.divisions.tick();

        assertThat(node.colonies.copies).isEmpty();
        assertThat(node.agents()).hasSize(1);
    }

    @Test
    void falseLineagesAndForgedFitnessAreRefusedCountedAndLoggedOnce() {
        TestNode node = TestNode.with(1, 10, TestNode.rules(1, 0.1));

        node.divisions.on(
                "b", new DivisionMessage.Offer(1, Lineage.of(8).id(), Lineage.of(9, 1), MemoryVector.BLANK, 0.5));
        node.receive(Lineage.of(1), 0.5);
        node.receive(Lineage.of(2), Double.NaN);
        node.receive(Lineage.of(3), 7);
        node.receive(Lineage.of(4), 1);

        assertThat(node.agents())
                .extracting(one -> one.lineage() + ": " + one.career().fitness())
                .containsExactly("1: 0.5", "4: 0.5");
        assertThat(node.complaints.counts()).isEqualTo(Map.of("false-lineage", 2L, "forged-fitness", 2L));
        assertThat(node.warnings).hasSize(2);
    }

    @Test
    void offersThatAreCommittedAllAtOnceReplaceNobodyAndKeepNobodyOut() {
        TestNode node = TestNode.with(16, 256, TestNode.rules(1, 0.1));
        for (int i = 1; i <= 5000; i++)
            node.divisions.on(
                    "c", new DivisionMessage.Offer(i, Lineage.of(99).id(), Lineage.of(99, i), MemoryVector.BLANK, 1));
        node.receive(Lineage.of(50), 0.5);
        assertThat(node.agents()).hasSize(17);

        for (int i = 1; i <= 5000; i++) node.divisions.on("c", new DivisionMessage.Commit(i));

        assertThat(node.colonies.of("a").deaths()).isZero();
    }

    @Test
    void aFloodOfChildrenFromOneNodeTakesAnEighthOfAColonyAtMost() {
        TestNode node = TestNode.with(400, 400, TestNode.rules(1, 0.1));

        for (int i = 1; i <= 1000; i++) node.receive(Lineage.of(999, i), 1);

        assertThat(node.colonies.of("a").deaths()).isEqualTo(50);
        assertThat(node.complaints.counts()).containsEntry("too-many-children", 950L);
    }
}
