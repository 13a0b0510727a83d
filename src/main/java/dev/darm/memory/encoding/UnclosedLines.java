package dev.darm.memory.encoding;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Sentences that stand one a line and have no full stop, as people write them where the editor shows each break. To Markdown they are one paragraph: run together they
 * would be one claim, and none where the last of them asks. Each gets its full stop.
 */
final class UnclosedLines {

    private static final int LONGEST_LINE = 600;

    /** The marks by which Markdown keeps a break. */
    private static final Pattern BREAK = Pattern.compile("(?i)(?:<br ?/?> *+|  |\\\\)$");

    /** These have a capital only where a sentence begins; "The Hague" has a second one. */
    private static final Pattern OPENING = Pattern.compile(
            "(?:The|This|These|There|We|It|You|They|He|She|Our|My|Your|If|When|Please|Can|Is|Are|Do|Does|What|Who|Where|How|Why|Der|Die|Das|Wir|Es) \\p{Ll}");

    private static final Pattern ASKING = Pattern.compile(
            "\\s++(?:Can|Could|Is|Are|Do|Does|Did|Should|Shall|Would|What|Who|Where|When|How|Why) [\\p{Ll}I][^.?]*+\\?");

    private UnclosedLines() {}

    /** Changes those of {@code lines} from the index {@code from} on, line for line. */
    static void close(List<String> lines, int from) {
        String fence = "";
        int begun = from;
        for (int at = from; at <= lines.size(); at++) {
            boolean code = !fence.isEmpty();
            if (at < lines.size()) fence = BlockMarks.fenceBehind(lines.get(at), fence);
            if (at + 1 < lines.size() && !code && fence.isEmpty()) closeBeforeAQuestion(lines, at);
            if (at < lines.size() && !code && fence.isEmpty() && isText(lines.get(at))) continue;
            // a line of dashes below makes a heading of them
            if (at - begun > 1 && (at == lines.size() || BlockMarks.underline(lines.get(at)) == 0))
                close(lines.subList(begun, at));
            begun = at + 1;
        }
    }

    /** Within an item: the question on the next line would take the statement with it. */
    private static void closeBeforeAQuestion(List<String> lines, int at) {
        String line = lines.get(at);
        String next = lines.get(at + 1);
        if (BlockMarks.listMark(line) == 0
                || line.length() > LONGEST_LINE
                || next.length() > LONGEST_LINE
                || BlockMarks.indent(next) == 0
                || !ASKING.matcher(next).lookingAt()) return;
        String words = Suppositions.words(line);
        if (isOpen(words)
                && Assertion.states(
                        words.substring(Sentences.of(words).getLast().from())))
            lines.set(at, line.stripTrailing() + ".");
    }

    private static boolean isText(String line) {
        return !line.isBlank()
                && line.length() <= LONGEST_LINE
                && BlockMarks.indent(line) == 0
                && BlockMarks.listMark(line) == 0
                && BlockMarks.underline(line) == 0
                && BlockMarks.heading(line).isEmpty()
                && line.indexOf('|') < 0;
    }

    private static void close(List<String> paragraph) {
        List<String> bare = paragraph.stream()
                .map(line -> BREAK.matcher(line).replaceFirst("").stripTrailing())
                .toList();
        List<String> plain =
                bare.stream().map(line -> MarkdownInline.plain(line).strip()).toList();
        // wrapped prose ends with a mark, and most of its lines begin small
        boolean oneALine = isOpen(plain.getLast())
                && plain.stream()
                        .allMatch(
                                line -> isASentence(line) && Sentences.of(line).size() == 1);
        boolean begins = true;
        for (int at = 0; at + 1 < paragraph.size(); at++) {
            String line = plain.get(at);
            String next = plain.get(at + 1);
            boolean broken = BREAK.matcher(paragraph.get(at)).find();
            boolean ends = begins
                    && isOpen(line)
                    && isASentence(line)
                    && (OPENING.matcher(next).lookingAt() || (oneALine || broken) && isASentence(next));
            if (ends) paragraph.set(at, bare.get(at) + ".");
            begins = ends || Assertion.closed(line) || line.endsWith("?");
        }
    }

    /** Whether it ends with a word that could end a sentence. */
    private static boolean isOpen(String line) {
        if (line.isEmpty() || Assertion.closed(line)) return false;
        char last = line.charAt(line.length() - 1);
        String word = line.substring(line.lastIndexOf(' ') + 1).toLowerCase(Locale.ROOT);
        return (Character.isLetterOrDigit(last) || last == '`' || last == ')') && !StopWords.isFunction(word);
    }

    /** Fields are told apart without a mark, and figures alone make no sentence: they may be an address. */
    private static boolean isASentence(String line) {
        if (line.isEmpty() || !Character.isUpperCase(line.charAt(0)) || BlockMarks.keyValue(line)) return false;
        return line.endsWith("?")
                || Assertion.states(line) && Assertion.words(line).stream().anyMatch(Assertion::verb);
    }
}
