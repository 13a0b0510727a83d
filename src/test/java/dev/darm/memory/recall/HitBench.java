package dev.darm.memory.recall;

import dev.darm.bench.IndexRivals;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.CorpusStatistics;
import dev.darm.memory.encoding.NgramEncoder;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** The time of a hit in the cache that nodes use, beside JVector and Lucene, with 10,000 entries of 384 dimensions and a question taught of each. Questions are encoded before. */
final class HitBench {

    private static final int ENTRIES = 10_000;
    private static final int WRITES = 1_000;
    private static final NgramEncoder ENCODER = new NgramEncoder(384, CorpusStatistics.PRIOR);

    private HitBench() {}

    private static String name(int number) {
        StringBuilder name = new StringBuilder("Or");
        for (int place = 0, rest = number; place < 4; place++, rest /= 15)
            name.append("bdfgklmnprstvzx".charAt(rest % 15)).append('a');
        return name.append('k').toString();
    }

    private static Embedding vector(String text) {
        return ENCODER.embed(text).toCompletableFuture().join();
    }

    private static LongTermEntry entry(String text) {
        return new LongTermEntry(
                Hash.of(text),
                Claim.of(text),
                List.of(new SourceRef("a.md", 1, Hash.ZERO)),
                "",
                0.9,
                0.6,
                7,
                LongTermEntry.Standing.HELD,
                Instant.EPOCH);
    }

    /** One entry, the question that was taught of it, and another in other words. */
    private record Item(
            LongTermEntry entry, Embedding own, Question taught, Embedding asked, Question other, Embedding reworded) {

        static Item of(int i) {
            LongTermEntry entry = HitBench.entry(name(i) + " listens on port " + (1_000 + i) + ".");
            String taught = "Which port does " + name(i) + " listen on?";
            String other = "On what port does " + name(i) + " listen?";
            return new Item(
                    entry,
                    vector(entry.claim().text()),
                    Question.of(taught),
                    vector(taught),
                    Question.of(other),
                    vector(other));
        }
    }

    /** Does something with the item of that number; false where a hit was not found. */
    private interface Step {
        boolean run(int item) throws IOException;
    }

    public static void main(String[] arguments) throws IOException {
        List<Item> items =
                IntStream.range(0, ENTRIES + WRITES).mapToObj(Item::of).toList();
        List<Probe> probes =
                items.stream().map(item -> Probe.of(List.of(item.reworded))).toList();
        RapidRetrievalCache cache = new RapidRetrievalCache(Bench.settings(""));
        Step put = i -> {
            Item item = items.get(i);
            cache.index(item.entry, item.own, Instant.EPOCH);
            return cache.teach(item.taught, item.asked, item.entry.commitment());
        };
        for (int i = 0; i < ENTRIES; i++) put.run(i);
        time(
                "the cache, a question that was taught",
                i -> isOf(cache.verbatim(items.get(i).taught.text(), Instant.EPOCH), items.get(i)));
        Step ask = i -> isOf(cache.nearest(items.get(i).other, probes.get(i), Instant.EPOCH), items.get(i));
        time("the cache, one in other words", ask);
        mix("the cache", ask, i -> {
            cache.remove(items.get(i).entry.commitment());
            return put.run(ENTRIES + i);
        });
        for (String name : List.of("jvector", "lucene")) rival(name, items);
    }

    /** It holds the vectors of the taught questions, and is asked those of the others. */
    private static void rival(String name, List<Item> items) throws IOException {
        List<float[]> taught = items.stream().map(item -> item.asked.vector()).toList();
        List<float[]> others =
                items.stream().map(item -> item.reworded.vector()).toList();
        IndexRivals.Rival index = IndexRivals.make(name, taught);
        for (int i = 0; i < ENTRIES; i++) index.add(i, taught.get(i));
        Step ask = i -> index.hit(others.get(i), 0.85) == i;
        time(name + ", one in other words", ask);
        mix(name, ask, i -> {
            index.remove(i);
            index.add(ENTRIES + i, taught.get(ENTRIES + i));
            return true;
        });
    }

    private static boolean isOf(Optional<RapidRetrievalCache.Match> match, Item item) {
        return match.isPresent() && match.get().entry().equals(item.entry);
    }

    private static void time(String what, Step ask) throws IOException {
        double[] micros = new double[ENTRIES];
        int right = 0;
        for (int round = 0; round < 3; round++) {
            right = 0;
            for (int at = 0; at < ENTRIES; at++) {
                long from = System.nanoTime();
                if (ask.run(at * 7_919 % ENTRIES)) right++;
                micros[at] = (System.nanoTime() - from) / 1e3;
            }
        }
        Arrays.sort(micros);
        System.out.printf(
                Locale.ROOT,
                "%s: p50 %.1f µs, p99 %.1f µs; %d of %d found%n",
                what,
                micros[ENTRIES / 2],
                micros[ENTRIES * 99 / 100],
                right,
                ENTRIES);
    }

    /** Each tenth step puts a new entry in the place of the oldest. */
    private static void mix(String what, Step ask, Step replace) throws IOException {
        int right = 0;
        long from = System.nanoTime();
        for (int at = 0; at < 10 * WRITES; at++)
            if (at % 10 == 0) replace.run(at / 10);
            else if (ask.run(WRITES + at * 7_919 % (ENTRIES - WRITES))) right++;
        System.out.printf(
                Locale.ROOT,
                "%s with 10 %% writes: %,.0f steps a second; %d of %d found%n",
                what,
                10 * WRITES * 1e9 / (System.nanoTime() - from),
                right,
                9 * WRITES);
    }
}
