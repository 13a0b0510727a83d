package dev.darm.memory.recall;

import dev.darm.codec.Hash;

/**
 * Somebody's word that a claim is no good answer to a question, or is one after all. Those given at this node are published on the actor system's event
 * stream.
 *
 * @param question the same for all wordings with the same terms in the same order, which ask for the same kind of answer
 */
public record Thumb(Hash question, Hash claim, boolean good) {

    /** The latest so many count. */
    public static final int MOST = 2_000;

    static Hash of(String text) {
        Question question = Question.of(text);
        return Hash.of(
                question.terms().isEmpty()
                        ? question.normalised()
                        : question.asks() + " " + question.terms() + " " + question.turns());
    }
}
