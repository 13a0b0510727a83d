package dev.darm.memory.encoding;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.DocumentReader.BadLine;
import dev.darm.memory.encoding.JsonFacts.Bad;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * JSON into passages, object by object as {@link JsonFacts} reads them: one a line (JSON lines), or a document of objects
 * and of lists of objects over as many lines as it likes. What cannot be read is reported and left out; JSON itself never
 * becomes text.
 */
final class JsonPassages {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectMapper ONE = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final String uri;
    private final List<BadLine> badLines = new ArrayList<>();
    private final List<Passage> passages = new ArrayList<>();
    private int objects;

    private JsonPassages(String uri) {
        this.uri = uri;
    }

    static PassagesRead ofLines(String uri, List<String> lines) {
        JsonPassages reading = new JsonPassages(uri);
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isBlank()) continue;
            try {
                reading.take(i + 1, ONE.readTree(lines.get(i)));
            } catch (JsonProcessingException e) {
                reading.bad(i + 1, "not JSON: " + e.getOriginalMessage());
            }
        }
        return reading.read();
    }

    static PassagesRead ofDocument(String uri, List<String> lines) {
        JsonPassages reading = new JsonPassages(uri);
        try (JsonParser parser = JSON.createParser(String.join("\n", lines))) {
            reading.values(parser);
        } catch (JsonProcessingException e) {
            int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
            // the objects before may be records, which are read only of a whole file
            if (reading.passages.isEmpty()) reading = new JsonPassages(uri);
            reading.bad(line, "not JSON from here on: " + e.getOriginalMessage());
        } catch (IOException e) {
            throw new UncheckedIOException("text in memory can be read", e);
        }
        return reading.read();
    }

    /** Each object, also of a list, with the line that it begins on. */
    private void values(JsonParser parser) throws IOException {
        for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
            if (token == JsonToken.START_ARRAY || token == JsonToken.END_ARRAY) continue;
            int line = parser.currentTokenLocation().getLineNr();
            JsonNode value = parser.readValueAsTree();
            take(line, value);
        }
    }

    private void take(int line, JsonNode value) {
        List<JsonNode> parts = GraphMemory.parts(value);
        if (!parts.isEmpty()) {
            parts.forEach(part -> take(line, part));
            return;
        }
        try {
            passages.addAll(JsonFacts.passages(uri, line, value));
            objects++;
        } catch (Bad e) {
            bad(line, String.valueOf(e.getMessage()));
        }
    }

    private void bad(int line, String reason) {
        objects++;
        badLines.add(new BadLine(line, reason));
    }

    private PassagesRead read() {
        return new PassagesRead(passages, badLines, objects);
    }

    /** Whether {@code line} is one JSON object that {@link JsonFacts} knows. */
    static boolean isFact(String line) {
        if (!line.stripLeading().startsWith("{")) return false;
        try {
            return JsonFacts.known(ONE.readTree(line));
        } catch (JsonProcessingException e) {
            // Then it is plain text that happens to start with a brace.
            return false;
        }
    }

    /** Whether {@code lines} are JSON from the first to the last, of objects or lists; a lone {@code [1]} is a text. */
    static boolean isDocument(List<String> lines) {
        String first = lines.stream()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("")
                .strip();
        if (!first.startsWith("{") && !first.startsWith("[")) return false;
        boolean objects = false;
        try (JsonParser parser = JSON.createParser(String.join("\n", lines))) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken())
                objects |= token == JsonToken.START_OBJECT;
            return objects;
        } catch (JsonProcessingException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException("text in memory can be read", e);
        }
    }
}
