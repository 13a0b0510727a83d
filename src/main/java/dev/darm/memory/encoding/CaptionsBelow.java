package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.BlockMarks.behindBlank;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Captions that stand below their tables, where each would pass for that of the next. They are known where a section begins with tables, each with a
 * line below it that states nothing, and these lines are alike: a number in each, the same signs, and a word in common.
 */
final class CaptionsBelow {

    private record Captioned(int table, int caption) {}

    private CaptionsBelow() {}

    /** Moves each into the blank line above its table, among {@code lines} from the index {@code from} on. */
    static void lift(List<String> lines, int from) {
        String fence = "";
        for (int at = from; at < lines.size(); at++) {
            if (fence.isEmpty() && BlockMarks.heading(lines.get(at)).isPresent())
                for (Captioned one : section(lines, at + 1)) lines.set(one.table() - 1, lines.set(one.caption(), ""));
            fence = BlockMarks.fenceBehind(lines.get(at), fence);
        }
    }

    private static List<Captioned> section(List<String> lines, int from) {
        List<Captioned> all = new ArrayList<>();
        int at = behindBlank(lines, from);
        while (at + 1 < lines.size() && BlockMarks.tableRule(lines.get(at + 1))) {
            if (!lines.get(at - 1).isBlank()) return List.of();
            int end = at;
            while (end < lines.size() && lines.get(end).indexOf('|') >= 0) end++;
            int caption = behindBlank(lines, end);
            if (end == at || caption == lines.size() || !isCaption(lines.get(caption))) return List.of();
            all.add(new Captioned(at, caption));
            at = behindBlank(lines, caption + 1);
        }
        boolean lastHeadsAList = at < lines.size() && BlockMarks.listMark(lines.get(at)) > 0;
        if (all.size() < 2 || lastHeadsAList) return List.of();
        return areAlike(all.stream().map(one -> lines.get(one.caption())).toList()) ? all : List.of();
    }

    private static boolean areAlike(List<String> captions) {
        if (!captions.stream().allMatch(line -> line.chars().anyMatch(Character::isDigit))) return false;
        if (captions.stream().map(CaptionsBelow::signs).distinct().count() > 1) return false;
        Set<String> shared = new HashSet<>(Terms.informative(captions.getFirst()));
        captions.forEach(line -> shared.retainAll(Terms.informative(line)));
        return !shared.isEmpty();
    }

    private static String signs(String line) {
        return line.replaceAll("[\\p{L}\\p{N}\\s/'.-]+", "");
    }

    private static boolean isCaption(String line) {
        String words = MarkdownInline.plain(line).strip();
        return BlockMarks.heading(line).isEmpty()
                && BlockMarks.listMark(line) == 0
                && BlockMarks.fence(line).isEmpty()
                && !words.endsWith(":")
                && !Captions.before(words).isEmpty();
    }
}
