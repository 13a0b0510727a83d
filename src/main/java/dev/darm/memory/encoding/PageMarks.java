package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The pages of a printed text. In its Markdown a comment at the end of a line says on which page that line and the next ones stand; in its document a passage of
 * that line does, which gives no claim.
 */
public final class PageMarks {

    private static final Pattern COMMENT = Pattern.compile("<!-- page (\\d{1,6}) -->$");
    private static final Pattern MARK = Pattern.compile("\\(page (\\d{1,6})\\)");

    private PageMarks() {}

    /** The comment for the first line of {@code page}, which counts from 1 as viewers of PDF do. */
    public static String comment(int page) {
        return "<!-- page " + page + " -->";
    }

    /** {@code passages} with a mark for each comment in {@code lines}, before the first one that begins on its line or below. */
    static List<Passage> marked(String uri, List<Passage> passages, List<String> lines) {
        List<Passage> all = new ArrayList<>();
        int next = 0;
        for (int at = 0; at < lines.size(); at++) {
            if (!lines.get(at).endsWith("-->")) continue;
            Matcher comment = COMMENT.matcher(lines.get(at));
            if (!comment.find()) continue;
            while (next < passages.size() && passages.get(next).firstLine() <= at) all.add(passages.get(next++));
            all.add(new Passage(uri, at + 1, "", "(page " + comment.group(1) + ")", Optional.empty()));
        }
        all.addAll(passages.subList(next, passages.size()));
        return all;
    }

    public static boolean isMark(Passage passage) {
        return passage.heading().isEmpty()
                && passage.text().startsWith("(page ")
                && MARK.matcher(passage.text()).matches();
    }

    /** The page of {@code line} in a document with these passages; empty where it has none. */
    public static OptionalInt of(int line, List<Passage> passages) {
        for (int at = passages.size() - 1; at >= 0; at--) {
            Passage passage = passages.get(at);
            if (passage.firstLine() <= line && isMark(passage))
                return OptionalInt.of(
                        Integer.parseInt(MARK.matcher(passage.text()).replaceFirst("$1")));
        }
        return OptionalInt.empty();
    }
}
