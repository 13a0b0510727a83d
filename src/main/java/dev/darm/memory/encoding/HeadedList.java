package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.PassageBlocks.Item;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A list of things right below a heading, of which a few pass for sentences, as "200 g flour" does by its number. {@link ClaimExtractor} would make one claim of the
 * others, which seems to be all of them. So that claim is written out with every item, and the few stay claims of their own too.
 */
final class HeadedList {

    static final int MOST_CHARS = 1000;
    private static final int LONGEST_HEADING = 60;
    private static final Pattern NO_THING = Pattern.compile("[.?!:\u2026](?: |$)");

    private HeadedList() {}

    /** {@code passage} alone where it is no such list. */
    static List<Passage> whole(Passage passage) {
        String text = passage.text();
        if (BlockMarks.listMark(text) == 0 || text.indexOf('\u2028') >= 0) return List.of(passage);
        List<PassageBlocks.Block> blocks = PassageBlocks.of(text, 0);
        if (!blocks.stream().allMatch(HeadedList::isThing)) return List.of(passage);
        List<Item> items = blocks.stream().map(Item.class::cast).toList();
        List<Item> fragments = items.stream()
                .filter(item -> ClaimExtractor.isFragment(item, false))
                .toList();
        if (fragments.size() == items.size() || fragments.size() < Math.max(2, items.size() / 2))
            return List.of(passage);
        String all = items.stream().map(item -> item.text().toString()).collect(Collectors.joining("; "));
        Optional<String> name = name(passage.heading());
        if (name.isEmpty() || all.length() > MOST_CHARS) return List.of(passage);
        String[] lines = text.split("\n", -1);
        for (Item item : fragments) Arrays.fill(lines, item.text().line(0), OuterItems.lastLine(item) + 1, "");
        return List.of(passage.withText(name.get() + ": " + all), passage.withText(String.join("\n", lines)));
    }

    private static boolean isThing(PassageBlocks.Block block) {
        return block instanceof Item item && item.parents().isEmpty() && namesAThing(item);
    }

    static boolean namesAThing(Item item) {
        return !item.text().toString().isEmpty()
                && !NO_THING.matcher(item.text().toString()).find();
    }

    /** The innermost heading that is no date. */
    static Optional<String> name(String heading) {
        if (new Place(heading).isOneOf(ClaimExtractor.LISTS_OF_LINKS)) return Optional.empty();
        return Headings.split(heading).reversed().stream()
                .filter(part -> SaidAt.of(part).isEmpty())
                .findFirst()
                .filter(part -> part.length() <= LONGEST_HEADING
                        && BlockMarks.keyValue(part + ": x")
                        && !NO_THING.matcher(part).find());
    }
}
