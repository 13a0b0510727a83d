package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** The lines that Git leaves around the two sides of a merge that nobody has resolved. Both sides are read, each by itself: to Markdown the first would be a heading. */
final class MergeMarks {

    private static final String OURS = "<<<<<<< ";
    private static final String BASE = "||||||| ";
    private static final String BETWEEN = "=======";
    private static final String THEIRS = ">>>>>>> ";

    private MergeMarks() {}

    /** The number, from 1, of the line with which the first such merge begins. */
    static OptionalInt first(List<String> lines) {
        List<String> plain = without(lines);
        return IntStream.rangeClosed(1, lines.size())
                .filter(line -> !plain.get(line - 1).equals(lines.get(line - 1)))
                .findFirst();
    }

    /** {@code lines} with blank ones for the marks, and for what both sides have changed. Code stays as it is. */
    static List<String> without(List<String> lines) {
        if (lines.stream().noneMatch(line -> line.startsWith(OURS))) return lines;
        List<String> plain = new ArrayList<>(lines);
        String fence = "";
        int begun = -1;
        int base = -1;
        int between = -1;
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            if (begun < 0) fence = BlockMarks.fenceBehind(line, fence);
            if (!fence.isEmpty()) continue;
            if (line.startsWith(OURS)) {
                begun = at;
                base = between = -1;
            } else if (between < 0 && line.startsWith(BASE)) base = at;
            else if (between < 0 && line.equals(BETWEEN)) between = at;
            else if (begun >= 0 && between >= 0 && line.startsWith(THEIRS)) {
                // a blank line would end a table
                String nothing = lines.get(begun + 1).startsWith("|") && begun + 1 != base ? "|" : "";
                for (int mark = base < 0 ? between : base; mark <= between; mark++) plain.set(mark, nothing);
                plain.set(begun, nothing);
                plain.set(at, nothing);
                begun = -1;
            }
        }
        return plain;
    }
}
