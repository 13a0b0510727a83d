package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names and offices of those who sign minutes: "Respectfully submitted," above "Ann Lee, Secretary". None of these lines is a sentence, so they would be lost. Below any other
 * closing phrase a name counts only with an office, for most such lines end a letter and go on with a firm or an address.
 */
final class Signatures {

    private static final int LONGEST_LINE = 200;

    private static final Pattern SUBMITTED = Pattern.compile(
            "(?i)(?:(?:minutes )?respectfully submitted(?: by)?|(?:minutes )?submitted by|minutes (?:taken|recorded|prepared|written) by)(?:[,:] *+| ++|$)");

    /** Not any words before a comma: those below "Absent," or "Congratulations," have signed nothing. */
    private static final Pattern CLOSING = Pattern.compile(
            "(?i)(?:(?:\\p{L}++ ){0,3}(?:regards|wishes|sincerely|faithfully|respectfully|truly|cordially|yours)|signed|best|cheers"
                    + "|(?:in|with) (?:friendship|peace|solidarity|service|gratitude|thanks|love|the light)),");

    private static final Pattern SIGNER = Pattern.compile(
            "(?<name>\\p{Lu}[\\p{L}.'\u2019-]{0,30}+(?: (?:van |von |de )?\\p{Lu}[\\p{L}.'\u2019-]{0,30}+){0,3})(?:(?:, | [-\u2013\u2014] | \\()(?<office>[^(),]{4,60}?)[).]?|,)?");

    private static final Pattern OFFICE = Pattern.compile(
            "(?i)(?:(?!(?:the|our|your|a|to|for|as|is|was)\\b)[\\p{L}/-]++ ){0,3}(?:secretary|clerk|recorder|scribe|minute[- ]taker|(?:co-|vice-)?(?:chair(?:man|woman|person)?|president)|treasurer)"
                    + "(?: pro tem| (?:of|to) [\\p{L} ]{3,30})?");

    /** Of emphasis, of a forced break, and of a reference in reStructuredText. */
    private static final Pattern MARKS = Pattern.compile("[*_`\\\\]");

    /** @param end the index behind its last line */
    private record Signer(String name, Optional<String> office, int end) {}

    private final List<String> lines;

    private Signatures(List<String> lines) {
        this.lines = new ArrayList<>(lines);
    }

    /** {@code source}, as many lines as they are, with a sentence for each signature. */
    static List<String> stated(List<String> source) {
        Signatures reading = new Signatures(source);
        String fence = "";
        for (int at = 0; at < source.size(); at++) {
            fence = BlockMarks.fenceBehind(source.get(at), fence);
            if (fence.isEmpty() && at > 0 && source.get(at - 1).isBlank()) reading.read(at);
        }
        return reading.lines;
    }

    private void read(int at) {
        String line = words(at);
        Matcher submitted = SUBMITTED.matcher(line);
        boolean minutes = submitted.lookingAt();
        if (!minutes && !CLOSING.matcher(line).matches()) return;
        String rest = minutes ? line.substring(submitted.end()) : "";
        // "Submitted by: Ann Lee" is read as any field is
        if (!rest.isEmpty() && BlockMarks.keyValue(line)) return;
        int first = rest.isEmpty() ? BlockMarks.behindBlank(lines, at + 1) : at;
        Optional<Signer> signer = signer(first, rest.isEmpty() ? words(first) : rest)
                .filter(one -> minutes || one.office().isPresent());
        if (signer.isEmpty()) return;
        String lead = minutes ? Texts.withoutClosing(submitted.group(), ",: ").replaceFirst("(?i) by$", "") : "Signed";
        lines.set(at, "");
        while (signer.isPresent()) {
            Signer one = signer.get();
            for (int inner = first; inner < one.end(); inner++) lines.set(inner, "");
            lines.set(
                    first,
                    lead + " by " + one.name()
                            + one.office().map(office -> ", " + office).orElse("") + ".");
            first = BlockMarks.behindBlank(lines, one.end());
            signer = signer(first, words(first)).filter(next -> next.office().isPresent());
        }
    }

    /** Whom the {@code words} on the line {@code at} name, where a paragraph ends with that name or its office. */
    private Optional<Signer> signer(int at, String words) {
        Matcher signer = SIGNER.matcher(words);
        if (!signer.matches()) return Optional.empty();
        Optional<String> office = Optional.ofNullable(signer.group("office"));
        int end = at + 1;
        int next = BlockMarks.behindBlank(lines, end);
        // with sentences below it "Treasurer" heads a report
        if (office.isEmpty() && OFFICE.matcher(words(next)).matches() && (next == end || !goesOn(next + 1))) {
            office = Optional.of(words(next));
            end = next + 1;
        }
        boolean whole = office.isPresent()
                ? OFFICE.matcher(office.get()).matches()
                : !OFFICE.matcher(words).matches() && isAName(words);
        return whole && (end == lines.size() || lines.get(end).isBlank())
                ? Optional.of(new Signer(Texts.withoutClosing(signer.group("name"), "."), office, end))
                : Optional.empty();
    }

    /** "Friday" and "Next Meeting" are none. */
    private static boolean isAName(String words) {
        List<String> each = Assertion.words(words);
        return each.size() > 1 && !each.stream().allMatch(CommonWords::has);
    }

    private boolean goesOn(int from) {
        int next = BlockMarks.behindBlank(lines, from);
        return next < lines.size()
                && Character.isLetter(lines.get(next).charAt(0))
                && Assertion.states(lines.get(next));
    }

    /** Those of a line without their marks; none of one that is indented, long or not there. */
    private String words(int at) {
        if (at >= lines.size() || lines.get(at).length() > LONGEST_LINE || BlockMarks.indent(lines.get(at)) > 0)
            return "";
        String line = lines.get(at);
        if (BlockMarks.listMark(line) > 0 || line.contains("~~")) return "";
        return MARKS.matcher(line.contains("](") ? MarkdownInline.plain(line) : line)
                .replaceAll("")
                .strip();
    }
}
