package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;

/** Indented code behind a list, which Pandoc sets apart by an empty comment. Without the comment it would be more of the last item, and prose; so it gets fences. */
final class CodeBehindLists {

    private static final String END_OF_A_LIST = "<!-- -->";
    private static final String FENCE = " ".repeat(MarkdownPassages.INSET) + "```";

    private CodeBehindLists() {}

    /** As many lines as {@code written}. */
    static List<String> fenced(List<String> written) {
        if (!written.contains(END_OF_A_LIST)) return written;
        List<String> lines = new ArrayList<>(written);
        String fence = "";
        for (int at = 0; at + 2 < lines.size(); at++) {
            fence = BlockMarks.fenceBehind(written.get(at), fence);
            if (!fence.isEmpty()
                    || !lines.get(at).equals(END_OF_A_LIST)
                    || !lines.get(at + 1).isBlank()) continue;
            int end = BlockMarks.behindIndented(lines, at + 2, MarkdownPassages.INSET - 1);
            if (end == at + 2
                    || end < lines.size() && !lines.get(end).isBlank()
                    || lines.subList(at + 2, end).stream().anyMatch(line -> line.contains("```"))) continue;
            lines.set(at + 1, FENCE);
            if (end < lines.size()) lines.set(end, FENCE);
        }
        return lines;
    }
}
