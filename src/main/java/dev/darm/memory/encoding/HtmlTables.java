package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the tables in HTML that people put into Markdown as tables of Markdown: the first row is the head unless it has amounts, or only its first cell is one. The number of lines stays, so that what
 * stands behind a table keeps its line; a table with more rows than lines stays as it is.
 */
final class HtmlTables {

    private static final String BEGIN = "<table";
    private static final String END = "</table";

    /** A row whose first cell alone is a head. */
    private static final Pattern HEAD_AT_THE_SIDE = Pattern.compile("\\s*+<th\\b(?:(?!</th>).){0,500}+</th>\\s*+<td");

    private HtmlTables() {}

    static List<String> plain(List<String> lines) {
        if (lines.stream().noneMatch(line -> lower(line).contains(BEGIN))) return lines;
        List<String> plain = new ArrayList<>(lines.size());
        String fence = "";
        int at = 0;
        while (at < lines.size()) {
            String line = lines.get(at);
            if (!fence.isEmpty()) {
                if (line.strip().startsWith(fence)) fence = "";
            } else if (BlockMarks.fence(line).isPresent()) {
                fence = BlockMarks.fence(line).orElseThrow();
            } else if (lower(line).contains(BEGIN)) {
                int end = at;
                while (end < lines.size() && !lower(lines.get(end)).contains(END)) end++;
                if (end < lines.size()) {
                    plain.addAll(table(lines.subList(at, end + 1)));
                    at = end + 1;
                    continue;
                }
            }
            plain.add(line);
            at++;
        }
        return plain;
    }

    /** The lines of a table, as many as before. */
    private static List<String> table(List<String> lines) {
        String html = String.join(" ", lines);
        List<List<String>> rows = rows(html);
        if (rows.size() < 2) return lines;
        boolean headed = rows.size() + 1 == lines.size() || isHeaded(html, rows);
        List<String> written = new ArrayList<>(TableLines.of(rows, headed));
        if (written.size() + 2 <= lines.size()) caption(html).ifPresent(words -> written.addAll(0, List.of("", words)));
        if (written.size() <= lines.size()) return TableLines.filling(written, lines.size());
        return TableLines.filling(List.of(inOneLine(html)), lines.size());
    }

    /** Tables that have more rows than lines, as lists with breaks that are no lines of the file, between the words around them. */
    private static String inOneLine(String html) {
        String lower = lower(html);
        List<String> parts = new ArrayList<>();
        int at = 0;
        for (int begin = lower.indexOf(BEGIN); begin >= 0; begin = lower.indexOf(BEGIN, at)) {
            int end = lower.indexOf(END, begin);
            if (end < 0) break;
            parts.add(html.substring(at, begin));
            parts.addAll(items(html.substring(begin, end)));
            at = end;
        }
        parts.add(html.substring(at));
        parts.removeIf(part -> MarkdownInline.plain(part).isBlank());
        return String.join("\u2028\u2028", parts);
    }

    /** The rows of a table, each behind its caption. Two columns are names and values, unless the first row is marked as the head. */
    private static List<String> items(String table) {
        List<List<String>> rows = rows(table).stream()
                .map(row ->
                        row.stream().map(cell -> TableLines.plain(cell).strip()).toList())
                .toList();
        if (rows.isEmpty()) return List.of();
        boolean headed = isHeaded(table, rows) && (rows.getFirst().size() > 2 || next(lower(table), "<th", 0) >= 0);
        String caption = caption(table).map(words -> words + ": ").orElse("");
        Optional<List<String>> joined = SecondHead.in(rows);
        List<String> heads = joined.orElse(headed ? rows.getFirst() : List.of());
        return rows.stream()
                .skip(joined.isPresent() ? 2 : headed ? 1 : 0)
                .map(row -> TableLines.asItem(heads, row).replaceFirst("^- ", "- " + Matcher.quoteReplacement(caption)))
                .toList();
    }

    /** It may say that all below it no longer holds. */
    private static Optional<String> caption(String table) {
        return elements(table, "caption").stream()
                .map(one -> Texts.withoutClosing(
                        Texts.folded(MarkdownInline.plain(one.inside())).strip(), ".: "))
                .filter(words -> !words.isEmpty() && words.length() <= Place.LONGEST_PART)
                .findFirst();
    }

    private static List<List<String>> rows(String table) {
        List<List<String>> rows = new ArrayList<>();
        TableGrid grid = new TableGrid();
        for (Element row : elements(table, "tr")) {
            // heads and other cells in their order
            for (Element cell : elements(row.inside().replaceAll("(?i)<(/?)th(?=[\\s>])", "<$1td"), "td"))
                TableLines.add(grid, cell.inside(), cell.tag());
            List<String> cells = grid.endRowOrName();
            if (!cells.stream().allMatch(String::isBlank)) rows.add(cells);
        }
        return rows;
    }

    /** Whether the first of the {@code rows} of {@code table} names the columns. */
    private static boolean isHeaded(String table, List<List<String>> rows) {
        String first = lower(elements(table, "tr").getFirst().inside());
        boolean atTheSide = HEAD_AT_THE_SIDE.matcher(first).lookingAt()
                && !rows.getFirst().getFirst().isBlank();
        return !atTheSide
                && (next(lower(table), "<th", 0) >= 0
                        || TableLines.namesColumns(rows.getFirst().stream()
                                .map(MarkdownInline::plain)
                                .toList()));
    }

    /** @param tag the one that opens it */
    private record Element(String tag, String inside) {}

    /** The elements {@code name}, also those that nobody closed. */
    private static List<Element> elements(String html, String name) {
        String lower = lower(html);
        List<Element> elements = new ArrayList<>();
        int open = next(lower, "<" + name, 0);
        while (open >= 0) {
            int from = lower.indexOf('>', open) + 1;
            if (from == 0) break;
            int following = next(lower, "<" + name, from);
            int to = following < 0 ? html.length() : following;
            int close = lower.indexOf("</" + name, from, to);
            elements.add(new Element(html.substring(open, from), html.substring(from, close >= 0 ? close : to)));
            open = following;
        }
        return elements;
    }

    /** Where a tag that begins with {@code tag} and is no longer one begins, from {@code from} on; -1 when none does. */
    private static int next(String lower, String tag, int from) {
        int at = lower.indexOf(tag, from);
        while (at >= 0
                && at + tag.length() < lower.length()
                && Character.isLetterOrDigit(lower.charAt(at + tag.length()))) at = lower.indexOf(tag, at + 1);
        return at;
    }

    /** Letter by letter, so that places hold. */
    private static String lower(String text) {
        char[] letters = text.toCharArray();
        for (int i = 0; i < letters.length; i++) letters[i] = Character.toLowerCase(letters[i]);
        return new String(letters);
    }
}
