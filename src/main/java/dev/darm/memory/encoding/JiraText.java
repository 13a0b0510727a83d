package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The wiki text of Jira and Confluence as Markdown, line by line, so that numbers hold: headings, lists, tables, code and links. It comes from Textile, and what
 * Redmine writes in that is read too. Pictures and macros are left out, the words within a macro stay.
 */
final class JiraText {

    /** A longer line is taken as it is. */
    private static final int LONGEST_LINE = 5000;

    private static final int LOOKED_AT = 400;
    private static final Pattern HEADING = Pattern.compile("h([1-6])\\. ++(\\S.*)");
    private static final Pattern TITLE_LINE = Pattern.compile("\\p{Lu}[\\p{L}\\p{N} ()'&/-]{2,79}");
    private static final Pattern ITEM = Pattern.compile("([*#]{1,8}) ++(.*)");
    private static final Pattern CODE = Pattern.compile(
            "(?:\\{(code|noformat)(?::(?:(\\w{1,20})(?=[|}]))?[^}]{0,300})?}|<pre>(?:<code[^>]{0,100}>)?)(.*)");
    private static final Pattern MACRO = Pattern.compile(
            "\\{(?:color|panel|quote|note|info|tip|warning|toc|anchor|section|column|expand|excerpt|children)(?::[^}]{0,300})?}|\\{\\{>?toc}}"
                    + "|![^\\s!|]{1,300}\\.(?i:png|jpe?g|gif|svg)(?:\\|[^!]{0,200})?!|^(?:bq|p)\\. ");
    private static final Pattern BOX = Pattern.compile("\\{(panel|note|info|tip|warning|expand)(:[^}]{0,300})?}");
    private static final Pattern TITLE = Pattern.compile(
            "\\{(?:panel|note|info|tip|warning|expand):(?:[^}]{0,300}\\|)?title=([^|}]{1,200}+)[^}]{0,300}}");
    private static final Pattern NAMED_LINK = Pattern.compile("(?<!\\[)\\[([^\\[\\]|]{1,300})\\|[^\\[\\]]{1,1000}]");
    private static final Pattern TEXTILE_LINK = Pattern.compile("\"([^\"]{1,300})\":https?://\\S*[\\w/]");
    private static final Pattern MONOSPACED =
            Pattern.compile("\\{\\{(.{1,300}?)}}|(?<![^\\s(])@([^@\\s](?:[^@]{0,200}[^@\\s])?)@(?!\\w)");

    private static final Pattern BRACED_EMPHASIS = Pattern.compile("\\{([*_])}");
    private static final Pattern LINE_BREAK = Pattern.compile("\\\\{2}(?=\\s|$)");

    /** The two backslashes before a host, which Markdown would take for one that is escaped. */
    private static final Pattern NETWORK_PATH = Pattern.compile("(?<![\\w`])\\\\{2}(?=\\w)");

    /** Words between two hyphens. Options of a command look alike, and have no word before the second one. */
    private static final Pattern STRUCK =
            Pattern.compile("(?<![^\\s(|])-([\\p{L}\\p{N}](?:[^-`|]{0,300}[\\p{L}\\p{N}.])?)-(?![^\\s.,;:)|])");

    private final List<String> lines;
    private final List<String> plain = new ArrayList<>();

    private boolean boxed;

    private JiraText(List<String> lines) {
        this.lines = lines;
    }

    /** Whether {@code lines} are such text, whatever their file is called: they have one of its headings. */
    static boolean is(List<String> lines) {
        return lines.stream()
                .limit(LOOKED_AT)
                .anyMatch(line ->
                        line.length() <= LONGEST_LINE && HEADING.matcher(line).matches());
    }

    /** {@code lines} as Markdown, as many as they are. */
    static List<String> asMarkdown(List<String> lines) {
        JiraText reading = new JiraText(lines);
        while (reading.plain.size() < lines.size()) reading.block(reading.plain.size());
        reading.title();
        return reading.plain;
    }

    /** A page has no mark for its title, which exports put alone on the first line. */
    private void title() {
        int first = BlockMarks.behindBlank(lines, 0);
        if (first + 1 < lines.size()
                && TITLE_LINE.matcher(lines.get(first).strip()).matches()
                && lines.get(first + 1).isBlank()) plain.set(first, "# " + plain.get(first));
    }

    private void block(int at) {
        String text = lines.get(at).strip();
        Matcher heading = HEADING.matcher(text);
        Matcher item = ITEM.matcher(text);
        Matcher code = CODE.matcher(text);
        Matcher box = BOX.matcher(text);
        if (text.length() > LONGEST_LINE) plain.add(text);
        else if (box.matches()) plain.add(box(box));
        else if (heading.matches())
            plain.add("#".repeat(Integer.parseInt(heading.group(1))) + " " + inline(heading.group(2)));
        else if (code.matches()) code(at, code);
        else if (isRow(text)) table(at);
        else if (item.matches())
            plain.add("   ".repeat(item.group(1).length() - 1)
                    + (item.group(1).endsWith("#") ? "1. " : "- ")
                    + inline(item.group(2)));
        else plain.add(BlockMarks.indent(lines.get(at)) >= MarkdownPassages.INSET ? lines.get(at) : inline(text));
    }

    /** The same mark begins and ends a box; its title may say that all within does not hold. */
    private String box(Matcher mark) {
        boxed = !boxed || mark.group(2) != null;
        if (!boxed) return ":::";
        Matcher title = TITLE.matcher(mark.group());
        return ":::" + mark.group(1) + (title.find() ? " " + inline(title.group(1)) : "");
    }

    /** Code may begin and end in the lines of its marks, which in a fence it cannot: short code is then written line by line, and of longer code these lines join the next. */
    private void code(int at, Matcher opening) {
        String closing = opening.group(1) == null ? "</pre>" : "{" + opening.group(1) + "}";
        List<String> code = new ArrayList<>(List.of(opening.group(3)));
        while (!code.getLast().contains(closing)
                && at + code.size() < lines.size()
                && !HEADING.matcher(lines.get(at + code.size())).lookingAt()) code.add(lines.get(at + code.size()));
        code.replaceAll(line -> line.replace(closing, "").replace("</code>", "").replace("```", ""));
        code.replaceAll(SecretsInCode.lineByLine());
        if (code.size() > 2
                && (code.size() > ClaimExtractor.CODE_LINES
                        || code.getFirst().isBlank() && code.getLast().isBlank())) {
            String language = opening.group(2) == null ? "" : opening.group(2).toLowerCase(Locale.ROOT);
            int last = code.size() - 2;
            if (!code.getFirst().isBlank()) code.set(1, code.getFirst().strip() + " " + code.get(1));
            code.set(last, (code.get(last) + " " + code.getLast().strip()).stripTrailing());
            code.set(0, "```" + language);
            code.set(last + 1, "```");
        } else code.replaceAll(line -> line.isBlank() ? "" : "`" + line.strip().replace('`', '\'') + "`");
        plain.addAll(code);
    }

    private static boolean isRow(String text) {
        return text.length() > 1 && text.length() <= LONGEST_LINE && text.startsWith("|") && text.endsWith("|");
    }

    /** Markdown needs a line for the rule below the head, and takes the blank one before the table; without one, each row names its columns itself. */
    private void table(int at) {
        List<List<String>> rows = new ArrayList<>();
        for (int row = at; row < lines.size() && isRow(lines.get(row).strip()); row++)
            rows.add(cells(inline(lines.get(row))));
        boolean headed = rows.size() > 1 && isHead(lines.get(at)) && !isHead(lines.get(at + 1));
        if (headed && at > 0 && plain.getLast().isBlank()) {
            plain.removeLast();
            plain.addAll(TableLines.of(rows, true));
            return;
        }
        List<String> heads = headed ? rows.getFirst() : List.of();
        if (headed) plain.add("");
        for (List<String> row : rows.subList(headed ? 1 : 0, rows.size())) plain.add(TableLines.asItem(heads, row));
    }

    private static boolean isHead(String line) {
        String row = line.strip();
        return row.startsWith("||") || row.startsWith("|_.");
    }

    /** Two bars stand around a head, and in other rows around an empty cell. */
    private static List<String> cells(String row) {
        return PassageBlocks.cells((row.startsWith("||") ? row.replace("||", "|") : row).replace("|_.", "|"));
    }

    private static String inline(String written) {
        String text = MACRO.matcher(TITLE.matcher(written).replaceAll("$1: ")).replaceAll("");
        text = BRACED_EMPHASIS.matcher(text).replaceAll("$1");
        text = NAMED_LINK.matcher(TEXTILE_LINK.matcher(text).replaceAll("$1")).replaceAll("$1");
        text = MONOSPACED.matcher(text).replaceAll("`$1$2`");
        text = STRUCK.matcher(text).replaceAll("~~$1~~");
        text = LINE_BREAK.matcher(text).replaceAll(" ");
        return NETWORK_PATH.matcher(text).replaceAll("$0$0").strip();
    }
}
