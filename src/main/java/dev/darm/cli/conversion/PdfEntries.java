package dev.darm.cli.conversion;

import dev.darm.cli.conversion.PdfLine.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Printed lines that are whole without being sentences: a dish and its price, a day and its hours, a label and its value.  */
final class PdfEntries {

    private static final String PRICE = "\\p{Sc} ?\\d[\\d.,]*|\\d[.,]\\d\\d ?\\p{Sc}";
    private static final String TIME = "\\d ?(?:[ap]\\.?m\\b\\.?|Uhr\\b)|\\b\\d\\d?:\\d\\d\\b";
    private static final Pattern A_PRICE = Pattern.compile(PRICE);

    /** A sentence that a line's end happens to part behind its value: "after 10 pm". */
    private static final Pattern IN_A_SENTENCE = Pattern.compile(
            "\\b(?:at|after|before|until|till|from|by|to|of|for|than|and|or|is|are|be|pays?|costs?|um|ab|bis|von|nach|vor) \\S+(?: (?:[ap]\\.?m\\.?|Uhr|\\p{Sc}))?$");

    private static final Pattern LAST_VALUE =
            Pattern.compile("(?:" + PRICE + "|" + TIME + ")(?<!,)(?: \\([^)]{1,20}\\))?$");
    private static final Pattern LABEL = Pattern.compile("\\p{Lu}[\\p{L}.%()/-]*(?: [\\p{L}\\d.%()/-]+){0,3}(?: ?:)?");
    private static final Pattern PAIR = Pattern.compile("(\\p{Lu}[\\p{L}.-]*(?: [\\p{L}.-]+){0,2}) ?: \\S.{0,60}");
    private static final Pattern FEW_WORDS = Pattern.compile("\\p{L}+(?: \\p{L}+){0,2}");
    private static final int LONGEST_VALUE = 6;
    private static final int LONGEST_ENTRY = 12;

    private PdfEntries() {}

    /** Whether it has a price, or is a label with its value: however large, that is no heading. */
    static boolean hasValue(PdfLine line) {
        return A_PRICE.matcher(line.text()).find() || !pairs(line).isEmpty();
    }

    /** Whether {@code line} begins another entry than the one that {@code before} belongs to. */
    static boolean begins(PdfLine line, PdfLine before) {
        int first = line.text().codePointAt(0);
        if (!Character.isUpperCase(first) && !Character.isDigit(first)) return false;
        // two or three words alone would be no claim
        if (FEW_WORDS.matcher(line.text()).matches()
                && !line.bold()
                && !A_PRICE.matcher(before.text()).find()) return false;
        return LAST_VALUE.matcher(before.text()).find()
                        && before.words() <= LONGEST_ENTRY
                        && !IN_A_SENTENCE.matcher(before.text()).find()
                || !pairs(before).isEmpty()
                || PAIR.matcher(line.text()).matches()
                        && (PAIR.matcher(before.text()).matches() || before.words() <= LONGEST_VALUE)
                || line.bold() && !before.bold() && A_PRICE.matcher(line.text()).find();
    }

    /** The labels of {@code line}, each with the value in the cell behind it, as {@code label: value}; empty where its cells are anything else. */
    static List<String> pairs(PdfLine line) {
        List<Cell> cells = line.cells();
        List<String> pairs = new ArrayList<>();
        for (int at = 0; at < cells.size() && cells.size() > 1; at++) {
            String label = cells.get(at).text();
            if (PAIR.matcher(label).matches()) {
                pairs.add(label);
                continue;
            }
            if (++at == cells.size() || !LABEL.matcher(label).matches()) return List.of();
            String value = cells.get(at).text();
            boolean fits = label.endsWith(":")
                    || value.matches(".*\\d.*") && cells.get(at).words().size() <= LONGEST_VALUE;
            if (!fits || value.endsWith(":") || PAIR.matcher(value).matches()) return List.of();
            pairs.add(label.replaceFirst(" ?:$", "") + ": " + value);
        }
        return pairs;
    }
}
