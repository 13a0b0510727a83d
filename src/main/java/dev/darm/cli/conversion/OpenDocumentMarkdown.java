package dev.darm.cli.conversion;

import dev.darm.memory.encoding.Superscript;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jspecify.annotations.Nullable;

/**
 * A text, a spreadsheet or a presentation of LibreOffice (OASIS OpenDocument) as Markdown. A text goes by way of HTML, as one of Word does: its notes stand
 * at the end, and comments, tables of contents and what was deleted under tracked changes are gone.
 */
final class OpenDocumentMarkdown {

    /** Styles that one is derived from. */
    private static final int MOST_PARENTS = 16;

    /** In bytes; a larger object is a chart or a sheet. */
    private static final int LARGEST_FORMULA = 1 << 16;

    private static final int MOST_ROWS = 1 << 20;
    private static final int MOST_COLUMNS = 1 << 14;

    /** Of a slide in centimetres; only the shares of it among each other count. */
    private static final double WIDTH = 28;

    private static final Pattern LENGTH = Pattern.compile("(-?\\d{1,4}(?:\\.\\d{1,20})?)(cm|in)");

    private final Map<String, Element> styles = new HashMap<>();
    private final List<Element> notes = new ArrayList<>();
    private final double slideHeight;

    private OpenDocumentMarkdown(List<Document> parts) {
        for (Document part : parts)
            for (Element style : part.select("style|style, text|list-style"))
                styles.put(style.attr("style:name"), style);
        String height = parts.getFirst()
                .select("style|page-layout-properties[style:print-orientation=landscape]")
                .attr("fo:page-height");
        slideHeight = centimetres(height) > 0 ? centimetres(height) : WIDTH * 3 / 4;
    }

    static void read(Path file, ConversionLimits limits, TextSink out) throws IOException, NotConverted {
        try (ZipFolder zip = ZipFolder.open(file, limits)) {
            if (zip.xml("META-INF/manifest.xml").selectFirst("manifest|encryption-data") != null)
                throw new NotConverted("it needs a password; save it without one");
            Document content = zip.xml("content.xml");
            Element body =
                    content.selectFirst("office|body > :is(office|text, office|spreadsheet, office|presentation)");
            if (body == null)
                throw new NotConverted(
                        "it is no text, spreadsheet or presentation of OpenDocument, whatever its name says");
            if (!body.nameIs("office:spreadsheet")) putFormulasInPlace(body, zip);
            OpenDocumentMarkdown reading = new OpenDocumentMarkdown(List.of(zip.xml("styles.xml"), content));
            if (body.nameIs("office:text")) reading.text(body, out);
            else if (body.nameIs("office:presentation")) reading.slides(body, out);
            else reading.sheets(body, out);
        }
    }

    /** A formula is an object in a frame, mostly with a file of its own. */
    private static void putFormulasInPlace(Element body, ZipFolder zip) throws IOException, NotConverted {
        for (Element object : body.select("draw|frame > draw|object")) {
            String folder = object.attr("xlink:href").replaceAll("^\\./|/$", "");
            if (zip.size(folder + "/content.xml") > LARGEST_FORMULA) continue;
            Element math = (folder.isEmpty() ? object : zip.xml(folder + "/content.xml")).firstElementChild();
            if (math == null || !math.tag().localName().equals("math")) continue;
            for (Element part : math.getAllElements()) part.tagName(part.tag().localName());
            Element frame = Objects.requireNonNull(object.parent());
            if (frame.closest("text|p, text|h") != null) frame.replaceWith(math);
            else object.replaceWith(new Element("text:p").appendChild(math));
        }
    }

    /** The value that the style {@code name}, or the nearest that it is derived from, gives an attribute of itself or of its properties. */
    private String property(String name, String attribute) {
        Element style = styles.get(name);
        for (int parents = 0; style != null && parents < MOST_PARENTS; parents++) {
            if (style.hasAttr(attribute)) return style.attr(attribute);
            for (Element properties : style.children())
                if (properties.hasAttr(attribute)) return properties.attr(attribute);
            style = styles.get(style.attr("style:parent-style-name"));
        }
        return "";
    }

    private boolean isStruck(String style) {
        return !property(style, "style:text-line-through-style").matches("|none");
    }

    private Sheet.Font font(String style) {
        return new Sheet.Font(property(style, "fo:font-weight").equals("bold"), isStruck(style));
    }

    private boolean is(String style, String wanted) {
        return style.equals(wanted)
                || property(style, "style:parent-style-name").equals(wanted);
    }

    private static int count(Element element, String attribute, int most) {
        String written = element.attr(attribute);
        return written.matches("\\d{1,9}") ? Math.clamp(Integer.parseInt(written), 1, most) : 1;
    }

    private void text(Element text, TextSink out) throws IOException, NotConverted {
        Element body = Document.createShell("").body();
        blocks(text, body);
        Element list = body.appendElement("ol");
        for (int i = 0; i < notes.size(); i++) blocks(notes.get(i), list.appendElement("li"));
        String markdown = HtmlMarkdown.of(body);
        if (markdown.isBlank()) throw NotConverted.empty();
        out.markdown("", FrontMatter.NONE, markdown);
    }

    private void blocks(Element from, Element out) {
        for (Element block : from.children()) {
            switch (block.tagName()) {
                case "text:h" ->
                    styled(block, out.appendElement("h" + Math.min(6, count(block, "text:outline-level", 5) + 1)));
                case "text:p" -> paragraph(block, out);
                case "text:list" -> list(block, out);
                case "text:list-item", "text:list-header" ->
                    blocks(block, out.nameIs("ul") || out.nameIs("ol") ? out.appendElement("li") : out);
                case "table:table" -> table(block, out.appendElement("table"));
                case "table:table-header-rows" -> blocks(block, out.appendElement("thead"));
                case "table:table-row" -> blocks(block, out.appendElement("tr"));
                case "table:table-cell" ->
                    blocks(
                            block,
                            out.appendElement("td")
                                    .attr("colspan", block.attr("table:number-columns-spanned"))
                                    .attr("rowspan", block.attr("table:number-rows-spanned")));
                case "text:section" -> {
                    if (!block.attr("text:display").equals("none")) blocks(block, out);
                }
                case "table:table-rows", "table:table-row-group", "draw:frame", "draw:text-box" -> blocks(block, out);
                default -> {}
            }
        }
    }

    /** Two columns whose first row looks like the others are a form: "Chair | Ada" names no columns. */
    private void table(Element table, Element out) {
        blocks(table, out);
        List<Element> first = table.select("> table|table-row").stream()
                .limit(1)
                .flatMap(row -> row.children().stream())
                .toList();
        if (first.size() != 2 || out.selectFirst("> thead") != null) return;
        boolean head = first.getLast().select("[text:style-name]").eachAttr("text:style-name").stream()
                .anyMatch(style -> font(style).bold() || is(style, "Table_20_Heading"));
        if (!head) out.select("> tr > td:first-child").tagName("th");
    }

    /** Numbered headings stand in lists of their own. */
    private void list(Element list, Element out) {
        Element first = list.selectFirst("text|h, text|p");
        if (first != null && first.nameIs("text:h")) {
            blocks(list, out);
            return;
        }
        Element named = list.closest("text|list[text:style-name]");
        Element style = named == null ? null : styles.get(named.attr("text:style-name"));
        boolean numbered = style != null && style.selectFirst("> text|list-level-style-number[text:level=1]") != null;
        blocks(list, out.appendElement(numbered ? "ol" : "ul"));
    }

    private void paragraph(Element paragraph, Element out) {
        String style = paragraph.attr("text:style-name");
        if (!is(style, "Preformatted_20_Text")) {
            styled(paragraph, out.appendElement(is(style, "Title") ? "h1" : "p"));
            return;
        }
        Element last = out.lastElementChild();
        styled(paragraph, last != null && last.nameIs("pre") ? last.appendText("\n") : out.appendElement("pre"));
    }

    private void styled(Element from, Element out) {
        String style = from.attr("text:style-name");
        if (property(style, "text:display").equals("none")) return;
        Element into = isStruck(style) ? out.appendElement("s") : out;
        boolean raised = property(style, "style:text-position").matches("super.*|[1-9].*");
        inline(from, raised ? into.appendElement("sup") : into);
    }

    private void inline(Element from, Element out) {
        for (Node node : from.childNodes()) {
            if (node instanceof TextNode text)
                out.appendText(text.getWholeText().replaceAll("\\s+", " "));
            if (!(node instanceof Element element)) continue;
            switch (element.tagName()) {
                case "text:s", "text:tab" -> out.appendText(" ".repeat(count(element, "text:c", 80)));
                case "text:line-break" -> out.appendElement("br");
                case "math" -> out.appendText(Formula.behind(out.wholeText(), element));
                case "text:span" -> styled(element, out);
                case "text:note" -> {
                    notes.addAll(element.select("> text|note-body"));
                    out.appendElement("sup").appendText(String.valueOf(notes.size()));
                }
                case "draw:frame", "draw:custom-shape" -> blocks(element, out.appendElement("div"));
                case "office:annotation",
                        "text:hidden-text",
                        "text:ruby-text",
                        "text:number",
                        "svg:title",
                        "svg:desc" -> {}
                default -> inline(element, out);
            }
        }
    }

    private void slides(Element presentation, TextSink out) throws IOException, NotConverted {
        presentation.select("text|page-number, presentation|date-time").remove();
        Slides slides = new Slides();
        int number = 0;
        for (Element page : presentation.select("> draw|page")) {
            number++;
            if (property(page.attr("draw:style-name"), "presentation:visibility")
                    .equals("hidden")) {
                out.pass(new Omission(Omission.Kind.HIDDEN_SLIDE, number));
                continue;
            }
            if (page.selectFirst("draw|object") != null) out.pass(new Omission(Omission.Kind.CHART, number));
            List<Slides.Box> boxes = new ArrayList<>();
            boxes(page, boxes);
            slides.add(number, boxes);
        }
        slides.write(out);
    }

    private void boxes(Element group, List<Slides.Box> boxes) {
        for (Element shape : group.children()) {
            String kind = shape.attr("presentation:class");
            if (shape.attr("draw:display").equals("none")) continue;
            if (shape.is("draw|g, draw|a, presentation|notes")) boxes(shape, boxes);
            else if (shape.tagName().startsWith("draw:") && !kind.matches("page-number|date-time|footer|header")) {
                Element content = Slides.content();
                blocks(shape, content);
                if (!kind.equals("title") && isCode(shape)) content = asCode(content);
                boxes.add(new Slides.Box(content, kind.equals("title"), area(shape)));
            }
        }
    }

    private boolean isCode(Element shape) {
        return shape.select("text|p, text|span").stream()
                .filter(part -> !part.ownText().isEmpty())
                .allMatch(part -> Slides.isOfCode(property(part.attr("text:style-name"), "style:font-name")));
    }

    private static Element asCode(Element content) {
        Element code = Slides.content();
        code.appendElement("pre")
                .text(content.select("p").stream().map(Element::wholeText).collect(Collectors.joining("\n")));
        return code;
    }

    private @Nullable Area area(Element shape) {
        if (!shape.hasAttr("svg:y") || shape.closest("presentation|notes") != null) return null;
        return new Area(
                centimetres(shape.attr("svg:x")) / WIDTH,
                centimetres(shape.attr("svg:y")) / slideHeight,
                centimetres(shape.attr("svg:width")) / WIDTH,
                centimetres(shape.attr("svg:height")) / slideHeight);
    }

    private static double centimetres(String length) {
        Matcher measure = LENGTH.matcher(length);
        if (!measure.matches()) return 0;
        return Double.parseDouble(measure.group(1)) * (measure.group(2).equals("in") ? 2.54 : 1);
    }

    private void sheets(Element book, TextSink out) throws IOException, NotConverted {
        List<String> sheets = new ArrayList<>();
        for (Element table : book.select("> table|table")) {
            if (property(table.attr("table:style-name"), "table:display").equals("false")) {
                out.pass(new Omission(Omission.Kind.HIDDEN_SHEET, table.attr("table:name")));
                continue;
            }
            Sheet sheet = new Sheet(table.attr("table:name"));
            int row = 0;
            for (Element line : table.getElementsByTag("table:table-row")) {
                int repeated = count(line, "table:number-rows-repeated", MOST_ROWS);
                for (int again = 0; again < repeated && line.hasText(); again++) cells(line, sheet, row + again);
                row = Math.min(MOST_ROWS, row + repeated);
            }
            sheets.add(sheet.markdown());
        }
        out.sheets(sheets);
    }

    private void cells(Element line, Sheet sheet, int row) throws NotConverted {
        int column = 0;
        for (Element cell : line.children()) {
            int repeated = count(cell, "table:number-columns-repeated", MOST_COLUMNS);
            String shown = cell.nameIs("table:table-cell") ? shown(cell) : "";
            boolean value = !cell.attr("office:value-type").matches("|string");
            for (int at = column; at < column + repeated && !shown.isEmpty(); at++) {
                sheet.put(row, at, shown, value, font(cell.attr("table:style-name")));
                sheet.merge(
                        row,
                        at,
                        row + count(cell, "table:number-rows-spanned", MOST_ROWS) - 1,
                        at + count(cell, "table:number-columns-spanned", MOST_COLUMNS) - 1);
            }
            column = Math.min(MOST_COLUMNS, column + repeated);
        }
    }

    /** A day as in ISO 8601, for "03/04/26" is two. */
    private String shown(Element cell) {
        if (cell.attr("calcext:value-type").equals("error")) return "";
        Element text = new Element("p");
        for (Element paragraph : cell.children())
            if (paragraph.nameIs("text:p")) inline(paragraph, text.appendText(" "));
        text.select("s").remove();
        text.select("sup").forEach(raised -> raised.text(Superscript.behind("", raised.text())));
        boolean day = cell.hasAttr("office:date-value") && text.text().matches("\\d+[-./]\\d+[-./]\\d+.*");
        return day
                ? cell.attr("office:date-value")
                        .replaceFirst("T00:00:00.*|:00$", "")
                        .replace('T', ' ')
                : text.text();
    }
}
