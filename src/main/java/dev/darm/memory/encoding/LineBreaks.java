package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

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
    record MeantLine(int at, int indent, String words) {}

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

    private LineBreaks() {}

    /** The lines of {@code paragraph} as they were meant; none where it is prose. No line may be blank. */
    static List<MeantLine> of(List<String> paragraph) {
        if (paragraph.size() < 2) return List.of();
        List<String> lines = paragraph.stream().map(String::strip).toList();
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
            // a rule, or an ornament
            if (Assertion.words(next).isEmpty()) continue;
            int indent = BlockMarks.indent(paragraph.get(at));
            // one blank is a slip
            if (Math.abs(indent - line.indent()) == 1) indent = line.indent();
            Break kind = between(line, end, next, indent, width, closed);
            end = paragraph.get(at).stripTrailing();
            if (kind == Break.MEANT) apart++;
            else if (kind != Break.CLOSED) together++;
            if (kind == Break.WITHIN
                    || kind == Break.FULL
                            && (beginsLarge(line.words()) && beginsSmall(next) || Assertion.closed(next))) {
                line = new MeantLine(line.at(), line.indent(), line.words() + " " + next);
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
        if (end.endsWith("?")) return below ? Break.MEANT : Break.CLOSED;
        if (",;(/&+=\\-".indexOf(end.charAt(end.length() - 1)) >= 0 || end.lastIndexOf('(') > end.lastIndexOf(')'))
            return Break.WITHIN;
        if (below || indent < line.indent() && end.length() < NARROWEST) return Break.MEANT;
        List<String> words = Texts.words(end);
        String first = Texts.words(next).getFirst();
        boolean small = beginsSmall(next) && !BlockMarks.keyValue(next);
        if (ties(words.getLast()) && (small || end.length() >= NARROWEST)) return Break.WITHIN;
        if (small && beginsLarge(line.words()) && (closed || ties(first) || isASentence(line.words())))
            return Break.WITHIN;
        // verse has a capital on each line
        if (closed && ties(first.toLowerCase(Locale.ROOT)) && !ARTICLES.contains(first)) return Break.WITHIN;
        if (isASentence(line.words()) && Sentences.of(next).size() > 1 && !Character.isDigit(next.charAt(0)))
            return Break.WITHIN;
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
