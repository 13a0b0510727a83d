package dev.darm.memory.encoding;

import java.util.List;
import java.util.regex.Pattern;

/** The options in a text that is no manual page and lays them out like one: each on a line of its own, with its explanation indented below. The sources of scdoc do so too. */
final class OptionEntries {

    /** Chosen. */
    private static final int FEWEST = 3;

    /** {@code -f, --flow N}, {@code max-flow=n}. */
    private static final Pattern OPTION =
            Pattern.compile("\\s*+(?:(?:-\\p{L}|--\\p{L}[\\w-]*+)(?:[ ,=\\[].{0,50})?|\\p{Ll}[\\w.-]*+=\\S.{0,50})");

    /** The first line of scdoc: {@code lamp(5)}. */
    private static final Pattern TITLE = Pattern.compile("[\\w.-]{1,60}\\(\\d\\w{0,6}\\)(?: \".*)?");

    /** Its bold print and its underlining. */
    private static final Pattern MARKED =
            Pattern.compile("(?<![\\w\\\\])([*_])(?=\\S)(.{1,80}?)(?<![\\s\\\\])\\1(?!\\p{Alnum})");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(?=[*_\\\\])");

    private OptionEntries() {}

    /** Whether they are most of {@code lines}: all of such a text is read as a manual page is, which does not suit notes. */
    static boolean areIn(List<String> lines) {
        int entries = 0;
        int within = 0;
        int at = 0;
        while (at + 1 < lines.size()) {
            int end = beginsOne(lines.get(at), lines.get(at + 1))
                    ? BlockMarks.behindIndented(lines, at + 1, BlockMarks.indent(lines.get(at)))
                    : at;
            if (end > at) entries++;
            within += end - at;
            at = Math.max(end, at + 1);
        }
        return entries >= FEWEST && 2 * within > lines.size();
    }

    private static boolean beginsOne(String line, String next) {
        return BlockMarks.indent(next) > BlockMarks.indent(line)
                && OPTION.matcher(line).matches()
                && !line.strip().contains("  ")
                && PlainPassages.isProse(next)
                && Character.isUpperCase(next.strip().charAt(0));
    }

    /** {@code lines} without the marks and comments of scdoc and with headings as plain text has them, where they begin as its sources do. */
    static List<String> withoutMarks(List<String> lines) {
        if (!lines.contains("# NAME") || !TITLE.matcher(lines.getFirst()).matches()) return lines;
        return lines.stream()
                .map(line -> line.startsWith("; ") ? "" : line)
                .map(line -> line.replaceFirst("^# (.+)", "== $1 ==").replaceFirst("^## (.+)", "=== $1 ==="))
                .map(line ->
                        ESCAPE.matcher(MARKED.matcher(line).replaceAll("$2")).replaceAll(""))
                .toList();
    }
}
