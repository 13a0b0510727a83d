package dev.darm.memory.recall;

import dev.darm.memory.encoding.Texts;
import java.util.regex.Pattern;

/** The words by which English tells that something goes wrong. Whoever asks with them wants a cause or a cure, and not to hear them again. */
public final class Trouble {

    private static final Pattern FAULT = Pattern.compile(
            "(?i)(?:error|exception|warning)s?\\b|\\b(?:fail(?:s|ed|ing|ures?)?|crash(?:es|ed|ing)?|fatal|denied|refused|invalid|illegal|unable|unexpected|unknown|unsupported"
                    + "|undefined|broken|stuck|hangs|freezes|missing|wrong|timed out|too many|fix|can ?not|could not|not (?:found|working)|no such|(?:ca|wo|could|does)n['\u2019]?t)\\b");

    private static final Pattern DENIAL = Pattern.compile("(?i)(?<!-)\\b(?:not?|never|nothing)\\b(?!-)|n['\u2019]t\\b");

    private static final Pattern ASKS_FOR_A_FACT = Pattern.compile(
            "(?i)\\W*+(?:(?:in|on|at|by|for|to|since|until) )?(?:who(?:m|se)?|when (?!i )\\w+|where|which|how (?:many|much|long|often|old|far|big|large))\\b");

    /** Without "why", which asks for a cause. */
    private static final Pattern ASKS = Pattern.compile(
            "(?i)\\W*+(?:(?:please )?(?:tell|show|give) me|list|what|how|is|are|was|were|do|does|did|can|could|may|must|should|will|would|has|have) (?!not )");

    /** Whatever else it says, it is on how things are. */
    private static final Pattern SUPPOSES = Pattern.compile(
            "(?i)\\W*+(?:what happens |what (?:is|are) the |what does .{1,60} do\\b|(?:is|are|was|were|do|does|did|can|could|may|must|will|would|has|have) )");

    /** So few words are a search, and no report: "database port". */
    private static final int KEYWORDS = 3;

    private Trouble() {}

    /** Whether {@code text} has such a word. */
    public static boolean isIn(String text) {
        return FAULT.matcher(text).find();
    }

    /** The same for a heading or a message, where "no" and "not" tell of one too. */
    public static boolean isNamedBy(String text) {
        return isIn(text) || DENIAL.matcher(text).find();
    }

    /** Whether {@code question} reports one by its words: "the pump won't start", but not "Who fixed the error?" */
    public static boolean isToldBy(Question question) {
        return mayBeToldBy(question) && isNamedBy(question.text());
    }

    /** The same, also for all that asks why or does not ask: "the screen stays white". */
    public static boolean mayBeToldBy(Question question) {
        String text = question.text();
        if (!Question.isEnglish(text) || asksForAFact(question)) return false;
        if (ASKS.matcher(text).lookingAt())
            return isIn(text) && !SUPPOSES.matcher(text).lookingAt();
        return Texts.words(text).size() > KEYWORDS || isNamedBy(text);
    }

    /** Whether it asks for a person, a time, a place, an amount or one of several. */
    public static boolean asksForAFact(Question question) {
        return ASKS_FOR_A_FACT.matcher(question.text()).lookingAt();
    }
}
