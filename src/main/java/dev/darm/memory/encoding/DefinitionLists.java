package dev.darm.memory.encoding;

import java.util.List;

/** A term on a line of its own, and what it is behind a colon on the next, as Pandoc, Hugo and MkDocs write it. Each sentence keeps its term: "Default is 25." says nothing alone. */
final class DefinitionLists {

    private static final int LONGEST_TERM = 80;

    private DefinitionLists() {}

    /** Changes those of {@code lines} from the index {@code from} on. */
    static void join(List<String> lines, int from) {
        String fence = "";
        for (int at = from; at + 1 < lines.size(); at++) {
            fence = BlockMarks.fenceBehind(lines.get(at), fence);
            if (!fence.isEmpty()
                    || !lines.get(at + 1).startsWith(": ")
                    || at > from && !lines.get(at - 1).isBlank()) continue;
            String term = lines.get(at).strip();
            if (term.isEmpty() || term.length() > LONGEST_TERM || term.startsWith("#") || Assertion.closed(term))
                continue;
            String definition = lines.get(at + 1).substring(1).strip();
            // code and a point are a label that ClaimExtractor puts before each sentence; any other term needs them in
            // one
            boolean label =
                    term.matches("`[^`]+`") && !definition.isEmpty() && !Character.isLowerCase(definition.charAt(0));
            lines.set(at, term + (label ? "." : MarkdownInline.plain(term).endsWith(":") ? "" : ":"));
            lines.set(at + 1, label ? definition : InnerPoints.joined(definition));
        }
    }
}
