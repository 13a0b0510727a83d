package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.PassageBlocks.Block;
import dev.darm.memory.encoding.PassageBlocks.Item;
import dev.darm.memory.encoding.PassageBlocks.Prose;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Paragraphs and items that each begin with a term, as the settings of a device do: "Delay - Sets how long the oven waits. The maximum is 90 minutes." Each
 * later sentence gets its term, for it would not say of which setting it speaks. One alone may be any sentence with a dash or a colon, so there must be several.
 */
final class TermEntries {

    /** So many different terms below one heading, with one sign behind them. Chosen. */
    private static final int FEWEST = 3;

    private static final Pattern ENTRY = Pattern.compile(
            "(?<term>`[^`]{1,60}`|\\p{Lu}[\\p{L}\\p{N}'\u2019/-]{1,30}+(?: [\\p{L}\\p{N}&%'\u2019/-]{1,30}){0,3}?)(?: \\([^()]{1,60}\\))?"
                    + "(?<sign>:| [-\u2013\u2014]) (?=\\S)");

    /** A term in bold print that ends with a full stop, before its paragraph. */
    private static final Pattern RUN_IN = Pattern.compile(
            "^((?: {0,8}[-*+] )?\\*\\*(?<term>\\p{Lu}[\\p{L}\\p{N}'\u2019/-]{1,30}+(?: [\\p{L}\\p{N}&'\u2019/-]{1,30}+){0,2}))(?:\\.\\*\\*|\\*\\*\\.)(?= \\p{Lu})");

    /** A term in bold print, and a dash. */
    private static final Pattern BOLD =
            Pattern.compile("\\*\\*[^*]{1,60}?(?:\\*\\* [-\u2013\u2014]| [-\u2013\u2014]\\*\\*) [^|]{3,200}");

    /** They judge the first sentence, or say nothing of any. */
    private static final Pattern NO_TERM = Pattern.compile(
            "(?iu)(?:[\\p{L}-]+ )?(?:yes|no|ja|nein|oui|non|notes?|nb|ps|tips?|hints?|caution|attention|remarks?|examples?|updated?|edit|answer|misconception|rumou?r|question|q\\d|a\\d|todo|to do"
                    + "|hinweis|achtung|beispiel|remarque|nota|ejemplo)");

    private record Entry(String term, String sign, Folded text) {}

    private TermEntries() {}

    /** Gives the terms of Markdown among {@code lines}, from the index {@code from} on, a form in which they are known. */
    static void mark(List<String> lines, int from) {
        String fence = "";
        int before = -1;
        for (int at = from; at < lines.size(); at++) {
            String line = lines.get(at);
            fence = BlockMarks.fenceBehind(line, fence);
            if (line.isBlank()) continue;
            if (fence.isEmpty() && line.contains("**")) {
                Matcher runIn = RUN_IN.matcher(line);
                boolean begins = before < at - 1 || at == from || BlockMarks.listMark(line) > 0;
                if (begins && runIn.find() && names(runIn.group("term"))) lines.set(at, runIn.replaceFirst("$1**:"));
                // as a list of their own they would stand under the entry before them
                else if (isBold(lines, at)
                        && (isBold(lines, before) || isBold(lines, BlockMarks.behindBlank(lines, at + 1))))
                    lines.set(at, closed(line.stripTrailing()));
            }
            before = at;
        }
    }

    /** Whether that line is a paragraph of its own with a term in bold print. */
    private static boolean isBold(List<String> lines, int at) {
        return at >= 0
                && at < lines.size()
                && BOLD.matcher(lines.get(at)).lookingAt()
                && (at + 1 == lines.size() || lines.get(at + 1).isBlank());
    }

    private static String closed(String line) {
        String words = MarkdownInline.plain(line);
        return Character.isLetter(line.charAt(line.length() - 1))
                        && !Assertion.states(words)
                        && Assertion.states(words + ".")
                ? line + "."
                : line;
    }

    /** {@code passages} with the term of each entry before its later sentences. */
    static List<Passage> named(List<Passage> passages) {
        Map<String, Set<String>> terms = new HashMap<>();
        List<List<Entry>> entries = passages.stream().map(TermEntries::in).toList();
        for (int at = 0; at < passages.size(); at++)
            for (Entry entry : entries.get(at))
                terms.computeIfAbsent(entry.sign() + passages.get(at).heading(), _ -> new HashSet<>())
                        .add(entry.term());
        List<Passage> named = new ArrayList<>(passages);
        for (int at = 0; at < passages.size(); at++) {
            Passage passage = passages.get(at);
            if (entries.get(at).isEmpty()) continue;
            List<String> lines = new ArrayList<>(List.of(passage.text().split("\n", -1)));
            for (Entry entry : entries.get(at))
                if (terms.getOrDefault(entry.sign() + passage.heading(), Set.of())
                                .size()
                        >= FEWEST) OuterItems.repeat(entry.term(), entry.text(), lines);
            String text = String.join("\n", lines);
            // a paragraph of which each line has a colon would fall into its lines
            if (!text.equals(passage.text())
                    && text.length() <= Passage.MAX_CHARS
                    && PassageBlocks.of(text, 0).size()
                            == PassageBlocks.of(passage.text(), 0).size()) named.set(at, passage.withText(text));
        }
        return named;
    }

    private static List<Entry> in(Passage passage) {
        String text = passage.text();
        if (!OuterItems.isPlain(passage) || !text.contains(": ") && !text.contains(" - ") && Texts.ascii(text))
            return List.of();
        return PassageBlocks.of(text, 0).stream()
                .flatMap(block -> entry(block).stream())
                .toList();
    }

    private static Optional<Entry> entry(Block block) {
        Folded text =
                block instanceof Item item ? item.text() : block instanceof Prose prose ? prose.text() : new Folded();
        Matcher entry = ENTRY.matcher(text.toString());
        return entry.lookingAt() && names(entry.group("term"))
                ? Optional.of(new Entry(entry.group("term"), entry.group("sign").equals(":") ? ":" : "-", text))
                : Optional.empty();
    }

    static boolean names(String term) {
        return term.startsWith("`")
                || OuterItems.isAName(term) && !NO_TERM.matcher(term).matches() && !Place.decides(term);
    }
}
