package dev.darm.memory.encoding;

import java.util.List;

/** Sentences of Markdown that go on behind a line of code: "Run", a block with {@code lamp start}, "to light it." Read block by block, the command would be lost, and the rest a claim without its beginning. */
final class InterruptedSentences {

    private InterruptedSentences() {}

    /** Makes one paragraph of each from the line {@code from} on. What stood behind the code moves up some lines, so that the numbers of all others hold. */
    static void join(List<String> lines, int from) {
        String fence = "";
        for (int at = from; at < lines.size(); at++) {
            if (fence.isEmpty() && isOneLineOfCode(lines, at)) joinAround(lines, from, at);
            fence = BlockMarks.fenceBehind(lines.get(at), fence);
        }
    }

    private static boolean isOneLineOfCode(List<String> lines, int at) {
        if (!lines.get(at).startsWith("```") || at + 2 >= lines.size()) return false;
        String code = lines.get(at + 1);
        return lines.get(at + 2).strip().equals("```")
                && !code.isBlank()
                && code.indexOf('`') < 0
                && code.length() <= ClaimExtractor.CODE_CHARS;
    }

    private static void joinAround(List<String> lines, int first, int fence) {
        int before = fence - 1;
        while (before >= first && lines.get(before).isBlank()) before--;
        int behind = BlockMarks.behindBlank(lines, fence + 3);
        if (before < first || behind == lines.size() || !breaksOff(lines.get(before)) || !goesOn(lines.get(behind)))
            return;
        int end = behind;
        while (end < lines.size() && isText(lines.get(end))) end++;
        List<String> rest = List.copyOf(lines.subList(behind, end));
        String code =
                ClaimExtractor.PROMPT.matcher(lines.get(fence + 1).strip()).replaceFirst("");
        for (int at = before + 1; at < end; at++) lines.set(at, "");
        lines.set(before + 1, "`" + code + "`");
        for (int at = 0; at < rest.size(); at++) lines.set(before + 2 + at, rest.get(at));
    }

    private static boolean breaksOff(String line) {
        String text = line.stripTrailing();
        return isText(line)
                && BlockMarks.indent(line) == 0
                && (text.endsWith(",") || Character.isLetter(text.charAt(text.length() - 1)));
    }

    private static boolean goesOn(String line) {
        return isText(line) && Character.isLowerCase(line.charAt(0));
    }

    private static boolean isText(String line) {
        return !line.isBlank()
                && line.indexOf('|') < 0
                && BlockMarks.listMark(line) == 0
                && BlockMarks.heading(line).isEmpty()
                && BlockMarks.fence(line).isEmpty()
                && !BlockMarks.rule(line)
                && BlockMarks.underline(line) == 0;
    }
}
