package dev.darm.cli.conversion;

import dev.darm.memory.encoding.Secrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One sheet of a spreadsheet as Markdown. Nothing in such a file says where a table is, so empty rows and columns part them, and a first
 * row of words above values names the columns. Cells that are merged are repeated, so that each row can be read by itself.
 */
final class Sheet {

    private static final int MOST_CELLS = 1_000_000;

    /** Cells that one merged cell is repeated in. */
    private static final int MOST_MERGED = 1_000;

    private static final int LONGEST_TITLE = 80;

    private static final Pattern SPACE = Pattern.compile("[\\s\\p{Z}]+");

    private static final Pattern ADDRESS =
            Pattern.compile("[\\w.+-]++@[\\w-]++\\.[\\w.-]++|https?://\\S++|(?:\\+\\d|0\\d{2})[\\d /-]{7,18}+");

    /** The letters of a cell. */
    record Font(boolean bold, boolean struck) {
        static final Font PLAIN = new Font(false, false);
    }

    /** @param merged whether it is one with the cell to its left */
    private record Cell(String text, boolean value, Font font, boolean merged) {

        private static final Cell EMPTY = new Cell("", false, Font.PLAIN, false);

        private Cell goingOn(boolean toTheRight) {
            return new Cell(text, value, font, toTheRight);
        }

        private boolean isYearOrDay() {
            return text.matches("(?:19|20)\\d\\d(?:-\\d\\d){0,2}");
        }

        private boolean namesAMonth() {
            return text.matches("(?:\\d{1,2}[ .-]+)?\\p{L}{3,10}\\.?(?:[ '-]+\\d{2,4})?")
                    && text.matches(".*(?i:jan|feb|mar|apr|ma[iy]|ju[nl]|aug|sep|o[ck]t|nov|de[cz]).*");
        }

        /** Among other values, a longer text only speaks of passwords, unless it begins with that word. */
        private boolean namesASecret(boolean firstOfItsRow) {
            String[] words = text.split(" ", 4);
            return isTitle() && Secrets.isName(text) && (firstOfItsRow || words.length < 4 || Secrets.isName(words[0]));
        }

        private boolean isTitle() {
            return text.length() <= LONGEST_TITLE && !text.endsWith(".");
        }

        private String markdown() {
            String written = MarkdownText.escaped(Secrets.without(text)).replace("|", "\\|");
            return font.struck() ? MarkdownText.struck(written) : written;
        }
    }

    private final String name;
    private final NavigableMap<Integer, Map<Integer, Cell>> rows = new TreeMap<>();
    private final List<String> blocks = new ArrayList<>();
    private int cells;

    /** The columns and the head of the last table, which goes on behind an empty row. */
    private List<Integer> lastColumns = List.of();

    private List<String> lastHead = List.of();
    private boolean boldHead;
    private boolean titled;

    /** Whether a cell says "fail", so that "pass" is no password. */
    private boolean ofTests;

    /** The block of a row that is the head of the next rows, if these go on with it; else -1. */
    private int loneHead = -1;

    Sheet(String name) {
        this.name = name;
    }

    /**
     * Takes a cell as it is shown; an empty one is passed over. Rows and columns count from 0.
     *
     * @param value whether it is a number, a time or a truth value, which names no column
     */
    void put(int row, int column, String text, boolean value, Font font) throws NotConverted {
        keep(row, column, new Cell(SPACE.matcher(text).replaceAll(" ").strip(), value, font, false));
    }

    /** The cell at {@code row} and {@code column} also covers those up to {@code lastRow} and {@code lastColumn}. */
    void merge(int row, int column, int lastRow, int lastColumn) throws NotConverted {
        Cell cell = at(row, column);
        if ((lastRow - row + 1L) * (lastColumn - column + 1L) > MOST_MERGED) return;
        for (int down = row; down <= lastRow; down++)
            for (int right = column; right <= lastColumn; right++)
                if (down > row || right > column) keep(down, right, cell.goingOn(right > column));
    }

    private void keep(int row, int column, Cell cell) throws NotConverted {
        if (cell.text().isEmpty()) return;
        ofTests |= cell.text().equalsIgnoreCase("fail");
        if (++cells > MOST_CELLS) throw tooLarge();
        rows.computeIfAbsent(row, none -> new HashMap<>()).put(column, cell);
    }

    private Cell at(int row, int column) {
        return rows.getOrDefault(row, Map.of()).getOrDefault(column, Cell.EMPTY);
    }

    /** Below its name, unless that is one that a program gave it; empty where it has no text. */
    String markdown() throws NotConverted {
        List<Integer> run = new ArrayList<>();
        for (int row : rows.keySet()) {
            if (!run.isEmpty() && row > run.getLast() + 1) {
                write(run);
                run = new ArrayList<>();
            }
            run.add(row);
        }
        if (run.isEmpty()) return "";
        write(run);
        blocks.removeIf(String::isEmpty);
        boolean named = !name.matches("(?i)(?:sheet|tabelle|feuil(?:le)?|hoja|foglio|blad) ?\\d*");
        return (named ? "# " + MarkdownText.escaped(name) : "#") + "\n\n" + String.join("\n\n", blocks);
    }

    /** Writes rows without a gap: what stands above their table, and that. */
    private void write(List<Integer> run) throws NotConverted {
        int from = 0;
        while (from < run.size() && own(run.get(from)).size() == 1) from++;
        List<Integer> columns = columns(run.subList(from, run.size()));
        boolean goesOn = columns.size() > 1
                && !lastHead.isEmpty()
                && (hasLastColumns(columns, from > 0) || isWideAndNear(columns, run.get(from)))
                && !isAnotherHead(grid(run.subList(from, run.size()), lastColumns));
        if (!goesOn || from > 0) endTitle();
        if (!goesOn) from = Math.max(from, aboveTheHead(run));
        for (int at = 0; at < from; at++) loose(own(run.get(at)), from < run.size() && at == from - 1);
        List<Integer> table = run.subList(from, run.size());
        if (goesOn) goOn(table, columns);
        else if (!table.isEmpty()) besideEachOther(table, columns(table));
    }

    /** Behind a title they must be all of them. */
    private boolean hasLastColumns(List<Integer> columns, boolean titled) {
        return titled
                ? lastColumns.size() > 2 && lastColumns.equals(columns)
                : lastColumns.containsAll(columns) && lastColumns.getFirst().equals(columns.getFirst());
    }

    /** Whether all but one of many columns are those of the table before, and the {@code first} row cannot be a head. */
    private boolean isWideAndNear(List<Integer> columns, int first) {
        return columns.size() > 4
                && columns.stream().filter(Predicate.not(lastColumns::contains)).count() < 2
                && !names(own(first));
    }

    private void goOn(List<Integer> run, List<Integer> columns) throws NotConverted {
        // a row of words above more such rows may be one of them
        if (loneHead >= 0 && !names(own(run.getFirst()))) blocks.set(loneHead, "");
        loneHead = -1;
        List<Integer> all = Stream.concat(lastColumns.stream(), columns.stream())
                .distinct()
                .sorted()
                .toList();
        List<String> head = all.stream()
                .map(lastColumns::indexOf)
                .map(at -> at < 0 ? "" : lastHead.get(at))
                .toList();
        lastColumns = all;
        lastHead = head;
        sections(grid(run, all));
    }

    /** Writes rows below the last head; behind a title among them another may follow, which begins as that does, or is bold and has one of its names. */
    private void sections(List<List<Cell>> grid) {
        int from = 0;
        for (int at = 1; at < grid.size() - 1 && !lastHead.isEmpty(); at++) {
            if (!isTitle(grid.get(at - 1)) || !isLikeLastHead(grid.get(at))) continue;
            body(grid.subList(from, at - 1), lastHead);
            title(grid.get(at - 1).getFirst());
            lastHead = head(grid.subList(at, at + 1));
            from = at + 1;
        }
        body(grid.subList(from, grid.size()), lastHead);
    }

    private boolean isLikeLastHead(List<Cell> row) {
        return !isTitle(row)
                && names(row)
                && IntStream.range(0, isBold(row) ? row.size() : 1)
                        .anyMatch(at -> !lastHead.get(at).isEmpty()
                                && lastHead.get(at).equals(row.get(at).markdown()));
    }

    /** How many rows of one or two cells stand above a wider head, as the account does in the export of a bank. */
    private int aboveTheHead(List<Integer> run) throws NotConverted {
        int head = 0;
        while (head < run.size() && own(run.get(head)).size() <= 2) head++;
        if (head == 0 || head + 1 >= run.size()) return 0;
        List<Cell> wide = own(run.get(head));
        List<Cell> next = own(run.get(head + 1));
        boolean bold = wide.getLast().font().bold();
        boolean remark = next.size() <= 2 && !bold;
        if (remark || wide.stream().anyMatch(Cell::value)) return 0;
        List<Integer> above = columns(run.subList(head - 1, head));
        List<Integer> below = columns(run.subList(head, head + 1));
        List<Integer> two = run.subList(head - 1, head + 1);
        List<List<Cell>> both = grid(two, columns(two));
        boolean plainly = bold || next.stream().anyMatch(Cell::value);
        // names over several columns, or over all but the first
        boolean names = own(run.get(head - 1)).size() == 2
                && (spans(both.getFirst(), both.getLast())
                        || above.size() > 2 && !plainly
                        || above.equals(below.subList(1, below.size())));
        return names ? head - 1 : head;
    }

    /** An empty column with two filled ones on either side parts two tables, and so does a head that begins anew. */
    private void besideEachOther(List<Integer> run, List<Integer> columns) throws NotConverted {
        int first = 0;
        for (int at = 2; at < columns.size() - 1; at++) {
            boolean gap = columns.get(at) > columns.get(at - 1) + 1;
            if (at - first < 2 || !gap && !beginsAnew(run.getFirst(), columns.get(first), columns.get(at))) continue;
            table(run, columns.subList(first, at));
            first = at;
        }
        table(run, columns.subList(first, columns.size()));
    }

    private boolean beginsAnew(int row, int first, int again) {
        return IntStream.range(0, 3).allMatch(next -> {
            Cell cell = at(row, again + next);
            return !cell.value()
                    && !cell.merged()
                    && cell.text().length() > 1
                    && cell.text().equals(at(row, first + next).text());
        });
    }

    private List<Integer> columns(List<Integer> run) {
        SortedSet<Integer> columns = new TreeSet<>();
        for (int row : run) columns.addAll(rows.getOrDefault(row, Map.of()).keySet());
        return List.copyOf(columns);
    }

    /** The filled cells of a row, a merged one once. */
    private List<Cell> own(int row) {
        return columns(List.of(row)).stream()
                .map(column -> at(row, column))
                .filter(cell -> !cell.merged())
                .toList();
    }

    private List<List<Cell>> grid(List<Integer> run, List<Integer> columns) throws NotConverted {
        if ((long) run.size() * columns.size() > 10L * MOST_CELLS) throw tooLarge();
        return run.stream()
                .map(row -> columns.stream().map(column -> at(row, column)).toList())
                .filter(row -> row.stream().anyMatch(cell -> !cell.text().isEmpty()))
                .toList();
    }

    /** A row outside of tables: a name with its value, a title where a table follows, and else a paragraph. */
    private void loose(List<Cell> row, boolean aboveATable) {
        if (row.isEmpty()) return;
        Cell first = row.getFirst();
        if (row.size() > 1) blocks.add(pair(written(row, List.of())));
        else if (aboveATable && first.isTitle()) title(first);
        else if (blocks.isEmpty() || !blocks.getLast().equals(MarkdownText.line(first.markdown())))
            blocks.add(MarkdownText.line(first.markdown()));
    }

    private void title(Cell cell) {
        blocks.add("## " + cell.markdown());
        titled = true;
    }

    /** A title holds for its own table only. */
    private void endTitle() {
        if (titled) blocks.add("##");
        titled = false;
    }

    private void table(List<Integer> run, List<Integer> columns) throws NotConverted {
        List<List<Cell>> grid = grid(run, columns);
        int heads = heads(grid);
        lastColumns = columns;
        lastHead = head(grid.subList(0, heads));
        boldHead = heads > 0 && standsOut(grid);
        loneHead = -1;
        sections(grid.subList(heads, grid.size()));
        // an empty row may stand between a head and its rows
        if (grid.size() == 1 && columns.size() > 2 && names(grid.getFirst())) {
            lastHead = head(grid);
            loneHead = blocks.size() - 1;
        }
    }

    private void body(List<List<Cell>> grid, List<String> head) {
        if (grid.isEmpty()) return;
        int width = grid.getFirst().size();
        if (head.isEmpty() && width == 2) {
            pairs(grid);
            return;
        }
        List<Boolean> ofSecrets = head.stream().map(Secrets::isName).toList();
        List<List<String>> body =
                grid.stream().map(row -> written(row, ofSecrets)).toList();
        for (int from = 0; from < body.size(); from += MarkdownText.ROWS_OF_A_TABLE)
            blocks.add(MarkdownText.table(
                    head, body.subList(from, Math.min(body.size(), from + MarkdownText.ROWS_OF_A_TABLE)), width));
    }

    /** A name without a value ends the title before it: "Expenses" that of "Income". */
    private void pairs(List<List<Cell>> grid) {
        List<String> items = new ArrayList<>();
        for (List<Cell> row : grid) {
            boolean alone = row.getLast().text().isEmpty() || row.getLast().merged();
            if (alone && (titled || row.getFirst().font().bold())) {
                if (!items.isEmpty()) blocks.add(String.join("\n", items));
                items.clear();
                endTitle();
                loose(List.of(row.getFirst()), row.getFirst().font().bold());
            } else items.add(pair(written(row, List.of())));
        }
        if (!items.isEmpty()) blocks.add(String.join("\n", items));
    }

    /** Whether rows in the columns of the table before begin another: with bold print, or with words above values. */
    private boolean isAnotherHead(List<List<Cell>> grid) {
        if (grid.size() < 2) return false;
        List<Cell> first = grid.getFirst();
        return standsOut(grid) && names(first)
                || head(List.of(first)).equals(lastHead)
                || !boldHead
                        && first.stream().noneMatch(Cell::value)
                        && IntStream.range(0, first.size())
                                .anyMatch(at -> first.get(at).text().length() > 1
                                        && grid.get(1).get(at).value());
    }

    private static boolean standsOut(List<List<Cell>> grid) {
        return isBold(grid.getFirst()) && !isBold(grid.get(1));
    }

    private static boolean isBold(List<Cell> row) {
        return row.stream()
                .allMatch(cell -> cell.text().isEmpty() || cell.font().bold());
    }

    /** How many rows name the columns: none, one, or two where the first has a name over several. */
    private static int heads(List<List<Cell>> grid) {
        if (grid.size() < 2) return 0;
        List<Cell> first = grid.getFirst();
        if (first.size() == 2) {
            // "Owner | Ada" above "Rent | 900" is a fact like that, unless it looks otherwise or stands above a series
            boolean plainly = standsOut(grid)
                    || first.getLast().text().matches("(?i)pass(?:word|wort)?s?")
                    || grid.stream().skip(1).allMatch(row -> row.getFirst().value());
            return plainly && names(first) && !Secrets.isName(first.getFirst().text()) ? 1 : 0;
        }
        if ((!names(first) || beginsAColumnOfAddresses(grid)) && !standsOut(grid)) return 0;
        // "Password" in each row names the cell beside it
        if (IntStream.range(0, first.size())
                        .anyMatch(at -> first.get(at).equals(grid.get(1).get(at))
                                && first.get(at).namesASecret(true))
                && first.stream().noneMatch(Cell::merged)) return 0;
        return grid.size() > 2 && spans(first, grid.get(1)) && names(grid.get(1)) ? 2 : 1;
    }

    /** Whether {@code first} has names over several columns, and the row {@code below} names of its own only there, or before them all. */
    private static boolean spans(List<Cell> first, List<Cell> below) {
        return first.stream().anyMatch(Cell::merged)
                && IntStream.range(0, first.size()).allMatch(at -> {
                    boolean spanned = first.get(at).merged()
                            || at + 1 < first.size() && first.get(at + 1).merged();
                    return spanned
                            ? !below.get(at).merged()
                            : first.get(at).text().isEmpty()
                                    || below.get(at).text().isEmpty()
                                    || below.get(at).text().equals(first.get(at).text());
                });
    }

    /** A row that names a secret stays a head, or the secrets below it would be read. */
    private static boolean beginsAColumnOfAddresses(List<List<Cell>> grid) {
        List<Cell> first = grid.getFirst();
        return first.stream().noneMatch(cell -> Secrets.isName(cell.text()))
                && IntStream.range(0, first.size())
                        .anyMatch(at -> isAnAddress(first.get(at).text())
                                && isAnAddress(grid.get(1).get(at).text()));
    }

    /** Whether a cell is an address of mail, of the web or of a telephone. */
    static boolean isAnAddress(String cell) {
        return ADDRESS.matcher(cell).matches();
    }

    /** Years and days name columns where they go up, and nothing else is a value. */
    private static boolean names(List<Cell> row) {
        List<Cell> values = row.stream().filter(Cell::value).toList();
        return values.isEmpty()
                || values.size() > 3
                        && values.stream().allMatch(Cell::namesAMonth)
                        && Set.copyOf(values).size() == values.size()
                || values.size() > 1
                        && !row.getFirst().value()
                        && row.stream().skip(1).filter(cell -> !cell.value()).count() <= 1
                        && values.stream().allMatch(Cell::isYearOrDay)
                        && IntStream.range(1, values.size())
                                .allMatch(at -> values.get(at - 1)
                                                .text()
                                                .compareTo(values.get(at).text())
                                        < 0);
    }

    private static List<String> head(List<List<Cell>> heads) {
        if (heads.isEmpty()) return List.of();
        return IntStream.range(0, heads.getFirst().size())
                .mapToObj(column -> heads.stream()
                        .map(row -> row.get(column).markdown())
                        .distinct()
                        .collect(Collectors.joining(" "))
                        .strip())
                .toList();
    }

    /** A merged or bold cell by itself is a title among the rows. */
    private static boolean isTitle(List<Cell> row) {
        return row.size() > 2
                && row.stream()
                        .skip(1)
                        .allMatch(cell -> cell.merged()
                                || cell.text().isEmpty()
                                        && row.getFirst().font().bold());
    }

    /** Without passwords: those of the columns {@code ofSecrets}, those that a short cell to the left names, and all of a row that is called so. */
    private List<String> written(List<Cell> row, List<Boolean> ofSecrets) {
        if (isTitle(row)) return List.of("**" + row.getFirst().markdown() + "**");
        List<String> written = new ArrayList<>();
        int filled = 0;
        String name = row.getFirst().text();
        boolean ofPasswords = name.split(" ", 3).length < 3 && Secrets.isName(name.substring(name.indexOf(' ') + 1));
        for (int at = 0; at < row.size(); at++) {
            Cell cell = row.get(at);
            Cell left = at == 0 ? Cell.EMPTY : row.get(at - 1);
            boolean result = ofTests && left.text().equalsIgnoreCase("pass");
            boolean secret = !ofSecrets.isEmpty() && ofSecrets.get(at)
                    || at > 0 && !result && (ofPasswords || left.namesASecret(filled == 1));
            if (!cell.text().isEmpty() && !cell.merged()) filled++;
            // without a head a merged cell would only be said twice
            if (cell.text().isEmpty() || cell.merged() && ofSecrets.isEmpty()) written.add("");
            else written.add(secret ? Secrets.WITHHELD : cell.markdown());
        }
        return written;
    }

    private static String pair(List<String> row) {
        boolean one = row.getFirst().isEmpty()
                || row.getLast().isEmpty()
                || row.getFirst().equals(row.getLast());
        if (one) return "- " + (row.getFirst().isEmpty() ? row.getLast() : row.getFirst());
        return "- " + row.getFirst().replaceFirst(":$", "") + ": " + row.getLast();
    }

    private NotConverted tooLarge() {
        return new NotConverted("its sheet " + name + " has more than a million cells; split it");
    }
}
