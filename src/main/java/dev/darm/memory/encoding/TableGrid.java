package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;

/** The rows of a table whose cells may span several columns and rows. Such a cell is repeated, so that each row can be read by itself. */
public final class TableGrid {

    private static final int MOST_COLUMNS = 200;
    private static final int MOST_SPANNED_ROWS = 1000;

    /** Characters that any table may repeat, and so many more for each that it has: rows beyond that are left empty, or a small table would give a large text. */
    private static final int REPEATED = 1000;

    private static final int REPEATED_FOR_EACH = 10;

    /** The characters that a cell takes beside its text. */
    private static final int WALL = 3;

    /** A cell, and into how many rows to come it reaches. */
    private record Cell(String text, int rows) {}

    private long room = REPEATED;
    private List<Cell> above = List.of();
    private List<Cell> row = new ArrayList<>();

    /** Whether a cell over all columns names the rows below it, as "Discontinued" and "2016" do. A sentence is mostly a remark on the row above. */
    public static boolean namesRows(String cell) {
        String words = MarkdownInline.plain(cell).strip();
        return RowGroups.mayName(words) && !Assertion.closed(words) && !Assertion.states(words);
    }

    /**
     * Adds a cell to the open row; those beyond {@value #MOST_COLUMNS} columns are left out.
     *
     * @param columns how many it spans, as the document writes it; 1 where that is no number
     * @param rows the same, {@value #MOST_SPANNED_ROWS} at most
     */
    public void add(String text, String columns, String rows) {
        room += REPEATED_FOR_EACH * (text.length() + WALL);
        carry();
        int below = span(rows, MOST_SPANNED_ROWS) - 1;
        for (int i = 0; i < span(columns, MOST_COLUMNS) && row.size() < MOST_COLUMNS; i++) take(new Cell(text, below));
    }

    /** How many cells the open row has, with those that reach down into it. */
    int width() {
        carry();
        return row.size();
    }

    /** Ends the open row, and returns its cells. */
    public List<String> endRow() {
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
