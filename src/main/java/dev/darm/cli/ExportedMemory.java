package dev.darm.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Reason;
import dev.darm.memory.claim.AgentSource;
import dev.darm.node.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A file of {@code ./darm memory export} as what it gives another fleet to read: for each document the claims that still held, and the words of agents,
 * which stay words of agents.
 *
 * @param documents lines of JSON by the name of their document, in which # of a part has become ~, each in the order of the lines that they were read in
 * @param words the oldest first
 * @param passedOver entries that no longer held
 */
record ExportedMemory(SortedMap<String, List<String>> documents, List<Word> words, int passedOver) {

    private static final int MOST_HEADING_CHARS = 300;
    private static final String EXPECTED =
            "expected a line as `./darm memory export` writes it, with id, text, sources and standing";

    /** Something that an agent told; {@code id} is that of its claim. */
    record Word(String id, AgentSource by, JsonNode entry) {}

    private record Fact(int line, String json) {}

    /** Reads all of it before anything is fed; throws a {@link Failure} that names the first line which is no entry. */
    static ExportedMemory read(Path file) {
        SortedMap<String, List<Fact>> facts = new TreeMap<>();
        List<Word> words = new ArrayList<>();
        int passedOver = 0;
        int number = 0;
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                if (line.isBlank()) continue;
                JsonNode entry = entry(line, file + ", line " + number);
                if (Set.of("HELD", "CONTESTED").contains(entry.path("standing").asText())) take(entry, facts, words);
                else passedOver++;
            }
        } catch (MalformedInputException e) {
            throw new Failure(ExitCode.BAD_INPUT, file + " is not UTF-8; " + EXPECTED);
        } catch (IOException e) {
            throw new Failure(ExitCode.BAD_INPUT, "cannot read " + file + ": " + Reason.of(e));
        }
        SortedMap<String, List<String>> documents = new TreeMap<>();
        facts.forEach((uri, all) -> documents.put(
                uri,
                all.reversed().stream()
                        .sorted(Comparator.comparingInt(Fact::line))
                        .map(Fact::json)
                        .toList()));
        return new ExportedMemory(documents, words.reversed(), passedOver);
    }

    private static JsonNode entry(String line, String place) {
        JsonNode entry;
        try {
            entry = NodeApi.JSON.readTree(line);
        } catch (JsonProcessingException e) {
            throw new Failure(ExitCode.BAD_INPUT, place + ": this is no JSON; " + EXPECTED);
        }
        boolean whole = entry.path("id").asText().matches("[0-9a-f]{64}")
                && !entry.path("text").asText().isBlank()
                && entry.path("standing").isTextual()
                && entry.at("/sources/0/uri").isTextual();
        if (!whole)
            throw new Failure(ExitCode.BAD_INPUT, place + ": " + EXPECTED + "; other facts are fed by `./darm ingest`");
        return entry;
    }

    private static void take(JsonNode entry, SortedMap<String, List<Fact>> facts, List<Word> words) {
        for (JsonNode source : entry.path("sources")) {
            String uri = source.path("uri").asText();
            Optional<AgentSource> agent = AgentSource.of(uri);
            if (agent.isPresent()) words.add(new Word(entry.path("id").asText(), agent.get(), entry));
            else
                facts.computeIfAbsent(uri.replaceFirst("^/+", "").replace('#', '~'), none -> new ArrayList<>())
                        .add(new Fact(
                                source.path("line").asInt(),
                                fact(entry, source.path("heading").asText(""))));
        }
    }

    private static String fact(JsonNode entry, String heading) {
        ObjectNode fact = entry.path("triple") instanceof ObjectNode triple
                ? triple.deepCopy()
                : NodeApi.JSON.createObjectNode().put("text", entry.path("text").asText());
        // its date stands at the end
        if (!heading.isBlank())
            fact.put("source", heading.substring(Math.max(0, heading.length() - MOST_HEADING_CHARS)));
        return fact.toString();
    }
}
