package dev.darm.memory.encoding;

import java.util.List;
import java.util.regex.Pattern;

/** The preamble of a proposal: its title, authors and status as fields in a block of code that opens the document. It becomes front matter. */
final class Preamble {

    private static final int MOST_LINES = 40;
    private static final Pattern FIELD = Pattern.compile("\\p{Lu}[\\w-]{0,40}:(?: .*)?");

    private Preamble() {}

    /** Changes {@code lines}, line for line, where they begin with one. */
    static void lift(List<String> lines) {
        if (lines.isEmpty() || !lines.getFirst().strip().equals("```")) return;
        int end = lines.subList(1, Math.min(lines.size(), MOST_LINES)).indexOf("```") + 1;
        if (end < 3) return;
        List<String> block = lines.subList(1, end).stream().map(String::strip).toList();
        long fields = block.stream().filter(FIELD.asMatchPredicate()).count();
        if (!FIELD.matcher(block.getFirst()).matches()
                || 2 * fields <= block.size()
                || block.stream().noneMatch(line -> line.startsWith("Title: "))) return;
        int field = 1;
        for (int at = 1; at < end; at++) {
            String line = block.get(at - 1);
            if (FIELD.matcher(line).matches()) field = at;
            else if (!line.isEmpty())
                lines.set(field, lines.get(field) + (lines.get(field).startsWith("Author") ? ", " : " ") + line);
            lines.set(at, field == at ? line : "");
        }
        lines.set(0, "---");
        lines.set(end, "---");
    }
}
