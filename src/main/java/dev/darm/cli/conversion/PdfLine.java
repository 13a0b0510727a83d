package dev.darm.cli.conversion;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A line of a page as it is printed. Places and sizes are in points, y from the top.
 *
 * @param page from 1
 * @param depth how far down its page the line stands, 0 to 1
 * @param fixed whether all its characters are of one width, as those of code
 * @param cells the line, cut at gaps that are wider than those between words
 */
record PdfLine(
        int page,
        double depth,
        double y,
        double left,
        double right,
        double size,
        boolean bold,
        boolean fixed,
        List<Cell> cells) {

    /** A word, from where it begins to where it ends. */
    record Word(double left, double right, String text) {}

    /** Words that stand together, at least one. */
    record Cell(List<Word> words) {

        double left() {
            return words.getFirst().left();
        }

        double right() {
            return words.getLast().right();
        }

        String text() {
            return words.stream().map(Word::text).collect(Collectors.joining(" "));
        }
    }

    String text() {
        return cells.size() == 1
                ? cells.getFirst().text()
                : String.join(" ", cells.stream().map(Cell::text).toList());
    }
}
