package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The list of changes of a program, release by release. In a {@code NEWS} file or a changelog of Debian the releases become headings, so that each change keeps its
 * version and its date: such a file marks them by stars, or not at all.
 */
public final class ReleaseNotes {

    private static final int LONGEST_TITLE = 100;
    private static final int LONGEST_TOPIC = 6;

    /** {@code * Noteworthy changes in release 3.8 (2022-09-02)}, {@code version 1.34 - 2021-02-13}, {@code *** Changes in GDB 13}. */
    private static final Pattern RELEASE = Pattern.compile("(?i)(?:\\*{1,3} +)?(?<title>"
            + "(?:(?:noteworthy|major|user.visible|overview of) )?(?:changes|what's new|new) (?:in|from|until|since|between) (?:\\S+ ){0,3}?v?\\d+(?:\\.\\w+)*(?:\\W.*?)??"
            + "|(?:version|release) v?\\d+(?:\\.\\w+)+(?:[,:]| \\w+:?| *[-(\\[,:].*?| \\d.*?)??)(?<stop>[.!?])?");

    /** Behind it a full stop makes no sentence of a title. */
    private static final Pattern ENDS_WITH_A_VERSION = Pattern.compile("[^,(]*? v?\\d+(?:\\.\\w+)+");

    /** An entry that is as long may go on in the next line, with stars again. */
    private static final int FULL_LINE = 55;

    /** With these words a single such line is enough. */
    private static final Pattern SURELY = Pattern.compile("(?i)changes in (?:release|version) ");

    /** The first and the last line of a release in Debian's form. */
    private static final Pattern PACKAGE =
            Pattern.compile("(?<name>[a-z0-9][\\w+.-]*) \\((?<version>[^ ()]+)\\) [\\w .-]+; urgency=.*");

    private static final Pattern SIGNED =
            Pattern.compile(" -- .{1,200}> +(?:\\w{3}, +)?(?<day>\\d{1,2} \\w{3} \\d{4}) .*");
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMM uuuu", Locale.ENGLISH);

    /** An entry below a release, in the outline mode of Emacs. */
    private static final Pattern ENTRY = Pattern.compile("\\*{2,3} +(?<words>\\S.*)");

    private static final Pattern MODE_LINE = Pattern.compile("\\s*-\\*-.*-\\*-.*");

    /** A heading that is a release and no numbered clause: it says so, or has a day behind its number. */
    private static final Pattern HEADING = Pattern.compile(
            "(?i)(?:(?:.{0,30} )?(?:version|release) |(?:.{0,30} )?v|(?:\\S+ )?\\[?(?=\\S+ +[-/(\u2013 ]*\\d{4}-\\d\\d-\\d\\d))"
                    + "(?<version>(?:\\d+:)?\\d+\\.\\d[\\w.+~-]*)]?(?: +[-/(\\[\u2013].*|, .*)?");

    private ReleaseNotes() {}

    /** The version of the release under which {@code heading} lies, such as {@code 3.1}; empty where none of its parts is one. */
    public static Optional<String> version(String heading) {
        return Headings.split(heading).stream()
                .flatMap(part -> versionIn(part).stream())
                .findFirst();
    }

    private static Optional<String> versionIn(String part) {
        if (part.length() > LONGEST_TITLE || part.indexOf('.') < 0) return Optional.empty();
        Matcher release = HEADING.matcher(part);
        return release.matches() ? Optional.of(release.group("version")) : Optional.empty();
    }

    /** {@code lines} with the headings that {@link PlainPassages} knows, as many as they are; any other text as it is. */
    static List<String> headed(List<String> lines) {
        List<String> releases = new ArrayList<>();
        for (int at = 0; at < lines.size(); at++) releases.add(release(lines, at));
        List<String> named = releases.stream().filter(title -> !title.isEmpty()).toList();
        boolean sure = named.size() > 1
                || named.size() == 1
                        && (SURELY.matcher(named.getFirst()).find()
                                || lines.stream().anyMatch(SIGNED.asMatchPredicate()));
        if (!sure) return lines;
        List<String> headed = new ArrayList<>(lines.size());
        for (int at = 0; at < lines.size(); at++)
            headed.add(releases.get(at).isEmpty() ? below(lines, at) : "== " + releases.get(at) + " ==");
        return headed;
    }

    /** A line that names no release. */
    private static String below(List<String> lines, int at) {
        String line = lines.get(at);
        if (SIGNED.matcher(line).matches()) return "";
        Matcher entry = ENTRY.matcher(line.stripTrailing());
        if (!entry.matches())
            return at == 0 && line.length() <= LONGEST_TITLE
                    ? MODE_LINE.matcher(line).replaceFirst("")
                    : line;
        String words = entry.group("words");
        String before = at == 0 ? "" : lines.get(at - 1).stripTrailing();
        if (before.length() >= FULL_LINE
                && ENTRY.matcher(before).matches()
                && !Assertion.closed(before)
                && !Character.isUpperCase(words.charAt(0))
                && !BlockMarks.keyValue(words)) return "  " + words;
        return isTopic(lines, at, words) ? "=== " + bare(words) + " ===" : "* " + words;
    }

    /** The title of the release that the line at {@code at} names; empty where it is no such line, or is underlined and so a heading already. */
    private static String release(List<String> lines, int at) {
        String line = lines.get(at).stripTrailing();
        if (line.isEmpty()
                || line.length() > LONGEST_TITLE
                || at > 0 && !lines.get(at - 1).isBlank()) return "";
        Matcher debian = PACKAGE.matcher(line);
        if (debian.matches()) return debian.group("name") + " " + debian.group("version") + signed(lines, at);
        String next = at + 1 < lines.size() ? lines.get(at + 1) : "";
        boolean apart = next.isBlank() || BlockMarks.listMark(next) > 0 && !line.startsWith("* ");
        Matcher release = RELEASE.matcher(line);
        if (!apart || !release.matches()) return "";
        String title = release.group("title");
        boolean sentence = release.group("stop") != null
                && (!ENDS_WITH_A_VERSION.matcher(title).matches()
                        || Assertion.words(title).size() > LONGEST_TOPIC);
        return sentence ? "" : bare(title);
    }

    /** The day in the last line of the release that begins at {@code from}, in brackets; empty where it has none. */
    private static String signed(List<String> lines, int from) {
        for (int at = from + 1;
                at < lines.size() && !PACKAGE.matcher(lines.get(at)).matches();
                at++) {
            Matcher signed = SIGNED.matcher(lines.get(at));
            try {
                if (signed.matches()) return " (" + LocalDate.parse(signed.group("day"), DAY) + ")";
            } catch (DateTimeParseException e) {
                return "";
            }
        }
        return "";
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
