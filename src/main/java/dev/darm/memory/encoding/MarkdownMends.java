package dev.darm.memory.encoding;

import java.util.List;

/** The changes to the lines of Markdown before its blocks are read, in their order. None changes the number of lines. */
final class MarkdownMends {

    private MarkdownMends() {}

    /** Changes those of {@code lines} from the index {@code from} on. */
    static void apply(List<String> lines, int from) {
        TableMends.apply(lines, from);
        HelpText.fence(lines, from);
        CaptionsBelow.lift(lines, from);
        IndentedNotes.mark(lines, from);
        LetteredItems.mark(lines, from);
        CrampedItems.part(lines, from);
        CrampedItems.nest(lines, from);
        ShellSessions.mend(lines, from);
        TermEntries.mark(lines, from);
        InterruptedSentences.join(lines, from);
        DefinitionLists.join(lines, from);
        Suppositions.mark(lines, from);
        LooseItems.mend(lines, from);
        ShortLines.mark(lines, from);
        UnclosedLines.close(lines, from);
    }
}
