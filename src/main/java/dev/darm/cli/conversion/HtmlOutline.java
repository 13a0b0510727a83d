package dev.darm.cli.conversion;

import java.util.ArrayList;
import java.util.List;

/**
 * The headings of Markdown that is being written. Some hold for a part of a section only, as a term does for its definition. Markdown
 * cannot end a heading, so the one of the section is said again behind such a part.
 */
final class HtmlOutline {

    private static final int DEEPEST = 6;

    /** Begins a heading that is said again, until {@link #text} has decided on it; no text of a page has a line that does. */
    private static final String AGAIN = "\n";

    /** The innermost heading as its line; empty before the first. */
    private String current = "";

    /** The line of a heading, which holds from now on. */
    String heading(int level, String text) {
        current = "#".repeat(level) + " " + text;
        return current;
    }

    /** Whether a heading can stand below the one that holds, and be ended. */
    boolean hasRoom() {
        return !current.isEmpty() && level(current) < DEEPEST;
    }

    /** Adds the heading of a part to {@code out}, lets {@code part} add its blocks, and goes back to the heading before. */
    void within(String name, List<String> out, Runnable part) {
        String outer = current;
        out.add(heading(level(outer) + 1, name));
        part.run();
        out.add(AGAIN + outer);
        current = outer;
    }

    /** The blocks as one text; a heading is said again only where the next block would stand under a wrong one. */
    static String text(List<String> blocks) {
        List<String> kept = new ArrayList<>();
        int next = 1;
        for (String block : blocks.reversed()) {
            boolean again = block.startsWith(AGAIN);
            String line = again ? block.substring(AGAIN.length()) : block;
            if (again && next > 0 && next <= level(line) + 1) continue;
            kept.add(line);
            next = level(line);
        }
        return String.join("\n\n", kept.reversed());
    }

    /** 0 for a block that is no heading. */
    private static int level(String block) {
        int marks = 0;
        while (marks < block.length() && block.charAt(marks) == '#') marks++;
        return block.startsWith(" ", marks) ? marks : 0;
    }
}
