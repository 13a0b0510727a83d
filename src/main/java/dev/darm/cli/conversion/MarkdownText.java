package dev.darm.cli.conversion;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text written so that a reader of Markdown takes it for text: what looks like a mark is escaped, and only that. */
final class MarkdownText {

    /** A longer table is written as several with one head, for a long text is cut between two blocks. */
    static final int ROWS_OF_A_TABLE = 200;

    private static final Pattern ENTITY = Pattern.compile("&(?=#?\\w{1,8};)");
    private static final Pattern TAG = Pattern.compile("<(?=[a-zA-Z/!?])");
    private static final Pattern NUMBERED = Pattern.compile("^(\\d{1,3})([.)])(?=\\s|$)");

    /** The nodes would take the day of "3. März" for the number of an item, but not with a point that only looks like one. */
    private static final Pattern DAY = Pattern.compile(
            "^(\\d\\d?)\\.(?= (?:J[a\u00E4]n(?:uar|ner)|Februar|M\u00E4rz|April|Mai|Ju[nl]i|August|September|Oktober|November|Dezember)\\b)");

    private static final Pattern MARKED = Pattern.compile("^(?=#{1,6}\\s|>|[-+*]\\s|[-=_*]+$|~~~)");

    private static final Pattern ITEM = Pattern.compile("(?:[-*\u2022]|(\\d{1,2}\\.)) +(.+)");
    private static final Pattern NO_PARAGRAPH = Pattern.compile("\\s|(?:#{1,6}|[->|]|\\d+\\.) ");
    private static final Pattern FENCE = Pattern.compile("(?m)^ *(?:```|~~~)$");

    private MarkdownText() {}

    /** Words within a line. */
    static String escaped(String text) {
        StringBuilder out = new StringBuilder(text.length() + 8);
        boolean links = text.contains("](") || text.contains("][") || text.contains("]:") || text.contains("[^");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean mark = switch (c) {
                case '\\', '`' -> true;
                case '*', '_' -> !within(text, i);
                case '~' -> next(text, i) == '~' || i > 0 && text.charAt(i - 1) == '~';
                case '[' -> links;
                default -> false;
            };
            if (mark) out.append('\\');
            out.append(c);
        }
        String once = out.toString();
        if (once.indexOf('&') >= 0) once = ENTITY.matcher(once).replaceAll("\\\\&");
        return once.indexOf('<') >= 0 ? TAG.matcher(once).replaceAll("\\\\<") : once;
    }

    /** Marks between two letters, as in {@code snake_case}, or between two spaces, are none. */
    private static boolean within(String text, int at) {
        char before = at == 0 ? ' ' : text.charAt(at - 1);
        char after = next(text, at);
        return Character.isLetterOrDigit(before) && Character.isLetterOrDigit(after)
                || at > 0 && before == ' ' && after == ' ';
    }

    private static char next(String text, int at) {
        return at + 1 < text.length() ? text.charAt(at + 1) : ' ';
    }

    /** A line of a paragraph, which must not pass for a heading, a list, a quotation or a rule. */
    static String line(String escaped) {
        String line = DAY.matcher(escaped.strip()).replaceFirst("$1\u2024");
        String numbered = NUMBERED.matcher(line).replaceFirst("$1\\\\$2");
        return MARKED.matcher(numbered).find() ? "\\" + numbered : numbered;
    }

    /** Plain text in one line, also for a cell of a table. */
    static String cell(String text) {
        return escaped(text.replaceAll("[\\s\\p{Z}]+", " ").strip()).replace("|", "\\|");
    }

    /** The item of a task, whose {@code text} is plain. */
    static String task(boolean done, String text) {
        return (done ? "- Done: " : "- [ ] ") + cell(text);
    }

    static String task(boolean done, String text, Optional<LocalDate> due) {
        return task(done, text + due.map(day -> " (due on " + day + ")").orElse(""));
    }

    /** Plain text as somebody typed it into a field: each line is a paragraph, or an item where it begins as one. */
    static String paragraphs(String text) {
        StringBuilder out = new StringBuilder();
        boolean inList = false;
        int next = 1;
        for (String line : text.lines()
                .map(line -> line.strip().replaceFirst("^(?:\\[ ]|\u2610) ", "- To do: "))
                .filter(line -> !line.isEmpty())
                .toList()) {
            Matcher item = ITEM.matcher(line);
            // "3. März" is a day
            boolean listed =
                    item.matches() && (item.group(1) == null || item.group(1).equals(next + "."));
            if (listed && item.group(1) != null) next++;
            out.append(out.isEmpty() ? "" : listed && inList ? "\n" : "\n\n");
            out.append(
                    listed
                            ? Objects.requireNonNullElse(item.group(1), "-") + " " + escaped(item.group(2))
                            : line(escaped(line)));
            inList = listed;
        }
        return out.toString();
    }

    /** Code in backticks, as many as it takes. */
    static String code(String text) {
        String line = text.replaceAll("\\s+", " ").strip();
        if (line.isEmpty()) return "";
        if (!line.contains("`")) return "`" + line + "`";
        return "`` " + line + " ``";
    }

    /** A block of code between fences that do not stand in it. */
    static String fenced(String code) {
        String text = code.stripTrailing().replaceFirst("^(\\s*\n)+", "");
        if (text.isBlank()) return "";
        String fence = text.contains("```") ? "~~~" : "```";
        return fence + "\n" + text + "\n" + fence;
    }

    /** Whether {@code blocks} begin with code between fences. */
    static boolean isCode(String blocks) {
        return FENCE.matcher(blocks).lookingAt();
    }

    /** Whether {@code block} is running text: no heading, list, quotation, table or code. */
    static boolean isParagraph(String block) {
        return !isCode(block) && !NO_PARAGRAPH.matcher(block).lookingAt();
    }

    /** Whether code between fences stands anywhere in {@code blocks}. */
    static boolean holdsCode(String blocks) {
        return FENCE.matcher(blocks).find();
    }

    /** {@code text} struck out, the spaces around it left outside. */
    static String struck(String text) {
        String words = text.strip();
        if (words.isEmpty()) return text;
        int from = text.indexOf(words);
        return text.substring(0, from) + "~~" + words + "~~" + text.substring(from + words.length());
    }

    /** A table of {@code width} columns, whose cells are escaped already; a head or a row with fewer is filled with empty ones. */
    static String table(List<String> head, List<List<String>> rows, int width) {
        StringBuilder text = new StringBuilder(
                row(head.stream().map(name -> name.replaceFirst(" ?:$", "")).toList(), width));
        text.append("\n|").append(" --- |".repeat(width));
        for (List<String> row : rows) text.append('\n').append(row(row, width));
        return text.toString();
    }

    private static String row(List<String> cells, int width) {
        StringBuilder line = new StringBuilder("|");
        for (int i = 0; i < width; i++)
            line.append(' ').append(i < cells.size() ? cells.get(i) : "").append(" |");
        return line.toString();
    }
}
