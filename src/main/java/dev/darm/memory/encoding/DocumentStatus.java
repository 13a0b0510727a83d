package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The word by which a document says at its top that it does not hold: "Status: Superseded by ADR-9". It is put behind the outermost heading of all passages, for each of
 * their sentences still reads like a fact. In English.
 */
public final class DocumentStatus {

    /** So many lines are the top. */
    private static final int TOP = 40;

    private static final int LONGEST_LINE = 300;
    private static final int LONGEST_SECTION = 10;

    private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?(?:-->|\\z)");

    private static final Pattern STATUS = Pattern.compile("(?i)(?:#{2,6} |:)?status(?:: *+[\"']?(?<value>.*))?");

    /** The second spelling is that of adr-tools. */
    private static final Pattern ENDED = Pattern.compile(
            "(?i)[^\\p{L}\\d]{0,4}(?<word>super[sc]eded|obsolete|deprecated|rejected|withdrawn)(?:[\"'.]?\\s*+$| (?:by|on|in favou?r|as of|since)\\b| [-\u2013\u2014(\\d]|,)(?!(?<=by):? *+(?:n/a|none)\\b|.*\\b(?:part|accepted|xxx))");

    /** As adr-tools add it below the status that there was. */
    private static final Pattern SUCCESSOR = Pattern.compile("(?i)super[sc]eded by .*(?:\\d|]\\()");

    /** An application that was rejected took place all the same, and an obsolete printer still stands somewhere; only what a proposal says depends on what became of it. */
    private static final Pattern OF_A_PROPOSAL = Pattern.compile(
            "(?i)[#=\\s]*+(?:\\d[\\d.]*+ )?(?:decision(?: outcome)?|proposal|specification|motivation|rationale)[=\\s]*+");

    private static final Pattern MARK =
            Pattern.compile("\\(marked (superseded|obsolete|deprecated|rejected|withdrawn)\\)$");

    private DocumentStatus() {}

    /** That of the document of a claim below {@code heading}, such as "superseded"; empty where it holds. */
    public static Optional<String> in(String heading) {
        Matcher mark = MARK.matcher(Headings.outermost(heading));
        return mark.find() ? Optional.of(mark.group(1)) : Optional.empty();
    }

    /** {@code passages} with the status that the {@code lines} of their document state. */
    static List<Passage> marked(List<Passage> passages, List<String> lines) {
        return of(lines)
                .map(word ->
                        passages.stream().map(passage -> marked(passage, word)).toList())
                .orElse(passages);
    }

    private static Passage marked(Passage passage, String word) {
        if (ChatPassages.isMessage(passage.heading()) || in(passage.heading()).isPresent()) return passage;
        List<String> headings = new ArrayList<>(Headings.split(passage.heading()));
        headings.set(0, (headings.getFirst() + " (marked " + word + ")").strip());
        return new Passage(
                passage.uri(), passage.firstLine(), Headings.join(headings), passage.text(), passage.triple());
    }

    /** Where there are several, each is that of an item, and none that of the document. */
    private static Optional<String> of(List<String> lines) {
        int at = nextStatus(lines, 0, Math.min(TOP, lines.size()));
        if (at < 0 || nextStatus(lines, at + 1, lines.size()) >= 0 || isOfAPart(lines, at)) return Optional.empty();
        return values(lines, at).stream()
                .map(ENDED::matcher)
                .filter(Matcher::lookingAt)
                .map(ended -> ended.group("word").toLowerCase(Locale.ROOT).replace("superc", "supers"))
                .filter(word -> word.equals("superseded") || lines.stream().anyMatch(OF_A_PROPOSAL.asMatchPredicate()))
                .findFirst();
    }

    private static int nextStatus(List<String> lines, int from, int to) {
        for (int at = from; at < to; at++)
            if (STATUS.matcher(words(lines.get(at))).matches()) return at;
        return -1;
    }

    /** Whether a second heading, a sentence or code stands above it. */
    private static boolean isOfAPart(List<String> lines, int at) {
        if (BlockMarks.indent(lines.get(at)) > 1) return true;
        List<String> above = lines.subList(0, at);
        return above.stream()
                                .filter(line -> BlockMarks.heading(line).isPresent())
                                .count()
                        > 1
                || above.stream()
                        .map(DocumentStatus::words)
                        .anyMatch(line -> BlockMarks.fence(line).isPresent()
                                || Assertion.closed(line) && !BlockMarks.keyValue(line) && !line.startsWith("#"));
    }

    /** The words behind its colon, or the first line of its section and those that name a successor. */
    private static List<String> values(List<String> lines, int at) {
        Matcher status = STATUS.matcher(words(lines.get(at)));
        if (status.matches()
                && status.group("value") != null
                && !status.group("value").isEmpty()) return List.of(status.group("value"));
        String below = lines.subList(at + 1, Math.min(lines.size(), at + LONGEST_SECTION)).stream()
                .takeWhile(line -> BlockMarks.heading(line).isEmpty())
                .collect(Collectors.joining("\n"));
        List<String> section = COMMENT.matcher(below)
                .replaceAll("")
                .lines()
                .map(DocumentStatus::words)
                .filter(line -> !line.isEmpty() && BlockMarks.underline(line) == 0)
                .toList();
        return Stream.concat(
                        section.stream().limit(1),
                        section.stream().filter(line -> SUCCESSOR.matcher(line).lookingAt()))
                .toList();
    }

    /** None of a choice that is not ticked. */
    private static String words(String line) {
        return line.length() > LONGEST_LINE || line.contains("[ ]")
                ? ""
                : line.substring(BlockMarks.listMark(line)).replace("*", "").strip();
    }
}
