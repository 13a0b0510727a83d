package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The {@code NEWS} file of a program with its releases as headings, so that each change keeps its version and its date. Such a file marks them by stars, or not at all. */
final class ReleaseNotes {

    private static final int FEWEST_RELEASES = 2;
    private static final int LONGEST_TITLE = 100;
    private static final int LONGEST_TOPIC = 6;

    /** {@code * Noteworthy changes in release 3.8 (2022-09-02)}, {@code version 1.34 - 2021-02-13}, {@code *** Changes in GDB 13}. */
    private static final Pattern RELEASE = Pattern.compile(
            "(?i)(?:\\*{1,3} +)?(?<title>(?:(?:(?:noteworthy|major|user.visible|overview of) )?(?:changes|what's new|new) in (?:\\S+ ){0,3}?v?\\d+(?:\\.\\w+)*"
                    + "|(?:version|release) v?\\d+(?:\\.\\w+)+)(?:[,:]| +[-(\\[].*|, .*)?)");

    /** An entry below a release, in the outline mode of Emacs. */
    private static final Pattern ENTRY = Pattern.compile("\\*{2,3} +(?<words>\\S.*)");

    private static final Pattern MODE_LINE = Pattern.compile("\\s*-\\*-.*-\\*-.*");

    private ReleaseNotes() {}

    /** {@code lines} with the headings that {@link PlainPassages} knows, as many as they are; any other text as it is. */
    static List<String> headed(List<String> lines) {
        int releases = 0;
        for (int at = 0; at < lines.size(); at++) if (!release(lines, at).isEmpty()) releases++;
        if (releases < FEWEST_RELEASES) return lines;
        List<String> headed = new ArrayList<>(lines.size());
        for (int at = 0; at < lines.size(); at++) {
            String release = release(lines, at);
            Matcher entry = ENTRY.matcher(lines.get(at).stripTrailing());
            if (!release.isEmpty()) headed.add("== " + release + " ==");
            else if (!entry.matches())
                headed.add(at == 0 && lines.get(at).length() <= LONGEST_TITLE ? title(lines.get(at)) : lines.get(at));
            else if (isTopic(lines, at, entry.group("words"))) headed.add("=== " + bare(entry.group("words")) + " ===");
            else headed.add("* " + entry.group("words"));
        }
        return headed;
    }

    private static String title(String firstLine) {
        return MODE_LINE.matcher(firstLine).replaceFirst("");
    }

    /** The title of the release that the line at {@code at} names; empty where it is no such line, or is underlined and so a heading already. */
    private static String release(List<String> lines, int at) {
        String line = lines.get(at).stripTrailing();
        if (line.length() > LONGEST_TITLE || at > 0 && !lines.get(at - 1).isBlank()) return "";
        String next = at + 1 < lines.size() ? lines.get(at + 1) : "";
        boolean apart = next.isBlank() || BlockMarks.listMark(next) > 0 && !line.startsWith("* ");
        Matcher release = RELEASE.matcher(line);
        return apart && release.matches() ? bare(release.group("title")) : "";
    }

    /** "Bug fixes" has its changes indented below it; "Support for autoconf 2.71" is one itself. */
    private static boolean isTopic(List<String> lines, int at, String words) {
        int next = BlockMarks.behindBlank(lines, at + 1);
        return next > at + 1
                && next < lines.size()
                && BlockMarks.indent(lines.get(next)) > 0
                && !Assertion.closed(words)
                && Assertion.words(words).size() <= LONGEST_TOPIC;
    }

    private static String bare(String title) {
        return Texts.withoutClosing(title, ":,= ");
    }
}
