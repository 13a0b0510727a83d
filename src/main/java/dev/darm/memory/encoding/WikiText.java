package dev.darm.memory.encoding;

import dev.darm.memory.encoding.WikiTemplates.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The text of MediaWiki as Markdown, line by line, so that numbers hold: headings, lists, tables, code, links and the fields of an infobox. Pictures and references are left out, and so are most {@linkplain WikiTemplates templates}. */
public final class WikiText {

    /** A longer line is taken as it is. */
    private static final int LONGEST_LINE = 5000;

    private static final Pattern HEADING = Pattern.compile("(={1,6})\\s*+([^=].*?)\\1");
    private static final Pattern ITEM = Pattern.compile("([*#:;]{1,8})\\s*+(.*)");
    private static final Pattern CODE = Pattern.compile(
            "(?i)<(pre|source|syntaxhighlight|nowiki(?=>$))(?:[^>]{0,100}?lang=\"?([\\w+-]+))?[^>]{0,100}>(.*)");
    private static final Pattern SIGNS = Pattern.compile("[{}=<>|\\\\\\t]|   ");
    private static final Pattern FIELD = Pattern.compile("\\|\\s*+([^=|]{1,60})=\\s*+(\\S.*)");
    private static final Pattern ATTRIBUTES = Pattern.compile("([^|\\[{=]*+=[^|\\[{]*+)\\|(.*)");

    private static final Pattern NO_TEXT = Pattern.compile(
            "(?i)\\[\\[(?:File|Image|Category):(?:[^\\[\\]]{1,500}+|\\[\\[[^\\[\\]]{0,200}]]){1,20}]]|<ref[^>]{0,200}/>|<ref[^>]{0,200}>.{0,2000}?</ref>|__[A-Z]+__|</?nowiki>");

    private static final Pattern PAGE = Pattern.compile("\\[\\[(?:[^\\[\\]|]{1,300}\\|)?([^\\[\\]]{1,300})]]");
    private static final Pattern LINK =
            Pattern.compile("\\[((?:https?|ftp|mailto):[^\\s\\]]{1,1000})(?: ([^\\]]{1,300}))?]");
    private static final Pattern EMPHASIS = Pattern.compile("'{2,5}");

    /** Bold print, an outward link, a table, a reference, a category and a picture, as neither DokuWiki, AsciiDoc nor Markdown have them. */
    private static final Pattern OWN_MARK =
            Pattern.compile("'''[^']{1,300}'''|(?<!\\[)\\[https?://[^\\s\\]]{1,1000} [^\\]]{1,300}](?![(\\]])|^\\{\\|"
                    + "|</ref>|<references ?/>|\\[\\[(?:Category|File):|^__(?:NO)?TOC__");

    private static final int LOOKED_AT = 400;
    private static final int DEEPEST = 6;
    private static final int MOST_INNER_TABLES = 3;
    private static final String INSIDE = "  ";

    private final List<String> lines;
    private final List<String> plain = new ArrayList<>();

    /** The templates that are open, the outermost first. */
    private final List<Kind> open = new ArrayList<>();

    /** By how many levels: the title of a page is the name of its file, so headings of the first level are sections below that. */
    private final int lowered;

    private WikiText(List<String> lines) {
        this.lines = WikiTemplates.joined(lines);
        this.lowered = lines.stream().anyMatch(WikiText::isOfTheFirstLevel) ? 1 : 0;
    }

    private static boolean isOfTheFirstLevel(String line) {
        Matcher heading = HEADING.matcher(line.stripTrailing());
        return line.length() <= LONGEST_LINE
                && heading.matches()
                && heading.group(1).length() == 1;
    }

    /** Whether {@code lines} are such text, whatever their file is called: they have a mark of its own, and a heading or a link to a page. */
    static boolean is(List<String> lines) {
        List<String> first = lines.stream()
                .limit(LOOKED_AT)
                .filter(line -> line.length() <= LONGEST_LINE)
                .toList();
        return first.stream().anyMatch(OWN_MARK.asPredicate())
                && first.stream()
                        .anyMatch(line -> HEADING.matcher(line.stripTrailing()).matches()
                                || PAGE.matcher(line).find());
    }

    /** {@code lines} as Markdown, as many as they are. */
    public static List<String> asMarkdown(List<String> lines) {
        WikiText reading = new WikiText(lines);
        while (reading.plain.size() < lines.size()) reading.block(reading.plain.size());
        return reading.plain;
    }

    private void block(int at) {
        String line = lines.get(at).stripTrailing();
        String text = line.strip();
        Matcher code = CODE.matcher(text);
        if (text.length() > LONGEST_LINE) plain.add(text);
        else if (text.startsWith("{|")) table(at);
        else if (code.matches()) code(at, code);
        else if (!open.isEmpty() || text.startsWith("{{") && WikiTemplates.opened(text) > 0)
            plain.add(inTemplate(text));
        else plain.add(line(line));
    }

    /** A heading ends one that nobody closed. */
    private String inTemplate(String text) {
        if (HEADING.matcher(text).matches()) open.clear();
        int more = WikiTemplates.opened(text);
        Kind kind = open.isEmpty() ? Kind.OTHER : open.getLast();
        String said = text;
        if (more > 0 && text.startsWith("{{")) {
            kind = WikiTemplates.kind(text);
            said = kind == Kind.BOX ? WikiTemplates.inBox(text) : "";
        }
        for (; more > 0; more--) open.add(kind);
        for (; more < 0 && !open.isEmpty(); more++) {
            open.removeLast();
            int closing = said.lastIndexOf("}}");
            if (closing >= 0) said = said.substring(0, closing) + said.substring(closing + 2);
        }
        if (kind == Kind.UNSEEN) return "";
        Matcher field = FIELD.matcher(said);
        if (kind == Kind.BOX && (!field.matches() || WikiTemplates.isOwnField(field.group(1)))) return inBox(said);
        if (!field.matches()) return said.startsWith("|") ? "" : line(said);
        // without a value it would lead in what follows
        String value = inline(field.group(2));
        return value.isEmpty() ? "" : "- " + field.group(1).strip().replace('_', ' ') + ": " + value;
    }

    private String inBox(String said) {
        if (!said.startsWith("|")) return line(said);
        String message = line(WikiTemplates.inBox(said));
        // it would run into the field above it
        return !message.isEmpty() && plain.getLast().startsWith("- ") ? "- " + message : message;
    }

    private String line(String line) {
        Matcher heading = HEADING.matcher(line);
        if (heading.matches())
            return "#".repeat(Math.min(DEEPEST, heading.group(1).length() + lowered)) + " " + inline(heading.group(2));
        Matcher item = ITEM.matcher(line);
        if (!item.matches())
            return line.startsWith(" ") && !line.isBlank() ? "`" + line.strip().replace('`', '\'') + "`" : inline(line);
        String marks = item.group(1);
        String said = inline(item.group(2));
        if (marks.endsWith(";")) said = said.contains(":") ? said.replace(" : ", ": ") : said + ":";
        // what a colon indents stands below the term before it
        return INSIDE.repeat(marks.length() - (marks.equals(":") ? 0 : 1)) + "- " + said;
    }

    private void code(int at, Matcher opening) {
        String closing = "</" + opening.group(1).toLowerCase(Locale.ROOT);
        int end = at;
        while (end < lines.size() - 1
                && !lines.get(end).toLowerCase(Locale.ROOT).contains(closing)) end++;
        List<String> code = new ArrayList<>(lines.subList(at, end + 1));
        code.set(0, opening.group(3));
        code.replaceAll(line -> line.replaceAll("(?i)" + closing + ">", ""));
        boolean asTyped = closing.equals("</pre") || closing.equals("</nowiki");
        Optional<List<String>> table = asTyped ? pasted(code) : Optional.empty();
        if (table.isPresent()) {
            plain.addAll(TableLines.filling(table.get(), code.size()));
            return;
        }
        code.replaceAll(line -> line.replace("```", "").strip());
        // a wiki has it for quotations too; behind a colon it may be what a program prints
        if (asTyped && !isLedIn() && isProse(code)) code.replaceAll(line -> inline(line.replace("`", "")));
        else if (code.getFirst().isEmpty() && code.getLast().isEmpty() && end > at) {
            code.set(0, "```" + (opening.group(2) == null ? "" : opening.group(2)));
            code.set(end - at, "```");
        } else code.replaceAll(line -> line.isEmpty() ? "" : "`" + line.replace("`", "") + "`");
        plain.addAll(code);
    }

    /** The table that lines from a spreadsheet make: a head, which is often set right by hand, and rows with tabs between their cells. */
    private static Optional<List<String>> pasted(List<String> code) {
        List<String> filled = code.stream().filter(line -> !line.isBlank()).toList();
        if (filled.size() < 3 || !code.getFirst().isBlank()) return Optional.empty();
        List<List<String>> rows =
                new ArrayList<>(List.of(List.of(filled.getFirst().split("\t++| {2,}+"))));
        for (String line : filled.subList(1, filled.size())) {
            List<String> cells =
                    Stream.of(line.split("\t", -1)).map(WikiText::inline).toList();
            if (cells.size() < 2
                    || cells.getFirst().isEmpty()
                    || cells.stream().skip(rows.getFirst().size()).anyMatch(cell -> !cell.isEmpty()))
                return Optional.empty();
            rows.add(cells);
        }
        // only amounts below it tell a head from a first row
        boolean headed =
                TableLines.namesColumns(rows.getFirst()) && !rows.stream().allMatch(TableLines::namesColumns);
        return headed ? Optional.of(TableLines.of(rows, true)) : Optional.empty();
    }

    /** Whether the last line with words ends with a colon. */
    private boolean isLedIn() {
        return plain.reversed().stream()
                .filter(line -> !line.isBlank())
                .limit(1)
                .anyMatch(line -> line.endsWith(":"));
    }

    private static boolean isProse(List<String> lines) {
        String text = String.join(" ", lines).strip();
        return Assertion.closed(text)
                && Character.isUpperCase(text.charAt(0))
                && !SIGNS.matcher(text).find()
                && Assertion.states(text);
    }

    /** A cell, with what says how it looks and what it spans. */
    private record Cell(StringBuilder text, String attributes) {}

    private void table(int at) {
        List<String> table = new ArrayList<>();
        int end = table(at, 0, table);
        plain.addAll(TableLines.filling(table, Math.min(lines.size(), end + 1) - at));
    }

    /**
     * Adds the table that begins at {@code at} to {@code read}, and behind it those within its cells, for which Markdown has no room there.
     *
     * @param depth within how many others it stands
     * @return the index of its last line
     */
    private int table(int at, int depth, List<String> read) {
        List<List<String>> rows = new ArrayList<>();
        List<String> inner = new ArrayList<>();
        TableGrid grid = new TableGrid();
        List<Cell> cells = new ArrayList<>();
        boolean marked = false;
        boolean unmarked = false;
        boolean inHead = false;
        boolean ended = false;
        String caption = "";
        int end = at;
        while (!ended) {
            String line = ++end < lines.size() ? lines.get(end).strip() : "|}";
            ended = line.startsWith("|}");
            if (line.startsWith("|+")) caption = cell(line.substring(2)).text().toString();
            else if (line.startsWith("{|") && depth < MOST_INNER_TABLES) {
                inner.add("");
                end = table(end, depth + 1, inner);
            } else if (!ended && !line.startsWith("|-")) {
                // the words of a cell may begin below its bar
                inHead = line.startsWith("!") || !line.startsWith("|") && (inHead || cells.isEmpty());
                marked |= rows.isEmpty() && line.startsWith("!");
                unmarked |= rows.isEmpty() && !inHead && !line.isEmpty() && !line.equals("|");
                cells(line, cells);
            } else if (!cells.isEmpty()) {
                cells.forEach(cell -> TableLines.add(grid, cell.text().toString(), cell.attributes()));
                cells.clear();
                rows.add(grid.endRowOrName());
            }
        }
        // a first row with one head names only itself
        boolean headed = marked ? !unmarked : !rows.isEmpty() && TableLines.namesColumns(rows.getFirst());
        List<String> table = TableLines.of(rows, headed);
        int room = Math.min(lines.size(), end + 1) - at - inner.size();
        // a lead-in says more: "These fares no longer apply:"
        if (!caption.isBlank() && !isLedIn() && table.size() + 2 <= room) read.addAll(List.of("", caption));
        read.addAll(table);
        read.addAll(inner);
        return end;
    }

    private static void cells(String line, List<Cell> cells) {
        if (line.startsWith("|") || line.startsWith("!"))
            for (String written : line.substring(1).split("\\|\\||!!", -1)) cells.add(cell(written));
        else if (!cells.isEmpty()) goOn(cells.getLast().text(), line);
    }

    /** The items of a list in a cell lose their marks, and are parted by commas. */
    private static void goOn(StringBuilder cell, String line) {
        Matcher item = ITEM.matcher(line);
        String words = inline(item.matches() ? item.group(2) : line);
        if (words.isEmpty()) return;
        if (item.matches() && !cell.isEmpty()) {
            if (cell.charAt(cell.length() - 1) == '.') cell.setLength(cell.length() - 1);
            if (!cell.isEmpty() && ",;:?!".indexOf(cell.charAt(cell.length() - 1)) < 0) cell.append(',');
        }
        cell.append(cell.isEmpty() ? "" : " ").append(words);
    }

    private static Cell cell(String written) {
        Matcher styled = ATTRIBUTES.matcher(written);
        boolean has = written.length() <= LONGEST_LINE && styled.matches();
        return new Cell(new StringBuilder(inline(has ? styled.group(2) : written)), has ? styled.group(1) : "");
    }

    private static String inline(String written) {
        if (written.length() > LONGEST_LINE) return written;
        String text = PAGE.matcher(NO_TEXT.matcher(written).replaceAll("")).replaceAll("$1");
        text = LINK.matcher(text)
                .replaceAll(link -> Matcher.quoteReplacement(link.group(link.group(2) == null ? 1 : 2)));
        return EMPHASIS.matcher(WikiTemplates.replaced(text)).replaceAll("").strip();
    }
}
