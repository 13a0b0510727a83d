package dev.darm.cli.conversion;

import com.rtfparserkit.parser.RtfListenerAdaptor;
import com.rtfparserkit.parser.RtfStreamSource;
import com.rtfparserkit.parser.standard.StandardRtfParser;
import com.rtfparserkit.rtf.Command;
import com.rtfparserkit.rtf.CommandType;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Rich text (RTF) as HTML and so as Markdown: headings, lists, tables and strikes. Headers, notes, comments and what was deleted are gone. */
final class RichTextMarkdown extends RtfListenerAdaptor {

    /** The groups that hold the text itself. */
    private static final Set<Command> READ = EnumSet.of(
            Command.rtf,
            Command.field,
            Command.fldrslt,
            Command.upr,
            Command.ud,
            Command.shp,
            Command.shpinst,
            Command.shptxt);

    /** Edges of cells that lie so near each other are those of one column. */
    private static final int NEAR = 100;

    /** The result of a field that nobody has changed. */
    private static final int UNTOUCHED = 25;

    private static final String EDGE = "data-edge";

    private enum Look {
        SKIPPED,
        HIDDEN,
        DELETED,
        STRUCK,
        RAISED,
        /** The bullet or number of an item. */
        MARK,
        /** An entry of a list to choose from. */
        CHOICE,
        /** The table of fonts. */
        FONTS,
        /** In a font that draws other signs than its codes say. */
        SYMBOL,
        DINGBATS
    }

    /** The paragraph in which a text box stands, and how many groups are open within that box. */
    private record Around(Element paragraph, String mark, boolean inTable, int heading, int level, int groups) {}

    private final Deque<Around> arounds = new ArrayDeque<>();
    private final Element body = Document.createShell("").body();
    private final Deque<EnumSet<Look>> outer = new ArrayDeque<>();
    private final StringBuilder mark = new StringBuilder();
    private final NestedLists lists = new NestedLists(body);
    private EnumSet<Look> look = EnumSet.noneOf(Look.class);
    private Element paragraph = new Element("p");
    private Element cell = new Element("td");
    private Element row = new Element("tr");
    private final Map<Integer, String> fonts = new HashMap<>();

    /** Where the cells of the open row end, in twentieths of a point. */
    private final List<Integer> edges = new ArrayList<>();

    private int font;
    private boolean checkBox;
    private final List<StringBuilder> choices = new ArrayList<>();

    /** The entry that stands for the result of a field unless that has text, and in how many groups that result lies. */
    private String chosen = "";

    private int groupsOfTheResult;

    /** Of the open field: 1 where its box is ticked, or the place of the entry that is chosen. */
    private int result;

    private boolean resultSet;
    private boolean inTable;
    private int heading;
    private int level;

    private RichTextMarkdown() {}

    static void read(Path file, TextSink out) throws IOException, NotConverted {
        RichTextMarkdown reading = new RichTextMarkdown();
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            new StandardRtfParser().parse(new RtfStreamSource(in), reading);
        }
        reading.endParagraph();
        reading.body.select("table").forEach(RichTextMarkdown::span);
        String markdown = HtmlMarkdown.of(reading.body);
        if (markdown.isBlank()) throw NotConverted.empty();
        out.markdown("", FrontMatter.NONE, markdown);
    }

    @Override
    public void processGroupStart() {
        outer.push(look);
        look = look.clone();
    }

    @Override
    public void processGroupEnd() {
        if (!chosen.isEmpty() && outer.size() == groupsOfTheResult) {
            processString(chosen);
            chosen = "";
        }
        if (!arounds.isEmpty() && arounds.element().groups() == outer.size()) {
            endParagraph();
            Around around = arounds.pop();
            paragraph = around.paragraph();
            mark.append(around.mark());
            inTable = around.inTable();
            heading = around.heading();
            level = around.level();
        }
        if (!outer.isEmpty()) look = outer.pop();
    }

    @Override
    public void processString(String written) {
        if (look.contains(Look.FONTS) && !look.contains(Look.SKIPPED)) {
            fonts.merge(font, written.replace(";", ""), String::concat);
            return;
        }
        if (look.contains(Look.CHOICE) && !choices.isEmpty()) choices.getLast().append(written);
        String text = SymbolFonts.shown(
                look.contains(Look.SYMBOL) ? "Symbol" : look.contains(Look.DINGBATS) ? "Wingdings" : "", written);
        if (look.contains(Look.SKIPPED) || look.contains(Look.HIDDEN) || look.contains(Look.DELETED)) return;
        if (!text.isBlank()) chosen = "";
        if (look.contains(Look.MARK)) {
            mark.append(text);
            return;
        }
        Element into = look.contains(Look.STRUCK) ? WordMarkdown.goingOn(paragraph, "s") : paragraph;
        (look.contains(Look.RAISED) ? WordMarkdown.goingOn(into, "sup") : into).appendText(text);
    }

    @Override
    public void processCommand(Command command, int parameter, boolean hasParameter, boolean optional) {
        field(command, parameter);
        if (command == Command.fonttbl) look.add(Look.FONTS);
        else if (command == Command.listtext || command == Command.pntext) look.add(Look.MARK);
        else if (!READ.contains(command)
                && (optional
                        || command == Command.optionalcommand
                        || command.getCommandType() == CommandType.Destination)) look.add(Look.SKIPPED);
        if (look.contains(Look.SKIPPED)) return;
        boolean on = !hasParameter || parameter != 0;
        switch (command) {
            case strike, striked -> set(Look.STRUCK, on);
            case v -> set(Look.HIDDEN, on);
            case deleted, mvf -> set(Look.DELETED, on);
            case supercmd -> look.add(Look.RAISED);
            case up -> set(Look.RAISED, on);
            case f -> font(parameter);
            case nosupersub, sub -> look.remove(Look.RAISED);
            case plain -> look.retainAll(EnumSet.of(Look.MARK, Look.FONTS));
            case tab, nonbreakingspace, nestcell -> processString(" ");
            case nonbreakinghyphen -> processString("-");
            default -> {
                if (!look.contains(Look.MARK)) layOut(command, parameter);
            }
        }
    }

    private void font(int number) {
        font = number;
        String name = fonts.getOrDefault(number, "").strip();
        set(Look.SYMBOL, name.equalsIgnoreCase("Symbol"));
        set(Look.DINGBATS, name.equalsIgnoreCase("Wingdings"));
    }

    /** A box to tick and a list to choose from are fields whose result has no text. */
    private void field(Command command, int parameter) {
        switch (command) {
            case fftype -> {
                checkBox = parameter == 1;
                choices.clear();
                result = 0;
                resultSet = false;
            }
            case ffres -> {
                resultSet = parameter != UNTOUCHED;
                if (resultSet) result = parameter;
            }
            case ffdefres -> result = resultSet ? result : parameter;
            case ffl -> {
                look.add(Look.CHOICE);
                choices.add(new StringBuilder());
            }
            case fldrslt -> {
                if (checkBox) paragraph.appendText(result == 1 ? "\u2612 " : "\u2610 ");
                else if (result >= 0 && result < choices.size()) {
                    chosen = choices.get(result).toString();
                    groupsOfTheResult = outer.size();
                }
                choices.clear();
                checkBox = false;
            }
            default -> {}
        }
    }

    /** A cell spans the columns that the row with the most cells has within its width. */
    private static void span(Element table) {
        List<Integer> grid = table.children().stream()
                .max(Comparator.comparingInt(Element::childrenSize))
                .map(row -> row.children().stream().map(RichTextMarkdown::edge).toList())
                .orElse(List.of());
        for (Element row : table.children()) {
            if (row.childrenSize() == grid.size()) continue;
            int column = 0;
            for (Element cell : row.children()) {
                int from = column++;
                while (column < grid.size() && edge(cell) > 0 && grid.get(column) < edge(cell) + NEAR) column++;
                cell.attr("colspan", String.valueOf(column - from));
            }
        }
    }

    private static int edge(Element cell) {
        return cell.hasAttr(EDGE) ? Integer.parseInt(cell.attr(EDGE)) : 0;
    }

    private void set(Look which, boolean on) {
        if (on) look.add(which);
        else look.remove(which);
    }

    private void layOut(Command command, int parameter) {
        switch (command) {
            case line, nestrow -> paragraph.appendElement("br");
            case par, sect, page -> {
                // where only its end was deleted, its last sentence goes on in the next
                if (!look.contains(Look.DELETED)
                        || !paragraph.hasText()
                        || heading > 0
                        || WordMarkdown.endsASentence(paragraph.text())) endParagraph();
            }
            case pard -> {
                inTable = false;
                heading = 0;
                level = 0;
            }
            case trowd -> edges.clear();
            case cellx -> edges.add(parameter);
            case shptxt -> {
                arounds.push(new Around(paragraph, mark.toString(), inTable, heading, level, outer.size()));
                paragraph = new Element("p");
                mark.setLength(0);
            }
            case intbl -> inTable = true;
            case outlinelevelN -> heading = parameter >= 0 && parameter < 6 ? parameter + 1 : 0;
            case ilvl -> level = Math.clamp(parameter, 0, 8);
            case cell -> {
                inTable = true;
                endParagraph();
                row.appendChild(cell);
                cell = new Element("td");
            }
            case row -> {
                for (int at = 0; at < Math.min(edges.size(), row.childrenSize()); at++)
                    row.child(at).attr(EDGE, String.valueOf(edges.get(at)));
                lists.end();
                WordMarkdown.goingOn(body, "table").appendChild(row);
                row = new Element("tr");
                inTable = false;
            }
            default -> {}
        }
    }

    private void endParagraph() {
        if (paragraph.hasText()) {
            if (inTable) cell.appendChild(paragraph);
            else if (heading == 0 && !mark.isEmpty())
                lists.item(level, mark.toString().matches("(?s).*\\d.*")).appendChild(paragraph);
            else {
                lists.end();
                body.appendChild(heading > 0 ? paragraph.tagName("h" + heading) : paragraph);
            }
        } else if (!inTable && body.lastElementChild() instanceof Element last && last.nameIs("table"))
            body.appendElement("p");
        paragraph = new Element("p");
        mark.setLength(0);
    }
}
