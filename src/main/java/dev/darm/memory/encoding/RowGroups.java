package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The rows of a table that only name those below them: "Apples" above the prices of each region. A row may also just lack its values, so there must be a sign. */
final class RowGroups {

    private static final int LONGEST = 80;
    private static final int MOST_GROWTH = 4;
    private static final Pattern BOLD = Pattern.compile("\\*\\*|__|<b>|<strong>");

    /** Heads of what rows are grouped by. Under any other, as "Deadline", an empty cell may say that the row has none. */
    private static final Pattern OF_GROUPS = Pattern.compile(
            "(?i)[*_]*+(?:category|group|class|kind|type|section|topic|area|region|country|city|site|location|building|floor|cluster|partition"
                    + "|team|department|project|product|family|system|platform|component|module|service|package|phase|day|week"
                    + "|kategorie|gruppe|bereich|standort|abteilung|wochentag)[*_]*+");

    private static final Pattern GROUP = Pattern.compile("[*_\\[]*+[\\p{L}\\p{N}].{1," + LONGEST + "}");
    private static final Pattern TOTAL = Pattern.compile("(?i)[*_]*+(?:total|sum|subtotal|summe|gesamt)");

    private static final Pattern YEAR = Pattern.compile("(?:19|20)\\d\\d");

    private RowGroups() {}

    static boolean mayName(String words) {
        return words.length() <= LONGEST
                && (words.chars().anyMatch(Character::isLetter)
                        || YEAR.matcher(words).matches());
    }

    /**
     * Their names by the index of their line, in the table from {@code head} to {@code to}: those that alone are in bold print; or all, where the head is such a row itself, or where the table begins with one and each
     * has several rows on average. A blank name ends a group, at a total in bold print.
     */
    static Map<Integer, String> in(List<String> lines, int head, int to) {
        int from = head + 2;
        TreeMap<Integer, String> all = new TreeMap<>();
        TreeMap<Integer, String> bold = new TreeMap<>();
        TreeMap<Integer, String> totals = new TreeMap<>();
        long chars = 0;
        // where names follow each other, they are rows with empty cells, and do not count here
        int filled = 0;
        for (int at = from; at < to; at++) {
            chars += lines.get(at).length();
            List<String> cells = PassageBlocks.cells(lines.get(at));
            boolean stands = !cells.isEmpty() && BOLD.matcher(cells.getFirst()).lookingAt();
            if (!isName(cells)) {
                filled++;
                if (stands) totals.put(at, "");
                continue;
            }
            String name = MarkdownInline.plain(cells.getFirst()).strip();
            if (at + 1 == to || !mayName(name) || !stands && YEAR.matcher(name).matches()) continue;
            if (isName(PassageBlocks.cells(lines.get(at + 1))) && at > from) continue;
            all.put(at, name);
            if (stands) bold.put(at, name);
        }
        int rows = to - from - all.size();
        boolean headIsOne = isName(PassageBlocks.cells(lines.get(head))) && rows > all.size();
        TreeMap<Integer, String> groups =
                headIsOne || all.size() > 1 && all.containsKey(from) && filled >= 2 * all.size() ? all : bold;
        if (groups.isEmpty() || 2 * totals.size() > rows) return Map.of();
        groups.putAll(totals.tailMap(groups.firstKey()));
        // each group repeats the head
        return (long) groups.size()
                                * (lines.get(head).length()
                                        + lines.get(head + 1).length())
                        > MOST_GROWTH * chars
                ? Map.of()
                : groups;
    }

    /**
     * Writes the first cell of a row into the empty ones below it, where that is how the table from {@code head} to {@code to} groups its rows: it begins with a name, has
     * none twice, and lacks one in a third of its rows at least. Without that the row "cellar, 5 euros" would not say of which house.
     */
    static void fillDown(List<String> lines, int head, int to) {
        List<List<String>> rows =
                lines.subList(head + 2, to).stream().map(PassageBlocks::cells).toList();
        List<String> heads = PassageBlocks.cells(lines.get(head));
        if (rows.isEmpty()
                || heads.size() < 3
                || !OF_GROUPS.matcher(heads.getFirst()).matches()
                || rows.stream().anyMatch(row -> row.size() < 3 || isName(row))) return;
        List<String> names = rows.stream()
                .map(List::getFirst)
                .filter(name -> !name.isEmpty())
                .toList();
        if (rows.getFirst().getFirst().isEmpty()
                || 3 * names.size() > 2 * rows.size()
                || Set.copyOf(names).size() < Math.max(2, names.size())
                || !names.stream().allMatch(name -> GROUP.matcher(name).matches())) return;
        // behind numbered parts, rows without a name are the rest, not more of the last
        if (names.size() > 2
                && names.getLast().chars().anyMatch(Character::isDigit)
                && names.getLast().chars().noneMatch(Character::isLowerCase)
                && rows.subList(0, names.size()).stream()
                        .noneMatch(row -> row.getFirst().isEmpty())) return;
        String above = "";
        for (int at = 0; at < rows.size(); at++) {
            List<String> cells = new ArrayList<>(rows.get(at));
            if (!cells.getFirst().isEmpty()) above = cells.getFirst();
            else if (!cells.get(1).isEmpty() && !TOTAL.matcher(cells.get(1)).lookingAt()) {
                cells.set(0, above);
                lines.set(head + 2 + at, TableLines.row(cells));
            }
        }
    }

    /** The {@code head} of a table with {@code name} in its first cell, which stands before each row: the same row in two groups is two facts. */
    static String before(String name, String head) {
        List<String> cells = new ArrayList<>(PassageBlocks.cells(head));
        if (cells.isEmpty() || name.isEmpty()) return head;
        cells.set(0, cells.getFirst().isEmpty() || isName(cells) ? name : name + ": " + cells.getFirst());
        return TableLines.row(cells);
    }

    private static boolean isName(List<String> cells) {
        return !cells.isEmpty()
                && !cells.getFirst().isEmpty()
                && cells.stream().skip(1).allMatch(String::isEmpty);
    }
}
