package dev.darm.cli.conversion;

import dev.darm.cli.conversion.PdfLine.Cell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The order in which people read the lines of a page. A file has them as they were drawn, which is right for running text, also in columns. On a form all labels may come
 * first and all values afterwards, or the lines from the bottom up.
 */
final class PdfOrder {

    /** A line of so many words is running text, and so many such lines beside others are columns of it. */
    private static final int PROSE = 6;

    private static final int FEWEST_BESIDE = 4;
    private static final int LONGEST_VALUE = 4;

    /** A page with more lines is a map or a drawing. */
    private static final int MOST_LINES = 1_000;

    private PdfOrder() {}

    static List<PdfLine> of(List<PdfLine> drawn) {
        List<PdfLine> read = new ArrayList<>();
        for (List<PdfLine> page : drawn.stream()
                .collect(Collectors.groupingBy(PdfLine::page, TreeMap::new, Collectors.toList()))
                .values())
            read.addAll(page.size() > MOST_LINES || hasColumnsOfText(page) ? page : fromTheTop(joined(page)));
        return read;
    }

    private static boolean hasColumnsOfText(List<PdfLine> page) {
        List<PdfLine> prose = page.stream()
                .filter(line -> line.cells().size() == 1 && line.words() >= PROSE)
                .toList();
        return prose.stream()
                        .filter(line -> prose.stream()
                                .anyMatch(other ->
                                        other.left() > line.right() && Math.abs(other.y() - line.y()) < line.size()))
                        .count()
                >= FEWEST_BESIDE;
    }

    /** Each value behind the label or the row that it stands beside. */
    private static List<PdfLine> joined(List<PdfLine> page) {
        List<PdfLine> lines = new ArrayList<>(page);
        boolean[] taken = new boolean[lines.size()];
        for (int at : IntStream.range(0, lines.size())
                .boxed()
                .sorted(Comparator.comparingDouble(i -> page.get(i).left()))
                .toList()) {
            PdfLine value = lines.get(at);
            IntStream.range(0, lines.size())
                    .filter(i -> i != at && !taken[i] && isLeftOf(lines.get(i), value))
                    .boxed()
                    .max(Comparator.comparingDouble(i -> lines.get(i).right()))
                    .filter(i -> names(lines.get(i), value))
                    .ifPresent(i -> {
                        lines.set(i, lines.get(i).with(value));
                        taken[at] = true;
                    });
        }
        return IntStream.range(0, lines.size())
                .filter(i -> !taken[i])
                .mapToObj(lines::get)
                .toList();
    }

    private static boolean isLeftOf(PdfLine line, PdfLine other) {
        return line.right() <= other.left() && Math.abs(line.y() - other.y()) < line.size() * 0.3;
    }

    private static boolean names(PdfLine label, PdfLine value) {
        Cell first = value.cells().getFirst();
        if (first.text().contains(": ") || first.text().endsWith(":")) return false;
        if (label.text().endsWith(":")) return label.cells().getLast().words().size() <= LONGEST_VALUE;
        if (label.text().chars().noneMatch(Character::isLetter)) return false;
        return value.cells().size() > 2
                || first.words().size() <= LONGEST_VALUE
                        && first.text().matches("(?:\\p{Sc} ?)?[-+]?\\d.*")
                        && (PdfRows.isFigure(first.text())
                                || label.words() <= 2 && !label.text().matches(".*\\d.*"));
    }

    /** Lines that are drawn in one run down the page stay together, and go before what lies wholly below it. */
    private static List<PdfLine> fromTheTop(List<PdfLine> page) {
        List<List<PdfLine>> runs = new ArrayList<>();
        int from = 0;
        for (int at = 1; at <= page.size(); at++) {
            if (at < page.size() && page.get(at).y() > page.get(at - 1).y()) continue;
            List<PdfLine> run = page.subList(from, at);
            int place = runs.size();
            while (place > 0
                    && run.getLast().y()
                            < runs.get(place - 1).getFirst().y() - run.getLast().size() / 2) place--;
            runs.add(place, run);
            from = at;
        }
        return runs.stream().flatMap(List::stream).toList();
    }
}
