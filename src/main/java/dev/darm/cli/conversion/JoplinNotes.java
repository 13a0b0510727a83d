package dev.darm.cli.conversion;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jsoup.Jsoup;

/**
 * An export of Joplin ({@code .jex}), a text for each note, named by its id: a note that is renamed or moved stays the same document. It is a tar archive with a file for
 * each note, notebook, tag and attachment: a title, the text, and a last paragraph of properties. Notes in the trash and copies from conflicts are left out.
 */
final class JoplinNotes {

    private static final Pattern ITEM = Pattern.compile("(?:\\./)?[0-9a-f]{32}\\.md");
    private static final String NOTE = "1";
    private static final String HTML = "2";

    private JoplinNotes() {}

    static void read(Path file, ConversionLimits limits, TextSink out) throws IOException, NotConverted {
        boolean any = false;
        try (TarArchiveInputStream archive =
                new TarArchiveInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            for (TarArchiveEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                if (!entry.isFile() || !ITEM.matcher(entry.getName()).matches()) continue;
                if (entry.getRealSize() > limits.unpackedBytes())
                    throw new NotConverted("a note in it is larger than " + TextSink.size(limits.unpackedBytes()));
                any |= note(
                        entry.getName(),
                        new String(archive.readAllBytes(), StandardCharsets.UTF_8).stripTrailing(),
                        out);
            }
        }
        if (!any) throw new NotConverted("it holds no note of Joplin with a text");
    }

    /** Returns whether {@code item} is a note that says something. */
    private static boolean note(String name, String item, TextSink out) throws IOException, NotConverted {
        int text = item.indexOf('\n');
        int end = item.lastIndexOf("\n\n");
        if (text < 0 || end < text) return false;
        Map<String, String> properties = new HashMap<>();
        item.substring(end)
                .lines()
                .map(line -> line.split(": ", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> properties.put(pair[0], pair[1]));
        if (!NOTE.equals(properties.get("type_"))
                || isSet(properties, "deleted_time")
                || isSet(properties, "is_conflict")) return false;
        String body = item.substring(text, end).strip();
        if (HTML.equals(properties.get("markup_language")))
            body = HtmlMarkdown.of(Jsoup.parse(body).body());
        if (isSet(properties, "is_todo")) body = (task(item.substring(0, text), properties) + "\n\n" + body).strip();
        if (body.isBlank()) return false;
        String written = properties.getOrDefault("user_created_time", properties.getOrDefault("created_time", ""));
        out.markdown(
                "#" + name.replaceAll("^\\./|\\.md$", ""),
                FrontMatter.title(item.substring(0, text)).dated(written),
                body);
        return true;
    }

    /** The export does not say in which zone its alarm was set, so that is of the day in UTC. */
    private static String task(String title, Map<String, String> properties) {
        String alarm = properties.getOrDefault("todo_due", "");
        Optional<LocalDate> due = Optional.of(alarm)
                .filter(millis -> millis.matches("\\d{12,13}"))
                .map(millis -> LocalDate.ofInstant(Instant.ofEpochMilli(Long.parseLong(millis)), ZoneOffset.UTC));
        return MarkdownText.task(isSet(properties, "todo_completed"), title, due);
    }

    private static boolean isSet(Map<String, String> properties, String name) {
        return !properties.getOrDefault(name, "0").equals("0");
    }
}
