package dev.darm.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The thoughts that a model writes before its answer, where its server does not tell the two apart. They try out what the answer then rejects. */
final class Thoughts {

    /** As Qwen and DeepSeek, and as Magistral mark them; thoughts that were cut off go to the end. */
    private static final Pattern MARKED =
            Pattern.compile("(?s)<think>.*?(?:</think>|\\z)|\\[THINK].*?(?:\\[/THINK]|\\z)");

    /** Where the template of a model has opened them in the prompt. */
    private static final Pattern CLOSED = Pattern.compile("(?m)^</think>$");

    private Thoughts() {}

    /** The answer in {@code written}, which has no white space around it; empty where the model has only thought. */
    static String without(String written) {
        Matcher marked = MARKED.matcher(written);
        if (marked.lookingAt()) return written.substring(marked.end()).strip();
        Matcher closed = CLOSED.matcher(written);
        boolean opened = closed.find() && !written.substring(0, closed.start()).contains("<think>");
        return opened ? written.substring(closed.end()).strip() : written;
    }
}
