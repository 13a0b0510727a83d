package dev.darm.agent;

import dev.darm.memory.encoding.CommonWords;
import dev.darm.memory.recall.Found;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Words of an English question that have a capital and are no names. That a word is common does not tell: so are Mark, Slack and Apple, and what is said of
 * another is no answer on them. Its place in the question must tell too.
 */
final class Capitals {

    /** "What Time does …", "the Price of …", "Remind me …". */
    private static final Pattern NO_PLACE_OF_A_NAME =
            Pattern.compile("(?<=\\b(?i:what|which) )\\p{Lu}\\p{Ll}++(?= (?i:is|are|was|were|do|does|did) )"
                    + "|(?<=\\b(?i:the) )\\p{Lu}\\p{Ll}++(?= (?i:of|for) )"
                    + "|(?<=\\b(?i:the) )Latin(?= name)"
                    + "|(?<=[.!?:] )\\p{Lu}\\p{Ll}++(?= (?:me|us) )");

    private Capitals() {}

    /** {@code text} with the common words in lower case that stand where no name does. */
    static String onlyOfNames(String text) {
        return NO_PLACE_OF_A_NAME.matcher(text).replaceAll(word -> {
            String lower = word.group().toLowerCase(Locale.ROOT);
            return CommonWords.has(lower) || lower.equals("latin") ? lower : word.group();
        });
    }

    /**
     * Whether {@code word} of {@code text} is a mistyped noun: "the Libary". It follows an article, as Millar does not who is not the miller; and so does
     * the word that was looked for in its place, in lower case, in a claim that was found.
     */
    static boolean isMistypedNoun(String word, String text, Found.Context found) {
        String typed = word.toLowerCase(Locale.ROOT);
        String meant = found.spelt(typed);
        if (meant.equals(typed) || !behindAnArticle(word).matcher(text).find()) return false;
        Pattern noun = behindAnArticle(meant);
        return found.candidates().stream()
                .anyMatch(one -> noun.matcher(one.claim().text()).find());
    }

    private static Pattern behindAnArticle(String word) {
        return Pattern.compile("\\b(?i:the|an?|my|our|your) " + Pattern.quote(word) + "\\b");
    }
}
