package dev.darm.memory.recall;

import dev.darm.memory.encoding.CommonWords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Typos in the small words of an English question: "waht", "how ofen", "wiht". Memory cannot tell what these mean, as it does for {@link Misspellings}, for it
 * is not searched by them; and they say what kind of answer is wanted.
 */
final class SmallSlips {
    /** With a letter less, shorter words are too often names: "dos", "ben". Where a question word must stand they are not. */
    private static final int LONG = 5;

    /** These look like slips, and are rare words or names. */
    private static final Set<String> WORDS =
            Set.of("util", "whos", "abut", "wold", "wen", "des", "dos", "doe", "thee", "durin");

    private static final Map<String, String> FIRST = slips("what when where which who whose why how does should", 4);
    private static final Map<String, String> BEHIND_HOW = slips("many much long often does", 4);
    private static final Map<String, String> ANYWHERE = slips(
            "the what when where which does have with from that this they there their about should would could before after during between without until need",
            LONG);

    /** No part of a path, an option or code. */
    private static final Pattern WORD = Pattern.compile("(?<!\\S)[A-Za-z][a-z]{2,7}(?= |\\?|$)");

    private SmallSlips() {}

    static String mended(String question) {
        // a word alone is a name
        if (question.indexOf(' ') < 0) return question;
        return WORD.matcher(question).replaceAll(found -> {
            String word = found.group();
            if (found.start() == 0) return FIRST.getOrDefault(word.toLowerCase(Locale.ROOT), word);
            boolean behindHow = question.regionMatches(true, found.start() - 4, "how ", 0, 4);
            String anywhere = ANYWHERE.getOrDefault(word, word);
            return behindHow ? BEHIND_HOW.getOrDefault(word, anywhere) : anywhere;
        });
    }

    /** Each of {@code words} by what it becomes with two letters swapped, one doubled, or, from {@code shortest} letters on, one left out. */
    private static Map<String, String> slips(String words, int shortest) {
        Map<String, String> meant = new HashMap<>();
        for (String word : words.split(" ")) {
            List<String> typed = new ArrayList<>();
            for (int at = 1; at < word.length(); at++) {
                String before = word.substring(0, at);
                String rest = word.substring(at);
                typed.add(before + rest.charAt(0) + rest);
                if (rest.length() > 1) typed.add(before + rest.charAt(1) + rest.charAt(0) + rest.substring(2));
                if (word.length() >= shortest) typed.add(before + rest.substring(1));
            }
            typed.stream()
                    .filter(one -> !CommonWords.has(one) && !WORDS.contains(one))
                    .forEach(one -> meant.putIfAbsent(one, word));
        }
        return meant;
    }
}
