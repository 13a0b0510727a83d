package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The simple tables, grid tables, list tables and CSV tables of reStructuredText as those of Markdown, whose rows {@link ClaimExtractor} reads. */
final class RestructuredTables {

    // of 32 columns at most
    private static final Pattern SIMPLE = Pattern.compile("\\s*+={2,}+(?: ++={2,}+){1,31}\\s*+");
    private static final Pattern GRID = Pattern.compile("\\s*+\\+(?:[-=]++\\+){1,32}\\s*+");
    private static final Pattern DASHES = Pattern.compile("\\s*+-{2,}+[- ]*+");
    private static final Pattern COLUMN = Pattern.compile("[-=]+");

    /** {@code * - cell} begins a row of a list table, {@code - cell} goes on with it. */
    private static final Pattern CELL = Pattern.compile("(\\s*(\\*\\s+)?)-(?:\\s+(.*))?");

    private static final String HEADER = ":header:";
    private static final String HEADER_ROWS = ":header-rows:\\s*[1-9]";

    private final List<List<StringBuilder>> rows = new ArrayList<>();
    private boolean headed;

    private RestructuredTables() {}

    /** The simple table or grid table that begins at {@code from}, in as many lines as it had; empty when none does. */
    static Optional<List<String>> at(List<String> lines, int from) {
        if (from > 0 && !lines.get(from - 1).isBlank()) return Optional.empty();
        RestructuredTables table = new RestructuredTables();
        int end = SIMPLE.matcher(lines.get(from)).matches()
                ? table.simple(lines, from)
                : GRID.matcher(lines.get(from)).matches() ? table.grid(lines, from) : from;
        return table.rows.isEmpty() ? Optional.empty() : Optional.of(table.written(end - from));
    }

    /** The same for the lines inside the directive {@code list-table}. */
    static List<String> ofList(List<String> inside) {
        RestructuredTables table = new RestructuredTables();
        int column = -1;
        for (String line : inside) {
            Matcher cell = CELL.matcher(line);
            boolean begins = cell.matches() && (column < 0 ? cell.group(2) != null : cell.end(1) == column);
            if (begins) {
                column = cell.end(1);
                if (cell.group(2) != null) table.rows.add(new ArrayList<>());
                table.rows.getLast().add(new StringBuilder(cell.group(3) == null ? "" : cell.group(3)));
            } else if (column < 0) {
                table.headed |= line.strip().matches(HEADER_ROWS);
            } else {
                table.rows.getLast().getLast().append(' ').append(line.strip());
            }
        }
        return table.written(inside.size());
    }

    /** The same for the lines inside the directive {@code csv-table}, in one line more. */
    static List<String> ofValues(List<String> inside) {
        List<String> values = new ArrayList<>();
        boolean headed = false;
        for (String written : inside) {
            String line = written.strip();
            headed |= line.startsWith(HEADER) || line.matches(HEADER_ROWS);
            if (line.startsWith(HEADER)) values.add(line.substring(HEADER.length()));
            else if (!line.matches(":[\\w-]+:.*")) values.add(line);
        }
        List<List<String>> rows = CsvRecords.rows(values, ',').rows().stream()
                .map(row -> row.cells().stream().map(Texts::folded).toList())
                .toList();
        return TableLines.filling(TableLines.of(rows, headed), inside.size() + 1);
    }

    /** A row goes on in the lines whose first column is empty. Returns the index behind the last border. */
    private int simple(List<String> lines, int from) {
        List<Integer> columns = columns(lines.get(from));
        for (int at = from + 1; at < lines.size(); at++) {
            String line = lines.get(at);
            if (SIMPLE.matcher(line).matches()) {
                boolean last = at + 1 == lines.size() || lines.get(at + 1).isBlank() || headed;
                if (last) return at + 1;
                headed = true;
            } else if (!line.isBlank() && !DASHES.matcher(line).matches()) {
                List<String> cells = cells(line, columns, 0);
                add(
                        cells,
                        rows.isEmpty() || !cells.isEmpty() && !cells.getFirst().isEmpty());
            }
        }
        rows.clear();
        return from;
    }

    private int grid(List<String> lines, int from) {
        List<Integer> columns = columns(lines.get(from));
        boolean begins = true;
        int at = from + 1;
        for (; at < lines.size() && !lines.get(at).isBlank(); at++) {
            String line = lines.get(at).stripTrailing();
            boolean border = line.strip().startsWith("+");
            headed |= border && line.contains("+=");
            if (!border) add(cells(line.substring(0, line.length() - 1), columns, 1), begins);
            begins = border;
        }
        return at;
    }

    /** Where the columns begin. */
    private static List<Integer> columns(String border) {
        return COLUMN.matcher(border).results().map(one -> one.start()).toList();
    }

    /** @param wall how many characters part two columns and are no text */
    private static List<String> cells(String line, List<Integer> columns, int wall) {
        List<String> cells = new ArrayList<>();
        long walls = line.chars().filter(c -> c == '|').count();
        int first = 0;
        for (int i = 0; i < columns.size() && columns.get(i) < line.length(); i++) {
            int end = Math.min(line.length(), i + 1 < columns.size() ? columns.get(i + 1) - wall : line.length());
            cells.add("");
            // without its wall a cell goes on in the next column
            if (wall > 0 && end + wall < line.length() && walls < columns.size() && "|+".indexOf(line.charAt(end)) < 0)
                continue;
            cells.set(first, line.substring(columns.get(first), end).strip());
            first = i + 1;
        }
        return cells;
    }

    private void add(List<String> cells, boolean begins) {
        if (begins) rows.add(new ArrayList<>());
        List<StringBuilder> row = rows.getLast();
        for (int i = 0; i < cells.size(); i++) {
            if (i == row.size()) row.add(new StringBuilder());
            row.get(i).append(' ').append(cells.get(i));
        }
    }

    private List<String> written(int lines) {
        return TableLines.filling(TableLines.of(rows, headed), lines);
    }
}
