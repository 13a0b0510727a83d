package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.singleton.ClusterSingletonManager;
import akka.cluster.singleton.ClusterSingletonManagerSettings;
import akka.discovery.Discovery;
import akka.discovery.ServiceDiscovery.ResolvedTarget;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.remote.artery.GracefulShutdownQuarantinedEvent;
import akka.remote.artery.QuarantinedEvent;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.sim.engine.SimulationFailed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import scala.concurrent.ExecutionContext;

/** Programs that know nothing of the simulator, as people have them. */
@Tag("simulated")
class ProgramsTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** A cluster's node as its samples write it: fixed seed nodes on one machine, a port as argument, the provider by its class. */
    private static void shop(String[] arguments) {
        Config config = ConfigFactory.parseString("""
                akka.actor.provider = "akka.cluster.ClusterActorRefProvider"
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = %s }
                akka.cluster.seed-nodes = ["akka://shop@127.0.0.1:2551", "akka://shop@127.0.0.1:2552"]
                """.formatted(arguments[0])).withFallback(ConfigFactory.load());
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "shop", config);
        system.getWhenTerminated().toCompletableFuture().join();
    }

    private static ClusterPlan shops(long seed) {
        return SimulatedCluster.named("shops")
                .seed(seed)
                .program("n1", ProgramsTest::shop, "2551")
                .program("n2", ProgramsTest::shop, "2552")
                .program("n3", ProgramsTest::shop, "0")
                .config("n3", "akka.cluster.roles = [till], akka.remote.artery.canonical.port = 7000")
                .lan();
    }

    @Test
    void programsThatKnowNothingOfTheSimulatorFindEachOtherAgainAndAgain() {
        List<Long> hashes = new ArrayList<>();
        for (int again = 0; again < 2; again++) {
            try (SimulatedCluster cluster = shops(3).start()) {
                cluster.awaitMembers(3, MINUTE);
                assertThat(cluster.node("n3").system().address().getPort()).contains(7000);
                Cluster seen = Cluster.get(Adapter.toClassic(cluster.node("n1").system()));
                assertThat(seen.state().getMembers())
                        .filteredOn(member -> member.hasRole("till"))
                        .hasSize(1);
                hashes.add(cluster.traceHash());
            }
        }
        assertThat(hashes.getFirst()).isEqualTo(hashes.getLast());
    }

    @Test
    void aProgramMayMakeAnotherActorSystemWhenItsFirstHasEnded() {
        ClusterPlan plan = shops(2).program(
                        "n4",
                        arguments -> {
                            while (true) shop(arguments);
                        },
                        "0");
        try (SimulatedCluster cluster = plan.start()) {
            cluster.awaitMembers(4, MINUTE);
            ClusterNode node = cluster.node("n4");
            ActorSystem<?> first = node.system();

            node.machine().submit(node.incarnation(), first::terminate);
            cluster.run(MINUTE).awaitMembers(4, MINUTE);

            assertThat(node.system()).isNotSameAs(first);
            assertThat(node.system().address()).isEqualTo(first.address());
            assertThat(node.incarnation()).isOne();
            cluster.stop("n4");
            cluster.run(MINUTE).awaitMembers(3, MINUTE);
        }
    }

    @Test
    void aProgramThatHasOutlivedItsActorSystemCanBeStopped() {
        ClusterPlan plan = SimulatedCluster.named("idle").program("n1", none -> {
            ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "idle", settings("local"));
            Thread.sleep(1_000);
            system.terminate();
            Thread.sleep(3_600_000);
        });
        try (SimulatedCluster cluster = plan.start()) {
            cluster.run(MINUTE);
            assertThat(cluster.node("n1").machine().alive()).isTrue();

            cluster.stop("n1");
            cluster.run(MINUTE);

            assertThat(cluster.node("n1").machine().alive()).isFalse();
        }
    }

    @Test
    void aDispatcherHasAsManyThreadsAsItsSettingsSayAndOtherExecutorsAreNone() {
        List<String> done = new ArrayList<>();
        ClusterPlan plan = SimulatedCluster.named("pools").config("""
                        db { type = Dispatcher, executor = thread-pool-executor, thread-pool-executor.fixed-pool-size = 2 }
                        jobs { executor = docker, throughput = 500 }""").classic("n1", system -> {
            for (int task = 0; task < 10; task++)
                system.dispatchers().lookup("db").execute(() -> {
                    LockSupport.parkNanos(10_000_000_000L);
                    done.add(system.settings().config().getString("jobs.executor"));
                });
        });
        try (SimulatedCluster cluster = plan.start()) {
            cluster.run(Duration.ofSeconds(25));
            assertThat(done).hasSize(4);
            cluster.run(MINUTE);
            assertThat(done).hasSize(10).containsOnly("docker");
        }
    }

    @Test
    void anAddressAtWhichNobodyListensIsNamed() {
        try (SimulatedCluster cluster = shops(1).config("akka.cluster.seed-nodes = [\"akka://shop@n1:2551\"]")
                .start()) {
            assertThatThrownBy(() -> cluster.awaitMembers(3, Duration.ofSeconds(10)))
                    .hasMessageContaining("[n1:2551], where nobody ever listened");
        }
    }

    @Test
    void clusterBootstrapFindsItselfWhateverHostThePodWouldHaveHad() {
        Config pod = ConfigFactory.parseString("""
                akka.management.http.hostname = "127.0.0.1"
                akka.management.cluster.bootstrap.contact-point-discovery.discovery-method = kubernetes-api""");

        Config used = new UserNodeSettings("n2", ConfigFactory.empty(), List.of("n1:25520")).of("shop", pod, 0);

        assertThat(used.getString("akka.management.http.hostname")).isEqualTo("n2");
    }

    @Test
    void discoveryFindsTheNodesThatRunAlsoAsOneOfSeveralMethods() {
        ClusterPlan plan = SimulatedCluster.named("pods")
                .classic("n1", system -> {})
                .classic("n2", system -> {})
                .config("""
                        akka.management.cluster.bootstrap.contact-point-discovery.discovery-method = aggregate
                        akka.discovery.aggregate.discovery-methods = [kubernetes-api, config]""");
        try (SimulatedCluster cluster = plan.start()) {
            Supplier<List<String>> found = () -> cluster
                    .await(
                            cluster.onNode(
                                    "n1",
                                    system -> Discovery.get(system)
                                            .loadServiceDiscovery("simulated")
                                            .lookup("pods", MINUTE)),
                            MINUTE)
                    .getAddresses()
                    .stream()
                    .map(ResolvedTarget::host)
                    .toList();
            cluster.run(Duration.ofSeconds(1));
            assertThat(found.get()).containsExactly("n1", "n2");

            cluster.crash("n2");
            assertThat(found.get()).containsExactly("n1");
        }
    }

    /** Says where it runs, once a second. */
    private static final class Clerk extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals(
                            "where?",
                            any -> getSender().tell(getContext().getSystem().name(), getSelf()))
                    .build();
        }
    }

    @Test
    void aClassicSingletonMovesWhenItsNodeIsGone() {
        List<String> began = Collections.synchronizedList(new ArrayList<>());
        ClusterPlan plan = SimulatedCluster.named("classic")
                .lan()
                .config("akka.cluster.downing-provider-class = akka.cluster.sbr.SplitBrainResolverProvider");
        for (String node : List.of("n1", "n2", "n3"))
            plan.classic(node, system -> {
                Props clerk = Props.create(Clerk.class, () -> {
                    began.add(node);
                    return new Clerk();
                });
                ActorRef manager = system.actorOf(
                        ClusterSingletonManager.props(
                                clerk, PoisonPill.getInstance(), ClusterSingletonManagerSettings.create(system)),
                        "clerk");
                assertThat(manager.path().name()).isEqualTo("clerk");
            });
        try (SimulatedCluster cluster = plan.start()) {
            cluster.awaitMembers(3, MINUTE).run(Duration.ofSeconds(20));
            assertThat(began).hasSize(1);

            cluster.crash(began.getFirst());
            cluster.run(Duration.ofMinutes(2));

            assertThat(began).hasSize(2).doesNotHaveDuplicates();
        }
    }

    @Test
    void theEndOfAProcessHasItsHooksDoneAndItsNodeLeavesAndNoOther() {
        List<Long> hashes = new ArrayList<>();
        for (int again = 0; again < 2; again++) {
            List<String> done = new ArrayList<>();
            ClusterPlan plan = shops(5).program("n4", arguments -> {
                ActorSystem.create(Behaviors.empty(), "shop", settings("cluster"));
                Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                    done.add("begins to tidy up");
                    LockSupport.parkNanos(20_000_000_000L);
                    done.add("is tidy");
                }));
                Thread.sleep(30_000);
                System.exit(3);
            });
            try (SimulatedCluster cluster = plan.start()) {
                cluster.awaitMembers(4, Duration.ofSeconds(25)).run(Duration.ofSeconds(40));
                assertThat(done).containsExactly("begins to tidy up");
                assertThat(cluster.members("n1")).as("after n4 has left").isEqualTo(3);
                cluster.run(Duration.ofSeconds(20));

                assertThat(done).containsExactly("begins to tidy up", "is tidy");
                assertThat(cluster.node("n4").running()).isFalse();
                assertThat(cluster.node("n1").running()).isTrue();
                cluster.restart("n4");
                assertThat(cluster.node("n4").running()).isTrue();
                hashes.add(cluster.traceHash());
            }
        }
        assertThat(hashes.getFirst()).isEqualTo(hashes.getLast());
    }

    @Test
    void aMemberThatLeavesInOrderIsNoQuarantineAsOneThatIsDowned() {
        List<Class<?>> heard = new ArrayList<>();
        ClusterPlan plan = shops(5).program("n4", arguments -> {
            var system = ActorSystem.create(Behaviors.empty(), "shop", settings("cluster"));
            var ear = system.systemActorOf(
                    Behaviors.receiveMessage(event -> {
                        heard.add(event.getClass());
                        return Behaviors.same();
                    }),
                    "ear",
                    akka.actor.typed.Props.empty());
            for (Class<?> event : List.of(QuarantinedEvent.class, GracefulShutdownQuarantinedEvent.class))
                system.classicSystem().eventStream().subscribe(Adapter.toClassic(ear), event);
        });
        try (SimulatedCluster cluster = plan.start()) {
            cluster.awaitMembers(4, Duration.ofSeconds(25)).stop("n2");
            cluster.run(Duration.ofSeconds(30));
            assertThat(heard).containsExactly(GracefulShutdownQuarantinedEvent.class);

            cluster.crash("n3");
            cluster.onNode("n1", system -> {
                akka.cluster.Cluster.get(system).down(new Address("akka", system.name(), "n3", 7000));
                return true;
            });
            cluster.run(Duration.ofSeconds(30));
            assertThat(heard).endsWith(QuarantinedEvent.class);
        }
    }

    @Test
    void nothingIsSentBehindAnExitAndOneByReflectionFailsNoRun() {
        List<Object> heard = new ArrayList<>();
        Config remote =
                ConfigFactory.parseString("akka.actor.provider = remote").withFallback(ConfigFactory.load());
        ClusterPlan plan = SimulatedCluster.named("pair")
                .lan()
                .program(
                        "n1",
                        arguments -> ActorSystem.create(
                                Behaviors.receiveMessage(word -> {
                                    heard.add(word);
                                    return Behaviors.same();
                                }),
                                "pair",
                                remote))
                .program("n2", arguments -> {
                    var peer =
                            akka.actor.ActorSystem.create("pair", remote).actorSelection("akka://pair@n1:25520/user");
                    peer.tell("hello", akka.actor.ActorRef.noSender());
                    Thread.sleep(3_000);
                    try {
                        ProgramsTest.class.getDeclaredMethod("quit").invoke(null);
                    } finally {
                        peer.tell("bye", akka.actor.ActorRef.noSender());
                    }
                });
        try (SimulatedCluster cluster = plan.start()) {
            cluster.run(Duration.ofSeconds(20));

            assertThat(heard).containsExactly("hello");
            assertThat(cluster.node("n2").running()).isFalse();
        }
    }

    @Test
    void aProgramThatExitsBeforeItsActorSystemSaysWithWhichStatus() {
        ClusterPlan plan = SimulatedCluster.named("job").lan();
        plan.program("n1", none -> System.exit(2));

        assertThatThrownBy(() -> plan.start().close()).hasMessageContaining("ended with status 2");
    }

    static void quit() {
        System.exit(0);
    }

    @Test
    void eachMachineHasALocalhostOfItsOwnAndScalasPoolIsWorkOfTheMachine() {
        ClusterPlan plan = SimulatedCluster.named("web").lan();
        for (String node : List.of("n1", "n2"))
            plan.program(node, none -> {
                ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "web", local());
                Http.get(system)
                        .newServerAt("localhost", 8080)
                        .bindSync(request -> HttpResponse.create()
                                .withEntity(
                                        node + " in " + Thread.currentThread().getName()));
            });
        try (SimulatedCluster cluster = plan.start()) {
            cluster.run(Duration.ofSeconds(1));
            for (String node : List.of("n1", "n2")) {
                CompletionStage<String> answer = cluster.onNode(
                        node,
                        system -> Http.get(system)
                                .singleRequest(HttpRequest.GET("http://localhost:8080/"))
                                .thenCompose(response -> response.entity().toStrict(1_000, system))
                                .thenApply(entity -> entity.getData().utf8String()));
                assertThat(cluster.await(answer, MINUTE)).startsWith(node + " in darm-sim");
            }
            CompletionStage<Integer> status = cluster.onNode(
                    "n1",
                    system -> Http.get(system)
                            .singleRequest(HttpRequest.GET("http://0.0.0.0:8080/"))
                            .thenApply(response -> response.status().intValue()));
            assertThat(cluster.await(status, MINUTE)).isEqualTo(200);
            String[] pool = new String[1];
            cluster.onNode("n1", system -> {
                ExecutionContext.global()
                        .execute(() -> pool[0] = Thread.currentThread().getName());
                return true;
            });
            cluster.run(Duration.ofSeconds(1));
            assertThat(pool[0]).startsWith("darm-sim");
        }
    }

    @Test
    void aProgramMayHaveSeveralActorSystemsAndItsLinesSayWhereInTheRunTheyWereLogged() {
        List<String> logged = new ArrayList<>();
        ClusterPlan plan = SimulatedCluster.named("many").seed(8).program("n1", none -> {
            for (int i = 0; i < 3; i++)
                ActorSystem.create(
                        Behaviors.setup(context -> {
                            context.getLog();
                            logged.add(MDC.get("simNode") + " " + MDC.get("simSeed") + " " + MDC.get("simTime"));
                            return Behaviors.empty();
                        }),
                        "shop",
                        settings("cluster"));
        });
        try (SimulatedCluster cluster = plan.start()) {
            cluster.run(Duration.ofSeconds(30));
            assertThat(cluster.members("n1")).isEqualTo(3);
        }
        assertThat(logged).hasSize(3).allMatch(line -> line.startsWith("n1 8 0:00:00."));
    }

    /** The virtual seconds that {@code work} takes on a machine. */
    private static long seconds(ClusterNode.Main work) {
        long[] seconds = new long[1];
        ClusterPlan plan = SimulatedCluster.named("waits").program("n1", arguments -> {
            ActorSystem<String> system = ActorSystem.create(Behaviors.ignore(), "waits", local());
            long from = System.nanoTime();
            work.main(arguments);
            seconds[0] = Math.round((System.nanoTime() - from) / 1e9);
            system.terminate();
        });
        try (SimulatedCluster cluster = plan.start()) {
            cluster.runUntil(() -> !cluster.node("n1").running(), MINUTE);
        }
        return seconds[0];
    }

    private static Config local() {
        return settings("local");
    }

    private static Config settings(String provider) {
        return ConfigFactory.parseString("akka.actor.provider = " + provider).withFallback(ConfigFactory.load());
    }

    /** Has nothing of java.util.concurrent, for which classes are looked through. */
    private static final class OldFashioned {
        static synchronized void pause(Class<?> monitor) throws InterruptedException {
            monitor.wait(5_000);
        }
    }

    @Test
    void aClassThatOnlyWaitsIsSeenToo() {
        assertThat(seconds(none -> OldFashioned.pause(OldFashioned.class))).isEqualTo(5);
    }

    @Test
    void whatWaitsInJavaWaitsInVirtualTime() {
        Object monitor = new Object();
        ReentrantLock lock = new ReentrantLock();
        assertThat(seconds(none -> {
                    synchronized (monitor) {
                        monitor.wait(7_000);
                    }
                }))
                .isEqualTo(7);
        assertThat(seconds(none -> {
                    Condition condition = lock.newCondition();
                    lock.lock();
                    try {
                        assertThat(condition.await(9, TimeUnit.SECONDS)).isFalse();
                    } finally {
                        lock.unlock();
                    }
                }))
                .isEqualTo(9);
        assertThat(seconds(none -> {
                    long end = System.currentTimeMillis() + 2_000;
                    while (System.currentTimeMillis() < end) Thread.onSpinWait();
                }))
                .isEqualTo(2);
        assertThat(seconds(none -> {
                    long end = System.nanoTime() + 1_000_000_000;
                    long looks = 0;
                    while (System.nanoTime() < end) looks++;
                    assertThat(looks).isPositive();
                }))
                .isEqualTo(1);
    }

    @Test
    void whoWaitsIsToldByAnotherActor() {
        Object monitor = new Object();
        ReentrantLock lock = new ReentrantLock();
        Condition[] condition = new Condition[1];
        List<String> order = Collections.synchronizedList(new ArrayList<>());
        ClusterPlan plan = SimulatedCluster.named("told").program("n1", none -> {
            condition[0] = lock.newCondition();
            ActorSystem.create(
                    Behaviors.setup(context -> {
                        context.spawn(
                                        Behaviors.receiveMessage(any -> {
                                            synchronized (monitor) {
                                                order.add("waits");
                                                monitor.wait();
                                                order.add("woke");
                                            }
                                            lock.lock();
                                            condition[0].await();
                                            order.add("told");
                                            lock.unlock();
                                            return Behaviors.same();
                                        }),
                                        "one")
                                .tell("go");
                        context.spawn(
                                        Behaviors.receiveMessage(any -> {
                                            Thread.sleep(3_000);
                                            synchronized (monitor) {
                                                order.add("wakes");
                                                monitor.notifyAll();
                                            }
                                            Thread.sleep(3_000);
                                            lock.lock();
                                            order.add("tells");
                                            condition[0].signal();
                                            Thread.sleep(1_000);
                                            order.add("lets go");
                                            lock.unlock();
                                            return Behaviors.same();
                                        }),
                                        "other")
                                .tell("go");
                        return Behaviors.empty();
                    }),
                    "told",
                    local());
        });
        try (SimulatedCluster cluster = plan.start()) {
            cluster.run(Duration.ofSeconds(20));
        }
        assertThat(order).containsExactly("waits", "wakes", "woke", "tells", "lets go", "told");
    }

    @Test
    void aWaitThatNoEventEndsIsRefusedAtOnceAndSpoilsNoLaterRun() {
        for (int seed = 1; seed <= 2; seed++) {
            ClusterPlan plan = SimulatedCluster.named("stuck").seed(seed).program("n1", none -> {
                ActorSystem.create(Behaviors.empty(), "stuck", local());
                new AbstractQueuedSynchronizer() {
                    @Override
                    protected boolean tryAcquire(int permits) {
                        return false;
                    }
                }.acquireInterruptibly(1);
            });
            assertThatThrownBy(() -> {
                        try (SimulatedCluster cluster = plan.start()) {
                            cluster.run(MINUTE);
                        }
                    })
                    .isInstanceOf(SimulationFailed.class)
                    .hasMessageContaining("waits for what no event of the run brings, in java.")
                    .hasMessageContaining("AbstractQueuedSynchronizer.acquireInterruptibly")
                    .hasMessageContaining("seed " + seed);
        }
        assertThat(seconds(none -> Thread.sleep(4_000))).isEqualTo(4);
    }
}
