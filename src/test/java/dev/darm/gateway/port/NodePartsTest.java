package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import dev.darm.broadcast.BroadcastCounts;
import dev.darm.broadcast.Broadcaster;
import dev.darm.ledger.LedgerStatus;
import dev.darm.ledger.Validator;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.knowledge.KnowledgeCounts;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.library.Library;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.LongTermStatistics;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.recall.RecallStatistics;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.memory.shortterm.StmShards;
import dev.darm.metrics.Meter;
import dev.darm.metrics.Meters;
import dev.darm.metrics.Part;
import dev.darm.sim.disk.TestDisk;
import dev.darm.world.Disk;
import dev.darm.world.HttpCaller;
import dev.darm.world.Power;
import dev.darm.world.SteadyClock;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Parts that say what a test has them say, or nothing. */
class NodePartsTest {

    private static final Duration LIMIT = Duration.ofMillis(300);

    private static ActorTestKit kit;
    private static Meters meters;

    @BeforeAll
    static void join() {
        kit = ActorTestKit.create(
                "parts",
                ConfigFactory.parseString("""
                        darm.world.class = "%s"
                        akka.loglevel = OFF
                        akka.actor.provider = cluster
                        akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                        akka.cluster.jmx.multi-mbeans-in-same-jvm = on
                        akka.cluster.downing-provider-class = ""
                        """.formatted(MeasuredWorld.class.getName()))
                        .withFallback(ConfigFactory.load()));
        meters = WorldExtension.of(kit.system()).meters();
        Cluster cluster = Cluster.get(kit.system());
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        Awaitility.await().until(() -> cluster.selfMember().status().equals(MemberStatus.up()));
    }

    @AfterAll
    static void end() {
        kit.shutdownTestKit();
    }

    /** The parts of a node; each says what is usual unless a test replaces it. */
    private static final class Node {
        ActorRef<Library.Command> library = kit.spawn(Behaviors.receive(Library.Command.class)
                .onMessage(Library.GetStatistics.class, asked -> {
                    asked.replyTo().tell(new Library.Statistics(7, 2, 0, 0, 9));
                    return Behaviors.same();
                })
                .build());
        ActorRef<Recall.Command> recall = recall(true);
        CompletionStage<Done> afterNews = CompletableFuture.completedFuture(Done.getInstance());
        ActorRef<LongTermMemory.Command> longTerm = longTerm(5, 5);
        ActorRef<Validator.Command> ledger = kit.spawn(Behaviors.receive(Validator.Command.class)
                .onMessage(Validator.GetStatus.class, asked -> {
                    asked.replyTo().tell(new LedgerStatus("a", 5, -1, "idle", List.of(), "idle", 3, 40, 6, 7));
                    return Behaviors.same();
                })
                .build());
        Supplier<CompletionStage<Void>> journal = () -> CompletableFuture.completedFuture(null);

        NodeParts parts() {
            return new NodeParts(
                    kit.system(),
                    new NodeParts.Asked(
                            library,
                            new StmShards(List.of(shard(3), shard(4))),
                            longTerm,
                            kit.spawn(Behaviors.receive(KnowledgeKeeper.Command.class)
                                    .onMessage(KnowledgeKeeper.CountNodes.class, asked -> {
                                        asked.replyTo().tell(new KnowledgeCounts(11, 0, 0, 0));
                                        return Behaviors.same();
                                    })
                                    .build()),
                            recall,
                            limit -> afterNews.thenCompose(_ -> AskPattern.<Recall.Command, RecallStatistics>ask(
                                    recall, Recall.GetStatistics::new, limit, kit.scheduler())),
                            ledger,
                            kit.spawn(Behaviors.receive(Broadcaster.Command.class)
                                    .onMessage(Broadcaster.GetCounts.class, asked -> {
                                        asked.replyTo()
                                                .tell(new BroadcastCounts(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13));
                                        return Behaviors.same();
                                    })
                                    .build()),
                            journal,
                            Optional::empty,
                            Optional::empty));
        }
    }

    private static <C> ActorRef<C> silent() {
        return kit.spawn(Behaviors.<C>ignore());
    }

    private static ActorRef<StmShard.Command> shard(int held) {
        return kit.spawn(Behaviors.receive(StmShard.Command.class)
                .onMessage(StmShard.CountHeld.class, asked -> {
                    asked.replyTo().tell(held);
                    return Behaviors.same();
                })
                .build());
    }

    private static ActorRef<LongTermMemory.Command> longTerm(long applied, long chainHeight) {
        return longTerm(applied, chainHeight, () -> false);
    }

    private static ActorRef<LongTermMemory.Command> longTerm(long applied, long chainHeight, BooleanSupplier fetching) {
        return kit.spawn(Behaviors.receive(LongTermMemory.Command.class)
                .onMessage(LongTermMemory.GetStatistics.class, asked -> {
                    asked.replyTo()
                            .tell(new LongTermStatistics(
                                    applied,
                                    chainHeight,
                                    1,
                                    new TreeMap<>(Map.of(Standing.HELD, 8)),
                                    0,
                                    1,
                                    fetching.getAsBoolean(),
                                    2,
                                    0,
                                    Optional.empty()));
                    return Behaviors.same();
                })
                .build());
    }

    private static ActorRef<Recall.Command> recall(boolean indexed) {
        return kit.spawn(Behaviors.receive(Recall.Command.class)
                .onMessage(Recall.GetStatistics.class, asked -> {
                    asked.replyTo()
                            .tell(new RecallStatistics(
                                    20, 1, 2, 3, 14, 0, 0, 4, 5, 6, 7, 8, 9, 1, 0, 0, 0, 0, 2, 0, "ngram-512/0"));
                    return Behaviors.same();
                })
                .onMessage(Recall.AwaitIndex.class, asked -> {
                    if (indexed) asked.replyTo().tell(Done.getInstance());
                    return Behaviors.same();
                })
                .build());
    }

    private static NodeParts.Look look(Node node) {
        return node.parts().look(LIMIT).toCompletableFuture().join();
    }

    @Test
    void whatEachPartSaysIsReadUnderTheKeysOfTheStatus() {
        NodeParts.Look look = look(new Node());

        assertThat(look.whyNotReady()).isEmpty();
        assertThat(meters.counts())
                .containsEntry("documents", 7L)
                .containsEntry("documents to study", 2L)
                .containsEntry("stm claims", 7L)
                .containsEntry("ltm claims", 8L)
                .containsEntry("ltm held", 8L)
                .containsEntry("knowledge claims", 11L)
                .containsEntry("questions", 20L)
                .containsEntry("rrc hits", 6L)
                .containsEntry("broadcast refused", 12L)
                .containsEntry("payloads waiting", 3L)
                .containsEntry("block syncs", 7L);
        assertThat(meters.value(Meter.READY)).hasValue(1);
    }

    @Test
    void theElectricityOfTheMachineIsMeasuredWhileItIsKnown() {
        Node node = new Node();
        MeasuredWorld.power = new Power(
                Power.Supply.BATTERY,
                Optional.of(new Power.Gauge(4.25, "hwmon", Instant.EPOCH)),
                Optional.of(new Power.Gauge(0.81, "charger", Instant.EPOCH)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        look(node);
        assertThat(meters.value(Meter.MACHINE_DRAW)).hasValue(4_250);
        assertThat(meters.value(Meter.BATTERY_CHARGE)).hasValue(81);

        MeasuredWorld.power = Power.UNKNOWN;
        look(node);
        assertThat(meters.read()).doesNotContainKeys(Meter.MACHINE_DRAW, Meter.BATTERY_CHARGE);
    }

    @Test
    void aPartThatDoesNotAnswerIsNamedAndTheOthersAreHeard() {
        Node node = new Node();
        node.ledger = silent();
        node.library = silent();

        NodeParts.Look look = look(node);

        assertThat(look.whyNotReady())
                .hasValue("the library of documents does not answer yet; the ledger does not answer yet");
        assertThat(meters.value(Meter.up(Part.LEDGER))).hasValue(0);
        assertThat(meters.value(Meter.HEIGHT)).isEmpty();
        assertThat(meters.value(Meter.QUESTIONS)).hasValue(20);
        assertThat(meters.value(Meter.READY)).hasValue(0);
    }

    @Test
    void aJournalThatFailsSaysWhy() {
        Node node = new Node();
        node.journal = () -> CompletableFuture.failedFuture(new IOException("No space left on device"));

        assertThat(look(node).whyNotReady()).hasValue("the journal fails: No space left on device");
    }

    @Test
    void memoryThatIsBehindItsChainAndAnIndexInTheMakingKeepTheNodeFromBeingReady() {
        Node node = new Node();
        node.longTerm = longTerm(3, 5);
        node.recall = recall(false);

        assertThat(look(node).whyNotReady())
                .hasValue("the index of what memory holds is being made; long-term memory has read 3 of 5 blocks");
    }

    @Test
    void aNodeHasNotCaughtUpBeforeRecallHasHeardWhatMemoryHasRead() {
        Node node = new Node();
        assertThat(look(node).whyBehind()).isEmpty();

        node.afterNews = CompletableFuture.failedFuture(new IllegalStateException("not in time"));

        assertThat(look(node).whyBehind())
                .hasValueSatisfying(why -> assertThat(why).startsWith("recall has not answered"));
    }

    /** A part that has much to do answers late, and a node that learns is ready all the same. */
    @Test
    void aLedgerThatIsBusyIsInTroubleAfterAMinuteAndRecallAtOnce() {
        Node node = new Node();
        boolean[] busy = new boolean[1];
        ActorRef<Validator.Command> ledger = node.ledger;
        ActorRef<Recall.Command> recall = node.recall;
        node.ledger = kit.spawn(passing(Validator.Command.class, ledger, busy));
        NodeParts parts = node.parts();
        assertThat(whyNotReady(parts)).isEmpty();

        busy[0] = true;
        assertThat(whyNotReady(parts)).isEmpty();
        assertThat(meters.value(Meter.up(Part.LEDGER))).hasValue(0);
        MeasuredWorld.nanos += Duration.ofSeconds(61).toNanos();
        assertThat(whyNotReady(parts)).hasValue("the ledger has not answered for 61 s");

        busy[0] = false;
        node.recall = kit.spawn(passing(Recall.Command.class, recall, busy));
        parts = node.parts();
        assertThat(whyNotReady(parts)).isEmpty();
        busy[0] = true;
        assertThat(whyNotReady(parts)).hasValueSatisfying(why -> assertThat(why).contains("recall has not answered"));
    }

    private static <C> Behavior<C> passing(Class<C> type, ActorRef<C> to, boolean[] busy) {
        return Behaviors.receive(type)
                .onAnyMessage(message -> {
                    if (!busy[0]) to.tell(message);
                    return Behaviors.same();
                })
                .build();
    }

    private static Optional<String> whyNotReady(NodeParts parts) {
        return parts.whyNotReady(LIMIT).toCompletableFuture().join();
    }

    /** A disk that takes its time is no dead part; one that stays away for a minute is. */
    @Test
    void aJournalThatIsBusyIsInTroubleAfterAMinuteOnly() {
        Node node = new Node();
        CompletableFuture<Void> stored = new CompletableFuture<>();
        boolean[] busy = new boolean[1];
        node.journal = () -> busy[0] ? stored : CompletableFuture.completedFuture(null);
        NodeParts parts = node.parts();
        assertThat(whyNotReady(parts)).isEmpty();

        busy[0] = true;
        assertThat(whyNotReady(parts)).isEmpty();
        MeasuredWorld.nanos += Duration.ofSeconds(61).toNanos();
        assertThat(whyNotReady(parts)).hasValue("the journal has not answered for 61 s");

        stored.complete(null);
        assertThat(whyNotReady(parts)).isEmpty();
    }

    /** A world whose time goes on when a test says so. */
    public static final class MeasuredWorld implements World {

        static volatile long nanos;
        static volatile Power power = Power.UNKNOWN;

        private final Meters meters = new Meters();
        private final SteadyClock clock = new SteadyClock(() -> Instant.EPOCH, () -> nanos);
        private final TestDisk disk = new TestDisk();

        public MeasuredWorld(ActorSystem<?> system) {}

        @Override
        public SteadyClock clock() {
            return clock;
        }

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public RandomGenerator random(String purpose) {
            return new SplittableRandom(purpose.hashCode());
        }

        @Override
        public byte[] secret(int length) {
            return new byte[length];
        }

        @Override
        public Disk disk() {
            return disk;
        }

        @Override
        public Meters meters() {
            return meters;
        }

        @Override
        public Power power() {
            return power;
        }

        @Override
        public HttpCaller http() {
            return (address, json, timeout) -> CompletableFuture.failedFuture(new IOException("no network"));
        }
    }

    @Test
    void bodiesThatAreOnTheirWayKeepAStartingNodeBehindAndNoOther() {
        AtomicBoolean fetching = new AtomicBoolean(true);
        Node node = new Node();
        node.longTerm = longTerm(5, 5, fetching::get);
        NodeParts parts = node.parts();
        Supplier<Optional<String>> behind = () ->
                parts.look(Duration.ofSeconds(30)).toCompletableFuture().join().whyBehind();

        assertThat(behind.get()).hasValue("long-term memory fetches 1 claim from the others");
        fetching.set(false);
        assertThat(behind.get()).isEmpty();
        fetching.set(true);
        assertThat(behind.get()).isEmpty();
    }

    @Test
    void memoryThatHasNotHeardOfItsChainIsBehindIt() {
        Node node = new Node();
        node.longTerm = longTerm(0, 0);

        assertThat(node.parts()
                        .look(Duration.ofSeconds(30))
                        .toCompletableFuture()
                        .join()
                        .whyBehind())
                .hasValue("long-term memory has read 0 of 5 blocks");
    }
}
