package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.PassageBlocks.Block;
import dev.darm.memory.encoding.PassageBlocks.Item;
import dev.darm.memory.encoding.PassageBlocks.Prose;
import java.util.ArrayList;
import java.util.List;

/** A paragraph or an item with the sentences that {@link ClaimExtractor} will find in it, and their places in the text of the passage: there they can be joined or named. */
record WrittenParagraph(boolean item, List<Sentence> sentences) {

    /**
     * @param words with their white space folded
     * @param from where it begins in the text of its passage
     * @param to behind its last character there
     */
    record Sentence(String words, int from, int to) {}

    /** Those of {@code passage} in order; none of code and of a message. */
    static List<WrittenParagraph> in(Passage passage) {
        if (!OuterItems.isPlain(passage)) return List.of();
        String text = passage.text();
        List<String> lines = List.of(text.split("\n", -1));
        int[] starts = new int[lines.size()];
        for (int at = 1; at < starts.length; at++)
            starts[at] = starts[at - 1] + lines.get(at - 1).length() + 1;
        List<WrittenParagraph> all = new ArrayList<>();
        for (Block block : PassageBlocks.of(text, 0)) {
            Folded words = block instanceof Item item
                    ? item.text()
                    : block instanceof Prose prose ? prose.text() : new Folded();
            if (words.isEmpty()) continue;
            int line = words.line(0);
            int start = starts[line] + BlockMarks.listMark(lines.get(line));
            all.add(new WrittenParagraph(block instanceof Item, sentences(words.toString(), text, start)));
        }
        return all;
    }

    /** From {@code start} on {@code text} differs from {@code folded} in its white space only. */
    private static List<Sentence> sentences(String folded, String text, int start) {
        int[] places = new int[folded.length()];
        for (int at = 0, place = start; at < places.length; at++) {
            if (folded.charAt(at) == ' ') continue;
            while (Folded.isSpace(text.charAt(place))) place++;
            places[at] = place++;
        }
        return Sentences.of(folded).stream()
                .map(span -> new Sentence(
                        folded.substring(span.from(), span.to()), places[span.from()], places[span.to() - 1] + 1))
                .toList();
    }
}
