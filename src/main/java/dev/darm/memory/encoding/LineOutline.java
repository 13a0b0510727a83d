package dev.darm.memory.encoding;

import dev.darm.memory.encoding.LineBreaks.MeantLine;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The outline of a paragraph with {@linkplain LineBreaks a line for each thing}. A line heads those that are indented below it; a label with a colon, a day or a title those that
 * follow, up to the next or a rule; and a question its reply.
 */
final class LineOutline {

    /**
     * Lines that follow each other under the same labels.
     *
     * @param labels the outermost first, without their colons
     */
    record Siblings(List<String> labels, List<MeantLine> lines) {}

    static final Pattern DAY = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    private static final Pattern REPLY = Pattern.compile("(?i)(?:yes|no|ja|nein|oui|non|s\u00ED)\\b");

    /** In words. */
    private static final int LONGEST_TITLE = 4;

    private static final int DEEPEST = 4;

    private final List<Siblings> found = new ArrayList<>();

    private LineOutline() {}

    /** @param above the label that stands above all of them, or none */
    static List<Siblings> of(List<MeantLine> lines, List<String> above) {
        LineOutline outline = new LineOutline();
        if (above.isEmpty() && hasTitles(lines)) outline.titled(lines);
        else outline.read(lines, above);
        return outline.found;
    }

    /** Whether {@code line} says something by itself. */
    static boolean isAStatement(String line) {
        return BlockMarks.keyValue(line)
                || LineBreaks.isASentence(line)
                || DAY.matcher(line).lookingAt();
    }

    /** Whether half of {@code lines} do. */
    static boolean areStatements(List<MeantLine> lines) {
        long statements =
                lines.stream().filter(line -> isAStatement(line.words())).count();
        return 2 * statements >= lines.size();
    }

    /** {@code line} as it stands before those that it heads. */
    static String label(String line) {
        return InnerPoints.joined(Texts.withoutClosing(line, ":?.! "));
    }

    /** Whether the first line is a few words above statements. */
    private static boolean hasTitles(List<MeantLine> lines) {
        return lines.size() > 1
                && isATitle(lines.getFirst().words())
                && lines.stream()
                        .allMatch(line -> line.indent() == lines.getFirst().indent())
                && areStatements(lines.subList(1, lines.size()));
    }

    private static boolean isATitle(String line) {
        return Assertion.words(line).size() <= LONGEST_TITLE
                && Character.isLetter(line.codePointAt(0))
                && ":?".indexOf(line.charAt(line.length() - 1)) < 0
                && !Assertion.states(line);
    }

    /** Each line like the first begins anew, as the names in a list of addresses do. */
    private void titled(List<MeantLine> lines) {
        int title = 0;
        for (int at = 2; at + 1 < lines.size(); at++) {
            if (at == title + 1
                    || !isLike(lines.getFirst().words(), lines.get(at).words())) continue;
            read(lines.subList(title + 1, at), List.of(label(lines.get(title).words())));
            title = at;
        }
        read(
                lines.subList(title + 1, lines.size()),
                List.of(label(lines.get(title).words())));
    }

    private static boolean isLike(String title, String line) {
        return Character.isLetter(line.codePointAt(0))
                && Character.isUpperCase(title.codePointAt(0)) == Character.isUpperCase(line.codePointAt(0))
                && ":?".indexOf(line.charAt(line.length() - 1)) < 0
                && !isAStatement(line);
    }

    private void read(List<MeantLine> lines, List<String> labels) {
        int from = 0;
        int at = 0;
        while (at < lines.size()) {
            MeantLine line = lines.get(at);
            int end = labels.size() < DEEPEST && !line.isARule() ? headed(lines, at) : at + 1;
            if (end > at + 1 || line.isARule()) {
                // what heads others may say something itself
                boolean says = !isALabel(line) && isAStatement(line.words());
                add(labels, lines.subList(from, at));
                if (says) add(labels, List.of(line));
                List<String> inner = new ArrayList<>(labels);
                inner.add(label(line.words()));
                read(lines.subList(at + 1, end), inner);
                from = end;
            }
            at = end;
        }
        add(labels, lines.subList(from, lines.size()));
    }

    /** Without labels that head nothing. */
    private void add(List<String> labels, List<MeantLine> lines) {
        List<MeantLine> kept =
                lines.stream().filter(line -> !line.words().endsWith(":")).toList();
        if (!kept.isEmpty()) found.add(new Siblings(labels, kept));
    }

    /** The index behind the lines that the one at {@code at} heads. */
    private static int headed(List<MeantLine> lines, int at) {
        MeantLine line = lines.get(at);
        boolean label = isALabel(line);
        int end = at + 1;
        if (end == lines.size() || !label && line.words().length() > Place.LONGEST_PART) return end;
        while (end < lines.size() && lines.get(end).indent() > line.indent()) end++;
        if (end > at + 1) return end;
        String next = lines.get(end).words();
        if (line.words().endsWith("?"))
            return Assertion.words(line.words()).size() > 2
                            && !next.endsWith("?")
                            && (!isAStatement(next) || REPLY.matcher(next).lookingAt())
                    ? end + 1
                    : end;
        // a field that was left empty is no label of the next one
        if (!label || at > 0 && line.words().endsWith(":") && BlockMarks.keyValue(next)) return end;
        if (lines.get(end).isARule()) end++;
        while (end < lines.size() && !ends(line, lines.get(end))) end++;
        return end;
    }

    private static boolean ends(MeantLine label, MeantLine line) {
        boolean anotherDay = DAY.matcher(label.words()).lookingAt()
                && DAY.matcher(line.words()).lookingAt();
        return line.indent() < label.indent()
                || line.indent() == label.indent() && (isALabel(line) || line.isARule() || anotherDay);
    }

    private static boolean isALabel(MeantLine line) {
        return line.words().endsWith(":") || DAY.matcher(line.words()).matches();
    }
}
