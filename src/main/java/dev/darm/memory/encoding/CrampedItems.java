package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Items that people type without a space behind the dash: "-The key is with Ines". They are told from the options of a program by how most of them begin. And inner items with a second dash in the place of an indent. */
final class CrampedItems {

    private static final int FEWEST = 2;

    /** An option has a gap or a sign behind it, or is one letter. */
    private static final Pattern DASHED =
            Pattern.compile("( {0,3})-(?=(?:\\p{L}[\\p{L}'\u2019]++|[AI])(?:[,:]? \\S|\\s*+$))");

    /** The beginning of a sentence, but not "-Force overwrites". */
    private static final Pattern PROSE = Pattern.compile(
            " {0,3}-(?:\\p{Lu}[\\p{Ll}'\u2019]*+|the|please|there|if|when|you|we|our|do|don['\u2019]t),? (?!\\p{Ll}{3,30}[^s]s\\b)[\\p{Ll}\\d]");

    /** Beside such a line a dash says that its line was taken out. */
    private static final Pattern OF_A_DIFF = Pattern.compile("@@ -\\d|\\+\\p{L}");

    /** Below an item, one more dash is one step further in; below a whole sentence it may be a signature. */
    private static final Pattern DEEPER = Pattern.compile("(-{1,2})- (?=\\p{L})");

    private CrampedItems() {}

    /** Indents the items "-- …" and "--- …" among {@code lines} from the index {@code from} on. */
    static void nest(List<String> lines, int from) {
        boolean listed = false;
        String fence = "";
        for (int at = from; at < lines.size(); at++) {
            String line = lines.get(at);
            fence = BlockMarks.fenceBehind(line, fence);
            Matcher deeper = DEEPER.matcher(line);
            if (listed && deeper.lookingAt())
                lines.set(at, "  ".repeat(deeper.group(1).length()) + "- " + line.substring(deeper.end()));
            else listed = fence.isEmpty() && line.startsWith("- ") && !Assertion.closed(line.stripTrailing());
        }
    }

    /** Puts the space into those of {@code lines} from the index {@code from} on. */
    static void part(List<String> lines, int from) {
        List<Integer> dashed = new ArrayList<>();
        int prose = 0;
        String fence = "";
        for (int at = from; at < lines.size(); at++) {
            String line = lines.get(at);
            fence = BlockMarks.fenceBehind(line, fence);
            if (fence.isEmpty() && OF_A_DIFF.matcher(line).lookingAt()) return;
            if (!fence.isEmpty() || !DASHED.matcher(line).lookingAt()) continue;
            dashed.add(at);
            if (PROSE.matcher(line).lookingAt()) prose++;
        }
        if (prose < FEWEST || 3 * prose < dashed.size()) return;
        for (int at : dashed) {
            Matcher mark = DASHED.matcher(lines.get(at));
            lines.set(at, mark.replaceFirst("$1- "));
        }
    }
}
