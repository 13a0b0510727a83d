package dev.darm.agent;

import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import java.util.List;
import java.util.Optional;

/** An outcome, and the claims by which the question led to it; none where it answers by itself, or is no answer. */
record Reached(Extraction.Outcome outcome, List<Candidate> steps) {

    /** From this probability on the reranker takes a word for an update. */
    private static final double UPDATE = 0.5;

    /** {@code direct} for a question that offers no {@link Bridge}: with the claim that ties the {@link Described} to the question, and no answer without one. */
    static Reached directly(String question, Found.Context found, Extraction.Outcome direct, List<Bridge> bridges) {
        Extraction.Outcome outcome = Bridge.unlessTurned(bridges, direct);
        if (!(outcome instanceof Extraction.Supported answer)) return new Reached(outcome, List.of());
        // an update need not name the thing as the word did that it replaces
        Candidate answering = answer.before()
                .filter(old -> answer.candidate().update(old).orElse(0.0) >= UPDATE)
                .orElse(answer.candidate());
        if (OtherName.isAllOf(answering, found.question(question)))
            return new Reached(answer.doubted(List.of()), List.of());
        Optional<Described> described = Described.in(answering, question, found);
        if (described.isEmpty()) return new Reached(outcome, List.of());
        return described
                .get()
                .tie(found)
                .map(tie -> new Reached(outcome, tie.equals(answering) ? List.of() : List.of(tie)))
                .orElseGet(() -> new Reached(answer.doubted(List.of()), List.of()));
    }
}
