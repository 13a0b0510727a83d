package dev.darm.memory.encoding;

import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.LineBreaks.MeantLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Paragraphs with {@linkplain LineBreaks a line for each thing} and no marks of a list, which would be run together into one sentence. A line heads those that are indented below
 * it, and a label with a colon those that follow. Statements become a passage each, and things one list; both have what heads them written before them, since that may be
 * a "Never".
 */
final class NoteLines {

    /** In characters: a longer list is no answer any more. */
    private static final int LONGEST_LIST = 400;

    /** A longer list is not kept as a whole where each of its lines is. */
    private static final int LONGEST_WHOLE = 1000;

    private static final int LONGEST_TITLE = 4;
    private static final int DEEPEST = 4;

    private static final Pattern CODE =
            Pattern.compile("```|~~~|\\$\\$|\u2028|\\||[;{}] *+\n|^(?:SELECT|INSERT|UPDATE|DELETE|CREATE|ALTER) ");
    /** A field as Dataview writes it, and one without a value. */
    private static final Pattern FIELD = Pattern.compile("^(\\p{L}[\\p{L}\\p{N} -]{0,40}):: ");

    private static final Pattern EMPTY_FIELD = Pattern.compile("\\w::(?: \u2026)?$");
    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    private final Passage passage;
    private final Place place;
    private final List<Passage> read = new ArrayList<>();

    private NoteLines(Passage passage) {
        this.passage = passage;
        this.place = new Place(passage.heading());
    }

    /** {@code passages} with such paragraphs taken apart. */
    static List<Passage> apart(List<Passage> passages) {
        List<Passage> all = new ArrayList<>();
        Optional<Passage> before = Optional.empty();
        for (Passage passage : passages) {
            all.addAll(new NoteLines(passage)
                    .read(before.filter(one -> one.heading().equals(passage.heading()))));
            before = Optional.of(passage);
        }
        return all;
    }

    /** @param before the paragraph above, under the same headings */
    private List<Passage> read(Optional<Passage> before) {
        String text = passage.text();
        if (text.indexOf('\n') < 0
                || BlockMarks.indent(text) >= MarkdownPassages.INSET
                || CODE.matcher(text).find()
                || ChatPassages.isMessage(passage.heading())
                || AgentSource.of(passage.uri()).isPresent()) return List.of(passage);
        List<String> lines = List.of(text.split("\n", -1));
        int end = 0;
        while (end < lines.size() && !lines.get(end).isBlank() && BlockMarks.listMark(lines.get(end)) == 0) end++;
        boolean more = BlockMarks.behindBlank(lines, end) < lines.size();
        List<MeantLine> meant = LineBreaks.of(lines.subList(0, end)).stream()
                .filter(line -> !EMPTY_FIELD.matcher(line.words()).find())
                .map(line -> new MeantLine(
                        line.at(), line.indent(), FIELD.matcher(line.words()).replaceFirst("$1: ")))
                .toList();
        if (meant.isEmpty()
                || lines.subList(0, end).stream()
                        .allMatch(line -> BlockMarks.indent(line) == 0 && BlockMarks.keyValue(line)))
            return List.of(passage);
        // the last line may lead in what follows
        MeantLine last = meant.getLast();
        boolean leads = last.words().endsWith(":")
                || last.words().endsWith(": \u2026")
                || more && Place.announces(last.words());
        if (leads) {
            meant = meant.subList(0, meant.size() - 1);
            end = last.at();
        }
        List<String> above = before
                .filter(_ -> !lines.getFirst().stripTrailing().endsWith(":"))
                .map(one -> Texts.withoutClosing(one.text(), " \u2026\n"))
                .filter(words -> words.endsWith(":") && words.indexOf('\n') < 0 && words.length() <= Place.LONGEST_PART)
                .map(NoteLines::label)
                .stream()
                .toList();
        if (above.isEmpty() && hasATitle(meant))
            group(meant.subList(1, meant.size()), List.of(meant.getFirst().words()));
        else group(meant, above);
        int rest = BlockMarks.behindBlank(lines, end);
        if (rest < lines.size())
            read.add(new Passage(
                    passage.uri(),
                    passage.firstLine() + rest,
                    passage.heading(),
                    String.join("\n", lines.subList(rest, lines.size())),
                    Optional.empty()));
        return read;
    }

    /** Whether the first line is a few words above sentences. */
    private static boolean hasATitle(List<MeantLine> lines) {
        if (lines.size() < 2) return false;
        String first = lines.getFirst().words();
        return Assertion.words(first).size() <= LONGEST_TITLE
                && Character.isLetter(first.codePointAt(0))
                && Character.isLetter(first.codePointBefore(first.length()))
                && !Assertion.states(first)
                && lines.stream()
                        .allMatch(line -> line.indent() == lines.getFirst().indent())
                && areStatements(lines.subList(1, lines.size()));
    }

    private static boolean areStatements(List<MeantLine> lines) {
        return 2
                        * lines.stream()
                                .map(MeantLine::words)
                                .filter(NoteLines::isAStatement)
                                .count()
                >= lines.size();
    }

    private static boolean isAStatement(String line) {
        return BlockMarks.keyValue(line)
                || LineBreaks.isASentence(line)
                || DAY.matcher(line).lookingAt();
    }

    /** Reads lines that stand under the same {@code labels}, each with those that it heads. */
    private void group(List<MeantLine> lines, List<String> labels) {
        List<MeantLine> beside = new ArrayList<>();
        int at = 0;
        while (at < lines.size()) {
            MeantLine line = lines.get(at);
            int end = labels.size() < DEEPEST ? headed(lines, at) : at + 1;
            if (end == at + 1) beside.add(line);
            else {
                siblings(beside, labels);
                beside.clear();
                if (!isALabel(line) && isAStatement(line.words())) statement(line, labels);
                List<String> inner = new ArrayList<>(labels);
                inner.add(label(line.words()));
                group(lines.subList(at + 1, end), inner);
            }
            at = end;
        }
        siblings(beside, labels);
    }

    /** The index behind the lines that the one at {@code at} heads. */
    private static int headed(List<MeantLine> lines, int at) {
        MeantLine line = lines.get(at);
        boolean label = isALabel(line);
        int end = at + 1;
        if (!label && line.words().length() > Place.LONGEST_PART) return end;
        while (end < lines.size() && lines.get(end).indent() > line.indent()) end++;
        if (end > at + 1 || !label) return end;
        // a field that was left empty is no label of the next one
        if (end < lines.size()
                && BlockMarks.keyValue(lines.get(end).words())
                && at > 0
                && line.words().endsWith(":")) return end;
        while (end < lines.size()
                && lines.get(end).indent() >= line.indent()
                && !(lines.get(end).indent() == line.indent() && isALabel(lines.get(end)))) end++;
        return end;
    }

    private static boolean isALabel(MeantLine line) {
        return line.words().endsWith(":") || DAY.matcher(line.words()).matches();
    }

    private static String label(String line) {
        return InnerPoints.joined(Texts.withoutClosing(line, ":?.! "));
    }

    private void siblings(List<MeantLine> all, List<String> labels) {
        List<MeantLine> lines =
                all.stream().filter(line -> !line.words().endsWith(":")).toList();
        if (lines.isEmpty()) return;
        if (!areStatements(lines)) {
            things(lines, labels);
            return;
        }
        int from = 0;
        for (int at = 0; at < lines.size(); at++) {
            if (!isAStatement(lines.get(at).words())) continue;
            things(lines.subList(from, at), labels);
            statement(lines.get(at), labels);
            from = at + 1;
        }
        things(lines.subList(from, lines.size()), labels);
    }

    private void statement(MeantLine line, List<String> labels) {
        if (labels.isEmpty()) read.addAll(passages(line, labels, line.words()));
        else placed(line, labels, line.words());
    }

    /** One list of them, without the questions. Of a long one, what has a figure is a passage of its own too. */
    private void things(List<MeantLine> all, List<String> labels) {
        List<MeantLine> lines =
                all.stream().filter(line -> !line.words().endsWith("?")).toList();
        List<String> items = lines.stream()
                .map(line -> InnerPoints.joined(Texts.withoutClosing(line.words(), ".;, ")))
                .toList();
        String list = String.join("; ", items);
        if (list.isEmpty()) return;
        boolean brief = list.length() <= LONGEST_LIST;
        if (list.length() <= LONGEST_WHOLE || !items.stream().allMatch(Assertion::digit))
            placed(lines.getFirst(), labels, list);
        for (int at = 0; !brief && at < items.size(); at++)
            if (Assertion.digit(items.get(at))) placed(lines.get(at), labels, items.get(at));
    }

    /** Adds {@code words} behind their place and their labels. */
    private void placed(MeantLine line, List<String> labels, String words) {
        String placed = place.before(labels.isEmpty() ? words : String.join(" / ", labels) + ": " + words);
        List<Passage> whole = passages(line, labels, placed);
        // before a colon the place may pass for a key that needs its place
        boolean twice = ClaimExtractor.extract(whole.getFirst()).stream()
                .anyMatch(one -> one.claim().text().indexOf(placed) > 0);
        read.addAll(twice ? passages(line, labels, placed.replaceFirst(": ", " \u2014 ")) : whole);
    }

    private List<Passage> passages(MeantLine line, List<String> labels, String words) {
        String text = Assertion.states(words) || words.endsWith("?") ? words : words + ".";
        List<String> path = new ArrayList<>(Headings.split(passage.heading()));
        path.removeIf(String::isEmpty);
        // a day alone heads the entry of a log; among other words it is not that on which they were written
        for (String label : labels)
            if (label.length() <= Place.LONGEST_PART
                    && (SaidAt.of(label).isEmpty() || DAY.matcher(label).matches())) path.add(label);
        return Pieces.of(text, passage.firstLine() + line.at()).stream()
                .map(piece ->
                        new Passage(passage.uri(), piece.line(), Headings.join(path), piece.text(), Optional.empty()))
                .toList();
    }
}
