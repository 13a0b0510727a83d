package dev.darm.memory.knowledge;

import com.typesafe.config.ConfigFactory;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry.Standing;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;

/** The price of the graph of things, which a node makes only when it is asked for it (decision 0038): time, heap, and a count of its laws. */
final class TraversalBench {

    private TraversalBench() {}

    public static void main(String[] arguments) {
        for (int claims : List.of(1_000, 10_000, 100_000)) measure(claims);
        System.exit(0);
    }

    private static void measure(int claims) {
        KnowledgeGraph graph = new KnowledgeGraph(
                KnowledgeSettings.of(ConfigFactory.defaultReference().getConfig("darm")));
        List<String> verbs = List.of("feeds", "watches", "backs up", "reports to");
        for (int at = 0; at < claims; at++) {
            String said = "Station A%d %s Relay B%d.".formatted(at / 2, verbs.get(at % verbs.size()), at / 3);
            graph.learn(KnowledgeGraphTest.entry(Claim.of(said), 0.9, Standing.HELD));
        }
        long before = heap();
        long began = System.nanoTime();
        Traversal traversal = graph.traversal();
        long made = System.nanoTime();
        traversal.laws();
        long counted = System.nanoTime();
        System.out.printf(
                Locale.ROOT,
                "%,d claims: made in %.0f ms, laws counted in %.0f ms, %.1f MB; %s%n",
                claims,
                (made - began) / 1e6,
                (counted - made) / 1e6,
                (heap() - before) / 1e6,
                graph.counts());
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
