package dev.darm.swarm;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.actor.PeerGroup;
import dev.darm.dht.DhtSettings;
import dev.darm.memory.encoding.CorpusStatistics;
import dev.darm.memory.encoding.NgramEncoder;
import dev.darm.sim.ClusterPlan;
import dev.darm.sim.SimulatedCluster;
import dev.darm.sim.disk.ModelledDisk;
import dev.darm.swarm.answer.Lesson;
import dev.darm.swarm.answer.StoredResponse;
import dev.darm.swarm.answer.SwarmAnswer;
import dev.darm.swarm.census.Census;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.MemoryVector;
import dev.darm.swarm.life.DivisionMessage;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The hosts of three nodes at the start and the end of a swarm, with the wire and the disks of the simulator. */
@Tag("simulated")
class SwarmHostSimTest {

    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final Duration WHILE = Duration.ofSeconds(20);
    private static final List<String> NODES = List.of("n0", "n1", "n2");
    private static final Config DARM = ConfigFactory.defaultReference().getConfig("darm");
    private static final SwarmSettings SETTINGS =
            SwarmSettings.of(DARM, ConfigFactory.parseString("start { agents = 9, steps = 1 }"));
    private static final List<Lesson> TEXT = IntStream.range(10, 30)
            .mapToObj(i -> new Lesson("mill", "Pelwick mill has sack " + i + "."))
            .toList();

    private final Map<String, ActorRef<SwarmCommand>> hosts = new TreeMap<>();

    private SimulatedCluster start() {
        ClusterPlan plan = SimulatedCluster.named("swarm").seed(1).lan().config("""
                akka.actor.serializers.wire = dev.darm.codec.KryoSerializer
                akka.actor.serialization-bindings { "dev.darm.codec.WireMessage" = wire }
                # as a node has it: a founder does not fit into Akka's usual frame
                akka.remote.artery.advanced.maximum-frame-size = 4 MiB
                """);
        for (String name : NODES)
            plan = plan.node(name, node -> root(name)).config(name, "akka.cluster.roles = [\"node:" + name + "\"]");
        return plan.start().awaitMembers(3, PATIENCE).run(WHILE);
    }

    private Behavior<Void> root(String node) {
        return Behaviors.setup(context -> {
            NgramEncoder encoder = new NgramEncoder(512, CorpusStatistics.PRIOR);
            hosts.put(
                    node,
                    context.spawn(SwarmHost.create(node, 3, SETTINGS, DhtSettings.of(DARM), encoder::vector), "swarm"));
            return Behaviors.empty();
        });
    }

    private SwarmReply tell(
            SimulatedCluster cluster, String node, Function<ActorRef<SwarmReply>, SwarmCommand> request) {
        return cluster.await(
                cluster.onNode(
                        node,
                        system -> AskPattern.<SwarmCommand, SwarmReply>ask(
                                hosts.get(node), request::apply, PATIENCE, system.scheduler())),
                PATIENCE);
    }

    private SwarmReply found(SimulatedCluster cluster, String node) {
        return tell(cluster, node, replyTo -> new SwarmCommand.Found(TEXT, SETTINGS.start(), replyTo));
    }

    private SwarmReply.Seen look(SimulatedCluster cluster, String node) {
        return (SwarmReply.Seen) tell(cluster, node, replyTo -> new SwarmCommand.Look(true, replyTo));
    }

    private SwarmAnswer ask(SimulatedCluster cluster, String node) {
        return ((SwarmReply.Answered) tell(cluster, node, replyTo -> new SwarmCommand.Ask("Pelwick mill?", replyTo)))
                .answer();
    }

    private static void restart(SimulatedCluster cluster, List<String> nodes) {
        nodes.forEach(cluster::restart);
        cluster.run(WHILE).awaitMembers(3, PATIENCE).run(WHILE);
    }

    @Test
    void aStartAndFeedbackOutlastThePowerOfAllAndALostDiskMakesNoTwins() {
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            for (int looks = 0; looks < 1_000 && look(cluster, "n2").phase() == SwarmReply.Phase.NONE; looks++)
                cluster.run(Duration.ofMillis(50));
            assertThat(look(cluster, "n1").phase()).isEqualTo(SwarmReply.Phase.FILLING);
            NODES.forEach(cluster::crash);
            restart(cluster, NODES);
            SwarmAnswer first = ask(cluster, "n1");
            assertThat(tell(cluster, "n2", replyTo -> new SwarmCommand.Judge(first.id(), false, replyTo)))
                    .isEqualTo(new SwarmReply.Done());

            NODES.forEach(cluster::crash);
            cluster.node("n1").disk().wipe();
            restart(cluster, NODES);

            assertThat(ask(cluster, "n1").text()).contains("Pelwick").isNotEqualTo(first.text());
            assertThat(look(cluster, "n1").censuses().values())
                    .extracting(Census::births)
                    .containsExactly(3L, 0L, 3L);
        }
    }

    @Test
    void eachOfTheNearestSentencesCanBeVotedDownForGood() {
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            cluster.run(WHILE);
            List<String> given = new ArrayList<>();
            for (int i = 0; i <= SETTINGS.polls().responses(); i++) {
                SwarmAnswer answer = ask(cluster, NODES.get(i % 3));
                given.add(answer.text());
                tell(cluster, "n0", replyTo -> new SwarmCommand.Judge(answer.id(), false, replyTo));
            }

            assertThat(given).doesNotHaveDuplicates().endsWith("");
        }
    }

    @Test
    void aQuestionWithoutFeedbackIsKeptOnceWithItsAnswer() {
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            List<String> expected =
                    new ArrayList<>(TEXT.stream().map(Lesson::text).toList());
            cluster.run(WHILE);
            expected.addAll(NODES.stream()
                    .map(node -> ask(cluster, node).text())
                    .distinct()
                    .toList());

            cluster.run(Duration.ofSeconds(1));

            for (String node : NODES) assertThat(stored(cluster, node)).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(tell(cluster, "n0", replyTo -> new SwarmCommand.Pardon("Pelwick mill?", replyTo)))
                    .as("there is no vote to take back")
                    .isInstanceOf(SwarmReply.Refused.class);
        }
    }

    @Test
    void aForgottenQuestionLeavesEveryNodeAndIsAnsweredWithoutBeingKeptAgain() {
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            SwarmAnswer liked = ask(cluster.run(WHILE), "n0");
            tell(cluster, "n0", replyTo -> new SwarmCommand.Judge(liked.id(), true, replyTo));
            assertThat(stored(cluster, "n0")).hasSize(TEXT.size() + 1);

            forget(cluster, "n1", "pelwick mill?");
            SwarmAnswer again = ask(cluster.run(WHILE), "n2");
            tell(cluster, "n2", replyTo -> new SwarmCommand.Judge(again.id(), true, replyTo));
            cluster.run(WHILE);

            assertThat(again.text()).contains("Pelwick");
            for (String node : NODES) assertThat(stored(cluster, node)).hasSameSizeAs(TEXT);
        }
    }

    @Test
    void theGenomeOfAPeerThatCannotBeIsCountedAndTheSwarmGoesOn() throws ReflectiveOperationException {
        Constructor<MemoryVector> unchecked = MemoryVector.class.getDeclaredConstructor(short[].class);
        unchecked.setAccessible(true);
        short[] halves = new short[MemoryVector.DIMENSIONS];
        halves[7] = Float.floatToFloat16(Float.NaN);
        var offer =
                new DivisionMessage.Offer(1, Lineage.of(1).id(), Lineage.of(1, 1), unchecked.newInstance(halves), 0.5);
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            long epoch = look(cluster.run(WHILE), "n0").edition().epoch();

            cluster.onNode(
                    "n1",
                    system -> system.systemActorOf(
                            telling("n1", "n0", Collections.nCopies(3, new SwarmCommand.Dividing("n1", epoch, offer))),
                            "peer",
                            Props.empty()));

            Census census =
                    look(cluster.run(WHILE), "n0").censuses().firstEntry().getValue();
            assertThat(census.service().refused()).containsExactly(Map.entry("bad-message", 3L));
            assertThat(census.births()).isEqualTo(3);
            assertThat(ask(cluster, "n0").text()).contains("Pelwick");
        }
    }

    /** An actor of the node {@code from} that says {@code words} to the host of another, as that of its own would. */
    private Behavior<SwarmCommand> telling(String from, String to, List<SwarmCommand.Dividing> words) {
        String path = "akka://swarm@" + to + ":25520/user/swarm";
        return Behaviors.setup(context -> {
            PeerGroup<SwarmCommand> peers = new PeerGroup<>(from, context);
            peers.are(new TreeMap<>(
                    Map.of(to, ActorRefResolver.get(context.getSystem()).resolveActorRef(path))));
            words.forEach(word -> peers.tell(to, word));
            return Behaviors.stopped();
        });
    }

    @Test
    void theWordOfASwarmThatHasEndedIsCounted() {
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            cluster.run(WHILE).crash("n2");
            cluster.run(WHILE);
            tell(cluster, "n0", SwarmCommand.Wipe::new);
            found(cluster.run(WHILE), "n0");
            cluster.run(WHILE);

            restart(cluster, List.of("n2"));

            assertThat(look(cluster, "n0").censuses().values())
                    .flatMap(census -> census.service().refused().keySet())
                    .contains("other-epoch", "by-the-dht");
        }
    }

    private List<String> stored(SimulatedCluster cluster, String node) {
        return ((SwarmReply.MemoryPage)
                        tell(cluster, node, replyTo -> new SwarmCommand.ListMemories(node, Optional.empty(), replyTo)))
                .entries().stream()
                        .flatMap(entry -> StoredResponse.in(entry).stream())
                        .map(response -> response.lesson().text())
                        .toList();
    }

    private void forget(SimulatedCluster cluster, String node, String sentence) {
        assertThat(tell(cluster, node, replyTo -> new SwarmCommand.Forget(List.of(Lesson.markOf(sentence)), replyTo)))
                .isEqualTo(new SwarmReply.Done());
    }

    @Test
    void aForgottenSentenceLeavesEveryNodeWithItsVotesAlsoOneThatWasAwayAndALateVoteBringsNothingBack() {
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            SwarmAnswer liked = ask(cluster.run(WHILE), "n0");
            tell(cluster, "n0", replyTo -> new SwarmCommand.Judge(liked.id(), true, replyTo));
            SwarmAnswer late = ask(cluster, "n1");
            assertThat(late.text()).isEqualTo(liked.text());
            cluster.run(Duration.ofSeconds(1)).crash("n2");

            forget(cluster, "n0", liked.text().toUpperCase(Locale.ROOT));
            assertThat(ask(cluster, "n0").text()).contains("Pelwick").isNotEqualTo(liked.text());
            tell(cluster.run(WHILE), "n1", replyTo -> new SwarmCommand.Judge(late.id(), true, replyTo));
            restart(cluster, List.of("n2"));

            for (String node : NODES) {
                assertThat(ask(cluster, node).text()).contains("Pelwick").isNotEqualTo(liked.text());
                assertThat(Set.copyOf(stored(cluster, node)))
                        .hasSize(TEXT.size() - 1)
                        .doesNotContain(liked.text());
            }
        }
    }

    @Test
    void forgottenSentencesHideNoOtherAndAreNoHeading() {
        try (SimulatedCluster cluster = start()) {
            Lesson left = new Lesson(
                    "mill",
                    "Pelwick mill grinds rye and barley in autumn.",
                    "Mills › " + TEXT.getFirst().text());
            List<Lesson> sacks = IntStream.range(10, 90)
                    .mapToObj(i -> new Lesson("mill", "Pelwick mill has sack " + i + "."))
                    .toList();
            List<Lesson> all = Stream.concat(sacks.stream(), Stream.of(left)).toList();
            tell(cluster, "n0", replyTo -> new SwarmCommand.Found(all, SETTINGS.start(), replyTo));

            List<Long> marks = sacks.stream().map(Lesson::mark).toList();
            tell(cluster.run(WHILE), "n0", replyTo -> new SwarmCommand.Forget(marks, replyTo));

            assertThat(ask(cluster.run(WHILE), "n1"))
                    .returns(left.text(), SwarmAnswer::text)
                    .returns("Mills", SwarmAnswer::heading);
        }
    }

    @Test
    void whatBothSidesOfACutForgetStaysForgotten() {
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            cluster.run(WHILE).isolate("n2");
            cluster.run(Duration.ofSeconds(12));
            forget(cluster, "n2", TEXT.get(0).text());
            forget(cluster, "n0", TEXT.get(1).text());
            cluster.crash("n2");
            cluster.heal();
            restart(cluster, List.of("n2"));

            for (String node : NODES) {
                assertThat(look(cluster, node).edition().charter().orElseThrow().forgotten())
                        .containsExactlyInAnyOrder(
                                TEXT.get(0).mark(), TEXT.get(1).mark());
                assertThat(stored(cluster, node)).hasSize(TEXT.size() - 2);
            }
        }
    }

    @Test
    void aThumbDownIsTakenBackAtAnyNode() {
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            Function<ActorRef<SwarmReply>, SwarmCommand> undo =
                    replyTo -> new SwarmCommand.Pardon("the pelwick mill", replyTo);
            assertThat(tell(cluster.run(WHILE), "n1", undo)).asString().contains("no answer of the swarm");
            for (int i = 0; i < SETTINGS.polls().responses(); i++) {
                String id = ask(cluster, "n0").id();
                tell(cluster, "n0", replyTo -> new SwarmCommand.Judge(id, false, replyTo));
            }
            assertThat(ask(cluster, "n2").text()).isEmpty();

            assertThat(tell(cluster, "n1", undo)).isEqualTo(new SwarmReply.Done());

            assertThat(ask(cluster, "n2").text()).contains("Pelwick");
            assertThat(tell(cluster, "n0", undo)).asString().contains("no answer of the swarm");
        }
    }

    @Test
    void aNodeThatIsCutOffStartsNoSwarm() {
        try (SimulatedCluster cluster = start()) {
            cluster.isolate("n2");
            cluster.run(Duration.ofSeconds(12));

            assertThat(found(cluster, "n2")).asString().contains("1 of 3 nodes");
            assertThat(tell(cluster, "n2", SwarmCommand.Wipe::new)).asString().contains("1 of 3 nodes");
            assertThat(found(cluster, "n0")).isEqualTo(new SwarmReply.Done());
        }
    }

    @Test
    void aNodeThatIsCutOffUndoesNothingThatTheOthersAcknowledged() {
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            cluster.run(WHILE).isolate("n2");
            cluster.run(Duration.ofSeconds(12));
            Function<ActorRef<SwarmReply>, SwarmCommand> keep =
                    replyTo -> new SwarmCommand.Keep(Lineage.of(1), true, replyTo);

            assertThat(tell(cluster, "n2", keep)).asString().contains("1 of 3 nodes");
            for (boolean running : List.of(false, true))
                assertThat(tell(cluster, "n2", replyTo -> new SwarmCommand.Run(running, replyTo)))
                        .isEqualTo(new SwarmReply.Done());
            assertThat(tell(cluster, "n0", keep)).isEqualTo(new SwarmReply.Done());
            cluster.crash("n2");
            cluster.heal();
            restart(cluster, List.of("n2"));

            for (String node : NODES)
                assertThat(look(cluster, node).edition().charter().orElseThrow().kept())
                        .containsExactly(Lineage.of(1));
        }
    }

    @Test
    void damagedLogsAreSetAsideAndTheNodeAnswersAgain() {
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            long epoch = look(cluster.run(WHILE), "n1").edition().epoch();
            cluster.crash("n1");
            for (String log : List.of("swarm/colonies", "dht/" + epoch))
                cluster.node("n1").disk().bitRot(log + "/" + "0".repeat(20) + ".seg", 800);

            restart(cluster, List.of("n1"));

            assertThat(ask(cluster, "n1").text()).contains("Pelwick");
            SwarmReply.Seen seen = look(cluster, "n1");
            assertThat(seen.trouble())
                    .contains("swarm/colonies", "dht/" + epoch, "moved to swarm/damaged")
                    .doesNotContain("new key");
            assertThat(seen.censuses())
                    .hasEntrySatisfying(
                            "n1", own -> assertThat(own.service().memories()).isEqualTo(TEXT.size()));
            tell(cluster, "n0", SwarmCommand.Wipe::new);
            assertThat(cluster.run(WHILE).node("n1").disk().usedBytes()).isLessThanOrEqualTo(4096);
        }
    }

    @Test
    void aDamagedCharterIsTakenFromTheOthersAndNoAgentIsLost() {
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            SwarmReply.Seen before = look(cluster.run(WHILE), "n1");
            cluster.crash("n1");
            cluster.node("n1").disk().bitRot("swarm/charter", 40);

            restart(cluster, List.of("n1"));

            SwarmReply.Seen after = look(cluster, "n1");
            assertThat(after.edition().revision()).isEqualTo(before.edition().revision());
            assertThat(after.trouble()).contains("swarm/charter is damaged", "moved to swarm/damaged");
            assertThat(requireNonNull(after.censuses().get("n1")).population())
                    .isPositive()
                    .isEqualTo(requireNonNull(before.censuses().get("n1")).population());
            assertThat(ask(cluster, "n1").text()).contains("Pelwick");
        }
    }

    @Test
    void aDhtWhoseStoreFailsSaysSoAndComesBackAndANodeThatWasAwayHearsOfTheEnd() {
        try (SimulatedCluster cluster = start()) {
            found(cluster, "n0");
            String id = ask(cluster.run(WHILE), "n0").id();
            cluster.node("n2").disk().failNext(ModelledDisk.Operation.WRITE, 0, 1);
            tell(cluster, "n0", replyTo -> new SwarmCommand.Judge(id, true, replyTo));
            assertThat(look(cluster.run(Duration.ofSeconds(2)), "n2").trouble()).contains("the DHT of n2 failed");
            assertThat(ask(cluster.run(Duration.ofMinutes(1)), "n2").text()).contains("Pelwick");

            cluster.crash("n2");
            tell(cluster, "n0", SwarmCommand.Wipe::new);
            restart(cluster, List.of("n2"));

            assertThat(look(cluster, "n2").phase()).isEqualTo(SwarmReply.Phase.NONE);
            assertThat(cluster.node("n2").disk().usedBytes()).isLessThanOrEqualTo(4096);
        }
    }
}
