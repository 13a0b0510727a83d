package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * AsciiDoc as Markdown, line by line, so that numbers hold: headings, lists, terms with their meaning, tables, code, hints and links. Pictures and what a
 * document includes from other files are left out.
 */
final class AsciiDoc {

    private static final Pattern HEADING = Pattern.compile("(={1,6})\\s+(\\S.*)");
    private static final Pattern ATTRIBUTE = Pattern.compile(":!?([\\w-]+)!?:(?:\\s+(.*))?");

    /** {@code [source,bash]}, {@code [[id]]}, {@code [NOTE]}. */
    private static final Pattern ABOUT_BLOCK = Pattern.compile("\\[[^\\[].*]|\\[\\[.*]]|\\[]");

    private static final Pattern LANGUAGE = Pattern.compile("\\[(?:source|%?\\w*)\\s*,\\s*([\\w+#-]+).*]");
    private static final Pattern COLUMNS = Pattern.compile("cols\\s*=\\s*(?:\"([^\"]*)\"|'([^']*)'|([^,\\]]*))");
    private static final Pattern REPEATED = Pattern.compile("(\\d{1,3})\\*.*");
    private static final Pattern ITEM = Pattern.compile("\\s*(\\*{1,5}|-|\\.{1,5}|\\d{1,4}\\.)\\s+(\\S.*)");
    /** As statutes have it in the place of a term: "(1)", "(b)". */
    private static final Pattern NUMBER_OF_A_CLAUSE = Pattern.compile("\\((?:\\d{1,3}[a-z]?|[a-z])\\)");

    private static final Pattern TERM = Pattern.compile("\\s*(\\S.{0,200}?)(?:::+|;;)(?:\\s+(\\S.*))?");
    private static final Pattern BOLD = Pattern.compile("(?<![\\w*`])\\*{1,2}([\\w<-][^*`]{0,100})\\*{1,2}");
    private static final Pattern SLANTED = Pattern.compile("(?<![\\w`])_([^\\s_`][^_`]{0,100}+)_(?!\\w)");
    private static final Pattern HINT = Pattern.compile("(?:NOTE|TIP|IMPORTANT|WARNING|CAUTION):\\s+");
    private static final Pattern BLOCK_MACRO =
            Pattern.compile("(?:image|include|video|audio|toc|ifdef|ifndef|ifeval|endif)::.*");
    private static final Pattern CODE_MARK = Pattern.compile("-{4,}|\\.{4,}|```.*");
    private static final Pattern OTHER_MARK = Pattern.compile("={4,}|\\*{4,}|_{4,}|--");
    private static final Pattern COMMENT_MARK = Pattern.compile("/{4,}");
    private static final Pattern TABLE_MARK = Pattern.compile("[|,:!]={3,}");

    /** Each cell begins with a bar, perhaps behind what says how many columns and rows it spans and how it looks: {@code 2.3+^a|}. */
    private static final Pattern CELL = Pattern.compile(
            "(?:(?<!\\S)(?:(?=[\\d.])(?<columns>\\d{0,2})(?:\\.(?<rows>\\d{1,2}))?[+*])?[<^>]?(?:\\.[<^>])?[adehlmsv]?)?(?<!\\\\)\\|");

    /** The characters under the headings of old documents, by level. */
    private static final String UNDERLINES = "=-~^+";

    private static final int FEWEST_HEADINGS = 3;
    private static final String INSIDE = "   ";

    private final List<String> lines;
    private final List<String> plain = new ArrayList<>();
    private final AsciiDocInline inline = new AsciiDocInline();

    /** The marks of the open lists, the outermost first. */
    private final List<String> marks = new ArrayList<>();

    /** The words in brackets above the next block. */
    private String about = "";

    /** Whether the paragraph belongs to the item above it. */
    private boolean attached;

    /** Whether the paragraph is code by its indentation. */
    private boolean literal;

    /** The line that ends the last example, sidebar or quotation. These have no headings, so a rule in one begins code. */
    private int blockEnd = -1;

    private AsciiDoc(List<String> lines) {
        this.lines = new ArrayList<>(lines);
    }

    /** Whether a text has several of: the headings of AsciiDoc, which unlike those of a wiki do not end with equals signs; its links to manual pages; its anchors above underlined headings. */
    static boolean is(List<String> lines) {
        return IntStream.range(0, lines.size())
                        .filter(at -> isTelling(lines, at))
                        .limit(FEWEST_HEADINGS)
                        .count()
                == FEWEST_HEADINGS;
    }

    private static boolean isTelling(List<String> lines, int at) {
        String line = lines.get(at);
        if (line.startsWith("== ")) return !line.strip().endsWith("=");
        if (line.startsWith("[[") && at + 2 < lines.size())
            return line.endsWith("]]")
                    && lines.get(at + 2).matches("-{3,}|~{3,}")
                    && lines.get(at + 2).length() == lines.get(at + 1).length();
        return line.contains("link") && AsciiDocInline.TO_A_MANUAL.matcher(line).find();
    }

    /** {@code lines} as Markdown, as many as they are. */
    static List<String> asMarkdown(List<String> lines) {
        AsciiDoc reading = new AsciiDoc(lines);
        while (reading.plain.size() < lines.size()) reading.block(reading.plain.size());
        return reading.plain;
    }

    private void block(int at) {
        String line = lines.get(at).stripTrailing();
        if (COMMENT_MARK.matcher(line).matches()) leaveOut(at, line);
        else if (CODE_MARK.matcher(line).matches() && !underlines(at)) code(at, line);
        else if (TABLE_MARK.matcher(line).matches()) table(at, line);
        else plain.add(line(at, line));
    }

    private int endOf(int at, String mark) {
        int end = at + 1;
        while (end < lines.size() && !lines.get(end).stripTrailing().equals(mark)) end++;
        return end;
    }

    private void leaveOut(int at, String mark) {
        int end = Math.min(lines.size(), endOf(at, mark) + 1);
        while (plain.size() < end) plain.add("");
    }

    private void code(int at, String mark) {
        Matcher language = LANGUAGE.matcher(about);
        about = "";
        int end = endOf(at, mark.startsWith("```") ? "```" : mark);
        plain.add("```" + (language.matches() ? language.group(1) : ""));
        for (String line : lines.subList(at + 1, end)) plain.add(line.strip().startsWith("```") ? "" : line);
        if (end < lines.size()) plain.add("```");
    }

    private String line(int at, String line) {
        boolean begins =
                at == 0 || plain.get(at - 1).isBlank() || plain.get(at - 1).startsWith("#");
        literal = !line.isBlank() && (literal || begins && isLiteral(line));
        if (literal) return " ".repeat(MarkdownPassages.INSET) + line;
        if (line.isBlank()) {
            attached = false;
            return "";
        }
        if (line.equals("+")) {
            attached = true;
            return "";
        }
        if (line.startsWith("//") || BLOCK_MACRO.matcher(line).matches()) return "";
        if (ABOUT_BLOCK.matcher(line).matches()) {
            about = line;
            return "";
        }
        if (underlines(at)) {
            int level = UNDERLINES.indexOf(line.charAt(0)) + 1;
            plain.set(at - 1, "#".repeat(level) + " " + plain.get(at - 1).strip());
            marks.clear();
            return "";
        }
        if (OTHER_MARK.matcher(line).matches()) {
            int end = at > blockEnd ? endOf(at, line) : blockEnd;
            if (end < lines.size()) blockEnd = end;
            return "";
        }
        Matcher attribute = ATTRIBUTE.matcher(line);
        if (attribute.matches()) {
            inline.define(attribute.group(1), Objects.toString(attribute.group(2), ""));
            return "";
        }
        Matcher heading = HEADING.matcher(line);
        if (heading.matches()) {
            marks.clear();
            String words = heading.group(2).stripTrailing();
            // the marks may stand behind it too
            String closing = " " + heading.group(1);
            return "#".repeat(heading.group(1).length()) + " "
                    + inline.of(
                            words.endsWith(closing) ? words.substring(0, words.length() - closing.length()) : words);
        }
        // the title of a picture or a table
        if (line.length() > 1 && line.charAt(0) == '.' && line.charAt(1) != '.' && line.charAt(1) != ' ') return "";
        AsciiDocInline.close(lines, at);
        return text(at, lines.get(at).stripTrailing());
    }

    /** A paragraph that is indented at all is shown as it is written; within a list it may also be what a term means. */
    private boolean isLiteral(String line) {
        return Character.isWhitespace(line.charAt(0))
                && (marks.isEmpty() || line.strip().startsWith("#"))
                && !ITEM.matcher(line).matches()
                && !TERM.matcher(line).matches();
    }

    private String text(int at, String line) {
        Matcher item = ITEM.matcher(line);
        if (item.matches()) return listed(item.group(1)) + inline.of(item.group(2));
        Matcher term = TERM.matcher(line);
        if (term.matches()) {
            // in code the marks of bold and slanted print would stay
            String name = SLANTED.matcher(BOLD.matcher(inline.of(term.group(1))).replaceAll("$1"))
                    .replaceAll("$1");
            String meaning = term.group(2) == null ? "" : " " + inline.of(term.group(2));
            if (!meaning.isEmpty() && NUMBER_OF_A_CLAUSE.matcher(name).matches()) return listed("::") + name + meaning;
            return listed("::") + (name.indexOf('`') < 0 ? "`" + name + "`" : name) + ":" + meaning;
        }
        boolean begins = at == 0 || plain.get(at - 1).isBlank();
        if (begins && !attached && !Character.isWhitespace(line.charAt(0))) marks.clear();
        String said = inline.of(HINT.matcher(line).replaceFirst(""));
        return attached ? INSIDE.repeat(Math.max(1, marks.size())) + said.strip() : said;
    }

    /** The mark of an item in Markdown, as far in as the lists that are open. */
    private String listed(String written) {
        attached = false;
        String mark = Character.isDigit(written.charAt(0)) ? "." : written;
        int depth = marks.indexOf(mark);
        if (depth < 0) {
            depth = marks.size();
            marks.add(mark);
        }
        marks.subList(depth + 1, marks.size()).clear();
        return INSIDE.repeat(depth) + (mark.startsWith(".") ? "1. " : "- ");
    }

    /** Whether the line at {@code at} underlines the one before it, as old documents write headings. */
    private boolean underlines(int at) {
        if (at == 0
                || attached
                || at <= blockEnd
                || at > 1 && !plain.get(at - 2).isBlank()) return false;
        String line = lines.get(at).stripTrailing();
        String above = lines.get(at - 1).stripTrailing();
        return line.length() > 2
                && UNDERLINES.indexOf(line.charAt(0)) >= 0
                && line.chars().allMatch(c -> c == line.charAt(0))
                && Math.abs(line.length() - above.length()) <= 1
                && above.chars().anyMatch(Character::isLetterOrDigit)
                && !plain.get(at - 1).isBlank()
                && !ABOUT_BLOCK.matcher(above).matches()
                && above.charAt(0) != '.';
    }

    /** A cell of a table, and how many columns and rows it spans, as that is written. */
    private record Cell(StringBuilder text, String columns, String rows) {}

    /** A table, its rows from its first line on, with an empty head where it has none. */
    private void table(int at, String mark) {
        int end = endOf(at, mark);
        List<Cell> cells = new ArrayList<>();
        Optional<AsciiDocValues> values = AsciiDocValues.of(mark, about);
        int inFirst = 0;
        boolean head = about.contains("header") && !about.contains("noheader");
        for (int i = at + 1; i < end; i++) {
            String line = lines.get(i).strip();
            if (line.startsWith("//") || BLOCK_MACRO.matcher(line).matches()) continue;
            if (values.isPresent()) i = row(values.get(), i, end, cells);
            else cells(line, cells);
            if (inFirst > 0 || cells.isEmpty()) continue;
            TableGrid first = new TableGrid();
            cells.forEach(cell -> first.add("", cell.columns(), ""));
            inFirst = first.width();
            head |= inFirst > 1 && i + 1 < end && lines.get(i + 1).isBlank();
        }
        int columns = Math.max(1, columns(inFirst));
        about = "";
        List<List<String>> rows = new ArrayList<>();
        TableGrid grid = new TableGrid();
        for (Cell cell : cells) {
            grid.add(cell.text().toString(), cell.columns(), cell.rows());
            if (grid.width() >= columns || cell == cells.getLast()) rows.add(grid.endRowOrName());
        }
        plain.addAll(TableLines.filling(TableLines.of(rows, head), Math.min(lines.size(), end + 1) - at));
    }

    /** Adds the values of the row that begins at {@code at} to {@code cells}, and returns the index of its last line. */
    private int row(AsciiDocValues values, int at, int end, List<Cell> cells) {
        int last = values.lastLine(lines, at, end);
        for (String value : values.in(lines.subList(at, last + 1)))
            cells.add(new Cell(new StringBuilder(inline.of(value)), "", ""));
        return last;
    }

    /** Adds the cells of {@code line} to {@code cells}, or the line to the last of them. */
    private void cells(String line, List<Cell> cells) {
        Matcher cell = CELL.matcher(line);
        int from = 0;
        while (cell.find()) {
            toLast(line.substring(from, cell.start()), cells);
            cells.add(new Cell(
                    new StringBuilder(),
                    Objects.toString(cell.group("columns"), ""),
                    Objects.toString(cell.group("rows"), "")));
            from = cell.end();
        }
        toLast(line.substring(from), cells);
    }

    private void toLast(String text, List<Cell> cells) {
        if (!text.isBlank() && !cells.isEmpty())
            cells.getLast().text().append(' ').append(inline.of(text.strip()));
    }

    /** As the words in brackets above a table say, else as many as its first line has. */
    private int columns(int inFirst) {
        Matcher stated = COLUMNS.matcher(about);
        if (!stated.find()) return inFirst;
        String list =
                stated.group(1) != null ? stated.group(1) : stated.group(2) != null ? stated.group(2) : stated.group(3);

        if (list.strip().matches("\\d{1,2}")) return Integer.parseInt(list.strip());
        return Arrays.stream(list.split("[,;]", -1))
                .map(column -> REPEATED.matcher(column.strip()))
                .mapToInt(repeated -> repeated.matches() ? Integer.parseInt(repeated.group(1)) : 1)
                .sum();
    }
}
