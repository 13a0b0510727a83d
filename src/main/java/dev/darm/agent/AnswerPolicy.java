package dev.darm.agent;

import java.util.List;

/** The chooser at the forks on a question's way, which hears what came of each answer. Safe for threads. */
public interface AnswerPolicy {

    /** Takes the usual way everywhere, and learns nothing. */
    AnswerPolicy USUAL = new AnswerPolicy() {};

    /** The places where an agent can go two ways. */
    enum Fork {
        /** The cache has an answer. */
        CACHED("take", "search"),
        /** Memory has found claims, and a language model is there. */
        FOUND("write", "quote");

        public final String usual;
        public final String other;

        Fork(String usual, String other) {
            this.usual = usual;
            this.other = other;
        }
    }

    /** @param answer the id that it will have */
    default boolean goesUsualWay(String answer, String question, Fork fork) {
        return true;
    }

    /**
     * Chooses how a model is to write an answer. Asked again for the same answer it chooses the same.
     *
     * @param ways two or more prompts, or prompts with a model or an adapter that is served as one; the usual way first
     * @return one of them
     */
    default String writer(String answer, String question, List<String> ways) {
        return ways.getFirst();
    }

    /** A part of R_memory, before the answer is given or after. */
    default void earned(String answer, double reward) {}

    /** @param answer with its calibrated confidence */
    default void given(Answer answer) {}

    /** The same for the answer of a team, with the share of its agents that gave it as its confidence. */
    default void given(String answer, Conclusion conclusion, double confidence) {}

    /** The first thumb on an answer. */
    default void judged(String answer, boolean right) {}

    /** The reward of one of the latest answers, as far as it is known; 0 for any other. */
    default double rewardOf(String answer) {
        return 0;
    }

    /** The states that it has seen. */
    default int states() {
        return 0;
    }
}
