package dev.darm.gateway.port;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.WordSignature;
import dev.darm.memory.encoding.PlacedSentences;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An export of memory as what it gives another fleet to read: for each document the claims that still held, and the words of agents, which stay words of agents.
 * Entries are added in the order of the export, the newest first.
 */
public final class ExportedMemory {

    /** The beginning of the names of the documents, so that none takes the place of the document that it was read from. */
    public static final String FOLDER = "imported/";

    public static final String EXPECTED =
            "a line as `./darm memory export` writes it, with id, text, sources and standing";

    private static final Set<String> HOLDING = Set.of("HELD", "CONTESTED");

    private static final int MOST_HEADING_CHARS = 300;

    /** Lines of one document: even the longest claims stay below what a node takes. */
    private static final int MOST_LINES = 250;

    /**
     * Something that an agent told.
     *
     * @param id of its claim
     * @param source the one of the entry's that it goes back to
     * @param said when it was told; empty where the export does not say
     */
    public record Word(
            String id, String agent, String project, JsonNode entry, JsonNode source, Optional<Instant> said) {

        Word(String id, String agent, String project, JsonNode entry, JsonNode source) {
            this(id, agent, project, entry, source, timeOf(source));
        }

        private static Optional<Instant> timeOf(JsonNode source) {
            if (AgentSource.of(source.path("uri").asText()).isEmpty()) return Optional.empty();
            List<String> headings = Headings.split(source.path("heading").asText(""));
            try {
                return headings.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(headings.getLast()));
            } catch (DateTimeParseException _) {
                return Optional.empty();
            }
        }

        /**
         * As {@link #body}, with the time and the address at which it was told: by the one memory knows which of two words is the later, by the other whether it has forgotten this one.
         * Only for the node's own token.
         */
        public ObjectNode datedBody() {
            ObjectNode body = body();
            said.ifPresent(time -> body.put("said", time.toString())
                    .put("was", source.path("uri").asText()));
            return body;
        }

        /** As {@link WordBody} reads it. */
        public ObjectNode body() {
            ObjectNode body =
                    JsonNodeFactory.instance.objectNode().put("agent", agent()).put("session", "imported");
            if (!project.equals(AgentSource.NONE)) body.put("project", project);
            JsonNode triple = entry.path("triple");
            List<String> things = AgentSource.of(source.path("uri").asText()).isPresent()
                    ? ToldGraph.beforeTime(source.path("heading").asText("")).orElse(List.of())
                    : List.of();
            if (!things.isEmpty()) return about(things, body);
            if (!triple.isObject()) return body.put("text", entry.path("text").asText());
            return body.put("about", triple.path("subject").asText())
                    .put("relation", triple.path("relation").asText())
                    .put("text", triple.path("object").asText());
        }

        /** As it was told, so that it has its place in the graph of the agents again. */
        private ObjectNode about(List<String> things, ObjectNode body) {
            body.put("about", things.getFirst());
            if (things.size() == ToldGraph.RELATION)
                return body.put("relation", things.get(1)).put("text", things.get(2));
            if (things.size() > 1) body.put("kind", things.get(1));
            JsonNode triple = entry.path("triple");
            if (triple.path("relation").asText().equals(PlacedSentences.NO_VERB))
                return body.put("text", triple.path("object").asText());
            return body.put(
                    "text",
                    triple.isObject()
                            ? triple.path("relation").asText() + " "
                                    + triple.path("object").asText()
                            : ToldGraph.withoutName(withoutKind(things), things.getFirst()));
        }

        /** The claim without the kind of its thing, which stands before one that would say nothing alone. */
        private String withoutKind(List<String> things) {
            String text = entry.path("text").asText();
            String kind = things.getLast() + ": ";
            return things.size() > 1 && text.startsWith(kind) ? text.substring(kind.length()) : text;
        }

        /**
         * Its state in the fleet that imports it.
         *
         * @param standing of its claim there
         * @param uris of the sources of that claim
         */
        public State state(@Nullable String standing, Stream<String> uris) {
            if ("WITHDRAWN".equals(standing)) return State.WITHDRAWN;
            return uris.anyMatch(uri -> uri.equals(source.path("uri").asText()) || isSaidAt(uri))
                    ? State.KNOWN
                    : State.NEW;
        }

        private boolean isSaidAt(String uri) {
            return AgentSource.of(uri)
                    .filter(other -> WordSignature.unsigned(other.agent()).equals(agent)
                            && other.project().equals(project))
                    .isPresent();
        }
    }

    /** The state of a word in the fleet that imports it. */
    public enum State {
        NEW,
        /** Its agent says it already, for that project; or the fleet has it from the very source of this copy, which is no second witness. */
        KNOWN,
        /** It was taken back or corrected there; told again, it would take the place of its correction. */
        WITHDRAWN
    }

    private static final Comparator<Word> AS_SAID =
            Comparator.comparing(word -> word.said().orElse(Instant.MIN));

    private record Fact(String id, int line, String json) {}

    private final SortedMap<String, List<Fact>> facts = new TreeMap<>();
    private final List<Word> words = new ArrayList<>();
    private final Set<String> outdated = new HashSet<>();

    /** By the id of a claim, the documents from which the importing fleet holds it. */
    private final Map<String, List<String>> known = new HashMap<>();

    private final Optional<String> importer;
    private int passedOver;
    private int ofOtherUsers;

    /** @param importer the agent whose word all of it becomes, for it may speak in no other name; empty for who has the node's own token */
    public ExportedMemory(Optional<String> importer) {
        this.importer = importer;
    }

    /** Takes in the next entry; false when it is none. */
    public boolean add(JsonNode entry) {
        boolean whole = entry.path("id").asText().matches("[0-9a-f]{64}")
                && !entry.path("text").asText().isBlank()
                && entry.path("standing").isTextual()
                && entry.at("/sources/0/uri").isTextual();
        if (!whole) return false;
        if (HOLDING.contains(entry.path("standing").asText())) take(entry);
        else passedOver++;
        return true;
    }

    /** The documents of the export {@code name} by their new names, each as volumes of JSON lines in the order of the lines that they were read in. */
    public SortedMap<String, List<String>> documents(String name) {
        SortedMap<String, List<String>> documents = new TreeMap<>();
        facts.forEach((uri, all) -> documents.put(
                FOLDER + name + "/" + uri,
                all.reversed().stream()
                        .filter(fact -> !outdated.contains(fact.id)
                                && !known.getOrDefault(fact.id, List.of()).contains(uri))
                        .sorted(Comparator.comparingInt(Fact::line))
                        .map(Fact::json)
                        .gather(Gatherers.windowFixed(MOST_LINES))
                        .map(lines -> String.join("\n", lines))
                        .toList()));
        documents.values().removeIf(List::isEmpty);
        return documents;
    }

    /** The ids of the claims that documents said, in pages of which a node tells the {@link ProvenancePort#standings}. */
    public List<List<String>> claims() {
        return facts.values().stream()
                .flatMap(List::stream)
                .map(Fact::id)
                .distinct()
                .gather(Gatherers.windowFixed(ProvenancePort.MOST_STANDINGS))
                .toList();
    }

    /**
     * Leaves a claim out where the importing fleet has it from the same document: it holds it already, or the document was edited or deleted since.
     *
     * @param standing of the claim there
     * @param uris of its sources there
     */
    public void passOver(String id, String standing, Stream<String> uris) {
        List<String> same =
                uris.map(ExportedMemory::name).filter(facts::containsKey).toList();
        if (same.isEmpty()) return;
        if (HOLDING.contains(standing)) known.put(id, same);
        else if ("WITHDRAWN".equals(standing) || "SUPERSEDED".equals(standing)) outdated.add(id);
    }

    private static String name(String uri) {
        return uri.replaceFirst("^/+", "").replace('#', '~');
    }

    /** The oldest first. What an agent told more than once for a project is there once, as it told it last. */
    public List<Word> words() {
        Map<List<String>, Word> latest = new LinkedHashMap<>();
        for (Word word : words.reversed())
            latest.merge(List.of(word.id, word.agent, word.project), word, BinaryOperator.maxBy(AS_SAID));
        return latest.values().stream().sorted(AS_SAID).toList();
    }

    /** The number of entries that no longer held when they were exported. */
    public int passedOver() {
        return passedOver;
    }

    /** The number of words that are left out because they were told for a user whose agent the importer is not: as its word they would be somebody else's, or everybody's. */
    int ofOtherUsers() {
        return ofOtherUsers;
    }

    /** The number of claims that are left out because the importing fleet has given them up since. */
    public int givenUp() {
        return outdated.size();
    }

    /** The number of claims that are left out because the importing fleet holds them from the same document. */
    public int known() {
        return known.size();
    }

    private void take(JsonNode entry) {
        if (importer.isPresent()) {
            Optional<String> user = AgentSource.user(importer.get());
            for (JsonNode source : entry.path("sources")) {
                Optional<String> toldFor =
                        AgentSource.of(source.path("uri").asText()).flatMap(word -> AgentSource.user(word.agent()));
                if (toldFor.isPresent() && !toldFor.equals(user)) {
                    ofOtherUsers++;
                    continue;
                }
                String project = AgentSource.of(source.path("uri").asText())
                        .map(AgentSource::project)
                        .orElse(AgentSource.NONE);
                words.add(new Word(entry.path("id").asText(), importer.get(), project, entry, source));
            }
            return;
        }
        for (JsonNode source : entry.path("sources")) {
            String uri = source.path("uri").asText();
            Optional<AgentSource> agent = AgentSource.of(uri);
            if (agent.isPresent())
                words.add(new Word(
                        entry.path("id").asText(),
                        WordSignature.unsigned(agent.get().agent()),
                        agent.get().project(),
                        entry,
                        source));
            else
                facts.computeIfAbsent(name(uri), none -> new ArrayList<>())
                        .add(new Fact(
                                entry.path("id").asText(),
                                source.path("line").asInt(),
                                fact(entry, source.path("heading").asText(""))));
        }
    }

    private static String fact(JsonNode entry, String heading) {
        ObjectNode fact = entry.path("triple") instanceof ObjectNode triple
                ? triple.deepCopy()
                : JsonNodeFactory.instance
                        .objectNode()
                        .put("text", entry.path("text").asText());
        // its date stands at the end
        if (!heading.isBlank())
            fact.put("source", heading.substring(Math.max(0, heading.length() - MOST_HEADING_CHARS)));
        return fact.toString();
    }
}
