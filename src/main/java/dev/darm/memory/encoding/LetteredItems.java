package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Lists that count by letters or Roman numerals, as statutes do: "a)", "(b)", "iii.". Taken for prose, their items would lose the "Members must not:" before them. */
final class LetteredItems {

    private static final Pattern ITEM = Pattern.compile(
            "(?<indent> {0,3}+)(?<open>\\(?)(?<count>[a-z]|[ivx]{2,5})(?<close>[.)])[ \\t]{1,4}+(?=\\S)(?!\\p{L}{1,2}\\.)");

    private static final Pattern LEADS_IN = Pattern.compile("[:,][*_\\s]*+$");

    private static final List<String> LETTERS =
            IntStream.rangeClosed('a', 'z').mapToObj(Character::toString).toList();
    private static final List<String> NUMERALS =
            List.of("i ii iii iv v vi vii viii ix x xi xii xiii xiv xv xvi xvii xviii xix xx".split(" "));

    /** Of one item, with the blank ones behind it. */
    private static final int MOST_LINES = 30;

    private LetteredItems() {}

    /**
     * Gives each such list of two or more items among {@code lines}, from the index {@code from} on, the marks of a plain one, where something leads it in. A letter with a
     * bracket stays, for the text may cite it; one with a point would end a sentence.
     */
    static void mark(List<String> lines, int from) {
        String fence = "";
        for (int at = from; at < lines.size(); at++) {
            fence = BlockMarks.fenceBehind(lines.get(at), fence);
            if (!fence.isEmpty()) continue;
            List<Integer> items = items(lines, at);
            if (items.size() < 2 || !isLedIn(lines, at) || runsIntoProse(lines, items.getLast())) continue;
            // they belong to the numbered clause that leads them in, though they stand at its margin
            int within = BlockMarks.listMark(lines.get(BlockMarks.beforeBlank(lines, at)));
            String indent = within > 0 && BlockMarks.indent(lines.get(at)) == 0 ? " ".repeat(within) : "${indent}";
            for (int item : items)
                lines.set(
                        item,
                        ITEM.matcher(lines.get(item))
                                .replaceFirst(mark -> mark.group("close").equals(".")
                                        ? indent + "- "
                                        : indent + "- ${open}${count}) "));
        }
    }

    /** Not the answers of a quiz, of which most are false, nor the "(a)" of a sentence that was wrapped. */
    private static boolean isLedIn(List<String> lines, int first) {
        String before = lines.get(BlockMarks.beforeBlank(lines, first));
        return first > 0
                && (LEADS_IN.matcher(before).find()
                        || BlockMarks.heading(before).isPresent() && !before.contains("?"));
    }

    /** Whether the sentence goes on below the {@code last} item, or the next clause stands right below it: either would become a part of that item alone. */
    private static boolean runsIntoProse(List<String> lines, int last) {
        String item = lines.get(last).strip();
        if (item.endsWith(",")) return true;
        if (last + 1 == lines.size()) return false;
        String next = lines.get(last + 1);
        return !next.isBlank()
                && (Assertion.closed(item) || ITEM.matcher(next).lookingAt())
                && BlockMarks.indent(next) <= BlockMarks.indent(lines.get(last))
                && BlockMarks.listMark(next) == 0
                && BlockMarks.heading(next).isEmpty();
    }

    /** The indexes of the items of the list that begins at {@code first}. */
    private static List<Integer> items(List<String> lines, int first) {
        Matcher item = ITEM.matcher(lines.get(first));
        if (!item.lookingAt()) return List.of();
        List<String> counts = item.group("count").equals("i") ? NUMERALS : LETTERS;
        if (!counts.getFirst().equals(item.group("count"))) return List.of();
        List<Integer> items = new ArrayList<>(List.of(first));
        for (int at = first + 1;
                at < lines.size() && at - items.getLast() <= MOST_LINES && items.size() < counts.size();
                at++) {
            String line = lines.get(at);
            String mark = item.group("indent") + item.group("open") + counts.get(items.size()) + item.group("close");
            if (line.startsWith(mark) && ITEM.matcher(line).lookingAt()) items.add(at);
            else if (BlockMarks.heading(line).isPresent()
                    || BlockMarks.fence(line).isPresent()
                    || !line.isBlank() && lines.get(at - 1).isBlank() && BlockMarks.indent(line) <= item.end("indent"))
                break;
        }
        return items;
    }
}
