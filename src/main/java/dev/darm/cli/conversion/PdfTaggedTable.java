package dev.darm.cli.conversion;

import dev.darm.memory.encoding.PageMarks;
import dev.darm.memory.encoding.TableGrid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;

/** A table that the {@linkplain PdfTags tags} of a PDF describe. It is told its words as they are drawn, and the lines that they make. */
final class PdfTaggedTable {

    /** In characters. With a longer cell the table lays out a page. */
    private static final int LONGEST_CELL = 1_200;

    /** Of a column, where it is not in bold print: a few words, without a figure or a colon. */
    private static final Pattern NAME = Pattern.compile("[^\\s\\d:@]++(?: [^\\s\\d:@]++){0,3}");

    private static final Pattern BULLET = Pattern.compile("[o\\u2022\\u25A0-\\u25FF\\uE000-\\uF8FF-]");
    private static final Pattern PARTED = Pattern.compile(".*[\\p{L}\\d]-");
    private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}\\p{N}]");
    private static final String PAGE = "data-page";

    /** From where to where words stand, in points from the left. */
    private record Extent(double left, double right) {

        Extent with(Extent other) {
            return new Extent(Math.min(left, other.left), Math.max(right, other.right));
        }

        boolean meets(Extent other) {
            return left < other.right && other.left < right;
        }
    }

    /** Of each cell that has words. */
    private final Map<Element, Extent> extents = new IdentityHashMap<>();

    /** The cells that have words which are not bold. */
    private final Set<Element> plain = Collections.newSetFromMap(new IdentityHashMap<>());

    private final Element html = new Element("table");
    private final List<PdfLine> lines = new ArrayList<>();

    /** Whether a line of it has other words too. */
    private boolean mixed;

    Element html() {
        return html;
    }

    /** The printed lines that it stands for. */
    List<PdfLine> lines() {
        return lines;
    }

    /** @param alone whether all words of the line are its own */
    void add(PdfLine line, boolean alone) {
        lines.add(line);
        mixed |= !alone;
    }

    /** Adds {@code word} to a {@code paragraph} of its own; a head that each page repeats counts once. */
    void add(Element paragraph, PdfLine.Word printed, boolean bold, int page) {
        String word = printed.text();
        if (paragraph.closest("td, th") instanceof Element cell) {
            extents.merge(cell, new Extent(printed.left(), printed.right()), Extent::with);
            if (!bold) plain.add(cell);
        }
        if (BULLET.matcher(word).matches() && paragraph.closest("li") instanceof Element item && !item.hasText())
            return;
        Element row = paragraph.closest("tr");
        if (row != null && !row.hasAttr(PAGE)) row.attr(PAGE, String.valueOf(page));
        if (row != null && paragraph.closest("th") != null && !row.attr(PAGE).equals(String.valueOf(page))) return;
        boolean parted = paragraph.lastChild() instanceof TextNode before
                && PARTED.matcher(before.getWholeText()).matches()
                && !word.matches("und|oder|and|or");
        paragraph.appendText(parted ? word : " " + word);
    }

    /**
     * Whether its tags can be trusted: it is a grid of short cells below a head, and nothing else stands at its height, as what is filled into a form does.
     *
     * @param pages all lines of the document, by their page
     */
    boolean isSound(Map<Integer, List<PdfLine>> pages) {
        if (mixed || html.selectFirst("table table, h1, h2") != null) return false;
        addEmptyCells();
        if (!isAGrid() || !hasAHead()) return false;
        Set<PdfLine> own = new HashSet<>(lines);
        Map<Integer, DoubleSummaryStatistics> heights =
                lines.stream().collect(Collectors.groupingBy(PdfLine::page, Collectors.summarizingDouble(PdfLine::y)));
        return heights.entrySet().stream()
                .allMatch(height -> pages.getOrDefault(height.getKey(), List.of()).stream()
                        .allMatch(line -> own.contains(line)
                                || line.y() < height.getValue().getMin() - line.size() / 2
                                || line.y() > height.getValue().getMax() + line.size() / 2));
    }

    /** Chromium tags no empty cell. So each cell of a short row goes to the one column, of those of the full rows, that its words stand in. */
    private void addEmptyCells() {
        if (html.selectFirst("[colspan], [rowspan]") != null) return;
        List<Element> rows = html.select("tr");
        int width = rows.stream().mapToInt(Element::childrenSize).max().orElse(0);
        Map<Integer, Extent> columns = new HashMap<>();
        for (Element row : rows)
            for (int at = 0; row.childrenSize() == width && at < width; at++)
                if (extents.get(row.child(at)) instanceof Extent own) columns.merge(at, own, Extent::with);
        for (Element row : rows) {
            List<Element> cells = row.children();
            if (cells.size() < 2 || cells.size() == width) continue;
            List<Integer> places =
                    cells.stream().map(cell -> column(cell, columns)).toList();
            if (places.contains(-1)
                    || !places.equals(places.stream().distinct().sorted().toList())) continue;
            row.empty();
            for (int at = 0; at < width; at++)
                row.appendChild(
                        places.contains(at)
                                ? cells.get(places.indexOf(at))
                                : new Element(cells.getFirst().tagName()));
        }
    }

    /** -1 where {@code cell} stands in none of the {@code columns}, or in several. */
    private int column(Element cell, Map<Integer, Extent> columns) {
        List<Integer> met = columns.entrySet().stream()
                .filter(column -> extents.get(cell) instanceof Extent own && own.meets(column.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        return met.size() == 1 ? met.getFirst() : -1;
    }

    /**
     * Whether the first row names the columns. Word tags it as a head unless its user says otherwise, also where it is the first label and value of a form, or the rest of a row from the
     * page before. So it has to look like one.
     */
    private boolean hasAHead() {
        List<Element> rows = html.select("tr");
        List<Element> names =
                rows.getFirst().children().stream().filter(Element::hasText).toList();
        int width = rows.getFirst().childrenSize();
        if (names.size() < Math.max(2, width - 1)) return false;
        if (names.stream().noneMatch(plain::contains))
            return rows.stream().skip(1).anyMatch(row -> row.children().stream().anyMatch(plain::contains));
        return width > 2
                && plain.containsAll(names)
                && names.stream().allMatch(name -> NAME.matcher(name.text()).matches());
    }

    private boolean isAGrid() {
        TableGrid grid = new TableGrid();
        Set<Integer> widths = new HashSet<>();
        int full = 0;
        for (Element row : html.select("tr")) {
            for (Element cell : row.children()) {
                if (cell.text().length() > LONGEST_CELL) return false;
                grid.add(cell.text(), cell.attr("colspan"), cell.attr("rowspan"));
            }
            List<String> cells = grid.endRow();
            if (cells.size() != 1) widths.add(cells.size());
            if (row.children().stream().filter(Element::hasText).count() > 1) full++;
        }
        // words that stand in no cell would be lost
        int inCells = html.select("tr > td, tr > th, > caption")
                .text()
                .replace(" ", "")
                .length();
        return full > 1
                && widths.size() == 1
                && inCells == html.text().replace(" ", "").length();
    }

    /** With a comment at the first row of each later page. */
    String markdown() {
        TreeMap<Integer, String> firsts = new TreeMap<>();
        for (Element row : html.select("tr[" + PAGE + "]"))
            firsts.putIfAbsent(Integer.valueOf(row.attr(PAGE)), letters(row.text()));
        firsts.pollFirstEntry();
        List<String> written = new ArrayList<>();
        for (String line :
                HtmlMarkdown.of(new Element("div").appendChild(html)).lines().toList()) {
            boolean turns = !firsts.isEmpty()
                    && letters(line).contains(firsts.firstEntry().getValue());
            written.add(turns ? line + PageMarks.comment(firsts.pollFirstEntry().getKey()) : line);
        }
        return String.join("\n", written);
    }

    private static String letters(String text) {
        return NO_LETTER.matcher(text).replaceAll("");
    }
}
