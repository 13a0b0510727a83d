package dev.darm.agent;

import dev.darm.memory.encoding.CommonWords;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * English words that look alike and mean something else: "hypoglycemia" and "hyperglycemia", "hydralazine" and "hydroxyzine". The reranker reads a rare word in pieces, and
 * takes one for the other.
 */
final class LookAlikes {

    /** Beginnings that turn a word into its opposite. */
    private static final List<List<String>> OPPOSED = List.of(
            List.of("hypo", "hyper"),
            List.of("under", "over"),
            List.of("micro", "macro"),
            List.of("intra", "inter"),
            List.of("pre", "post"));

    /** The same for words of every day. A sentence with two parts may say the other side in other words: "It imports CSV and saves PDF". */
    private static final List<List<String>> DIRECTIONS =
            List.of(List.of("up", "down"), List.of("in", "out"), List.of("im", "ex"));

    /** The letters behind such a beginning. */
    private static final int SHORTEST_REST = 4;

    /** Two rare words are alike with so many letters in common at their beginning and end together, and half as many at their end. Chosen. */
    private static final int SHARED = 7;

    /** Words that differ in fewer letters may be spellings of one. */
    private static final int APART = 2;

    private LookAlikes() {}

    /**
     * Whether {@code candidate} has such a word in the place of one of {@code question}.
     *
     * @param there tells the terms of the claim and of its place
     */
    static boolean areMixedUp(Question question, Candidate candidate, Predicate<String> there) {
        List<String> lacking = question.terms().stream().filter(there.negate()).toList();
        // where more is missing, the scores tell
        if (lacking.size() != 1) return false;
        String asked = question.words().getOrDefault(lacking.getFirst(), "").toLowerCase(Locale.ROOT);
        List<String> words = Texts.lowerCaseWords(candidate.claim().text());
        boolean oneSided = !words.contains("and") && !words.contains("but");
        return words.stream()
                .filter(said -> areOpposed(OPPOSED, asked, said)
                        || oneSided && areOpposed(DIRECTIONS, asked, said)
                        || areRareAndAlike(asked, said))
                .anyMatch(said -> !question.terms().containsAll(Terms.english(said)));
    }

    private static boolean areOpposed(List<List<String>> pairs, String one, String other) {
        return pairs.stream().anyMatch(pair -> begin(one, other, pair) || begin(other, one, pair));
    }

    private static boolean begin(String one, String other, List<String> beginnings) {
        if (!one.startsWith(beginnings.getFirst()) || !other.startsWith(beginnings.getLast())) return false;
        String rest = one.substring(beginnings.getFirst().length());
        return rest.length() >= SHORTEST_REST
                && Terms.english(rest)
                        .equals(Terms.english(
                                other.substring(beginnings.getLast().length())));
    }

    private static boolean areRareAndAlike(String one, String other) {
        int shorter = Math.min(one.length(), other.length());
        int head = 0;
        while (head < shorter && one.charAt(head) == other.charAt(head)) head++;
        int tail = 0;
        while (head + tail < shorter && one.charAt(one.length() - 1 - tail) == other.charAt(other.length() - 1 - tail))
            tail++;
        return head + tail >= SHARED
                && tail >= SHARED / 2
                && head + tail < shorter
                && Math.max(one.length(), other.length()) - head - tail >= APART
                && !CommonWords.has(one)
                && !CommonWords.has(other);
    }
}
