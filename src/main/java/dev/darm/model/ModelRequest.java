package dev.darm.model;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A prompt with all that the {@link Router} goes by.
 *
 * @param question the part of the prompt that tells how hard it is
 * @param difficulty 0 to 1 as whoever asks judges it; {@link #USUAL} where they do not
 * @param least the smallest model that may answer
 * @param maxTokens of the completion
 * @param purse that pays, whose time is the deadline
 * @param good the gate: what it refuses goes on to a dearer model
 * @param trial whether it is part of a measurement, in which the router must stay the same: it then neither learns nor explores
 * @param answer gives the answer within a completion, in a form in which two that say the same are equal, or nothing where that has none. Where there is such a function
 *     the router may ask for a {@linkplain RouterCore.SecondOpinion second opinion}
 */
public record ModelRequest(
        Prompt prompt,
        String question,
        double difficulty,
        Grade least,
        int maxTokens,
        Purse purse,
        Predicate<Completion> good,
        boolean trial,
        Optional<Function<Completion, Optional<?>>> answer) {

    public static final double USUAL = 0.5;

    public ModelRequest {
        if (!(difficulty >= 0 && difficulty <= 1))
            throw new IllegalArgumentException("a difficulty is 0 to 1, not " + difficulty);
    }

    /** One whose answers cannot be compared. */
    public ModelRequest(
            Prompt prompt,
            String question,
            double difficulty,
            Grade least,
            int maxTokens,
            Purse purse,
            Predicate<Completion> good,
            boolean trial) {
        this(prompt, question, difficulty, least, maxTokens, purse, good, trial, Optional.empty());
    }

    /** The same with an {@link #answer}. */
    public ModelRequest comparedBy(Function<Completion, Optional<?>> its) {
        return new ModelRequest(prompt, question, difficulty, least, maxTokens, purse, good, trial, Optional.of(its));
    }

    /** The same as a {@link #trial}. */
    ModelRequest onTrial() {
        return new ModelRequest(prompt, question, difficulty, least, maxTokens, purse, good, true, answer);
    }
}
