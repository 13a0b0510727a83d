package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lines of a table in Markdown, into which tables of other kinds are turned so that {@link ClaimExtractor} reads their rows. */
final class TableLines {

    /** A number, perhaps with a currency; a year may name a column. */
    private static final Pattern AMOUNT =
            Pattern.compile("(?!(?:19|20)\\d\\d$)\\p{Sc}?\\s?-?\\d[\\d.,:/-]{0,20}\\s?[\\p{Sc}%]?");

    /** A mail or web address, a telephone number, an amount with the code of its currency. */
    private static final Pattern VALUE = Pattern.compile(
            "[\\w.+-]++@[\\w-]++\\.[\\w.-]++|https?://\\S++|\\+\\d[\\d ()/-]{6,24}|-?\\d++[.,]\\d\\d ?(?:EUR|USD|GBP|CHF)");

    private static final Pattern NAMED_DAY =
            Pattern.compile("(?iu)(?:(?:every|each|on|first|second|third|fourth|last|\\d{1,2}\\S{0,2}) ){0,2}(?:"
                    + Change.DAYS + ")s?,?(?: \\S{1,8}){0,2}");

    private static final Pattern COLUMNS = Pattern.compile("(?i)colspan ?= ?[\"']?(\\d+)");
    private static final Pattern ROWS = Pattern.compile("(?i)rowspan ?= ?[\"']?(\\d+)");

    /** The break in a cell between two values, such as two names. */
    private static final Pattern ANOTHER = Pattern.compile(
            "(?<=[\\p{Ll}\\p{N})]) ?<br ?/?> ?(?=\\p{Lu}\\p{Ll}|\\w{1,12} ?= ?\\w)|</(li|p|div)> *(?=<\\1[ >])|(?<=[\\p{L}\\p{N}]) *(?=<li>)");

    private static final Pattern TICK =
            Pattern.compile("(?i)[\u2713\u2714\u2705\u2611]\uFE0F?|:(?:white|heavy)_check_mark:|yes|ja|oui");
    private static final Pattern DASH = Pattern.compile("[-\u2013\u2014]");

    /** The heads of two columns that say no more than that each row is a name and its value. */
    private static final Pattern OF_PAIRS = Pattern.compile(
            "(?iu)(?:attribute?|property|key|field|item|name|spec(?:ification)?|eigenschaft|feld|merkmal|champ|propri\u00E9t\u00E9|campo|propiedad|atributo)s?"
                    + "\\|(?:value|detail|info(?:rmation)?|wert|angabe|valeur|valor)s?");

    private TableLines() {}

    /** Whether a head is like "Attribute | Value", whose words would only stand between those of each row. */
    static boolean saysOnlyPairs(List<String> heads) {
        return OF_PAIRS.matcher(String.join("|", heads)).matches();
    }

    /** The columns, from 0, in which one of {@code rows} has a tick or a "yes". */
    static Set<Integer> ticked(List<String> rows) {
        Set<Integer> columns = new HashSet<>();
        for (String row : rows) {
            List<String> cells = PassageBlocks.cells(row);
            for (int at = 0; at < cells.size(); at++)
                if (TICK.matcher(cells.get(at)).matches()) columns.add(at);
        }
        return columns;
    }

    /** {@code line} with "no" for a dash in a {@link #ticked} column: elsewhere a dash is an empty cell, and left out. */
    static String withNo(String line, Set<Integer> ticked) {
        if (ticked.isEmpty()) return line;
        List<String> cells = new ArrayList<>(PassageBlocks.cells(line));
        boolean changed = false;
        for (int at : ticked)
            if (at < cells.size() && DASH.matcher(cells.get(at)).matches()) {
                cells.set(at, "no");
                changed = true;
            }
        return changed ? row(cells) : line;
    }

    static String row(List<? extends CharSequence> cells) {
        return "| "
                + String.join(
                        " | ",
                        cells.stream()
                                .map(cell -> cell.toString()
                                        .strip()
                                        .replace("\\|", "|")
                                        .replace("|", "\\|"))
                                .toList())
                + " |";
    }

    /**
     * A whole table. A row whose cells all have the same words is a title within it, and is left with one.
     *
     * @param headed whether the first row names the columns
     */
    static List<String> of(List<? extends List<? extends CharSequence>> rows, boolean headed) {
        if (rows.isEmpty()) return List.of();
        int width = Math.max(1, rows.getFirst().size());
        List<String> lines = new ArrayList<>(List.of(headed ? row(rows.getFirst()) : blank(width), rule(width)));
        for (List<? extends CharSequence> row : rows.subList(headed ? 1 : 0, rows.size())) {
            boolean title = row.size() > 2
                    && row.getFirst().chars().anyMatch(Character::isLetter)
                    && row.stream().map(CharSequence::toString).distinct().count() == 1;
            lines.add(row(title ? row.subList(0, 1) : row));
        }
        return lines;
    }

    /** A {@code row} as an item of a list, where there is no line for the {@code heads}; these are none for a table without. */
    static String asItem(List<String> heads, List<String> row) {
        List<String> said = new ArrayList<>();
        for (int at = 0; at < row.size(); at++)
            if (!row.get(at).isEmpty())
                said.add((at < heads.size() && !heads.get(at).isEmpty() ? heads.get(at) + ": " : "") + row.get(at));
        return said.isEmpty()
                ? ""
                : "- " + InnerPoints.joined(String.join(heads.isEmpty() && said.size() == 2 ? ": " : "; ", said));
    }

    /** Whether a first row that nothing marks names the columns: it has no amount or address. */
    static boolean namesColumns(List<String> cells) {
        return cells.stream()
                .map(String::strip)
                .noneMatch(AMOUNT.asMatchPredicate().or(VALUE.asMatchPredicate()));
    }

    /**
     * Whether the two {@code heads} of a table are its first name and value: Markdown has no table without a head, so people put that pair there. "Monday" may name a column,
     * but not one of other days.
     */
    static boolean isAPair(List<String> heads, List<String> rows) {
        if (heads.size() != 2) return false;
        return !namesColumns(heads.subList(1, 2))
                || !rows.isEmpty()
                        && NAMED_DAY.matcher(heads.getLast()).matches()
                        && rows.stream()
                                .limit(2)
                                .map(PassageBlocks::cells)
                                .allMatch(cells -> cells.size() == 2
                                        && NAMED_DAY.matcher(cells.getLast()).matches());
    }

    /** Adds a cell that has {@code attributes} as in HTML, of which {@code colspan} and {@code rowspan} count. */
    static void add(TableGrid grid, String text, String attributes) {
        grid.add(text.strip(), first(COLUMNS.matcher(attributes)), first(ROWS.matcher(attributes)));
    }

    private static String first(Matcher attribute) {
        return attribute.find() ? attribute.group(1) : "";
    }

    /** {@code table} in just so many lines: blank ones follow, and rows that have no room are left out. */
    static List<String> filling(List<String> table, int lines) {
        List<String> all = new ArrayList<>(table.subList(0, Math.min(lines, table.size())));
        while (all.size() < lines) all.add("");
        return all;
    }

    /** A head whose columns have no names. */
    static String blank(int columns) {
        return "| ".repeat(columns) + "|";
    }

    /** The line below the head. */
    static String rule(int columns) {
        return "|---".repeat(columns) + "|";
    }

    /** A row without markup; what its first cell names is struck out with it. */
    static String plain(String line) {
        String plain = MarkdownInline.plain(ANOTHER.matcher(line)
                .replaceAll(gap ->
                        gap.start() > 0 && ".!?:;,".indexOf(line.charAt(gap.start() - 1)) >= 0 ? " " : ", "));
        if (line.indexOf("~~") < 0) return plain;
        List<String> before = PassageBlocks.cells(line);
        List<String> after = PassageBlocks.cells(plain);
        boolean struck = !before.isEmpty()
                && !before.getFirst().isEmpty()
                && !after.isEmpty()
                && after.getFirst().isEmpty();
        return struck ? "|" : plain;
    }
}
