package dev.darm.agent.team;

import dev.darm.memory.encoding.Statements;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Q of DARM-ANN 3.0 §5.2: how good an answer is beside the right one, 0 to 1. */
final class AnswerQuality {

    private static final Pattern WORD = Pattern.compile(
            "(?<![\\p{L}\\p{N}])(?:\\d{4}-\\d\\d-\\d\\d|-?\\d++(?:[.,/:]\\d++)*+)|[\\p{L}\\p{N}]+(?:\\+\\+|#)?");
    private static final Pattern BARE_POINT = Pattern.compile("(?<![^\\s(\\[{=$*-])\\.(?=\\d)");
    private static final Pattern CHOICE = Pattern.compile("(?s)\\(?([A-Za-z])(?:[).:].*)?");
    /** One choice, with or without its text. */
    private static final Pattern LETTER = Pattern.compile("(?s)\\(?([A-Z])(?:\\.|\\)(?!.*\\b[A-Z]\\)).*)?");

    /** Of mathematics. A minus counts before a formula or a variable; that of a number is a part of its word, and others may be hyphens. */
    private static final Pattern SIGN =
            Pattern.compile("[<>=≤≥≠+^]|(?<![\\p{L}\\p{N})}])-(?=[\\\\(]|\\p{L}(?!\\p{L}))");

    private static final Pattern TWO_CHOICES = Pattern.compile("\\(?[A-Za-z]\\)[^()]*\\bor \\(?[A-Z]\\)");
    private static final Pattern CLAUSE_END = Pattern.compile("[,;:.!?]\\s|\\bbut\\b");

    /** The words behind a negation that it denies: "not in Kiel". Chosen. */
    private static final int DENIED_WORDS = 2;

    private static final Set<String> BETWEEN_NUMBERS = Set.of("to", "and");
    private static final Set<String> ARTICLES = Set.of("a", "an", "the");

    private AnswerQuality() {}

    /** The F1 score of their words (Rajpurkar et al. 2016), so that no list of guesses does well; 0 where they differ in a number that the right one has, where one denies what the other says, and where the answer leaves a choice. */
    static double of(String answer, String right) {
        List<String> given = words(answer);
        List<String> wanted = words(right);
        if (given.equals(wanted)) return signs(answer).equals(signs(right)) ? 1 : 0;
        List<String> left = new ArrayList<>(wanted);
        given.forEach(left::remove);
        if (left.stream().anyMatch(AnswerQuality::isNumber)) return 0;
        if (contradict(answer, right) || hedges(answer, given, wanted)) return 0;
        return 2.0 * (wanted.size() - left.size()) / (given.size() + wanted.size());
    }

    static boolean isNumber(String word) {
        return Character.isDigit(word.charAt(word.length() - 1));
    }

    /** "4 or 5", "4, 5" and "4 to 5" have all the words of "4", and are no answer. */
    private static boolean hedges(String answer, List<String> given, List<String> wanted) {
        if (!wanted.contains("or"))
            for (int at = 1; at < given.size() - 1; at++)
                if (given.get(at).equals("or")
                        && wanted.contains(given.get(at - 1)) != wanted.contains(given.get(at + 1))) return true;
        List<String> listed =
                given.stream().filter(word -> !BETWEEN_NUMBERS.contains(word)).toList();
        return signs(answer).isEmpty()
                && listed.stream().allMatch(AnswerQuality::isNumber)
                && !wanted.containsAll(listed);
    }

    /** Whether one denies a word that the other says. */
    static boolean contradict(String one, String other) {
        Map<String, Boolean> these = affirmed(one);
        return affirmed(other).entrySet().stream()
                .anyMatch(word -> !word.getValue().equals(these.getOrDefault(word.getKey(), word.getValue())));
    }

    /** For each word of {@code text} but its negations, whether it stands somewhere without being denied. */
    private static Map<String, Boolean> affirmed(String text) {
        Map<String, Boolean> affirmed = new LinkedHashMap<>();
        for (String clause : CLAUSE_END
                .splitAsStream(text.replace("**", "").replace('’', '\''))
                .toList()) {
            int denied = 0;
            for (String written : clause.strip().split("\\s+", -1))
                if (Statements.negates(written)) denied = DENIED_WORDS;
                else
                    for (String word : words(written))
                        if (!ARTICLES.contains(word)) affirmed.merge(word, denied-- <= 0, Boolean::logicalOr);
        }
        return affirmed;
    }

    /** The same for answers that count as one in a vote. */
    static List<String> side(String answer) {
        Matcher letter = LETTER.matcher(answer.replace("**", "").strip());
        if (letter.matches()) return List.of(letter.group(1).toLowerCase(Locale.ROOT));
        return Stream.concat(words(answer).stream(), signs(answer).stream()).toList();
    }

    private static List<String> signs(String text) {
        return SIGN.matcher(plainNumbers(text).replace("**", ""))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** Whether they are the same but for case, spaces, a full stop and the frame of a formula. A choice may bring its text along: "(B) Paris" is B. */
    static boolean isExactly(String written, String right) {
        // models set it in bold
        String answer = written.replace("**", "");
        Matcher choice = CHOICE.matcher(answer.strip());
        if (right.matches("[A-Z]|\\([A-Z]\\)") && choice.matches())
            return right.toLowerCase(Locale.ROOT).contains(choice.group(1).toLowerCase(Locale.ROOT))
                    && !TWO_CHOICES.matcher(answer.strip()).lookingAt();
        return bare(answer).equals(bare(right.replace("**", "")));
    }

    /** With the minus of a keyboard, and .5 as 0.5. */
    private static String plainNumbers(String text) {
        return BARE_POINT.matcher(text.replace('−', '-')).replaceAll("0.");
    }

    private static String bare(String text) {
        return plainNumbers(text)
                .toLowerCase(Locale.ROOT)
                .replaceAll("(?<=\\d),(?=\\d{3}(?!\\d))|[\\s$]|\\\\(?:left|right|!)", "")
                .replaceFirst("\\.$", "")
                .replaceFirst("^\\\\boxed\\{(.*)}$", "$1")
                .replaceAll("\\\\[dt]frac", "\\\\frac")
                .replaceAll("\\\\frac\\{(\\d+)}\\{(\\d+)}", "$1/$2")
                .replaceFirst("^(-?\\d+)\\.0+$", "$1");
    }

    /** In small letters, without articles, and with 1,500.00 as 1500; 3/4, 9:30, 2026-03-04 and C++ are one word each. An article that is all stays: it may be the letter of a choice. So do signs that are all. */
    static List<String> words(String text) {
        List<String> all = WORD.matcher(plainNumbers(text).toLowerCase(Locale.ROOT))
                .results()
                .map(word -> word.group().replaceAll(",(?=\\d{3}(?!\\d))", "").replaceFirst("\\.0+$", ""))
                .toList();
        if (all.isEmpty() && !text.isBlank()) return List.of(text.replaceAll("\\s", ""));
        return all.size() == 1
                ? all
                : all.stream().filter(word -> !ARTICLES.contains(word)).toList();
    }
}
