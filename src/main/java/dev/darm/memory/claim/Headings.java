package dev.darm.memory.claim;

import java.util.List;
import java.util.regex.Pattern;

/** Headings as passages and claims have them: one text, the outermost first, joined by " › ". */
public final class Headings {

    private static final String PARTED = " \u203A ";
    private static final Pattern PARTING = Pattern.compile(PARTED);

    private Headings() {}

    public static String join(List<String> headings) {
        return String.join(PARTED, headings);
    }

    /** One empty heading when there are none. */
    public static List<String> split(String joined) {
        return joined.contains(PARTED) ? List.of(PARTING.split(joined)) : List.of(joined);
    }

    /** The title of the document, the author of a message, the thing that a note is on; empty when there are none. */
    public static String outermost(String joined) {
        int end = joined.indexOf(PARTED);
        return end < 0 ? joined : joined.substring(0, end);
    }

    /** The heading directly above the text; empty when there are none. */
    public static String innermost(String joined) {
        int before = joined.lastIndexOf(PARTED);
        return before < 0 ? joined : joined.substring(before + PARTED.length());
    }
}
