package dev.darm.cli.conversion;

import dev.darm.memory.encoding.CommonWords;
import dev.darm.memory.encoding.PageMarks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines of printed pages as Markdown. Lines become paragraphs again, words that were parted at a line's end one word;
 * running titles and page numbers go; larger or bold lines by themselves are headings; {@linkplain PdfTable tables} stay tables.
 */
final class PdfLayout {

    private static final Pattern COMPOUND = Pattern.compile("\\p{L}+-\\p{L}+");
    private static final Pattern BULLET = Pattern.compile(
            "^(?!–[\\d\\p{Sc}])[•◦▪‣●○■–·∙\uF06C\uF06E\uF075\uF076\uF0A7\uF0A8\uF0B7\uF0D8\uF0FC]\\s*(?=\\S)");
    private static final Pattern NUMBERED = Pattern.compile("^(?:\\(?\\d{1,2}[.)]|[a-z]\\))\\s+(?=\\S)");

    /** A line that cannot end an item, so that the number below goes on with it: "bis zum", "3. Werktag". */
    private static final Pattern BEFORE_A_NUMBER =
            Pattern.compile(".* (?:(?<!\\d )am|im|zum|zur|vom|de[mnrs]|jede[mn]|the|of|Nr\\.|Abs\\.)");

    private static final Pattern OPEN_ADDRESS = Pattern.compile("[(\\[<]https?:[^)\\]>]*[^)\\]>,;]");
    private static final Pattern REST_OF_ADDRESS = Pattern.compile("[^\\s(\\[<]+[)\\]>]");
    private static final Pattern NOTE = Pattern.compile("(?:\\d{1,3}|[⁰¹²³⁴⁵⁶⁷⁸⁹]{1,3}|[*†‡])\\s?\\D.*");

    /** Statutes set these in the letters of their text. */
    private static final Pattern DIVISION =
            Pattern.compile("(?:ARTICLE|CHAPTER|PART|TITLE) [IVXL\\d]{1,7}\\b[^\\p{Ll}]{0,60}");

    private static final Pattern LABEL = Pattern.compile("\\p{L}{2,20}: (?=\\S)");

    private static final Pattern CAPITALS = Pattern.compile("\\p{Lu}[\\p{Lu} ,&'-]{2,60}");

    /** Letters that are more than so many times as large as those of the text are a heading's. */
    static final double LARGER = 1.12;

    private static final int LONGEST_HEADING = 160;
    private static final int USUAL_LABEL = 5;
    private static final int PROSE = 12;
    private static final int SYLLABLE = 3;
    private static final int DEEPEST_HEADING = 4;
    private static final int DEEPEST_INDENT = 40;

    /** In sizes of a letter, from a bullet to that of an item within its own. */
    private static final int WIDEST_STEP = 5;

    private final List<PdfLine> lines;
    private final double bodySize;
    private final PdfLetters letters = new PdfLetters();
    private final double usualGap;
    private final double rightEdge;
    private final List<Double> headingSizes;

    /** Those that begin many lines of plain text: one more such line is no heading, though its letters differ. */
    private final Set<String> usualLabels;

    private final Map<Integer, PdfTable> tables;
    private final List<String> blocks = new ArrayList<>();
    /** Footnotes wait for the end of their section, for the text above them goes on over the page. */
    private final List<PdfLine> notes = new ArrayList<>();

    private final StringBuilder open = new StringBuilder();

    /** Words with a hyphen that stand within lines. */
    private final Set<String> compounds = new HashSet<>();

    private String mark = "";

    /** The pages of the lines of the open paragraph: where its page ends, a line does. */
    private final List<Integer> openPages = new ArrayList<>();

    /** The page that was named last. */
    private int named;

    /** The {@linkplain PdfTaggedTable tagged tables}, by the index of the line behind them. */
    private final TreeMap<Integer, List<PdfTaggedTable>> tagged = new TreeMap<>();

    /** Where the bullets stand of the item that was read last, and of those above it; the outermost first. */
    private final List<Double> bullets = new ArrayList<>();

    /** All words that stand within lines. */
    private final Set<String> whole = new HashSet<>();

    private PdfLayout(List<PdfLine> lines, double bodySize) {
        this.lines = lines;
        this.bodySize = bodySize;
        this.usualGap = usualGap();
        this.rightEdge = rightEdge();
        this.headingSizes = headingSizes();
        this.usualLabels = usualLabels();
        this.tables = PdfTable.in(lines);
        boolean parted = false;
        for (PdfLine line : lines) {
            List<String> words = List.of(line.text().split("\\P{L}++"));
            int from = parted ? 1 : 0;
            parted = line.text().endsWith("-") || line.text().endsWith("\u2010");
            words.stream()
                    .limit(Math.max(0, words.size() - (parted ? 1 : 0)))
                    .skip(from)
                    .forEach(whole::add);
            Matcher compound = COMPOUND.matcher(line.text());
            while (compound.find()) compounds.add(compound.group().toLowerCase(Locale.ROOT));
        }
    }

    /**
     * @param drawn all lines, in the order of the file
     * @param tagged the tables that its tags describe, with their lines
     */
    static String markdown(List<PdfLine> drawn, List<PdfTaggedTable> tagged) {
        Map<Integer, List<PdfLine>> pages = drawn.stream().collect(Collectors.groupingBy(PdfLine::page));
        Map<PdfLine, PdfTaggedTable> inTables = new HashMap<>();
        for (PdfTaggedTable table : tagged)
            if (table.isSound(pages)) table.lines().forEach(line -> inTables.put(line, table));
        List<PdfLine> kept = PdfContents.removed(PdfEdges.removed(PdfOrder.of(
                drawn.stream().filter(line -> !inTables.containsKey(line)).toList())));
        if (!kept.isEmpty() && isTyped(kept))
            kept = kept.stream().map(PdfLine::asText).toList();
        List<PdfLine> ofTables = drawn.stream().filter(inTables::containsKey).toList();
        PdfLayout layout = new PdfLayout(
                kept, mostUsed(Stream.concat(kept.stream(), ofTables.stream()).toList()));
        ofTables.stream().map(inTables::get).distinct().forEach(layout::place);
        return layout.run();
    }

    /** Nothing stands beside it, so it goes before the first line that is lower. */
    private void place(PdfTaggedTable table) {
        PdfLine top = table.lines().getFirst();
        int behind = 0;
        while (behind < lines.size()
                && (lines.get(behind).page() < top.page()
                        || lines.get(behind).page() == top.page()
                                && lines.get(behind).y() < top.y())) behind++;
        tagged.computeIfAbsent(behind, _ -> new ArrayList<>()).add(table);
    }

    /** Whether a whole document is in letters of one width without being a program, as receipts and old letters are. */
    private static boolean isTyped(List<PdfLine> lines) {
        if (lines.stream().filter(PdfLine::fixed).count() * 10 < lines.size() * 9L) return false;
        long ofAProgram = lines.stream()
                .filter(line -> line.text().matches(".*(?:[{}]|;$| = ).*"))
                .count();
        return ofAProgram * 10 < lines.size();
    }

    // ---------------------------------------------------------------- measures

    /** The size of most characters: that of the running text. */
    static double mostUsed(List<PdfLine> lines) {
        Map<Double, Integer> characters = new HashMap<>();
        for (PdfLine line : lines) characters.merge(line.size(), line.text().length(), Integer::sum);
        return characters.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(0.0);
    }

    /** The distance of two lines of running text, by which most are apart. */
    private double usualGap() {
        Map<Long, Integer> counts = new HashMap<>();
        for (int i = 1; i < lines.size(); i++) {
            double gap = lines.get(i).y() - lines.get(i - 1).y();
            if (follows(i) && lines.get(i).size() == bodySize && gap > 0)
                counts.merge(Math.round(gap * 2), 1, Integer::sum);
        }
        return counts.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .orElse(Math.round(bodySize * 2.6))
                / 2.0;
    }

    /** How far to the right a full line reaches: further than nine in ten do. */
    private double rightEdge() {
        double[] ends = lines.stream()
                .filter(line -> line.size() == bodySize)
                .mapToDouble(PdfLine::right)
                .sorted()
                .toArray();
        return ends.length == 0 ? 0 : ends[(int) (ends.length * 0.9)];
    }

    private List<Double> headingSizes() {
        TreeSet<Double> sizes = new TreeSet<>();
        for (PdfLine line : lines) if (line.size() > bodySize * LARGER && speaks(line.text())) sizes.add(line.size());
        // running text may be larger than the small print beside it
        sizes.removeIf(size -> lines.stream()
                        .filter(line -> line.size() == size && line.words() >= PROSE && PdfRows.goesOn(line.text()))
                        .count()
                > 1);
        return List.copyOf(sizes.descendingSet());
    }

    /** Whether it begins with a bullet. */
    static boolean isAnItem(PdfLine line) {
        return BULLET.matcher(line.text()).find();
    }

    private static Optional<String> label(PdfLine line) {
        Matcher label = LABEL.matcher(line.text());
        return label.lookingAt() ? Optional.of(label.group()) : Optional.empty();
    }

    private Set<String> usualLabels() {
        Map<String, Long> counts = lines.stream()
                .filter(line -> line.size() == bodySize && !line.bold())
                .flatMap(line -> label(line).stream())
                .collect(Collectors.groupingBy(label -> label, Collectors.counting()));
        counts.values().removeIf(count -> count < USUAL_LABEL);
        return counts.keySet();
    }

    private static boolean speaks(String text) {
        return text.chars().filter(Character::isLetter).count() >= 2;
    }

    // --------------------------------------------------------------- paragraphs

    private String run() {
        int i = 0;
        while (i < lines.size()) {
            taggedUpTo(i);
            int behind = table(i);
            if (behind == i) behind = code(i);
            int level = behind == i ? level(i) : 0;
            if (level > 0) behind = heading(i, level) + 1;
            if (behind == i) {
                if (note(i)) notes.add(lines.get(i));
                else line(i);
                behind++;
            }
            i = behind;
        }
        taggedUpTo(i);
        close();
        notes();
        return String.join("\n\n", blocks);
    }

    private void taggedUpTo(int i) {
        while (!tagged.isEmpty() && tagged.firstKey() <= i)
            for (PdfTaggedTable table : tagged.pollFirstEntry().getValue()) {
                close();
                int page = table.lines().getFirst().page();
                blocks.add(on(page, table.markdown()));
                if (table.lines().getLast().page() != page) named = 0;
            }
    }

    private int table(int i) {
        PdfTable table = tables.get(i);
        if (table == null) return i;
        close();
        blocks.add(on(lines.get(i).page(), table.markdown()));
        return table.end();
    }

    /** Lines in letters of one width, two or more, are code and keep their indentation; returns the index behind them. */
    private int code(int from) {
        int end = from;
        while (end < lines.size()
                && lines.get(end).fixed()
                && !tables.containsKey(end)
                && (end == from || follows(end))) end++;
        if (end == from || end - from == 1 && !setApart(from)) return from;
        close();
        double margin = lines.subList(from, end).stream()
                .mapToDouble(PdfLine::left)
                .min()
                .orElse(0);
        StringBuilder text = new StringBuilder();
        for (PdfLine line : lines.subList(from, end)) {
            long columns = Math.round((line.left() - margin) / (Math.max(1, line.size()) * 0.55));
            text.append(" ".repeat((int) Math.min(columns, DEEPEST_INDENT)))
                    .append(line.text())
                    .append('\n');
        }
        String page = on(lines.get(from).page(), "");
        blocks.add((page.isEmpty() ? "" : page + "\n") + MarkdownText.fenced(text.toString()));
        return end;
    }

    /** Whether line {@code i} is no line of a paragraph: a long name of a file may fill one. */
    private boolean setApart(int i) {
        return i == 0 || breaks(i) || lines.get(i).left() - before(i).left() > bodySize * 0.8;
    }

    /** Smaller than the running text, at the foot of a page, and behind a number or another note. */
    private boolean note(int i) {
        PdfLine line = lines.get(i);
        if (line.size() > bodySize * 0.95 || line.depth() < 0.4) return false;
        boolean begins = NOTE.matcher(line.text()).matches();
        return begins
                || i > 0 && follows(i) && !notes.isEmpty() && notes.getLast().equals(lines.get(i - 1));
    }

    private void notes() {
        for (PdfLine note : notes) {
            if (NOTE.matcher(note.text()).matches()) close();
            append(note.page(), note.text());
        }
        close();
        notes.clear();
    }

    /** The level of the heading that line {@code i} is, or 0. */
    private int level(int i) {
        PdfLine line = lines.get(i);
        String text = line.text();
        if (text.length() > LONGEST_HEADING || !speaks(text) || PdfEntries.hasValue(line)) return 0;
        if (isAnItem(line) || label(line).filter(usualLabels::contains).isPresent()) return 0;
        if (line.cells().size() > 2 || i > 0 && PdfRows.goesOn(text) && PdfEntries.hasValue(lines.get(i - 1))) return 0;
        int rank = headingSizes.indexOf(line.size());
        if (rank >= 0) return isLargePrint(i) ? 0 : Math.min(DEEPEST_HEADING, rank + 1);
        if (DIVISION.matcher(text).matches()
                && (i == 0 || breaks(i) || before(i).text().matches(".*[.\\p{Lu}]")))
            return Math.min(DEEPEST_HEADING, headingSizes.size() + 1);
        boolean alone = line.bold()
                && line.size() >= bodySize
                && !text.matches(".*[.,;:]")
                && (i == 0 || breaks(i))
                && (i + 1 == lines.size() || !lines.get(i + 1).bold());
        return alone ? Math.min(DEEPEST_HEADING, headingSizes.size() + 1) : 0;
    }

    /** Whether line {@code i} belongs to a paragraph that is too long for a heading, whatever the size of its letters. */
    private boolean isLargePrint(int i) {
        int chars = lines.get(i).text().length();
        for (int at = i; at > 0 && chars <= LONGEST_HEADING && goesOn(at); at--)
            chars += lines.get(at - 1).text().length();
        for (int at = i + 1; at < lines.size() && chars <= LONGEST_HEADING && goesOn(at); at++)
            chars += lines.get(at).text().length();
        return chars > LONGEST_HEADING;
    }

    /** Whether line {@code i} stands close below one of its size. */
    private boolean goesOn(int i) {
        PdfLine before = lines.get(i - 1);
        return lines.get(i).size() == before.size()
                && follows(i)
                && lines.get(i).y() - before.y() < before.size() * 1.6;
    }

    /** A heading of several lines is one; returns its last line. */
    private int heading(int first, int level) {
        close();
        notes();
        StringBuilder text = new StringBuilder(lines.get(first).text());
        int last = first;
        while (last + 1 < lines.size()
                && lines.get(first).size() > bodySize
                && goesOn(last + 1)
                && !tables.containsKey(last + 1)
                && level(last + 1) > 0) {
            last++;
            join(text, lines.get(last).text());
        }
        // its name stands below its number
        if (DIVISION.matcher(text).matches()
                && last + 1 < lines.size()
                && !tables.containsKey(last + 1)
                && CAPITALS.matcher(lines.get(last + 1).text()).matches())
            join(text, lines.get(++last).text());
        blocks.add(on(lines.get(first).page(), "#".repeat(level) + " " + MarkdownText.escaped(text.toString())));
        return last;
    }

    private void line(int i) {
        List<String> pairs = PdfEntries.pairs(lines.get(i));
        for (String pair : pairs) {
            close();
            append(lines.get(i).page(), pair);
        }
        if (!pairs.isEmpty()) return;
        String text = lines.get(i).text();
        boolean bullet = BULLET.matcher(text).find();
        boolean number = letters.begins(text, i > 0 ? before(i).text() : "")
                || !bullet
                        && NUMBERED.matcher(text).find()
                        && (open.isEmpty() || breaks(i) || !mark.isEmpty() && !goesOnWithANumber(i));
        if (bullet || number || open.isEmpty() || breaks(i)) {
            if (bullet || number || !continuesOverPage(i)) close();
        }
        if (bullet) {
            mark = "  ".repeat(depth(i)) + "- ";
            text = BULLET.matcher(text).replaceFirst("");
        } else if (number) {
            mark = text.substring(0, text.indexOf(' ') + 1);
            text = text.substring(mark.length());
        }
        append(lines.get(i).page(), text);
    }

    /** Within how many items the one stands that begins with line {@code i}. */
    private int depth(int i) {
        double left = lines.get(i).left();
        if (blocks.isEmpty() || !blocks.getLast().startsWith("- ")) bullets.clear();
        boolean elsewhere = i > 0 && !follows(i);
        // the next page or column may have another margin
        if (elsewhere && bullets.stream().noneMatch(outer -> Math.abs(outer - left) < bodySize / 4)) bullets.clear();
        bullets.removeIf(outer -> outer > left - bodySize * 0.8);
        if (!bullets.isEmpty() && left - bullets.getLast() > bodySize * WIDEST_STEP) bullets.clear();
        bullets.add(left);
        return bullets.size() - 1;
    }

    private boolean goesOnWithANumber(int i) {
        boolean next = mark.matches("\\d+\\. ")
                && lines.get(i).text().startsWith(Integer.parseInt(mark.replace(". ", "")) + 1 + ". ");
        return !next && BEFORE_A_NUMBER.matcher(before(i).text()).matches();
    }

    private void append(int page, String line) {
        int end = open.length();
        join(open, line);
        if (end == 0) openPages.clear();
        else if (openPages.getLast() == page) return;
        else {
            int space = open.indexOf(" ", end);
            if (space < 0) return;
            open.setCharAt(space, '\n');
        }
        openPages.add(page);
    }

    /** {@code block} with the comment that names its page, where that is another than before. */
    private String on(int page, String block) {
        if (page == named) return block;
        named = page;
        int end = block.indexOf('\n') < 0 ? block.length() : block.indexOf('\n');
        return block.substring(0, end) + PageMarks.comment(page) + block.substring(end);
    }

    /** Whether line {@code i} stands on the page and in the column of the one before it. */
    private boolean follows(int i) {
        return follows(lines.get(i - 1), lines.get(i));
    }

    private static boolean follows(PdfLine before, PdfLine line) {
        return line.page() == before.page() && line.y() > before.y();
    }

    /** The line of running text before line {@code i}: notes do not count. */
    private PdfLine before(int i) {
        int at = i - 1;
        while (at > 0 && notes.contains(lines.get(at))) at--;
        return lines.get(at);
    }

    /** Whether a paragraph begins with line {@code i}: after a gap, or indented, or after a line that ended early. */
    private boolean breaks(int i) {
        PdfLine line = lines.get(i);
        PdfLine before = before(i);
        if (!follows(before, line)) return true;
        if (line.y() - before.y() > usualGap * 1.35 * Math.max(1, before.size() / bodySize)) return true;
        if (PdfEntries.begins(line, before)) return true;
        // smaller letters below a dish and its price say what it is
        boolean describes = PdfRows.goesOn(line.text()) && PdfEntries.hasValue(before);
        if (Math.abs(line.size() - before.size()) > 1 && !describes) return true;
        boolean indented =
                line.left() - before.left() > bodySize * 0.8 && before.text().matches(".*[.!?:”\"]");
        boolean ended = before.right() < rightEdge * 0.8 && before.text().matches(".*[.!?:”\"]");
        return mark.isEmpty() && indented || ended;
    }

    /** A sentence goes on over the end of a page or column. */
    private boolean continuesOverPage(int i) {
        if (open.isEmpty() || follows(before(i), lines.get(i))) return false;
        return !open.toString().matches("(?s).*[.!?:”\"]")
                        && Character.isLowerCase(lines.get(i).text().charAt(0))
                || open.charAt(open.length() - 1) == '-';
    }

    /** Appends a line; a word that a hyphen parted becomes whole, unless the text writes it with one elsewhere. */
    private void join(StringBuilder text, String line) {
        int end = text.length() - 1;
        if (end < 0) {
            text.append(line);
            return;
        }
        if (partsAddress(text, line)) {
            text.append(line);
            return;
        }
        char last = text.charAt(end);
        boolean hyphen = (last == '-' || last == '\u2010') && end > 0;
        if (!hyphen || !Character.isLetter(text.charAt(end - 1))) {
            text.append(hyphen && text.charAt(end - 1) != ' ' ? "" : " ").append(line);
            return;
        }
        // "Rede- und Antragsrecht"
        if (line.matches("(?:und|oder|bzw\\.|sowie|and|or) .*")) {
            text.append(' ').append(line);
            return;
        }
        int from = end;
        while (from > 0 && Character.isLetter(text.charAt(from - 1))) from--;
        int to = 0;
        while (to < line.length() && Character.isLetter(line.charAt(to))) to++;
        String word = text.substring(from, end) + "-" + line.substring(0, to);
        boolean between = areTwoWords(text.substring(from, end), line.substring(0, to));
        boolean parted =
                Character.isLowerCase(line.charAt(0)) && !between && !compounds.contains(word.toLowerCase(Locale.ROOT));
        if (parted) text.setLength(end);
        text.append(line);
    }

    /** Browsers and word processors mostly part no words, and break a line at a hyphen that is there: "long-" and "term", but not "with-" and "out". */
    private boolean areTwoWords(String first, String second) {
        Predicate<String> known = word -> whole.contains(word) || CommonWords.has(word.toLowerCase(Locale.ROOT));
        return first.length() > SYLLABLE
                && second.length() > SYLLABLE
                && known.test(first)
                && known.test(second)
                && !known.test(first + second);
    }

    /** Whether {@code line} ends a web address that stands in brackets; without them its end cannot be told. */
    private static boolean partsAddress(StringBuilder text, String line) {
        return OPEN_ADDRESS.matcher(text.substring(text.lastIndexOf(" ") + 1)).matches()
                && REST_OF_ADDRESS.matcher(line).lookingAt();
    }

    private void close() {
        if (!open.isEmpty()) {
            String[] parts = MarkdownText.escaped(open.toString()).split("\n", openPages.size());
            for (int at = 0; at < parts.length; at++)
                parts[at] = on(
                        openPages.get(at), at > 0 || mark.isEmpty() ? MarkdownText.line(parts[at]) : mark + parts[at]);
            String block = String.join("\n", parts);
            boolean goesOn =
                    mark.endsWith("- ") && !blocks.isEmpty() && blocks.getLast().startsWith("- ");
            if (goesOn) blocks.set(blocks.size() - 1, blocks.getLast() + "\n" + block);
            else blocks.add(block);
        }
        open.setLength(0);
        mark = "";
    }
}
