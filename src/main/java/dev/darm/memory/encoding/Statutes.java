package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sections of statutes and contracts: in plain text "§ 5 Membership" is a heading, and a "(2)" on a line of its own belongs to the paragraph below it. */
final class Statutes {

    private static final Pattern SECTION = Pattern.compile(
            "(?:\u00A7|Art\\.|Artikel|Article|Art\u00EDculo)[ \u00A0]?\\d{1,3}+[a-z]?+[.:]? ++(?:[-\u2013] )?(\\p{Lu}[^=]{1,78}[\\p{L})])");

    private static final Pattern NUMBER = Pattern.compile("\\(\\d{1,2}\\)");

    private static final Pattern OPEN_ITEM = Pattern.compile("[,;](?: (?:and|or|und|oder|et|ou|y|o))?\\s*+$");

    private Statutes() {}

    /** {@code lines} with such headings in the marks of a wiki, as many as they are. */
    static List<String> headed(List<String> lines) {
        List<String> marked = new ArrayList<>(lines);
        String before = "";
        // before the first heading, sections in a row are a list of things
        boolean headed = false;
        // within a section, and behind nothing that leads a list in
        boolean paragraphs = false;
        for (int at = 0; at + 1 < lines.size(); at++) {
            String line = lines.get(at).stripTrailing();
            String next = lines.get(at + 1);
            if (isHeading(lines, at, before)
                    && (headed || !SECTION.matcher(before).matches())) {
                marked.set(at, "=== " + line + " ===");
                headed = true;
                paragraphs = true;
            } else if (line.endsWith(":")) paragraphs = false;
            else if (paragraphs
                    && NUMBER.matcher(line).matches()
                    && !next.isBlank()
                    && Character.isLetter(next.charAt(0))) {
                marked.set(at, "");
                marked.set(at + 1, line + " " + next);
            }
            if (!line.isBlank()) before = line;
        }
        return marked;
    }

    /**
     * Whether the lines of an {@code item} are a clause whose last sentence the items below it go on with: "2. … The record must have:". Such a clause is too long
     * to head them.
     */
    static boolean leadsItemsIn(List<String> item) {
        int child = 1;
        while (child < item.size() && BlockMarks.listMark(item.get(child)) == 0) child++;
        if (child == item.size() || !OPEN_ITEM.matcher(item.get(child)).find()) return false;
        String clause = String.join(" ", item.subList(0, child)).strip();
        return clause.length() > Place.LONGEST_PART && clause.endsWith(":") && !clause.contains("```");
    }

    /** The first line of a paragraph may begin so too; and one right before the next, or behind a colon, is an item. */
    private static boolean isHeading(List<String> lines, int at, String before) {
        Matcher section = SECTION.matcher(lines.get(at).stripTrailing());
        if (!section.matches() || at > 0 && !lines.get(at - 1).isBlank()) return false;
        int body = BlockMarks.behindBlank(lines, at + 1);
        return body < lines.size()
                && (body > at + 1 || NUMBER.matcher(lines.get(body)).lookingAt())
                && !SECTION.matcher(lines.get(body).stripTrailing()).matches()
                && !before.endsWith(":")
                && !Assertion.states(section.group(1));
    }
}
