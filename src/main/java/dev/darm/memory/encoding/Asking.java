package dev.darm.memory.encoding;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A text that ends with a question, parted into what it tells and what it asks: a message may do both. */
public record Asking(String told, String asked) {

    /** A question of its own behind a comma, a dash or the end of a line. "…, right?" and "…, can you confirm?" are none: they put what stands before them in doubt. */
    private static final Pattern APPENDED = Pattern.compile(
            "(?i)(?:[,;] | [-\u2013\u2014]{1,2} |\\n)(?="
                    + "(?:any(?:one|body|thing)?|(?:who|what|when|where|how) (?:can|could|should|will|has|do|does)|(?:can|could|will|shall|should) (?:we|you|i|some\\p{L}++|any\\p{L}++)) "
                    + "(?!.{0,200}\\b(?:confirm|verify|check|agree|think|true|right|correct|sure|if|whether)\\b)[^.!?\\n]{1,200}+\\?$)");

    /** A statement begins with its subject; a condition or a question, "as soon as it is signed", does not. */
    private static final Set<String> SUBJECTS =
            StopWords.words("the my our i i'm i've we we're we've it it's there there's");

    /** With one of these it only supposes, doubts or asks all the same. */
    private static final Set<String> UNSURE = StopWords.words(
            "if when whenever once unless whether time moment suppose assume guess say heard imagine would wonder wondering question what who why how where which");

    /** In words. */
    private static final int SHORTEST = 4;

    /** All from its first question on is asked. */
    public static Asking of(String text) {
        String folded = Texts.folded(text).strip();
        int first = Sentences.of(folded).stream()
                .filter(span -> folded.charAt(span.to() - 1) == '?')
                .mapToInt(Sentences.Span::from)
                .findFirst()
                .orElse(0);
        return new Asking(folded.substring(0, first), folded.substring(first));
    }

    /** {@code message} as two sentences, where it runs from a statement into a question: "the pump has failed again, any ideas?" */
    static String apart(String message) {
        if (message.indexOf('?') != message.length() - 1) return message;
        Matcher appended = APPENDED.matcher(message);
        if (!appended.find()) return message;
        String told = message.substring(0, appended.start()).stripTrailing();
        List<String> words = Assertion.words(told);
        if (words.size() < SHORTEST
                || !Character.isLetterOrDigit(told.codePointBefore(told.length()))
                || !SUBJECTS.contains(words.getFirst())
                || words.stream().noneMatch(Assertion::verb)
                || words.stream().anyMatch(UNSURE::contains)) return message;
        return told
                + (appended.group().equals("\n") ? ".\n" : ". ")
                + Character.toUpperCase(message.charAt(appended.end()))
                + message.substring(appended.end() + 1);
    }
}
