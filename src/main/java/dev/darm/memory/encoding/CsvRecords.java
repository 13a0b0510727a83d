package dev.darm.memory.encoding;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import dev.darm.memory.encoding.DocumentReader.BadLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A table of values that commas, semicolons, tabs or bars part (RFC 4180, and what spreadsheets write), as records whose keys are the names of its columns. */
final class CsvRecords {

    private static final String SEPARATORS = "\t;,|";

    /** Lines by which the separator and the head are told. */
    private static final int LOOKED_AT = 20;

    /** @param line on which it begins, from 1 */
    record Row(int line, List<String> cells) {

        long filled() {
            return cells.stream().filter(cell -> !cell.isEmpty()).count();
        }

        int lastLine() {
            return line
                    + cells.stream()
                            .mapToInt(cell ->
                                    (int) cell.chars().filter(c -> c == '\n').count())
                            .sum();
        }
    }

    /** @param broken from where on nothing could be read */
    record Rows(List<Row> rows, Optional<BadLine> broken) {}

    private CsvRecords() {}

    /** Empty where there is one column only. What stands above the head, such as a title, is text. */
    static Optional<PassagesRead> read(String uri, List<String> lines) {
        Rows all = rows(lines, separator(lines.subList(0, Math.min(LOOKED_AT, lines.size()))));
        List<Row> rows = all.rows();
        long widest =
                rows.stream().limit(LOOKED_AT).mapToLong(Row::filled).max().orElse(0);
        if (widest < 2) return Optional.empty();
        List<Value> values = new ArrayList<>();
        int at = 0;
        int usual = rows.stream()
                .limit(LOOKED_AT)
                .mapToInt(row -> row.cells().size())
                .sorted()
                .toArray()[Math.min(LOOKED_AT, rows.size()) / 2];
        for (;
                rows.get(at).filled() < widest
                        && (rows.get(at).filled() < 2 || secondHead(rows, at).isEmpty())
                        && (rows.get(at).filled() < 2
                                || 2 * rows.get(at).filled() < widest
                                || rows.get(at).cells().size() < usual);
                at++)
            values.add(new Value.Scalar(
                    rows.get(at).line(), String.join(" ", rows.get(at).cells())));
        Optional<List<String>> joined = secondHead(rows, at);
        if (joined.isPresent()) at++;
        List<String> head =
                joined.isPresent() || TableLines.namesColumns(rows.get(at).cells())
                        ? joined.orElse(rows.get(at).cells())
                        : List.of();
        if (!head.isEmpty()) at++;
        for (; at < rows.size(); at++)
            if (!head.isEmpty() && headsAnotherTable(rows, at, head))
                head = rows.get(at).cells();
            else values.add(record(head, rows.get(at)));
        PassagesRead read = RecordPassages.of(uri, values);
        return Optional.of(read.badLines().isEmpty() ? read.and(all.broken()) : read);
    }

    private static Optional<List<String>> secondHead(List<Row> rows, int at) {
        return SecondHead.in(rows.stream().skip(at).limit(3).map(Row::cells).toList());
    }

    /** Whether the row at {@code at} stands behind an empty line, has names in another number of columns than {@code head}, and has amounts right below it: reports have several tables in one file. */
    private static boolean headsAnotherTable(List<Row> rows, int at, List<String> head) {
        Row row = rows.get(at);
        return at + 1 < rows.size()
                && row.line() > rows.get(at - 1).lastLine() + 1
                && row.filled() > 1
                && row.filled() == rows.get(at + 1).filled()
                && TableLines.namesColumns(row.cells())
                && !TableLines.namesColumns(rows.get(at + 1).cells())
                && row.cells().size() != head.size()
                // were it only a short row, those below would lose what keeps their secrets out
                && head.stream().noneMatch(Secrets::isName);
    }

    private static Value record(List<String> head, Row row) {
        List<Value.Field> fields = new ArrayList<>();
        for (int i = 0; i < row.cells().size(); i++)
            fields.add(new Value.Field(
                    i < head.size() ? head.get(i) : "",
                    new Value.Scalar(row.line(), row.cells().get(i))));
        return new Value.Fields(row.line(), fields);
    }

    /** The one that parts the most of these lines; in "Tea;2,50" a comma does as well, but not in the head. */
    private static char separator(List<String> lines) {
        char best = ',';
        long most = 0;
        for (char separator : SEPARATORS.toCharArray()) {
            long parted = rows(lines, separator).rows().stream()
                    .filter(row -> row.cells().size() > 1)
                    .count();
            if (parted > most) best = separator;
            most = Math.max(most, parted);
        }
        return best;
    }

    /** The rows that are not empty. */
    static Rows rows(List<String> lines, char separator) {
        if (separator != '\t') return rows(lines, separator, true);
        // between tabs a quote is mostly a sign like any other, but spreadsheets put a cell of several lines into them
        Rows plain = rows(lines, separator, false);
        if (isEven(plain) || lines.stream().noneMatch(line -> line.startsWith("\"") || line.contains("\t\"")))
            return plain;
        Rows quoted = rows(lines, separator, true);
        return isEven(quoted) ? quoted : plain;
    }

    private static boolean isEven(Rows all) {
        return all.broken().isEmpty()
                && all.rows().stream().map(row -> row.cells().size()).distinct().count() == 1;
    }

    private static Rows rows(List<String> lines, char separator, boolean quotes) {
        List<Row> rows = new ArrayList<>();
        int line = 1;
        // blanks before a quote would make it a part of the value
        try (CsvParser parser =
                new CsvFactory().enable(CsvParser.Feature.TRIM_SPACES).createParser(String.join("\n", lines))) {
            CsvSchema schema = CsvSchema.emptySchema().withColumnSeparator(separator);
            parser.setSchema(quotes ? schema : schema.withoutQuoteChar());
            List<String> cells = new ArrayList<>();
            int breaks = 0;
            int tokens = 0;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (++tokens > RecordPassages.MOST_VALUES)
                    return new Rows(rows, Optional.of(new BadLine(line, RecordPassages.TOO_MANY)));
                if (token.isScalarValue()) {
                    cells.add(parser.getText().strip());
                    breaks += (int)
                            parser.getText().chars().filter(c -> c == '\n').count();
                } else if (token == JsonToken.END_ARRAY) {
                    Row row = new Row(line, List.copyOf(cells));
                    if (row.filled() > 0) rows.add(row);
                    cells.clear();
                    line += 1 + breaks;
                    breaks = 0;
                }
            }
            return new Rows(rows, Optional.empty());
        } catch (JsonProcessingException e) {
            return new Rows(rows, Optional.of(new BadLine(line, "not CSV from here on: " + e.getOriginalMessage())));
        } catch (IOException e) {
            throw new UncheckedIOException("text in memory can be read", e);
        }
    }
}
