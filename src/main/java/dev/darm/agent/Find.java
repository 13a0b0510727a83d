package dev.darm.agent;

import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A claim that has to do with a text.
 *
 * @param score how much it has to do with the text, 0 to 1
 */
public record Find(Candidate claim, double score) {

    /** The weight of what only agents say, beside documents. Chosen. */
    private static final double TOLD = 0.85;

    /** The least share of the best score that a document's claim has to have to stand among words of agents. Chosen. */
    private static final double BESIDE_WORDS = 0.5;

    /** A lower score means that a claim has nothing to do with the text. */
    private static final double LEAST = 0.01;

    /** At most {@code most} of what was found for {@code text}, the best first. */
    public static List<Find> of(String text, Found.Context found, int most) {
        List<Candidate> candidates = found.candidates();
        double[] scores = new Relevance(text, found).scores(most);
        List<Find> finds = new ArrayList<>();
        for (int i = 0; i < scores.length; i++)
            finds.add(new Find(candidates.get(i), (candidates.get(i).told() ? TOLD : 1) * scores[i]));
        List<Find> best = finds.stream()
                .filter(find -> find.score() >= LEAST)
                .sorted(Comparator.comparing((Find find) -> find.claim().standing() == Standing.QUARANTINED)
                        .thenComparing(Comparator.comparingDouble(Find::score).reversed()))
                .toList();
        if (best.size() <= most) return best;
        return withDocument(Clues.wereRead(candidates) ? best : withBestByWords(best, most), most);
    }

    /** Keeps the best by words among the first {@code most}, before the last: a sentence encoder hardly tells two names apart. */
    private static List<Find> withBestByWords(List<Find> best, int most) {
        int place = 0;
        for (int i = 1; i < best.size(); i++)
            if (best.get(i).claim().standing() != Standing.QUARANTINED
                    && best.get(i).claim().lexical() > best.get(place).claim().lexical()) place = i;
        int latest = most - 2;
        if (latest < 1 || place <= latest) return best;
        List<Find> all = new ArrayList<>(best);
        all.add(latest, new Find(all.remove(place).claim(), best.get(latest).score()));
        return all;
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
}
