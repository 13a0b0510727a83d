package dev.darm.model;

import java.util.OptionalDouble;

/**
 * The answer of a model.
 *
 * @param text without surrounding white space
 * @param model the name under which the server served it
 * @param promptTokens as the server counted them; 0 when it did not say
 * @param outputTokens as the server counted them; 0 when it did not say
 * @param sureness the geometric mean of the probabilities of its tokens, 0 to 1; absent where the server did not tell them
 */
public record Completion(String text, String model, int promptTokens, int outputTokens, OptionalDouble sureness) {

    /** One of which the probabilities are not known. */
    public Completion(String text, String model, int promptTokens, int outputTokens) {
        this(text, model, promptTokens, outputTokens, OptionalDouble.empty());
    }

    /** The same under another name of its model. */
    Completion by(String name) {
        return new Completion(text, name, promptTokens, outputTokens, sureness);
    }
}
