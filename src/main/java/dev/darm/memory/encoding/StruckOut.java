package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The parts of a note that are void with what heads them: a heading or an item that is struck out as a whole, or a task that was called off. */
final class StruckOut {

    private static final Pattern WHOLE = Pattern.compile("(?:\\[[ xX]] )?\\**+~~[^~]++~~[*:.]*+");

    /** No level of a heading, and no indentation, is more. */
    private static final int NONE = Integer.MAX_VALUE;

    private StruckOut() {}

    /** The lines of Markdown with blank ones in the place of those parts, so that numbers hold. */
    static List<String> without(List<String> lines) {
        List<String> kept = new ArrayList<>(lines.size());
        int level = NONE;
        int indent = NONE;
        String fence = "";
        for (String line : lines) {
            if (!fence.isEmpty()) {
                if (line.strip().startsWith(fence)) fence = "";
            } else if (!line.isBlank()) {
                fence = BlockMarks.fence(line).orElse("");
                Optional<BlockMarks.Heading> heading = BlockMarks.heading(line);
                if (heading.isPresent() && heading.get().level() <= level)
                    level = isWhole(heading.get().text()) ? heading.get().level() : NONE;
                if (BlockMarks.indent(line) <= indent) indent = isVoidItem(line) ? BlockMarks.indent(line) : NONE;
            }
            kept.add(level == NONE && indent == NONE ? line : "");
        }
        return kept;
    }

    private static boolean isVoidItem(String line) {
        int mark = BlockMarks.listMark(line);
        return mark > 0 && (isWhole(line.substring(mark)) || NoteMarks.isCalledOff(line));
    }

    private static boolean isWhole(String text) {
        return WHOLE.matcher(text.strip()).matches();
    }
}
