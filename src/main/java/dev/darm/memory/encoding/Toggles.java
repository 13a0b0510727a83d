package dev.darm.memory.encoding;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sections of Markdown that fold: the words of a {@code <summary>} head all up to the end of its {@code <details>}, and nothing behind that. */
final class Toggles {

    private static final int MOST_LINES = 6;
    private static final int LONGEST = 200;

    /** The tags that open and close sections at the beginning of a line. */
    private static final Pattern TAGS = Pattern.compile("(?i)(?:\\s*+</?details\\b[^<>]{0,200}>)*+");

    private static final Pattern TAG = Pattern.compile("(?i)<(?<closes>/)?details\\b");
    private static final Pattern CLOSES = Pattern.compile("(?i)</details>\\s*+$");
    private static final Pattern BEGINS = Pattern.compile(TAGS.pattern() + "\\s*+<summary\\b");
    private static final Pattern SUMMARY = Pattern.compile(
            "(?s)(?<before>" + BEGINS.pattern() + "[^<>]{0,200}>)(?<words>.{0,2000}?)(?<behind></summary>.*)");

    /** They tell how to unfold it, and not what it holds. */
    private static final Pattern IDLE = Pattern.compile(
            "(?i)(?:\\W*+(?:click|tap|here|me|to|expand|show|see|view|read|more|details?|spoiler|toggle|open|for|the)\\b){0,8}+\\W*+");

    /** A section that is open. */
    private static final class Toggle {
        String title = "";
        int line;
    }

    private Toggles() {}

    /** {@code source} without the words of its summaries that state nothing, line for line. All go to {@code titles}, by the index of the line from which they hold. */
    static List<String> plain(List<String> source, Map<Integer, String> titles) {
        if (source.stream().noneMatch(line -> CLOSES.matcher(line).find())) return source;
        List<String> lines = MarkdownLines.uncommented(source);
        ArrayDeque<Toggle> open = new ArrayDeque<>();
        String fence = "";
        for (int at = 0; at < lines.size(); at++) {
            fence = BlockMarks.fenceBehind(lines.get(at), fence);
            if (!fence.isEmpty()) continue;
            String line = lines.get(at);
            Matcher first = TAGS.matcher(line);
            int words = first.lookingAt() ? first.end() : 0;
            for (Matcher tag = TAG.matcher(line).region(0, words); tag.find(); )
                if (tag.group("closes") == null) open.push(new Toggle());
                else close(open, at, titles);
            if (!open.isEmpty() && BEGINS.matcher(line).lookingAt()) summary(lines, at, open.getFirst());
            // those behind words, of which a summary over several lines has brought more
            String rest = lines.get(at).startsWith(line.substring(0, words))
                    ? lines.get(at).substring(words)
                    : lines.get(at);
            if (CLOSES.matcher(rest).find())
                for (Matcher tag = TAG.matcher(rest); tag.find(); )
                    if (tag.group("closes") != null) close(open, at + 1, titles);
        }
        return lines;
    }

    /** Ends the innermost of the {@code open} sections before the line {@code at}. */
    private static void close(ArrayDeque<Toggle> open, int at, Map<Integer, String> titles) {
        Toggle closed = open.poll();
        if (closed == null || closed.title.isEmpty()) return;
        titles.put(closed.line, closed.title);
        titles.put(at, open.isEmpty() ? "" : open.getFirst().title);
    }

    private static void summary(List<String> lines, int at, Toggle toggle) {
        for (int end = at + 1; end <= Math.min(lines.size(), at + MOST_LINES); end++) {
            Matcher summary = SUMMARY.matcher(String.join("\n", lines.subList(at, end)));
            if (!summary.matches()) continue;
            String words = Texts.folded(MarkdownInline.plain(summary.group("words")))
                    .strip()
                    .replaceFirst("^#{1,6} ", "");
            if (words.length() > LONGEST) return;
            boolean idle = IDLE.matcher(words).matches();
            String behind = summary.group("behind");
            for (int line = at; line < end; line++) lines.set(line, "");
            // the lines of several such would be one paragraph
            if (CLOSES.matcher(behind).find() && !idle) {
                lines.set(
                        at,
                        "- " + Texts.withoutClosing(words, ".:?") + ": " + behind.replaceFirst("(?i)</summary>", ""));
                return;
            }
            String said = idle || !Assertion.states(words) ? "" : words + (Assertion.closed(words) ? " " : ". ");
            if (!idle && !Secrets.isName(words)) value(lines, BlockMarks.behindBlank(lines, end), words);
            lines.set(at, summary.group("before").replace('\n', ' ') + said + behind);
            toggle.title = idle ? "" : Texts.withoutClosing(words, ": ");
            toggle.line = at;
            return;
        }
    }

    /** A word or a number that is all of a section, on the line {@code at}, would state nothing without its {@code summary}. */
    private static void value(List<String> lines, int at, String summary) {
        int end = BlockMarks.behindBlank(lines, at + 1);
        if (end >= lines.size() || !lines.get(end).strip().startsWith("</details>")) return;
        String words = MarkdownInline.plain(lines.get(at)).strip();
        if (!words.isEmpty() && !Assertion.states(words) && BlockMarks.listMark(words) == 0)
            lines.set(at, "- " + Texts.withoutClosing(summary, ".:?") + ": " + words);
    }
}
