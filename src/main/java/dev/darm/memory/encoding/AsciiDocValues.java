package dev.darm.memory.encoding;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The forms of a table of {@link AsciiDoc} that has no bars. A stray quotation mark is a sign like any other here, where {@link CsvRecords} would read no further. */
enum AsciiDocValues {
    CSV(",", "((?:\\s*+(?:\"[^\"]*+\")++)?+[^,]*+)"),
    DSV(":", "((?:[^:\\\\]++|\\\\.?)*+)");

    private final String separator;

    /** One value of a line, behind its separator. */
    private final Pattern value;

    AsciiDocValues(String separator, String value) {
        this.separator = separator;
        this.value = Pattern.compile(separator + value);
    }

    /**
     * That of the table that {@code mark} begins; empty where it has bars.
     *
     * @param about the words in brackets above it
     */
    static Optional<AsciiDocValues> of(String mark, String about) {
        if (about.contains("separator")) return Optional.empty();
        if (mark.startsWith(CSV.separator) || about.matches(".*format=\\W?csv.*")) return Optional.of(CSV);
        return mark.startsWith(DSV.separator) || about.matches(".*format=\\W?dsv.*")
                ? Optional.of(DSV)
                : Optional.empty();
    }

    /** The index of the last line of the row that begins at {@code at}, before {@code end}: a value in quotation marks may go on. */
    int lastLine(List<String> lines, int at, int end) {
        int last = at;
        boolean open = this == CSV && hasAnOddQuote(lines.get(at));
        while (open && last + 1 < end) open = !hasAnOddQuote(lines.get(++last));
        return last;
    }

    /** The values of the row that has these {@code lines}; none where it is blank. */
    List<String> in(List<String> lines) {
        String row = String.join(" ", lines.stream().map(String::strip).toList());
        if (row.isEmpty()) return List.of();
        return value.matcher(separator + row)
                .results()
                .map(found -> unquoted(found.group(1).strip().replace("\\:", ":")))
                .toList();
    }

    private String unquoted(String text) {
        return this == CSV && text.length() > 1 && text.startsWith("\"") && text.endsWith("\"")
                ? text.substring(1, text.length() - 1).replace("\"\"", "\"")
                : text;
    }

    private static boolean hasAnOddQuote(String line) {
        return line.chars().filter(c -> c == '"').count() % 2 == 1;
    }
}
