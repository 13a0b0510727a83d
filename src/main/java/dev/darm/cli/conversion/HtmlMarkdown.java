package dev.darm.cli.conversion;

import dev.darm.memory.encoding.Superscript;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Comment;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.parser.Tag;
import org.jsoup.parser.TagSet;
import org.jsoup.select.Elements;
import org.jsoup.select.Evaluator;
import org.jsoup.select.QueryParser;

/**
 * HTML as Markdown: headings, lists, tables, quotations and code stay what they are, links become their text, and what is
 * struck out stays struck out. Emphasis, pictures and what a page is steered by are left out.
 */
final class HtmlMarkdown {

    private static final Set<String> BLOCKS = Set.of(
            "address",
            "article",
            "aside",
            "blockquote",
            "body",
            "caption",
            "center",
            "dd",
            "details",
            "dialog",
            "dir",
            "div",
            "dl",
            "dt",
            "fieldset",
            "figcaption",
            "figure",
            "footer",
            "form",
            "h1",
            "h2",
            "h3",
            "h4",
            "h5",
            "h6",
            "header",
            "hgroup",
            "hr",
            "html",
            "li",
            "main",
            "nav",
            "ol",
            "p",
            "pre",
            "section",
            "summary",
            "table",
            "tbody",
            "td",
            "tfoot",
            "th",
            "thead",
            "tr",
            "ul");
    private static final Set<String> STRUCK = Set.of("s", "del", "strike");

    private static final String STRUCK_CELLS =
            "tr[style*=line-through] > *, :is(thead, tbody, tfoot)[style*=line-through] > tr > *";

    /** Code has no way to show it. */
    private static final String STRUCK_IN_CODE =
            ":is(pre, code, kbd, samp, tt) :is(s, del, strike, [style*=line-through])";

    /** Holds no text for readers, or only marks that a page adds to its text. */
    private static final String NOISE =
            "script, style, noscript, template, nav, iframe, object, svg, button, select, input,"
                    + " textarea, head, [hidden], [aria-hidden=true], [style*=display:none], [style*='display: none'],"
                    + " [role=navigation], [role=search], a.headerlink, a.anchor, .mw-editsection, sup.reference, ol.references > li:has(cite), .mw-cite-backlink,"
                    + " a[role=doc-backlink], a.footnote-back, a.footnote-backref, a.reversefootnote,"
                    + " div.navheader, div.navfooter, div.toctree-wrapper, #toc, .toc, [role=doc-toc],"
                    + " table.index-cp, table.index-vr, table.index-fn";

    /** The title of a hint in a box, which as a heading would hold for all behind the box too. */
    private static final Evaluator HINT_TITLES =
            QueryParser.parse("div:is(.note, .tip, .warning, .caution, .important, .admonition) > .title");

    /** "1 onion", and "finely chopped" in a block below it. */
    private static final Pattern PHRASE = Pattern.compile("[\\p{L}\\d][\\p{L}\\d ,/]{0,60}");

    private static final Pattern REMARK = Pattern.compile("\\p{Ll}+(?: \\p{Ll}+){0,4}");

    private static final Pattern BEGINS_A_PHRASE = Pattern.compile("\\p{Lu}\\p{Ll}{2}");
    private static final Pattern ENDS_WITH_A_FIGURE = Pattern.compile("(?<![\\p{L}\\d])\\d++(?:[ap]m)?\\z");

    private static final Pattern TITLE_FIELD = Pattern.compile("\\A\\s*+title: (\\S.*)");

    /** Elements that are no blocks themselves but hold some. */
    private final Set<Node> aroundBlocks = Collections.newSetFromMap(new IdentityHashMap<>());

    private final HtmlOutline outline = new HtmlOutline();

    private int struck;

    /** How many items and quotations are open: a heading within one is none of the document. */
    private int inset;

    private HtmlMarkdown() {}

    /** A reader of XHTML, in which {@code <script/>} is an empty element; in HTML it would swallow all that follows. */
    static Parser xhtml() {
        return Parser.htmlParser().tagSet(TagSet.Html().onNewTag(tag -> tag.set(Tag.SelfClose)));
    }

    /** The title of a page that Wiki.js has stored: it begins with a comment of fields, and its headings are those of sections. */
    static Optional<String> titleInAComment(Document page) {
        return page.firstChild() instanceof Comment fields
                ? TITLE_FIELD
                        .matcher(fields.getData())
                        .results()
                        .map(found -> found.group(1))
                        .findFirst()
                : Optional.empty();
    }

    /** The Markdown of a whole page: of its main part, where it says which that is. */
    static String ofPage(Document page) {
        for (String part : new String[] {"main, [role=main]", "article"}) {
            Elements found = page.select(part);
            if (found.size() == 1
                    && found.text().length() * 2 > page.body().text().length()) return of(found.getFirst());
        }
        page.select("body > header:not(:has(h1)), body > footer").remove();
        return of(page.body());
    }

    /** The Markdown of {@code root} and all below it; takes out of the tree what is noise. */
    static String of(Element root) {
        StruckClasses.mark(root);
        ExportMarks.spellOut(root);
        root.select(NOISE).remove();
        root.select(STRUCK_CELLS).attr("style", "text-decoration: line-through");
        root.select(STRUCK_IN_CODE).remove();
        HtmlNavigation.remove(root);
        HtmlMarkdown writing = new HtmlMarkdown();
        for (Element element : root.getAllElements()) {
            if (!BLOCKS.contains(element.normalName())) continue;
            for (Element above = element.parent();
                    above != null && !BLOCKS.contains(above.normalName()) && writing.aroundBlocks.add(above);
                    above = above.parent()) {
                // adds every element between a block and the next one above it
            }
        }
        return HtmlOutline.text(writing.blocks(root));
    }

    /** The blocks in {@code parent}, each of one or more lines; text between them is a paragraph. */
    List<String> blocks(Node parent) {
        List<String> out = new ArrayList<>();
        StringBuilder run = new StringBuilder();
        int before = struck;
        if (parent instanceof Element element && strikes(element)) struck++;
        for (Node child : parent.childNodes()) {
            if (child instanceof Element element && isBlock(element)) {
                paragraph(run, out);
                block(element, out);
            } else {
                inline(child, run);
            }
        }
        paragraph(run, out);
        struck = before;
        return out;
    }

    private boolean isBlock(Element element) {
        return BLOCKS.contains(element.normalName()) || aroundBlocks.contains(element);
    }

    private void paragraph(StringBuilder run, List<String> out) {
        List<String> lines = run.toString()
                .lines()
                .map(MarkdownText::line)
                .filter(line -> !line.isEmpty())
                .map(line -> struck > 0 ? MarkdownText.struck(line) : line)
                .toList();
        run.setLength(0);
        // a line break within a paragraph
        if (!lines.isEmpty()) out.add(String.join("\\\n", lines));
    }

    private void block(Element element, List<String> out) {
        int before = struck;
        if (strikes(element)) struck++;
        switch (element.normalName()) {
            case "h1", "h2", "h3", "h4", "h5", "h6" -> heading(element, out);
            case "ul", "ol", "dir" -> add(list(element), out);
            case "dl" -> out.addAll(HtmlDefinitions.of(this, element));
            case "pre" -> add(struck > 0 ? "" : MarkdownText.fenced(element.wholeText()), out);
            case "blockquote" -> quotation(element, out);
            case "table" -> out.addAll(new HtmlTable(this, element).blocks());
            case "hr" -> {}
            default -> out.addAll(blocks(element));
        }
        struck = before;
    }

    private static void add(String block, List<String> out) {
        if (!block.isBlank()) out.add(block);
    }

    private void heading(Element element, List<String> out) {
        String text = flat(element);
        if (text.isEmpty()) return;
        int level = element.normalName().charAt(1) - '0';
        if (element.is(HINT_TITLES)) out.add(MarkdownText.line(text));
        else out.add(inset > 0 ? "#".repeat(level) + " " + text : outline.heading(level, text));
    }

    /** Whether a part that begins here can have a heading of its own. */
    boolean mayHead() {
        return inset == 0 && struck == 0 && outline.hasRoom();
    }

    /** Adds the blocks of {@code part} under a heading that ends with them; only where it {@link #mayHead}. */
    void within(String name, List<String> out, Runnable part) {
        outline.within(name, out, part);
    }

    /** Code stands outside the marks of its quotation: within them the nodes miss its end, and take all that follows for code. */
    private void quotation(Element element, List<String> out) {
        List<String> quoted = new ArrayList<>();
        inset++;
        List<String> blocks = blocks(element);
        inset--;
        for (String block : blocks) {
            if (!MarkdownText.holdsCode(block)) {
                quoted.add(block);
                continue;
            }
            add(indented("> ", "> ", String.join("\n\n", quoted)), out);
            quoted.clear();
            out.add(block);
        }
        add(indented("> ", "> ", String.join("\n\n", quoted)), out);
    }

    private String list(Element list) {
        boolean numbered = list.normalName().equals("ol");
        int number = number(list.attr("start"));
        List<String> items = new ArrayList<>();
        for (Element item : list.children()) {
            String text = item(item);
            if (text.isBlank()) continue;
            // lists that stand in a list without an item of their own
            boolean bare = !item.normalName().equals("li") && !items.isEmpty();
            String mark = bare ? "  " : numbered ? number++ + ". " : "- ";
            items.add(marked(mark, text));
        }
        return String.join("\n", items);
    }

    /** An item that begins with code has no mark: the nodes know a fence only at the start of a line. */
    static String marked(String mark, String text) {
        String margin = " ".repeat(mark.length());
        return indented(MarkdownText.isCode(text) ? margin : mark, margin, text);
    }

    private static int number(String start) {
        return start.matches("\\d{1,3}") ? Integer.parseInt(start) : 1;
    }

    /** A list in an item follows its text at once, other blocks after an empty line. */
    String item(Element item) {
        List<String> blocks = new ArrayList<>();
        inset++;
        block(item, blocks);
        inset--;
        StringBuilder text = new StringBuilder();
        for (String block : blocks) {
            if (PHRASE.matcher(text).matches() && REMARK.matcher(block).matches()) text.append(", ");
            else if (!text.isEmpty()) text.append(block.startsWith("- ") || block.startsWith("1. ") ? "\n" : "\n\n");
            text.append(block);
        }
        return text.toString();
    }

    static String indented(String first, String next, String text) {
        if (text.isBlank()) return "";
        return first + text.replace("\n", "\n" + next).replaceAll("(?m)[ \t]+$", "");
    }

    /** All text of {@code element} in one line. */
    String flat(Element element) {
        StringBuilder text = new StringBuilder();
        inline(element, text);
        String line = text.toString().replaceAll("\\s+", " ").strip();
        return struck > 0 ? MarkdownText.struck(line) : line;
    }

    private void inline(Node node, StringBuilder out) {
        if (node instanceof TextNode text) {
            String words = text.getWholeText().replaceAll("[\\s\\u00A0]+", " ").replace("\u00AD", "");
            boolean space = out.isEmpty() || Character.isWhitespace(out.charAt(out.length() - 1));
            out.append(MarkdownText.escaped(space ? words.stripLeading() : words));
            return;
        }
        if (!(node instanceof Element element)) return;
        if (struck > 0 || !strikes(element)) {
            inlineElement(element, out);
            return;
        }
        int from = out.length();
        struck++;
        inlineElement(element, out);
        struck--;
        out.replace(from, out.length(), MarkdownText.struck(out.substring(from)));
    }

    private void inlineElement(Element element, StringBuilder out) {
        switch (element.normalName()) {
            case "br" -> out.append('\n');
            case "code", "kbd", "samp", "tt" -> out.append(MarkdownText.code(element.wholeText()));
            case "sup" -> out.append(MarkdownText.escaped(Superscript.behind(out, element.text())));
            case "q" -> {
                out.append('“');
                children(element, out);
                out.append('”');
            }
            case "math" ->
                out.append(
                        element.hasAttr("alttext")
                                ? element.attr("alttext")
                                : MarkdownText.escaped(Formula.behind(out, element)));
            default -> {
                boolean block = BLOCKS.contains(element.normalName());
                if (block) out.append(' ');
                children(element, out);
                if (block || isSetApart(element)) out.append(' ');
            }
        }
    }

    /** Whether only a style sheet parts the words of a span from the number behind it, "kcal" and "310", or a figure from the words behind it: "10:15" and "Briefing". */
    private static boolean isSetApart(Element element) {
        if (element.nextSibling() instanceof Element next
                && BEGINS_A_PHRASE.matcher(next.wholeText()).lookingAt()
                && ENDS_WITH_A_FIGURE.matcher(element.wholeText()).find()) return true;
        if (!element.normalName().equals("span")) return false;
        String behind = element.nextSibling() instanceof Element next
                ? next.text()
                : element.nextSibling() instanceof TextNode next ? next.getWholeText() : "";
        return !behind.isEmpty()
                && Character.isDigit(behind.charAt(0))
                && element.wholeText().matches(element.is("li > :only-child") ? "\\p{L}{3,}" : "(?s).*\\p{L} \\S+\\.");
    }

    private void children(Element element, StringBuilder out) {
        for (Node child : element.childNodes()) inline(child, out);
    }

    private static boolean strikes(Element element) {
        return STRUCK.contains(element.normalName()) || element.attr("style").contains("line-through");
    }

    /** The page that {@code bytes} are, in the encoding that it names unless they show another. */
    static Document parse(byte[] bytes) throws IOException {
        Document page = Jsoup.parse(new ByteArrayInputStream(bytes), null, "", xhtml());
        Charset real = PlainFile.charset(bytes, page.charset());
        return real.equals(page.charset())
                ? page
                : Jsoup.parse(new ByteArrayInputStream(bytes), real.name(), "", xhtml());
    }
}
