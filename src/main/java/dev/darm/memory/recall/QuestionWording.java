package dev.darm.memory.recall;

import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Terms;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Compares a question with a known text word by word, for the cache, which answers without looking at any other claim. Terms are not enough for that: they leave out
 * "to" and "from", "is" and "was", "how old" and "how long". Where the wordings differ, memory is searched, which costs milliseconds and no answer.
 */
final class QuestionWording {

    /** The English words that tell no two questions apart, but in "tank A" and "What does Ada do?". */
    private static final Set<String> IDLE =
            Set.of("a", "an", "the", "please", "what", "which", "do", "does", "is", "are");

    private static final Set<String> PREPOSITIONS = Set.of("on", "in", "at", "of", "for", "to", "from", "with", "by");

    private static final String PUNCTUATION = ".,;:!?'\"`()-*_\u00A0\u00A1\u00BF\u2018\u2019\u201C\u201D";

    private QuestionWording() {}

    /** Whether {@code question} has the words of {@code taught} in their order, and beyond them only {@code ofTheAnswer}, which are terms. */
    static boolean isSame(Question question, Question taught, Set<String> ofTheAnswer) {
        List<String> theirs = of(taught.text(), taught.language());
        List<String> ours = of(question.text(), question.language());
        if (ours.equals(theirs)) return true;
        ours.removeIf(word -> !theirs.contains(word) && isAmong(word, question, ofTheAnswer));
        return stems(ours).equals(stems(theirs));
    }

    /** Whether {@code claim} begins with the words of {@code question}: that on the allergy of Ada's sister does not begin with "Ada is allergic". */
    static boolean begins(String claim, Question question) {
        return Collections.indexOfSubList(
                        stems(of(claim, question.language())), stems(of(question.text(), question.language())))
                == 0;
    }

    private static boolean isAmong(String word, Question question, Set<String> terms) {
        List<String> own = Terms.informative(word, question.language());
        // a word by which it asks is none of its terms
        return !own.isEmpty() && question.words().keySet().containsAll(own) && terms.containsAll(own);
    }

    private static List<String> of(String text, Language language) {
        List<String> written = wordsAndSigns(text);
        List<String> words = new ArrayList<>();
        for (String word : written) {
            boolean tells =
                    word.equals("A") && !words.isEmpty() || word.equals("do") && words.size() + 1 == written.size();
            words.add(tells ? word.toUpperCase(Locale.ROOT) : word.toLowerCase(Locale.ROOT));
        }
        if (language != Language.ENGLISH) return words;
        // "On what port does it listen?"
        if (words.size() > 1
                && PREPOSITIONS.contains(words.getFirst())
                && words.get(1).startsWith("wh")) Collections.rotate(words, -1);
        words.removeIf(IDLE::contains);
        return words;
    }

    private static List<String> wordsAndSigns(String text) {
        List<String> all = new ArrayList<>();
        for (int at = 0; at < text.length(); ) {
            int end = at;
            while (end < text.length() && Character.isLetterOrDigit(text.charAt(end))) end++;
            if (end > at) all.add(text.substring(at, end));
            else if (isSign(text.charAt(end++))) all.add(text.substring(at, end));
            at = end;
        }
        return all;
    }

    private static boolean isSign(char c) {
        return !Character.isWhitespace(c) && PUNCTUATION.indexOf(c) < 0;
    }

    /** Without the s of "it listens", and no more: a stemmer takes the tense away too. */
    private static List<String> stems(List<String> words) {
        return words.stream()
                .map(word -> word.length() > 3 && word.endsWith("s") ? word.substring(0, word.length() - 1) : word)
                .toList();
    }
}
