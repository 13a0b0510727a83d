package dev.darm.memory.encoding;

import java.util.List;
import java.util.regex.Pattern;

/** The extent of code and lists in the lines of Markdown. */
final class BlockEnds {

    private static final Pattern ANCHOR =
            Pattern.compile("\\s*(?:[-*+]|\\d{1,3}[.)])\\s+\\[[^\\]]{1,300}]\\(#[^)]{0,300}\\)\\s*");

    private static final int INDENT = 2;

    private BlockEnds() {}

    /** The index behind the code whose fence opens at {@code at}. */
    static int fenceEnd(List<String> lines, int at) {
        String fence = lines.get(at).strip().substring(0, 3);
        for (int i = at + 1; i < lines.size(); i++) if (lines.get(i).strip().startsWith(fence)) return i + 1;
        return lines.size();
    }

    /** Whether the list is a table of contents: each line a link to a heading. */
    static boolean onlyAnchors(List<String> lines, int from, int to) {
        return lines.subList(from, to).stream()
                .allMatch(line -> line.isBlank() || ANCHOR.matcher(line).matches());
    }

    /** The index behind the list that starts at {@code at}; collects where its outermost items start. */
    static int listEnd(List<String> lines, int at, List<Integer> items) {
        int margin = BlockMarks.indent(lines.get(at));
        int i = at;
        while (i < lines.size()) {
            String line = lines.get(i);
            if (line.isBlank()) {
                int next = BlockMarks.behindBlank(lines, i);
                if (next == lines.size() || !continues(lines.get(next), margin)) return i;
                i = next;
            } else if (BlockMarks.fence(line).isPresent()) {
                if (BlockMarks.indent(line) <= margin) return i;
                i = fenceEnd(lines, i);
            } else if (BlockMarks.heading(line).isPresent()
                    || BlockMarks.rule(line)
                    || BlockMarks.labelsNextList(lines, i)) {
                return i;
            } else {
                boolean marked = BlockMarks.listMark(line) > 0;
                if (marked && margin >= MarkdownPassages.INSET && BlockMarks.indent(line) < margin - 1) return i;
                if (marked && BlockMarks.indent(line) <= margin + 1) items.add(i);
                i++;
            }
        }
        return i;
    }

    /** Whether a list goes on with {@code line} behind a blank one. */
    private static boolean continues(String line, int margin) {
        if (BlockMarks.rule(line)) return false;
        return BlockMarks.listMark(line) > 0 || BlockMarks.indent(line) >= margin + INDENT;
    }
}
