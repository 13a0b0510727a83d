package dev.darm.memory.encoding;

import java.util.List;

/** A term on a line of its own, and what it is behind a colon on the next or the next but one, as Pandoc, Hugo and MkDocs write it. Each sentence keeps its term: "Default is 25." says nothing alone. */
final class DefinitionLists {

    private static final int LONGEST_TERM = 80;

    private DefinitionLists() {}

    /** Changes those of {@code lines} from the index {@code from} on. */
    static void join(List<String> lines, int from) {
        String fence = "";
        for (int at = from; at + 1 < lines.size(); at++) {
            fence = BlockMarks.fenceBehind(lines.get(at), fence);
            int below = lines.get(at + 1).isBlank() && at + 2 < lines.size() ? at + 2 : at + 1;
            if (!fence.isEmpty()
                    || !lines.get(below).startsWith(": ")
                    || at > from && !lines.get(at - 1).isBlank()) continue;
            String term = lines.get(at).strip();
            if (term.isEmpty() || term.length() > LONGEST_TERM || term.startsWith("#") || Assertion.closed(term))
                continue;
            boolean apart = below > at + 1;
            if (apart
                    && (BlockMarks.listMark(term) > 0
                            || BlockMarks.rule(term)
                            || BlockMarks.fence(term).isPresent())) continue;
            String definition = lines.get(below).substring(1).strip();
            // code and a point are a label that ClaimExtractor puts before each sentence; any other term needs them in
            // one
            boolean label =
                    term.matches("`[^`]+`") && !definition.isEmpty() && !Character.isLowerCase(definition.charAt(0));
            String named = term + (label ? "." : MarkdownInline.plain(term).endsWith(":") ? "" : ":");
            String said = label ? definition : InnerPoints.joined(definition);
            lines.set(at, apart ? "" : named);
            lines.set(below, apart ? named + " " + said : said);
        }
    }
}
