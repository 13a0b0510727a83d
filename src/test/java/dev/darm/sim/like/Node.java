package dev.darm.sim.like;

import akka.Done;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.Cluster;
import akka.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * One of the two nodes, real or simulated: both kinds are made by the same code and of the same settings.
 *
 * @param far the address of the far node
 * @param sparePort a port of the far node's host at which nobody listens at first
 */
record Node(ActorSystem system, Address far, int sparePort) {

    /** The longest wait for anything. It is over only where a program fails. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    static final String CLUSTER = "like";

    /** Time-outs are too long for an overloaded machine to reach; the intervals of what is tried again are short. */
    private static final String SETTINGS = """
            akka {
              loglevel = OFF
              stdout-loglevel = OFF
              logger-startup-timeout = 10m
              java-flight-recorder.enabled = off
              actor {
                creation-timeout = 10m
                allow-java-serialization = on
                warn-about-java-serializer-usage = off
              }
              coordinated-shutdown {
                default-phase-timeout = 10m
                run-by-actor-system-terminate = off
                run-by-jvm-shutdown-hook = off
              }
              io.tcp.register-timeout = 10m
              remote.watch-failure-detector.acceptable-heartbeat-pause = 10m
              remote.artery {
                canonical { hostname = "127.0.0.1", port = 0 }
                bind.bind-timeout = 10m
                advanced { handshake-timeout = 10m, tcp.connection-timeout = 10m, maximum-frame-size = 64 KiB }
                # Artery gives up after some failures to connect: longer pauses leave a late system more time
                advanced.outbound-restart-backoff = 3s
              }
              cluster {
                jmx.enabled = off
                failure-detector.acceptable-heartbeat-pause = 10m
                gossip-interval = 250ms
                leader-actions-interval = 250ms
                retry-unsuccessful-join-after = 2s
                sharding { retry-interval = 500ms, passivation.strategy = none }
              }
              stream.materializer {
                creation-timeout = 10m
                subscription-timeout.timeout = 10m
                stream-ref { subscription-timeout = 10m, final-termination-signal-deadline = 10m }
              }
              persistence {
                journal.plugin = akka.persistence.journal.inmem
                journal-plugin-fallback { recovery-event-timeout = 10m, circuit-breaker.call-timeout = 10m }
                snapshot-store-plugin-fallback.circuit-breaker.call-timeout = 10m
              }
            }
            """;

    /** An actor system with {@code settings} over the common ones, and without DARM's {@code application.conf}. */
    static ActorSystem newSystem(String name, String settings) {
        return ActorSystem.create(
                name,
                ConfigFactory.parseString(settings)
                        .withFallback(
                                ConfigFactory.parseString(SETTINGS + ActorPrograms.SETTINGS + HttpPrograms.SETTINGS))
                        .withFallback(PersistenceTestKitSnapshotPlugin.config()));
    }

    static ActorSystem newMember(String role) {
        return newSystem(CLUSTER, "akka.actor.provider = cluster, akka.cluster.roles = [" + role + "]");
    }

    static <T> T await(CompletionStage<T> stage) throws InterruptedException, ExecutionException, TimeoutException {
        return stage.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    static void end(ActorSystem system) throws InterruptedException, ExecutionException, TimeoutException {
        system.terminate();
        await(system.getWhenTerminated());
    }

    /** The part of the far node. */
    void serve(List<Program> programs) {
        for (Program program : programs) program.far().accept(this);
        Cluster.get(system).join(far);
    }

    /** The part of the near node: gives the results by the names of their programs. */
    Map<String, String> run(List<Program> programs) throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture<Done> up = new CompletableFuture<>();
        Cluster.get(system).registerOnMemberUp(() -> up.complete(Done.done()));
        Cluster.get(system).join(far);
        await(up);

        ExecutorService threads = Executors.newFixedThreadPool(programs.size());
        try {
            Map<String, Future<String>> running = new TreeMap<>();
            for (Program program : programs) running.put(program.name(), threads.submit(() -> program.result(this)));
            Map<String, String> results = new TreeMap<>();
            for (var one : running.entrySet())
                results.put(one.getKey(), one.getValue().get());
            return results;
        } finally {
            threads.shutdown();
        }
    }

    Probe probe() {
        return new Probe(system);
    }

    ActorRef spawn(String name, Reaction reaction) {
        return system.actorOf(Reaction.props(reaction), name);
    }

    /** The actor of this name on the far node. */
    ActorRef find(String name) throws InterruptedException, ExecutionException, TimeoutException {
        return await(system.actorSelection(far + "/user/" + name).resolveOne(PATIENCE));
    }

    String farHost() {
        return far.getHost().orElseThrow();
    }
}
