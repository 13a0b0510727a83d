package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A chat that was archived as Markdown: each message below a bold name and its time of day, and the days as headings. Without its marks it is a {@link CopiedChat}, which
 * tells it from a timetable. A bare time is that of a {@link Transcript}. A file that has anything else is read as any other, for that would pass for the words of who spoke last.
 */
final class MarkdownChat {

    private static final int LONGEST_HEAD = 300;

    /** Of so many lines one is a head at least. */
    private static final int LINES_A_HEAD = 15;

    /** An arrow stands before a reply in a thread. */
    private static final Pattern BOLD = Pattern.compile("(?:\u21B3 )?\\*\\*");

    private static final Pattern HEAD = Pattern.compile(BOLD + "(?<name>[^*:\\[]{1,50})\\*\\*(?<rest>.*)");

    private static final Pattern TIME = Pattern.compile(
            "[\\s,(\\[\u2013\u2014\u00B7-]*+(?<day>\\d{4}-\\d\\d-\\d\\d )?(?<clock>\\d{1,2}:\\d\\d)(?::\\d\\d)?(?<half> ?[AaPp][Mm])?(?<zone> (?:UTC|GMT|[A-Z]{1,3}T))?[)\\]:\\s]*+");

    /** The beginning of a table, a task, a mark of a merge, or the line below a heading. */
    private static final Pattern NO_TALK = Pattern.compile(" *+(?:\\||[-*+] \\[[ xX]]|<{7}|={3})");

    private static final Pattern BESIDE_A_DATE =
            Pattern.compile("(?i)\\W*+(?:(?:mon|tue|wed|thu|fri|sat|sun)\\p{L}{0,6}+)?\\W*+");
    private static final Pattern CHANNEL = Pattern.compile("#[\\w-]++");

    private final List<String> plain = new ArrayList<>();
    private String day = "";
    private int heads;

    /** Whether the last message is over, so that words would be nobody's. */
    private boolean ended;

    private MarkdownChat() {}

    /** The passages of {@code markdown}; empty where it is no such chat. */
    static Optional<List<Passage>> read(String uri, List<String> markdown) {
        long bold = markdown.stream().filter(line -> line.startsWith("**")).count();
        if (bold == 0 || bold * LINES_A_HEAD < markdown.size()) return Optional.empty();
        MarkdownChat chat = new MarkdownChat();
        String fence = "";
        for (String line : MarkdownLines.uncommented(markdown)) {
            boolean code = !fence.isEmpty();
            fence = BlockMarks.fenceBehind(line, fence);
            Optional<String> read = code || !fence.isEmpty() ? Optional.of(line) : chat.plain(line);
            if (read.isEmpty()) return Optional.empty();
            chat.plain.add(read.get());
        }
        return CopiedChat.read(uri, chat.plain);
    }

    /** Empty for a line that no chat has. */
    private Optional<String> plain(String line) {
        // a quotation is not its author's word
        if (line.isBlank() || line.startsWith(">") && heads > 0) return Optional.of("");
        if (BOLD.matcher(line).lookingAt()) return head(line);
        Optional<BlockMarks.Heading> heading = BlockMarks.heading(line);
        if (heading.isPresent())
            return heading(MarkdownInline.plain(heading.get().text()));
        if (BlockMarks.rule(line)) {
            ended = true;
            // right below words it makes them a heading
            return Optional.of("").filter(_ -> heads > 0 && plain.getLast().isEmpty());
        }
        return heads == 0 || ended || NO_TALK.matcher(line).lookingAt()
                ? Optional.empty()
                : Optional.of(MarkdownInline.plain(line));
    }

    /** As Discord has it, and with its day: the replies of a thread stand before earlier messages. */
    private Optional<String> head(String line) {
        Matcher bold = HEAD.matcher(line.length() <= LONGEST_HEAD ? line : "");
        if (!bold.matches()) return Optional.empty();
        Matcher time = TIME.matcher(MarkdownInline.plain(bold.group("rest")));
        if (!time.matches()) return Optional.empty();
        String own = Optional.ofNullable(time.group("day")).orElse("");
        String half = Optional.ofNullable(time.group("half")).orElse("");
        if (own.isEmpty() && half.isEmpty() && time.group("zone") == null) return Optional.empty();
        heads++;
        ended = false;
        return Optional.of(
                bold.group("name").strip() + " \u2014 " + (own.isEmpty() ? day : own) + time.group("clock") + half);
    }

    /** Only a day or the name of a channel: any other title would be lost. */
    private Optional<String> heading(String title) {
        ended = true;
        if (CHANNEL.matcher(title).matches()) return Optional.of("");
        Optional<NamedDate> named = NamedDate.in(title).stream()
                .filter(date -> date.year() > 0 && date.day() > 0)
                .findFirst()
                .filter(_ -> BESIDE_A_DATE
                        .matcher(NamedDate.replaced(title, _ -> ""))
                        .matches());
        named.ifPresent(date -> day = String.format(
                Locale.ROOT, "%d-%02d-%02d ", date.year(), date.month().getValue(), date.day()));
        return named.map(_ -> "");
    }
}
