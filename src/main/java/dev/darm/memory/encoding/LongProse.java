package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Cuts Markdown or plain text that is too long for one document into volumes. A volume begins before a heading if it can, else behind an empty line, and never
 * within fenced code or a comment. In the place of what came before it has empty lines, but for the front matter and the headings that it stands under; so its
 * sentences keep their place and the numbers of their lines.
 */
public final class LongProse {

    /** From so many characters on a volume ends before the next heading, and from twice as many behind the next empty line. */
    private static final int VOLUME_CHARS = 200_000;

    private final List<String> lines;

    /** The same as they are read: without comments. */
    private final List<String> read;

    private final boolean markdown;

    /** The number of its lines. */
    private final int frontMatter;

    /** By level, the indexes of the lines of each heading above the line that is looked at. */
    private final TreeMap<Integer, List<Integer>> headings = new TreeMap<>();

    private LongProse(String text, boolean markdown) {
        this.lines = text.replaceFirst("^\uFEFF", "").lines().toList();
        this.read = markdown ? MarkdownLines.stripped(lines, new TreeMap<>()) : lines;
        this.markdown = markdown;
        this.frontMatter = markdown ? NoteFacts.of(lines).begin() : 0;
    }

    /** The volumes in order, one at least; any may be too long all the same, where its lines or its code are. */
    public static List<String> volumes(String text, boolean markdown) {
        return new LongProse(text, markdown).cut();
    }

    private List<String> cut() {
        List<String> volumes = new ArrayList<>();
        StringBuilder volume = new StringBuilder();
        int chars = 0;
        String fence = "";
        // that of a box, such as a warning, is no part of what is read
        String written = "";
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            boolean shown =
                    fence.isEmpty() && at >= frontMatter && !read.get(at).isBlank();
            int marked = shown && markdown ? marked(at) : 0;
            int level = marked > 0 || !shown || !markdown ? marked : underlined(at);
            if (level > 0) headings.tailMap(level).clear();
            if (shown && written.isEmpty() && isWhole(at) && chars >= fullFrom(at, level)) {
                volumes.add(volume.toString());
                volume = before(at);
                chars = 0;
            }
            if (level > 0) headings.put(level, marked > 0 ? List.of(at) : List.of(at, at + 1));
            if (markdown) fence = BlockMarks.fenceBehind(read.get(at), fence);
            if (markdown) written = BlockMarks.fenceBehind(line, written);
            volume.append(line).append('\n');
            chars += line.length() + 1;
        }
        volumes.add(volume.toString());
        return volumes;
    }

    /** Whether no comment ends in the line, and nothing else of it is left out. */
    private boolean isWhole(int at) {
        return read.get(at).equals(lines.get(at)) || read.get(at).equals(BlockMarks.unquoted(lines.get(at)));
    }

    /** The level of a heading with marks before it; 0 for any other line. */
    private int marked(int at) {
        return BlockMarks.heading(read.get(at)).map(BlockMarks.Heading::level).orElse(0);
    }

    /** The same for one with a rule below it. */
    private int underlined(int at) {
        boolean alone = at == frontMatter || read.get(at - 1).isBlank();
        return alone && at + 1 < read.size() && BlockMarks.listMark(read.get(at)) == 0
                ? BlockMarks.underline(read.get(at + 1))
                : 0;
    }

    /** The characters from which on a volume ends before this line. */
    private int fullFrom(int at, int level) {
        if (level > 0) return VOLUME_CHARS;
        boolean paragraph = at > 0 && lines.get(at - 1).isBlank() && BlockMarks.indent(lines.get(at)) == 0;
        return paragraph ? 2 * VOLUME_CHARS : 5 * VOLUME_CHARS / 2;
    }

    private StringBuilder before(int first) {
        Set<Integer> above = headings.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        StringBuilder text = new StringBuilder();
        for (int at = 0; at < first; at++)
            text.append(at < frontMatter ? lines.get(at) : above.contains(at) ? read.get(at) : "")
                    .append('\n');
        return text;
    }
}
