package dev.darm.memory.recall;

import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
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
        record Scored<T>(T one, double words, double cosine) {}
        List<Scored<T>> all = found.stream()
                .map(one -> new Scored<>(one, lexical.applyAsDouble(one), meaning.applyAsDouble(one)))
                .toList();
        List<Scored<T>> byWords = all.stream()
                .filter(scored -> scored.words() > 0)
                .sorted(Comparator.comparingDouble(scored -> -scored.words()))
                .limit(BY_WORDS)
                .toList();
        double mostWords = byWords.isEmpty() ? 1 : byWords.getFirst().words();
        double nearest = all.stream().mapToDouble(Scored::cosine).max().orElse(0);
        Stream<Scored<T>> others = all.stream()
                .filter(scored -> byWords.stream().noneMatch(first -> first == scored))
                .sorted(Comparator.comparingDouble(scored -> {
                    double share = scored.words() / mostWords;
                    return -(share + MEANING * (scored.cosine() == 0 ? share * nearest : scored.cosine()));
                }));
        return Stream.concat(byWords.stream(), others).map(Scored::one).toList();
    }
}
