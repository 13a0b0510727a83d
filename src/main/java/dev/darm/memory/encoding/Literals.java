package dev.darm.memory.encoding;

import java.util.Arrays;

/**
 * Short texts of which a regular expression needs at least one, looked for before it. Nearly every sentence has none, and to
 * see that takes a tenth of what the expression would.
 */
public final class Literals {

    private static final int ASCII = 0x80;
    private static final int CASE = 0x20;

    /** Of each character those that start with it. */
    private final String[][] byFirst = new String[ASCII][0];

    private Literals(String... literals) {
        for (String literal : literals) {
            char first = literal.charAt(0);
            byFirst[first] = with(byFirst[first], literal);
            if (Character.isLetter(first)) byFirst[first - CASE] = byFirst[first];
        }
    }

    /** Literals of ASCII characters, with their letters in lower case, none empty. */
    public static Literals of(String... literals) {
        return new Literals(literals);
    }

    /**
     * Whether {@code text} has one of the literals, in capitals or not. Also true for the four other letters that Java takes
     * for an ASCII one when it compares without regard to case, so that a false is always right.
     */
    public boolean in(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= ASCII) {
                if (c == '\u0130' || c == '\u0131' || c == '\u017F' || c == '\u212A') return true;
                continue;
            }
            for (String literal : byFirst[c]) if (goesOn(literal, text, i)) return true;
        }
        return false;
    }

    /** {@link String#regionMatches} would look up the capitals of each letter that differs, and nearly all do. */
    private static boolean goesOn(String literal, String text, int from) {
        if (from + literal.length() > text.length()) return false;
        for (int i = 1; i < literal.length(); i++) {
            char c = text.charAt(from + i);
            if ((c >= 'A' && c <= 'Z' ? c + CASE : c) != literal.charAt(i)) return false;
        }
        return true;
    }

    private static String[] with(String[] before, String literal) {
        String[] all = Arrays.copyOf(before, before.length + 1);
        all[before.length] = literal;
        return all;
    }
}
