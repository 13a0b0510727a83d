package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A table in plain text whose borders are drawn, as {@code man} and many programs print one: with the characters for boxes, or with plus, minus and bar. */
final class DrawnTable {

    /**
     * A row, as a table of Markdown with its head.
     *
     * @param at the index of its first line
     */
    record Row(int at, String markdown) {}

    /** Characters of a line, and lines of a row. */
    private static final int WIDEST = 400;

    private static final int MOST_LINES = 60;

    private static final String CORNERS = "+\u250C\u250F\u2554\u256D";
    private static final String RULES = "+-=\u2500\u2501\u2550";
    private static final Pattern WALL = Pattern.compile("[\u2502\u2503\u2551]");
    private static final Pattern BAR = Pattern.compile("\\|");

    /** A head names its columns: a few words, no value and no sentence. */
    private static final Pattern NAME = Pattern.compile("\\p{L}[\\p{L} /()_-]{0,40}|");

    /** The lines between two rules. */
    private record Band(int from, int to) {}

    private record Cells(int at, List<String> texts) {}

    private DrawnTable() {}

    /** Whether a table begins at the line {@code at}. */
    static boolean begins(List<String> lines, int at) {
        String line = lines.get(at).strip();
        return isRule(line)
                && CORNERS.indexOf(line.charAt(0)) >= 0
                && at + 1 < lines.size()
                && isWalled(lines.get(at + 1));
    }

    /** The index behind the table that begins at {@code from}. */
    static int end(List<String> lines, int from) {
        int at = from;
        while (at < lines.size() && (isRule(lines.get(at).strip()) || isWalled(lines.get(at)))) at++;
        return at;
    }

    /** The rows of the table that begins at {@code from}, without its head. */
    static List<Row> rows(List<String> lines, int from) {
        List<Band> bands = new ArrayList<>();
        for (int at = from, start = from, end = end(lines, from); at <= end; at++) {
            if (at < end && isWalled(lines.get(at))) continue;
            if (at > start) bands.add(new Band(start, at));
            start = at + 1;
        }
        List<Cells> rows = new ArrayList<>();
        for (int i = 0; i < bands.size(); i++) {
            // where rules only set head and sum apart, a row begins where its first cell has something
            boolean body = bands.size() == 1 || i > 0 && bands.size() <= 3;
            read(lines, bands.get(i), body || fullLines(lines, bands.get(i)) > 2, rows);
        }
        if (rows.isEmpty()) return List.of();
        List<String> first = rows.getFirst().texts();
        // of two columns that are ruled alike the first row may as well be "Owner" and "Marta"
        boolean headed = (bands.size() == 2 || bands.size() > 2 && first.size() > 2)
                && first.stream().allMatch(cell -> NAME.matcher(cell).matches());
        String head = (headed ? TableLines.row(rows.removeFirst().texts()) : TableLines.blank(first.size())) + "\n"
                + TableLines.rule(first.size()) + "\n";
        return rows.stream()
                .map(row -> new Row(row.at(), head + TableLines.row(row.texts())))
                .toList();
    }

    private static long fullLines(List<String> lines, Band band) {
        return lines.subList(band.from(), band.to()).stream()
                .filter(line -> !cells(line.strip()).contains(""))
                .count();
    }

    private static void read(List<String> lines, Band band, boolean several, List<Cells> rows) {
        boolean begins = true;
        for (int at = band.from(); at < band.to(); at++) {
            List<String> cells = cells(lines.get(at).strip());
            if (cells.stream().allMatch(String::isEmpty)) continue;
            if (begins
                    || several && !cells.getFirst().isEmpty()
                    || at - rows.getLast().at() >= MOST_LINES) rows.add(new Cells(at, new ArrayList<>()));
            begins = false;
            List<String> row = rows.getLast().texts();
            for (int i = 0; i < cells.size(); i++) {
                if (i == row.size()) row.add(cells.get(i));
                else row.set(i, joined(row.get(i), cells.get(i)));
            }
        }
    }

    /** A word may be cut in two by a hyphen that is nothing else. */
    private static String joined(String cell, String more) {
        return cell.endsWith("\u2010") ? cell.substring(0, cell.length() - 1) + more : (cell + " " + more).strip();
    }

    private static List<String> cells(String line) {
        String[] parts = (line.startsWith("|") ? BAR : WALL).split(line.substring(1));
        return List.of(parts).stream().map(String::strip).toList();
    }

    private static boolean isWalled(String line) {
        String text = line.strip();
        return !text.isEmpty()
                && text.length() <= WIDEST
                && (text.charAt(0) == '|' || WALL.matcher(text).lookingAt());
    }

    private static boolean isRule(String line) {
        return line.length() > 2
                && RULES.indexOf(line.charAt(1)) >= 0
                && !isWalled(line)
                && line.chars().allMatch(c -> RULES.indexOf(c) >= 0 || c >= '\u2500' && c <= '\u257F');
    }
}
