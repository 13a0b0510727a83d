package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A chat that was copied from the window of Slack, Teams or Discord: a name and a time on one line or on two, and the words below them. A timetable and a diary look the
 * same, so there must be several people who answer each other soon, speak of themselves, and do not keep to round times.
 */
final class CopiedChat {

    private static final int FEWEST = 3;

    /** So many lines that are not blank may stand above the first message: the name of the channel, a day. */
    private static final int LONGEST_PREAMBLE = 5;

    /** Of a message in the mean, with its head and blank lines. */
    private static final int MOST_LINES = 15;

    /** Somebody answers within so many minutes; the entries of a day lie further apart. */
    private static final int SOONEST_MINUTES_MAX = 15;

    /** In messages. */
    private static final int LONG_TALK = 40;

    private static final int MOST_BADGES = 3;
    private static final int LONGEST_HEAD = 120;

    private static final String WEEKDAY = "(?:Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day";
    private static final String NEAR_DAY = "(?:Today|Yesterday|" + WEEKDAY + ")";
    private static final String MONTH = "(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)\\p{Ll}{0,6}+";
    private static final String IN_WORDS =
            "(?:" + MONTH + " \\d{1,2}(?:st|nd|rd|th)?|\\d{1,2}(?:st|nd|rd|th)? " + MONTH + ")(?:,? \\d{4})?";

    private static final String WHEN =
            "(?:(?<day>" + NEAR_DAY + "|" + IN_WORDS + "|\\d{1,4}[-/.]\\d{1,2}(?:[-/.]\\d{1,4})?),? (?:at )?)?"
                    + "(?<hour>[01]?\\d|2[0-3]):(?<minute>[0-5]\\d)(?: ?(?<half>[AaPp])[Mm])?";

    /** Words of a message that may stand before a time. */
    private static final String NO_NAME = "(?!(?i:" + NEAR_DAY
            + "|tomorrow|tonight|maybe|around|about|at|by|until|before|after|from|say|ok|okay|yes|no|sure|thanks|done)\\b)";

    /** The picture that somebody shows beside the name. */
    private static final String STATUS = ":[\\w+-]{1,40}+:";

    /** Discord and Slack have these between a name and its time. */
    private static final String BADGE = "APP|BOT|OP|Role icon, [^\u2014]{1,40}?|\\[[^\\]]{1,4}],?|" + STATUS;

    private static final String BEHIND_A_NAME = "(?: \\([^():]{1,40}\\))?(?: APP| BOT| ?" + STATUS + ")?";

    /** A name, or a nickname of one word. */
    private static final String WHO = NO_NAME
            + "(?<name>\\p{L}[\\p{L}\\d_.'\u2019-]{1,31}+(?:,? (?:v[ao]n |de[nr]? ){0,2}\\p{Lu}[\\p{L}.'\u2019-]{0,30}+){0,3}?)"
            + BEHIND_A_NAME;

    /** Where the time is plainly that of a head, any few words are a name: else the message would be taken for the last author's. */
    private static final String ANYBODY = NO_NAME + "(?<name>[^:?]{1,50}?)" + BEHIND_A_NAME;

    private static final Pattern NAME = Pattern.compile(WHO);
    private static final Pattern ANY_NAME = Pattern.compile(ANYBODY);
    private static final Pattern TIME = Pattern.compile("(?:(?:" + BADGE + ") )?(?<dash>\u2014 )?\\[?" + WHEN + "]?");
    private static final Pattern BETWEEN = Pattern.compile(BADGE + "|\u2014");

    /** The end of a head that is not understood: in another language, or with "2 hours ago". */
    private static final Pattern ODD_HEAD = Pattern.compile(
            "(?:(?:^| )\u2014 .{0,30}\\d:\\d\\d(?: Uhr|[ \u202F][AP]M)?|  (?:\\d{1,2}:\\d\\d[ \u202F][AP]M|(?:\\d{1,2}|an?) \\p{Ll}{3,7} ago))\\s*+$");

    /** As Discord, Teams and Slack have them. A blank and a bare time behind a name are those of a {@link Transcript}, which counts from its beginning. */
    private static final List<Pattern> IN_ONE_LINE = List.of(
            Pattern.compile(ANYBODY + " \u2014 " + WHEN),
            Pattern.compile("\\[" + WHEN + "] " + ANYBODY),
            Pattern.compile(WHO + ",? (?!\\[?\\d{1,2}:\\d\\d]?$)\\[?" + WHEN + "]?"));

    /** The line between two days. */
    private static final Pattern DIVIDER = Pattern.compile(NEAR_DAY + "|(?:" + WEEKDAY + ",? )?" + IN_WORDS);

    /** Below such a line a day is the rest of its sentence. */
    private static final Pattern BEFORE_A_DAY =
            Pattern.compile("(?i)(?:\\b(?:on|until|till|by|from|is|for|before|after|since)|(?<!:[\\w+-]{1,40}):)$");

    private static final Pattern IN_FIGURES = Pattern.compile("(\\d{1,2})([-/.])(\\d{1,2})\\2(\\d{2}|\\d{4})");

    /** Lines that the window shows around the words. */
    private static final Pattern FURNITURE = Pattern.compile(
            "\\d{1,3} repl(?:y|ies)|Last reply .*|.{0,30}View thread|\\+\\d{1,3}|Image|\\(edited\\)|Edited|(?::[\\w+-]{1,40}:)++|(?:like|heart|laugh) \\d{1,3}");

    private static final Pattern PERSONAL =
            Pattern.compile("(?i)\\b(?:i|my|me|you|thanks|ich|du|danke|je|merci|yo|gracias)\\b");

    /**
     * @param from the index of its first line
     * @param to that behind its last
     */
    private record Head(String name, MatchResult time, Form form, int from, int to) {}

    /** How the name is set off from the time. */
    private enum Form {
        DASH,
        BRACKETS,
        /** As words that somebody wrote may be: "Room B 11:30 AM". */
        ONE_BLANK,
        APART
    }

    private final List<String> lines;
    private final List<Head> heads = new ArrayList<>();

    private CopiedChat(List<String> source, boolean timeAbove) {
        lines = source;
        int above = 0;
        for (int at = 0; at < lines.size() && above <= LONGEST_PREAMBLE; at++) {
            Optional<Head> head = head(at, timeAbove);
            if (head.isPresent()) {
                heads.add(head.get());
                at = head.get().to() - 1;
            } else if (heads.isEmpty() && !lines.get(at).isBlank()) {
                above++;
            }
        }
        keepToOneForm();
    }

    /** A line of another form than most heads have is one only with a name that these have. */
    private void keepToOneForm() {
        List<Head> most = Stream.of(Form.values())
                .map(form -> heads.stream().filter(head -> head.form() == form).toList())
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
        Set<String> names = most.stream().map(Head::name).collect(Collectors.toSet());
        heads.removeIf(head -> !names.contains(head.name()));
    }

    /** The passages of {@code lines}; empty where they are no such chat. */
    static Optional<List<Passage>> read(String uri, List<String> lines) {
        // a chat keeps to one order; in the wrong one what was said passes for names, of which few come again
        return Stream.of(new CopiedChat(lines, false), new CopiedChat(lines, true))
                .filter(CopiedChat::isOne)
                .max(Comparator.comparingLong(one -> one.heads.size() - one.people()))
                .map(one -> one.passages(uri));
    }

    /** The line at {@code at} as a head would have it; empty where it can be none. */
    private String line(int at) {
        return at < lines.size() && lines.get(at).length() <= LONGEST_HEAD
                ? Texts.folded(lines.get(at).replace('\u202F', ' ')).strip()
                : "";
    }

    private Optional<Head> head(int at, boolean timeAbove) {
        // the line below a head is what was said
        if (!heads.isEmpty() && heads.getLast().to() == at && !lines.get(at).contains(":")) return Optional.empty();
        String first = line(at);
        for (Pattern form : IN_ONE_LINE) {
            Matcher both = form.matcher(first);
            if (both.matches())
                return Optional.of(new Head(both.group("name"), both.toMatchResult(), form(at), at, at + 1));
        }
        Optional<Head> previewed = previewed(at);
        if (previewed.isPresent()) return previewed;
        int second = at + 1;
        while (second <= at + MOST_BADGES && BETWEEN.matcher(line(second)).matches()) second++;
        Matcher time = TIME.matcher(timeAbove ? first : line(second));
        if (!time.matches()) return Optional.empty();
        boolean bare = time.group("half") == null && time.group("day") == null;
        // Slack has a bare time before a further message of the same author
        if (bare && !heads.isEmpty() && heads.getLast().time().group("half") != null) return Optional.empty();
        boolean dash = time.group("dash") != null || line(second - 1).equals("\u2014");
        Matcher name = (bare ? NAME : ANY_NAME).matcher(timeAbove ? line(second) : first);
        return name.matches()
                ? Optional.of(new Head(
                        name.group("name"), time.toMatchResult(), dash ? Form.DASH : Form.APART, at, second + 1))
                : Optional.empty();
    }

    /** Of a head in one line. */
    private Form form(int at) {
        if (line(at).contains(" \u2014 ")) return Form.DASH;
        if (line(at).startsWith("[")) return Form.BRACKETS;
        return lines.get(at).strip().contains("  ") ? Form.APART : Form.ONE_BLANK;
    }

    /** Teams begins with the first words and "by" whom they are; name and time follow in either order. */
    private Optional<Head> previewed(int at) {
        if (!line(at).contains(" by ")) return Optional.empty();
        for (int name = at + 1; name <= at + 2; name++) {
            Matcher time = TIME.matcher(line(name == at + 1 ? at + 2 : at + 1));
            if (time.matches() && line(at).endsWith(" by " + line(name)))
                return Optional.of(new Head(line(name), time.toMatchResult(), Form.APART, at, at + 3));
        }
        return Optional.empty();
    }

    private boolean isOne() {
        if (heads.size() < FEWEST || lines.size() > MOST_LINES * heads.size()) return false;
        int personal = 0;
        for (int at = 0; at < heads.size(); at++)
            if (lines.subList(heads.get(at).to(), end(at)).stream().anyMatch(PERSONAL.asPredicate())) personal++;
        long round = heads.stream()
                .filter(head -> Integer.parseInt(head.time().group("minute")) % 5 == 0)
                .count();
        long things = heads.stream().filter(head -> isAThing(head.name())).count();
        return isAnswered()
                && 2 * things <= heads.size()
                && people() < heads.size()
                // a long talk has many short messages; a timetable of that length has hardly any such word
                && (heads.size() < LONG_TALK ? 3 : 8) * personal >= heads.size()
                && 4 * round <= 3 * heads.size();
    }

    private boolean isAnswered() {
        for (int at = 1; at < heads.size(); at++) {
            Head before = heads.get(at - 1);
            long minutes = Duration.between(
                            clock(before.time()), clock(heads.get(at).time()))
                    .toMinutes();
            if (minutes >= 0
                    && minutes <= SOONEST_MINUTES_MAX
                    && !before.name().equals(heads.get(at).name())) return true;
        }
        return false;
    }

    /** "Lunch" and "Alarm rang again"; not "Bill Green", whose words are common too. */
    private static boolean isAThing(String name) {
        List<String> words = Texts.words(name);
        boolean small = words.stream().skip(1).anyMatch(word -> Character.isLowerCase(word.charAt(0)));
        return words.size() == 1
                ? CommonWords.has(name.toLowerCase(Locale.ROOT))
                : small
                        && Assertion.words(name).stream()
                                        .filter(CommonWords::has)
                                        .count()
                                > 1;
    }

    private long people() {
        return heads.stream().map(Head::name).distinct().count();
    }

    /** The index behind the last line of the message with that number. */
    private int end(int message) {
        return message + 1 < heads.size() ? heads.get(message + 1).from() : lines.size();
    }

    private List<Passage> passages(String uri) {
        List<String> preamble =
                new ArrayList<>(lines.subList(0, heads.getFirst().from()));
        ChatPassages reader = ChatPassages.ofMessages(uri);
        boolean dayFirst = isDayFirst();
        // the day in the file's name is that of all messages only where the chat names no other
        Optional<LocalDate> day = NoteDate.named(uri)
                .filter(_ -> heads.stream().allMatch(head -> head.time().group("day") == null));
        for (int at = 0; at < preamble.size(); at++)
            if (DIVIDER.matcher(line(at)).matches()) {
                day = inWords(line(at));
                preamble.set(at, "");
            }
        List<Passage> passages = new ArrayList<>(PlainPassages.of(uri, preamble));
        boolean divided = false;
        for (int number = 0; number < heads.size(); number++) {
            Head head = heads.get(number);
            String written = head.time().group("day");
            // another day has begun, and nothing says which
            if (written != null
                    || number > 0
                            && !divided
                            && clock(head.time())
                                    .isBefore(clock(heads.get(number - 1).time()))) day = Optional.empty();
            Optional<LocalDate> own = written == null ? day : day(written, dayFirst);
            int end = end(number);
            // a day right below the head is what was said
            int last = BlockMarks.beforeBlank(lines, end);
            divided = last > head.to()
                    && number + 1 < heads.size()
                    && DIVIDER.matcher(line(last)).matches()
                    && !BEFORE_A_DAY.matcher(line(last - 1)).find();
            if (divided) {
                day = inWords(line(last));
                end = last;
            }
            int odd = oddHead(head.to(), end);
            // a time alone has its name above it
            int said = odd < end && odd > head.to() && lines.get(odd).startsWith(" ") ? odd - 1 : odd;
            RecordedMessage message = new RecordedMessage(
                    head.name(), words(head.to(), said), own.map(date -> date.atTime(clock(head.time()))));
            passages.addAll(reader.said(message, Math.min(BlockMarks.behindBlank(lines, head.to()), end) + 1));
            if (odd < end) passages.addAll(ofNobody(uri, odd + 1, end));
        }
        return passages;
    }

    /** The index of the first head from {@code from} on that was not understood; {@code to} where there is none. */
    private int oddHead(int from, int to) {
        int at = from;
        while (at < to
                && (line(at).isEmpty() || !ODD_HEAD.matcher(lines.get(at)).find())) at++;
        return at;
    }

    /** Lines whose author is not known, as any text is read. */
    private List<Passage> ofNobody(String uri, int from, int to) {
        return PlainPassages.of(uri, lines.subList(from, to)).stream()
                .map(one -> new Passage(uri, one.firstLine() + from, one.heading(), one.text(), one.triple()))
                .toList();
    }

    private String words(int from, int to) {
        List<String> written = new ArrayList<>(lines.subList(from, to));
        // in one line its code could not be told any more
        SecretsInCode.withhold(written);
        UnaryOperator<String> code = SecretsInCode.lineByLine();
        written.replaceAll(line -> BlockMarks.indent(line) > 0 ? code.apply(line) : line);
        List<String> said = new ArrayList<>();
        for (int at = from; at < to; at++) {
            boolean counts = line(at).matches("\\d{1,3}") && line(at - 1).startsWith(":");
            boolean further =
                    at > from && at + 1 < to && !line(at + 1).isEmpty() && line(at).matches("\\d{1,2}:\\d\\d");
            if (!counts
                    && !further
                    && !FURNITURE.matcher(line(at)).matches()
                    && !lines.get(at).isBlank()) said.add(written.get(at - from).strip());
        }
        // the end of a line ends a sentence, which folding would hide
        return String.join("\n", said).replaceAll("(?<=[\\p{L}\\d])\n(?=\\p{Lu})", ". ");
    }

    /** A number beyond 12 tells it; else months come first with strokes and a clock of twelve hours. */
    private boolean isDayFirst() {
        boolean american = false;
        for (Head head : heads) {
            Matcher date = IN_FIGURES.matcher(String.valueOf(head.time().group("day")));
            if (!date.matches()) continue;
            if (Integer.parseInt(date.group(1)) > 12) return true;
            if (Integer.parseInt(date.group(3)) > 12) return false;
            american |= date.group(2).equals("/") && head.time().group("half") != null;
        }
        return !american;
    }

    /** Empty without a year, and for "Today": nothing says when the chat was copied. */
    private static Optional<LocalDate> day(String written, boolean dayFirst) {
        Matcher date = IN_FIGURES.matcher(written);
        if (!date.matches()) return inWords(written);
        int year = Integer.parseInt(date.group(4));
        return date(
                year < 100 ? 2000 + year : year,
                Integer.parseInt(date.group(dayFirst ? 3 : 1)),
                Integer.parseInt(date.group(dayFirst ? 1 : 3)));
    }

    private static Optional<LocalDate> inWords(String written) {
        return NamedDate.in(written).stream()
                .filter(date -> date.year() > 0)
                .findFirst()
                .flatMap(date -> date(date.year(), date.month().getValue(), date.day()));
    }

    private static Optional<LocalDate> date(int year, int month, int day) {
        try {
            return Optional.of(LocalDate.of(year, month, day));
        } catch (DateTimeException e) {
            // no day of the calendar: the message has its author only
            return Optional.empty();
        }
    }

    private static LocalTime clock(MatchResult time) {
        int hour = Integer.parseInt(time.group("hour"));
        String half = time.group("half");
        return LocalTime.of(
                half == null ? hour : hour % 12 + (half.equalsIgnoreCase("p") ? 12 : 0),
                Integer.parseInt(time.group("minute")));
    }
}
