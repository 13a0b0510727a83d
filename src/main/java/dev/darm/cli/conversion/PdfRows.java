package dev.darm.cli.conversion;

import dev.darm.cli.conversion.PdfColumns.Piece;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The head and the rows of a printed table, each with a text for every column. A cell may take several lines, and a file may have these in any order.
 * A row of data as the head would have every other row say something false, so in doubt the columns stay without names.
 */
final class PdfRows {

    private static final String YEAR = "(?:19|20)\\d\\d(?:\\s?[-–/]\\s?\\d{1,4})?\\W?";

    /** A number with its signs; a year may name a column. */
    private static final Pattern FIGURE = Pattern.compile("(?!" + YEAR + "$)(?=.*\\d)\\P{L}+");

    private static final Pattern WITH_UNIT =
            Pattern.compile("(?!" + YEAR + ")\\p{Sc}?\\d[\\d.,]*(?: \\p{L}{1,9}){1,2}");
    private static final Pattern NO_FIGURE = Pattern.compile("(?i)[^\\p{L}\\d%]{1,3}|n[./]?a\\.?");
    private static final Pattern OPEN_END = Pattern.compile(".*(?:[,/&]| (?:and|or|of|und|oder|et|ou|de|y))");
    private static final Pattern OF_A_HEAD = Pattern.compile("\\(|\\b(?:19|20)\\d\\d\\b");

    /** A sum with its name in the column of the amounts. */
    private static final Pattern SUM = Pattern.compile("(?i)(\\p{L}*(?:total|summe)\\p{L}*):? (\\p{Sc}? ?\\d.*)");

    /** Of money, with two decimals. */
    static final Pattern AMOUNT = Pattern.compile("\\p{Sc}?\\d[\\d.,]{0,12}[.,]\\d\\d");

    private static final Pattern NAME_OF_AN_AMOUNT = Pattern.compile("\\p{Lu}\\p{L}{2}.*");

    private static final Pattern RULE = Pattern.compile("[-=_–—\\s]{5,}");
    private static final double NEARER = 0.85;
    private static final int MOST_SUMMED = 50;
    private static final int LONGEST_NAME = 6;
    private static final int LONGEST_HEAD = 8;

    private final int width;

    /** The printed lines from the top. */
    private final List<List<String>> lines = new ArrayList<>();

    /** Their places. */
    private final List<Double> heights = new ArrayList<>();

    /** The columns behind the first that mostly hold figures. */
    private final int[] ofFigures;

    /** How many lines at the top stand out, where not all do. */
    private final int bold;

    PdfRows(List<PdfLine> printed, PdfColumns columns) {
        this.width = columns.size();
        double y = Double.NEGATIVE_INFINITY;
        int plain = Integer.MAX_VALUE;
        for (PdfLine line : printed.stream()
                .filter(one -> !isRule(one))
                .sorted(Comparator.comparingDouble(PdfLine::y))
                .toList()) {
            if (line.y() - y > line.size() * 0.4) {
                lines.add(new ArrayList<>(Collections.nCopies(width, "")));
                y = line.y();
                heights.add(y);
            }
            if (!line.standsOut()) plain = Math.min(plain, lines.size() - 1);
            List<String> cells = lines.getLast();
            for (Piece piece : columns.pieces(line)) {
                // a name holds for each column below it, a value for one
                int last = piece.first() == 0
                                || isFigure(piece.text())
                                || piece.text().split(" ").length > LONGEST_NAME
                        ? piece.first()
                        : piece.last();
                for (int column = piece.first(); column <= last; column++)
                    cells.set(column, joined(cells.get(column), piece.text()));
            }
        }
        this.bold = plain > LONGEST_HEAD ? 0 : plain;
        this.ofFigures = IntStream.range(1, width).filter(this::holdsFigures).toArray();
    }

    /** A line of dashes. */
    static boolean isRule(PdfLine line) {
        return line.cells().stream().allMatch(cell -> RULE.matcher(cell.text()).matches());
    }

    static boolean isFigure(String cell) {
        return FIGURE.matcher(cell).matches();
    }

    private boolean holdsFigures(int column) {
        List<String> cells = lines.stream()
                .map(line -> line.get(column))
                .filter(cell -> !cell.isEmpty())
                .toList();
        long figures = cells.stream().filter(PdfRows::isValue).count();
        return figures > 1 && figures * 3 > cells.size() || figures == 1 && cells.size() == 1;
    }

    /** Whether half of what {@code line} has in the columns of figures are such, or say that there is none. */
    private boolean isData(List<String> line) {
        List<String> cells = IntStream.of(ofFigures)
                .mapToObj(line::get)
                .filter(cell -> !cell.isEmpty())
                .toList();
        long figures = cells.stream().filter(PdfRows::isValue).count();
        return figures > 0 && figures * 2 >= cells.size();
    }

    private static boolean isValue(String cell) {
        return isFigure(cell)
                || NO_FIGURE.matcher(cell).matches()
                || WITH_UNIT.matcher(cell).matches();
    }

    /** The lines above the first row of figures. Where rows have names, figures without one are a part of the head, such as "(1990=100)". */
    private int aboveFigures() {
        if (ofFigures.length == 0) return 0;
        boolean named = lines.stream()
                        .filter(this::isData)
                        .filter(line -> !line.getFirst().isEmpty())
                        .count()
                > 1;
        int above = 0;
        for (; above < lines.size(); above++) {
            List<String> line = lines.get(above);
            // rows may have words where others have figures
            boolean second = !line.contains("")
                    && !goesOn(line.getFirst())
                    && lines.subList(0, above).stream().anyMatch(other -> !other.contains(""));
            if (second
                    || above == bold
                            && bold > 0
                            && (!line.getFirst().isEmpty() && !goesOn(line.getFirst()) || above + 1 == lines.size()))
                break;
            if (isData(line)
                    && (!named
                            || line.stream().noneMatch(OF_A_HEAD.asPredicate())
                            || !line.getFirst().isEmpty()
                            || above > 0 && isLabel(lines.get(above - 1)))) break;
        }
        return above;
    }

    /**
     * A table.
     *
     * @param head the names of its columns; empty when it shows none
     * @param guessed whether nothing but its place speaks for the head
     * @param rows one with nothing behind its first cell is a title within the table
     */
    record Grid(List<String> head, boolean guessed, List<List<String>> rows) {}

    Grid grid() {
        int above = aboveFigures();
        if (above > LONGEST_HEAD || above == lines.size()) return new Grid(List.of(), false, rows(0));
        if (above == 0
                && bold > 0
                && (ofFigures.length == 0 || lines.getFirst().stream().skip(1).allMatch(cell -> cell.matches("\\d*"))))
            above = bold;
        // the title of the first rows
        while (above > 0
                && isLabel(lines.get(above - 1))
                && !goesOn(lines.get(above - 1).getFirst())) above--;
        if (above > 0)
            return new Grid(
                    lines.subList(0, above).stream().reduce(PdfRows::joined).orElseThrow(), false, rows(above));
        List<List<String>> rows = rows(0);
        return ofFigures.length == 0 && width > 2 && namesColumns(rows)
                ? new Grid(rows.getFirst(), true, rows.subList(1, rows.size()))
                : new Grid(List.of(), false, rows);
    }

    /** Names are short, and are none of the values below them. */
    private boolean namesColumns(List<List<String>> rows) {
        return IntStream.range(0, width).allMatch(column -> {
            String name = rows.getFirst().get(column);
            return (column == 0 || !name.isEmpty())
                    && name.split(" ").length <= 4
                    && !isFigure(name)
                    && !(Sheet.isAnAddress(name)
                            && rows.stream().skip(1).anyMatch(row -> Sheet.isAnAddress(row.get(column))))
                    && rows.stream().skip(1).noneMatch(row -> row.get(column).equals(name));
        });
    }

    /** Of the lines from {@code from} on. */
    private List<List<String>> rows(int from) {
        List<List<String>> rows = new ArrayList<>();
        boolean begun = false;
        for (int at = from; at < lines.size(); at++) {
            List<String> line = withSumNamed(lines.get(at));
            if (!rows.isEmpty() && (isSubtotal(line, rows.getLast()) || isSumOf(line, rows))) {
                line = new ArrayList<>(line);
                line.set(0, "Subtotal");
            }
            // a cell in the middle of its row begins above the others
            boolean begins = line.getFirst().isEmpty()
                    && !isData(line)
                    && at > from
                    && nearer(at, 1)
                    && line.stream().noneMatch(PdfRows::goesOn);
            boolean goesOn = !rows.isEmpty()
                    && (begun
                            || !begins
                                    && (continues(line, rows.getLast())
                                            || isLabel(line)
                                                    && nearer(at, -1)
                                                    && !goesOn(lines.get(at + 1).getFirst())));
            begun = begins || begun && line.getFirst().isEmpty();
            if (goesOn) rows.add(joined(rows.removeLast(), line));
            else {
                List<String> row = new ArrayList<>(line);
                // one name for several rows
                if (row.getFirst().isEmpty() && !rows.isEmpty() && isData(line))
                    row.set(0, rows.getLast().getFirst());
                rows.add(row);
            }
        }
        return rows;
    }

    /** Accounts put a sum without a name below its last item, one column further to the right for each year. */
    private boolean isSubtotal(List<String> line, List<String> above) {
        return width > 3
                && width % 2 == 1
                && line.getFirst().isEmpty()
                && IntStream.range(1, width)
                        .allMatch(at -> at % 2 == 1
                                ? line.get(at).isEmpty() && isFigure(above.get(at))
                                : isFigure(line.get(at)) && above.get(at).isEmpty());
    }

    /** Whether a line without a name has in each column the sum of the last two rows or more: it is no further line of the last. */
    private boolean isSumOf(List<String> line, List<List<String>> rows) {
        if (!line.getFirst().isEmpty() || line.stream().anyMatch(cell -> !cell.isEmpty() && cents(cell) == 0))
            return false;
        long[] left = line.stream().skip(1).mapToLong(PdfRows::cents).toArray();
        if (Arrays.stream(left).allMatch(amount -> amount == 0)) return false;
        for (int count = 1; count <= Math.min(rows.size(), MOST_SUMMED); count++) {
            List<String> row = rows.get(rows.size() - count);
            if (row.stream().noneMatch(AMOUNT.asMatchPredicate())) return false;
            for (int at = 0; at < left.length; at++) left[at] -= cents(row.get(at + 1));
            if (count > 1 && Arrays.stream(left).allMatch(amount -> amount == 0)) return true;
        }
        return false;
    }

    /** 0 for what is no amount with two decimals. */
    private static long cents(String cell) {
        return AMOUNT.matcher(cell).matches() ? Long.parseLong(cell.replaceAll("\\D", "")) : 0;
    }

    private List<String> withSumNamed(List<String> line) {
        Matcher sum = SUM.matcher(line.getLast());
        if (!line.getFirst().isEmpty()) return line;
        List<String> named = new ArrayList<>(line);
        if (!sum.matches()) {
            // "Shipping" stands below the prices, and is no further line on the last article
            int name = IntStream.range(0, width)
                    .filter(at -> !line.get(at).isEmpty())
                    .findFirst()
                    .orElse(0);
            boolean names = name < width - 1
                    && Arrays.stream(ofFigures).anyMatch(column -> column == name)
                    && NAME_OF_AN_AMOUNT.matcher(line.get(name)).matches()
                    && isFigure(line.getLast());
            if (names) Collections.swap(named, 0, name);
            return named;
        }
        named.set(
                0, Character.toUpperCase(sum.group(1).charAt(0)) + sum.group(1).substring(1));
        named.set(width - 1, sum.group(2));
        return named;
    }

    /** Whether a line stands plainly nearer to the next one in {@code direction}, 1 for downwards, than to the other. */
    private boolean nearer(int at, int direction) {
        if (at == 0 || at + 1 == lines.size()) return false;
        return Math.abs(heights.get(at + direction) - heights.get(at))
                < NEARER * Math.abs(heights.get(at - direction) - heights.get(at));
    }

    private boolean continues(List<String> line, List<String> row) {
        String first = line.getFirst();
        if (IntStream.range(1, width).anyMatch(column -> isFigure(line.get(column)) && isFigure(row.get(column))))
            return false;
        if (first.isEmpty()) return true;
        if (isLabel(line) && (OPEN_END.matcher(row.getFirst()).matches() || first.contains(": "))) return true;
        if (!goesOn(first)) return false;
        // where every name begins with a small letter, that tells nothing
        return isLabel(line) || isLabel(row) || !goesOn(row.getFirst()) && !isData(line) && line.contains("");
    }

    private static boolean isLabel(List<String> line) {
        return line.stream().skip(1).allMatch(String::isEmpty);
    }

    /** Whether {@code text} begins as the rest of something. */
    static boolean goesOn(String text) {
        return !text.isEmpty() && (Character.isLowerCase(text.charAt(0)) || text.charAt(0) == '(');
    }

    private static List<String> joined(List<String> above, List<String> below) {
        return IntStream.range(0, above.size())
                .mapToObj(column -> joined(above.get(column), below.get(column)))
                .toList();
    }

    private static String joined(String before, String more) {
        if (more.isEmpty() || !before.matches(".*\\p{L}-")) return (before + " " + more).strip();
        return (goesOn(more) ? before.substring(0, before.length() - 1) : before) + more;
    }
}
