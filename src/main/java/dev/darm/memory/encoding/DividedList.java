package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.PassageBlocks.Block;
import dev.darm.memory.encoding.PassageBlocks.Item;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A list of things of which some have items of their own. {@link ClaimExtractor} would make one claim of the others, which seems to be all of them: "Spade; Hoe"
 * without the rake that has two kinds. So the list without these parts is one passage, and the items that are divided, with their parts, are another.
 */
final class DividedList {

    private DividedList() {}

    /** {@code passage} alone where it is no such list. */
    static List<Passage> whole(Passage passage) {
        if (!passage.text().contains("\n ") || !OuterItems.isPlain(passage)) return List.of(passage);
        List<Block> blocks = PassageBlocks.of(passage.text(), 0);
        boolean led = !blocks.isEmpty()
                && blocks.getFirst() instanceof PassageBlocks.Prose lead
                && lead.text().toString().endsWith(":");
        List<Block> listed = blocks.subList(led ? 1 : 0, blocks.size());
        if (!listed.stream().allMatch(block -> block instanceof Item item && isPart(item, led)))
            return List.of(passage);
        List<Item> items = listed.stream().map(Item.class::cast).toList();

        Set<String> divided = items.stream()
                .filter(item -> item.parents().size() == 1 && ClaimExtractor.isFragment(item, led))
                .map(item -> item.parents().getFirst())
                .collect(Collectors.toSet());
        if (divided.isEmpty() || items.stream().allMatch(item -> divided.contains(outermost(item))))
            return List.of(passage);

        String[] list = passage.text().split("\n", -1);
        String[] parts = list.clone();
        for (int at = 0; at < items.size(); at++) {
            Item item = items.get(at);
            int end = at + 1 < items.size() ? items.get(at + 1).text().line(0) : list.length;
            if (!divided.contains(outermost(item)))
                Arrays.fill(parts, item.text().line(0), end, "");
            else if (!item.parents().isEmpty()) Arrays.fill(list, item.text().line(0), end, "");
        }
        Arrays.fill(parts, 0, items.getFirst().text().line(0), "");
        // the lead-in gives no claim there, but behind one more items count as fragments
        if (led)
            parts[0] = lastSentence(
                    ((PassageBlocks.Prose) blocks.getFirst()).text().toString());
        return Stream.of(list, parts)
                .map(lines -> passage.withText(String.join("\n", lines).stripTrailing()))
                .toList();
    }

    private static String lastSentence(String text) {
        return text.substring(Sentences.of(text).getLast().from());
    }

    private static String outermost(Item item) {
        return item.parents().isEmpty()
                ? item.text().toString()
                : item.parents().getFirst();
    }

    /** An outermost item that says something alone is a claim of its own, and the list is then a {@link MixedList}. */
    private static boolean isPart(Item item, boolean led) {
        return !item.parents().isEmpty() || !item.text().toString().isEmpty() && ClaimExtractor.isFragment(item, led);
    }
}
