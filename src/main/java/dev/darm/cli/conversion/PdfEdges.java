package dev.darm.cli.conversion;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The running titles and page numbers at the top and bottom of pages, which stand amid sentences that go on over a page. */
final class PdfEdges {

    private static final Pattern PAGE_NUMBER = Pattern.compile(
            "(?i)\\W*(?:page|seite|p\\.|página|pagina)?\\s*(?:\\d{1,4}|[ivxlc]{1,7})(?:\\s*(?:/|of|von|de|di|sur)\\s*\\d{1,4})?[^\\w,;]*");
    private static final Pattern FIRST_OR_LAST_NUMBER = Pattern.compile("^\\W*(\\d{1,4})\\b|\\b(\\d{1,4})\\W*$");

    private static final Pattern NUMBERED = Pattern.compile("\\d++\\.\\d*+ \\p{L}");
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** Running titles stand in the outermost lines of a page. */
    private static final int EDGE_LINES = 3;

    private static final double EDGE = 0.14;

    /** Left and right pages may differ. */
    private static final int NEAR_PAGES = 2;

    /** In sizes of its letters, from a running title to the text below it. */
    private static final double APART = 2;

    /** And in the usual distance of lines, which in double-spaced text is more. */
    private static final double WIDER = 1.4;

    private static final int FEWEST_REPEATED = 3;

    /** Words of a label with its amount. */
    private static final int SHORT_LINE = 6;

    private final Map<Integer, List<PdfLine>> pages = new TreeMap<>();
    private final Map<Integer, List<PdfLine>> edges = new TreeMap<>();
    private final Map<Integer, Integer> offsets = new HashMap<>();

    private final double bodySize;

    private PdfEdges(List<PdfLine> lines) {
        bodySize = PdfLayout.mostUsed(lines);
        for (PdfLine line : lines)
            pages.computeIfAbsent(line.page(), none -> new ArrayList<>()).add(line);
        pages.forEach((number, page) -> {
            List<PdfLine> outermost = outermost(page);
            edges.put(number, outermost);
            Set<Integer> once = new HashSet<>();
            for (PdfLine line : outermost) once.addAll(offsets(line));
            once.forEach(offset -> offsets.merge(offset, 1, Integer::sum));
        });
    }

    /** All lines but those. */
    static List<PdfLine> removed(List<PdfLine> lines) {
        PdfEdges found = new PdfEdges(lines);
        Set<PdfLine> dropped = new HashSet<>();
        for (List<PdfLine> page : found.edges.values())
            for (PdfLine line : page) if (found.runs(line)) dropped.add(line);
        dropped.addAll(found.changing(lines, dropped));
        return lines.stream().filter(line -> !dropped.contains(line)).toList();
    }

    /** The median distance from a line to the next, those at the top of a page aside; 0 where there are none. */
    private static double usualGap(List<PdfLine> lines) {
        double[] gaps = IntStream.range(2, lines.size())
                .filter(i -> lines.get(i).page() == lines.get(i - 2).page())
                .mapToDouble(i -> lines.get(i).y() - lines.get(i - 1).y())
                .filter(gap -> gap > 0)
                .sorted()
                .toArray();
        return gaps.length < FEWEST_REPEATED ? 0 : gaps[gaps.length / 2];
    }

    /**
     * Running titles that name the section, and so differ from page to page: they stand by themselves above the text, as high and
     * as large as those that were told by their words. Larger letters than the text's are a heading, as on slides.
     */
    private List<PdfLine> changing(List<PdfLine> lines, Set<PdfLine> running) {
        double usual = usualGap(lines);
        Map<String, List<PdfLine>> byPlace = new HashMap<>();
        for (int i = 0; i + 1 < lines.size(); i++) {
            PdfLine line = lines.get(i);
            PdfLine next = lines.get(i + 1);
            boolean first = line.depth() < EDGE
                    && edges.getOrDefault(line.page(), List.of()).indexOf(line) == 0;
            boolean apart =
                    next.page() == line.page() && next.y() - line.y() > Math.max(line.size() * APART, usual * WIDER);
            if (first && apart && line.size() <= bodySize)
                byPlace.computeIfAbsent(Math.round(line.y()) + " " + line.size(), none -> new ArrayList<>())
                        .add(line);
        }
        return byPlace.values().stream()
                .filter(alike -> alike.size() * 2 > edges.size())
                .filter(alike -> alike.stream().filter(running::contains).count() >= FEWEST_REPEATED)
                .flatMap(List::stream)
                .toList();
    }

    private boolean runs(PdfLine line) {
        if (PAGE_NUMBER.matcher(line.text()).matches()) return true;
        if (edges.size() <= 2 || PdfLayout.isAnItem(line)) return false;
        for (int page = line.page() - NEAR_PAGES; page <= line.page() + NEAR_PAGES; page++)
            for (PdfLine other : edges.getOrDefault(page, List.of()))
                if (page != line.page() && repeats(line, other)) return true;
        // with a number that goes up with the pages: a chapter's title on its only page, but not its heading
        return line.size() <= bodySize * PdfLayout.LARGER
                && !(line.bold() && NUMBERED.matcher(line.text()).lookingAt())
                && !isWithinAParagraph(line)
                && offsets(line).stream().anyMatch(offset -> offsets.getOrDefault(offset, 0) * 3 > edges.size());
    }

    /** The numbers of two rules may go up with their pages by chance. */
    private boolean isWithinAParagraph(PdfLine line) {
        return line.words() > SHORT_LINE
                && pages.getOrDefault(line.page(), List.of()).stream()
                        .anyMatch(other -> other.size() == line.size()
                                && other.y() != line.y()
                                && Math.abs(other.y() - line.y()) < line.size() * WIDER);
    }

    private static List<PdfLine> outermost(List<PdfLine> page) {
        List<PdfLine> byPlace = new ArrayList<>(page);
        byPlace.sort((a, b) -> Double.compare(a.y(), b.y()));
        List<PdfLine> found = new ArrayList<>();
        for (int i = 0; i < byPlace.size(); i++) {
            PdfLine line = byPlace.get(i);
            boolean outer = i < EDGE_LINES || i >= byPlace.size() - EDGE_LINES;
            if (outer && (line.depth() < EDGE || line.depth() > 1 - EDGE)) found.add(line);
        }
        return found;
    }

    /** Whether they are the same but for numbers that go up with the pages, of which a sheet may have two; amounts do not. */
    private static boolean repeats(PdfLine one, PdfLine other) {
        if (!key(one).equals(key(other))) return false;
        int pages = other.page() - one.page();
        Matcher mine = NUMBER.matcher(one.text());
        Matcher its = NUMBER.matcher(other.text());
        while (mine.find() && its.find()) {
            double step = (Double.parseDouble(its.group()) - Double.parseDouble(mine.group())) / pages;
            // an excerpt leaves pages out
            boolean page = one.words() > SHORT_LINE && (mine.start() == 0 || mine.hitEnd());
            if (step < 0 || step > 2 && !page) return false;
        }
        return true;
    }

    private static String key(PdfLine line) {
        return Math.round(line.depth() * 50) + " " + line.text().replaceAll("\\d+", "#");
    }

    /** How much the number at either end of a line is beyond that of its page. */
    private static Set<Integer> offsets(PdfLine line) {
        Set<Integer> found = new HashSet<>();
        Matcher number = FIRST_OR_LAST_NUMBER.matcher(line.text());
        while (number.find())
            found.add(Integer.parseInt(number.group(1) == null ? number.group(2) : number.group(1)) - line.page());
        return found;
    }
}
