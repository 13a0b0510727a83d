package dev.darm.agent;

import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Question;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Names that were mistyped. A name that is one letter away from another may well be somebody else's, as Mario and Maria, or Daniel and Daniela; so only what
 * fingers do counts as a slip, and the answer says how the name was read.
 */
final class Slips {

    /** In a shorter name a letter less is often another name: Marta and Martha. Chosen. */
    private static final int LONG_NAME = 8;

    /** Letters in which names of one family differ: Christina and Christiana. */
    private static final int ENDING = 3;

    private static final String READ_AS = "” was read as “";

    private Slips() {}

    /** Whether {@code typed} is {@code meant} with two neighbours swapped that are not the last, one letter doubled or not doubled, or one left out within a long word. */
    static boolean is(String typed, String meant) {
        int at = 0;
        while (at < typed.length() && at < meant.length() && typed.charAt(at) == meant.charAt(at)) at++;
        if (at == 0) return false;
        if (typed.length() == meant.length())
            return at + 2 < typed.length()
                    && typed.charAt(at) == meant.charAt(at + 1)
                    && typed.charAt(at + 1) == meant.charAt(at)
                    && typed.endsWith(meant.substring(at + 2));
        String longer = typed.length() > meant.length() ? typed : meant;
        String shorter = typed.length() > meant.length() ? meant : typed;
        if (!shorter.equals(longer.substring(0, at) + longer.substring(at + 1))) return false;
        return longer.charAt(at) == longer.charAt(at - 1)
                || typed.length() < meant.length() && meant.length() >= LONG_NAME && at + ENDING < meant.length();
    }

    /** The words of {@code text} in whose place others were looked for; those that are {@code slips}, or those that are not. */
    static List<String> in(String text, Found.Context found, boolean slips) {
        if (found.meant().isEmpty()) return List.of();
        Map<String, String> asked = Question.of(text).words();
        return found.meant().entrySet().stream()
                .filter(term -> asked.containsKey(term.getKey())
                        && slips
                                == (is(term.getKey(), term.getValue())
                                        || isAsTyped(asked.get(term.getKey()), found)
                                        || Capitals.isMistypedNoun(asked.get(term.getKey()), text, found)))
                .map(term -> asked.get(term.getKey()))
                .toList();
    }

    /** A stem may lack the letters that tell: "Jawbraker" is "Jawbreaker" with one left out well before its end. */
    private static boolean isAsTyped(String word, Found.Context found) {
        String typed = word.toLowerCase(Locale.ROOT);
        String meant = found.spelt(typed);
        return !meant.equals(typed) && is(typed, meant);
    }

    /** Says how the mistyped names of {@code text} were read; empty where it has none. */
    static String remark(String text, Found.Context found) {
        return in(text, found, true).stream()
                .filter(Extraction::isName)
                .map(name -> "“" + name + READ_AS + found.spelt(name) + "”")
                .collect(Collectors.joining("; "));
    }

    /** Whether {@code note} has such a {@link #remark}. */
    static boolean isToldIn(String note) {
        return note.contains(READ_AS);
    }
}
