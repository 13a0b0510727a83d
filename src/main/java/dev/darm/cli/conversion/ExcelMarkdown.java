package dev.darm.cli.conversion;

import dev.darm.memory.encoding.Superscript;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** A workbook of Excel (ECMA-376) as Markdown: each {@link Sheet} that is not hidden, with the results that formulas had when it was saved. */
final class ExcelMarkdown {

    private static final Pattern PLACE = Pattern.compile("([A-Z]{1,3})(\\d{1,7})");

    /** How Excel writes a character that XML has not, such as a carriage return. */
    private static final Pattern ESCAPE = Pattern.compile("_x00[01]\\p{XDigit}_");

    /** The types of cells that hold a number, a truth value or a day. */
    private static final Set<String> VALUES = Set.of("", "n", "b", "d");

    private record Style(CellFormat format, Sheet.Font font) {}

    private static final Style PLAIN = new Style(CellFormat.builtIn(0), Sheet.Font.PLAIN);

    private final List<String> texts = new ArrayList<>();
    private final List<Style> styles = new ArrayList<>();
    private final boolean from1904;

    private ExcelMarkdown(boolean from1904) {
        this.from1904 = from1904;
    }

    static void read(Path file, ConversionLimits limits, TextSink out) throws IOException, NotConverted {
        try (ZipFolder zip = ZipFolder.open(file, limits)) {
            String main = zip.main("xl/workbook.xml");
            Document book = zip.xml(main);
            if (all(book, "sheet").isEmpty())
                throw new NotConverted("it is no workbook of Excel, whatever its name says");
            ExcelMarkdown reading = new ExcelMarkdown(all(book, "workbookPr").stream()
                    .anyMatch(it -> it.attr("date1904").matches("1|true")));
            Map<String, ZipFolder.Related> parts = zip.related(main);
            for (ZipFolder.Related part : parts.values()) {
                if (part.type().equals("sharedStrings") && zip.has(part.path()))
                    reading.texts(stream(zip, part.path()));
                if (part.type().equals("styles")) reading.styles(zip.xml(part.path()));
            }
            List<String> sheets = new ArrayList<>();
            for (Element named : all(book, "sheet")) {
                // old macros stand in sheets without a part
                if (partOf(named).isEmpty()) continue;
                if (named.attr("state").matches("hidden|veryHidden")) {
                    out.pass(new Omission(Omission.Kind.HIDDEN_SHEET, named.attr("name")));
                    continue;
                }
                ZipFolder.Related part = parts.get(partOf(named));
                Sheet sheet = new Sheet(named.attr("name"));
                reading.cells(stream(zip, part == null ? "" : part.path()), sheet);
                sheets.add(sheet.markdown());
            }
            out.sheets(sheets);
        } catch (XMLStreamException e) {
            throw new NotConverted("it is damaged");
        }
    }

    private static String partOf(Element sheet) {
        return sheet.attributes().asList().stream()
                .filter(attribute -> attribute.getKey().endsWith(":id"))
                .map(attribute -> attribute.getValue())
                .findFirst()
                .orElse("");
    }

    /** Some programs put a prefix before every name. */
    private static List<Element> all(Element root, String name) {
        return root.getAllElements().stream()
                .filter(element -> element.tag().localName().equals(name))
                .toList();
    }

    private static XMLStreamReader stream(ZipFolder zip, String part)
            throws IOException, NotConverted, XMLStreamException {
        byte[] bytes = zip.part(part).orElseThrow(() -> new NotConverted("it is damaged: a sheet is missing"));
        return XmlStream.of(new ByteArrayInputStream(bytes));
    }

    private void styles(Document part) {
        Map<String, CellFormat> own = new HashMap<>();
        for (Element formats : all(part, "numFmts"))
            for (Element format : formats.children())
                own.put(format.attr("numFmtId"), new CellFormat(format.attr("formatCode")));
        List<Sheet.Font> known = all(part, "fonts").stream()
                .flatMap(fonts -> fonts.children().stream())
                .map(font -> new Sheet.Font(has(font, "b"), has(font, "strike")))
                .toList();
        for (Element cells : all(part, "cellXfs")) {
            for (Element style : cells.children()) {
                String format = style.attr("numFmtId");
                styles.add(new Style(
                        own.computeIfAbsent(format, number -> CellFormat.builtIn(number(number))),
                        listed(known, style.attr("fontId"), Sheet.Font.PLAIN)));
            }
        }
    }

    private static boolean has(Element font, String property) {
        return all(font, property).stream().anyMatch(it -> isOn(it.attr("val")));
    }

    private static boolean isOn(String value) {
        return !value.matches("0|false");
    }

    /** -1 where it is none. */
    private static int number(String written) {
        return written.isEmpty() || written.length() > 9 || !written.chars().allMatch(c -> c >= '0' && c <= '9')
                ? -1
                : Integer.parseInt(written);
    }

    private static <T> T listed(List<T> list, String index, T none) {
        int at = number(index);
        return at >= 0 && at < list.size() ? list.get(at) : none;
    }

    private static String attribute(XMLStreamReader xml, String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }

    private void texts(XMLStreamReader xml) throws XMLStreamException {
        while (xml.hasNext()) {
            xml.next();
            if (xml.isStartElement() && xml.getLocalName().equals("si")) texts.add(text(xml, "si"));
        }
    }

    /** The text up to the end of {@code element}, without formulas, aids to pronunciation, and parts that are struck out. */
    private static String text(XMLStreamReader xml, String element) throws XMLStreamException {
        StringBuilder text = new StringBuilder();
        boolean shown = true;
        boolean raised = false;
        for (xml.next(); !xml.isEndElement() || !xml.getLocalName().equals(element); xml.next()) {
            if (!xml.isStartElement()) continue;
            switch (xml.getLocalName()) {
                case "r", "rPh" -> {
                    shown = xml.getLocalName().equals("r");
                    raised = false;
                }
                case "strike" -> shown &= !isOn(attribute(xml, "val"));
                case "vertAlign" -> raised = attribute(xml, "val").equals("superscript");
                case "t", "v" -> {
                    String part = xml.getElementText();
                    if (shown) text.append(raised ? Superscript.behind(text, part) : part);
                }
                default -> {}
            }
        }
        return ESCAPE.matcher(text).replaceAll(" ");
    }

    private void cells(XMLStreamReader xml, Sheet sheet) throws XMLStreamException, NotConverted {
        int row = -1;
        int column = -1;
        while (xml.hasNext()) {
            xml.next();
            if (!xml.isStartElement()) continue;
            switch (xml.getLocalName()) {
                case "row" -> {
                    row = Math.max(row + 1, number(attribute(xml, "r")) - 1);
                    column = -1;
                }
                case "c" -> {
                    Matcher place = PLACE.matcher(attribute(xml, "r"));
                    column = place.matches() ? column(place) : column + 1;
                    cell(xml, sheet, place.matches() ? row(place) : row, column);
                }
                case "mergeCell" -> {
                    List<MatchResult> ends =
                            PLACE.matcher(attribute(xml, "ref")).results().toList();
                    if (ends.size() == 2)
                        sheet.merge(row(ends.get(0)), column(ends.get(0)), row(ends.get(1)), column(ends.get(1)));
                }
                default -> {}
            }
        }
    }

    private static int row(MatchResult place) {
        return Integer.parseInt(place.group(2)) - 1;
    }

    private static int column(MatchResult place) {
        return place.group(1).chars().reduce(0, (sum, letter) -> 26 * sum + letter - 'A' + 1) - 1;
    }

    private void cell(XMLStreamReader xml, Sheet sheet, int row, int column) throws XMLStreamException, NotConverted {
        String type = attribute(xml, "t");
        Style style = listed(styles, attribute(xml, "s"), PLAIN);
        String written = text(xml, "c");
        if (written.isBlank()) return;
        String shown = switch (type) {
            case "s" -> listed(texts, written.strip(), "");
            case "str", "inlineStr" -> written;
            case "b" -> isOn(written.strip()) ? "yes" : "no";
            case "d" -> written.replaceFirst("T00:00:00.*", "").replace('T', ' ');
            case "e" -> "";
            default -> figure(written, style.format());
        };
        sheet.put(row, column, shown, VALUES.contains(type), style.font());
    }

    private String figure(String written, CellFormat format) {
        try {
            return format.shown(Double.parseDouble(written), from1904);
        } catch (NumberFormatException e) {
            return written;
        }
    }
}
