package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The rows of a table that only name those below them: "Apples" above the prices of each region. A row may also just lack its values, so there must be a sign. */
final class RowGroups {

    private static final int LONGEST = 80;

    private RowGroups() {}

    /** Their names by the index of their line, among the rows from {@code from} to {@code to}: those in bold print, or all where there are several and the table begins with one. */
    static Map<Integer, String> in(List<String> lines, int from, int to) {
        TreeMap<Integer, String> all = new TreeMap<>();
        TreeMap<Integer, String> bold = new TreeMap<>();
        for (int at = from; at + 1 < to; at++) {
            List<String> cells = PassageBlocks.cells(lines.get(at));
            if (!isName(cells)) continue;
            String name = MarkdownInline.plain(cells.getFirst()).strip();
            if (name.length() > LONGEST || name.chars().noneMatch(Character::isLetter)) continue;
            if (isName(PassageBlocks.cells(lines.get(at + 1))) && at > from) continue;
            all.put(at, name);
            if (cells.getFirst().matches("(\\*\\*|__|<b>|<strong>).*")) bold.put(at, name);
        }
        return all.size() > 1 && all.containsKey(from) ? all : bold;
    }

    /** The {@code head} of a table with {@code name} in its first cell, which stands before each row: the same row in two groups is two facts. */
    static String before(String name, String head) {
        List<String> cells = new ArrayList<>(PassageBlocks.cells(head));
        if (cells.isEmpty()) return head;
        cells.set(0, cells.getFirst().isEmpty() ? name : name + ": " + cells.getFirst());
        return TableLines.row(cells);
    }

    private static boolean isName(List<String> cells) {
        return !cells.isEmpty()
                && !cells.getFirst().isEmpty()
                && cells.stream().skip(1).allMatch(String::isEmpty);
    }
}
