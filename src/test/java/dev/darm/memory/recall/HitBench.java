package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.CorpusStatistics;
import dev.darm.memory.encoding.NgramEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;

/** The time of a hit in the cache that nodes use, with 10,000 entries of 384 dimensions and a question taught of each. Questions are encoded before. */
final class HitBench {

    private static final int ENTRIES = 10_000;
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

    public static void main(String[] arguments) {
        RapidRetrievalCache cache = new RapidRetrievalCache(Bench.settings(""));
        List<LongTermEntry> entries = new ArrayList<>();
        List<String> taught = new ArrayList<>();
        List<Question> others = new ArrayList<>();
        List<Probe> vectors = new ArrayList<>();
        for (int i = 0; i < ENTRIES; i++) {
            LongTermEntry entry = entry(name(i) + " listens on port " + (1_000 + i) + ".");
            entries.add(entry);
            taught.add("Which port does " + name(i) + " listen on?");
            String other = "On what port does " + name(i) + " listen?";
            others.add(Question.of(other));
            vectors.add(Probe.of(List.of(vector(other))));
            cache.index(entry, vector(entry.claim().text()), Instant.EPOCH);
            cache.teach(Question.of(taught.get(i)), vector(taught.get(i)), entry.commitment());
        }
        time("a question that was taught", entries, i -> cache.verbatim(taught.get(i), Instant.EPOCH));
        time("one that is worded otherwise", entries, i -> cache.nearest(others.get(i), vectors.get(i), Instant.EPOCH));
    }

    private static void time(
            String what, List<LongTermEntry> entries, IntFunction<Optional<RapidRetrievalCache.Match>> ask) {
        double[] micros = new double[ENTRIES];
        int right = 0;
        for (int round = 0; round < 3; round++) {
            right = 0;
            for (int at = 0; at < ENTRIES; at++) {
                int i = at * 7_919 % ENTRIES;
                long from = System.nanoTime();
                Optional<RapidRetrievalCache.Match> match = ask.apply(i);
                micros[at] = (System.nanoTime() - from) / 1e3;
                if (match.map(RapidRetrievalCache.Match::entry).equals(Optional.of(entries.get(i)))) right++;
            }
        }
        Arrays.sort(micros);
        System.out.printf(
                Locale.ROOT,
                "the cache alone, %s: p50 %.1f µs, p99 %.1f µs; %d of %d found%n",
                what,
                micros[ENTRIES / 2],
                micros[ENTRIES * 99 / 100],
                right,
                ENTRIES);
    }
}
