package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;

/** A table of a manual page that has no lines: a head of words with capitals, and rows whose cells gaps part at the same places. */
final class SpacedTable {

    private static final int FEWEST_ROWS = 2;
    private static final Pattern NAME = Pattern.compile("\\p{Lu}[\\p{L}\\d /()-]{1,24}");

    private static final Pattern WORD = Pattern.compile("\\p{Lu}");

    private SpacedTable() {}

    /** Those of the table that is the paragraph at {@code from}; none where that is none. */
    static List<DrawnTable.Row> rows(List<String> lines, int from) {
        List<String> heads = List.of(lines.get(from).strip().split(" {2,}"));
        if (heads.size() < 2
                || !heads.stream().allMatch(name -> NAME.matcher(name).matches())) return List.of();
        int end = from;
        while (end < lines.size() && !lines.get(end).isBlank()) end++;
        List<Integer> cuts = cuts(lines.subList(from, end));
        if (end - from <= FEWEST_ROWS || !cells(lines.get(from), cuts).equals(heads)) return List.of();
        List<DrawnTable.Row> rows = new ArrayList<>();
        for (int at = from + 1; at < end; at++) {
            List<String> cells = cells(lines.get(at), cuts);
            // a cell of several lines, or a second line of the head
            if (cells.getFirst().isEmpty() || cells.get(1).isEmpty()) return List.of();
            rows.add(new DrawnTable.Row(at, String.join("\n", TableLines.of(List.of(heads, cells), true))));
        }
        // "Enter, Tab, Esc" is a list without a head
        long alike = lines.subList(from + 1, end).stream()
                .filter(line -> WORD.matcher(cells(line, cuts).getFirst()).lookingAt())
                .count();
        return 2 * alike < rows.size() || lines.get(from).chars().noneMatch(Character::isLowerCase) ? rows : List.of();
    }

    /** The columns at which a cell begins behind two that are blank in all lines. */
    private static List<Integer> cuts(List<String> lines) {
        BitSet filled = new BitSet();
        for (String line : lines) for (int at = 0; at < line.length(); at++) if (line.charAt(at) != ' ') filled.set(at);
        return filled.stream()
                .filter(at -> at == filled.nextSetBit(0) || at >= 2 && !filled.get(at - 1) && !filled.get(at - 2))
                .boxed()
                .toList();
    }

    private static List<String> cells(String line, List<Integer> cuts) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < cuts.size(); i++) {
            int end = i + 1 < cuts.size() ? Math.min(cuts.get(i + 1), line.length()) : line.length();
            cells.add(line.substring(Math.min(cuts.get(i), end), end).strip());
        }
        return cells;
    }
}
