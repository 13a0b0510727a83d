package dev.darm.agent.team;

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
}
