package dev.darm.agent;

import dev.darm.memory.encoding.CommonWords;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Respelling;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names that were mistyped. A name that is one letter away from another may well be somebody else's, as Mario and Maria, or Daniel and Daniela; so only what
 * fingers do counts as a slip, or any letter in a question that was typed in haste, and the answer says how the name was read.
 */
final class Slips {

    /** In a shorter name a letter less is often another name: Marta and Martha. Chosen. */
    private static final int LONG_NAME = 8;

    /** Letters in which names of one family differ: Christina and Christiana. */
    private static final int ENDING = 3;

    /** So many words of a question are looked at for another slip. */
    private static final int MOST_WORDS = 30;

    private static final Pattern WORD = Pattern.compile("\\p{L}+");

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

    /** The words of {@code text} that others were taken for; those that are {@code slips}, or those that are not. */
    static List<String> in(String text, Found.Context found, boolean slips) {
        if (found.meant().isEmpty()) return List.of();
        Map<String, String> asked = Question.of(text).words();
        return found.meant().entrySet().stream()
                .filter(term -> asked.containsKey(term.getKey())
                        && !Extraction.isWrittenIn(asked.get(term.getKey()), found.candidates())
                        && slips
                                == (is(term.getKey(), term.getValue())
                                        || isAsTyped(asked.get(term.getKey()), found)
                                        || Capitals.isMistypedNoun(asked.get(term.getKey()), text, found)
                                        || isMadeLikely(asked.get(term.getKey()), text, found)))
                .map(term -> asked.get(term.getKey()))
                .toList();
    }

    /** A stem may lack the letters that tell: "Jawbraker" is "Jawbreaker" with one left out well before its end. */
    private static boolean isAsTyped(String word, Found.Context found) {
        String typed = word.toLowerCase(Locale.ROOT);
        String meant = found.spelt(typed);
        return !meant.equals(typed) && is(typed, meant);
    }

    /**
     * Whether more than its letters speak for a slip: fingers have slipped in another word of {@code text} too, or in that of a folder or file that was found. Not where only
     * its last letter differs.
     */
    private static boolean isMadeLikely(String word, String text, Found.Context found) {
        String typed = word.toLowerCase(Locale.ROOT);
        String meant = found.spelt(typed);
        boolean ofFingers = Respelling.isASlip(typed, meant);
        boolean onlyTheEnd = !ofFingers && meant.startsWith(typed.substring(0, typed.length() - 1));
        if (onlyTheEnd || CommonWords.has(typed) || mayBeAWomans(typed) || mayBeAWomans(meant)) return false;
        return ofFingers && found.candidates().stream().anyMatch(one -> isFiledUnder(meant, one))
                || WORD.matcher(text)
                        .results()
                        .limit(MOST_WORDS)
                        .map(MatchResult::group)
                        .anyMatch(other -> !other.equals(word) && isASlip(other, found));
    }

    private static boolean isFiledUnder(String name, Candidate claim) {
        String uri = claim.sources().getFirst().uri();
        return Stream.concat(Subject.folder(uri).stream(), Subject.name(uri).stream())
                .anyMatch(name::equalsIgnoreCase);
    }

    /** Such first names are most often one letter from another: Marta and Martha, Christina and Christian. */
    private static boolean mayBeAWomans(String name) {
        return name.endsWith("a");
    }

    /** "Colour" for "color" is none. */
    private static boolean isASlip(String word, Found.Context found) {
        if (Extraction.isName(word)) return isAsTyped(word, found);
        return !CommonWords.has(word) && Respelling.isASlip(word, found.spelt(word));
    }

    /** Says how the mistyped names of {@code text} were read; empty where it has none. */
    static String remark(String text, Found.Context found) {
        return Stream.concat(
                        in(text, found, true).stream().filter(word -> Extraction.isName(word) || isAName(word, found)),
                        in(text, found, false).stream().filter(word -> isAName(word, found)))
                .map(name -> "“" + name + READ_AS + mended(name, found) + "”")
                .collect(Collectors.joining("; "));
    }

    /** Whether {@code word} was typed in small letters and taken for one that memory writes with a capital within a sentence. */
    private static boolean isAName(String word, Found.Context found) {
        String meant = found.spelt(word);
        if (!Character.isLowerCase(word.charAt(0)) || meant.equals(word) || CommonWords.has(meant)) return false;
        Pattern name = Pattern.compile("\\p{Ll},? (?=\\p{Lu})(?iu:" + Pattern.quote(meant) + ")\\b");
        return found.candidates().stream()
                .anyMatch(one -> name.matcher(one.claim().text()).find());
    }

    /** The word of memory that {@code name} was taken for, with a capital where that has one; else itself. */
    static String mended(String name, Found.Context found) {
        return name.charAt(0) + found.spelt(name).substring(1);
    }

    /** Whether {@code note} has such a {@link #remark}. */
    static boolean isToldIn(String note) {
        return note.contains(READ_AS);
    }
}
