package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.DeadLetter;
import akka.actor.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.discovery.Discovery;
import akka.io.Tcp;
import akka.io.TcpMessage;
import akka.util.ByteString;
import com.typesafe.config.ConfigFactory;
import dev.darm.sim.weave.WorldThread;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Things that applications do, and that must come out in a run as they do on real machines. */
@Tag("simulated")
class AsInProductionTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String LOCAL = "akka.actor.provider = local";

    private static final class Any extends AbstractActor {

        private final BiConsumer<Any, Object> does;

        Any(BiConsumer<Any, Object> does) {
            this.does = does;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(message -> does.accept(this, message))
                    .build();
        }

        void reply(Object message) {
            getSender().tell(message, getSelf());
        }
    }

    private static ActorRef actor(ActorSystem system, String name, BiConsumer<Any, Object> does) {
        return system.actorOf(Props.create(Any.class, () -> new Any(does)), name);
    }

    @Test
    void aClassicServerOnAnyPortIsReachedAtItsOwnAddressAndIsHandedWhatComes() {
        AtomicReference<InetSocketAddress> bound = new AtomicReference<>();
        List<String> echoed = new ArrayList<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("echo")
                .program("n1", arguments -> {
                    ActorSystem system = ActorSystem.create("echo");
                    ActorRef server = actor(system, "server", (self, message) -> {
                        if (message instanceof Tcp.Bound at) bound.set(at.localAddress());
                        if (message instanceof Tcp.Connected) self.reply(TcpMessage.register(self.getSelf()));
                        if (message instanceof Tcp.Received got) self.reply(TcpMessage.write(got.data()));
                    });
                    InetSocketAddress own =
                            new InetSocketAddress(InetAddress.getLocalHost().getHostAddress(), 0);
                    Tcp.get(system).manager().tell(TcpMessage.bind(server, own, 10), server);
                })
                .classic("n2", system -> {})
                .config(LOCAL)
                .lan()
                .start()) {
            cluster.run(SECOND).onNode("n2", typed -> {
                ActorSystem system = Adapter.toClassic(typed);
                ActorRef client = actor(system, "client", (self, message) -> {
                    if (message instanceof Tcp.Received got)
                        echoed.add(got.data().utf8String());
                    if (!(message instanceof Tcp.Connected)) return;
                    self.reply(TcpMessage.register(self.getSelf()));
                    for (String word : List.of("one", "two")) self.reply(TcpMessage.write(ByteString.fromString(word)));
                });
                Tcp.get(system).manager().tell(TcpMessage.connect(bound.get()), client);
                return true;
            });
            cluster.run(SECOND);
        }

        assertThat(bound.get()).isNotNull().matches(address -> address.getPort() > 0);
        assertThat(echoed).containsExactly("one", "two");
    }

    @Test
    void aMessageThatFitsNoFrameIsDroppedUnlessItsRecipientTakesLargeOnes() {
        List<String> came = new ArrayList<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("frames")
                .system("post")
                .classic("n1", system -> {
                    for (String name : List.of("small", "large"))
                        actor(system, name, (self, message) -> came.add(name + " " + ((byte[]) message).length));
                })
                .classic("n2", system -> {})
                .config(
                        "akka.remote.artery { advanced.maximum-frame-size = 64 KiB, large-message-destinations = [\"/*/large\"] }")
                .start()) {
            cluster.onNode("n2", typed -> {
                for (String name : List.of("small", "large"))
                    for (int bytes : List.of(60_000, 70_000))
                        ((akka.actor.ExtendedActorSystem) Adapter.toClassic(typed))
                                .provider()
                                .resolveActorRef("akka://post@n1:25520/user/" + name)
                                .tell(new byte[bytes], ActorRef.noSender());
                return true;
            });
            cluster.run(SECOND);
        }

        assertThat(came).containsExactlyInAnyOrder("small 60000", "large 60000", "large 70000");
    }

    @Test
    void aProgramThatSleepsForEverOrWaitsForItselfGoesOn() {
        List<String> ended = new ArrayList<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("awake")
                .program("n1", arguments -> {
                    ActorSystem.create("awake");
                    Thread.sleep(Long.MAX_VALUE);
                    ended.add("n1");
                })
                .program("n2", arguments -> {
                    ActorSystem.create("awake");
                    Thread.currentThread().join();
                    ended.add("n2");
                })
                .config(LOCAL)
                .start()) {
            cluster.run(MINUTE);
        }

        assertThat(ended).isEmpty();
    }

    @Test
    void aLocalSystemBesideThatOfTheClusterTakesNoPortAndMayEnd() {
        ClusterNode.Main main = arguments -> {
            ActorSystem helper = ActorSystem.create(
                    "helper", ConfigFactory.parseString(LOCAL).withFallback(UserNodeSettings.ofFiles()));
            ActorSystem.create("shop", UserNodeSettings.ofFiles());
            helper.terminate();
        };
        try (SimulatedCluster cluster = SimulatedCluster.named("helped")
                .program("n1", main)
                .program("n2", main)
                .start()) {
            cluster.awaitMembers(2, MINUTE);

            cluster.crash("n1");
            cluster.crash("n2");
            assertThatThrownBy(() -> cluster.awaitMembers(2, SECOND)).hasMessageContaining("n1 is down");
        }
    }

    @Test
    void aSystemThatHasCrashedIsLetGo() {
        try (SimulatedCluster cluster = SimulatedCluster.named("passing")
                .nodes(2, node -> Behaviors.ignore())
                .start()) {
            cluster.awaitMembers(2, MINUTE);
            WeakReference<Object> crashed = cluster.onNode("n2", system -> new WeakReference<>(system.classicSystem()));

            cluster.crash("n2");
            cluster.run(MINUTE.multipliedBy(5));
            cluster.restart("n2");
            cluster.run(MINUTE);

            // a compiler holds what the method that it is at has last seen
            await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(() -> {
                System.gc();
                return crashed.refersTo(null);
            });
        }
    }

    @Test
    void aSelectionReachesAnotherNodeOnlyUnderTheNameOfItsSystem() {
        List<String> heard = new ArrayList<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("post")
                .nodes(
                        2,
                        node -> Behaviors.<String>receiveMessage(word -> {
                            heard.add(word);
                            return Behaviors.same();
                        }))
                .start()) {
            cluster.awaitMembers(2, MINUTE);
            for (String name : List.of("psot", "post"))
                cluster.onNode("n1", system -> {
                    system.classicSystem()
                            .actorSelection("akka://" + name + "@n2:25520/user")
                            .tell(name, null);
                    return true;
                });
            cluster.run(Duration.ofSeconds(1));
        }
        assertThat(heard).containsExactly("post");
    }

    @Test
    void aCheckFailsARunThatEndsWithinItsFirstSecond() {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("brief")
                .nodes(1, node -> Behaviors.ignore())
                .config(LOCAL)
                .at(Duration.ofMillis(20), any -> done.complete(true))
                .check("never done", any -> !done.isDone())
                .start()) {
            assertThatThrownBy(() -> cluster.await(done, MINUTE)).isInstanceOf(CheckFailed.class);
        }
    }

    @Test
    void aStartThatFailsLeavesNoThreads() {
        long before = threads();

        for (int start = 0; start < 3; start++)
            assertThatThrownBy(() -> SimulatedCluster.named("broken")
                            .program("n1", arguments -> {
                                throw new IllegalStateException("no licence");
                            })
                            .start())
                    .hasStackTraceContaining("no licence");

        Awaitility.await().until(() -> threads() <= before);
    }

    private static long threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(WorldThread.class::isInstance)
                .count();
    }

    @Test
    void bootstrapFindsThePlansNodesWhereItWouldAskDns() {
        String method = "akka.management.cluster.bootstrap.contact-point-discovery.discovery-method";
        List<String> found = new ArrayList<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("dns")
                .nodes(2, node -> Behaviors.ignore())
                .config(method + " = akka.discovery, akka.discovery.method = akka-dns")
                .start()) {
            cluster.onNode(
                    "n2",
                    system -> Discovery.get(system)
                            .loadServiceDiscovery(system.settings().config().getString(method))
                            .lookup("shop.default.svc.cluster.local", Duration.ofSeconds(1))
                            .thenAccept(all -> all.getAddresses().forEach(one -> found.add(one.host()))));
            cluster.run(Duration.ofSeconds(2));
        }

        assertThat(found).containsExactly("n1", "n2");
    }

    @Test
    void aTaskAtAFixedRateRunsOnceAtATimeAndNotAfterItHasThrown() {
        List<String> runs = new ArrayList<>();
        Duration period = Duration.ofMillis(100);
        try (SimulatedCluster cluster = SimulatedCluster.named("rates")
                .classic("n1", system -> {
                    BiConsumer<Duration, Runnable> repeat = (every, task) ->
                            system.scheduler().scheduleAtFixedRate(Duration.ZERO, every, task, system.dispatcher());
                    repeat.accept(Duration.ZERO, () -> runs.add("fast"));
                    repeat.accept(period, () -> {
                        runs.add("throws");
                        throw new IllegalStateException("as planned");
                    });
                    repeat.accept(period, () -> {
                        runs.add("begins");
                        LockSupport.parkNanos(period.multipliedBy(4).toNanos());
                        runs.add("ends");
                    });
                    ActorRef ended = actor(
                            system,
                            "ended",
                            (self, message) -> self.getContext().stop(self.getSelf()));
                    system.eventStream()
                            .subscribe(actor(system, "post", (self, message) -> runs.add("lost")), DeadLetter.class);
                    system.scheduler()
                            .scheduleAtFixedRate(
                                    period, period, ended, "tick", system.dispatcher(), ActorRef.noSender());
                    assertThatThrownBy(() -> repeat.accept(Duration.ofDays(365), () -> {}))
                            .isInstanceOf(IllegalArgumentException.class);
                })
                .config(LOCAL)
                .start()) {
            cluster.run(SECOND);
        }

        assertThat(runs).containsOnlyOnce("throws", "lost");
        assertThat(runs).filteredOn("fast"::equals).hasSizeBetween(50, 101);
        assertThat(runs).filteredOn(run -> run.matches("begins|ends")).startsWith("begins", "ends", "begins", "ends");
    }

    @Test
    void aProgramThatThrowsIsNamedWithItsNode() {
        assertThatThrownBy(() -> {
                    try (SimulatedCluster cluster = SimulatedCluster.named("throws")
                            .program("till", arguments -> {
                                throw new IllegalStateException("no drawer");
                            })
                            .start()) {
                        cluster.run(SECOND);
                    }
                })
                .hasMessageContainingAll("till", "seed", "no drawer");
    }

    @Test
    void tasksThatFellDueWhileAMachineStoodStillAreDoneInTheirOrder() {
        List<Integer> done = new ArrayList<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("planned")
                .classic("n1", system -> {
                    var pool = Executors.newSingleThreadScheduledExecutor();
                    for (int task = 9; task >= 0; task--) {
                        int number = task;
                        var _ = pool.schedule(() -> done.add(number), 10 + task, TimeUnit.SECONDS);
                    }
                })
                .config(LOCAL)
                .start()) {
            cluster.run(SECOND).freeze("n1");
            cluster.run(MINUTE).thaw("n1");
            cluster.run(SECOND);
        }

        assertThat(done).hasSize(10).isSorted();
    }

    private static long hashOf(long seed, ClusterNode.Main program) {
        try (SimulatedCluster cluster = SimulatedCluster.named("waits")
                .seed(seed)
                .program("n1", arguments -> {
                    akka.actor.ActorSystem.create("waits");
                    program.main(arguments);
                })
                .start()) {
            cluster.run(SECOND);
            return cluster.traceHash();
        }
    }

    @Test
    void ofTwoThreadsThatWaitForOneFutureEitherMayGoOnFirst() {
        Set<String> orders = new TreeSet<>();
        for (int seed = 1; seed <= 12; seed++) {
            StringBuffer order = new StringBuffer();
            hashOf(seed, arguments -> {
                CompletableFuture<Integer> future = new CompletableFuture<>();
                for (String name : List.of("A", "B")) {
                    new Thread(() -> order.append(name.repeat(future.join()))).start();
                    Thread.sleep(20);
                }
                future.complete(1);
            });
            orders.add(order.toString());
        }

        assertThat(orders).containsExactly("AB", "BA");
    }

    @Test
    void theHashOfARunKnowsHowLongItsThreadsSleep() {
        assertThat(hashOf(1, arguments -> Thread.sleep(200))).isNotEqualTo(hashOf(1, arguments -> Thread.sleep(300)));
    }

    @Test
    void theZoneAndTheLocaleThatAProgramSetsEndWithItsRun() {
        TimeZone zone = TimeZone.getDefault();
        Locale locale = Locale.getDefault();

        hashOf(1, arguments -> {
            TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Chatham"));
            Locale.setDefault(Locale.of("is", "IS"));
        });

        assertThat(TimeZone.getDefault()).isEqualTo(zone);
        assertThat(Locale.getDefault()).isEqualTo(locale);
    }
}
