package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A chat that was exported or logged into passages, one a message, under its author, the question that it follows, and its time. A message starts with a
 * time and a name, as WhatsApp ({@code 31/12/2025, 21:04 - Marta: …}, {@code [31.12.25, 21:04:11] Marta: …}), Signal ({@code [2025-12-31 21:04] Marta: …}), Zoom ({@code 21:04:11 From Marta to Everyone: …}), Pidgin ({@code (09:04:11 PM) marta: …})
 * and programs for IRC ({@code 2025-12-31T21:04:11 <marta> …}, {@code [21:04] <marta> …}, or with tabs around the name) write them; other lines continue it. Who comes and goes is left out.
 */
final class ChatPassages {

    /** Behind the time on a clock of twelve hours. */
    private static final String HALF =
            "[AaPp]\\.?[\\s\\u202F\\u00A0]?[Mm]\\.?|morgens|vorm\\.|mittags|nachm\\.|abends|nachts";

    private static final Pattern MESSAGE = Pattern.compile(
            "[\\u200E\\u200F]?\\[?(\\d{1,4})([-/.])(\\d{1,2})\\2(\\d{1,4})[,\\s]\\s?(\\d{1,2}):(\\d{2})(?::\\d{2})?(?:[\\s\\u202F\\u00A0]?("
                    + HALF + "))?\\]?" + "(?:\\s[-\\u2013])?\\s([^:\\n]{1,60}): (.*)");

    /** A line of WhatsApp without a speaker: {@code 01/01/2026, 09:16 - Marta added Piet}. */
    private static final Pattern NOTICE =
            Pattern.compile("[\\u200E\\u200F]?\\d{1,2}[-/.]\\d{1,2}[-/.]\\d{2,4},?\\s\\d{1,2}:\\d{2}.{0,8}?\\s-\\s\\D");

    /** The time before a line of a log, with or without the day. */
    private static final String STAMP =
            "[\\[(]?(?:(\\d{4})-(\\d{2})-(\\d{2})[T\\s]\\s?|\\p{Lu}\\p{Ll}{2} \\d{2} |\\d{2} \\p{Lu}\\p{Ll}{2} )?(\\d{1,2}):(\\d{2})(?::\\d{2})?(?:\\.\\d{1,6})?(?:Z|[+-]\\d{2}:?\\d{2})?(?:[\\s\\u202F]([AP])M(?=[\\])]| [<\u2190\u2192\u21D0\u21D2]))?[\\])]?\\s+";

    private static final Pattern LOGGED =
            Pattern.compile(STAMP + "<\\s?[@+%&~\u2022]?([^<>\\s]{1,40})>(?:\\s|(?!.*</))(.*)");

    /** A program that brings the messages of another network, each behind the name of its author. Anybody else who writes so quotes. */
    private static final Pattern BRIDGE =
            Pattern.compile("(?:Bot|[-_]bot)_*+$|(?i:bridge$|relay|slack|discord|matrix|telegram|gitter)");

    private static final Pattern RELAYED = Pattern.compile("(?:\\[\\w{1,20}] )?<@?([^<>\\s][^<>]{0,39})>\\s");

    /** Pidgin begins each line so. */
    private static final String OF_PIDGIN = "\\(\\d{1,2}:\\d{2}:\\d{2}(?:[\\s\\u202F][AP]M)?\\) ";

    private static final Pattern PIDGIN_NOTICE = Pattern.compile(
            OF_PIDGIN
                    + "(?:\\*{3}|mode \\(|The topic for |[^:]{1,200}?(?: \\[\\S{1,120}])? (?:entered the room|left the room|has signed o(?:n|ff)\\.|has gone away\\.|has become idle\\.|is no longer (?:away|idle)\\.|is now known as|has set the topic to:))");

    private static final Pattern IN_PIDGIN =
            Pattern.compile("(?!" + PIDGIN_NOTICE.pattern() + ")(?=" + OF_PIDGIN + ")" + STAMP + "([^:]{1,80}): (.*)");

    /** A notice of IRC: "10:01 -gitbot- …". */
    private static final Pattern OF_A_BOT = Pattern.compile(STAMP + "-(\\p{L}[^\\s/]{1,39}?)(?:/#\\S{1,60})?-\\s(.*)");

    /** The same as WeeChat has it, between tabs. */
    private static final Pattern BETWEEN_TABS =
            Pattern.compile(STAMP + "(?<=\\t)[@+%&~]?([\\p{L}\\[_^`{|]\\S{0,39})\\t([^\\t]*)");

    /** The same beside a recording of Zoom, with the time since its beginning. */
    private static final Pattern OF_A_RECORDING = Pattern.compile(STAMP + "(?<=\\t)([^\\t]{1,120}):\\t(.*)");

    /** The same as older versions of Zoom saved it. */
    private static final Pattern SAVED = Pattern.compile(STAMP + "(?<=\\t )(?!From )([^\\t:]{1,60}) : (.*)");

    /** The same in the chat of a meeting in Zoom, whose words may begin in the next line. */
    private static final Pattern IN_A_MEETING =
            Pattern.compile(STAMP + "From\\s+([^:]{1,120}?)(?:\\s+[Tt]o\\s[^:]{1,120})?\\s?:((?:\\s.*)?)");

    /** Who came, left or is called otherwise now, and what somebody does: {@code *** marta has joined}. */
    private static final Pattern EVENT = Pattern.compile(
            STAMP
                    + "(?:\\*{1,3}|-!-|-->|<--|--|==|[\u2190\u2192\u21D0\u21D2])\\s.*|=== \\S++ (?:is now known as|changed the topic|\\[\\S++] +has (?:joined|left)) .*");

    /** Of these, what somebody tells of themselves in a sentence: {@code * marta has taken over the keys}. */
    private static final Pattern ACTION = Pattern.compile(STAMP
            + "\\*\\s++(\\S{1,40}) (?![(\\[]|(?:has |has been |was )?(?:joined|left|quit|parted|kicked|banned|changed|disconnected)\\b|is (?:now known as|away|back)|(?:has )?sets? (?:mode|ban|the topic)|(?:gives|removes) (?:channel|voice|ban))"
            + "(\\S++(?: \\S++){3}.*)");

    /** The line by which a log says that another day has begun: {@code --- Day changed Wed Dec 31 2025}. */
    private static final Pattern DAY_CHANGED = Pattern.compile(
            "-{2,3} (?:Day changed|Log opened) \\w{3} (\\w{3}) (\\d{1,2}) (?:\\d{2}:\\d{2}:\\d{2} )?(\\d{4}).*");

    /** HexChat names the year where a log begins, and month and day in each line. */
    private static final Pattern LOGGING =
            Pattern.compile("\\*{4} (?:BEGIN|ENDING) LOGGING AT \\w{3} (\\w{3}) +(\\d{1,2}) [\\d:]{8} (\\d{4})\\s*");

    private static final Pattern MONTH_AND_DAY = Pattern.compile("(?<month>\\p{Lu}\\p{Ll}{2}) (?<day>\\d{2}) ");
    private static final Pattern DAY_AND_MONTH = Pattern.compile("\\[?(?<day>\\d{2}) (?<month>\\p{Lu}\\p{Ll}{2}) ");

    private static final List<String> MONTHS =
            List.of("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec");

    /** "marta: yes" answers Marta. */
    private static final Pattern ADDRESSED = Pattern.compile("@?([^\\s:,]{1,40})[:,] .*");

    /** The words of an export in place of a picture, and of what was taken back. */
    private static final Pattern NOTHING = Pattern.compile(
            "(?i)[\\u200E]?(?:<[^>]{0,60}>|(?:image|video|audio|sticker|gif|document) omitted|this message was deleted|you deleted this message|null"
                    + "|reacted to \".{0,80}\" with \\S{1,12}|removed an? \\S{1,12} reaction from \".{0,80}\")\\.?");

    /** Zoom's line above a reply. */
    private static final Pattern REPLYING = Pattern.compile("^Replying to \"[^\\n]{0,80}\"\\s*+");

    /** A question in a message; the last one is the one that gets an answer. */
    private static final Pattern QUESTION =
            Pattern.compile("((?:[^.!?\\n]|(?<=[\\p{Ll}\\d])\\.(?=[\\p{Ll}\\d])){3,160}+\\?)(?![\\w%&-]++=)");

    /** As a name does, they make a question one that only asks for an answer to the one before. */
    private static final Set<String> CALLING =
            StopWords.words("anyone anybody someone somebody nobody hello ping guys folks ideas thoughts");

    /** They may stand beside those. Alone they ask anew: "how?", "and you?". */
    private static final Set<String> BESIDE_A_CALL = StopWords.words("else and or you what how about any please");

    private static final Pattern MESSAGE_TIME = Pattern.compile("\u203A \\d{4}-\\d{2}-\\d{2} \\d{2}:\\d{2}$");
    /** So many lines in code are no example of what the sentence before them tells. */
    static final int LONG_LOG = 20;

    private static final int FEWEST = 3;
    private static final int LOOKED_AT = 60;
    private static final int LONGEST_HEAD = 4000;

    /** Which part of {@code 03/04/2026} is the day. */
    private enum Order {
        DAY_FIRST,
        MONTH_FIRST
    }

    private final String uri;
    private final Order order;
    private final List<Passage> passages = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();

    /** The last question of each author. */
    private final Map<String, String> questions = new HashMap<>();

    /** That of each author's last message; empty where it has none. */
    private final Map<String, String> lastAsked = new HashMap<>();

    /** The words of the names of those who write, in lower case. */
    private final Set<String> names = new HashSet<>();

    private String author = "";
    private String time = "";
    private String asked = "";
    private String asker = "";
    private Optional<LocalDate> day = Optional.empty();
    private LocalDateTime lastRecorded = LocalDateTime.MIN;
    private String channel = "";
    private int line;

    /** Whether a message of WhatsApp is open, all of whose lines are its own. */
    private boolean exported;

    /** Whether the open message is an {@link #ACTION}, which answers no question and ends none. */
    private boolean acts;

    private ChatPassages(String uri, Order order) {
        this.uri = uri;
        this.order = order;
    }

    /** Whether lines begin as a chat does: a third of them start a message, or say who came and went. */
    static boolean is(List<String> written) {
        List<String> lines = LogLines.plain(written);
        int found = 0;
        int seen = 0;
        for (String line : lines) {
            // a group may begin with any number of people who join
            if (line.isBlank()
                    || message(line).isEmpty() && NOTICE.matcher(head(line)).lookingAt()) continue;
            if (message(line).isPresent()
                    || logged(line).isPresent()
                    || EVENT.matcher(head(line)).matches()) found++;
            if (++seen == LOOKED_AT) break;
        }
        // an agenda has times and dashes too, and nobody who speaks
        return found >= FEWEST
                && found * 3 >= seen
                && lines.stream()
                        .anyMatch(line ->
                                message(line).isPresent() || logged(line).isPresent());
    }

    /** The lines of a paragraph among others that is a chat, without the tags by which a page colours a log and the escapes of Markdown; empty where it is none. */
    static Optional<List<String>> pasted(List<String> lines) {
        if (lines.size() < FEWEST) return Optional.empty();
        boolean markedUp = lines.getFirst().startsWith("<")
                || lines.getFirst().endsWith("\\")
                || lines.stream().anyMatch(line -> line.contains(" \\<") || line.contains(" &lt;"));
        // a backslash at the end of a line breaks it
        List<String> plain = markedUp
                ? lines.stream()
                        .map(line -> MarkdownInline.plain(line + "\n").strip())
                        .toList()
                : lines;
        return Optional.of(LogLines.plain(plain)).filter(ChatPassages::isPasted);
    }

    /** It begins with a line of IRC, has several messages, and nothing is struck out. */
    private static boolean isPasted(List<String> lines) {
        // a tag around the log leaves an empty line
        String first = lines.stream().dropWhile(String::isEmpty).findFirst().orElse("");
        return (logged(first).isPresent() || EVENT.matcher(head(first)).matches())
                && lines.stream().filter(line -> logged(line).isPresent()).count() >= FEWEST
                && lines.stream().noneMatch(line -> line.contains("~~"));
    }

    static List<Passage> of(String uri, List<String> lines) {
        return within(uri, LogLines.plain(lines), 1, NoteDate.named(uri));
    }

    /**
     * The same for a part of a document.
     *
     * @param first the number of its first line
     * @param day of the messages that name none
     */
    static List<Passage> within(String uri, List<String> lines, int first, Optional<LocalDate> day) {
        ChatPassages reading = new ChatPassages(uri, order(lines));
        reading.day = day;
        // who is called on may not have written yet
        for (String line : lines)
            logged(line)
                    .map(head -> head.group(7))
                    .or(() -> message(line).map(head -> head.group(8)))
                    .ifPresent(name -> reading.names.addAll(Assertion.words(name)));
        for (int i = 0; i < lines.size(); i++) reading.take(lines.get(i), first + i);
        reading.end();
        return reading.passages;
    }

    /** A reader to which the messages are handed one by one, by {@link #said}. */
    static ChatPassages ofMessages(String uri) {
        return new ChatPassages(uri, Order.DAY_FIRST);
    }

    /** The passages of the next message, which stands on line {@code number}. */
    List<Passage> said(RecordedMessage message, int number) {
        passages.clear();
        // exports by thread or by channel jump back in time, and nothing answers a later question
        if (message.time().filter(lastRecorded::isAfter).isPresent()) forgetQuestions();
        lastRecorded = message.time().orElse(lastRecorded);
        day = message.time().map(LocalDateTime::toLocalDate);
        String clock = message.time()
                .map(at -> " " + LocalTime.of(at.getHour(), at.getMinute()))
                .orElse("");
        begin(message.author(), clock, Texts.folded(message.text()), number);
        end();
        return List.copyOf(passages);
    }

    /** The next message is {@link #said} there. */
    void inChannel(String name) {
        if (!name.equals(channel)) forgetQuestions();
        channel = name;
    }

    private void forgetQuestions() {
        asked = "";
        questions.clear();
    }

    private static Optional<Matcher> message(String line) {
        Matcher message = MESSAGE.matcher(head(line));
        return message.matches() ? Optional.of(message) : Optional.empty();
    }

    private static Optional<Matcher> logged(String line) {
        Matcher logged = LOGGED.matcher(head(line));
        return logged.matches()
                        || logged.usePattern(OF_A_RECORDING).matches()
                        || logged.usePattern(BETWEEN_TABS).matches()
                        || logged.usePattern(OF_A_BOT).matches()
                        || logged.usePattern(SAVED).matches()
                        || logged.usePattern(IN_A_MEETING).matches()
                        || logged.usePattern(IN_PIDGIN).matches()
                ? Optional.of(logged)
                : Optional.empty();
    }

    private static String head(String line) {
        return line.length() > LONGEST_HEAD ? line.substring(0, LONGEST_HEAD) : line;
    }

    /** A number beyond 12 tells it; else a clock of twelve hours does, which goes with months first, but where the date is written out as in Britain and India. */
    private static Order order(List<String> lines) {
        boolean twelveHours = false;
        for (String line : lines) {
            Optional<Matcher> message = message(line);
            if (message.isEmpty() || message.get().group(1).length() == 4) continue;
            if (Integer.parseInt(message.get().group(1)) > 12) return Order.DAY_FIRST;
            if (Integer.parseInt(message.get().group(3)) > 12) return Order.MONTH_FIRST;
            twelveHours |= message.get().group(7) != null
                    && message.get().group(7).matches("(?i)[ap]m")
                    && message.get().group(2).equals("/")
                    && !(message.get().group(1).length() == 2
                            && message.get().group(7).matches("[ap]m"));
        }
        return twelveHours ? Order.MONTH_FIRST : Order.DAY_FIRST;
    }

    private void take(String source, int number) {
        Optional<Matcher> logged = logged(source).or(() -> action(source));
        Optional<Matcher> message = logged.isPresent() ? Optional.empty() : message(source);
        if (logged.isPresent()) {
            end();
            Matcher head = logged.get();
            dated(head.group(1), head.group(2), head.group(3));
            datedWithoutAYear(source);
            Matcher relayed = RELAYED.matcher(source).region(head.start(8), source.length());
            boolean forAnother = BRIDGE.matcher(head.group(7)).find() && relayed.lookingAt();
            begin(
                    forAnother ? relayed.group(1) : head.group(7),
                    clock(head.group(4), head.group(5), head.group(6)),
                    " " + source.substring(forAnother ? relayed.end() : head.start(8)),
                    number);
            acts = head.pattern() == ACTION;
        } else if (message.isPresent()) {
            end();
            Matcher head = message.get();
            day = day(head);
            exported = head.group(1).length() < 4;
            begin(
                    head.group(8),
                    clock(head.group(5), head.group(6), head.group(7)),
                    source.substring(head.start(9)),
                    number);
        } else if (changesDay(source)
                || !exported && EVENT.matcher(head(source)).matches()
                || PIDGIN_NOTICE.matcher(head(source)).lookingAt()
                || NOTICE.matcher(head(source)).lookingAt()) {
            end();
        } else if (!text.isEmpty()) {
            text.append('\n').append(source);
        } else if (exported) {
            // the words below a picture
            line = number;
            text.append(source);
        }
    }

    /** Of somebody who writes too: programs put their own notices behind a star as well. */
    private Optional<Matcher> action(String line) {
        Matcher action = ACTION.matcher(head(line));
        return !exported && action.matches() && names.containsAll(Assertion.words(action.group(7)))
                ? Optional.of(action)
                : Optional.empty();
    }

    private void begin(String name, String clock, String said, int number) {
        author = name.strip();
        acts = false;
        names.addAll(Assertion.words(author));
        time = day.map(LocalDate::toString).orElse("") + clock;
        line = number;
        text.append(NOTHING.matcher(said.strip()).matches() ? "" : said);
    }

    private boolean changesDay(String source) {
        Matcher changed = DAY_CHANGED.matcher(head(source));
        if (!changed.matches() && !changed.usePattern(LOGGING).matches()) return false;
        dated(changed.group(3), String.valueOf(MONTHS.indexOf(changed.group(1)) + 1), changed.group(2));
        return true;
    }

    /** A month before that of the day so far is in the next year. */
    private void datedWithoutAYear(String source) {
        Matcher named = MONTH_AND_DAY.matcher(source);
        if (day.isEmpty()
                || !named.lookingAt() && !named.usePattern(DAY_AND_MONTH).lookingAt()) return;
        int month = MONTHS.indexOf(named.group("month")) + 1;
        int year = day.get().getYear() + (month < day.get().getMonthValue() ? 1 : 0);
        dated(String.valueOf(year), String.valueOf(month), named.group("day"));
    }

    /** Takes the day from here on; it stays when there is none. */
    private void dated(@Nullable String year, @Nullable String month, @Nullable String date) {
        if (year == null || month == null || date == null) return;
        try {
            day = Optional.of(LocalDate.of(Integer.parseInt(year), Integer.parseInt(month), Integer.parseInt(date)));
        } catch (DateTimeException e) {
            // no date: the one before it holds on
        }
    }

    private Optional<LocalDate> day(Matcher head) {
        int first = Integer.parseInt(head.group(1));
        int second = Integer.parseInt(head.group(3));
        int third = Integer.parseInt(head.group(4));
        boolean yearFirst = head.group(1).length() == 4;
        int year = yearFirst ? first : third < 100 ? 2000 + third : third;
        int month = yearFirst || order == Order.MONTH_FIRST && !yearFirst ? (yearFirst ? second : first) : second;
        int date = yearFirst ? third : order == Order.MONTH_FIRST ? second : first;
        try {
            return Optional.of(LocalDate.of(year, month, date));
        } catch (DateTimeException e) {
            // no date: the message has its author only
            return Optional.empty();
        }
    }

    private static String clock(String hours, String minutes, @Nullable String half) {
        int hour = Integer.parseInt(hours);
        if (half != null) {
            boolean late = half.matches("(?is)p.*|mittags|nachm\\.|abends") || half.equals("nachts") && hour % 12 > 6;
            hour = hour % 12 + (late ? 12 : 0);
        }
        int minute = Integer.parseInt(minutes);
        return hour > 23 || minute > 59 ? "" : " " + LocalTime.of(hour, minute);
    }

    private void end() {
        String written = REPLYING.matcher(text.toString().strip()).replaceFirst("");
        String said = Asking.apart(written);
        text.setLength(0);
        exported = false;
        // Zoom has the words below the name
        if (said.isEmpty() || NOTHING.matcher(said).matches()) return;
        String whole = author + ": " + said;
        List<String> heading = new ArrayList<>(List.of(author));
        // "Seven years now" says how long what has lasted only below the question
        Matcher addressed = ADDRESSED.matcher(head(said.lines().findFirst().orElse("")));
        String answered = addressed.matches() ? questions.getOrDefault(addressed.group(1), "") : "";
        if (!answered.isEmpty()) heading.add(answered);
        else if (!acts && !asked.isEmpty() && !asker.equals(author)) heading.add(asked);
        // without a day and a clock it is read as prose: its later sentences would lose the author, and a clock would
        // stand before
        // the first
        if (time.indexOf(' ') <= 0) whole = author + ": " + asOneSentence(Texts.folded(said));
        if (day.isPresent()) heading.add(time);
        for (Pieces.Piece piece : Pieces.of(new NoteDate(day, true).resolve(whole), line))
            passages.add(new Passage(uri, piece.line(), Headings.join(heading), piece.text(), Optional.empty()));
        if (acts) return;
        asked = question(written, lastAsked.getOrDefault(author, ""));
        lastAsked.put(author, asked);
        if (!asked.isEmpty()) questions.put(author, asked);
        asker = author;
    }

    /**
     * The last question in {@code said}; empty where it has none. One that only calls on somebody, "tom?", stands for the question before it.
     *
     * @param before that of its author's last message
     */
    private String question(String said, String before) {
        String last = "";
        boolean calls = false;
        for (Matcher question = QUESTION.matcher(said); question.find(); ) {
            String words = question.group(1).strip();
            String earlier = last.isEmpty() && question.start() == 0 ? before : last;
            // in a row of names some may never write
            calls = onlyCalls(words) || calls && words.indexOf(' ') < 0;
            last = calls && !earlier.isEmpty() ? earlier : words;
        }
        return last;
    }

    private boolean onlyCalls(String question) {
        List<String> words = Assertion.words(question);
        List<String> called =
                words.stream().filter(word -> !BESIDE_A_CALL.contains(word)).toList();
        return (words.isEmpty() || !called.isEmpty())
                && called.stream().allMatch(word -> names.contains(word) || CALLING.contains(word));
    }

    /** Without the questions at its end, which would make all of it one; as it is where it only asks. */
    private static String asOneSentence(String said) {
        return Sentences.of(said).reversed().stream()
                .filter(span -> said.charAt(span.to() - 1) != '?')
                .findFirst()
                .map(last -> InnerPoints.joined(said.substring(0, last.to()))
                        .replace("? ", "\uFF1F ")
                        .replace("! ", "\uFF01 "))
                .orElse(said);
    }

    /** Whether a passage under {@code heading} is a message: its time has a clock. */
    static boolean isMessage(String heading) {
        return MESSAGE_TIME.matcher(heading).find();
    }
}
