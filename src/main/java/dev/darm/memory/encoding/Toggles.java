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

    private static final Pattern OPENS = Pattern.compile("(?i)\\s*+<details\\b");
    private static final Pattern CLOSES = Pattern.compile("(?i)</details>\\s*+$");
    private static final Pattern SUMMARY = Pattern.compile(
            "(?is)(?<before>\\s*+(?:<details\\b[^<>]{0,200}>\\s*+)?<summary\\b[^<>]{0,200}>)(?<words>.{0,2000}?)(?<behind></summary>.*)");

    private static final Pattern BEGINS = Pattern.compile("(?i)\\s*+(?:<details\\b[^<>]{0,200}>\\s*+)?<summary\\b");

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
            if (OPENS.matcher(lines.get(at)).lookingAt()) open.push(new Toggle());
            if (open.isEmpty()) continue;
            if (BEGINS.matcher(lines.get(at)).lookingAt()) summary(lines, at, open.getFirst());
            if (!CLOSES.matcher(lines.get(at)).find()) continue;
            Toggle closed = open.pop();
            if (closed.title.isEmpty()) continue;
            titles.put(closed.line, closed.title);
            titles.put(at + 1, open.isEmpty() ? "" : open.getFirst().title);
        }
        return lines;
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
        if (end >= lines.size() || !CLOSES.matcher(lines.get(end).strip()).matches()) return;
        String words = MarkdownInline.plain(lines.get(at)).strip();
        if (!words.isEmpty() && !Assertion.states(words) && BlockMarks.listMark(words) == 0)
            lines.set(at, "- " + Texts.withoutClosing(summary, ".:?") + ": " + words);
    }
}
