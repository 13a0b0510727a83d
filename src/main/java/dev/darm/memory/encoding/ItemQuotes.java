package dev.darm.memory.encoding;

import java.util.BitSet;
import java.util.List;

/**
 * The quotes within items of a Markdown list that must keep their indentation: those that are as far in as code is elsewhere, and those behind which the item
 * goes on so far in. At the margin they would end the list, and the rest of the item would be taken for code.
 */
final class ItemQuotes {

    private ItemQuotes() {}

    /** The indexes of their lines. */
    static BitSet of(List<String> lines) {
        BitSet quotes = new BitSet();
        // where the text of the latest item begins; 0 outside of a list
        int inset = 0;
        int at = 0;
        while (at < lines.size()) {
            int first = at;
            while (at < lines.size() && isQuotedWithin(lines.get(at), inset)) at++;
            if (at > first) {
                int next = BlockMarks.behindBlank(lines, at);
                if (isFarIn(lines.get(first)) || next < lines.size() && isFarIn(lines.get(next))) quotes.set(first, at);
                continue;
            }
            String line = lines.get(at++);
            if (BlockMarks.listMark(line) > 0) inset = BlockMarks.listMark(line);
            else if (!line.isBlank() && BlockMarks.indent(line) == 0) inset = 0;
        }
        return quotes;
    }

    /** {@code line} of such a quote without its marks. */
    static String unquoted(String line) {
        String text = line.stripLeading();
        return line.substring(0, line.length() - text.length()) + BlockMarks.unquoted(text);
    }

    /** Still further in, the mark is a prompt in code. */
    private static boolean isQuotedWithin(String line, int inset) {
        int indent = BlockMarks.indent(line);
        return inset > 0
                && indent > 1
                && indent < inset + MarkdownPassages.INSET
                && line.stripLeading().startsWith(">");
    }

    private static boolean isFarIn(String line) {
        return BlockMarks.indent(line) >= MarkdownPassages.INSET;
    }
}
