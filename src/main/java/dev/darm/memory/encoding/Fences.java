package dev.darm.memory.encoding;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fences of Markdown that are no plain block of code, rewritten line for line. All that reads later, also the heads of earlier builds, takes a fence for code that
 * ends at the next three marks of its kind.
 */
final class Fences {

    /** The marks, and what follows them. */
    private static final Pattern FENCE = Pattern.compile("\\s*+(`{3,}+|~{3,}+)\\s*+([^`]*+)");

    private static final Pattern WITH_A_LANGUAGE = Pattern.compile("\\s*+(?:```|~~~) ?\\p{L}[^`]*+");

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
     * fences itself gets the other kind of marks. {@link NoteQueries} are left out.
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
            } else if (NoteQueries.areIn(fence.group(2))) {
                int end = overCode(lines, at, fence.group(1));
                if (end < lines.size() && !hasFence(lines.subList(at + 1, end), "```"))
                    Collections.fill(lines.subList(at, end + 1), "");
                at = end;
            } else at = overCode(lines, at, fence.group(1));
        }
        joinUnclosed(lines);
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
        if (end == lines.size() || marks.length() == 3) return end;
        String own = marks.substring(0, 3);
        String other = own.equals("```") ? "~~~" : "```";
        List<String> code = lines.subList(opening + 1, end);
        if (hasFence(code, own) && !hasFence(code, other))
            for (int at : List.of(opening, end)) lines.set(at, lines.get(at).replaceFirst("[`~]++", other));
        return end;
    }

    /**
     * Where code would be open at the end, one block was not closed before the next began: that beginning would end it, and the end of the next would begin code. The
     * two are made one.
     */
    private static void joinUnclosed(List<String> lines) {
        int joint = -1;
        String open = "";
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            boolean wasOpen = !open.isEmpty();
            open = BlockMarks.fenceBehind(line, open);
            if (joint < 0
                    && wasOpen
                    && open.isEmpty()
                    && WITH_A_LANGUAGE.matcher(line).matches()) joint = at;
        }
        if (!open.isEmpty() && joint >= 0) lines.set(joint, "");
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
