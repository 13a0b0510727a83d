package dev.darm.memory.encoding;

import java.util.regex.Pattern;

/** Queries in notes of Obsidian. Its readers see their results, which the file does not hold; the query itself would pass for the answer to whatever it asks. */
final class NoteQueries {

    private static final Pattern LANGUAGE = Pattern.compile("(?:dataview(?:js)?|datacore(?:[jt]sx?)?|tasks|base)\\s*+");

    /** Dataview's {@code `= this.due`} and {@code `$= dv.pages().length`}. Between two ticks it is shown and not run. */
    private static final Pattern INLINE =
            Pattern.compile("(?<!`|`` )`\\$?= ?(?=[^`]*?(?:\\bthis\\.|\\bdv\\.|]]\\.|\\bdate\\())[^`]++`");

    private NoteQueries() {}

    /** Whether a fence of this {@code language} holds a query. */
    static boolean areIn(String language) {
        return LANGUAGE.matcher(language).matches();
    }

    /** {@code line} with a blank as in a form for each query that stands for a value; in a table with nothing. */
    static String blanked(String line) {
        return INLINE.matcher(line).replaceAll(line.stripLeading().startsWith("|") ? "" : "____");
    }
}
