package dev.darm.memory.recall;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The order in which memories are worth reading for a question that has a sentence vector: by a weighted sum of scores (a convex combination, Bruch, Gai and
 * Ingber 2023). Their ranks would hide that the nearest vectors lie close together, and the best words far apart.
 */
final class ScoreFusion {

    /** The weight of the cosine, beside the lexical score as a share of the highest. Chosen on the sets {@code guides-1} to {@code guides-6}, and on minutes and chats. */
    private static final double MEANING = 7;

    /** So many of the best by words go first, however far their vectors lie: a sentence encoder knows nothing of a serial number. */
    private static final int BY_WORDS = 2;

    private ScoreFusion() {}

    /**
     * {@code found}, the most promising first; of equal ones the earlier. One that was just learned has no vector yet, and counts as near as its words are good.
     *
     * @param lexical its BM25F score, 0 and above
     * @param meaning the cosine of its sentence vector, −1 to 1; 0 where it has none
     */
    static <T> List<T> of(List<T> found, ToDoubleFunction<T> lexical, ToDoubleFunction<T> meaning) {
        int size = found.size();
        double[] words = new double[size];
        double[] cosines = new double[size];
        double nearest = -1;
        for (int i = 0; i < size; i++) {
            words[i] = lexical.applyAsDouble(found.get(i));
            cosines[i] = meaning.applyAsDouble(found.get(i));
            nearest = Math.max(nearest, cosines[i]);
        }
        List<Integer> byWords = highestFirst(IntStream.range(0, size).filter(i -> words[i] > 0), words)
                .limit(BY_WORDS)
                .toList();
        double mostWords = byWords.isEmpty() ? 1 : words[byWords.getFirst()];
        double[] sums = new double[size];
        for (int i = 0; i < size; i++) {
            double share = words[i] / mostWords;
            sums[i] = share + MEANING * (cosines[i] == 0 ? share * nearest : cosines[i]);
        }
        Stream<Integer> others = highestFirst(IntStream.range(0, size).filter(i -> !byWords.contains(i)), sums);
        return Stream.concat(byWords.stream(), others).map(found::get).toList();
    }

    private static Stream<Integer> highestFirst(IntStream places, double[] scores) {
        return places.boxed().sorted((one, other) -> Double.compare(scores[other], scores[one]));
    }
}
