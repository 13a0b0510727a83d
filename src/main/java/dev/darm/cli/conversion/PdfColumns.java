package dev.darm.cli.conversion;

import dev.darm.cli.conversion.PdfLine.Cell;
import dev.darm.cli.conversion.PdfLine.Word;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The columns of a printed table: the stretches of the page's width that the cells of its rows fill, from left to right. Places are in points. */
final class PdfColumns {

    /** Edges that lie no further apart are one. */
    private static final double ALIGNED = 2;

    private static final int HEAD_LINES = 2;
    private static final int LONGEST_NAME = 5;

    private final List<Stretch> columns;

    private record Stretch(double left, double right) {

        private boolean meets(double from, double to) {
            return from < right && to > left;
        }

        /** Whether a cell of {@code row} lies here and not in {@code other}. */
        private boolean hasOwn(List<Cell> row, Stretch other) {
            return row.stream()
                    .anyMatch(cell -> meets(cell.left(), cell.right()) && !other.meets(cell.left(), cell.right()));
        }

        private long filled(List<List<Cell>> rows, Stretch other) {
            return rows.stream().filter(row -> hasOwn(row, other)).count();
        }

        private double distance(Cell cell) {
            return Math.max(left - cell.right(), cell.left() - right);
        }
    }

    private PdfColumns(List<Stretch> columns) {
        this.columns = columns;
    }

    /** Those of the lines with the commonest number of cells, and those that only fuller lines have; empty where these do not stand below each other. */
    static Optional<PdfColumns> of(List<PdfLine> lines) {
        List<List<Cell>> rows = lines.stream()
                .map(PdfLine::cells)
                .filter(cells -> cells.size() > 1)
                .toList();
        Map<Integer, List<List<Cell>>> bySize =
                rows.stream().collect(Collectors.groupingBy(List::size, TreeMap::new, Collectors.toList()));
        List<List<Cell>> usual = Collections.max(
                bySize.values(),
                Comparator.comparingInt(
                        (List<List<Cell>> some) -> some.size() * some.getFirst().size()));
        List<Stretch> columns = new ArrayList<>();
        // the widest first: narrow figures at the edge of a column would miss a head in its middle
        usual.stream()
                .sorted(Comparator.comparingDouble(row -> row.stream()
                        .skip(1)
                        .mapToDouble(cell -> cell.left() - cell.right())
                        .sum()))
                .forEach(row -> widen(columns, row));
        for (List<Cell> row : rows) if (row.size() > usual.getFirst().size()) widen(columns, row);
        // a head in the middle of its column may miss figures that stand at its edge
        for (int i = columns.size() - 1; i > 0; i--) {
            Stretch left = columns.get(i - 1);
            Stretch right = columns.get(i);
            if (Math.min(left.filled(rows, right), right.filled(rows, left)) > HEAD_LINES
                    || rows.stream().anyMatch(row -> left.hasOwn(row, right) && right.hasOwn(row, left))) continue;
            columns.set(i - 1, new Stretch(left.left, right.right));
            columns.remove(i);
        }
        return columns.size() < 2 ? Optional.empty() : Optional.of(new PdfColumns(columns));
    }

    /** A cell that meets two columns widens neither. */
    private static void widen(List<Stretch> columns, List<Cell> row) {
        for (Cell cell : row) {
            int[] met = met(columns, cell.left(), cell.right());
            if (met.length == 0) columns.add(new Stretch(cell.left(), cell.right()));
            if (met.length != 1) continue;
            Stretch was = columns.get(met[0]);
            columns.set(met[0], new Stretch(Math.min(was.left, cell.left()), Math.max(was.right, cell.right())));
        }
        columns.sort(Comparator.comparingDouble(Stretch::left));
    }

    private static int[] met(List<Stretch> columns, double from, double to) {
        return IntStream.range(0, columns.size())
                .filter(i -> columns.get(i).meets(from, to))
                .toArray();
    }

    int size() {
        return columns.size();
    }

    /** Whether {@code other} has as many, in the same places but for the margin of a facing page. */
    boolean resemble(PdfColumns other) {
        double shift = other.columns.getFirst().left - columns.getFirst().left;
        return size() == other.size()
                && IntStream.range(0, size())
                        .allMatch(i ->
                                other.columns.get(i).meets(columns.get(i).left + shift, columns.get(i).right + shift));
    }

    /** The words of a line in one column or over several, both counted from 0. */
    record Piece(int first, int last, String text) {

        boolean spans() {
            return last > first;
        }
    }

    /** The cells of {@code line} by their columns; two that stood too close to be told apart are parted. */
    List<Piece> pieces(PdfLine line) {
        List<Piece> pieces = new ArrayList<>();
        for (Cell cell : line.cells()) {
            List<Word> words = cell.words();
            int from = 0;
            for (int at = 1; at <= words.size(); at++) {
                // in running text some word begins where a column does
                boolean prose = line.cells().size() == 1 && at - from > LONGEST_NAME;
                if (at < words.size() && (prose || !begins(words.get(at), words.get(at - 1)))) continue;
                pieces.add(piece(new Cell(words.subList(from, at))));
                from = at;
            }
        }
        return pieces;
    }

    /** Whether {@code word} is the first in a column, and keeps to one of its edges. */
    private boolean begins(Word word, Word before) {
        return columns.stream()
                .skip(1)
                .anyMatch(column -> before.right() <= column.left
                        && (Math.abs(word.left() - column.left) < ALIGNED
                                || Math.abs(word.right() - column.right) < ALIGNED));
    }

    private Piece piece(Cell cell) {
        int[] met = met(columns, cell.left(), cell.right());
        if (met.length > 0) return new Piece(met[0], met[met.length - 1], cell.text());
        int nearest =
                columns.indexOf(Collections.min(columns, Comparator.comparingDouble(column -> column.distance(cell))));
        return new Piece(nearest, nearest, cell.text());
    }

    /** Whether some of {@code line} lies within the table's width. */
    boolean reach(PdfLine line) {
        return line.left() < columns.getLast().right && line.right() > columns.getFirst().left;
    }
}
