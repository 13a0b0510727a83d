package dev.darm.memory.encoding;

import java.util.Optional;
import java.util.regex.Pattern;

/** The parts of a note that are void with what heads them: a heading or an item that is struck out as a whole, or a task that was called off. It is told the lines in their order. */
final class StruckOut {

    private static final Pattern WHOLE = Pattern.compile("(?:\\[[ xX]] )?\\**+~~[^~]++~~[*:.]*+");

    /** No level of a heading, and no indentation, is more. */
    private static final int NONE = Integer.MAX_VALUE;

    private int level = NONE;
    private int indent = NONE;

    /** Takes the next {@code line} that is neither a comment nor within code; {@code below} may underline it. */
    void read(String line, String below) {
        if (line.isBlank()) return;
        heading(line, below)
                .filter(heading -> heading.level() <= level)
                .ifPresent(heading -> level = isWhole(heading.text()) ? heading.level() : NONE);
        if (BlockMarks.indent(line) <= indent) indent = isVoidItem(line) ? BlockMarks.indent(line) : NONE;
    }

    /** Whether the line that was read last is void, and so the code that it opens. */
    boolean isVoid() {
        return level != NONE || indent != NONE;
    }

    private static Optional<BlockMarks.Heading> heading(String line, String below) {
        int underlined = BlockMarks.listMark(line) > 0 ? 0 : BlockMarks.underline(below);
        return BlockMarks.heading(line)
                .or(() -> Optional.of(new BlockMarks.Heading(underlined, line)).filter(any -> underlined > 0));
    }

    private static boolean isVoidItem(String line) {
        int mark = BlockMarks.listMark(line);
        return mark > 0 && (isWhole(line.substring(mark)) || NoteMarks.isCalledOff(line));
    }

    private static boolean isWhole(String text) {
        return WHOLE.matcher(text.strip()).matches();
    }
}
