package dev.darm.memory.recall;

import dev.darm.memory.encoding.Terms;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A row of a table or a record, read back from its claim: {@code head: cell; head: cell}.
 *
 * @param place all that stands before the first head, or before a colon within the first cell
 */
public record Row(String place, List<Cell> cells) {

    private static final Row NONE = new Row("", List.of());
    private static final Pattern NEXT_CELL = Pattern.compile("; (?=[^:;]{1,60}: )");
    private static final Pattern REMARK = Pattern.compile("[(\\[][^)\\]]{0,40}[)\\]]");
    private static final Pattern YES = Pattern.compile("(?i)(?:yes|true|[\u2713\u2714\u2705]\uFE0F?)\\.?");
    private static final Pattern NO = Pattern.compile("(?i)(?:no|false|[\u2717\u2718\u274C]\uFE0F?)\\.?");

    /** A cell, and the name of its column. */
    public record Cell(String head, String value) {

        /** The terms of its head, without a unit in brackets. */
        public List<String> terms() {
            return Terms.informative(REMARK.matcher(head).replaceAll(" ").replace('_', ' '));
        }

        /** Whether all terms of its head are among {@code asked}. */
        public boolean isNamedBy(Collection<String> asked) {
            return !terms().isEmpty() && asked.containsAll(terms());
        }

        public boolean saysYes() {
            return YES.matcher(value).matches();
        }

        public boolean saysNo() {
            return NO.matcher(value).matches();
        }
    }

    /** That of {@code claim}; without cells unless it has two at least. */
    public static Row of(String claim) {
        if (!claim.contains("; ")) return NONE;
        String[] parts = NEXT_CELL.split(claim, -1);
        int colon = parts[0].lastIndexOf(": ");
        if (parts.length < 2 || colon < 0) return NONE;
        int place = parts[0].lastIndexOf(": ", colon - 1);
        List<Cell> cells = new ArrayList<>();
        cells.add(new Cell(parts[0].substring(place < 0 ? 0 : place + 2, colon), parts[0].substring(colon + 2)));
        for (int at = 1; at < parts.length; at++) {
            String[] cell = parts[at].split(": ", 2);
            cells.add(new Cell(cell[0], cell[1]));
        }
        return new Row(parts[0].substring(0, Math.max(0, place)), cells);
    }
}
