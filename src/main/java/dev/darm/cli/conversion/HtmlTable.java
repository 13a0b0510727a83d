package dev.darm.cli.conversion;

import dev.darm.memory.encoding.TableGrid;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/**
 * A table of HTML as one of Markdown. Its head is that of the table, or else its first row; a box of facts has none. Cells that span rows or columns are
 * repeated, so that each row can be read by itself. Tables that only lay out a page become the blocks in their cells.
 */
final class HtmlTable {

    /** The class of a cell whose text is all in bold print. */
    static final String BOLD = "bold";

    /** No item ends with such a word: "Not" above "Completed" is one. */
    private static final Pattern GOES_ON = Pattern.compile(
            "(?i)no[nt]?|never|nicht|keine?|pas|and|or|und|oder|et|of|to|in|at|by|for|from|with|the|de");

    /** Code, the name of a channel or a user, or six words and more. */
    private static final Pattern NO_HEAD = Pattern.compile("`.++|\\\\?[#@]\\p{L}\\S*+|\\S++ (?:\\S++ ){4,}+\\S++");

    private static final Pattern YEAR_AND_NAME = Pattern.compile("\\b(?:19|20)\\d\\d (\\p{Lu}\\p{Ll}++)");

    private final HtmlMarkdown writing;
    private final Element table;

    /**
     * @param title whether it is one cell over all columns
     * @param own its cells, one that spans columns once
     */
    private record Row(boolean head, boolean keyed, boolean title, List<String> cells, List<String> own) {

        boolean isOneCell() {
            return cells.size() > 1 && own.size() == 1;
        }

        /** Whether it is a name in the first column, and one value over all others. */
        boolean isWidePair() {
            return cells.size() > 2 && own.size() == 2 && cells.get(1).equals(own.getLast());
        }

        Row asTitle() {
            return new Row(false, false, true, cells, own);
        }
    }

    HtmlTable(HtmlMarkdown writing, Element table) {
        this.writing = writing;
        this.table = table;
    }

    List<String> blocks() {
        List<Element> lines = table.select("tr").stream()
                .filter(row -> row.closest("table") == table)
                .toList();
        if (table.hasClass("irclog")) return List.of(chat(lines));
        if (defines(lines)) return HtmlDefinitions.of(writing, definitions(lines));
        if (laysOut(lines)) return loose(lines);
        List<Row> rows = withoutEmpty(rows(lines));
        List<String> out = new ArrayList<>();
        Element caption = table.selectFirst("> caption");
        if (caption != null && !writing.flat(caption).isEmpty()) out.add(MarkdownText.line(writing.flat(caption)));
        if (rows.isEmpty()) return out;
        // the nodes read no row of one cell, and no head without rows
        if (filledColumns(rows) == 1 || rows.size() == 1 && !rows.getFirst().keyed()) {
            out.addAll(loose(lines));
            return out;
        }
        int width = rows.stream().mapToInt(row -> row.cells().size()).max().orElse(0);
        boolean titled =
                rows.size() > 2 && !rows.getFirst().head() && rows.getFirst().isOneCell();
        List<Row> rest = new ArrayList<>(rows.subList(titled ? 1 : 0, rows.size()));
        if (isForm(rest)) {
            if (titled) out.add(MarkdownText.line(rows.getFirst().cells().getFirst()));
            out.add(pairs(rest));
            return out;
        }
        boolean headless =
                width == 2 && (titled ? !rest.getFirst().head() : isBoxOfFacts(rest) || beginsWithAValue(rest))
                        || beginsWithAmounts(rest)
                        || hasHeadsAtTheSide(rest);
        int heads = headless ? 0 : heads(rest);
        for (int at = heads; !headless && at + 1 < rest.size(); at++)
            if (rest.get(at).isOneCell()
                    && !rest.get(at + 1).isOneCell()
                    && TableGrid.namesRows(
                            rest.get(at).own().getFirst(),
                            at == heads || rest.get(heads).title()))
                rest.set(at, rest.get(at).asTitle());
        if (titled) {
            if (headless) rest.replaceAll(row -> row.isOneCell() ? row.asTitle() : row);
            rest.add(heads, rows.getFirst().asTitle());
        }
        out.add(grid(
                headless ? List.of() : head(rest.subList(0, heads), width), rest.subList(heads, rest.size()), width));
        return out;
    }

    /** Whether each row is a name and its value. In a form of Word most values span the columns that a few rows need. */
    private static boolean isForm(List<Row> rows) {
        if (rows.stream().allMatch(row -> row.keyed() && row.cells().size() == 2)) return true;
        long pairs = rows.stream().filter(Row::isWidePair).count();
        return !rows.getFirst().head() && rows.getFirst().isWidePair() && pairs > 3 && pairs * 2 > rows.size();
    }

    /** Whether nothing marks a head, and the first row begins with a number as most others do: "300 g" names no column. */
    private static boolean beginsWithAmounts(List<Row> rows) {
        Predicate<Row> amount = row -> Character.isDigit((row.cells().getFirst() + " ").charAt(0));
        return !rows.getFirst().head()
                && amount.test(rows.getFirst())
                && 2 * rows.stream().filter(amount).count() > rows.size();
    }

    /** Whether nothing marks a head of two columns, and the second could not be called as the first row has it. */
    private boolean beginsWithAValue(List<Row> rows) {
        Row first = rows.getFirst();
        return !first.head()
                && table.selectFirst("tr:first-child > td:last-child:is(.bold, :has(b, strong))") == null
                && (NO_HEAD.matcher(first.cells().getLast()).matches() || isLikeThoseBelow(rows));
    }

    /** Whether the last cell of the first row is a year and a name, and most cells below it have another year before that name: "2022 Skiff" above "2019 Skiff". */
    private static boolean isLikeThoseBelow(List<Row> rows) {
        Matcher first = YEAR_AND_NAME.matcher(rows.getFirst().cells().getLast());
        if (rows.size() < 3 || !first.matches()) return false;
        long alike = rows.stream()
                .skip(1)
                .map(row -> YEAR_AND_NAME.matcher(row.cells().getLast()))
                .filter(below -> below.find() && below.group(1).equals(first.group(1)))
                .count();
        return 2 * alike >= rows.size();
    }

    /** Whether the heads begin the rows, and so no row names the columns; above an empty corner the first one does. */
    private static boolean hasHeadsAtTheSide(List<Row> rows) {
        Row first = rows.getFirst();
        return !first.head()
                && !first.cells().getFirst().isEmpty()
                && first.keyed()
                && 2 * rows.stream().filter(Row::keyed).count() > rows.size();
    }

    /** The page of irclog2html as the log that it was made from, without who came and went. */
    private static String chat(List<Element> lines) {
        return lines.stream()
                .filter(row -> row.selectFirst("> th.nick") != null)
                .map(row -> "%s <%s> %s"
                        .formatted(
                                row.id().matches("t\\d{4}-.*")
                                        ? row.id().substring(1)
                                        : row.select("> td.time, > td > a.time").text(),
                                row.select("> th.nick").text(),
                                // or it would be taken for struck out, and all of it for no chat
                                row.select("> td.text").text().replaceAll("~{2,}", "~")))
                .collect(Collectors.joining("\n"));
    }

    /** Whether it has titles and no other head, and half of its other rows begin with a name. */
    private static boolean isBoxOfFacts(List<Row> rows) {
        List<Row> facts = rows.stream().filter(row -> !row.title()).toList();
        return facts.size() < rows.size()
                && facts.stream().noneMatch(Row::head)
                && facts.stream().filter(Row::keyed).count() * 2 >= facts.size();
    }

    /** Whether it has a head and one column, each of whose cells names a thing in a paragraph and describes it in the next. */
    private static boolean defines(List<Element> lines) {
        return lines.size() > 1
                && lines.getFirst().select("> th > p").size() > 1
                && lines.stream().allMatch(row -> row.childrenSize() == 1)
                && lines.stream().skip(1).allMatch(row -> row.child(0).selectFirst("> p:first-child") != null);
    }

    private static Element definitions(List<Element> lines) {
        Element list = new Element("dl");
        for (Element row : lines.subList(1, lines.size())) {
            Element cell = row.child(0);
            list.appendChild(cell.child(0).tagName("dt")).appendChild(cell.tagName("dd"));
        }
        return list;
    }

    /** A hint in a box often has a second column, for a picture alone. */
    private static long filledColumns(List<Row> rows) {
        return rows.stream()
                .flatMapToInt(row -> IntStream.range(0, row.cells().size())
                        .filter(column -> !row.cells().get(column).isEmpty()))
                .distinct()
                .count();
    }

    private boolean laysOut(List<Element> lines) {
        if (table.attr("role").equals("presentation") || table.selectFirst("table table, h1, h2, h3, pre") != null)
            return true;
        return lines.stream().allMatch(row -> row.childrenSize() < 2);
    }

    private List<String> loose(List<Element> lines) {
        List<String> out = new ArrayList<>();
        for (Element row : lines) for (Element cell : row.children()) out.addAll(writing.blocks(cell));
        return out;
    }

    private List<Row> rows(List<Element> lines) {
        List<Row> rows = new ArrayList<>();
        TableGrid grid = new TableGrid();
        TableGrid origins = new TableGrid();
        int count = 0;
        for (Element line : lines) {
            for (Element cell : line.children())
                grid.add(
                        writing.flat(parted(cell, !rows.isEmpty()))
                                .replace("\\|", "|")
                                .replace("|", "\\|"),
                        cell.attr("colspan"),
                        cell.attr("rowspan"));
            for (Element cell : line.children())
                origins.add(String.valueOf(count++), cell.attr("colspan"), cell.attr("rowspan"));
            boolean heads =
                    line.children().stream().allMatch(cell -> cell.normalName().equals("th"));
            Element first = line.firstElementChild();
            boolean keyed = !heads
                    && first != null
                    && (first.normalName().equals("th")
                            || line.childrenSize() == 2
                                    && (first.text().endsWith(":")
                                                    && !line.text().endsWith(":")
                                            || isBold(first) && line.child(1).hasText() && !isBold(line.child(1))));
            List<String> cells = grid.endRow();
            boolean title = heads
                    && line.childrenSize() == 1
                    && cells.size() > 1
                    && cells.getFirst().equals(cells.getLast());
            rows.add(
                    new Row(heads || line.closest("thead") != null, keyed, title, cells, own(cells, origins.endRow())));
        }
        return rows;
    }

    private static List<String> own(List<String> cells, List<String> origins) {
        if (origins.size() != cells.size()) return cells;
        return IntStream.range(0, cells.size())
                .filter(at -> at == 0 || !origins.get(at).equals(origins.get(at - 1)))
                .mapToObj(cells::get)
                .toList();
    }

    private static boolean isBold(Element cell) {
        return cell.hasText()
                && (cell.hasClass(BOLD) || cell.select("b, strong").text().equals(cell.text()));
    }

    /** {@code cell} with a comma between its items, which will stand in one line; in a head a paragraph may be half of a name. */
    private static Element parted(Element cell, boolean paragraphsToo) {
        if (cell.childrenSize() == 0) return cell;
        boolean several = cell.getElementsByTag("p").size() > 2;
        for (Element next : cell.select(paragraphsToo ? "li + li, p + p" : "li + li")) {
            Element before = next.previousElementSibling();
            String words = before == null ? "" : before.text();
            String more = next.text();
            if (before == null || words.isEmpty() || more.isEmpty()) continue;
            boolean open = Character.isLetterOrDigit(words.charAt(words.length() - 1)) || words.endsWith(")");
            if (!open || !next.nameIs("li") && !areItems(words, more, several)) continue;
            Element last = before.lastElementChild();
            (last != null && last.nameIs("p") ? last : before).appendText(",");
        }
        return cell;
    }

    /** Whether two paragraphs are more than one phrase in two lines, as "New" above "York" is. */
    private static boolean areItems(String first, String next, boolean ofSeveral) {
        if (GOES_ON.matcher(first.substring(first.lastIndexOf(' ') + 1)).matches()) return false;
        if (Character.isDigit(next.charAt(0))) return ofSeveral || Character.isDigit(first.charAt(first.length() - 1));
        return Character.isUpperCase(next.charAt(0))
                && (ofSeveral || first.split(" ", 3).length > 2 && next.split(" ", 3).length > 2);
    }

    private static List<Row> withoutEmpty(List<Row> rows) {
        return rows.stream()
                .filter(row -> row.cells().stream().anyMatch(cell -> !cell.isEmpty()))
                .toList();
    }

    private static String pairs(List<Row> rows) {
        return String.join(
                "\n",
                rows.stream()
                        .map(Row::own)
                        .flatMap(cells -> cells.size() == 4 && cells.get(2).endsWith(":")
                                ? Stream.of(cells.subList(0, 2), cells.subList(2, 4))
                                : Stream.of(cells))
                        .map(HtmlTable::pair)
                        // a name without a value would pass for the lead-in of the next
                        .map(line -> line.replaceFirst(": $", ""))
                        .toList());
    }

    private static String pair(List<String> cells) {
        String value = cells.stream().skip(1).filter(cell -> !cell.isEmpty()).collect(Collectors.joining(" — "));
        if (cells.size() == 1 || cells.getFirst().isEmpty()) return "- " + cells.getFirst() + value;
        return "- " + cells.getFirst().replaceFirst(":$", "") + ": " + value;
    }

    private static int heads(List<Row> rows) {
        int heads = 0;
        while (heads < rows.size() - 1 && rows.get(heads).head()) heads++;
        return Math.max(1, heads);
    }

    /** A title among the rows is in bold print, by which nodes know that it names those below it. */
    private static String grid(List<String> head, List<Row> rows, int width) {
        return MarkdownText.table(
                head,
                rows.stream()
                        .map(row -> row.title()
                                ? List.of("**" + row.cells().getFirst() + "**")
                                : head.isEmpty() ? row.own() : row.cells())
                        .toList(),
                width);
    }

    /** A head of several rows in one: of each column all that the rows say. */
    private static List<String> head(List<Row> rows, int width) {
        List<String> head = new ArrayList<>();
        for (int column = 0; column < width; column++) {
            List<String> words = new ArrayList<>();
            for (Row row : rows) {
                String cell = column < row.cells().size() ? row.cells().get(column) : "";
                if (!cell.isEmpty() && !words.contains(cell)) words.add(cell);
            }
            head.add(String.join(" ", words));
        }
        return head;
    }
}
