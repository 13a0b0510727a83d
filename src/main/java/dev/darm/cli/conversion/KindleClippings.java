package dev.darm.cli.conversion;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The file in which a Kindle keeps what its reader has marked and noted, as Markdown: each book with its passages. */
final class KindleClippings {

    /** A book, where and when, an empty line, the text, and a rule. */
    private static final Pattern FIRST =
            Pattern.compile("[^\\r\\n]{1,500}\\r?\\n- [^\\r\\n]{1,200} \\| [^\\r\\n]{1,200}\\r?\\n\\r?\\n");

    private static final Pattern RULE = Pattern.compile("(?m)^={10}\\r?$");
    private static final Pattern NOTE = Pattern.compile("(?iU)- [^|]*?(?:\\b(?:not[ae]|notiz)\\b|\u7B14\u8BB0).*");

    private KindleClippings() {}

    static boolean looksLikeThem(String start) {
        String[] clippings = RULE.split(start, -1);
        // the last may be cut
        return clippings.length > 1
                && Stream.of(clippings)
                        .limit(clippings.length - 1)
                        .allMatch(one -> FIRST.matcher(one.stripLeading()).lookingAt())
                && (clippings.length > 2
                        || clippings[1].isBlank()
                        || FIRST.matcher(clippings[1].stripLeading()).lookingAt());
    }

    static void read(Path file, TextSink out) throws IOException, NotConverted {
        Map<String, Set<String>> books = new LinkedHashMap<>();
        for (String clipping : RULE.split(PlainFile.read(file), -1)) {
            List<String> lines = clipping.strip().lines().toList();
            // a bookmark has no text
            if (lines.size() < 3) continue;
            String text = String.join("\n", lines.subList(2, lines.size())).strip();
            // what a Kindle writes where the publisher allows no more
            if (text.startsWith("<") && text.endsWith(">")) continue;
            books.computeIfAbsent(MarkdownText.cell(lines.getFirst()), _ -> new LinkedHashSet<>())
                    .add(MarkdownText.paragraphs(NOTE.matcher(lines.get(1)).matches() ? "My note: " + text : text));
        }
        if (books.isEmpty()) throw NotConverted.empty();
        out.markdown(
                "",
                FrontMatter.NONE,
                books.entrySet().stream()
                        .map(book -> "# " + book.getKey() + "\n\n" + String.join("\n\n", book.getValue()))
                        .collect(Collectors.joining("\n\n")));
    }
}
