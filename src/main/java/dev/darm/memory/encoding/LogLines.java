package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The lines of a log of IRC, one for one, in the form that {@link ChatPassages} reads: {@code 21:04 <marta> words}. A page colours them with tags, a proxy adds each author's
 * address, who pastes them may leave the times out, and in the meetings of standards bodies a scribe writes down what others say.
 */
final class LogLines {

    /** Stands where a log has no time; no clock shows it, so none is learned. */
    private static final String NO_TIME = "99:99 ";

    /** Fewer lines that begin with a word in angle brackets are more often the arguments of a command. */
    private static final int FEWEST_TURNS = 6;

    private static final int LONGEST = 4_000;

    /** Editors and programs for mail break a line somewhere behind this column. */
    private static final int FILLED = 56;

    private static final Pattern TAGGED = Pattern.compile("<(?:span|font|a|b|p|div|pre|code|tt|tr)[ >]");
    private static final Pattern WITHOUT_TIME = Pattern.compile(
            "(?!" + TAGGED + ")< ?[@+%&~]?(?<author>[\\p{L}_\\[][^<>\\s/=]{0,30})> (?!.*</\\k<author>>)");

    /** Somebody speaks of a person, or asks. Not "my-app" or "I/O". */
    private static final Pattern PERSONAL =
            Pattern.compile("(?i)(?<= )(?:i|my|me|we|you|ich|du|je|yo)(?:['\u2019]\\p{L}{1,2})? \\p{L}|\\p{L}\\?$");

    /** A placeholder of a manual: {@code <host> is the machine to which you connect}. */
    private static final Pattern EXPLAINED = Pattern.compile("^<[^<>]++> (?:is|are|may|can|must|defaults) (?!.*\\?)");

    /** The chat of Zoom with blanks behind the name. The logs of programs look the same. */
    private static final Pattern PASTED = Pattern.compile(
            "^(?<time>\\d\\d:\\d\\d:\\d\\d)[ \\t]{1,8}(?!From )(?<author>\\p{L}[^:<>\\[]{0,40}?) ?: {1,8}");

    private static final Pattern ADDRESS =
            Pattern.compile("^([^<]{5,30}<[^<>\\s!]{1,40})![^<>\\s]{1,60}@[^<>\\s]{1,120}> (?<sign>[+-]?)");

    private static final Pattern MESSAGE =
            Pattern.compile("(?<time>[^<]{5,30})<(?<author>[^<>\\s]{1,40})> (?<said>.*)");

    /** Somebody begins or ceases to be a scribe, or with a colon takes over. */
    private static final Pattern SCRIBE = Pattern.compile("(?i)scribe(?:nick)?(?<sign>[-+:]) ?(?<name>\\S{0,40})");

    private static final Pattern SPEAKER = Pattern.compile("(?<name>\\p{L}[\\p{L}\\d_-]{0,30}): (?<said>.*)");

    /** Beside the {@link CommonWords}, words before a colon that name no speaker. */
    private static final Set<String> LABELS = StopWords.words("subtopic scribe scribenick todo");

    private static final Pattern GOES_ON = Pattern.compile("(?:\\.{2,3}|\u2026) ?(?<said>.*)");

    /** Orders to the program that keeps the list of speakers, and who came and went. */
    private static final Pattern OF_THE_QUEUE =
            Pattern.compile("(?i)q[-+?]|[-+]q|ack \\S{1,40}|\\S{1,40} has (?:joined|left) [#&]\\S{1,60}");

    /** The mark of an item, and the link by which a page lets each line be cited. */
    private static final Pattern BEFORE_THE_TIME = Pattern.compile("^(?:[-*+] |\\d{1,6}\\. )?(?:# )?");

    /** A message, what somebody does, or who came and went. */
    private static final Pattern OF_IRC =
            Pattern.compile("\\[?\\d\\d?:\\d\\d(?::\\d\\d)?]? (?:<[^<>\\s]{1,40}>|\\*{1,3}|-!-|-->|<--)(?: |$)");

    /** The lines that mIRC adds itself, and the notices of a server. */
    private static final Pattern OF_MIRC = Pattern.compile(
            "Session (?:Start|Ident|Close|Time): |\\[[\\d:]{4,8}] (?:#\\S++ (?:url is|created on) |-[^\\s-]\\S*- )");

    private static final Literals OF_A_LISTED_LINE = Literals.of("<", "&lt;", "*", "-!-", "-->", "session ", "] ");

    private LogLines() {}

    /** The lines from {@code from} on, without marks, as far as they are a log that a web page shows with an item or a paragraph for each; none where it is no such log. */
    static List<String> listed(List<String> lines, int from) {
        // each line of what was no such log would look at all behind it again
        int before = BlockMarks.beforeBlank(lines, from);
        if (before < from
                && asLogged(lines.get(before)).isPresent()
                && !lines.get(before).isBlank()) return List.of();
        List<String> log = new ArrayList<>();
        for (int at = from; at < lines.size(); at++) {
            String line = lines.get(at);
            // the lines of one paragraph are read as that, with their marks
            if (at > from
                    && !line.isBlank()
                    && BlockMarks.listMark(line) == 0
                    && !lines.get(at - 1).isBlank()) return List.of();
            Optional<String> logged = asLogged(line);
            if (logged.isEmpty()) break;
            log.add(logged.get());
        }
        return log;
    }

    /** Blank where the line says nothing, and empty where it is none of a log. */
    private static Optional<String> asLogged(String line) {
        if (line.isBlank()) return Optional.of("");
        if (line.length() > LONGEST || line.indexOf(':') < 0 || !OF_A_LISTED_LINE.in(line)) return Optional.empty();
        String plain =
                BEFORE_THE_TIME.matcher(MarkdownInline.plain(line).strip()).replaceFirst("");
        if (OF_MIRC.matcher(plain).lookingAt()) return Optional.of("");
        return Optional.of(plain).filter(words -> OF_IRC.matcher(words).lookingAt());
    }

    /** As many lines as {@code written}; those of another text stay as they are. */
    static List<String> plain(List<String> written) {
        if (isTalk(written, PASTED))
            return written.stream()
                    .map(line -> PASTED.matcher(line).replaceFirst("${time}\t${author}:\t"))
                    .toList();
        if (isTalk(written, WITHOUT_TIME)) return stamped(written);
        return bySpeakers(withoutAddresses(written.stream()
                .map(line -> line.length() <= LONGEST && TAGGED.matcher(line).lookingAt()
                        ? MarkdownInline.plain(line + "\n").strip()
                        : line)
                .toList()));
    }

    /** Whether the messages without times that stand anywhere among {@code lines} are together a talk. */
    static boolean holdATalk(List<String> lines) {
        List<String> messages = lines.stream().filter(LogLines::isWithoutTime).toList();
        // the placeholders of a manual come again too, but not so often
        return messages.size() >= 3 * FEWEST_TURNS && isTalk(messages, WITHOUT_TIME);
    }

    /** Whether {@code paragraph} has nothing but such messages, and who came and went. */
    static boolean areAllWithoutTime(List<String> paragraph) {
        return isWithoutTime(paragraph.getFirst())
                && unwrapped(paragraph, WITHOUT_TIME).stream().allMatch(line -> isALineOf(WITHOUT_TIME, line));
    }

    static boolean isWithoutTime(String line) {
        return line.startsWith("<") && isALineOf(WITHOUT_TIME, line);
    }

    /** Lines that are known to be of a log without times, as those of one with times. */
    static List<String> stamped(List<String> lines) {
        return lines.stream()
                .map(line -> isALineOf(WITHOUT_TIME, line) ? NO_TIME + line : line)
                .toList();
    }

    /** A message in that {@code form}, or who came and went. */
    private static boolean isALineOf(Pattern form, String line) {
        return line.length() <= LONGEST && form.matcher(line).lookingAt() || line.startsWith("*** ");
    }

    /** Whether the first line and nearly all others have that {@code form}, their authors come again, and people speak of themselves or ask. */
    private static boolean isTalk(List<String> written, Pattern form) {
        int first = BlockMarks.behindBlank(written, 0);
        if (first == written.size() || !isALineOf(form, written.get(first))) return false;
        List<String> lines = unwrapped(written, form);
        List<String> messages =
                lines.stream().filter(line -> isALineOf(form, line)).toList();
        long authors = messages.stream()
                .map(form::matcher)
                .filter(Matcher::lookingAt)
                .map(message -> message.group("author"))
                .distinct()
                .count();
        return messages.size() >= FEWEST_TURNS
                && 5 * messages.size() >= 4 * lines.size()
                && authors > 1
                && 2 * messages.stream().filter(EXPLAINED.asPredicate()).count() < messages.size()
                && 2 * authors <= messages.size()
                && 5 * messages.stream().filter(PERSONAL.asPredicate()).count() >= messages.size();
    }

    /** The lines that are not blank, without those on which a message in that {@code form} goes on after it has filled a line. */
    private static List<String> unwrapped(List<String> written, Pattern form) {
        List<String> lines = new ArrayList<>();
        boolean filled = false;
        for (String line : written) {
            boolean message = isALineOf(form, line);
            if (message || !filled && !line.isBlank()) lines.add(line);
            filled = (message || filled) && line.length() >= FILLED;
        }
        return lines;
    }

    /** Where nearly every message has a sign behind the address, that tells whether its author has logged in, and is no part of it. */
    private static List<String> withoutAddresses(List<String> lines) {
        List<String> signs = lines.stream()
                .filter(line -> line.indexOf('@') > 0)
                .map(ADDRESS::matcher)
                .filter(Matcher::lookingAt)
                .map(address -> address.group("sign"))
                .toList();
        if (signs.isEmpty()) return lines;
        boolean signed = signs.size() >= FEWEST_TURNS
                && 10 * signs.stream().filter(String::isEmpty).count() <= signs.size();
        return lines.stream()
                .map(line -> ADDRESS.matcher(line).replaceFirst(signed ? "$1> " : "$1> ${sign}"))
                .toList();
    }

    /** With who spoke in the place of the scribe, who writes "marta: words" and goes on behind "...". From anybody else that is said to Marta. */
    private static List<String> bySpeakers(List<String> lines) {
        if (lines.stream().noneMatch(line -> line.contains("cribe"))) return lines;
        Set<String> present = lines.stream()
                .map(MESSAGE::matcher)
                .filter(Matcher::matches)
                .map(message -> nickname(message.group("author")))
                .collect(Collectors.toSet());
        Scribes scribes = new Scribes(present);
        List<String> spoken = new ArrayList<>();
        for (String line : lines) {
            Matcher message = MESSAGE.matcher(line);
            spoken.add(
                    message.matches()
                            ? message.group("time") + scribes.next(message.group("author"), message.group("said"))
                            : line);
        }
        return spoken;
    }

    /** In lower case, and without the strokes that a server adds where somebody comes back. */
    private static String nickname(String name) {
        return Texts.withoutClosing(name.toLowerCase(Locale.ROOT), "_");
    }

    /** Those who write down what is said, as the messages go by. */
    private static final class Scribes {
        private final Set<String> present;

        /** By each scribe, who was written down last. */
        private final Map<String, String> speakers = new HashMap<>();

        private Scribes(Set<String> present) {
            this.present = present;
        }

        /** The message with the name of who said it. */
        private String next(String author, String said) {
            Matcher office = SCRIBE.matcher(said.strip());
            if (office.matches()) {
                String name = office.group("name").isEmpty() ? author : office.group("name");
                // "scribe: Marta Dolven" and "scribenick: marta" come in either order
                if (office.group("sign").equals(":") && present.contains(nickname(name))) speakers.clear();
                if (office.group("sign").equals("-")) speakers.remove(nickname(name));
                else speakers.put(nickname(name), name);
                return message(author, office.group("sign").equals("-") ? "" : "Scribe: " + name);
            }
            if (!speakers.isEmpty() && OF_THE_QUEUE.matcher(said.strip()).matches()) return message(author, "");
            String last = speakers.get(nickname(author));
            if (last == null) return message(author, said);
            Matcher turn = GOES_ON.matcher(said);
            if (turn.matches()) return message(last, turn.group("said"));
            if (!turn.usePattern(SPEAKER).matches()) return message(author, said);
            String name = nickname(turn.group("name"));
            boolean speaks = present.contains(name) || !CommonWords.has(name) && !LABELS.contains(name);
            speakers.put(nickname(author), speaks ? turn.group("name") : author);
            return speaks ? message(turn.group("name"), turn.group("said")) : message(author, said);
        }

        private static String message(String author, String said) {
            return "<" + author + "> " + said;
        }
    }
}
