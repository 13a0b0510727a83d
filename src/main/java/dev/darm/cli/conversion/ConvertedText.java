package dev.darm.cli.conversion;

/**
 * A text that was made from a file.
 *
 * @param name what tells it from the other texts of its file, such as {@code #part} of a long one; empty for the first
 * @param markdown whether it is Markdown; else plain text
 */
public record ConvertedText(String name, boolean markdown, String text) implements Converted {

    /** Its format, as a node calls it. */
    public String format() {
        return markdown ? "markdown" : "text";
    }
}
