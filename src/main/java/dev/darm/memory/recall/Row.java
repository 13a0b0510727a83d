package dev.darm.memory.recall;

import dev.darm.memory.encoding.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A row of a table or a record, read back from its claim: {@code head: cell; head: cell}, perhaps behind its place. */
public record Row(List<Cell> cells) {

    private static final Row NONE = new Row(List.of());
    private static final Pattern NEXT_CELL = Pattern.compile("; (?=[^:;]{1,60}: )");
    private static final Pattern REMARK = Pattern.compile("[(\\[][^)\\]]{0,40}[)\\]]");

    /** A cell, and the name of its column. */
    public record Cell(String head, String value) {

        /** The terms of its head, without a unit in brackets. */
        public List<String> terms() {
            return Terms.informative(REMARK.matcher(head).replaceAll(" ").replace('_', ' '));
        }
    }

    /** That of {@code claim}; without cells unless it has two at least. */
    public static Row of(String claim) {
        if (!claim.contains("; ")) return NONE;
        List<Cell> cells = new ArrayList<>();
        for (String part : NEXT_CELL.split(claim)) {
            int colon = cells.isEmpty() ? part.lastIndexOf(": ") : part.indexOf(": ");
            if (colon < 0) return NONE;
            int place = part.lastIndexOf(": ", colon - 1);
            cells.add(new Cell(part.substring(place < 0 ? 0 : place + 2, colon), part.substring(colon + 2)));
        }
        return cells.size() < 2 ? NONE : new Row(cells);
    }
}
