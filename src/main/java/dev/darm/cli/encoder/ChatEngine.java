package dev.darm.cli.encoder;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** A language model in some format, with the runtime that computes it. It writes one reply at a time. */
interface ChatEngine extends Closeable {

    /**
     * The terms of one reply.
     *
     * @param tokens that it may have, 1 or more; with those of its prompt no more than the {@link #context}
     * @param temperature 0 for the likeliest token each time
     */
    record Sampling(int tokens, double temperature, long seed) {}

    /**
     * The end of a reply.
     *
     * @param tokens that were written
     * @param whole whether the model has ended it
     */
    record Ending(int tokens, boolean whole) {}

    /**
     * Messages as the model reads them.
     *
     * @param tokens that it has
     */
    record Prompt(int tokens, Reply reply) {}

    /** The reply to one prompt, yet to be written. */
    @FunctionalInterface
    interface Reply {

        /** @param goesOn is given all text so far after each token, and says whether more is wanted */
        Ending write(Sampling sampling, Predicate<String> goesOn) throws IOException;
    }

    /** The tokens of a prompt and its reply at most. */
    int context();

    /** The prompt that {@code messages} make. Safe for threads. */
    Prompt prompt(List<ChatFormat.Message> messages) throws IOException;
}
