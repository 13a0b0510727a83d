package dev.darm.agent.team;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Q of DARM-ANN 3.0 §5.2: how good an answer is beside the right one, 0 to 1. */
final class AnswerQuality {

    private static final Pattern WORD = Pattern.compile(
            "(?<![\\p{L}\\p{N}])(?:\\d{4}-\\d\\d-\\d\\d|-?\\d++(?:[.,/:]\\d++)*+)|[\\p{L}\\p{N}]+(?:\\+\\+|#)?");
    private static final Set<String> ARTICLES = Set.of("a", "an", "the");

    private AnswerQuality() {}

    /** The F1 score of their words (Rajpurkar et al. 2016), so that no list of guesses does well; 0 where they differ in a number that the right one has. */
    static double of(String answer, String right) {
        List<String> given = words(answer);
        List<String> wanted = words(right);
        if (given.equals(wanted)) return 1;
        List<String> left = new ArrayList<>(wanted);
        given.forEach(left::remove);
        if (left.stream().anyMatch(word -> Character.isDigit(word.charAt(word.length() - 1)))) return 0;
        return 2.0 * (wanted.size() - left.size()) / (given.size() + wanted.size());
    }

    /** In small letters, without articles, and with 1,500.00 as 1500; 3/4, 9:30, 2026-03-04 and C++ are one word each. An article that is all stays: it may be the letter of a choice. */
    static List<String> words(String text) {
        List<String> all = WORD.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(word -> word.group().replaceAll(",(?=\\d{3}(?!\\d))", "").replaceFirst("\\.0+$", ""))
                .toList();
        return all.size() == 1
                ? all
                : all.stream().filter(word -> !ARTICLES.contains(word)).toList();
    }
}
