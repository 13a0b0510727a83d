package dev.darm.memory.encoding;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The footnotes of Markdown. They stand at the end, where they would belong to the last section; so one that states something goes behind the paragraph that cites it. */
final class Footnotes {

    private static final Pattern NOTE = Pattern.compile("^ {0,3}\\[\\^([^]]{1,100})]:\\s*");
    private static final Pattern CITED = Pattern.compile("\\[\\^([^]]{1,100})]");

    /** So long a paragraph gets by its notes at most, in the characters of its last line. */
    private static final int LONGEST = 2_000;

    private Footnotes() {}

    /** Takes the marks off the notes among {@code lines}, and moves those of one line that are cited in another section. */
    static void place(List<String> lines) {
        // the last line of the paragraph or item that cites a note first
        Map<String, Integer> cited = new HashMap<>();
        int section = -1;
        int end = -1;
        String fence = "";
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            fence = BlockMarks.fenceBehind(line, fence);
            if (!fence.isEmpty()) continue;
            if (BlockMarks.heading(line).isPresent() || BlockMarks.underline(line) > 0) section = at;
            if (!line.contains("[^")) continue;
            Matcher note = NOTE.matcher(line);
            if (note.find()) {
                lines.set(at, line.substring(note.end()));
                int place = cited.getOrDefault(note.group(1), section);
                if (place < section && endsAt(lines, at)) move(lines, at, place);
            } else if (section != at && line.indexOf('|') < 0) {
                for (end = Math.max(end, at); !endsAt(lines, end); ) end++;
                for (Matcher mark = CITED.matcher(line); mark.find(); ) cited.putIfAbsent(mark.group(1), end);
            }
        }
    }

    private static boolean endsAt(List<String> lines, int at) {
        if (at + 1 == lines.size()) return true;
        String next = lines.get(at + 1);
        return next.isBlank()
                || NOTE.matcher(next).find()
                || BlockMarks.listMark(next) > 0
                || BlockMarks.heading(next).isPresent()
                || BlockMarks.fence(next).isPresent();
    }

    private static void move(List<String> lines, int from, int to) {
        String note = lines.get(from).strip();
        String words = MarkdownInline.plain(note);
        if (lines.get(to).length() + note.length() > LONGEST
                || !Assertion.closed(words)
                || !Assertion.states(words)
                || !Assertion.closed(MarkdownInline.plain(lines.get(to)).strip())) return;
        lines.set(to, lines.get(to).stripTrailing() + " " + note);
        lines.set(from, "");
    }
}
