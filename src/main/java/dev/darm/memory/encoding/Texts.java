package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringTokenizer;

/**
 * The work of small regular expressions on a text, by hand: a node does each of these some hundred times for every claim.
 * Each gives exactly what its expression gives, as nodes must read a claim alike.
 */
public final class Texts {

    /** The characters that {@code \s} matches. */
    private static final String SPACE = " \t\n\u000B\f\r";

    private Texts() {}

    /** Whether every character is one of ASCII. */
    public static boolean ascii(String text) {
        for (int i = 0; i < text.length(); i++) if (text.charAt(i) >= 0x80) return false;
        return true;
    }

    /** The first place from {@code from} on that is not white space; the length of {@code text} when there is none. */
    static int spaceFrom(String text, int from) {
        int at = from;
        while (at < text.length() && SPACE.indexOf(text.charAt(at)) >= 0) at++;
        return at;
    }

    /** The words between white space, in order: {@code strip().split("\s+")}, but none for a blank text. */
    public static List<String> words(String text) {
        List<String> words = new ArrayList<>();
        StringTokenizer between = new StringTokenizer(text.strip(), SPACE);
        while (between.hasMoreTokens()) words.add(between.nextToken());
        return words;
    }

    /** The runs of letters and numbers in {@code text}, in lower case: the matches of {@code [\p{L}\p{N}]+}. */
    public static List<String> lowerCaseWords(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        List<String> words = new ArrayList<>();
        for (int at = 0; at < lower.length(); ) {
            int end = wordEnd(lower, at);
            if (end > at) words.add(lower.substring(at, end));
            at = end + 1;
        }
        return words;
    }

    /** The first place from {@code from} on that is no letter or number; the length of {@code text} when there is none. */
    static int wordEnd(String text, int from) {
        int at = from;
        while (at < text.length()) {
            int c = text.codePointAt(at);
            if (!isLetterOrNumber(c)) break;
            at += Character.charCount(c);
        }
        return at;
    }

    private static boolean isLetterOrNumber(int c) {
        if (c < 0x80) return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
        return Character.isLetterOrDigit(c)
                || Character.getType(c) == Character.LETTER_NUMBER
                || Character.getType(c) == Character.OTHER_NUMBER;
    }

    /** Whether {@code \d{4}} is found, as it is wherever a year is. */
    static boolean hasFourDigits(String text) {
        int digits = 0;
        for (int at = 0; at < text.length() && digits < 4; at++) {
            char c = text.charAt(at);
            digits = c >= '0' && c <= '9' ? digits + 1 : 0;
        }
        return digits == 4;
    }

    /** {@code text} with each run of white space as one blank: {@code replaceAll("\s+", " ")}. */
    static String folded(String text) {
        int at = 0;
        while (at < text.length() && !folds(text, at)) at++;
        if (at == text.length()) return text;
        StringBuilder folded = new StringBuilder(text.length()).append(text, 0, at);
        boolean space = false;
        for (; at < text.length(); at++) {
            char c = text.charAt(at);
            boolean now = SPACE.indexOf(c) >= 0;
            if (!now) folded.append(c);
            else if (!space) folded.append(' ');
            space = now;
        }
        return folded.toString();
    }

    /** Whether white space that is more or other than one blank starts at {@code at}. */
    private static boolean folds(String text, int at) {
        int space = SPACE.indexOf(text.charAt(at));
        return space > 0 || space == 0 && at + 1 < text.length() && SPACE.indexOf(text.charAt(at + 1)) >= 0;
    }

    /** {@code text} without the characters of {@code opening} before it: {@code replaceFirst("^[…]+", "")}. */
    public static String withoutOpening(String text, String opening) {
        int from = 0;
        while (from < text.length() && opening.indexOf(text.charAt(from)) >= 0) from++;
        return text.substring(from);
    }

    /**
     * {@code text} without the characters of {@code closing} behind it: {@code replaceFirst("[…]+$", "")}. As for that, what
     * ends a line may stand behind them, and stays.
     */
    public static String withoutClosing(String text, String closing) {
        int end = text.length();
        int to = before(text, end, closing);
        if (to < end) return text.substring(0, to);
        int line = end - lineEnd(text);
        to = before(text, line, closing);
        return to == line ? text : text.substring(0, to) + text.substring(line);
    }

    private static int before(String text, int end, String closing) {
        int to = end;
        while (to > 0 && closing.indexOf(text.charAt(to - 1)) >= 0) to--;
        return to;
    }

    /** How many characters at the end of {@code text} end its last line. */
    private static int lineEnd(String text) {
        if (text.endsWith("\r\n")) return 2;
        return text.isEmpty() || "\n\r\u0085\u2028\u2029".indexOf(text.charAt(text.length() - 1)) < 0 ? 0 : 1;
    }
}
