package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Headings in plain text that have their marks on the left only, as AsciiDoc and Typst write them: {@code == Fees}. */
final class OneSidedHeadings {

    /** The words may have a number before them. */
    private static final Pattern HEADING =
            Pattern.compile("(={1,6}) ++((?:[\\d\u00A7][\\d. ]{0,10}+)?\\p{Lu}[^=]{0,100}?)\\s*+$");

    private static final int DEEPEST = 6;

    private OneSidedHeadings() {}

    /** {@code lines} with such headings in the marks of a wiki, as many as they are. A single mark also begins the result of a sum, so it counts only in a text that has two headings with more. */
    static List<String> headed(List<String> lines) {
        int[] found = IntStream.range(0, lines.size())
                .filter(at -> lines.get(at).startsWith("=") && isHeading(lines.get(at)))
                .toArray();
        if (IntStream.of(found).filter(at -> lines.get(at).startsWith("==")).count() < 2) return lines;
        List<String> marked = new ArrayList<>(lines);
        for (int at : found)
            marked.set(at, HEADING.matcher(lines.get(at)).replaceFirst(heading -> {
                String marks = "=".repeat(Math.min(DEEPEST, heading.group(1).length() + 1));
                return marks + " $2 " + marks;
            }));
        return marked;
    }

    private static boolean isHeading(String line) {
        Matcher heading = HEADING.matcher(line);
        return heading.matches()
                // "= 120 Euro"
                && (line.startsWith("==") || Character.isLetter(heading.group(2).charAt(0)))
                && !Assertion.states(heading.group(2));
    }
}
