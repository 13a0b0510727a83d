package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.PassageBlocks.Block;
import dev.darm.memory.encoding.PassageBlocks.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A list of things of which some have items of their own. {@link ClaimExtractor} would make one claim of the others, which seems to be all of them: "Spade; Hoe"
 * without the saw that has two kinds. So that claim is written out with every thing, each with its items in brackets, for these may deny it: "Windows (not yet)".
 */
final class DividedList {

    /** @param below all items under it, on any level */
    private record Thing(Item item, List<Item> below, boolean led) {

        /** Those right below it that say nothing alone. */
        List<String> parts() {
            return below.stream()
                    .filter(one -> one.parents().size() == 1 && isAThing(one, led))
                    .map(one -> one.text().toString())
                    .toList();
        }

        String text() {
            List<String> parts = parts();
            if (parts.isEmpty()) return item.text().toString();
            return item.text() + " (" + String.join(", ", parts) + (parts.size() < below.size() ? ", \u2026)" : ")");
        }
    }

    private DividedList() {}

    /** {@code passage} alone where it is no such list; else the whole list, and each thing that has items, which stay claims of their own. */
    static List<Passage> whole(Passage passage) {
        if (!passage.text().contains("\n ") && !passage.text().contains("\n\t") || !OuterItems.isPlain(passage))
            return List.of(passage);
        List<Block> blocks = PassageBlocks.of(passage.text(), 0);
        boolean led = !blocks.isEmpty()
                && blocks.getFirst() instanceof PassageBlocks.Prose lead
                && lead.text().toString().endsWith(":");
        List<Thing> things = things(blocks.subList(led ? 1 : 0, blocks.size()), led);
        // only one with such parts would be missing
        if (things.stream().map(thing -> thing.parts().isEmpty()).distinct().count() < 2) return List.of(passage);
        String all = things.stream().map(Thing::text).collect(Collectors.joining("; "));
        List<String> lines = new ArrayList<>(List.of(passage.text().split("\n", -1)));
        String above = String.join(
                "\n", lines.subList(0, things.getFirst().item().text().line(0)));
        Optional<String> whole = led
                ? Optional.of(above.stripTrailing() + " " + all + ".")
                : HeadedList.name(passage.heading()).map(name -> name + ": " + all);
        if (whole.isEmpty() || all.length() > HeadedList.MOST_CHARS) return List.of(passage);

        List<Passage> passages = new ArrayList<>(List.of(passage.withText(whole.get())));
        for (Thing thing : things) {
            if (thing.below().isEmpty()) continue;
            // as a label it gives no claim by itself
            int last = OuterItems.lastLine(thing.item());
            lines.set(last, lines.get(last).stripTrailing() + ":");
            passages.add(LeadIns.part(
                    passage,
                    lines,
                    thing.item().text().line(0),
                    OuterItems.lastLine(thing.below().getLast()) + 1));
        }
        return passages;
    }

    /** None unless all {@code blocks} are items, and the outermost say nothing alone. */
    private static List<Thing> things(List<Block> blocks, boolean led) {
        List<Thing> things = new ArrayList<>();
        for (Block block : blocks) {
            if (!(block instanceof Item item)) return List.of();
            if (!item.parents().isEmpty() && !things.isEmpty())
                things.getLast().below().add(item);
            else if (isAThing(item, led)) things.add(new Thing(item, new ArrayList<>(), led));
            else return List.of();
        }
        return things;
    }

    private static boolean isAThing(Item item, boolean led) {
        return HeadedList.namesAThing(item) && ClaimExtractor.isFragment(item, led);
    }
}
