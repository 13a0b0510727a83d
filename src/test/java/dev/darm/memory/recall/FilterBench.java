package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.recall.PointInTime.Kind;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** What a filter adds to a search, without a sentence encoder: {@code <claims>…}. */
final class FilterBench {

    private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");
    private static final int QUESTIONS = 15;

    private FilterBench() {}

    public static void main(String[] args) throws IOException {
        System.out.println("claims\tno filter\tas of now\tas of half\tas of a 1000th\tone document (median, ms)");
        for (String size : args) {
            int claims = Integer.parseInt(size);
            try (Bench bench = new Bench()) {
                for (int i = 0; i < claims; i++) bench.learn(entry(i));
                System.out.print(claims);
                for (MemoryFilter filter : List.of(
                        MemoryFilter.NONE, asOf(claims), asOf(claims / 2), asOf(claims / 1000), within("house/7.md")))
                    System.out.printf("\t%.1f", median(bench, filter));
                System.out.println();
            }
        }
    }

    private static LongTermEntry entry(int number) {
        String text = "The lamp L%d hangs in room R%d and draws %d watts.".formatted(number, number % 997, number % 90);
        String uri = "house/" + number / 10 + ".md";
        return new LongTermEntry(
                Hash.of(text),
                Claim.of(text),
                List.of(new SourceRef(uri, number % 10 + 1, Hash.of(uri))),
                "",
                0.9,
                0.5,
                7,
                Standing.HELD,
                FIRST.plus(Duration.ofMinutes(number)));
    }

    private static MemoryFilter asOf(int minutes) {
        return filter(
                Optional.empty(),
                Optional.of(new PointInTime(Kind.AS_OF, FIRST.plus(Duration.ofMinutes(minutes)), ZoneOffset.UTC)));
    }

    private static MemoryFilter within(String document) {
        return filter(Optional.of(new SourceScope(document)), Optional.empty());
    }

    private static MemoryFilter filter(Optional<SourceScope> source, Optional<PointInTime> past) {
        return new MemoryFilter(
                source, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), past, Optional.empty());
    }

    /** All claims have the words of the question, which is the dearest case. */
    private static double median(Bench bench, MemoryFilter filter) throws IOException {
        double[] times = new double[QUESTIONS];
        for (int i = 0; i < QUESTIONS; i++) {
            long begun = System.nanoTime();
            bench.look("Which lamp draws many watts?", filter);
            times[i] = (System.nanoTime() - begun) / 1e6;
        }
        Arrays.sort(times);
        return times[QUESTIONS / 2];
    }
}
