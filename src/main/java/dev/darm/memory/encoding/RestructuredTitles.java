package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The titles of reStructuredText as plain text underlines them. There any punctuation may underline, a line may stand above too, and each such style is a level of its
 * own, in the order of first use (Docutils, "reStructuredText Markup Specification", Sections).
 */
final class RestructuredTitles {

    private static final Pattern RULE = Pattern.compile("(\\p{Punct})\\1++\\s*+");

    /** From this length on, Docutils takes a rule that is shorter than its title. */
    private static final int LONG_ENOUGH = 4;

    /** By level. No tilde, for a line of these also opens code. */
    private static final String UNDERLINES = "=-^\"*#+";

    private RestructuredTitles() {}

    /** {@code written}, as many as they are, with the rule of its level below each title and nothing above it. */
    static List<String> underlined(List<String> written) {
        List<String> lines = new ArrayList<>(written);
        List<String> styles = new ArrayList<>();
        for (int at = 0; at + 1 < lines.size(); at++) {
            String title = lines.get(at).strip();
            String rule = lines.get(at + 1).stripTrailing();
            if (title.isEmpty() || !isRule(rule) || isRule(title)) continue;
            if (rule.length() < Math.min(LONG_ENOUGH, title.length())) continue;
            boolean over = at > 0 && written.get(at - 1).stripTrailing().equals(rule) && begins(written, at - 1);
            if (!over && (!begins(written, at) || BlockMarks.indent(lines.get(at)) > 0)) continue;
            String style = rule.substring(0, over ? 2 : 1);
            if (!styles.contains(style)) styles.add(style);
            int level = Math.min(styles.indexOf(style), UNDERLINES.length() - 1);
            if (over) lines.set(at - 1, "");
            lines.set(at, title);
            lines.set(++at, UNDERLINES.substring(level, level + 1).repeat(Math.max(LONG_ENOUGH, title.length())));
        }
        return lines;
    }

    private static boolean isRule(String line) {
        return RULE.matcher(line).matches() && !line.equals(PlainPassages.BEFORE_CODE);
    }

    private static boolean begins(List<String> lines, int at) {
        return at == 0 || lines.get(at - 1).isBlank();
    }
}
