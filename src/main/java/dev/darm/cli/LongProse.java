package dev.darm.cli;

import dev.darm.memory.encoding.BlockMarks;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Cuts Markdown or plain text that is too long for one document into volumes. A volume begins before a heading if it can, else behind an empty line, and never
 * within fenced code. In the place of what came before it has empty lines, but for the front matter and the headings that it stands under; so its sentences
 * keep their place and the numbers of their lines.
 */
final class LongProse {

    /** From so many characters on a volume ends before the next heading, and from twice as many behind the next empty line. */
    static final int VOLUME_CHARS = 200_000;

    /** Behind so many lines their numbers begin anew in each volume. */
    private static final int MOST_LINES_BEFORE = 500_000;

    private static final int LONGEST_FRONT_MATTER = 100;
    private static final Pattern HEADING = Pattern.compile("(#{1,6}) ");

    private final List<String> lines;
    private final boolean markdown;
    private final int frontMatter;

    /** By level, the indexes of the headings above the line that is read. */
    private final TreeMap<Integer, Integer> headings = new TreeMap<>();

    private LongProse(String text, boolean markdown) {
        this.lines = text.lines().toList();
        this.markdown = markdown;
        this.frontMatter = markdown ? frontMatter(lines) : 0;
    }

    /** The volumes in order; one may be too long all the same, where its lines or its code are. */
    static List<String> volumes(String text, boolean markdown) {
        return new LongProse(text, markdown).cut();
    }

    /** The number of its lines, with both rules. */
    private static int frontMatter(List<String> lines) {
        if (lines.isEmpty() || !lines.getFirst().equals("---")) return 0;
        int end = lines.subList(1, Math.min(lines.size(), LONGEST_FRONT_MATTER)).indexOf("---");
        return end < 0 ? 0 : end + 2;
    }

    private List<String> cut() {
        List<String> volumes = new ArrayList<>();
        StringBuilder volume = new StringBuilder();
        int chars = 0;
        String fence = "";
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            int level = fence.isEmpty() ? level(at) : 0;
            if (level > 0) headings.tailMap(level).clear();
            if (fence.isEmpty() && chars >= VOLUME_CHARS && (level > 0 || endsWithoutHeading(at, chars))) {
                volumes.add(volume.toString());
                volume = before(at);
                chars = 0;
            }
            if (level > 0) headings.put(level, at);
            if (markdown) fence = BlockMarks.fenceBehind(line, fence);
            volume.append(line).append('\n');
            chars += line.length() + 1;
        }
        volumes.add(volume.toString());
        return volumes;
    }

    /** Of the heading in that line; 0 for any other. */
    private int level(int at) {
        if (!markdown || at < frontMatter) return 0;
        Matcher heading = HEADING.matcher(lines.get(at));
        return heading.lookingAt() ? heading.group(1).length() : 0;
    }

    private boolean endsWithoutHeading(int at, int chars) {
        boolean paragraph = lines.get(at - 1).isBlank() && lines.get(at).matches("\\S.*");
        return chars >= (paragraph ? 2 * VOLUME_CHARS : 5 * VOLUME_CHARS / 2);
    }

    private StringBuilder before(int first) {
        StringBuilder text = new StringBuilder();
        for (int at = 0; at < first; at++) {
            if (at < frontMatter || headings.containsValue(at))
                text.append(lines.get(at)).append('\n');
            else if (first <= MOST_LINES_BEFORE) text.append('\n');
        }
        return text;
    }
}
