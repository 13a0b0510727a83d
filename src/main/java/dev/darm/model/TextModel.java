package dev.darm.model;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** A model that completes text. Implementations hold no conversation: every call stands alone. */
public interface TextModel {

    /** Completes {@code prompt}; fails with {@link ModelFailed} (and nothing else) when there is no usable completion. */
    CompletionStage<Completion> generate(Prompt prompt);

    /**
     * The same where there may be several models: a larger one is asked when {@code good} refuses what a smaller one wrote.
     *
     * @param question the part of the prompt that tells how hard it is
     */
    default CompletionStage<Completion> generate(Prompt prompt, String question, Predicate<Completion> good) {
        return generate(prompt);
    }

    /** The names of the models behind it, the smallest first; none where it is only one. */
    default List<String> names() {
        return List.of();
    }

    /** The same, but that the model of one of the {@link #names} is asked first, if it is there and may be asked. */
    default TextModel beginningWith(String name) {
        return this;
    }

    /** The same for one question, on these terms; the time of their budget runs from now. */
    default TextModel on(ModelTerms terms) {
        return this;
    }

    /** Somebody says that the completion of {@code model} on {@code question} was wrong, though it was let through. */
    default void wasWrong(String model, String question) {}

    /** A question has come, for which {@link #isThere} will be asked shortly. */
    default void prepare() {}

    /** Whether there is a model to ask now, for which there is electricity. */
    default boolean isThere() {
        return true;
    }
}
