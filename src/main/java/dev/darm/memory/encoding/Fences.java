package dev.darm.memory.encoding;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Fences of Markdown that are no plain block of code, rewritten line for line. All that reads later, also the heads of earlier builds, takes a fence for code that
 * ends at the next three marks of its kind.
 */
final class Fences {

    /** The marks, and what follows them. */
    private static final Pattern FENCE = Pattern.compile("\\s*+(`{3,}+|~{3,}+)\\s*+([^`]*+)");

    /** A line at the top of an admonition that says how it looks. */
    private static final Pattern OPTION = Pattern.compile("\\s*+:?(title|collapse|icon|color|class):(.*)");

    /** Behind the marks of an admonition, as themes of Jekyll and MyST have it, and then its title. */
    private static final Pattern ADMONITION = Pattern.compile(
            "(?i)\\{?(?:note|tip|hint|warning|danger|caution|attention|important|admonition|seealso)(?:}\\s*+(.*)|\\s*+)");

    /** The same in mdBook: {@code admonish warning title="Soot"}. */
    private static final Pattern ADMONISH = Pattern.compile("admonish\\b(?:.{0,100}?\"([^\"]{1,200})\")?.*");

    private Fences() {}

    /**
     * An admonition, which is text in a fence of the language {@code ad-warning}, {@code note}, <code>{note}</code> or the like, stands between {@code :::}. A long fence around code that has
     * fences itself gets the other kind of marks.
     */
    static List<String> plain(List<String> source) {
        List<String> lines = new ArrayList<>(source);
        Deque<String> admonitions = new ArrayDeque<>();
        for (int at = 0; at < lines.size(); at++) {
            Matcher fence = FENCE.matcher(lines.get(at));
            if (!fence.matches()) continue;
            Matcher named = (fence.group(2).startsWith("admonish") ? ADMONISH : ADMONITION).matcher(fence.group(2));
            if (named.matches() || fence.group(2).startsWith("ad-")) {
                admonitions.push(fence.group(1));
                String title = takeTitle(lines, at + 1);
                lines.set(at, ":::note " + (named.matches() && named.group(1) != null ? named.group(1) : title));
            } else if (!admonitions.isEmpty() && closes(lines.get(at), admonitions.peek())) {
                admonitions.pop();
                lines.set(at, ":::");
            } else at = overCode(lines, at, fence.group(1));
        }
        return lines;
    }

    private static boolean closes(String line, String marks) {
        Matcher fence = FENCE.matcher(line);
        return fence.matches() && fence.group(2).isEmpty() && fence.group(1).startsWith(marks);
    }

    /** Gives the line that closes the code; the number of lines where none does. */
    private static int overCode(List<String> lines, int opening, String marks) {
        int end = opening + 1;
        while (end < lines.size() && !closes(lines.get(end), marks)) end++;
        if (end == lines.size()) return end;
        if (marks.length() == 3) {
            forgottenEnd(lines, opening, end, marks);
            return end;
        }
        String own = marks.substring(0, 3);
        String other = own.equals("```") ? "~~~" : "```";
        List<String> code = lines.subList(opening + 1, end);
        if (hasFence(code, own) && !hasFence(code, other))
            for (int at : List.of(opening, end)) lines.set(at, lines.get(at).replaceFirst("[`~]++", other));
        return end;
    }

    /** Where one block was not closed before the next began, both are one: else that beginning would end it, and the end of the next would begin code. */
    private static void forgottenEnd(List<String> lines, int opening, int end, String marks) {
        int[] within = IntStream.range(opening + 1, end)
                .filter(at -> lines.get(at).strip().startsWith(marks))
                .toArray();
        if (within.length % 2 == 1 && BlockMarks.fence(lines.get(within[0])).isPresent()) lines.set(within[0], "");
    }

    private static boolean hasFence(List<String> code, String marks) {
        return code.stream().anyMatch(line -> line.strip().startsWith(marks));
    }

    /** Empties the lines of options from {@code from} on. */
    private static String takeTitle(List<String> lines, int from) {
        String title = "";
        for (int at = from; at < lines.size(); at++) {
            Matcher option = OPTION.matcher(lines.get(at));
            if (!option.matches()) break;
            if (option.group(1).equals("title")) title = option.group(2).strip();
            lines.set(at, "");
        }
        return title;
    }
}
