package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The rows of a table whose cells may span several columns and rows. Such a cell is repeated, so that each row can be read by itself. */
public final class TableGrid {

    private static final int MOST_COLUMNS = 200;
    private static final int MOST_SPANNED_ROWS = 1000;

    /** Characters that any table may repeat, and so many more for each that it has: rows beyond that are left empty, or a small table would give a large text. */
    private static final int REPEATED = 1000;

    private static final int REPEATED_FOR_EACH = 10;

    /** The characters that a cell takes beside its text. */
    private static final int WALL = 3;

    private static final Pattern NO_LONGER =
            Pattern.compile("(?i)(?:discontinued|deprecated|retired|former|archived|obsolete|unsupported|planned)\\b");
    private static final Pattern OF_A_TIMETABLE = Pattern.compile(
            "(?i)\\P{L}*+(?:(?:\\p{L}++ )?break|lunch|dinner|breakfast|coffee|registration|welcome|keynote|\\p{L}*pause)(?: (?:and|&|with) .*|\\P{L}*+)");

    /** A cell, and into how many rows to come it reaches. */
    private record Cell(String text, int rows) {}

    private long room = REPEATED;
    private List<Cell> above = List.of();
    private List<Cell> row = new ArrayList<>();
    private int added;
    private int ended;
    private boolean divided;

    /**
     * Whether a cell over all columns names the rows below it. One within a table may also be a remark on the row above, or a break in a timetable.
     *
     * @param divided whether such a cell stands right below the head
     */
    public static boolean namesRows(String cell, boolean divided) {
        String words = MarkdownInline.plain(cell).strip();
        return (divided || NO_LONGER.matcher(words).lookingAt())
                && RowGroups.mayName(words)
                && !OF_A_TIMETABLE.matcher(words).matches()
                && !Assertion.closed(words)
                && !Assertion.states(words);
    }

    /**
     * Adds a cell to the open row; those beyond {@value #MOST_COLUMNS} columns are left out.
     *
     * @param columns how many it spans, as the document writes it; 1 where that is no number
     * @param rows the same, {@value #MOST_SPANNED_ROWS} at most
     */
    public void add(String text, String columns, String rows) {
        room += REPEATED_FOR_EACH * (text.length() + WALL);
        added++;
        carry();
        int below = span(rows, MOST_SPANNED_ROWS) - 1;
        for (int i = 0; i < span(columns, MOST_COLUMNS) && row.size() < MOST_COLUMNS; i++) take(new Cell(text, below));
    }

    /** How many cells the open row has, with those that reach down into it. */
    int width() {
        carry();
        return row.size();
    }

    /** As {@link #endRow}; a cell over all columns that {@linkplain #namesRows names rows} is given once, in bold print, which {@link RowGroups} know. */
    List<String> endRowOrName() {
        boolean one = added == 1 && width() > 2 && row.stream().distinct().count() == 1;
        boolean belowTheHead = ended > 0;
        divided |= one && ended == 1 && namesRows(row.getFirst().text(), true);
        List<String> cells = endRow();
        return one && belowTheHead && !cells.isEmpty() && namesRows(cells.getFirst(), divided)
                ? List.of("**" + MarkdownInline.plain(cells.getFirst()).strip() + "**")
                : cells;
    }

    /** Ends the open row, and returns its cells. */
    public List<String> endRow() {
        added = 0;
        ended++;
        carry();
        above = row;
        row = new ArrayList<>();
        boolean fits = room >= 0;
        room = Math.max(0, room);
        return fits ? above.stream().map(Cell::text).toList() : List.of();
    }

    private void carry() {
        while (row.size() < above.size() && above.get(row.size()).rows() > 0) {
            Cell cell = above.get(row.size());
            take(new Cell(cell.text(), cell.rows() - 1));
        }
    }

    private void take(Cell cell) {
        room -= cell.text().length() + WALL;
        row.add(cell);
    }

    private static int span(String written, int most) {
        String value = written.strip();
        return value.matches("[1-9]\\d{0,4}") ? Math.min(most, Integer.parseInt(value)) : 1;
    }
}
