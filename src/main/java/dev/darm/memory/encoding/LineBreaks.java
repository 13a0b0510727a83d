package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells a paragraph whose writer began a new line for each thing, as in a shopping list or a log, from prose that was wrapped. A break was meant where the line is open and
 * had room for the next word, and neither side of it reads as the middle of a sentence.
 */
final class LineBreaks {

    /**
     * A line as it was meant, which may have been wrapped.
     *
     * @param at the index of the line on which it begins
     * @param indent in columns
     */
    record MeantLine(int at, int indent, String words) {

        /** Whether it only parts others. */
        boolean isARule() {
            return words.length() > 2 && words.codePoints().noneMatch(Character::isLetterOrDigit);
        }

        private MeantLine with(String more) {
            return new MeantLine(at, indent, words + " " + more);
        }
    }

    private enum Break {
        MEANT,
        /** Behind the end of a sentence or a colon, where prose has breaks too. */
        CLOSED,
        /** Where the next word had no room. */
        FULL,
        WITHIN
    }

    /** In characters: nobody wraps at fewer, and a longer line was not wrapped. */
    private static final int NARROWEST = 45;

    private static final int WIDEST = 160;

    /** A line of so many words with a verb is a sentence. */
    private static final int FEWEST_WORDS = 4;

    /** Small words of German, French and Spanish that tie a line to its neighbour; the English ones are {@link StopWords}. */
    private static final Set<String> TYING = StopWords.words("""
            der die das den dem des ein eine einen einem einer und oder aber mit von zu zum zur im am auf für bei nach aus dass nicht ist sind wird werden
            le la les un une du de et ou avec pour dans sur par que qui au aux ne pas est sont el los las una del y o con para en por al se es
            """);

    private static final Set<String> ARTICLES =
            Set.of("A", "An", "The", "Un", "Una", "Une", "Ein", "Eine", "Der", "Die", "Das", "Le", "La", "El");

    /** No line of a list ends with one of these. */
    private static final Set<String> OPEN = StopWords.words("""
            the a an of to with for than that whether and or nor not is are was were my our your their der die das dass und oder nicht ist sind que et y
            """);

    /** An entry of a log, however it ends. */
    private static final Pattern DATED = Pattern.compile("\\d{4}-\\d\\d-\\d\\d\\b");

    /** A line that begins so narrows the one before. */
    private static final Pattern NARROWS = Pattern.compile(
            "(?:(?i:unless|except|only|provided|au\u00DFer|nur|sofern|sauf|salvo)|if|but|until|wenn|falls|aber) ");

    /** A line on which the truth of the next ones may hang, and of which nothing tells how far it reaches. */
    private static final Pattern GOVERNS = Pattern.compile(
            "(?i)(?:if|when|unless|wenn|falls) [^,]*[^,.:!?]|(?:things|stuff|what|rules) .*\\b(?:not|never|avoid)\\b[^.:!?]*|.*\\b(?:thinks?|thought|believes?|says?|said|claims?|agreed?|doubts?|hopes?|sure|true|false|wrong|myths?)");

    private LineBreaks() {}

    /** The lines of {@code paragraph} as they were meant; none where it is prose. No line may be blank. */
    static List<MeantLine> of(List<String> paragraph) {
        if (paragraph.size() < 2) return List.of();
        List<String> lines = paragraph.stream().map(String::strip).toList();
        if (lines.subList(0, lines.size() - 1).stream()
                .anyMatch(line ->
                        !BlockMarks.keyValue(line) && GOVERNS.matcher(line).matches())) return List.of();
        int width = paragraph.stream()
                .mapToInt(line -> line.stripTrailing().length())
                .max()
                .orElseThrow();
        boolean closed = Assertion.closed(lines.getLast());
        List<MeantLine> meant = new ArrayList<>();
        MeantLine line = new MeantLine(0, BlockMarks.indent(paragraph.getFirst()), lines.getFirst());
        String end = paragraph.getFirst().stripTrailing();
        int apart = 0;
        int together = 0;
        for (int at = 1; at < lines.size(); at++) {
            String next = lines.get(at);
            int indent = BlockMarks.indent(paragraph.get(at));
            MeantLine alone = new MeantLine(at, indent, next);
            // a tick or a cross belongs to the line above
            if (!alone.isARule() && Assertion.words(next).isEmpty()) {
                line = line.with(next);
                continue;
            }
            // one blank is a slip
            if (Math.abs(indent - line.indent()) == 1) indent = line.indent();
            Break kind =
                    alone.isARule() || line.isARule() ? Break.CLOSED : between(line, end, next, indent, width, closed);
            end = paragraph.get(at).stripTrailing();
            if (kind == Break.MEANT) apart++;
            else if (kind != Break.CLOSED) together++;
            if (kind == Break.WITHIN
                    || kind == Break.FULL
                            && (beginsLarge(line.words()) && beginsSmall(next) || Assertion.closed(next))) {
                line = line.with(next);
            } else {
                meant.add(line);
                line = new MeantLine(at, indent, next);
            }
        }
        meant.add(line);
        return (closed ? apart > 1 && apart > 4 * together : apart > together) ? meant : List.of();
    }

    /**
     * @param line all of it so far, of which {@code end} is the last line as it was written
     * @param closed whether the paragraph ends as a sentence does
     */
    private static Break between(MeantLine line, String end, String next, int indent, int width, boolean closed) {
        boolean below = indent > line.indent() && end.length() < NARROWEST;
        if (Assertion.closed(end) || end.endsWith(":")) return Break.CLOSED;
        if (DATED.matcher(line.words()).lookingAt() && DATED.matcher(next).lookingAt()) return Break.MEANT;
        if (end.endsWith("?")) return below || !closed ? Break.MEANT : Break.CLOSED;
        if (",;(/&+=\\-".indexOf(end.charAt(end.length() - 1)) >= 0 || end.lastIndexOf('(') > end.lastIndexOf(')'))
            return Break.WITHIN;
        List<String> words = Texts.words(end);
        if (NARROWS.matcher(next).lookingAt() && !BlockMarks.keyValue(next)) return Break.WITHIN;
        if (below || indent < line.indent() && end.length() < NARROWEST) return Break.MEANT;
        if (words.size() > 1 && OPEN.contains(words.getLast())) return Break.WITHIN;
        String first = Texts.words(next).getFirst();
        boolean small = beginsSmall(next) && !BlockMarks.keyValue(next);
        boolean sentence = line.words().length() > WIDEST || isASentence(line.words());
        if (ties(words.getLast()) && (small || end.length() >= NARROWEST)) return Break.WITHIN;
        if (small && beginsLarge(line.words()) && (closed || ties(first) || sentence)) return Break.WITHIN;
        // verse has a capital on each line
        if (closed && ties(first.toLowerCase(Locale.ROOT)) && !ARTICLES.contains(first)) return Break.WITHIN;
        if (sentence && Sentences.of(next).size() > 1 && !Character.isDigit(next.charAt(0))) return Break.WITHIN;
        boolean full =
                end.length() >= NARROWEST && width <= WIDEST && 10 * (end.length() + 1 + first.length()) > 9 * width;
        return full ? Break.FULL : Break.MEANT;
    }

    private static boolean ties(String word) {
        // "Vitamin A", "Portland, OR"
        return word.equals(word.toLowerCase(Locale.ROOT)) && (StopWords.isFunction(word) || TYING.contains(word));
    }

    /** Whether {@code line} says something by itself, and does not only name a thing or an amount. */
    static boolean isASentence(String line) {
        List<String> words = Assertion.words(line);
        return words.size() >= FEWEST_WORDS
                && !Character.isDigit(line.charAt(0))
                && Assertion.states(line)
                && (Assertion.closed(line)
                        || words.stream().anyMatch(Assertion::verb)
                        || words.size() >= 2 * FEWEST_WORDS);
    }

    private static boolean beginsSmall(String line) {
        return Character.isLowerCase(line.codePointAt(0));
    }

    private static boolean beginsLarge(String line) {
        return Character.isUpperCase(line.codePointAt(0));
    }
}
