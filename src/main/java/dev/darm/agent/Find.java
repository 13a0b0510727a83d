package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * A claim that has to do with a text.
 *
 * @param score how much it has to do with the text, 0 to 1
 */
public record Find(Candidate claim, double score) {

    // The likeness counts 1. The weights were chosen on long conversations: of the messages that hold an answer,
    // these put the most among the first five and ten.
    private static final double ANSWERS = 0.1;

    /** The weight of what a reranker says, in the place of the one above where it read. */
    private static final double READING = 1.3;

    /** How likely a claim is taken to answer that the reranker left out. */
    private static final double UNREAD = 0.1;

    /** The candidates that {@link Ranker} looks at, unless more are wanted. Chosen on long conversations. */
    private static final int RANKED = 20;

    private static final double TITLE = 0.5;

    /** The weights of the claims before, the nearest first, and those behind: an answer follows its question. */
    private static final double[] BEFORE = {0.35, 0.2};

    private static final double[] BEHIND = {0.2, 0.1};

    /** Lines at most to such a claim. */
    private static final int NEAR = 4;

    /** The weight of what only agents say, beside documents. Chosen. */
    private static final double TOLD = 0.85;

    /** The least share of the best score that a document's claim has to have to stand among words of agents. Chosen. */
    private static final double BESIDE_WORDS = 0.5;

    /** A lower score means that a claim has nothing to do with the text. */
    private static final double LEAST = 0.01;

    /** A sum that leaves no doubt. */
    private static final double MOST = 3;

    /** At most {@code most} of what was found for {@code text}, the best first. */
    public static List<Find> of(String text, Found.Context found, int most) {
        List<Candidate> candidates = found.candidates();
        double mostLexical = found.mostLexical();
        String lower = text.toLowerCase(Locale.ROOT);
        double[] answers = Clues.wereRead(candidates)
                ? candidates.stream()
                        .mapToDouble(one -> READING * one.likely().orElse(UNREAD))
                        .toArray()
                : byWords(text, found, most);
        double[] alone = new double[candidates.size()];
        Map<String, Map<Integer, Double>> lines = new HashMap<>();
        for (int i = 0; i < alone.length; i++) {
            Candidate claim = candidates.get(i);
            alone[i] =
                    Math.max(0, claim.likeness(mostLexical) + answers[i]) + (names(lower, claim.heading()) ? TITLE : 0);
            SourceRef source = claim.sources().getFirst();
            lines.computeIfAbsent(source.uri(), none -> new HashMap<>()).merge(source.line(), alone[i], Math::max);
        }
        List<Find> finds = new ArrayList<>();
        for (int i = 0; i < alone.length; i++) {
            Candidate claim = candidates.get(i);
            SourceRef source = claim.sources().getFirst();
            double score = (claim.told() ? TOLD : 1)
                    * (alone[i] + beside(Objects.requireNonNull(lines.get(source.uri())), source.line()));
            finds.add(new Find(claim, score / MOST));
        }
        List<Find> best = finds.stream()
                .filter(find -> find.score() >= LEAST)
                .sorted(Comparator.comparing((Find find) -> find.claim().standing() == Standing.QUARANTINED)
                        .thenComparing(Comparator.comparingDouble(Find::score).reversed()))
                .map(find -> new Find(find.claim(), Math.min(1, find.score())))
                .toList();
        return best.size() <= most ? best : withDocument(best, most);
    }

    /** The first {@code most}. Where all are words of agents, the last gives way to what a document says on it: one agent that says much hides none. */
    private static List<Find> withDocument(List<Find> best, int most) {
        List<Find> first = new ArrayList<>(best.subList(0, most));
        if (most > 1 && first.stream().allMatch(find -> find.claim().told()))
            best.stream()
                    .filter(find -> !find.claim().told()
                            && find.score() >= BESIDE_WORDS * first.getFirst().score())
                    .findFirst()
                    .ifPresent(find -> first.set(most - 1, find));
        return List.copyOf(first);
    }

    /** The score that {@link Ranker} adds to each candidate. It looks only at those that are most alike, and the others count as the worst of these. */
    private static double[] byWords(String text, Found.Context found, int most) {
        double mostLexical = found.mostLexical();
        List<Candidate> alike = found.candidates().stream()
                .sorted(Comparator.comparingDouble(one -> -one.likeness(mostLexical)))
                .limit(Math.max(most, RANKED))
                .toList();
        Map<Hash, Double> scores = new HashMap<>();
        for (Ranker.Ranked one : Ranker.shipped()
                .judge(found.question(text), alike, found.weights())
                .ranked()) scores.put(one.candidate().claim().id(), ANSWERS * one.score());
        double worst =
                scores.values().stream().mapToDouble(Double::doubleValue).min().orElse(0);
        return found.candidates().stream()
                .mapToDouble(one -> scores.getOrDefault(one.claim().id(), worst))
                .toArray();
    }

    /** Whether {@code text} names the outermost heading: the author of a message, the thing that a note is on. */
    private static boolean names(String text, String heading) {
        String title = Headings.outermost(heading).toLowerCase(Locale.ROOT);
        return !title.isBlank() && text.contains(title);
    }

    /** The part that the claims around {@code line} add; 0 where there are none. */
    private static double beside(Map<Integer, Double> lines, int line) {
        return sum(lines, line, -1, BEFORE) + sum(lines, line, 1, BEHIND);
    }

    /** The nearest lines count first. */
    private static double sum(Map<Integer, Double> lines, int line, int step, double[] weights) {
        double sum = 0;
        int place = 0;
        for (int away = 1; away <= NEAR && place < weights.length; away++) {
            Double score = lines.get(line + away * step);
            if (score != null) sum += weights[place++] * score;
        }
        return sum;
    }
}
