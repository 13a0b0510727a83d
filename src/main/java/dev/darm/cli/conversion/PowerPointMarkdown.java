package dev.darm.cli.conversion;

import dev.darm.cli.conversion.Slides.Box;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jsoup.nodes.Element;
import org.jsoup.select.Elements;
import org.jspecify.annotations.Nullable;

/** A presentation of PowerPoint (ECMA-376) as {@link Slides}: the text of boxes, tables, diagrams and notes, in the order in which it is read aloud. */
final class PowerPointMarkdown {

    private static final int DEEPEST = 8;

    private final ZipFolder zip;
    private final Map<String, ZipFolder.Related> related;
    private final Element layout;
    private final List<Box> boxes = new ArrayList<>();

    /** Makes shares of the slide of the lengths of shapes; a group has a measure of its own. */
    private record Measure(double left, double top, double across, double down) {

        @Nullable
        Area area(Elements place) {
            if (place.isEmpty()) return null;
            return new Area(
                    left + across * of(place, "off", "x"),
                    top + down * of(place, "off", "y"),
                    across * of(place, "ext", "cx"),
                    down * of(place, "ext", "cy"));
        }

        Measure within(Elements group) {
            Area area = area(group);
            if (area == null) return this;
            double wide = area.width() / Math.max(1, of(group, "chExt", "cx"));
            double high = area.height() / Math.max(1, of(group, "chExt", "cy"));
            return new Measure(
                    area.left() - wide * of(group, "chOff", "x"),
                    area.top() - high * of(group, "chOff", "y"),
                    wide,
                    high);
        }

        private static long of(Elements place, String part, String length) {
            return number(place.select("a|" + part).attr(length));
        }
    }

    private PowerPointMarkdown(ZipFolder zip, String slide, Map<String, Element> layouts)
            throws IOException, NotConverted {
        this.zip = zip;
        this.related = zip.related(slide);
        String path = related.values().stream()
                .filter(part -> part.type().equals("slideLayout"))
                .map(ZipFolder.Related::path)
                .findFirst()
                .orElse("");
        if (!layouts.containsKey(path)) layouts.put(path, zip.xml(path));
        this.layout = layouts.get(path);
    }

    static void read(Path file, ConversionLimits limits, TextSink out) throws IOException, NotConverted {
        try (ZipFolder zip = ZipFolder.open(file, limits)) {
            String main = zip.main("ppt/presentation.xml");
            Element whole = zip.xml(main).selectFirst("p|presentation");
            if (whole == null) throw new NotConverted("it is no presentation of PowerPoint, whatever its name says");
            Map<String, ZipFolder.Related> parts = zip.related(main);
            Elements size = whole.select("> p|sldSz");
            Measure measure = new Measure(
                    0, 0, 1.0 / Math.max(1, number(size.attr("cx"))), 1.0 / Math.max(1, number(size.attr("cy"))));
            Map<String, Element> layouts = new HashMap<>();
            Slides slides = new Slides();
            int number = 0;
            for (Element named : whole.select("> p|sldIdLst > p|sldId")) {
                number++;
                ZipFolder.Related part = parts.get(named.attr("r:id"));
                Element slide = part == null ? null : zip.xml(part.path()).selectFirst("p|sld");
                if (part == null || slide == null) throw new NotConverted("it is damaged: a slide is missing");
                if (slide.attr("show").matches("0|false")) {
                    out.pass(new Omission(Omission.Kind.HIDDEN_SLIDE, number));
                    continue;
                }
                if (slide.selectFirst("a|graphicData[uri*=/chart]") != null)
                    out.pass(new Omission(Omission.Kind.CHART, number));
                slides.add(number, new PowerPointMarkdown(zip, part.path(), layouts).boxes(slide, measure));
            }
            slides.write(out);
        }
    }

    private List<Box> boxes(Element slide, Measure measure) throws IOException, NotConverted {
        for (Element tree : slide.select("> p|cSld > p|spTree")) shapes(tree, measure);
        for (ZipFolder.Related part : related.values()) {
            if (!part.type().equals("notesSlide")) continue;
            for (Element notes : zip.xml(part.path()).select("p|sp:has(p|ph[type=body]) > p|txBody"))
                boxes.add(new Box(paragraphs(notes, false, Slides.content()), false, null));
        }
        return boxes;
    }

    private void shapes(Element group, Measure measure) throws IOException, NotConverted {
        for (Element shape : group.children()) {
            if (shape.select("> * > p|cNvPr").attr("hidden").matches("1|true")) continue;
            switch (shape.tagName()) {
                case "p:sp" -> shape(shape, measure);
                case "p:graphicFrame" -> frame(shape, measure);
                case "p:grpSp" -> shapes(shape, measure.within(shape.select("> p|grpSpPr > a|xfrm")));
                case "mc:AlternateContent", "mc:Choice" -> shapes(shape, measure);
                default -> {}
            }
        }
    }

    /** A placeholder of no other kind holds the points of the slide, which have bullets unless they say otherwise. */
    private void shape(Element shape, Measure measure) {
        Element text = shape.selectFirst("> p|txBody");
        Element placeholder = shape.selectFirst("> p|nvSpPr p|ph");
        String kind = placeholder == null ? "box" : placeholder.attr("type");
        if (text == null || kind.matches("sldNum|dt|ftr|hdr")) return;
        Elements place = shape.select("> p|spPr > a|xfrm");
        if (place.isEmpty() && placeholder != null)
            for (Element same : layout.select("p|sp")) {
                Element other = same.selectFirst("> p|nvSpPr p|ph");
                if (other != null && other.attr("idx").equals(placeholder.attr("idx")))
                    place = same.select("> p|spPr > a|xfrm");
            }
        boolean title = kind.matches("title|ctrTitle");
        Element content =
                !title && isCode(text) ? code(text) : paragraphs(text, kind.matches("|body|obj"), Slides.content());
        boxes.add(new Box(content, title, measure.area(place)));
    }

    private static boolean isCode(Element text) {
        return text.select("a|r").stream()
                .filter(Element::hasText)
                .allMatch(run -> Slides.isOfCode(run.select("> a|rPr > a|latin").attr("typeface")));
    }

    private static Element code(Element text) {
        Element content = Slides.content();
        Element code = content.appendElement("pre");
        for (Element paragraph : text.select("> a|p")) {
            inline(paragraph, code);
            code.appendText("\n");
        }
        return content;
    }

    private void frame(Element frame, Measure measure) throws IOException, NotConverted {
        Element content = Slides.content();
        for (Element table : frame.select("a|tbl")) table(table, content.appendElement("table"));
        ZipFolder.Related data = related.get(frame.select("dgm|relIds").attr("r:dm"));
        if (data != null) new SmartArt(zip.xml(data.path())).write(content);
        boxes.add(new Box(content, false, measure.area(frame.select("> p|xfrm"))));
    }

    /** The cells that a merged one covers are there too, empty. */
    private static void table(Element table, Element out) {
        boolean head = table.select("> a|tblPr").attr("firstRow").matches("1|true");
        for (Element row : table.select("> a|tr")) {
            Element line = out.appendElement("tr");
            for (Element cell : row.select("> a|tc")) {
                if (cell.attr("hMerge").matches("1|true") || cell.attr("vMerge").matches("1|true")) continue;
                Element put = line.appendElement(head ? "th" : "td")
                        .attr("colspan", cell.attr("gridSpan"))
                        .attr("rowspan", cell.attr("rowSpan"));
                for (Element text : cell.select("> a|txBody")) paragraphs(text, false, put);
                if (cell.select("a|r").stream()
                        .allMatch(run -> run.select("> a|rPr").attr("b").matches("1|true")))
                    put.addClass(HtmlTable.BOLD);
            }
            head = false;
        }
        Element first = out.firstElementChild();
        // two columns whose first row looks like the others are a form
        if (first != null && first.childrenSize() == 2 && first.child(1).is("td:not(." + HtmlTable.BOLD + ")"))
            out.select("> tr > td:first-child").tagName("th");
    }

    /** Puts the paragraphs of {@code text} into {@code out}, and returns that. */
    static Element paragraphs(Element text, boolean bulleted, Element out) {
        NestedLists lists = new NestedLists(out);
        for (Element paragraph : text.select("> a|p")) {
            if (!paragraph.hasText()) continue;
            int level = Math.clamp(number(paragraph.select("> a|pPr").attr("lvl")), 0, DEEPEST);
            boolean numbered = paragraph.selectFirst("> a|pPr > a|buAutoNum") != null;
            boolean item = numbered
                    || paragraph.selectFirst("> a|pPr > a|buChar, > a|pPr > a|buBlip") != null
                    || (bulleted || level > 0) && paragraph.selectFirst("> a|pPr > a|buNone") == null;
            if (!item) lists.end();
            inline(paragraph, item ? lists.item(level, numbered) : out.appendElement("p"));
        }
        return out;
    }

    private static void inline(Element from, Element out) {
        for (Element part : from.children()) {
            switch (part.tagName()) {
                case "a:r" -> run(part, out);
                case "a:fld" -> {
                    // the others tell the number of the slide, or the day on which it was last shown
                    if (!part.attr("type").matches("slidenum|datetime.*")) run(part, out);
                }
                case "a:br" -> out.appendElement("br");
                case "m:oMath" -> out.appendText(Formula.behind(out.wholeText(), part));
                case "a14:m", "m:oMathPara" -> inline(part, out);
                default -> {}
            }
        }
    }

    private static void run(Element run, Element out) {
        Element properties = run.selectFirst("> a|rPr");
        Element into = out;
        if (properties != null && properties.attr("strike").matches("sngStrike|dblStrike"))
            into = WordMarkdown.goingOn(out, "s");
        if (properties != null && number(properties.attr("baseline")) > 0) into = into.appendElement("sup");
        for (Element text : run.select("> a|t")) into.appendText(shown(run, text.wholeText()));
    }

    /** The font for symbols counts for private codes alone. */
    private static String shown(Element run, String text) {
        String letters = SymbolFonts.shown(run.select("> a|rPr > a|latin").attr("typeface"), text);
        String font = run.select("> a|rPr > a|sym").attr("typeface");
        StringBuilder signs = new StringBuilder();
        letters.codePoints()
                .forEach(code -> signs.append(
                        Character.getType(code) == Character.PRIVATE_USE
                                ? SymbolFonts.sign(font, code)
                                : Character.toString(code)));
        return signs.toString();
    }

    /** 0 for what is none; the strict form of the standard writes a share with a percent sign. */
    static long number(String written) {
        return written.matches("-?\\d{1,15}%?") ? Long.parseLong(written.replace("%", "")) : 0;
    }
}
