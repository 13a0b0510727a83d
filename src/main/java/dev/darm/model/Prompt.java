package dev.darm.model;

import java.nio.charset.StandardCharsets;

/**
 * A question to a model.
 *
 * @param system how to behave; may be empty
 * @param text what to complete
 * @param sample 0 for the likeliest completion; any other number is the seed of one that is drawn, so that agents with one prompt differ
 */
public record Prompt(String system, String text, int sample) {

    /** Tokens that a server's template may put around the two texts. */
    private static final int TEMPLATE = 64;

    private static final int BYTES_A_TOKEN = 4;

    public Prompt(String system, String text) {
        this(system, text, 0);
    }

    /** The most tokens that it can be: no usual tokenizer makes more than one of a byte. */
    long mostTokens() {
        return TEMPLATE + (long) (system + text).getBytes(StandardCharsets.UTF_8).length;
    }

    /** About as many tokens as English has. */
    long usualTokens() {
        return mostTokens() / BYTES_A_TOKEN;
    }
}
