package dev.darm.memory.recall;

import dev.darm.memory.encoding.CommonWords;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Terms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The words that somebody may have meant by an English one that no memory has. They are looked for among the letters as typed, for a slip misleads the stemmer:
 * "waitng" is one letter from "waiting", and two from its stem.
 */
final class Misspellings {

    /** Shorter words are too often others, and for longer ones there are too many slips to try. */
    private static final Pattern MENDABLE = Pattern.compile("[a-z]{4,20}");

    /** From this length on a word need not be common to be meant. Chosen. */
    private static final int LONG = 5;

    /** From this length on any letter may be wrong, or one too many. In shorter words that is too often another word: "chair" and "chain", "upload" and "unload". Chosen. */
    private static final int VERY_LONG = 8;

    /** Letters that sound alike, and those that lie side by side on a keyboard. */
    private static final List<String> MISTAKEN = Stream.concat(
                    Stream.of("aeiouy", "csz", "ck"),
                    Stream.of("qwertyuiop", "asdfghjkl", "zxcvbnm")
                            .flatMap(row ->
                                    IntStream.range(1, row.length()).mapToObj(at -> row.substring(at - 1, at + 1))))
            .toList();

    /** Behind three letters or more, as in America and as in Britain: colour, centre, organise, analyse, licence, catalogue. */
    private static final List<List<String>> SPELLINGS = List.of(
            List.of("or", "our"),
            List.of("ter", "tre"),
            List.of("iz", "is"),
            List.of("yz", "ys"),
            List.of("ense", "ence"),
            List.of("log", "logue"));

    private static final int BEFORE_A_SPELLING = 3;

    private static final Pattern WORD = Pattern.compile("\\p{L}+");
    private static final Pattern DOUBLED = Pattern.compile("(.)\\1");

    private Misspellings() {}

    /** The word that was typed for {@code term}; empty where that is not English, or has more parts, as "DragonPy". */
    static String typed(Question question, String term) {
        String word = question.words().getOrDefault(term, "");
        return question.language() == Language.ENGLISH && Terms.english(word).size() == 1 ? word : "";
    }

    /** Whether {@link #termsMeantBy} has all that is worth a look: in a name, which has a capital, any letter may be wrong. */
    static boolean knowsAllOf(String word) {
        return MENDABLE.matcher(word).matches() || CommonWords.has(word.toLowerCase(Locale.ROOT));
    }

    /** The terms of the words that are one slip away; the first letter is taken to be right. A common word is no slip, "letters" not for "latter", but may be spelt as across the Atlantic. */
    static List<String> termsMeantBy(String word) {
        String typed = word.toLowerCase(Locale.ROOT);
        if (!MENDABLE.matcher(typed).matches()) return List.of();
        if (CommonWords.has(typed)) return Terms.ofEach(speltOtherwise(typed));
        List<String> words = new ArrayList<>();
        boolean isLong = typed.length() >= LONG;
        boolean isVeryLong = typed.length() >= VERY_LONG;
        for (int at = 1; at <= typed.length(); at++) {
            String before = typed.substring(0, at);
            String rest = typed.substring(at);
            if (rest.length() > 1) add(before + rest.charAt(1) + rest.charAt(0) + rest.substring(2), isLong, words);
            if (isLong && !rest.isEmpty() && (isVeryLong || isStray(typed, at)))
                add(before + rest.substring(1), true, words);
            for (char letter = 'a'; letter <= 'z'; letter++) {
                add(before + letter + rest, isLong, words);
                if (isLong && !rest.isEmpty() && (isVeryLong || areMistaken(letter, rest.charAt(0))))
                    add(before + letter + rest.substring(1), true, words);
            }
        }
        return Terms.ofEach(words);
    }

    /**
     * {@code text} with a word of {@code found} in the place of each slip: of the forms of a term the one that is nearest in length to what was typed.
     *
     * @param meant the term that was looked for in the place of one that no memory has; "instaled" needs none, for it has the stem of "installed"
     */
    static String spelt(String text, Map<String, String> meant, List<Candidate> found) {
        return WORD.matcher(text).replaceAll(match -> {
            String typed = match.group();
            List<String> terms = Terms.of(typed);
            if (terms.size() != 1) return typed;
            boolean unknown = meant.containsKey(terms.getFirst());
            if (!unknown && (!MENDABLE.matcher(typed).matches() || CommonWords.has(typed))) return typed;
            return forms(meant.getOrDefault(terms.getFirst(), terms.getFirst()), found)
                    .filter(form -> unknown || undoubled(form).equals(undoubled(typed)))
                    .min(Comparator.comparingInt(form -> Math.abs(form.length() - typed.length())))
                    .orElse(typed);
        });
    }

    /** In lower case. */
    private static Stream<String> forms(String term, List<Candidate> found) {
        return found.stream()
                .filter(one -> one.terms().contains(term))
                .flatMap(one ->
                        WORD.matcher(one.claim().text() + " " + one.heading()).results())
                .map(MatchResult::group)
                .distinct()
                .filter(word -> Terms.of(word).contains(term))
                .map(word -> word.toLowerCase(Locale.ROOT));
    }

    private static String undoubled(String word) {
        return DOUBLED.matcher(word).replaceAll("$1");
    }

    private static List<String> speltOtherwise(String word) {
        List<String> others = new ArrayList<>();
        for (List<String> pair : SPELLINGS)
            for (List<String> way : List.of(pair, pair.reversed())) {
                int at = word.indexOf(way.getFirst(), BEFORE_A_SPELLING);
                if (at > 0)
                    others.add(word.substring(0, at)
                            + way.getLast()
                            + word.substring(at + way.getFirst().length()));
            }
        return others;
    }

    /** Whether the letter {@code at} may have come along with one beside it. */
    private static boolean isStray(String typed, int at) {
        return areMistaken(typed.charAt(at), typed.charAt(at - 1))
                || at + 1 < typed.length() && areMistaken(typed.charAt(at), typed.charAt(at + 1));
    }

    private static boolean areMistaken(char one, char other) {
        return MISTAKEN.stream().anyMatch(some -> some.indexOf(one) >= 0 && some.indexOf(other) >= 0);
    }

    private static void add(String word, boolean howeverRare, List<String> words) {
        if (howeverRare || CommonWords.has(word)) words.add(word);
    }
}
