package dev.darm.agent;

import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Question;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A word of a question, and where it stands.
 *
 * @param from the index of its first character
 * @param to the index behind its last
 */
record QuestionWord(String lower, List<String> terms, int from, int to) {

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]++(?:[.-][\\p{L}\\p{N}]++)*+");

    /** Those of {@code text}; an apostrophe parts two. */
    static List<QuestionWord> allOf(String text) {
        return WORD.matcher(text)
                .results()
                .map(word -> new QuestionWord(
                        word.group().toLowerCase(Locale.ROOT), Terms.of(word.group()), word.start(), word.end()))
                .toList();
    }

    /** Whether it has one of the informative terms of {@code question}. */
    boolean isInformative(Question question) {
        return terms.stream().anyMatch(question.words()::containsKey);
    }

    /** The word at that place in lower case; empty outside {@code words}. */
    static String lower(List<QuestionWord> words, int at) {
        return at < 0 || at >= words.size() ? "" : words.get(at).lower;
    }
}
