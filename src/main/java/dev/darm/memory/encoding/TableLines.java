package dev.darm.memory.encoding;

import java.util.List;

/** The lines of a table in Markdown, into which tables of other kinds are turned so that {@link ClaimExtractor} reads their rows. */
final class TableLines {

    private TableLines() {}

    static String row(List<? extends CharSequence> cells) {
        return "| "
                + String.join(
                        " | ",
                        cells.stream()
                                .map(cell -> cell.toString().strip().replace("|", "\\|"))
                                .toList()) + " |";
    }

    /** A head whose columns have no names. */
    static String blank(int columns) {
        return "| ".repeat(columns) + "|";
    }

    /** The line below the head. */
    static String rule(int columns) {
        return "|---".repeat(columns) + "|";
    }
}
