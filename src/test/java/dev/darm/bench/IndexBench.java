package dev.darm.bench;

import dev.darm.bench.IndexRivals.Rival;
import dev.darm.memory.index.Neighbours;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Indexes of vectors side by side (DARM-ANN 3.0 §17.3): {@code bench/index.sh} says how it is called. One thread. A <em>hit</em> is a query at a cosine of 0.95 from
 * an entry; it is found when the index gives one that is as near. <em>Cold</em> queries are vectors that were kept out. <em>Hostile</em> ones aim at a tenth as many
 * near-duplicates, which are added last.
 */
public final class IndexBench {

    private static final double HIT = Double.parseDouble(System.getenv().getOrDefault("COSINE", "0.95"));

    /** A byte a coordinate, or four bits, are off by so much. */
    private static final double NEAR_ENOUGH = HIT - 0.02;

    private static final List<GarbageCollectorMXBean> COLLECTORS = ManagementFactory.getGarbageCollectorMXBeans();
    private static final int COLD = 200;
    private static final int HITS = 10_000;
    private static final long PATIENCE_NANOS = 1_500_000_000L;

    /** Times in microseconds. */
    record Figures(
            String name,
            double write,
            double bytes,
            double hitRecall,
            double hit,
            double hit99,
            double first,
            double ten,
            double cold,
            double mixed,
            double mixedRecall,
            double hostile) {}

    private interface Step {
        boolean run(int number) throws IOException;
    }

    private record Timed(double share, double median, double p99, double perSecond) {}

    private final List<float[]> base = new ArrayList<>();

    /** Kept, for what a library lets go of late would count against the next. */
    private final List<Rival> measured = new ArrayList<>();

    private final List<String> longestWrites = new ArrayList<>();

    private final List<float[]> given;
    private final List<float[]> cold;
    private final List<List<Integer>> truth;
    private final List<float[]> hits;

    private IndexBench(List<float[]> all, int entries) {
        List<float[]> mixed = new ArrayList<>(all);
        Collections.shuffle(mixed, new Random(1));
        cold = mixed.subList(0, COLD);
        given = mixed.subList(COLD, mixed.size());
        Neighbours more = new Neighbours(given, 1);
        base.addAll(given.subList(0, Math.min(entries, given.size())));
        while (base.size() < entries) base.add(more.another());
        Collections.shuffle(base, new Random(2));
        truth = cold.stream()
                .map(query -> IndexRivals.best(IntStream.range(0, entries), query, base, 10))
                .toList();
        hits = IntStream.range(0, HITS)
                .mapToObj(at -> more.near(base.get((int) (at * 7_919L % entries)), HIT))
                .toList();
    }

    /** Arguments: the report to write, the entries, the names of the indexes with commas, and perhaps a file of floats and its dimensions. */
    public static void main(String[] arguments) throws IOException {
        int entries = Integer.parseInt(arguments[1]);
        List<float[]> all = arguments.length > 3
                ? Neighbours.read(Path.of(arguments[3]), Integer.parseInt(arguments[4]))
                : Neighbours.madeUp(5_000, 384);
        IndexBench bench = new IndexBench(all, entries);
        String title = String.format(
                Locale.ROOT,
                "%,d entries of %d dimensions, from %,d %s vectors",
                entries,
                all.getFirst().length,
                bench.given.size(),
                arguments.length > 3 ? "given" : "made-up");
        System.out.println("\n" + title + "; times in µs\n");
        System.out.println(
                "| index | write | bytes an entry | hits found | hit, p50 (p99) | cold: recall@1, @10 | cold, p50 | with 10 % writes: a second (hits found) | hostile, p50 |\n|---|---|---|---|---|---|---|---|---|");
        List<Figures> figures = new ArrayList<>();
        for (String name : arguments[2].split(",", -1)) {
            Figures one = bench.measure(name);
            figures.add(one);
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,.0f | %,.0f | %.4f | %,.0f (%,.0f) | %.2f, %.2f | %,.0f | %,.0f (%.3f) | %,.0f |%n",
                    name,
                    one.write,
                    one.bytes,
                    one.hitRecall,
                    one.hit,
                    one.hit99,
                    one.first,
                    one.ten,
                    one.cold,
                    one.mixed,
                    one.mixedRecall,
                    one.hostile);
        }
        System.out.println("\nThe longest write in ms, without collections of the heap: "
                + String.join(", ", bench.longestWrites));
        Files.writeString(Path.of(arguments[0]), IndexPlots.page(title, figures));
    }

    private Figures measure(String name) throws IOException {
        long empty = heap();
        long began = System.nanoTime();
        Rival index = IndexRivals.make(name, base);
        measured.add(index);
        long longest = 0;
        for (int key = 0; key < base.size(); key++) {
            long from = System.nanoTime() - collecting();
            index.add(key, base.get(key));
            longest = Math.max(longest, System.nanoTime() - collecting() - from);
        }
        longestWrites.add(String.format(Locale.ROOT, "%s %.1f", name, longest / 1e6));
        double write = (System.nanoTime() - began) / 1e3 / base.size();
        double bytes = (heap() - empty) / (double) base.size();

        Step ask = at -> isNear(index.hit(hits.get(at % HITS), NEAR_ENOUGH), hits.get(at % HITS), base);
        timed(5 * HITS, ask);
        Timed hit = timed(HITS, ask);
        int first = 0;
        long ten = 0;
        for (int at = 0; at < COLD; at++) {
            List<Integer> found = index.top(cold.get(at), 10);
            if (found.contains(truth.get(at).getFirst())) first++;
            ten += found.stream().filter(truth.get(at)::contains).count();
        }
        Timed coldTime = timed(COLD, at -> index.top(cold.get(at), 10).isEmpty());

        List<float[]> all = new ArrayList<>(base);
        Timed mixed = churn(index, all);
        Neighbours more = new Neighbours(given, 3);
        for (int left = Math.min(1_000, base.size() / 10); left > 0; left--) {
            all.add(more.near(cold.getFirst(), 0.999));
            index.add(all.size() - 1, all.getLast());
        }
        List<float[]> hostile = Stream.generate(() -> more.near(cold.getFirst(), 0.9))
                .limit(COLD)
                .toList();
        Timed attacked = timed(COLD, at -> index.hit(hostile.get(at), NEAR_ENOUGH) < 0);
        return new Figures(
                name,
                write,
                bytes,
                hit.share,
                hit.median,
                hit.p99,
                first / (double) COLD,
                ten / 10.0 / COLD,
                coldTime.median,
                mixed.perSecond,
                mixed.share,
                attacked.median);
    }

    /** Each tenth step takes the oldest entry out and a new one in; the others ask for one that is there. */
    private Timed churn(Rival index, List<float[]> all) throws IOException {
        Neighbours more = new Neighbours(given, 2);
        int steps = Math.min(2 * HITS, 5 * base.size());
        int half = base.size() / 2;
        List<float[]> vectors = IntStream.range(0, steps)
                .mapToObj(at -> at % 10 == 0 ? more.another() : more.near(base.get(half + at % half), HIT))
                .toList();
        return timed(steps, at -> {
            if (at % 10 != 0) return isNear(index.hit(vectors.get(at), NEAR_ENOUGH), vectors.get(at), all);
            index.remove(at / 10);
            all.add(vectors.get(at));
            index.add(all.size() - 1, all.getLast());
            return true;
        });
    }

    private static boolean isNear(int key, float[] query, List<float[]> vectors) {
        return key >= 0 && org.apache.lucene.util.VectorUtil.dotProduct(query, vectors.get(key)) >= NEAR_ENOUGH - 0.01;
    }

    /** Up to {@code most} steps, fewer where they are slow. */
    private static Timed timed(int most, Step step) throws IOException {
        long[] nanos = new long[most];
        long sum = 0;
        int done = 0;
        int good = 0;
        for (; done < most && (sum < PATIENCE_NANOS || done < COLD); done++) {
            long began = System.nanoTime();
            if (step.run(done)) good++;
            nanos[done] = System.nanoTime() - began;
            sum += nanos[done];
        }
        Arrays.sort(nanos, 0, done);
        return new Timed(good / (double) done, nanos[done / 2] / 1e3, nanos[done * 99 / 100] / 1e3, done * 1e9 / sum);
    }

    /** The nanoseconds that collections of the heap have taken so far. */
    private static long collecting() {
        long millis = 0;
        for (var collector : COLLECTORS) millis += collector.getCollectionTime();
        return millis * 1_000_000;
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
