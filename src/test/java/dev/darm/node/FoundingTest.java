package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import dev.darm.node.Notary.Heard;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class FoundingTest {

    private static final Duration LOOKING = Duration.ofSeconds(3);
    private static final Enrolled FOUR = Enrolled.equally("a", "b", "c", "d");

    /** Nodes that ask each other twice a second, over a network that takes its time, until all are in a cluster. */
    private static final class Start {

        private static final int TICK_MILLIS = 100;

        /** A question that is answered at {@code answered}, of which the asker hears at {@code due}; all in milliseconds. */
        private record Question(int at, int by, int asked, int answered, int due) {}

        private final Random random;
        private final int slowest;
        private final Notary notary;
        private final List<String> names = new ArrayList<>();
        private final int[] startedAt;
        private final Founding[] nodes;
        private final Optional<String>[] clusters;
        private final List<Question> underWay = new ArrayList<>();
        private final Map<Question, Heard> answers = new HashMap<>();
        private final Set<String> began = new HashSet<>();
        private int now;

        /** @param heads of {@code count} nodes, which start within {@code spread} ms; each way takes up to {@code slowest} ms */
        @SuppressWarnings("unchecked")
        Start(int heads, int count, int spread, int slowest, Random random) {
            this.random = random;
            this.slowest = slowest;
            for (int i = 0; i < count; i++) names.add("n" + i);
            notary = Enrolled.equally(names.subList(0, heads).toArray(String[]::new))
                    .notary("n0");
            startedAt = random.ints(count, 0, spread + 1).toArray();
            nodes = new Founding[count];
            clusters = new Optional[count];
        }

        private static Instant time(int millis) {
            return Instant.EPOCH.plusMillis(millis);
        }

        private Heard says(int node) {
            Optional<String> cluster = clusters[node];
            List<String> members =
                    cluster.map(one -> List.of(one, names.get(node))).orElse(List.of());
            Address address = Address.apply("akka", "t", cluster.orElse("none"), 1);
            return new Heard(
                    new Whereabouts(names.get(node), address, members, nodes[node].founder()),
                    notary.power(names.get(node)));
        }

        private void ask(int by) {
            for (int other = 0; other < nodes.length; other++) {
                int asked = other;
                if (asked == by
                        || nodes[asked] == null
                        || underWay.stream().anyMatch(one -> one.at() == asked && one.by() == by)) continue;
                int there = now + random.nextInt(slowest + 1);
                underWay.add(new Question(asked, by, now, there, there + random.nextInt(slowest + 1)));
            }
        }

        private void step(int node) {
            switch (nodes[node].step(time(now))) {
                case Founding.Wait _, Founding.Namesake _ -> {}
                case Founding.Begin() -> {
                    began.add(names.get(node));
                    clusters[node] = Optional.of(names.get(node));
                }
                case Founding.Join(List<Address> addresses) ->
                    clusters[node] = addresses.getFirst().host().isDefined()
                            ? Optional.of(addresses.getFirst().host().get())
                            : Optional.empty();
            }
        }

        /** Runs until all are in a cluster, and returns after how many milliseconds they are. */
        int run(int atMost) {
            for (now = 0; now < atMost; now += TICK_MILLIS) {
                for (int i = 0; i < nodes.length; i++)
                    if (nodes[i] == null && startedAt[i] <= now) {
                        nodes[i] = new Founding(names.get(i), notary, time(now).plus(LOOKING));
                        clusters[i] = Optional.empty();
                    }
                for (Question one : List.copyOf(underWay)) {
                    if (one.answered() <= now) answers.computeIfAbsent(one, any -> says(one.at()));
                    if (one.due() > now) continue;
                    underWay.remove(one);
                    nodes[one.by()].hear(Objects.requireNonNull(answers.remove(one)), time(one.asked()));
                }
                boolean all = true;
                for (int i = 0; i < nodes.length; i++) {
                    if (nodes[i] == null) all = false;
                    else if (clusters[i].isEmpty()) {
                        all = false;
                        if (now % 500 == startedAt[i] / TICK_MILLIS * TICK_MILLIS % 500) ask(i);
                        step(i);
                    }
                }
                if (all) return now;
            }
            return atMost;
        }
    }

    @Property
    void howeverLateAnswersComeOneNodeBeginsAndAllJoinIt(
            @ForAll @IntRange(min = 1, max = 5) int heads,
            @ForAll @IntRange(max = 3) int edges,
            @ForAll @IntRange(max = 30_000) int spread,
            @ForAll @IntRange(max = 4_500) int slowest,
            @ForAll long seed) {
        Start start = new Start(heads, heads + edges, spread, slowest, new Random(seed));

        int took = start.run(200_000);

        assertThat(took).isLessThan(200_000);
        assertThat(start.began).hasSize(1);
        assertThat(new HashSet<>(List.of(start.clusters))).hasSize(1);
    }

    @Property
    void onAQuickNetworkTheClusterIsThereSoonAfterTheMajority(
            @ForAll @IntRange(max = 2_000) int spread, @ForAll long seed) {
        Start start = new Start(4, 4, spread, 50, new Random(seed));

        int took = start.run(60_000);

        assertThat(took).isLessThan(spread + (int) LOOKING.toMillis() + 2_000);
    }

    @Test
    void aMinorityBeginsNothingAndNeitherDoesANodeWithoutASeat() {
        Founding head = new Founding("a", FOUR.notary("a"), at(0));
        Founding edge = new Founding("e", FOUR.notary("e"), at(0));

        for (int second = 0; second < 60; second++) {
            head.hear(free("b", 1, "a"), at(second));
            edge.hear(free("a", 1, "e"), at(second));
            assertThat(head.step(at(second))).isEqualTo(new Founding.Wait());
            assertThat(edge.step(at(second))).isEqualTo(new Founding.Wait());
        }
        head.hear(free("c", 1, "a"), at(60));
        assertThat(head.step(at(60))).isEqualTo(new Founding.Begin());
    }

    @Test
    void aFounderThatIsHeardAndHearsNobodyIsPassedOver() {
        Map<String, Founding> nodes = new TreeMap<>();
        for (String name : List.of("b", "c", "d")) nodes.put(name, new Founding(name, FOUR.notary(name), at(0)));
        Set<String> began = new HashSet<>();

        for (int second = 0; second < 130 && began.isEmpty(); second++)
            for (var node : nodes.entrySet()) {
                node.getValue().hear(free("a", 1, "a"), at(second));
                for (var other : nodes.entrySet())
                    if (other != node) {
                        String name = other.getKey();
                        Whereabouts said = new Whereabouts(
                                name, address(name), List.of(), other.getValue().founder());
                        node.getValue().hear(new Heard(said, 1), at(second));
                    }
                if (node.getValue().step(at(second)) instanceof Founding.Begin) began.add(node.getKey());
            }

        assertThat(began).containsExactly("b");
    }

    @Test
    void whatANodeToldOthersHoldsUntilNobodyActsOnIt() {
        Founding node = new Founding("c", FOUR.notary("c"), at(0));
        node.hear(free("b", 1, "b"), at(0));
        node.step(at(0));
        assertThat(node.founder()).contains("b");

        // b is heard no more, and a is there
        for (int second = 5; second < 20; second++) {
            node.hear(free("a", 1, "a"), at(second));
            node.step(at(second));
            assertThat(node.founder()).isEqualTo(second < 10 ? Optional.of("b") : Optional.empty());
        }
        node.hear(free("a", 1, "a"), at(20));
        node.step(at(20));
        assertThat(node.founder()).contains("a");
    }

    @Test
    void ofTwoClustersANodeJoinsTheOneThatTheOtherGivesWayTo() {
        Founding node = new Founding("d", FOUR.notary("d"), at(0));
        node.hear(in("c", 1, "c"), at(0));
        node.hear(in("a", 1, "a", "b"), at(0));
        node.hear(in("b", 1, "a", "b"), at(0));

        assertThat(node.step(at(0))).isEqualTo(new Founding.Join(List.of(address("a"), address("b"))));
    }

    @Test
    void aNodeStaysOutWhileAMemberHasItsNameAndJoinsWhenThatIsOutOfReach() {
        Founding moved = new Founding("d", FOUR.notary("d"), at(0));
        Founding copy = new Founding("d", FOUR.notary("d"), at(0));
        Heard both = new Heard(
                new Whereabouts("a", address("a"), List.of("a", "d"), Optional.empty(), Optional.of(address("old"))),
                1);

        for (int second = 0; second <= 121; second++) {
            moved.hear(second < 100 ? both : in("a", 1, "a", "d"), at(second));
            copy.hear(both, at(second));
            copy.hear(in("b", 1, "a", "b"), at(second));

            assertThat(moved.step(at(second)))
                    .isEqualTo(
                            second < 100
                                    ? new Founding.Namesake(address("old"), false)
                                    : new Founding.Join(List.of(address("a"))));
            assertThat(copy.step(at(second))).isEqualTo(new Founding.Namesake(address("old"), second == 121));
        }
    }

    /** The second at which b begins a cluster, when it could not join that of a, which has {@code fate} at the second 20. */
    private static int beginsAfterAJoin(Consumer<Founding> fate) {
        Founding first = new Founding("b", FOUR.notary("b"), at(0));
        first.hear(in("a", 1, "a"), at(0));
        Founding node = new Founding(first, FOUR.notary("b"), at(18));
        for (int second = 15; ; second++) {
            if (second == 20) fate.accept(node);
            node.hear(free("c", 1, "b"), at(second));
            node.hear(free("d", 1, "b"), at(second));
            if (node.step(at(second)) instanceof Founding.Begin) return second;
        }
    }

    @Test
    void aNodeThatHasHeardOfAClusterBeginsNoOtherWhileAMemberMayOnlyBeSlow() {
        assertThat(beginsAfterAJoin(_ -> {})).isEqualTo(18 + Founding.SLOW_MEMBERS.toSeconds());
        assertThat(beginsAfterAJoin(node -> node.miss("a"))).isEqualTo(20);
        assertThat(beginsAfterAJoin(node -> node.hear(free("a", 1, "b"), at(20))))
                .isEqualTo(20);
    }

    private static Instant at(int second) {
        return Instant.EPOCH.plusSeconds(second);
    }

    private static Address address(String node) {
        return Address.apply("akka", "t", node, 1);
    }

    private static Heard free(String node, long power, String founder) {
        return new Heard(new Whereabouts(node, address(node), List.of(), Optional.of(founder)), power);
    }

    private static Heard in(String node, long power, String... members) {
        return new Heard(new Whereabouts(node, address(node), List.of(members), Optional.empty()), power);
    }
}
