package dev.darm.memory.encoding;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The options in a text that is no manual page and lays them out like one: each on a line of its own, with its explanation indented below. The sources of scdoc do so too. */
final class OptionEntries {

    /** Chosen. */
    private static final int FEWEST = 3;

    /** {@code -f, --flow N}, {@code max-flow=n}, {@code max_flow}. */
    private static final Pattern OPTION = Pattern.compile(
            "\\s*+(?:--?\\p{L}[\\w-]*+(?:[ ,=\\[].{0,50})?|\\p{Ll}[\\w.-]*+=\\S.{0,50}|\\p{Ll}++(?:[_-]\\p{Alnum}++)++)");

    /** The first line of scdoc: {@code lamp(5)}. */
    private static final Pattern TITLE = Pattern.compile("[\\w.-]{1,60}\\(\\d\\w{0,6}\\)(?: \".*)?");

    /** Its bold print and its underlining. */
    private static final Pattern MARKED =
            Pattern.compile("(?<![\\w\\\\])([*_])(?=\\S)(.{1,80}?)(?<![\\s\\\\])\\1(?!\\p{Alnum})");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(?=[*_\\\\])");

    private OptionEntries() {}

    /** Whether {@code lines} have several. */
    static boolean areIn(List<String> lines) {
        return IntStream.range(1, lines.size())
                        .filter(at -> BlockMarks.indent(lines.get(at)) > BlockMarks.indent(lines.get(at - 1))
                                && OPTION.matcher(lines.get(at - 1)).matches()
                                && !lines.get(at - 1).strip().contains("  ")
                                && PlainPassages.isProse(lines.get(at))
                                && Character.isUpperCase(lines.get(at).strip().charAt(0)))
                        .limit(FEWEST)
                        .count()
                == FEWEST;
    }

    /** {@code lines} without the marks and comments of scdoc and with headings as plain text has them, where they begin as its sources do. */
    static List<String> withoutMarks(List<String> lines) {
        if (lines.isEmpty() || !TITLE.matcher(lines.getFirst()).matches()) return lines;
        return lines.stream()
                .map(line -> line.startsWith("; ") ? "" : line)
                .map(line -> line.replaceFirst("^# (.+)", "== $1 ==").replaceFirst("^## (.+)", "=== $1 ==="))
                .map(line ->
                        ESCAPE.matcher(MARKED.matcher(line).replaceAll("$2")).replaceAll(""))
                .toList();
    }
}
