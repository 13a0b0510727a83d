package dev.darm.memory.encoding;

import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The claims of a text, and its lines whose words stand in none of them, so that no answer can come from there. The lines are found by their words and not by the
 * rules of reading, and so include what these lose by mistake.
 *
 * @param leftOut in their order; none of records and chats, whose lines are no sentences, and no headings, pictures, links, comments or what is struck out
 */
public record TextCoverage(List<ExtractedClaim> claims, List<Line> leftOut) {

    /** The sort of a line that is left out. Questions and lead-ins say nothing by themselves. */
    public enum Kind {
        CODE,
        QUESTION,
        /** It ends with a colon, and only says that something follows. */
        LEAD_IN,
        TEXT
    }

    /** A line with its number, from 1. */
    public record Line(int number, Kind kind, String text) {}

    /** A claim has the line on which it begins, and a list or a long sentence may end this many further down. */
    private static final int ABOVE = 60;

    /** A caption or the head of a table stands above its claims by this many lines at most. */
    private static final int BELOW = 20;

    /** Of the words of a line that count as learned. Markup adds and takes some. */
    private static final double LEAST_SHARE = 0.6;

    /** One word is mostly the end of one that a hyphen parted. */
    private static final int FEWEST_WORDS = 2;

    /** A line is judged, and shown, by so many characters. */
    private static final int LONGEST_LINE = 1_000;

    private static final Pattern NO_WORDS =
            Pattern.compile("!?\\[!?\\[?[^]]{0,500}+][(\\[][^])]{0,2000}+[])](?:][(\\[][^])]{0,2000}+[])])?"
                    + "|\\w{2,8}://\\S++|</?[a-zA-Z][^<>]{0,2000}+>|&#?\\w{2,8};|\\{[{%:][^{}]{0,500}+}|~~[^~]{1,2000}+~~"
                    + "|^\\s*+(?:\\d{1,3}[.)]\\s|\\.\\. .*|:[\\w-]++:.*)");

    /** Those within a line have one. */
    private static final Literals MARKUP = Literals.of("[", "://", "<", "&", "{", "~~");

    private static final Pattern UNDERLINE = Pattern.compile("([-=~^+*#_\"])\\1{2,}+\\s*+");

    /** That of the {@code reading} of {@code text}. */
    public static TextCoverage of(String uri, String text, DocumentReader.Readable reading) {
        List<Passage> passages = reading.parts().stream()
                .flatMap(part -> part.passages().stream())
                .toList();
        List<ExtractedClaim> claims = passages.stream()
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .toList();
        if (reading.objects() > 0 || passages.stream().anyMatch(passage -> ChatPassages.isMessage(passage.heading())))
            return new TextCoverage(claims, List.of());
        List<String> written = List.of(text.split("\r?\n"));
        List<String> markdown = DocumentReader.Format.of(uri, written).asMarkdown(written);
        return new TextCoverage(
                claims,
                leftOut(MarkdownLines.stripped(HtmlBlocks.plain(HtmlTables.plain(markdown)), new TreeMap<>()), claims));
    }

    /** The sentences and lines of code of a short {@code text}, such as the word of an agent, whose words stand in none of its {@code claims}; no headings. */
    public static List<String> sentencesLeftOut(String text, List<ExtractedClaim> claims) {
        List<Set<String>> said = claims.stream()
                .map(one -> Set.copyOf(words(one.claim().text().replace('_', ' '))))
                .toList();
        return text.lines()
                .filter(line -> BlockMarks.heading(line).isEmpty()
                        && BlockMarks.fence(line).isEmpty())
                .map(line ->
                        Texts.folded(line.substring(BlockMarks.listMark(line))).strip())
                .flatMap(line -> Sentences.of(line).stream().map(span -> line.substring(span.from(), span.to())))
                .filter(sentence -> {
                    List<String> words = words(sentence.replace('_', ' '));
                    return said.stream()
                            .noneMatch(claim ->
                                    words.stream().filter(claim::contains).count() >= LEAST_SHARE * words.size());
                })
                .toList();
    }

    private static List<Line> leftOut(List<String> lines, List<ExtractedClaim> claims) {
        Map<String, NavigableSet<Integer>> said = new HashMap<>();
        for (ExtractedClaim claim : claims)
            for (String word : words(claim.heading() + " " + claim.claim().text()))
                said.computeIfAbsent(word, first -> new TreeSet<>())
                        .add(claim.source().line());
        List<Line> found = new ArrayList<>();
        SecretsInCode.withhold(lines);
        NoteFacts front = NoteFacts.of(lines);
        String fence = "";
        for (int at = front.begin(); at < front.end(); at++) {
            String line = lines.get(at);
            boolean code = !fence.isEmpty();
            fence = BlockMarks.fenceBehind(line, fence);
            if (code == fence.isEmpty() || !code && isHeading(lines, at)) continue;
            line = line.substring(0, Math.min(line.length(), LONGEST_LINE));
            String plain = MarkdownInline.plain(
                    MARKUP.in(line) || !line.isEmpty() && !Character.isLetter(line.charAt(0))
                            ? NO_WORDS.matcher(line).replaceAll(" ")
                            : line);
            List<String> words = words(plain);
            boolean goesOn = at > 0 && lines.get(at - 1).stripTrailing().endsWith("\u2010") && !words.isEmpty();
            // the end of a word that a manual page has parted stands in no claim by itself
            if (!isLearned(words.subList(goesOn ? 1 : 0, words.size()), at + 1, said))
                found.add(new Line(at + 1, code ? Kind.CODE : kind(lines, at), line.strip()));
        }
        return found;
    }

    private static boolean isHeading(List<String> lines, int at) {
        return BlockMarks.heading(lines.get(at)).isPresent()
                || at + 1 < lines.size() && UNDERLINE.matcher(lines.get(at + 1)).matches();
    }

    private static boolean isLearned(List<String> words, int line, Map<String, NavigableSet<Integer>> said) {
        long near = words.stream()
                .map(said::get)
                .filter(lines -> lines != null
                        && !lines.subSet(line - ABOVE, line + BELOW).isEmpty())
                .count();
        return words.size() < FEWEST_WORDS || near >= LEAST_SHARE * words.size();
    }

    /** A question may go on in the next line. */
    private static Kind kind(List<String> lines, int at) {
        String line = lines.get(at);
        if (BlockMarks.indent(line) >= MarkdownPassages.INSET
                && BlockMarks.listMark(line) == 0
                && !PlainPassages.isProse(line)) return Kind.CODE;
        if (MarkdownInline.plain(line).stripTrailing().endsWith(":")) return Kind.LEAD_IN;
        boolean goesOn =
                at + 1 < lines.size() && BlockMarks.listMark(lines.get(at + 1)) == 0 && !Assertion.closed(line);
        return line.indexOf('?') >= 0 || goesOn && lines.get(at + 1).indexOf('?') >= 0 ? Kind.QUESTION : Kind.TEXT;
    }

    /** How many lines of text and code are left out. */
    public int lost() {
        return (int) leftOut.stream()
                .filter(line -> line.kind() == Kind.TEXT || line.kind() == Kind.CODE)
                .count();
    }

    /** Without the quotes of code. */
    private static List<String> words(String text) {
        return Assertion.words(text.replace('\'', ' ').replace('\u2019', ' '));
    }
}
