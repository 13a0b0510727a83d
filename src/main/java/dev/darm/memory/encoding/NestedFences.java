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
            else if (BlockMarks.fence(line).isPresent()) open = marksOf(line.strip());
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
        quoted.set(at);
        lines.set(at, unquoted(marks + nested.group("fence"), depth));
        unquoteCode(at + 1, depth, marksOf(nested.group("fence")));
    }

    /** All of them: a long fence may hold shorter ones. */
    private static String marksOf(String fence) {
        int end = 0;
        while (end < fence.length() && fence.charAt(end) == fence.charAt(0)) end++;
        return fence.substring(0, end);
    }

    /** An item may also only speak of these marks. */
    private boolean isClosedWithinItsItem(int at, String fence) {
        int margin = BlockMarks.indent(lines.get(at));
        for (String line : lines.subList(at + 1, lines.size())) {
            if (line.strip().startsWith(fence)) return line.strip().chars().allMatch(c -> c == fence.charAt(0));
            if (BlockMarks.listMark(line) > 0 && BlockMarks.indent(line) <= margin) return false;
        }
        return false;
    }

    /** Code that nobody closed ends with its quotation, at an empty line. Where a line only lacks the mark, its writer has left that out. */
    private void unquoteCode(int from, int depth, String fence) {
        for (int at = from; at < lines.size(); at++) {
            String line = lines.get(at);
            if (line.isBlank()) {
                lines.set(at, fence);
                return;
            }
            lines.set(at, unquoted(line, depth));
            if (!line.stripLeading().startsWith(">") || lines.get(at).strip().startsWith(fence)) return;
        }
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
