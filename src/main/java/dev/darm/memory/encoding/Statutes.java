package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sections of statutes and contracts in plain text: "§ 5 Membership" is a heading, and a "(2)" on a line of its own belongs to the paragraph below it. */
final class Statutes {

    private static final Pattern SECTION = Pattern.compile(
            "(?:\u00A7|Art\\.|Artikel|Article|Art\u00EDculo)[ \u00A0]?\\d{1,3}+[a-z]?+[.:]? ++(?:[-\u2013] )?(\\p{Lu}[^=]{1,78}[\\p{L})])");

    private static final Pattern NUMBER = Pattern.compile("\\(\\d{1,2}\\)");

    private Statutes() {}

    /** {@code lines} with such headings in the marks of a wiki, as many as they are. */
    static List<String> headed(List<String> lines) {
        List<String> marked = new ArrayList<>(lines);
        for (int at = 0; at + 1 < lines.size(); at++) {
            if (at > 0 && !lines.get(at - 1).isBlank() && marked.get(at - 1).equals(lines.get(at - 1))) continue;
            String line = lines.get(at).stripTrailing();
            String next = lines.get(at + 1);
            Matcher section = SECTION.matcher(line);
            // the first line of a paragraph may begin so too
            if (section.matches()
                    && (next.isBlank() || NUMBER.matcher(next).lookingAt())
                    && !Assertion.states(section.group(1))) marked.set(at, "=== " + line + " ===");
            else if (NUMBER.matcher(line).matches() && !next.isBlank() && Character.isLetter(next.charAt(0))) {
                marked.set(at, "");
                marked.set(at + 1, line + " " + next);
            }
        }
        return marked;
    }
}
