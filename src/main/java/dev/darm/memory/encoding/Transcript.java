package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A transcript whose turns begin with a name and a time, as programs for meetings write one: "Mira Dolven 0:02" on a line of its own, "[00:02] Mira Dolven: …" or
 * "Mira Dolven (00:02): …". Each paragraph of a turn stands under its speaker. It is told from a timetable by people who speak of themselves.
 */
final class Transcript {

    private static final int FEWEST_TURNS = 4;

    /** Teams has pronouns or a department behind the name. */
    private static final String WHO = "\\*{0,2}(?<name>" + SpeakerLines.NAME + ")(?: \\([^():]{1,40}\\))?\\*{0,2}";

    private static final String WHEN = "[\\[(]?(?<clock>" + SpeakerLines.CLOCK + ")[])]?";

    /** The time as it is copied from the window of Teams. */
    private static final Pattern SPELT = Pattern.compile(
            "(?<= )(?:(?<hours>\\d{1,2}) hours? )?(?<minutes>\\d{1,2}) minutes?(?: (?<seconds>\\d{1,2}) seconds?)?\\s*+$");

    private static final Pattern ALONE = Pattern.compile(WHO + "[ \\t]{1,8}" + WHEN + ":?\\*{0,2}\\s*+");
    private static final Pattern NAME_FIRST = Pattern.compile(WHO + " (?=[\\[(])" + WHEN + ":\\*{0,2} \\S");
    private static final Pattern TIME_FIRST = Pattern.compile("(?=[\\[(])" + WHEN + " " + WHO + ":\\*{0,2} \\S");

    /** Somebody whose name has another form, and a title such as "Action items": the last speaker's turn has ended. */
    private static final Pattern OTHER =
            Pattern.compile("(?:\\p{L}[^:.]{0,60}?[ \\t\\[(]" + SpeakerLines.CLOCK + "[])]?(?::.*|\\s*+)" + "|[\\[(]"
                    + SpeakerLines.CLOCK + "[])] [^:.]{1,60}: .*|[*_]{0,2}\\p{Lu}[\\p{L} ]{2,30}:?[*_]{0,2}:?\\s*+)");

    private final List<String> lines;

    /** By the index of the line from which each speaks; empty where nobody does. */
    private final TreeMap<Integer, String> speakers = new TreeMap<>();

    private int ofThemselves;

    /** How often the time has gone back: a diary and a list of verses are no transcript. */
    private int backwards;

    private int seconds;

    private Transcript(List<String> source) {
        lines = new ArrayList<>(source);
        List<String> shown = MarkdownLines.uncommented(source);
        String fence = "";
        for (int at = 0; at < lines.size(); at++) {
            fence = BlockMarks.fenceBehind(shown.get(at), fence);
            if (fence.isEmpty() && !shown.get(at).isBlank()) at = read(shown.get(at), at);
        }
    }

    /** Reads the {@code line} with the index {@code at}, and gives that of the last line which it has dealt with. */
    private int read(String line, int at) {
        Matcher turn =
                ALONE.matcher(line.contains(" minute") ? SPELT.matcher(line).replaceFirst(Transcript::clock) : line);
        int said = at;
        if (turn.matches() && BlockMarks.behindBlank(lines, at + 1) < lines.size()) {
            said = BlockMarks.behindBlank(lines, at + 1);
            if (ALONE.matcher(lines.get(said)).matches()
                    || BlockMarks.heading(lines.get(said)).isPresent()) return at;
            lines.set(at, "");
            lines.set(
                    said,
                    "%s (%s): %s"
                            .formatted(
                                    turn.group("name"),
                                    turn.group("clock"),
                                    lines.get(said).strip()));
        } else if (!turn.usePattern(NAME_FIRST).lookingAt()
                && !turn.usePattern(TIME_FIRST).lookingAt()) {
            boolean ends = BlockMarks.heading(line).isPresent()
                    || BlockMarks.rule(line)
                    || (at == 0 || lines.get(at - 1).isBlank())
                            && OTHER.matcher(line).matches();
            if (ends) speakers.put(at, "");
            return at;
        }
        speakers.put(said, turn.group("name"));
        if (SpeakerLines.OF_ONESELF.matcher(lines.get(said)).find()) ofThemselves++;
        int now = Stream.of(turn.group("clock").split(":"))
                .mapToInt(Integer::parseInt)
                .reduce(0, (sum, part) -> 60 * sum + part);
        if (now < seconds) backwards++;
        seconds = now;
        return said;
    }

    private static String clock(MatchResult spelt) {
        return Stream.of("hours", "minutes", "seconds")
                .map(spelt::group)
                .map(part -> part == null ? "00" : part.length() == 1 ? "0" + part : part)
                .collect(Collectors.joining(":"));
    }

    /** The passages that {@code reader} makes of {@code lines}, under their speakers where these are a transcript. */
    static List<Passage> read(List<String> lines, Function<List<String>, List<Passage>> reader) {
        Transcript transcript = new Transcript(lines);
        return transcript.isOne()
                ? reader.apply(transcript.lines).stream()
                        .map(transcript::attributed)
                        .toList()
                : reader.apply(lines);
    }

    private boolean isOne() {
        List<String> turns =
                speakers.values().stream().filter(name -> !name.isEmpty()).toList();
        return turns.size() >= FEWEST_TURNS
                && turns.size() >= 2 * turns.stream().distinct().count()
                && 8 * backwards < turns.size()
                && 8 * ofThemselves >= turns.size();
    }

    /** One with several turns stays as it is: each of its lines has its name. */
    private Passage attributed(Passage passage) {
        int first = passage.firstLine() - 1;
        Map.Entry<Integer, String> turn = speakers.floorEntry(first);
        int last = first
                + (int) passage.text()
                        .chars()
                        .filter(c -> c == '\n' || c == '\u2028')
                        .count();
        if (turn == null || turn.getValue().isEmpty() || speakers.floorKey(last) > first) return passage;
        String name = turn.getValue();
        boolean prose = !passage.text().contains("```")
                && passage.text().lines().noneMatch(line -> BlockMarks.listMark(line) > 0 || line.indexOf('|') >= 0);
        String text = prose
                ? (turn.getKey() == first ? "" : name + ": ") + passage.text().replace('\n', ' ')
                : passage.text();
        List<String> headings = new ArrayList<>(Headings.split(passage.heading()));
        headings.removeIf(String::isBlank);
        if (!headings.contains(name)) headings.add(name);
        return new Passage(
                passage.uri(),
                passage.firstLine(),
                Headings.join(headings),
                text.length() > Passage.MAX_CHARS ? passage.text() : text,
                passage.triple());
    }
}
