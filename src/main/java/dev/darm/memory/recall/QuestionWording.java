package dev.darm.memory.recall;

import dev.darm.memory.encoding.Terms;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Compares a question with a known text word by word, for the cache, which answers without looking at any other claim. Terms are not enough for that: they leave out
 * "to" and "from", "is" and "was", "how old" and "how long". Where the wordings differ, memory is searched, which costs milliseconds and no answer.
 */
final class QuestionWording {

    /** The words that tell no two questions apart, but in "tank A" and "What does Ada do?". */
    private static final Set<String> IDLE =
            Set.of("a", "an", "the", "please", "what", "which", "do", "does", "is", "are");

    private static final Set<String> PREPOSITIONS = Set.of("on", "in", "at", "of", "for", "to", "from", "with", "by");

    /** A word, or a sign that is no punctuation. */
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}\\p{N}]++|[\\p{S}%#&&[^`]]");

    private QuestionWording() {}

    /** Whether {@code question} has the words of {@code taught} in their order, and beyond them only {@code ofTheAnswer}, which are terms. */
    static boolean isSame(Question question, Question taught, Set<String> ofTheAnswer) {
        List<String> theirs = of(Question.spelt(taught.text()));
        List<String> ours = of(Question.spelt(question.text()));
        ours.removeIf(word -> !theirs.contains(word) && isAmong(word, ofTheAnswer));
        return stems(ours).equals(stems(theirs));
    }

    /** Whether {@code claim} begins with the words of {@code question}: that on the allergy of Ada's sister does not begin with "Ada is allergic". */
    static boolean begins(String claim, Question question) {
        return Collections.indexOfSubList(stems(of(claim)), stems(of(Question.spelt(question.text())))) == 0;
    }

    private static boolean isAmong(String word, Set<String> terms) {
        List<String> own = Terms.informative(word);
        return !own.isEmpty() && terms.containsAll(own);
    }

    private static List<String> of(String text) {
        List<String> written =
                WORD.matcher(text).results().map(MatchResult::group).toList();
        List<String> words = new ArrayList<>();
        for (String word : written) {
            boolean tells =
                    word.equals("A") && !words.isEmpty() || word.equals("do") && words.size() + 1 == written.size();
            words.add(tells ? word.toUpperCase(Locale.ROOT) : word.toLowerCase(Locale.ROOT));
        }
        // "On what port does it listen?"
        if (words.size() > 1
                && PREPOSITIONS.contains(words.getFirst())
                && words.get(1).startsWith("wh")) Collections.rotate(words, -1);
        words.removeIf(IDLE::contains);
        return words;
    }

    /** Without the s of "it listens", and no more: a stemmer takes the tense away too. */
    private static List<String> stems(List<String> words) {
        return words.stream()
                .map(word -> word.length() > 3 && word.endsWith("s") ? word.substring(0, word.length() - 1) : word)
                .toList();
    }
}
