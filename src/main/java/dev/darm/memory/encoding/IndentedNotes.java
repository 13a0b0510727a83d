package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Lines of words that are indented below a name, as people write an outline without its marks. To Markdown they are code, and would be lost: each becomes a sentence behind that name. */
final class IndentedNotes {

    /** "Garden project (Mia)". */
    private static final Pattern NAME = Pattern.compile("\\p{Lu}[\\p{L}\\p{N} &/'(),-]{2,70}+");

    /** It begins like a sentence, and has none of the signs of code. */
    private static final Pattern NOTE =
            Pattern.compile("(?: {4}|\\t)\\p{Lu}\\p{Ll}*+(?: [\\p{L}\\p{N}(][\\p{L}\\p{N}.,'\u2019()%-]*+){3,80}+ *+");

    /** Such a line stands above what a program says. */
    private static final Pattern OF_AN_EXAMPLE = Pattern.compile(
            "(?i)\\b(?:examples?|outputs?|errors?|messages?|results?|usage|licen[cs]e|copyright|or|and)\\b\\W*$");

    private IndentedNotes() {}

    /** Changes those of {@code lines} from the index {@code from} on, line for line. */
    static void mark(List<String> lines, int from) {
        String fence = "";
        for (int at = from; at < lines.size(); at++) {
            String line = lines.get(at);
            boolean code = !fence.isEmpty();
            fence = BlockMarks.fenceBehind(line, fence);
            if (code || at > from && !lines.get(at - 1).isBlank() || !isAName(line)) continue;
            List<Integer> notes = notes(lines, at + 1);
            if (!notes.isEmpty()) lines.set(at, "");
            for (int note : notes) {
                String words = Texts.withoutClosing(lines.get(note).strip(), ".");
                lines.set(note, line.strip() + ": " + InnerPoints.joined(words) + ".");
            }
        }
    }

    private static boolean isAName(String line) {
        return NAME.matcher(line).matches()
                && !Assertion.states(line)
                && !OF_AN_EXAMPLE.matcher(line).find();
    }

    /** The indexes of the indented lines from {@code from} on, each behind a blank one; none where one of them is no note. */
    private static List<Integer> notes(List<String> lines, int from) {
        List<Integer> notes = new ArrayList<>();
        for (int at = from; at < lines.size(); at++) {
            String line = lines.get(at);
            if (line.isBlank()) continue;
            if (BlockMarks.indent(line) == 0) break;
            if (!lines.get(at - 1).isBlank() || !NOTE.matcher(line).matches()) return List.of();
            notes.add(at);
        }
        return notes;
    }
}
