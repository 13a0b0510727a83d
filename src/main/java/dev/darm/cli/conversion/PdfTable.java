package dev.darm.cli.conversion;

import dev.darm.cli.conversion.PdfColumns.Piece;
import dev.darm.cli.conversion.PdfLine.Cell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Printed lines that stand in {@linkplain PdfColumns columns}. A table that goes on over the end of a page keeps its head.
 *
 * @param start the index of its first line
 * @param end the index behind its last
 * @param head the names of its columns; empty where it shows none
 */
record PdfTable(int start, int end, PdfColumns columns, List<String> head, List<List<String>> rows) {

    private static final int FEWEST_ROWS = 3;

    /** So many sizes of a letter lie between two rows at most, and between the top of a head and the first row. */
    private static final int APART = 3;

    /** The same for rows that begin and end where the first does, as a browser prints them. */
    private static final int PADDED = 5;

    private static final int HEAD = 8;
    private static final int HIGHEST_CELL = 10;

    /** Letters that are so many times as large as those of a table are no part of it. */
    private static final double LARGER = 1.15;

    /** Notes and titles that may stand between the parts of a table on two pages. */
    private static final int BETWEEN_PAGES = 3;

    private static final Pattern MARK = Pattern.compile("\\W|\\(?\\w{1,3}[.)]|[\\d.]+");
    private static final Pattern YEAR = Pattern.compile("\\b(?:19|20)\\d\\d\\b");
    private static final Pattern CAPTION =
            Pattern.compile("(?i)(?:table|tabelle|tableau|tabla|figure|exhibit)\\s+\\S*\\d.*");

    /** The tables among {@code lines}, by their start. */
    static Map<Integer, PdfTable> in(List<PdfLine> lines) {
        TreeMap<Integer, PdfTable> tables = new TreeMap<>();
        Optional<PdfTable> last = Optional.empty();
        int at = 0;
        while (at < lines.size()) {
            Optional<PdfTable> table = at(lines, at, last);
            at = Math.max(at + 1, table.map(PdfTable::end).orElse(0));
            if (table.isEmpty()) continue;
            tables.put(table.get().start, table.get());
            last = table;
        }
        return tables;
    }

    private static Optional<PdfTable> at(List<PdfLine> lines, int seed, Optional<PdfTable> last) {
        PdfLine first = lines.get(seed);
        if (first.cells().size() < 2 || first.fixed() || isItem(first)) return Optional.empty();
        Optional<PdfColumns> found = PdfColumns.of(lines.subList(seed, reach(lines, seed)));
        if (found.isEmpty()) return Optional.empty();
        PdfColumns columns = found.get();
        int start = start(lines, seed, columns, last.map(PdfTable::end).orElse(0));
        int end = end(lines, seed, columns);
        if (end == seed
                || lines.subList(seed, end).stream().filter(PdfLine::fixed).count() * 2 > end - seed)
            return Optional.empty();
        // labels and their values, twice beside each other
        IntSummaryStatistics pairs = lines.subList(start, end).stream()
                .mapToInt(line -> PdfEntries.pairs(line).size())
                .summaryStatistics();
        if (pairs.getMin() > 0 && pairs.getMax() > 1) return Optional.empty();
        PdfRows.Grid grid = new PdfRows(lines.subList(start, end), columns).grid();
        Optional<PdfTable> before = last.filter(other -> start - other.end <= BETWEEN_PAGES
                && lines.get(other.end - 1).page() + 1 == first.page()
                && other.columns.resemble(columns));
        List<String> head = grid.head();
        List<List<String>> rows = new ArrayList<>(grid.rows());
        if (before.isPresent() && (head.isEmpty() || grid.guessed())) {
            if (!head.isEmpty()) rows.addFirst(head);
            head = before.get().head;
            if (!rows.isEmpty() && rows.getFirst().equals(head)) rows.removeFirst();
        }
        if (head.isEmpty())
            head = last.filter(other ->
                            start - other.end <= 1 && lines.get(other.end - 1).page() == first.page())
                    .map(other -> other.yearsFor(columns))
                    .orElse(head);
        long full = rows.stream()
                .filter(row -> row.stream().filter(cell -> !cell.isEmpty()).count() > 1)
                .count();
        // blocks of text beside each other are drawn one after the other, rows from left to right
        long drawnAsRows = lines.subList(start, end).stream()
                .filter(line -> line.cells().size() > 1)
                .count();
        if (2 * drawnAsRows < full) return Optional.empty();
        boolean form =
                rows.size() == 1 && !head.isEmpty() && !grid.guessed() && columns.size() > 2 && first.standsOut();
        return form || full >= (before.isPresent() ? 1 : head.isEmpty() ? FEWEST_ROWS : FEWEST_ROWS - 1)
                ? Optional.of(new PdfTable(start, end, columns, head, rows))
                : Optional.empty();
    }

    /** Accounts leave room between their parts. The head for a part right below this one, with one column or two for each of its years; empty where it has other columns. */
    private List<String> yearsFor(PdfColumns next) {
        List<String> names = headOfAll();
        if (names.size() < 3 || !names.stream().skip(1).allMatch(YEAR.asPredicate())) return List.of();
        List<String> once = names.stream().distinct().toList();
        return columns.resemble(next)
                ? head
                : once.size() < names.size() && once.size() == next.size() ? once : List.of();
    }

    /** A text behind a bullet or a number; two figures are a subtotal. */
    private static boolean isItem(PdfLine line) {
        return line.cells().size() == 2
                && MARK.matcher(line.cells().getFirst().text()).matches()
                && !(PdfRows.AMOUNT.matcher(line.cells().getFirst().text()).matches()
                        && PdfRows.AMOUNT.matcher(line.cells().getLast().text()).matches());
    }

    /** The index behind the lines that may be rows: they end before a text that runs through a gap of the row above. */
    private static int reach(List<PdfLine> lines, int seed) {
        PdfLine row = lines.get(seed);
        double lowest = row.y();
        int end = seed + 1;
        for (; end < lines.size() && follows(lines.get(end), lines.get(seed), lowest); end++) {
            PdfLine line = lines.get(end);
            lowest = Math.max(lowest, line.y());
            List<Cell> cells = row.cells();
            if (line.cells().size() > 1) row = line;
            else if (!namesRows(lines, end, cells.size())
                    && line.left() < cells.getFirst().right()
                    && line.right() > cells.get(1).left()
                    && !PdfRows.isRule(line)) break;
        }
        return end;
    }

    /** Whether the line {@code at} is a title between two rows of {@code width} cells, however far it reaches. */
    private static boolean namesRows(List<PdfLine> lines, int at, int width) {
        PdfLine line = lines.get(at);
        if (width < 3 || at == 0 || at + 1 == lines.size() || line.cells().size() > 1) return false;
        PdfLine below = lines.get(at + 1);
        return below.cells().size() == width
                && below.page() == line.page()
                && line.left() < below.cells().getFirst().right()
                && line.size() <= below.size() * LARGER
                && !line.text().matches(".*[.:]")
                && !CAPTION.matcher(line.text()).matches();
    }

    private static boolean follows(PdfLine line, PdfLine seed, double lowest) {
        boolean row = line.cells().size() > 1
                && seed.cells().size() > 2
                && (Math.abs(line.left() - seed.left()) < line.size()
                        && Math.abs(line.right() - seed.right()) < line.size());
        return line.page() == seed.page()
                && line.y() - lowest < line.size() * (row ? PADDED : APART)
                && seed.y() - line.y() < line.size() * HEAD
                && lowest - line.y() < line.size() * HIGHEST_CELL;
    }

    /** The index behind the last row. Words over columns of figures begin the next table. */
    private static int end(List<PdfLine> lines, int seed, PdfColumns columns) {
        double lowest = lines.get(seed).y();
        boolean figures = false;
        int end = seed;
        for (int at = seed; at < lines.size() && follows(lines.get(at), lines.get(seed), lowest); at++) {
            PdfLine line = lines.get(at);
            lowest = Math.max(lowest, line.y());
            if (PdfRows.isRule(line) || namesRows(lines, at, columns.size())) continue;
            List<Piece> pieces = columns.pieces(line);
            if (!belongs(line, pieces, columns) || line.size() > lines.get(seed).size() * LARGER) break;
            List<String> values = pieces.stream()
                    .filter(piece -> piece.first() > 0)
                    .map(Piece::text)
                    .toList();
            if (figures && values.size() > 1 && values.stream().allMatch(value -> value.matches("\\p{Lu}\\p{Ll}.*")))
                break;
            // pairs have no rows that name others, so a title between them is a heading
            if (columns.size() == 2 && values.isEmpty() && line.bold() && !PdfRows.goesOn(line.text())) break;
            boolean heads = line.standsOut()
                    && line.cells().size() > 1
                    && line.text().chars().noneMatch(Character::isDigit);
            if (heads
                    && at > seed
                    && lines.get(seed).standsOut()
                    && !lines.get(at - 1).standsOut()) break;
            if (values.size() == columns.size() - 1) figures = values.stream().allMatch(PdfRows::isFigure);
            if (!values.isEmpty() || end == at && PdfRows.goesOn(line.text())) end = at + 1;
        }
        return end;
    }

    /** Running text begins in the first column and goes on over the next. */
    private static boolean belongs(PdfLine line, List<Piece> pieces, PdfColumns columns) {
        return columns.reach(line)
                && !CAPTION.matcher(line.text()).matches()
                && !isItem(line)
                && (line.cells().size() > 2
                        || pieces.stream()
                                .noneMatch(piece -> piece.spans()
                                        && (piece.first() == 0 || line.cells().size() == 1 && pieces.size() > 1)));
    }

    /** The index of the first line of the head, of which a file may have each cell by itself; no lower than {@code least}. */
    private static int start(List<PdfLine> lines, int seed, PdfColumns columns, int least) {
        PdfLine first = lines.get(seed);
        double top = first.y();
        int start = seed;
        for (int at = seed - 1; at >= least; at--) {
            PdfLine line = lines.get(at);
            List<Piece> pieces = columns.pieces(line);
            if (line.page() != first.page()
                    || top - line.y() > line.size() * APART
                    || Math.abs(first.y() - line.y()) > line.size() * HEAD
                    || line.size() > first.size() * LARGER
                    || !PdfRows.isRule(line) && !belongs(line, pieces, columns)) break;
            // a title above all else stays a line of its own
            boolean title = pieces.size() == 1
                    && (pieces.getFirst().first() == 0 || pieces.getFirst().spans());
            if (!title || line.y() >= top - 1) start = at;
            if (!title) top = Math.min(top, line.y());
        }
        return start;
    }

    /** A table; or pairs, where two columns have no names or one row has one value. */
    String markdown() {
        List<Integer> filled = IntStream.range(0, columns.size())
                .filter(column -> !rows.getFirst().get(column).isEmpty())
                .boxed()
                .toList();
        if (rows.size() == 1 && filled.size() == 1 && !head.isEmpty())
            return "- " + escaped(head.get(filled.getFirst())) + ": "
                    + escaped(rows.getFirst().get(filled.getFirst()));
        if (columns.size() == 2 && head.isEmpty())
            return rows.stream()
                    .map(row -> "- " + escaped(row.get(0)) + (row.get(1).isEmpty() ? "" : ": " + escaped(row.get(1))))
                    .collect(Collectors.joining("\n"));
        return MarkdownText.table(
                cells(headOfAll()), rows.stream().map(PdfTable::cells).toList(), columns.size());
    }

    /** Accounts have items and their sums in two columns below each year: the one without a name gets that of its neighbour, where no row has figures in both. */
    private List<String> headOfAll() {
        List<String> names = new ArrayList<>(head);
        for (int left = 1; left + 1 < head.size(); left += 2) {
            List<String> both = head.subList(left, left + 2);
            String year = String.join("", both);
            if (!both.contains("") || !YEAR.matcher(year).find() || isFilledInBoth(left)) return head;
            Collections.fill(names.subList(left, left + 2), year);
        }
        return names;
    }

    private boolean isFilledInBoth(int left) {
        return rows.stream()
                .anyMatch(row -> row.subList(left, left + 2).stream()
                        .allMatch(cell -> cell.chars().anyMatch(Character::isLetterOrDigit)));
    }

    private static List<String> cells(List<String> row) {
        return row.stream().map(cell -> escaped(cell).replace("|", "\\|")).toList();
    }

    private static String escaped(String text) {
        return MarkdownText.escaped(text.replaceFirst(":$", ""));
    }
}
