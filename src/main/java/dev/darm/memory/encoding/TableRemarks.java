package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Remarks within a table: rows that hold nothing but a sentence, mostly across all columns. {@link ClaimExtractor} takes a row from two cells on. */
final class TableRemarks {

    /** So many words are a sentence without a full stop too, as a step beside its picture is. */
    private static final int LONGER_THAN_A_NAME = 8;

    private TableRemarks() {}

    /** {@code passage}, and one for each remark in it. */
    static List<Passage> beside(Passage passage) {
        if (!passage.text().contains("|\n") || passage.text().contains("```")) return List.of(passage);
        String[] lines = passage.text().split("\n", -1);
        if (lines.length < 3 || !BlockMarks.tableRule(lines[1])) return List.of(passage);
        List<String> heads = PassageBlocks.cells(lines[0]);
        List<Passage> all = new ArrayList<>();
        int firstFilled = Integer.MAX_VALUE;
        for (int at = 2; at < lines.length; at++) {
            List<String> cells = PassageBlocks.cells(lines[at]);
            int column = (int) cells.stream().takeWhile(String::isEmpty).count();
            if (column == cells.size()) continue;
            // below a filled cell an empty one may stand for the same
            firstFilled = Math.min(firstFilled, column);
            if (column > firstFilled) continue;
            String words = cells.get(column);
            boolean across = cells.stream().allMatch(words::equals);
            // below "Myth" or "Task", and beside an empty "Done", it is no fact by itself
            String head = column < heads.size() ? heads.get(column) : "";
            boolean alone = (!head.isEmpty() || heads.stream().allMatch(String::isEmpty))
                    && cells.stream().skip(column + 1L).allMatch(String::isEmpty);
            if (!across && !alone || !isASentence(words)) continue;
            if (across) lines[at] = TableLines.row(List.of(words));
            String said = across || head.isEmpty() ? words : head + ": " + InnerPoints.joined(words);
            all.add(new Passage(
                    passage.uri(), passage.firstLine() + at, passage.heading(), said + "\u2028", Optional.empty()));
        }
        all.addFirst(all.isEmpty() ? passage : passage.withText(String.join("\n", lines)));
        return all;
    }

    private static boolean isASentence(String words) {
        return (Assertion.closed(words) || Assertion.words(words).size() >= LONGER_THAN_A_NAME)
                && Character.isUpperCase(words.charAt(0))
                && Assertion.states(words);
    }
}
