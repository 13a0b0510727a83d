package dev.darm.memory.encoding;

import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Items of Markdown's lists, and lines that are meant as such, which {@link ClaimExtractor} would lose, or part from what they speak of. */
final class LooseItems {

    private static final int LONGEST_LINE = 600;
    private static final int FEWEST_WORDS = 5;

    /** "Cancelled, not needed any more". */
    private static final Pattern BEHIND_A_VERDICT = Pattern.compile("[,;:(]| [-\u2013] ");

    private static final Pattern EMPTY_FIELD = Pattern.compile("\\p{L}[^:.]{1,40}:");

    private static final Pattern FIGURE =
            Pattern.compile("\\b(?:\\d+|once|twice|daily|weekly|monthly|yearly|every)\\b");
    private static final Pattern SUPPOSED = Pattern.compile("(?i)(?:if|when|unless|wenn|falls|si)\\b");

    private static final Pattern LETTERED = Pattern.compile("( {2,12}|\\t{1,3})([a-z])[.)] +(?=\\S)");

    /** Words with single spaces, and none of the signs of code. */
    private static final Pattern OF_AN_ADDRESS = Pattern.compile(
            "(?: {4}|\\t)(?=.{0,80}$)(?=.*\\p{Ll})[\\p{Lu}\\d][\\p{L}\\d.,:'@+()-]*+(?: [\\p{L}\\d.,'@+()-]++){0,7}\\s*+");

    private static final Pattern PERSON =
            Pattern.compile("(?:\\p{Lu}[\\p{L}.'-]{0,30} ){1,3}\\p{Lu}\\p{Ll}[\\p{L}'-]{0,30}\\s*+");

    private static final Pattern BROKEN_NAME =
            Pattern.compile("@?\\p{L}[\\p{L}\\d_'-]{0,30}(?: \\p{Lu}[\\p{L}.'-]{0,30}){0,2} {2,}");

    /** "Deputy - the head of a single building", as all of its item. */
    private static final Pattern DEFINITION = Pattern.compile(
            "(?m)^[-*+] \\p{Lu}[^\\n:]{1,60}? [-\u2013\u2014] (?:an?|the) [^\\n]{15,600}[\\p{L})](?=\\n\\n|\\n[-*+] |\\z)");

    private static final Pattern STEP = Pattern.compile("\\d{1,2}[.)] .{3,200}[\\p{L}\\p{N})`]\\.?\\s*+");

    private static final Pattern BREAKS_OFF =
            Pattern.compile("\\S \\S++ (?:\\S*\\p{L},|by|of|to|with|for|upon|through|if|are|is|be|includes?|must|shall"
                    + "|durch|bei|\u00FCber|f\u00FCr|von|wenn|sind|ist|par|de|sont|si|por)\\s*+$");

    private LooseItems() {}

    /** {@code passage} with a full stop behind each definition that has no verb, where there is no heading: it would be lost. */
    static Passage withDefinitions(Passage passage) {
        if (!new Place(passage.heading()).isUnknown()
                || BlockMarks.listMark(passage.text()) == 0
                || passage.text().contains("```")) return passage;
        String text = DEFINITION
                .matcher(passage.text())
                .replaceAll(one -> Assertion.states(one.group().substring(2)) ? "$0" : "$0.");
        if (OuterItems.isPlain(passage)) text = withClosedItems(text);
        return text.equals(passage.text()) || text.length() > Passage.MAX_CHARS ? passage : passage.withText(text);
    }

    /** The same for each item of some length that states nothing by its words: without a heading it would complete nothing, as "Ada working on the pump" does below one. */
    private static String withClosedItems(String text) {
        List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
        List<PassageBlocks.Block> blocks = PassageBlocks.of(text, 0);
        for (int at = 0; at < blocks.size(); at++) {
            if (!(blocks.get(at) instanceof PassageBlocks.Item item)) break;
            String words = item.text().toString();
            boolean heads = at + 1 < blocks.size()
                    && blocks.get(at + 1) instanceof PassageBlocks.Item next
                    && !next.parents().isEmpty();
            if (item.parents().isEmpty()
                    && !heads
                    && Assertion.words(words).size() >= FEWEST_WORDS
                    && Character.isLetterOrDigit(words.charAt(words.length() - 1))
                    && ClaimExtractor.isFragment(item, false))
                lines.set(
                        OuterItems.lastLine(item),
                        lines.get(OuterItems.lastLine(item)).stripTrailing() + ".");
        }
        return String.join("\n", lines);
    }

    /** Changes those of {@code lines} from the index {@code from} on, line for line. */
    static void mend(List<String> lines, int from) {
        String fence = "";
        for (int at = from; at + 1 < lines.size(); at++) {
            String line = lines.get(at);
            boolean code = !fence.isEmpty();
            fence = BlockMarks.fenceBehind(line, fence);
            if (code || line.isBlank() || line.length() > LONGEST_LINE) continue;
            leadItemsIn(lines, at);
            line = lines.get(at);
            if (BlockMarks.listMark(line) > 0) lettered(lines, at + 1);
            else if (line.stripTrailing().endsWith(":")) address(lines, BlockMarks.behindBlank(lines, at + 1));
            if (STEP.matcher(line).matches()) command(lines, at);
            if (BlockMarks.heading(line).isPresent()) people(lines, BlockMarks.behindBlank(lines, at + 1));
            List<Integer> items = below(lines, at);
            if (items.isEmpty()) continue;
            if (BlockMarks.listMark(line) == 0) fields(lines, at, items);
            else takeVerdict(lines, at, items);
        }
    }

    /** Has the lines of plain text that end with a comma lead their items in; behind any other, a dash may be that of a wrapped sentence. */
    static void leadInByCommas(List<String> lines) {
        for (int at = 0; at < lines.size(); at++)
            if (lines.get(at).endsWith(",") && BlockMarks.indent(lines.get(at)) == 0) leadItemsIn(lines, at);
    }

    /** Ends the line {@code at} with a colon where it is {@linkplain #isOpenBeforeItems open}. */
    private static void leadItemsIn(List<String> lines, int at) {
        if (lines.get(at).length() <= LONGEST_LINE && isOpenBeforeItems(lines, at))
            lines.set(at, Texts.withoutClosing(lines.get(at), ", \t") + ":");
    }

    /** Whether the sentence on the line {@code at} breaks off, and the list below goes on with it: statutes set no colon behind "Membership ends by", and a comma behind "Es ist verboten". */
    private static boolean isOpenBeforeItems(List<String> lines, int at) {
        String line = lines.get(at);
        int next = BlockMarks.behindBlank(lines, at + 1);
        if (next == lines.size()
                || BlockMarks.listMark(lines.get(next)) == 0
                || BlockMarks.listMark(line) > 0 && BlockMarks.indent(lines.get(next)) <= BlockMarks.indent(line) + 1
                || BlockMarks.heading(line).isPresent()
                || !BREAKS_OFF.matcher(line).find()) return false;
        // "With best wishes," may have a name behind a dash
        if (line.stripTrailing().endsWith(",") && !isAnItem(lines, BlockMarks.behindBlank(lines, next + 1)))
            return false;
        String item = Suppositions.words(lines.get(next));
        return item.endsWith(",")
                || item.endsWith(";")
                || !item.isEmpty() && Character.isLowerCase(item.charAt(0)) && !Assertion.states(item);
    }

    private static boolean isAnItem(List<String> lines, int at) {
        return at < lines.size() && BlockMarks.listMark(lines.get(at)) > 0;
    }

    /** A numbered step leads in the command right below it, with a colon or without: under its heading alone that would not say what it is for. */
    private static void command(List<String> lines, int step) {
        int fence = BlockMarks.behindBlank(lines, step + 1);
        if (fence + 2 >= lines.size() || !lines.get(fence).strip().startsWith("```")) return;
        // "Do not use the old script." may stand before the new one
        if (Texts.words(lines.get(step)).stream().anyMatch(Statements::negates)) return;
        String first = lines.get(fence + 1).strip();
        if (ClaimExtractor.isForAShell(lines.get(fence).strip().substring(3).strip(), first)
                && lines.get(fence + 2).strip().equals("```")
                && first.length() <= ClaimExtractor.CODE_CHARS)
            lines.set(step, Texts.withoutClosing(lines.get(step), ". \t") + ":");
    }

    /** Markdown knows no items "a." and "b.", and each letter would end the sentence before it. */
    private static void lettered(List<String> lines, int first) {
        char next = 'a';
        for (int at = first; at < lines.size(); at++, next++) {
            Matcher item = LETTERED.matcher(lines.get(at));
            if (!item.lookingAt() || item.group(2).charAt(0) != next) return;
            lines.set(at, item.replaceFirst("$1- "));
        }
    }

    /** An address or a card that is indented as code is, and too long to be read as that, becomes one line. */
    private static void address(List<String> lines, int first) {
        // first, or each line of a long block that ends with a colon would look at all behind it
        if (!lines.get(first - 1).isBlank()) return;
        int end = endOfParagraph(lines, first, OF_AN_ADDRESS);
        if (end - first <= ClaimExtractor.CODE_LINES) return;
        String whole = lines.subList(first, end).stream().map(String::strip).collect(Collectors.joining("; "));
        if (whole.length() > ClaimExtractor.CODE_CHARS) return;
        for (int at = first; at < end; at++)
            lines.set(at, at == first ? " ".repeat(MarkdownPassages.INSET) + whole : "");
    }

    /** Names below a heading, one a line, are a list: run together they state nothing. */
    private static void people(List<String> lines, int first) {
        int end = Math.max(endOfParagraph(lines, first, PERSON), endOfBrokenLines(lines, first));
        for (int at = first; end - first > 1 && at < end; at++)
            lines.set(at, "- " + lines.get(at).strip());
    }

    /** The index behind a paragraph of three or more names of any form, which Markdown's two spaces keep on their lines; else {@code first}. */
    private static int endOfBrokenLines(List<String> lines, int first) {
        int last = first;
        while (last < lines.size() && BROKEN_NAME.matcher(lines.get(last)).matches()) last++;
        int end = last < lines.size()
                        && !lines.get(last).isBlank()
                        && Character.isLetter(lines.get(last).charAt(0))
                        && !Assertion.closed(lines.get(last).strip())
                ? last + 1
                : last;
        return end - first > 2 && (end == lines.size() || lines.get(end).isBlank()) ? end : first;
    }

    /** The index behind the paragraph at {@code first} if all its lines are of one {@code form}; else {@code first}. */
    private static int endOfParagraph(List<String> lines, int first, Pattern form) {
        int end = first;
        while (end < lines.size() && form.matcher(lines.get(end)).matches()) end++;
        return end == lines.size() || lines.get(end).isBlank() ? end : first;
    }

    /** The items right below the line {@code at}, where they are one line each and of one level; none otherwise. */
    private static List<Integer> below(List<String> lines, int at) {
        int margin = BlockMarks.listMark(lines.get(at)) == 0 ? -1 : BlockMarks.indent(lines.get(at)) + 1;
        int first = BlockMarks.behindBlank(lines, at + 1);
        List<Integer> items = new ArrayList<>();
        for (int next = first; next < lines.size() && !lines.get(next).isBlank(); next++) {
            String line = lines.get(next);
            if (BlockMarks.listMark(line) > 0 && BlockMarks.indent(line) <= margin) break;
            if (BlockMarks.listMark(line) == 0
                    || line.length() > LONGEST_LINE
                    || BlockMarks.indent(line) != BlockMarks.indent(lines.get(first))) return List.of();
            items.add(next);
        }
        return items;
    }

    /** Empty fields, "Date:" and "Amount:", are what their lead-in asks for. */
    private static void fields(List<String> lines, int at, List<Integer> items) {
        String lead = Suppositions.words(lines.get(at));
        if (items.size() < 2
                || BlockMarks.heading(lines.get(at)).isPresent()
                || !Assertion.states(lead.replaceFirst(":$", "."))
                || !items.stream()
                        .allMatch(item -> EMPTY_FIELD
                                .matcher(Suppositions.words(lines.get(item)))
                                .matches())) return;
        lines.set(at, lines.get(at).replaceFirst("\\.\\s*+$", ":"));
        for (int item : items) lines.set(item, lines.get(item).replaceFirst(":(?=[*_]{0,2}\\s*+$)", ""));
    }

    /** A long item takes the only one below it where that says what became of it, or it would stand as still to be done. */
    private static void takeVerdict(List<String> lines, int at, List<Integer> items) {
        String parent = Suppositions.words(lines.get(at));
        String verdict = Suppositions.words(lines.get(items.getFirst()));
        if (items.size() > 1
                || parent.length() <= Place.LONGEST_PART
                || parent.endsWith(":")
                || !Place.decides(BEHIND_A_VERDICT.split(verdict, 2)[0].strip())) return;
        String whole = lines.get(at).stripTrailing().replaceFirst("\\.$", "") + ". " + verdict;
        int mark = BlockMarks.listMark(whole);
        lines.set(at, whole.substring(0, mark) + InnerPoints.joined(whole.substring(mark)));
        lines.set(items.getFirst(), "");
    }

    /**
     * {@code passage}, and one more for each of its items that leads others in and has a figure of its own: "Stoves are emptied 5 times a year:". Items that are sentences
     * do not take it along, and it has to stay as it is, to head them. One that is too long to head them would be lost, with or without a figure.
     */
    static List<Passage> withLeadIns(Passage passage) {
        if (!passage.text().contains(":\n") || passage.text().contains("```")) return List.of(passage);
        List<String> lines = passage.text().lines().toList();
        List<Passage> all = new ArrayList<>(List.of(passage));
        List<ExtractedClaim> claims = List.of();
        for (int at = 0; at + 1 < lines.size(); at++) {
            String line = lines.get(at).strip();
            int mark = BlockMarks.listMark(line);
            if (mark == 0 || !line.endsWith(":") || line.length() > LONGEST_LINE) continue;
            String words = line.substring(mark);
            // its other sentences are claims anyway
            String lead = words.substring(Sentences.of(words).getLast().from());
            String kept = LeadIns.beforeSentences(lead);
            if (kept.equals(lead)) continue;
            boolean tooLongToHead = words.length() > Place.LONGEST_PART;
            if (tooLongToHead && claims.isEmpty()) claims = ClaimExtractor.extract(passage);
            if (tooLongToHead
                    ? claims.stream().noneMatch(one -> one.claim().text().contains(lead))
                    : hasAFigureAboveSentences(lead, lines, at))
                all.add(new Passage(
                        passage.uri(), passage.firstLine() + at, passage.heading(), kept, Optional.empty()));
        }
        return all;
    }

    private static boolean hasAFigureAboveSentences(String lead, List<String> lines, int at) {
        List<Integer> items = below(lines, at);
        return FIGURE.matcher(lead).find()
                && !SUPPOSED.matcher(lead).lookingAt()
                && !items.isEmpty()
                && items.stream()
                        .allMatch(item -> LeadIns.areSentences(lines.get(item).strip()));
    }
}
