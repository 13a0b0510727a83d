package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.PassageBlocks.Item;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A list behind a lead-in of which some items are sentences and some are not. {@link ClaimExtractor} completes the lead-in with the latter alone, and so would
 * leave out a step: "To clean the mower: Turn the blade", without "Pull the plug first."
 */
final class MixedList {

    /** A longer sentence is no answer any more. */
    private static final int MOST_CHARS = 400;

    private static final Pattern NO_PART = Pattern.compile("[?:]$|[?!\u2026] |[.?!][\"'\u201D\u2019)\\]\u00BB] ");

    /** An item that goes on with the sentence of its lead-in, and would be an order by itself: "light a fire in the garden,". */
    private static final Pattern GOES_ON = Pattern.compile("\\p{Ll}.*(?:[,;]| or| and)");

    private static final Pattern STEP = Pattern.compile("(?m)^[ \\t]*+\\d{1,2}[.)] ");

    private final String text;
    private final List<Item> outermost;
    private final boolean flat;

    /** The items that have items of their own. */
    private final Set<String> parents = new HashSet<>();

    private MixedList(String text, List<PassageBlocks.Block> blocks, List<Item> outermost) {
        this.text = text;
        this.outermost = outermost;
        this.flat = outermost.size() == blocks.size();
        for (PassageBlocks.Block block : blocks) if (block instanceof Item item) parents.addAll(item.parents());
    }

    /** Empty where {@code text} is no such list. */
    private static Optional<MixedList> of(String text) {
        List<PassageBlocks.Block> blocks = PassageBlocks.of(text, 0);
        List<Item> outermost = blocks.stream()
                .filter(block -> block instanceof Item item && item.parents().isEmpty())
                .map(Item.class::cast)
                .toList();
        long fragments = outermost.stream().filter(MixedList::isFragment).count();
        boolean goesOn = !outermost.isEmpty()
                && GOES_ON.matcher(outermost.getFirst().text().toString()).matches();
        return fragments == 0 && !goesOn || fragments == outermost.size()
                ? Optional.empty()
                : Optional.of(new MixedList(text, blocks, outermost));
    }

    private static boolean isFragment(Item item) {
        return ClaimExtractor.isFragment(item, true);
    }

    /** The passage of {@code lead} and of the {@code block} that begins so many lines {@code below} its last, whatever kind of block that is. */
    static String behind(String lead, int below, String block) {
        Optional<MixedList> mixed = of(block);
        return mixed.flatMap(list -> list.inOneSentence(lead))
                .orElseGet(() -> LeadIns.before(lead, block)
                        + "\n".repeat(below)
                        + mixed.map(MixedList::withEllipsis).orElse(block));
    }

    /** {@code passage} with a full stop behind each numbered step that seems no sentence, where others are: the first and the fourth would make one claim. */
    static Passage keepingSteps(Passage passage) {
        String text = passage.text();
        if (BlockMarks.listMark(text) == 0
                || text.contains("```")
                || text.indexOf('\u2028') >= 0
                || !STEP.matcher(text).find()) return passage;
        String[] lines = text.split("\n", -1);
        List<Item> steps = PassageBlocks.of(text, 0).stream()
                .filter(block -> block instanceof Item item
                        && STEP.matcher(lines[item.text().line(0)]).lookingAt())
                .map(Item.class::cast)
                .toList();
        if (steps.stream().allMatch(step -> ClaimExtractor.isFragment(step, false))) return passage;
        for (Item step : steps) {
            String words = step.text().toString();
            int last = step.text().line(words.length() - 1);
            if (ClaimExtractor.isFragment(step, false)
                    && !Assertion.isPhrase(words)
                    && Character.isLetterOrDigit(words.charAt(words.length() - 1)))
                lines[last] = lines[last].stripTrailing() + ".";
        }
        String closed = String.join("\n", lines);
        return closed.equals(text) || closed.length() > Passage.MAX_CHARS ? passage : passage.withText(closed);
    }

    static boolean is(String block) {
        return of(block).isPresent();
    }

    /** Whether {@code block} is a list that stays in pieces, of which the sentences need their lead-in as a heading. */
    static boolean staysInPieces(String block) {
        return of(block)
                .map(list -> list.inOneSentence("").isEmpty())
                .orElseGet(() -> PassageBlocks.of(block, 0).stream()
                        .anyMatch(one -> one instanceof Item item
                                && (item.parents().isEmpty()
                                        || item.parents().getFirst().endsWith(":"))
                                && !isFragment(item)
                                && !item.text().toString().endsWith(":")));
    }

    /** {@code lead} and all items in one sentence; empty where they are too long for that, have items of their own, or are values that may change one by one. */
    private Optional<String> inOneSentence(String lead) {
        List<String> items =
                outermost.stream().map(item -> item.text().toString()).toList();
        if (!flat
                || items.stream()
                        .anyMatch(item -> BlockMarks.keyValue(item)
                                || NO_PART.matcher(item).find())) return Optional.empty();
        String all = items.stream()
                .map(item -> InnerPoints.joined(Texts.withoutClosing(item, ".;, ")))
                .collect(Collectors.joining("; "));
        return all.length() > MOST_CHARS
                ? Optional.empty()
                : Optional.of(Texts.withoutClosing(lead.strip(), ".!: ") + ": " + all + ".");
    }

    /** The list with an ellipsis before its first fragment, so that the claim which these make shows that it is not all. */
    private String withEllipsis() {
        String[] lines = text.split("\n", -1);
        outermost.stream()
                .filter(item ->
                        isFragment(item) && !parents.contains(item.text().toString()))
                .map(item -> item.text().line(0))
                .findFirst()
                .ifPresent(at -> lines[at] = new StringBuilder(lines[at])
                        .insert(BlockMarks.listMark(lines[at]), "\u2026 ")
                        .toString());
        return String.join("\n", lines);
    }
}
