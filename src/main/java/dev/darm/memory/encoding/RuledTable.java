package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A table of fixed width whose head stands above a ruler, with a run of dashes or equals signs for each column, as lists of results and the shells of databases
 * have it. Cells need not keep within their run: words go to the column that most of them stands below.
 *
 * @param head the index of the line that names the columns
 * @param rows those below the ruler, a line each; empty for a further ruler, and for a line that goes on with the row above
 */
record RuledTable(int head, List<String> names, List<List<String>> rows) {

    private static final int WIDEST = 400;
    private static final Pattern RULER = Pattern.compile(" *+([-=])\\1++(?: ++\\1++)++ *+");
    private static final Pattern WORD = Pattern.compile("\\S++");

    /** Words that no gap parts. */
    private static final Pattern RUN_OF_WORDS = Pattern.compile("\\S++(?: \\S++)*+");

    /** The columns of a line from {@code from} up to {@code to}. */
    private record Span(int from, int to) {

        static Span of(MatchResult found) {
            return new Span(found.start(), found.end());
        }

        /** The columns that both have; below 0 by their distance. */
        int overlap(Span other) {
            return Math.min(to, other.to) - Math.max(from, other.from);
        }
    }

    /** Whether the line at {@code at} is the head of one, or a ruler above that. */
    static boolean begins(List<String> lines, int at) {
        return at(lines, at).isPresent();
    }

    /** The table that {@link #begins} at {@code from}. Each of its columns has a name, the first perhaps not, and none is that of passwords. */
    static Optional<RuledTable> at(List<String> lines, int from) {
        int head = isRuler(lines.get(from)) ? from + 1 : from;
        if (head + 2 >= lines.size() || !isRuler(lines.get(head + 1)) || !isOfFixedWidth(lines.get(head)))
            return Optional.empty();
        List<Span> columns =
                WORD.matcher(lines.get(head + 1)).results().map(Span::of).toList();
        List<String> names = cells(lines.get(head), columns);
        if (isRuler(lines.get(head))
                || isProse(lines.get(head), columns)
                || names.subList(1, names.size()).contains("")
                || names.stream().anyMatch(Secrets::isName)) return Optional.empty();
        // a title whose words are underlined one by one has running text below it
        if (rows(lines.subList(head + 2, head + 3), columns).stream().noneMatch(first -> filled(first) > 1))
            return Optional.empty();
        return Optional.of(new RuledTable(head, names, rows(lines.subList(head + 2, lines.size()), columns)));
    }

    private static List<List<String>> rows(List<String> lines, List<Span> columns) {
        List<List<String>> rows = new ArrayList<>();
        List<String> above = List.of();
        for (String line : lines) {
            if (!isOfFixedWidth(line) || BlockMarks.fence(line).isPresent()) break;
            boolean rule = line.chars().allMatch(c -> " -=".indexOf(c) >= 0);
            if (!rule && isProse(line, columns)) break;
            List<String> cells = rule ? List.of() : cells(line, columns);
            boolean goesOn = !rule && !above.isEmpty() && cells.getFirst().isEmpty() && filled(cells) == 1;
            if (goesOn) for (int at = 0; at < cells.size(); at++) append(above, at, cells.get(at));
            else above = cells;
            rows.add(goesOn ? List.of() : cells);
        }
        return rows;
    }

    private static boolean isRuler(String line) {
        return line.length() <= WIDEST && RULER.matcher(line).matches();
    }

    private static boolean isOfFixedWidth(String line) {
        return !line.isBlank() && line.length() <= WIDEST && line.indexOf('\t') < 0;
    }

    /** Whether it has no gap, and is running text or has a word that reaches from one column into the next. */
    private static boolean isProse(String line, List<Span> columns) {
        String text = line.strip();
        boolean running = Assertion.closed(text)
                || BlockMarks.indent(line) <= columns.getFirst().from()
                        && PlainPassages.isWords(text, columns.size() + 2);
        return !text.contains("  ")
                && (running || WORD.matcher(line).results().anyMatch(word -> reaches(Span.of(word), columns) > 1));
    }

    private static long reaches(Span words, List<Span> columns) {
        return columns.stream().filter(column -> column.overlap(words) > 0).count();
    }

    private static long filled(List<String> cells) {
        return cells.stream().filter(cell -> !cell.isEmpty()).count();
    }

    private static List<String> cells(String line, List<Span> columns) {
        List<MatchResult> runs = RUN_OF_WORDS.matcher(line).results().toList();
        // a cell that is too long pushes the others aside
        if (runs.size() == columns.size())
            return new ArrayList<>(runs.stream().map(MatchResult::group).toList());
        List<String> cells = new ArrayList<>(Collections.nCopies(columns.size(), ""));
        for (MatchResult run : runs) {
            int column = -1;
            boolean several = reaches(Span.of(run), columns) > 1;
            for (MatchResult word :
                    WORD.matcher(line).region(run.start(), run.end()).results().toList()) {
                if (column < 0 || several && reaches(Span.of(word), columns) > 0)
                    column = nearest(Span.of(several ? word : run), columns);
                append(cells, column, word.group());
            }
        }
        return cells;
    }

    private static int nearest(Span words, List<Span> columns) {
        int best = 0;
        for (int at = 1; at < columns.size(); at++)
            if (columns.get(at).overlap(words) > columns.get(best).overlap(words)) best = at;
        return best;
    }

    private static void append(List<String> cells, int at, String words) {
        cells.set(at, (cells.get(at) + " " + words).strip());
    }

    /** The index behind its last line. */
    int end() {
        return head + 2 + rows.size();
    }

    /** Each row below its head, in Markdown. */
    List<DrawnTable.Row> apart() {
        List<DrawnTable.Row> apart = new ArrayList<>();
        for (int at = 0; at < rows.size(); at++)
            if (!rows.get(at).isEmpty())
                apart.add(new DrawnTable.Row(
                        head + 2 + at, String.join("\n", TableLines.of(List.of(names, rows.get(at)), true))));
        return apart;
    }

    /** In Markdown, line for line from its head on. */
    List<String> markdown() {
        List<String> lines = new ArrayList<>(List.of(TableLines.row(names), TableLines.rule(names.size())));
        for (List<String> row : rows) lines.add(row.isEmpty() ? TableLines.blank(names.size()) : TableLines.row(row));
        return lines;
    }
}
