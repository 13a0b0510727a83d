package dev.darm.bench;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.ORSet;
import akka.cluster.ddata.ORSetKey;
import akka.cluster.ddata.SelfUniqueAddress;
import akka.cluster.ddata.typed.javadsl.DistributedData;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.typed.Cluster;
import com.typesafe.config.ConfigFactory;
import dev.darm.sim.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs three nodes of an Akka cluster that have nothing of DARM: each adds a word a second to a set in Distributed Data.
 * {@code minute} is one virtual minute in a new JVM, {@code warm} ten minutes over and over, {@code real} a minute of three
 * ordinary actor systems on this machine. {@code bare} is the floor below DARM's own scenarios: as many nodes for as long, in
 * which Akka's cluster, receptionist and Distributed Data run and nothing else does.
 */
final class SimClusterBench {

    private static final Key<ORSet<String>> WORDS = ORSetKey.create("words");
    private static final int NODES = 3;
    private static final long TICK = 0;
    private static final long ANSWER = 1;
    private static final int ROUNDS = 8;
    private static final int WORDS_KEPT = 50;
    private static final int PORT = 25_900;

    private SimClusterBench() {}

    /** @param args the name of what to run */
    public static void main(String[] args) throws InterruptedException {
        long from = System.nanoTime();
        switch (args[0]) {
            case "minute" -> {
                simulate(1, Duration.ofMinutes(1));
                print("one virtual minute in a new JVM", from);
            }
            case "warm" -> {
                List<Double> rates = new ArrayList<>();
                for (int round = 0; round < ROUNDS; round++) {
                    long before = CpuTime.now();
                    simulate(round, Duration.ofMinutes(10));
                    rates.add(600e9 / (CpuTime.now() - before));
                }
                Report.line(
                        "virtual s/CPU-s, round by round",
                        Report.text(
                                "%.0f to %.0f, then %.0f",
                                rates.getFirst(),
                                rates.get(1),
                                Report.quantile(rates.subList(ROUNDS / 2, ROUNDS), 0.5)));
            }
            case "real" -> {
                runReally();
                print("a minute of three ordinary actor systems", from);
            }
            case "bare" -> {
                idle(6, Duration.ofMinutes(12));
                print("six bare nodes, twelve minutes in a new JVM", from);
            }
            case "bare-warm" -> {
                idle(7, Duration.ofMinutes(10));
                List<Double> rates = CpuTime.rates(3, 600, () -> idle(7, Duration.ofMinutes(10)));
                Report.line("seven bare nodes", Report.text("%.0f virtual s/CPU-s", Report.quantile(rates, 0.5)));
            }
            default -> throw new IllegalArgumentException("minute, warm, real, bare or bare-warm, not " + args[0]);
        }
        System.exit(0);
    }

    private static void print(String what, long from) {
        Report.line(what, Report.text("%.1f s, %.1f CPU-s", (System.nanoTime() - from) / 1e9, CpuTime.now() / 1e9));
    }

    private static void simulate(long seed, Duration time) {
        try (SimulatedCluster cluster = SimulatedCluster.named("words")
                .seed(seed)
                .nodes(NODES, node -> writer(node.name()))
                .lan()
                .start()) {
            cluster.awaitMembers(NODES, Duration.ofMinutes(1)).run(time);
        }
    }

    private static void idle(int nodes, Duration time) {
        try (SimulatedCluster cluster = SimulatedCluster.named("bare")
                .nodes(
                        nodes,
                        _ -> Behaviors.setup(context -> {
                            DistributedData.get(context.getSystem()).replicator();
                            context.getSystem().receptionist();
                            return Behaviors.ignore();
                        }))
                // as DARM's nodes have it
                .config("akka.cluster.failure-detector.monitored-by-nr-of-members = 5")
                .lan()
                .start()) {
            cluster.awaitMembers(nodes, Duration.ofMinutes(1)).run(time);
        }
    }

    private static void runReally() throws InterruptedException {
        List<ActorSystem<Long>> systems = new ArrayList<>();
        for (int i = 0; i < NODES; i++)
            systems.add(ActorSystem.create(
                    writer("n" + i),
                    "words",
                    ConfigFactory.parseString("""
                            akka.actor.provider = cluster
                            akka.loglevel = ERROR
                            akka.cluster.jmx.enabled = off
                            akka.remote.artery.canonical { hostname = 127.0.0.1, port = %d }
                            akka.cluster.seed-nodes = ["akka://words@127.0.0.1:%d"]
                            """.formatted(PORT + i, PORT))
                            .withFallback(ConfigFactory.defaultReference())));
        while (Cluster.get(systems.getLast()).state().members().size() < NODES) Thread.sleep(100);
        Thread.sleep(Duration.ofMinutes(1));
    }

    private static Behavior<Long> writer(String name) {
        return Behaviors.withTimers(timers -> Behaviors.setup(context -> DistributedData.withReplicatorMessageAdapter(
                (akka.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter<Long, ORSet<String>> replicator) -> {
                    SelfUniqueAddress here =
                            DistributedData.get(context.getSystem()).selfUniqueAddress();
                    timers.startTimerWithFixedDelay(TICK, Duration.ofSeconds(1));
                    long[] written = new long[1];
                    return Behaviors.receiveMessage(message -> {
                        if (message != TICK) return Behaviors.same();
                        String word = name + " " + written[0]++ % WORDS_KEPT;
                        replicator.askUpdate(
                                replyTo -> new Replicator.Update<>(
                                        WORDS,
                                        ORSet.empty(),
                                        Replicator.writeLocal(),
                                        replyTo,
                                        all -> all.add(here, word)),
                                answer -> ANSWER);
                        return Behaviors.same();
                    });
                })));
    }
}
