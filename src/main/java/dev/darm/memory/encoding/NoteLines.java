package dev.darm.memory.encoding;

import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.LineBreaks.MeantLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Paragraphs with {@linkplain LineBreaks a line for each thing} and no marks of a list, which would be run together into one sentence. Statements become a passage each, and things
 * one list; both have {@linkplain LineOutline what heads them} written before them, since that may be a "Never".
 */
final class NoteLines {

    /** In characters: a longer list is no answer any more. */
    private static final int LONGEST_LIST = 400;

    /** A longer list is not kept as a whole where each of its lines is. */
    private static final int LONGEST_WHOLE = 1000;

    /** In characters: a label stands before each of its lines. */
    private static final int LONGEST_LABEL = 200;

    private static final Pattern CODE =
            Pattern.compile("```|~~~|\\$\\$|\u2028|\\||[;{}] *+\n|^(?:SELECT|INSERT|UPDATE|DELETE|CREATE|ALTER) ");
    /** A field as Dataview writes it, and one without a value. */
    private static final Pattern FIELD = Pattern.compile("^(\\p{L}[\\p{L}\\p{N} -]{0,40}):: ");

    private static final Pattern EMPTY_FIELD = Pattern.compile("\\w::(?: \u2026)?$");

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
        List<MeantLine> meant = meant(lines.subList(0, end));
        if (meant.isEmpty()) return List.of(passage);
        // the last line may lead in what follows
        MeantLine last = meant.getLast();
        boolean leads = last.words().endsWith(":")
                || last.words().endsWith(": \u2026")
                || more && Place.announces(last.words());
        if (leads) {
            meant = meant.subList(0, meant.size() - 1);
            end = last.at();
        }
        List<String> above = lines.getFirst().stripTrailing().endsWith(":")
                ? List.of()
                : before.flatMap(NoteLines::label).stream().toList();
        for (LineOutline.Siblings some : LineOutline.of(meant, above)) siblings(some.lines(), some.labels());
        int rest = BlockMarks.behindBlank(lines, end);
        if (rest < lines.size())
            read.add(new Passage(
                    passage.uri(),
                    passage.firstLine() + rest,
                    passage.heading(),
                    String.join("\n", lines.subList(rest, lines.size())),
                    Optional.empty()));
        read.sort(Comparator.comparingInt(Passage::firstLine));
        return read;
    }

    /** None where {@code paragraph} is to stay as it is: prose, fields that are read one by one anyway, or what has too long a label. */
    private static List<MeantLine> meant(List<String> paragraph) {
        if (paragraph.stream().allMatch(line -> BlockMarks.indent(line) == 0 && BlockMarks.keyValue(line)))
            return List.of();
        List<MeantLine> meant = LineBreaks.of(paragraph).stream()
                .filter(line -> !EMPTY_FIELD.matcher(line.words()).find())
                .map(line -> new MeantLine(
                        line.at(), line.indent(), FIELD.matcher(line.words()).replaceFirst("$1: ")))
                .toList();
        return meant.stream()
                        .map(MeantLine::words)
                        .anyMatch(words -> words.endsWith(":") && words.length() > LONGEST_LABEL)
                ? List.of()
                : meant;
    }

    /** The label that is all of a paragraph. */
    private static Optional<String> label(Passage paragraph) {
        return Optional.of(Texts.withoutClosing(paragraph.text(), " \u2026\n"))
                .filter(words -> words.endsWith(":") && words.indexOf('\n') < 0 && words.length() <= Place.LONGEST_PART)
                .map(LineOutline::label);
    }

    private void siblings(List<MeantLine> lines, List<String> labels) {
        int from = 0;
        if (LineOutline.areStatements(lines))
            for (int at = 0; at < lines.size(); at++) {
                if (!LineOutline.isAStatement(lines.get(at).words())) continue;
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

    /** One list of them, without the questions; a line that tells before it asks is a statement. Of a long list, what has a figure is a passage of its own too. */
    private void things(List<MeantLine> all, List<String> labels) {
        List<MeantLine> lines = new ArrayList<>();
        for (MeantLine line : all)
            if (!line.words().endsWith("?")) lines.add(line);
            else if (Assertion.states(Asking.of(line.words()).told())) statement(line, labels);
            else unsaid(line);
        List<String> items = lines.stream()
                .map(line -> InnerPoints.joined(Texts.withoutClosing(line.words(), ".;, ")))
                .toList();
        String list = String.join("; ", items);
        if (list.isEmpty()) return;
        // "Cool" would be an answer on whatever stands above it
        if (labels.isEmpty() && CommonWords.has(list.toLowerCase(Locale.ROOT))) {
            unsaid(lines.getFirst());
            return;
        }
        boolean brief = list.length() <= LONGEST_LIST;
        if (list.length() <= LONGEST_WHOLE || !items.stream().allMatch(Assertion::digit))
            placed(lines.getFirst(), labels, list);
        for (int at = 0; !brief && at < items.size(); at++)
            if (Assertion.digit(items.get(at))) placed(lines.get(at), labels, items.get(at));
    }

    /** Keeps a line that gives no claim in the text of its document, which people read and correct. */
    private void unsaid(MeantLine line) {
        for (Pieces.Piece piece : Pieces.of(line.words(), passage.firstLine() + line.at()))
            read.add(new Passage(passage.uri(), piece.line(), passage.heading(), piece.text(), Optional.empty()));
    }

    /** Adds {@code words} behind their place and their labels. */
    private void placed(MeantLine line, List<String> labels, String words) {
        String placed = place.before(labels.isEmpty() ? words : String.join(" / ", labels) + ": " + words);
        // too few words for a claim
        if (!Assertion.states(placed + ".")) placed = "Note: " + placed;
        add(line, labels, placed);
    }

    private void add(MeantLine line, List<String> labels, String placed) {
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
                    && (SaidAt.of(label).isEmpty()
                            || LineOutline.DAY.matcher(label).matches())) path.add(label);
        return Pieces.of(text, passage.firstLine() + line.at()).stream()
                .map(piece ->
                        new Passage(passage.uri(), piece.line(), Headings.join(path), piece.text(), Optional.empty()))
                .toList();
    }
}
