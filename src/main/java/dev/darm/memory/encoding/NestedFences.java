package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Markdown in which no fence stands behind the marks of a quotation or an item (CommonMark 0.31, §5), line for line. All that reads later knows a fence by the
 * beginning of its line: it would miss one of the two, and take the text of the rest of the document for code, and its code for text.
 *
 * @param quoted the indexes of the {@code lines} that opened code within a quotation
 */
record NestedFences(List<String> lines, BitSet quoted) {

    private static final Pattern NESTED = Pattern.compile(
            "(?<marks>(?:[ \\t]*+(?:>|(?:[-*+]|\\d{1,3}[.)])(?=[ \\t]))){1,8}+[ \\t]*+)(?<fence>(?:```|~~~).*)");

    private static final Pattern ITEM_MARK = Pattern.compile("[^\\s>]");

    static NestedFences of(List<String> source) {
        NestedFences plain = new NestedFences(new ArrayList<>(source), new BitSet());
        String open = "";
        for (int at = 0; at < source.size(); at++) {
            if (open.isEmpty()) plain.unnest(at);
            String line = plain.lines.get(at);
            if (!open.isEmpty()) open = BlockMarks.fenceBehind(line, open);
            else if (BlockMarks.fence(line).isPresent()) open = BlockMarks.marksOf(line.strip());
        }
        return plain;
    }

    private void unnest(int at) {
        Matcher nested = NESTED.matcher(lines.get(at));
        if (!nested.matches() || BlockMarks.fence(nested.group("fence")).isEmpty()) return;
        String marks = ITEM_MARK.matcher(nested.group("marks")).replaceAll(" ");
        int depth = (int) marks.chars().filter(mark -> mark == '>').count();
        String fence = nested.group("fence").substring(0, 3);
        if (depth == 0) {
            if (isClosedWithinItsItem(at, fence)) lines.set(at, marks + nested.group("fence"));
            return;
        }
        String whole = BlockMarks.marksOf(nested.group("fence"));
        int end = endOfQuoted(at + 1, depth, whole);
        boolean closed =
                end < lines.size() && unquoted(lines.get(end), depth).strip().startsWith(whole);
        // it may then be code that shows a quotation, or be commented out
        if (!closed
                && (BlockMarks.indent(marks) >= MarkdownPassages.INSET
                        || lines.get(end - 1).stripTrailing().endsWith("-->"))) return;
        quoted.set(at);
        lines.set(at, marks + nested.group("fence"));
        for (int line = at; line < (closed ? end + 1 : end); line++) lines.set(line, unquoted(lines.get(line), depth));
        // code ends with its quotation; where a line only lacks the mark, its writer has left that out
        if (!closed && end < lines.size() && lines.get(end).isBlank()) lines.set(end, whole);
    }

    /** An item may also only speak of these marks. */
    private boolean isClosedWithinItsItem(int at, String fence) {
        int margin = BlockMarks.indent(lines.get(at));
        for (int next = at + 1; next < lines.size(); next++) {
            String line = lines.get(next);
            boolean outside = !line.isBlank() && BlockMarks.indent(line) <= margin;
            if (outside && (BlockMarks.listMark(line) > 0 || lines.get(next - 1).isBlank())) return false;
            if (line.strip().startsWith(fence)) return line.strip().equals(BlockMarks.marksOf(line.strip()));
        }
        return false;
    }

    /** The first line from {@code from} on that closes {@code fence} or is not quoted; the number of lines where there is none. */
    private int endOfQuoted(int from, int depth, String fence) {
        int at = from;
        while (at < lines.size()
                && lines.get(at).stripLeading().startsWith(">")
                && !unquoted(lines.get(at), depth).strip().startsWith(fence)) at++;
        return at;
    }

    /** Without {@code depth} marks at most, for code may begin with one too. The indentation before them goes as that of the text around does. */
    private static String unquoted(String line, int depth) {
        int at = 0;
        for (int left = depth; left > 0 && line.startsWith(">", Texts.spaceFrom(line, at)); left--) {
            at = Texts.spaceFrom(line, at) + 1;
            if (line.startsWith(" ", at)) at++;
        }
        boolean inset = at > 0 && BlockMarks.indent(line) >= MarkdownPassages.INSET;
        return (inset ? line.substring(0, Texts.spaceFrom(line, 0)) : "") + line.substring(at);
    }
}
