package dev.darm.agent.team;

import dev.darm.agent.team.TeamHistory.Signal;
import dev.darm.codec.SplitMix64;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.index.Direction;
import dev.darm.memory.index.IndexKind;
import dev.darm.memory.index.VectorScan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The earlier signals of a critic by the tasks on which they arose: LSH_Query of DARM-ANN 3.0 §5.2. The hash is that of signs (Charikar 2002), by which memory finds
 * claims that are merely related; the buckets of the cache find only what is very near. One caller at a time.
 */
final class SignalIndex {

    /** Tasks whose vectors have no higher cosine have nothing to do with each other. Chosen. */
    private static final double UNRELATED = 0.2;

    /** Of the vector of a text's terms. Two texts without a common term then have a cosine of 0 ± 0.03. */
    private static final int DIMENSIONS = 1_024;

    private final TextMeanings meanings;

    /** The tasks; by whether their vectors are of meaning, or of terms. */
    private final Map<Boolean, VectorScan<String>> indexes = new LinkedHashMap<>();

    SignalIndex(TextMeanings meanings) {
        this.meanings = meanings;
    }

    /**
     * Of {@code all}, the {@code most} with a change whose tasks are most like {@code task}; of one task the newest first. They are compared by their sentence vectors,
     * or by their terms where the encoder does not answer.
     */
    CompletionStage<List<Signal>> like(String task, List<Signal> all, int most) {
        Map<String, List<Signal>> byTask = new LinkedHashMap<>();
        for (Signal signal : all.reversed())
            if (!signal.change().isEmpty())
                byTask.computeIfAbsent(signal.task(), none -> new ArrayList<>()).add(signal);
        return meanings.of(
                        Stream.concat(byTask.keySet().stream(), Stream.of(task)).toList())
                .thenApply(meaning -> {
                    Function<String, float[]> vector = meaning.<Function<String, float[]>>map(
                                    of -> text -> of.apply(text).vector())
                            .orElse(SignalIndex::ofTerms);
                    float[] asked = vector.apply(task);
                    VectorScan<String> index =
                            indexes.computeIfAbsent(meaning.isPresent(), none -> IndexKind.SIGNS.make(asked.length));
                    for (String one : byTask.keySet())
                        if (index.direction(one).isEmpty()) index.put(one, Direction.of(vector.apply(one)));
                    return index.top(asked, most, UNRELATED, byTask::containsKey).stream()
                            .flatMap(near -> Objects.requireNonNull(byTask.get(near.key())).stream())
                            .distinct()
                            .limit(most)
                            .toList();
                });
    }

    /** The sum of a random direction for each term. */
    private static float[] ofTerms(String text) {
        float[] vector = new float[DIMENSIONS];
        Terms.informative(text).stream().distinct().forEach(term -> {
            for (int d = 0; d < DIMENSIONS; d++) vector[d] += SplitMix64.at(term.hashCode(), d) < 0 ? -1 : 1;
        });
        return vector;
    }
}
