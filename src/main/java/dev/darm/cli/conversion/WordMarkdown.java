package dev.darm.cli.conversion;

import dev.darm.cli.conversion.WordStyles.Item;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jspecify.annotations.Nullable;

/**
 * A Word file (ECMA-376) as HTML and so as Markdown. Its styles say what is a heading, its notes stand at the end, and what was deleted under
 * tracked changes is gone.
 */
final class WordMarkdown {

    private static final String MAIN = "word/document.xml";

    private final WordStyles styles;
    private final Map<String, Element> notes = new HashMap<>();
    private final List<Element> cited = new ArrayList<>();

    private WordMarkdown(ZipFolder zip) throws IOException, NotConverted {
        styles = new WordStyles(zip.xml("word/styles.xml"), zip.xml("word/numbering.xml"));
        for (String kind : new String[] {"footnote", "endnote"})
            for (Element note : zip.xml("word/" + kind + "s.xml").getElementsByTag("w:" + kind))
                notes.put(kind + note.attr("w:id"), note);
    }

    static void read(Path file, ConversionLimits limits, TextSink out) throws IOException, NotConverted {
        try (ZipFolder zip = ZipFolder.open(file, limits)) {
            Element text = zip.xml(zip.main(MAIN)).getElementsByTag("w:body").first();
            if (text == null) throw new NotConverted("it is no Word file, whatever its name says");
            WordMarkdown writing = new WordMarkdown(zip);
            Element body = Document.createShell("").body();
            writing.blocks(text, body);
            writing.notes(body);
            String markdown = HtmlMarkdown.of(body);
            if (markdown.isBlank()) throw NotConverted.empty();
            out.markdown("", FrontMatter.NONE, markdown);
        }
    }

    /** Puts paragraphs and tables into {@code out}; items that follow one another become lists. */
    private void blocks(Element from, Element out) {
        NestedLists lists = new NestedLists(out);
        for (Element block : joined(from)) {
            switch (block.tagName()) {
                case "w:p" -> paragraph(block, out, lists);
                case "w:tbl" -> {
                    lists.end();
                    table(block, out.appendElement("table"));
                }
                case "w:sdt", "w:sdtContent", "w:ins", "w:customXml", "w:moveTo" -> {
                    lists.end();
                    blocks(block, out);
                }
                default -> {}
            }
        }
    }

    /** The children of {@code from}, where a paragraph that breaks off where its end was deleted under tracked changes has the next within it, as part of its last sentence. */
    private List<Element> joined(Element from) {
        List<Element> blocks = new ArrayList<>();
        boolean open = false;
        for (Element block : from.children()) {
            // bookmarks and the like stand between paragraphs too
            if (block.childNodeSize() == 0 && !block.nameIs("w:p")) continue;
            boolean goesOn = open && block.nameIs("w:p");
            if (goesOn) blocks.getLast().appendChild(block.clone().tagName("w:customXml"));
            else blocks.add(block);
            open = hasLostItsEnd(block) && (keepsText(block) ? breaksOff(block) : goesOn);
        }
        return blocks;
    }

    private static boolean hasLostItsEnd(Element block) {
        Element properties = WordStyles.properties(block, "w:pPr");
        return properties != null && properties.selectFirst("> w|rPr > :is(w|del, w|moveFrom)") != null;
    }

    /** A heading and a whole sentence need nothing of what follows. */
    private boolean breaksOff(Element paragraph) {
        return styles.heading(paragraph) == 0
                && !endsASentence(
                        Objects.requireNonNull(paragraph.getElementsByTag("w:t").last())
                                .text());
    }

    static boolean endsASentence(String text) {
        return text.endsWith(".") || text.endsWith("!") || text.endsWith("?");
    }

    private static boolean keepsText(Element paragraph) {
        return paragraph.getElementsByTag("w:t").stream()
                .anyMatch(text -> text.hasText() && text.closest("w|moveFrom") == null);
    }

    private void paragraph(Element paragraph, Element out, NestedLists lists) {
        int heading = styles.heading(paragraph);
        Item item = heading > 0 ? null : styles.item(paragraph);
        if (item != null) {
            inline(paragraph, lists.item(item.level(), item.numbered()));
            return;
        }
        Element properties = paragraph.selectFirst("> w|pPr");
        if (heading == 0 && properties != null && styles.code(properties, "w:pStyle")) {
            code(paragraph, openDefinition(out));
            return;
        }
        Element block = heading > 0 ? out.appendElement("h" + heading) : place(paragraph, out);
        inline(paragraph, block);
        if (block.hasText()) lists.end();
        else block.remove();
    }

    /** A new element for {@code paragraph}: a term, a part of the definition of the term before it, or else a plain paragraph. */
    private Element place(Element paragraph, Element out) {
        if (styles.has(paragraph, "Definition Term")) {
            Element list = goingOn(out, "dl");
            Element term = list.appendElement("dt");
            list.appendElement("dd");
            return term;
        }
        return (styles.has(paragraph, "Definition") ? openDefinition(out) : out).appendElement("p");
    }

    /** The definition with which {@code out} ends; else {@code out} itself. */
    private static Element openDefinition(Element out) {
        Element last = out.lastElementChild();
        return last != null && last.tagName().equals("dl") ? Objects.requireNonNull(last.lastElementChild()) : out;
    }

    /** Every line of code is a paragraph; those that follow one another are one block. */
    private void code(Element paragraph, Element out) {
        Element last = out.lastElementChild();
        Element block = last != null && last.tagName().equals("pre") ? last : out.appendElement("pre");
        if (block.childNodeSize() > 0) block.appendText("\n");
        inline(paragraph, block);
    }

    private void table(Element table, Element out) {
        Map<Integer, Element> above = new HashMap<>();
        for (Element row : table.getElementsByTag("w:tr")) {
            if (row.parents().stream()
                            .filter(it -> it.tagName().equals("w:tbl"))
                            .findFirst()
                            .orElse(null)
                    != table) continue;
            boolean head = row.selectFirst("> w|trPr > w|tblHeader") != null;
            Element line = out.appendElement("tr");
            int column = number(row, "> w|trPr > w|gridBefore", 0);
            for (int empty = 0; empty < column; empty++) line.appendElement(head ? "th" : "td");
            for (Element cell : row.select("> w|tc, > w|sdt > w|sdtContent > w|tc")) {
                Element merged = cell.selectFirst("> w|tcPr > w|vMerge");
                Element higher = above.get(column);
                boolean goesOn = merged != null && !merged.attr("w:val").equals("restart");
                Element put = goesOn && higher != null ? higher.clone() : new Element(head ? "th" : "td");
                if (!goesOn) blocks(cell, put);
                if (isBold(cell)) put.addClass(HtmlTable.BOLD);
                int span = Math.max(1, number(cell, "> w|tcPr > w|gridSpan", 1));
                line.appendChild(put.attr("colspan", String.valueOf(span)));
                above.put(column, put);
                column += span;
            }
        }
    }

    private static boolean isBold(Element cell) {
        return cell.hasText()
                && cell.getElementsByTag("w:r").stream()
                        .filter(Element::hasText)
                        .map(Element::firstElementChild)
                        .allMatch(properties -> properties != null && on(properties, "w:b"));
    }

    /** The small number that a property of {@code part} names. */
    private static int number(Element part, String property, int usual) {
        String count = part.select(property).attr("w:val");
        return count.matches("\\d{1,2}") ? Integer.parseInt(count) : usual;
    }

    private void inline(Element from, Element out) {
        for (Node node : from.childNodes()) {
            if (!(node instanceof Element element)) continue;
            switch (element.tagName()) {
                case "w:t" -> out.appendText(SymbolFonts.shown(font(from), element.wholeText()));
                case "w:sym" -> out.appendText(symbol(element));
                case "w:ffData" -> out.appendText(hasAResult(from.parent()) ? "" : formField(element));
                case "m:oMath" -> out.appendText(Formula.behind(out.wholeText(), element));
                case "w:tab" -> out.appendText(" ");
                case "w:noBreakHyphen" -> out.appendText("-");
                case "w:br", "w:cr" -> {
                    if (!element.attr("w:type").equals("page")) out.appendElement("br");
                }
                case "w:r" -> run(element, out);
                case "w:footnoteReference" -> cite("footnote" + element.attr("w:id"), out);
                case "w:endnoteReference" -> cite("endnote" + element.attr("w:id"), out);
                // properties, deleted text, codes of fields, and what stands for those who cannot show the choice
                // before it
                case "w:pPr", "w:rPr", "w:del", "w:moveFrom", "w:instrText", "w:delText", "mc:Fallback" -> {}
                case "w:p" -> {
                    inline(element, out);
                    out.appendText(" ");
                }
                default -> inline(element, out);
            }
        }
    }

    /** Whether the runs behind {@code begin} have text before the field ends, as some programs write it. */
    private static boolean hasAResult(@Nullable Element begin) {
        if (begin == null || begin.getElementsByTag("w:fldChar").size() > 1) return false;
        for (Element run = begin.nextElementSibling(); run != null; run = run.nextElementSibling()) {
            if (!run.getElementsByTag("w:t").text().isBlank()
                    || !run.getElementsByTag("w:sym").isEmpty()) return true;
            if (run.getElementsByTag("w:fldChar").stream()
                    .anyMatch(mark -> !mark.attr("w:fldCharType").equals("separate"))) break;
        }
        return false;
    }

    /** A box to tick and a list to choose from have no text of their own in the forms of Word before 2007, which later ones still write. */
    private static String formField(Element data) {
        Element box = data.selectFirst("> w|checkBox");
        if (box != null)
            return WordStyles.setting(box, "w:checked").orElseGet(() -> on(box, "w:default")) ? "\u2612 " : "\u2610 ";
        Element list = data.selectFirst("> w|ddList");
        if (list == null) return "";
        List<Element> entries = list.select("> w|listEntry");
        int chosen = number(list, "> w|result", number(list, "> w|default", 0));
        return chosen < entries.size() ? entries.get(chosen).attr("w:val") : "";
    }

    private static String font(Element run) {
        Element properties = WordStyles.properties(run, "w:rPr");
        if (properties == null) return "";
        return properties.getElementsByTag("w:rFonts").stream()
                .filter(fonts -> fonts.parent() == properties)
                .map(fonts -> fonts.attr("w:ascii"))
                .findFirst()
                .orElse("");
    }

    private static String symbol(Element symbol) {
        String code = symbol.attr("w:char");
        if (!code.matches("\\p{XDigit}{1,4}")) return " ";
        return SymbolFonts.sign(symbol.attr("w:font"), Integer.parseInt(code, 16));
    }

    private void run(Element run, Element out) {
        if (styles.isOn(run, "w:vanish")) return;
        Element into = styles.isOn(run, "w:strike") || styles.isOn(run, "w:dstrike") ? goingOn(out, "s") : out;
        Element properties = run.selectFirst("> w|rPr");
        if (properties == null) {
            inline(run, into);
            return;
        }
        if (WordStyles.value(properties, "w:vertAlign").equals("superscript")) into = into.appendElement("sup");
        boolean code = out.closest("pre") == null && styles.code(properties, "w:rStyle");
        inline(run, code ? goingOn(into, "code") : into);
    }

    /** Runs of one kind that follow one another are one element. */
    static Element goingOn(Element out, String name) {
        Node last = out.childNodeSize() == 0 ? null : out.childNode(out.childNodeSize() - 1);
        return last instanceof Element element && element.tagName().equals(name) ? element : out.appendElement(name);
    }

    private static boolean on(Element properties, String name) {
        return WordStyles.setting(properties, name).orElse(false);
    }

    private void cite(String id, Element out) {
        Element note = notes.get(id);
        if (note == null) return;
        cited.add(note);
        out.appendElement("sup").appendText(String.valueOf(cited.size()));
    }

    private void notes(Element out) {
        if (cited.isEmpty()) return;
        Element list = out.appendElement("ol");
        for (int i = 0; i < cited.size(); i++) blocks(cited.get(i), list.appendElement("li"));
    }
}
