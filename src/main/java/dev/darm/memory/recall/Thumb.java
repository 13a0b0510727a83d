package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.encoding.LatestReadings;
import java.util.regex.Pattern;

/**
 * Somebody's word that a claim is no good answer to a question, or is one after all. Those given at this node are published on the actor system's event
 * stream.
 *
 * @param question the same for wordings that differ in greetings, a few small words, apostrophes and capitals only
 */
public record Thumb(Hash question, Hash claim, boolean good) {

    /** On so many claims and questions thumbs are kept, the latest. */
    public static final int MOST = 10_000;

    private static final Pattern IDLE = Pattern.compile("\\b(?:the|that|my|our|please) ");

    /** One question is looked up before its search, after it, and before a cache learns its answer. */
    private static final LatestReadings<String, Hash> LATEST = new LatestReadings<>(16, Thumb::anew);

    static Hash of(String text) {
        return LATEST.of(text);
    }

    private static Hash anew(String text) {
        return Hash.of(IDLE.matcher(Question.normalise(Question.spelt(text))).replaceAll(""));
    }
}
