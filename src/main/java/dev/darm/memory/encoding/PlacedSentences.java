package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.encoding.Sentences.Span;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * A text in JSON, such as the word of an agent, with what each sentence is about written before it. Such a text is one passage, whose headings are taken:
 * they tell its source and time.
 */
public final class PlacedSentences {

    private PlacedSentences() {}

    /** An observation on the thing {@code name}: "Lives in Visby. Plays the harp." becomes "Sol: Lives in Visby. Sol: Plays the harp." */
    static String about(String name, String words) {
        if (words.contains("\n") || words.contains(name + ": ")) return named(name, words);
        return each(
                words,
                (sentence, before) -> !before.isEmpty() && Place.points(sentence) ? sentence : named(name, sentence));
    }

    /** The observation on {@code name} as it was told, of the {@code text} of its passage or of one of its claims. */
    public static String asTold(String name, String text) {
        String label = name + ": ";
        String bare = text.replace(label, "");
        if (about(name, bare).equals(text)) return bare;
        return text.startsWith(label) ? text.substring(label.length()) : text;
    }

    private static String named(String name, String words) {
        return words.toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT)) ? words : name + ": " + words;
    }

    /** {@code text} with its headings of Markdown before the sentences and items below them; code and tables stay as they are. */
    static String underHeadings(String text) {
        if (text.indexOf('#') < 0) return text;
        TreeMap<Integer, String> above = new TreeMap<>();
        StringJoiner placed = new StringJoiner("\n");
        String fence = "";
        boolean open = false;
        for (String line : text.split("\r?\n", -1)) {
            boolean code = !fence.isEmpty();
            fence = BlockMarks.fenceBehind(line, fence);
            Optional<BlockMarks.Heading> heading = code ? Optional.empty() : BlockMarks.heading(line);
            heading.ifPresent(found -> {
                above.tailMap(found.level()).clear();
                above.put(found.level(), found.text());
            });
            boolean prose = !code && fence.isEmpty() && heading.isEmpty() && isProse(line);
            placed.add(
                    prose && !above.isEmpty()
                            ? line(line, new Place(Headings.join(List.copyOf(above.values()))), open)
                            : line);
            // or the next line would be read as its end
            if (heading.isPresent()) placed.add("");
            open = prose && !Assertion.closed(line) && !BlockMarks.keyValue(line);
        }
        return above.isEmpty() ? text : placed.toString();
    }

    private static boolean isProse(String line) {
        return line.codePoints().anyMatch(Character::isLetterOrDigit)
                && !line.stripLeading().startsWith("|")
                && (BlockMarks.indent(line) < MarkdownPassages.INSET || BlockMarks.listMark(line) > 0);
    }

    /** @param open whether the line above ends within a sentence */
    private static String line(String line, Place place, boolean open) {
        int mark = BlockMarks.listMark(line);
        return line.substring(0, mark)
                + each(
                        line.substring(mark),
                        (sentence, before) -> open && mark == 0 && before.isEmpty()
                                ? sentence
                                : place.before(place.complete(sentence, before)));
    }

    /** @param change of a sentence, given the one before it; questions stay as they are */
    private static String each(String text, BinaryOperator<String> change) {
        StringBuilder changed = new StringBuilder();
        String before = "";
        int at = 0;
        for (Span span : Sentences.of(text)) {
            String sentence = text.substring(span.from(), span.to());
            changed.append(text, at, span.from())
                    .append(sentence.endsWith("?") ? sentence : change.apply(sentence, before));
            before = sentence;
            at = span.to();
        }
        return changed.append(text, at, text.length()).toString();
    }
}
