package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The list of options that a program prints for {@code --help}, which READMEs quote as code: each option has what it does beside it, or indented below it. */
final class HelpText {

    /**
     * An option, or another line of code that is explained.
     *
     * @param at the index of its line
     * @param term its names, and what it takes
     * @param does the explanation, ending with a full stop
     */
    record Entry(int at, String term, String does) {

        /** The term as a heading: code without its values, for a date there would be taken for that of the note. */
        String heading() {
            return term.startsWith("`") ? VALUES.matcher(term).replaceFirst("`") : term;
        }
    }

    private static final Pattern VALUES = Pattern.compile("\\s*[=:(].*|\\s\\S*\\d.*");

    private static final int LONGEST_LINE = 300;
    private static final int FEWEST = 2;

    /** The names, and behind a gap the explanation, which may be written as a comment or behind a colon or a dash; the mode of a file is none. */
    private static final Pattern OPTION = Pattern.compile(
            "(?!-[rwxsStT-]{9})(--?[\\w?\\[]\\S*+(?:,\\s++-\\S++| \\S++){0,6})(?:\\s{2,}+(?:#\\s*+|[:-] ++)?(\\S.*))?");

    private static final Pattern WORDS = Pattern.compile("\\p{L}{2}[,:]? \\(?\\p{L}");

    private HelpText() {}

    /** The options that the code from {@code fence} to {@code to} explains; none where it explains fewer than two. */
    static List<Entry> entries(List<String> lines, int fence, int to) {
        if (lines.get(fence).contains("diff")) return List.of();
        List<Entry> entries = new ArrayList<>();
        int at = fence + 1;
        while (at < to) {
            int first = at++;
            Matcher option = option(lines.get(first));
            if (!option.matches()) continue;
            StringBuilder does = new StringBuilder(option.group(2) == null ? "" : option.group(2));
            while (at < to && goesOn(lines.get(at), lines.get(first)))
                does.append(' ').append(lines.get(at++).strip());
            String text = Texts.folded(does.toString()).strip();
            // a long command has its options one below the other, too
            boolean command = lines.get(at - 1).stripTrailing().endsWith("\\") || text.startsWith("\\");
            if (!command && WORDS.matcher(text).find())
                entries.add(new Entry(first, Texts.folded(option.group(1)), closed(text)));
        }
        return entries.size() < FEWEST ? List.of() : entries;
    }

    /** Puts fences in the place of the blank lines around such a list that is code by its indentation alone, in Markdown from the index {@code from} on. */
    static void fence(List<String> lines, int from) {
        String fence = "";
        for (int at = from; at + 2 < lines.size(); at++) {
            String line = lines.get(at);
            fence = BlockMarks.fenceBehind(line, fence);
            // below an item it is a part of that
            boolean before = !line.isBlank() && BlockMarks.indent(line) == 0 && BlockMarks.listMark(line) == 0;
            if (!fence.isEmpty() || !before || !lines.get(at + 1).isBlank()) continue;
            int end = BlockMarks.behindIndented(lines, at + 2, MarkdownPassages.INSET - 1);
            if (end == lines.size()
                    || !lines.get(end).isBlank()
                    || entries(lines, at + 1, end).isEmpty()) continue;
            lines.set(at + 1, "```");
            for (int code = at + 2; code < end; code++)
                lines.set(code, BlockMarks.outdented(lines.get(code), MarkdownPassages.INSET));
            lines.set(end, "```");
        }
    }

    /** {@code text} as a sentence. */
    static String closed(String text) {
        return Assertion.closed(text) ? text : text.replaceFirst("[:;,]$", "") + ".";
    }

    private static Matcher option(String line) {
        return OPTION.matcher(line.length() > LONGEST_LINE ? "" : line.strip());
    }

    /** An option without a short name stands further in than the others, by the room for one. */
    private static boolean goesOn(String line, String first) {
        int further = BlockMarks.indent(line) - BlockMarks.indent(first);
        return !line.isBlank()
                && further > 1
                && (further > "-x, ".length() || !line.strip().startsWith("-"));
    }
}
