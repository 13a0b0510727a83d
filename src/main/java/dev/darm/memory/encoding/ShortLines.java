package dev.darm.memory.encoding;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Paragraphs of a few words that state nothing, and so would be lost: "Day 1" above a list, "Booking ID" above a number, "Lemonade - Ben", or a name that is all
 * there is below "Treasurer". Each is written as the Markdown that says what it is: a caption, a label or an item.
 */
final class ShortLines {

    /** "**Device**: Futro S740". */
    private static final Pattern BOLD_FIELD = Pattern.compile("\\*\\*\\p{L}[^*:]{1,40}(?:\\*\\*:|:\\*\\*) ++\\S");

    /** "70cm - AB1CD - 439.100 MHz", "Printer - 10.0.0.7": nothing below it repeats the value. */
    private static final Pattern WITH_A_VALUE = Pattern.compile(
            "[^?]{2,80} [-\u2013\u2014] (?:\\d[\\d.,]*+ ?(?:[kMG]Hz|[MGT]B|k?W|V|kg)|\\d{1,3}(?:\\.\\d{1,3}){3})");

    private static final int MOST_WORDS = 8;
    private static final int MOST_WORDS_OF_A_NAME = 4;

    /** Links, pictures, tags and fields are there for programs. */
    private static final Pattern MARKUP = Pattern.compile("[\\[\\]<>{}|#=]|::");

    private static final Pattern LINK_BEHIND_WORDS = Pattern.compile("(?<=[^\\])] )\\[([^]]{1,80})]\\([^)]{1,300}\\)");
    private static final Pattern NUMBERED = Pattern.compile("\\d{1,2}\\\\?[.)] +");
    private static final Pattern FACT =
            Pattern.compile("\\S [-\u2013\u2014] \\S|\\S@\\S|\\p{Sc} ?\\d|\\d ?\\p{Sc}|\\p{L} \\d");

    /** Somebody and an office: "Nora Quill, Treasurer". */
    private static final Pattern HOLDER = Pattern.compile(
            "(?:\\p{Lu}[\\p{L}.'-]{0,30} ){1,3}\\p{Lu}[\\p{L}'-]{1,30}, \\p{Lu}\\p{Ll}[\\p{L} -]{2,40}");

    /** The result of a motion, in too few words to be read as a sentence. */
    private static final Pattern VOTE = Pattern.compile(
            "(?i)[*_]{0,2}(?:motion|proposal|amendment|resolution|vote|antrag) (?:passes|passed|carries|carried|fails|failed|approved|adopted|rejected|defeated|withdrawn|tabled|angenommen|abgelehnt)[.!*_\\s]{0,5}");

    /** It may head the next entry of a diary, unless a date is asked for. */
    private static final Pattern DAY = Pattern.compile("\\d{1,4}[-./]\\d\\d?[-./]\\d{2,4}\\s*");

    private static final Pattern OF_A_DAY = Pattern.compile("(?i)dat(?:e|um)|due|deadline|born|until|expir");
    private static final Pattern TERM = Pattern.compile("\\*\\*[^*:]{0,50}[\\p{L}\\p{N})]\\*\\*\\s*");
    private static final Pattern DEFINITION = Pattern.compile("[\\p{Lu}\\d][^|:]*+$");
    private static final Pattern TIME = Pattern.compile("\\d:\\d\\d");

    /** A name and what it is: "`red` - opens the cellar". */
    private static final Pattern ENTRY = Pattern.compile(
            "(?:`[^`]{1,80}`|\\*\\*[^*]{1,80}\\*\\*|\\[\\[[^]]{1,80}]]|\\[[^]]{1,80}]\\([^)]{1,300}\\)"
                    + "|\\p{Lu}\\p{Ll}{1,30}(?: \\p{Lu}\\p{Ll}{1,30}){1,2}|[\\p{L}\\p{N}/.][^\\s|]{0,40}) [-\u2013\u2014] \\S");

    private static final Pattern DASH = Pattern.compile("[\\p{L}*] [-\u2013\u2014]");

    /** Words with which no sentence ends: the list below goes on with it. */
    private static final Pattern UNFINISHED =
            Pattern.compile("of|are|include|includes|including|comprises|requires|namely|aus|sind|umfasst");

    private static final Pattern RELEASE = Pattern.compile(
            "(?:[Vv]ersion )?\\[?v?\\d{1,4}\\.\\d{1,3}\\.\\d{1,3}(?:-[\\w.]{1,20})?]? (?:[-\u2013\u2014/] |\\()(?<day>\\d{4}-\\d\\d-\\d\\d)\\)?");

    private final List<String> lines;

    private ShortLines(List<String> lines) {
        this.lines = lines;
    }

    /** Changes those of {@code lines} from the index {@code from} on. */
    static void mark(List<String> lines, int from) {
        ShortLines all = new ShortLines(List.copyOf(lines));
        String fence = "";
        int before = -1;
        boolean labelled = false;
        for (int at = from; at < lines.size(); at++) {
            String line = lines.get(at);
            if (line.isBlank()) continue;
            boolean code = !fence.isEmpty();
            fence = BlockMarks.fenceBehind(line, fence);
            Optional<String> ended = code || !fence.isEmpty() ? Optional.empty() : all.withItsEnd(at);
            if (ended.isPresent()) lines.set(at, ended.get());
            else if (!code && fence.isEmpty() && all.isAlone(at)) {
                // a label holds for all the people below it
                labelled = before >= 0
                        && (lines.get(before).stripTrailing().endsWith(":")
                                || labelled && LeadIns.isPerson(lines.get(before)));
                lines.set(at, all.marked(at, before, labelled));
            } else if (!code && all.isTerm(at)) lines.set(at, line.stripTrailing() + ":");
            else if (!code)
                for (int entry = at, end = all.endOfEntries(at); entry < end; entry++)
                    lines.set(entry, "- " + InnerPoints.joined(lines.get(entry)));
            before = at;
        }
    }

    /** The line with a colon where it stays open before code or a list, and with a full stop where a colon leads in no more than a picture; else empty. */
    private Optional<String> withItsEnd(int at) {
        String line = lines.get(at).stripTrailing();
        int next = BlockMarks.behindBlank(lines, at + 1);
        if (endsWithAPicture(at, next)) return Optional.of(line.substring(0, line.lastIndexOf(": ![")) + ".");
        if (next == lines.size() || line.length() < 3 || headingLevel(at) > 0) return Optional.empty();
        if (BlockMarks.fence(lines.get(next)).isPresent() && staysOpen(line)) return Optional.of(line + ":");
        String before = line.substring(0, line.length() - 1).stripTrailing();
        boolean dash =
                DASH.matcher(line).region(line.length() - 3, line.length()).matches();
        if (BlockMarks.listMark(line) == 0 && BlockMarks.listMark(lines.get(next)) > 0) {
            if (dash) return Optional.of(before + ":");
            if (UNFINISHED.matcher(line.substring(line.lastIndexOf(' ') + 1)).matches() && line.indexOf(' ') > 0)
                return Optional.of(line + ":");
        }
        boolean step = line.endsWith(":") && BlockMarks.listMark(line) > 0 && !Assertion.isPhrase(before);
        return step
                        && lines.get(next).strip().startsWith("![")
                        && MarkdownInline.plain(lines.get(next)).isBlank()
                ? Optional.of(before + ".")
                : Optional.empty();
    }

    /** Whether the colon of a line leads in a picture that says nothing, and no block on the line {@code next}. */
    private boolean endsWithAPicture(int at, int next) {
        String line = lines.get(at);
        int colon = line.lastIndexOf(": ![");
        if (colon < 0 || !MarkdownInline.plain(line.substring(colon + 1)).isBlank()) return false;
        boolean leads = next < lines.size()
                && (BlockMarks.fence(lines.get(next)).isPresent()
                        || BlockMarks.listMark(lines.get(next)) > 0
                                && (BlockMarks.listMark(line) == 0
                                        || BlockMarks.indent(lines.get(next)) > BlockMarks.indent(line)));
        String words = MarkdownInline.plain(line.substring(BlockMarks.listMark(line), colon));
        // "The code is:" says nothing without its picture
        return !leads && Assertion.states(words + ".") && !Assertion.verb(words.substring(words.lastIndexOf(' ') + 1));
    }

    /** Whether words end without a mark, as "Test the connection" does above its command. */
    private static boolean staysOpen(String line) {
        String words =
                MarkdownInline.plain(line.substring(BlockMarks.listMark(line))).strip();
        if (words.isEmpty()
                || line.indexOf('|') >= 0
                || line.contains("![")
                || line.strip().startsWith("<")) return false;
        char last = words.charAt(words.length() - 1);
        return (Character.isLetterOrDigit(last) || last == '`' || last == ')') && !Assertion.closed(words);
    }

    private boolean beginsAParagraph(int at) {
        return at == 0 || lines.get(at - 1).isBlank() || headingLevel(at - 1) > 0;
    }

    /** The index behind a paragraph from {@code at} on of which each line is an entry; {@code at} where it is none. */
    private int endOfEntries(int at) {
        if (!beginsAParagraph(at)) return at;
        int end = at;
        while (end < lines.size() && ENTRY.matcher(lines.get(end)).lookingAt()) end++;
        return end > at + 1 && (end == lines.size() || lines.get(end).isBlank() || headingLevel(end) > 0) ? end : at;
    }

    private boolean isAlone(int at) {
        return BlockMarks.indent(lines.get(at)) == 0
                && beginsAParagraph(at)
                && (at + 1 == lines.size() || lines.get(at + 1).isBlank() || headingLevel(at + 1) > 0);
    }

    /**
     * @param before the index of the last line above with text; -1 where there is none
     * @param labelled whether that is a label by now
     */
    private String marked(int at, int before, boolean labelled) {
        String line = lines.get(at);
        int next = BlockMarks.behindBlank(lines, at + 1);
        String below = next < lines.size() ? lines.get(next) : "";
        Matcher number = NUMBERED.matcher(line);
        boolean numbered = number.lookingAt();
        String rest = numbered ? line.substring(number.end()) : line;
        if (rest.length() > MOST_WORDS * 20
                || MARKUP.matcher(LINK_BEHIND_WORDS.matcher(rest).replaceAll("$1"))
                        .find()
                || BlockMarks.listMark(rest) > 0) return line;
        String text = MarkdownInline.plain(rest).strip();
        int words = Assertion.words(text).size();
        if (!numbered && !labelled && isOnlyVote(at)) return "Result: " + text;
        if (words == 0 || words > MOST_WORDS || text.endsWith("?") || Assertion.states(text) || Place.decides(text))
            return line;
        if (text.endsWith(":"))
            return numbered && BlockMarks.listMark(line) == 0 || !numbered && isOnlyValue(next) ? text : line;
        boolean name =
                words <= MOST_WORDS_OF_A_NAME && Character.isUpperCase(text.charAt(0)) && !Assertion.closed(text);
        if (name && below.startsWith("- ") && !BlockMarks.rule(below)) return "**" + text + "**";
        if (numbered || Assertion.closed(text)) return line;
        if (name
                && !Assertion.digit(text)
                && isFigures(next)
                && (!DAY.matcher(below).matches() || OF_A_DAY.matcher(text).find())) return text + ":";
        boolean sole = before >= 0
                && headingLevel(before) > 1
                && (below.isEmpty() || headingLevel(next) > 0 && headingLevel(next) <= headingLevel(before));

        boolean beside = BlockMarks.listMark(below) > 0
                || below.indexOf('|') >= 0
                || before >= 0 && BlockMarks.listMark(lines.get(before)) > 0;
        return (sole || FACT.matcher(text).find() || isAmongHolders(at, before, next)) && !labelled && !beside
                ? "- " + line
                : line;
    }

    /** One alone may be a signature. */
    private boolean isAmongHolders(int at, int before, int next) {
        return isHolder(at) && (isHolder(before) || isHolder(next));
    }

    private boolean isHolder(int at) {
        return at >= 0
                && at < lines.size()
                && HOLDER.matcher(lines.get(at).strip()).matches();
    }

    /** Of several below one heading none would say on what it was. */
    private boolean isOnlyVote(int at) {
        if (!isVote(at)) return false;
        for (int step : new int[] {-1, 1})
            for (int other = at + step; other >= 0 && other < lines.size() && headingLevel(other) == 0; other += step)
                if (isVote(other)) return false;
        return true;
    }

    private boolean isVote(int at) {
        return VOTE.matcher(lines.get(at)).matches();
    }

    /** Whether it is no label itself, and not the first of several, which alone would pass for all. */
    private boolean isOnlyValue(int at) {
        if (!isValue(at) || TERM.matcher(lines.get(at)).matches()) return false;
        int next = BlockMarks.behindBlank(lines, at + 1);
        return !isValue(next) || TERM.matcher(lines.get(next)).matches();
    }

    private boolean isValue(int at) {
        return at < lines.size()
                && isAlone(at)
                && !MARKUP.matcher(lines.get(at)).find()
                && BlockMarks.listMark(lines.get(at)) == 0
                && LeadIns.isValue(MarkdownInline.plain(lines.get(at)));
    }

    /** Whether a paragraph or an item begins with a term in bold print on a line of its own, and goes on with what that is. */
    private boolean isTerm(int at) {
        int mark = BlockMarks.listMark(lines.get(at));
        return (mark > 0 || beginsAParagraph(at))
                && at + 1 < lines.size()
                && TERM.matcher(lines.get(at).substring(mark)).matches()
                && DEFINITION
                        .matcher(mark > 0 ? lines.get(at + 1).stripLeading() : lines.get(at + 1))
                        .lookingAt()
                && BlockMarks.listMark(lines.get(at + 1)) == 0;
    }

    /** Whether a paragraph is one line of figures with a few words, none of them a verb. */
    private boolean isFigures(int at) {
        if (!isValue(at)) return false;
        List<String> words = Assertion.words(MarkdownInline.plain(lines.get(at)));
        return words.size() <= MOST_WORDS
                && words.stream().noneMatch(Assertion::verb)
                && words.stream().filter(Assertion::digit).count() * 2 > words.size();
    }

    private int headingLevel(int at) {
        return BlockMarks.heading(lines.get(at)).map(BlockMarks.Heading::level).orElse(0);
    }

    /** Whether the heading at {@code at} has nothing below it, and is a fact in large letters: "Kitchen 12 to 8.30 pm". */
    static boolean isOnlyLarge(List<String> lines, int at, BlockMarks.Heading heading) {
        int next = BlockMarks.behindBlank(lines, at + 1);
        boolean empty = next == lines.size()
                || BlockMarks.heading(lines.get(next))
                        .filter(other -> other.level() <= heading.level())
                        .isPresent();
        String text = heading.text();
        if (empty && heading.level() > 1 && BOLD_FIELD.matcher(text).lookingAt()) return true;
        boolean figure = Assertion.digit(text)
                && (Character.isLetter(text.charAt(0)) || TIME.matcher(text).find());
        return empty
                && (heading.level() > 1 || at > 0 && next == lines.size())
                && (figure
                        || BlockMarks.keyValue(text) && text.contains(", ")
                        || Assertion.words(text).size() > MOST_WORDS)
                && Assertion.states(text);
    }

    /** The words that a heading says itself, besides heading others: "Dogs are not allowed in the workshop.", a thing with its value, or the day of a version in a changelog. */
    static Optional<String> saidBy(BlockMarks.Heading heading) {
        String text = MarkdownInline.plain(heading.text());
        Matcher release = RELEASE.matcher(text);
        if (release.matches()) return Optional.of("Version released: " + release.group("day"));
        // a task of Org that has notes below it
        boolean task = text.startsWith("To do: ") && Assertion.words(text).size() > 3;
        boolean sentence = heading.text().endsWith(".")
                && !text.endsWith("..")
                && Assertion.words(text).stream().skip(1).anyMatch(Assertion::verb)
                && Assertion.states(text);
        return Optional.of(text)
                .filter(_ -> task || sentence || WITH_A_VALUE.matcher(text).matches());
    }

    /** Whether the dashes at {@code at} are meant as a rule, though they make a heading of the line above in CommonMark: they are much shorter, and that is a sentence. */
    static boolean isARuleBehindASentence(List<String> lines, int at) {
        String above = lines.get(at - 1).strip();
        return BlockMarks.rule(lines.get(at))
                && 2 * lines.get(at).strip().length() < above.length()
                && above.endsWith(".")
                && Assertion.states(above);
    }
}
