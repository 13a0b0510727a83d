package dev.darm.cli.conversion;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The file in which a Kindle keeps what its reader has marked and noted, as Markdown: each book with its passages; and a second text with the reader's own notes, each under its day. */
final class KindleClippings {

    /** A book, where and when, an empty line, the text, and a rule. */
    private static final Pattern FIRST =
            Pattern.compile("[^\\r\\n]{1,500}\\r?\\n- [^\\r\\n]{1,200} \\| [^\\r\\n]{1,200}\\r?\\n\\r?\\n");

    private static final Pattern RULE = Pattern.compile("(?m)^={10}\\r?$");
    private static final Pattern NOTE = Pattern.compile("(?iU)- [^|]*?(?:\\b(?:not[ae]|notiz)\\b|\u7B14\u8BB0).*");

    /** "March 2, 2026", "2. März 2026" or "2 de marzo de 2026". */
    private static final Pattern DAY =
            Pattern.compile("\\b(?:\\d\\d?\\.? (?:de )?\\p{L}{3,10} (?:de )?|\\p{L}{3,10} \\d\\d?, )\\d{4}\\b");

    /** The last before the time, which is the finest: "Location 300-302". */
    private static final Pattern PLACE = Pattern.compile("\\b(\\d{1,6})(?:-(\\d{1,6}))?[^\\d|]*+\\|[^|]*+$");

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

    /**
     * @param day as the Kindle has written it, where this is a note of the reader's own; else empty
     * @param from the first of its places in the book, and {@code to} the last; 0 where it names none
     */
    private record Clipping(String text, boolean own, String day, int from, int to) {

        static Clipping of(String about, String text) {
            boolean own = NOTE.matcher(about).matches();
            Matcher day = DAY.matcher(about);
            Matcher place = PLACE.matcher(about);
            int from = place.find() ? Integer.parseInt(place.group(1)) : 0;
            int to = from == 0 || place.group(2) == null ? from : Math.max(from, Integer.parseInt(place.group(2)));
            return new Clipping(text, own, own && day.find() ? day.group() : "", from, to);
        }

        /** A Kindle adds a passage anew when it is drawn out, and a note when more is typed. */
        boolean isPartOf(Clipping next) {
            return own == next.own && from <= next.to && next.from <= to && next.text.contains(text);
        }

        String markdown() {
            return (day.isEmpty() ? "" : "## " + day + "\n\n")
                    + MarkdownText.paragraphs(own ? "My note: " + text : text);
        }
    }

    static void read(Path file, TextSink out) throws IOException, NotConverted {
        Map<String, List<Clipping>> books = new LinkedHashMap<>();
        for (String clipping : RULE.split(PlainFile.read(file), -1)) {
            List<String> lines = clipping.strip().lines().toList();
            // a bookmark has no text
            if (lines.size() < 3) continue;
            String text = String.join("\n", lines.subList(2, lines.size())).strip();
            // what a Kindle writes where the publisher allows no more
            if (text.startsWith("<") && text.endsWith(">")) continue;
            Clipping read = Clipping.of(lines.get(1), text);
            List<Clipping> book = books.computeIfAbsent(MarkdownText.cell(lines.getFirst()), _ -> new ArrayList<>());
            if (!book.isEmpty() && book.getLast().isPartOf(read)) book.removeLast();
            book.add(read);
        }
        if (books.isEmpty()) throw NotConverted.empty();
        // apart, for the first date of a text would pass for that of all which has none
        write("", books, clipping -> clipping.day().isEmpty(), out);
        write("#My notes", books, clipping -> !clipping.day().isEmpty(), out);
    }

    private static void write(String name, Map<String, List<Clipping>> books, Predicate<Clipping> wanted, TextSink out)
            throws IOException, NotConverted {
        List<String> parts = new ArrayList<>();
        books.forEach((book, all) -> {
            List<String> texts = all.stream()
                    .filter(wanted)
                    .map(Clipping::markdown)
                    .distinct()
                    .toList();
            if (!texts.isEmpty()) parts.add("# " + book + "\n\n" + String.join("\n\n", texts));
        });
        if (!parts.isEmpty()) out.markdown(name, FrontMatter.NONE, String.join("\n\n", parts));
    }
}
