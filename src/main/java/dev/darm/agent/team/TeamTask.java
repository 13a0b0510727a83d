package dev.darm.agent.team;

import dev.darm.model.Outcome;

/**
 * A task to train or compare on.
 *
 * @param answer the right one; empty where a model is to judge
 * @param exact whether nothing but that very answer counts, as in benchmarks; else one counts as far as it has its words
 */
public record TeamTask(String task, String answer, boolean exact) {

    /** One that is judged by its words. */
    public TeamTask(String task, String answer) {
        this(task, answer, false);
    }

    /** Of {@code given}, 0 to 1. */
    public double quality(String given) {
        if (exact) return AnswerQuality.isExactly(given, answer) ? 1 : 0;
        return AnswerQuality.of(given, answer);
    }

    /** The same as the router learns it: a quality below one half is wrong. */
    Outcome outcome(String given) {
        if (given.isEmpty()) return Outcome.REFUSED;
        return quality(given) >= 0.5 ? Outcome.GOOD : Outcome.WRONG;
    }

    /** The part by which a model is chosen. */
    String question() {
        return TaskPieces.of(task, Integer.MAX_VALUE).question();
    }

    /** A sentence that tells a critic how an answer is judged. */
    String measure() {
        if (answer.isEmpty()) return "A model has judged it.";
        return exact
                ? "It must be the right answer to the letter."
                : "It is compared with the right answer word by word, and further words cost.";
    }
}
