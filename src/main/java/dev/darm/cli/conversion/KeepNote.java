package dev.darm.cli.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** A note of Google Keep as its export has it, in JSON: title, day, text and ticks. */
final class KeepNote {

    private KeepNote() {}

    static boolean looksLikeOne(String start) {
        return start.stripLeading().startsWith("{")
                && start.contains("\"isTrashed\"")
                && start.matches("(?s).*\"(?:textContent|listContent|userEditedTimestampUsec)\".*");
    }

    static void read(Path file, ZoneId zone, TextSink out) throws IOException, NotConverted {
        JsonNode note = new ObjectMapper().readTree(file.toFile());
        if (!note.has("isTrashed") || !note.has("userEditedTimestampUsec"))
            throw new NotConverted("it is no note of Google Keep");
        if (note.path("isTrashed").asBoolean()) {
            out.pass(new Omission(Omission.Kind.DELETED_NOTE, ""));
            throw NotConverted.empty();
        }
        List<String> items = new ArrayList<>();
        for (JsonNode item : note.path("listContent"))
            if (!item.path("text").asText().isBlank())
                items.add(MarkdownText.task(
                        item.path("isChecked").asBoolean(), item.path("text").asText()));
        String title = note.path("title").asText();
        String text = (MarkdownText.paragraphs(note.path("textContent").asText()) + "\n\n" + String.join("\n", items))
                .strip();
        // some say all in the title
        if (text.isEmpty()) text = MarkdownText.paragraphs(title);
        if (text.isEmpty()) throw NotConverted.empty();
        Instant edited =
                Instant.ofEpochMilli(note.path("userEditedTimestampUsec").asLong() / 1_000);
        out.markdown("", FrontMatter.title(title).dated(edited.atZone(zone).toString()), text);
    }
}
