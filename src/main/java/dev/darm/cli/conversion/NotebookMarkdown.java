package dev.darm.cli.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A notebook of Jupyter (nbformat 3 and 4) as Markdown: its prose and its code, and not what that printed. */
final class NotebookMarkdown {

    private static final Pattern PICTURE = Pattern.compile("data:image/[\\w+.-]{1,20};base64,[A-Za-z0-9+/=]*+");

    private NotebookMarkdown() {}

    static void read(Path file, TextSink out) throws IOException, NotConverted {
        JsonNode notebook = new ObjectMapper().readTree(file.toFile());
        List<String> blocks = new ArrayList<>();
        for (JsonNode cell : notebook.path("cells")) blocks.add(block(cell));
        for (JsonNode sheet : notebook.path("worksheets"))
            for (JsonNode cell : sheet.path("cells")) blocks.add(block(cell));
        blocks.removeIf(String::isBlank);
        if (blocks.isEmpty()) throw NotConverted.empty();
        out.markdown("", FrontMatter.NONE, String.join("\n\n", blocks));
    }

    private static String block(JsonNode cell) {
        JsonNode source = cell.has("source") ? cell.path("source") : cell.path("input");
        StringBuilder text = new StringBuilder(source.asText());
        source.forEach(line -> text.append(line.asText()));
        return switch (cell.path("cell_type").asText()) {
            case "markdown" -> PICTURE.matcher(text).replaceAll("").strip();
            case "heading" -> "#".repeat(Math.clamp(cell.path("level").asInt(), 1, 6)) + " " + text;
            case "code" -> MarkdownText.fenced(text.toString());
            default -> "";
        };
    }
}
