package dev.darm.memory.encoding;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Queries in notes of Obsidian. Its readers see their results, which the file does not hold; the query itself would pass for the answer to whatever it asks. */
final class NoteQueries {

    private static final Pattern LANGUAGE = Pattern.compile("(?:dataview(?:js)?|datacore(?:[jt]sx?)?|tasks|base)\\s*+");

    /** Dataview's {@code `= this.due`} and {@code `$= dv.pages().length`}. Between two ticks it is shown and not run. */
    private static final Pattern INLINE =
            Pattern.compile("(?<!`|`` )`\\$?= ?(?=[^`]*?(?:\\bthis\\.|\\bdv\\.|]]\\.|\\bdate\\())[^`]++`");

    /** With the mark that stands for the query, from the end of the sentence or cell before it. */
    private static final Pattern SENTENCE =
            Pattern.compile("(?<=^|[.!?] |\\|)(?:(?![.!?] )[^|\0])*+\0(?:(?![.!?] )[^|])*+(?:[.!?] )?");

    private NoteQueries() {}

    /** Whether a fence of this {@code language} holds a query. */
    static boolean areIn(String language) {
        return LANGUAGE.matcher(language).matches();
    }

    /** {@code line} without the sentences and cells that have a query in the place of a value. An item stays one, for those below it. */
    static String without(String line) {
        Matcher query = INLINE.matcher(line);
        if (!query.find()) return line;
        int mark = BlockMarks.listMark(line);
        String rest = SENTENCE.matcher(query.replaceAll("\0").substring(mark)).replaceAll("");
        return line.substring(0, mark) + (mark > 0 && rest.isBlank() ? NoteMarks.WORDLESS : rest);
    }
}
