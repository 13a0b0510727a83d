package dev.darm.memory.encoding;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Paragraphs that are indented below a name, as minutes have them below "B. Library" and lists of people below "Ann Lee". They would be taken for code or run into that
 * name; so they lose their indentation, and the name heads them.
 */
final class IndentedSections {

    private static final int MOST_WORDS = 8;
    private static final int FEWEST_WORDS_BELOW = 3;
    private static final int LONGEST_LINE = 400;

    /** "B. ", "(b) ", "IV. " and "2. ". */
    private static final Pattern MARK =
            Pattern.compile("(?:\\(?(?:[A-Za-z]|[IVX]{2,5}+|[ivx]{2,5}+)[.)]|(?<number>\\d{1,2}+[.)]))[ \\t]++(?=\\S)");

    private static final Pattern NAME = Pattern.compile("\\p{Lu}[\\p{L}\\p{M} &/'\u2019(),-]*+(?<=[\\p{L})])");

    /** The letter of "J. Smith" may be a part of the name. */
    private static final Pattern INITIAL = Pattern.compile("[A-Z]\\. \\p{Lu}[\\p{L}'-]++(?: \\p{Lu}[\\p{L}'-]++)?");

    private static final Pattern REMARK = Pattern.compile(" \\([^()]*+\\)$");

    /** Such a line opens a letter, or stands above what a program says. */
    private static final Pattern NO_NAME = Pattern.compile(
            "(?:Hi|Hello|Hey|Dear|Hallo|Liebe[rs]?|Bonjour|Hola)\\b.*|(?i).*\\b(?:examples?|outputs?|errors?|messages?|usage)");

    /** Right above an indented line this begins a sentence: "Our new treasurer" above "Bo Lund starts in May." */
    private static final Pattern HANGS = Pattern.compile("(?:Our|My|Their|His|Her|Yesterday|Today|Tomorrow) ");

    /** Words at the end of a name that only look like verbs. */
    private static final Pattern NO_VERB = Pattern.compile(
            "(?:report|update|review|note|list|result|change|request|record|cost|question|link)s?|business|news|hours");

    private final List<String> lines;
    private final boolean markdown;
    private final boolean unmarked;

    private IndentedSections(List<String> lines, boolean markdown, boolean unmarked) {
        this.lines = lines;
        this.markdown = markdown;
        this.unmarked = unmarked;
    }

    /** Changes {@code lines} of Markdown, line for line, and adds the names to {@code titles}, by the index of the line from which each holds. */
    static void ofMarkdown(List<String> lines, TreeMap<Integer, String> titles) {
        new IndentedSections(lines, true, true).lift(titles);
    }

    /** The same for plain text; {@code restructured} text has terms of its own for names without a mark. */
    static void ofText(List<String> lines, boolean restructured, TreeMap<Integer, String> titles) {
        new IndentedSections(lines, false, !restructured).lift(titles);
    }

    private void lift(TreeMap<Integer, String> titles) {
        String fence = "";
        int behind = 0;
        for (int at = 0; at < lines.size(); at++) {
            fence = BlockMarks.fenceBehind(lines.get(at), fence);
            boolean begins = at == behind
                    || lines.get(at - 1).isBlank()
                    || BlockMarks.heading(lines.get(at - 1)).isPresent();
            if (!fence.isEmpty() || at < behind || !begins || !mayHead(at)) continue;
            int end = BlockMarks.behindIndented(lines, at + 1, 0);
            // prose may have only its first lines further in
            boolean whole = end == lines.size() || lines.get(end).isBlank() || mayHead(end) && isIndented(end + 1);
            if (end > at + 1 && whole && lift(at, end, titles)) behind = end;
        }
    }

    private boolean mayHead(int at) {
        String line = lines.get(at);
        return !line.isBlank() && line.length() <= LONGEST_LINE && BlockMarks.indent(line) == 0;
    }

    private boolean isIndented(int at) {
        return at < lines.size() && !lines.get(at).isBlank() && BlockMarks.indent(lines.get(at)) > 0;
    }

    /** Whether the lines from {@code at} to {@code end} were such a section. */
    private boolean lift(int at, int end, TreeMap<Integer, String> titles) {
        String line = lines.get(at).stripTrailing();
        Matcher mark = MARK.matcher(line);
        boolean marked = mark.lookingAt();
        // a remark on the name may have had no room in its line
        boolean wraps = marked
                && end > at + 2
                && lines.get(at + 2).isBlank()
                && lines.get(at + 1).strip().startsWith("(");
        int below = wraps ? at + 2 : at + 1;
        int first = BlockMarks.behindBlank(lines, below);
        String words = line.substring(marked ? mark.end() : 0)
                + (wraps ? " " + lines.get(at + 1).strip() : "");
        String name =
                Texts.folded(markdown ? MarkdownInline.plain(words) : words).strip();
        boolean names = isAName(name);
        boolean tells = names && tells(Texts.words(REMARK.matcher(name).replaceFirst("")));
        boolean apart = first > below;
        boolean takes;
        // the other numbered items are read as a list, and in Markdown what stands apart below a bare name is code
        if (!marked)
            takes = names
                    && !tells
                    && unmarked
                    && (apart || !HANGS.matcher(name).lookingAt())
                    && !(markdown && apart)
                    && areAllProse(first, end);
        else if (mark.group("number") == null) takes = (names && !tells || apart) && isProse(first, end);
        else takes = names && apart && (!markdown || wraps || Assertion.states(name)) && isProse(first, end);
        if (!takes) return false;
        int inset = BlockMarks.indent(lines.get(first));
        // what stands apart may be code, and nothing would tell it any more
        UnaryOperator<String> code = SecretsInCode.lineByLine();
        for (int inner = apart ? first : endOfParagraph(first, end); inner < end; inner++)
            lines.set(inner, code.apply(lines.get(inner)));
        for (int inner = first; inner < end; inner++) lines.set(inner, BlockMarks.outdented(lines.get(inner), inset));
        if (!names) return true;
        if (!tells) for (int inner = at; inner < below; inner++) lines.set(inner, "");
        Map.Entry<Integer, String> outer = titles.floorEntry(end);
        titles.putIfAbsent(end, outer == null ? "" : outer.getValue());
        titles.put(at, INITIAL.matcher(line).matches() ? line : name);
        return true;
    }

    /** "Youth Group report" is one, though its last word may be a verb. One with a figure says something itself. */
    private static boolean isAName(String name) {
        if (name.length() > Place.LONGEST_PART
                || !NAME.matcher(name).matches()
                || NO_NAME.matcher(name).matches()) return false;
        String bare = REMARK.matcher(name).replaceFirst("");
        List<String> words = Texts.words(bare);
        if (words.size() > MOST_WORDS || StopWords.isFunction(words.getLast()) && !bare.endsWith(" one")) return false;
        return !Assertion.states(bare)
                || !words.getLast().endsWith("ed")
                        && words.subList(0, words.size() - 1).stream()
                                .allMatch(word -> Character.isUpperCase(word.charAt(0)) || word.matches("and|of|&"));
    }

    /** Whether {@code words} have a verb behind a subject: "Hall closed", "Ann Lee resigns", "Una owes Bo". As a heading they would be no claim. */
    private static boolean tells(List<String> words) {
        for (int at = 1; at < words.size(); at++) {
            String word = words.get(at);
            if (isCapital(word) || NO_VERB.matcher(word).matches() || !isCapital(words.get(at - 1))) continue;
            boolean amongNames = at > 1 || at + 1 < words.size() && isCapital(words.get(at + 1));
            if (Assertion.verb(word) || word.endsWith("ed") || word.endsWith("s") && amongNames) return true;
        }
        return false;
    }

    private static boolean isCapital(String word) {
        return Character.isUpperCase(word.charAt(0));
    }

    private boolean areAllProse(int from, int end) {
        for (int at = from; at < end; at = BlockMarks.behindBlank(lines, endOfParagraph(at, end)))
            if (!isProse(at, end) && (at == from || BlockMarks.listMark(lines.get(at)) == 0)) return false;
        return true;
    }

    /** Whether the paragraph at {@code from} begins and ends as sentences do. */
    private boolean isProse(int from, int end) {
        String written =
                String.join(" ", lines.subList(from, endOfParagraph(from, end))).strip();
        String text = (markdown ? MarkdownInline.plain(written) : written).strip();
        return !text.isEmpty()
                && Character.isUpperCase(text.charAt(0))
                && (Assertion.closed(text) || text.endsWith("?") || text.endsWith(":"))
                && PlainPassages.isWords(text, FEWEST_WORDS_BELOW);
    }

    private int endOfParagraph(int from, int end) {
        int at = from;
        while (at < end && !lines.get(at).isBlank()) at++;
        return at;
    }
}
