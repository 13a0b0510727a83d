package dev.darm.agent;

import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A claim that has to do with a text.
 *
 * @param score how much it has to do with the text, 0 to 1
 * @param against what {@linkplain Dissent#disputes disputes} it with as much weight or more, among the best that were found
 * @param outdatedBy the find that has taken its place, where {@link Outdating} has looked
 */
public record Find(Candidate claim, double score, Optional<Candidate> against, Optional<Candidate> outdatedBy) {

    /** So many of the best are held against each other. */
    private static final int COMPARED = 10;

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
            finds.add(new Find(candidates.get(i), scores[i], Optional.empty(), Optional.empty()));
        List<Find> best = finds.stream()
                .filter(find -> find.score() >= LEAST)
                .sorted(Comparator.comparing((Find find) -> find.claim().standing() == Standing.QUARANTINED)
                        .thenComparing(Comparator.comparingDouble(Find::score).reversed()))
                .toList();
        return (best.size() <= most ? best : withDocument(best, most))
                .stream().map(find -> find.beside(best)).toList();
    }

    private Find beside(List<Find> best) {
        return new Find(
                claim,
                score,
                best.stream()
                        .limit(COMPARED)
                        .map(Find::claim)
                        .filter(other -> Dissent.contests(other, claim))
                        .findFirst(),
                outdatedBy);
    }

    Find givingWayTo(Optional<Candidate> newer) {
        return new Find(claim, score, against, newer);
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
