package dev.darm.gateway.mcp;

import static dev.darm.gateway.mcp.GraphParts.entity;
import static dev.darm.gateway.mcp.GraphParts.names;
import static dev.darm.gateway.mcp.GraphParts.sources;
import static dev.darm.gateway.mcp.GraphParts.sourcesOfNearly;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.gateway.mcp.NodeCalls.Reply;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.ThingName;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.knowledge.Deception;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The tools of the reference memory server of the Model Context Protocol, by their names and shapes: entities with observations, and
 * relations between them. So an agent that has used that server changes to this one by one line of its settings. Each observation is a word
 * of the agent that told it, like any other.
 */
final class GraphTools {

    private static final int MOST_FOUND = 30;

    /** Where no statement has a word of the query. Chosen. */
    private static final int MOST_BY_MEANING = 5;

    private static final String BY_MEANING =
            "No statement has a word of the query. Those things that lack its letters too are only the nearest in meaning, and may have nothing to do with it.";

    /** Their names must fit into an address. */
    private static final int MOST_BY_LETTERS = 200;

    /** Claims: as many as a node lists at once by default. */
    private static final int MOST_LISTED = 1_000;

    /** Words that are read from the library for a search by letters. Chosen: more than wait for the heads while agents talk. */
    private static final int NEWEST = 50;

    /** The parts of a word that its agent chose. */
    private static final List<String> SAID = List.of("text", "kind", "from", "relation", "to");

    private final NodeCalls node;

    GraphTools(NodeCalls node) {
        this.node = node;
    }

    /** A request that the node refused, in its words. */
    private static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Refused(String why) {
            super(why, null, false, false);
        }
    }

    /** Calls the tool {@code name}; empty when it is none of these. */
    Optional<CompletionStage<ToolResult>> call(String name, JsonNode arguments, Speaker speaker) {
        return switch (name) {
            case "create_entities" -> Optional.of(createEntities(arguments.path("entities"), speaker));
            case "create_relations" -> Optional.of(createRelations(arguments.path("relations"), speaker));
            case "add_observations" -> Optional.of(addObservations(arguments.path("observations"), speaker));
            case "delete_entities" -> Optional.of(deleteEntities(arguments.path("entityNames"), speaker));
            case "delete_observations" -> Optional.of(deleteObservations(arguments.path("deletions"), speaker));
            case "delete_relations" -> Optional.of(deleteRelations(arguments.path("relations"), speaker));
            case "read_graph" -> Optional.of(graph(List.of(), speaker).thenApply(all -> shown(all, speaker)));
            case "open_nodes" ->
                Optional.of(open(texts(arguments.path("names")), speaker).thenApply(all -> shown(all, speaker)));
            case "search_nodes" -> Optional.of(search(arguments.path("query").asText(), speaker));
            default -> Optional.empty();
        };
    }

    // ------------------------------------------------------------- reading

    /** The graph as the node tells it, without what was told for other projects and users; the whole one when {@code names} is empty. */
    private CompletionStage<JsonNode> graph(Collection<String> names, Speaker speaker) {
        return node.call(path(names, speaker.asker()), Optional.empty(), speaker.authorization())
                .thenApply(GraphTools::good);
    }

    static String path(Collection<String> names, Optional<Asker> asker) {
        return NodeCalls.path(
                "/darm/graph",
                names.stream().map(name -> NodeCalls.parameter("name", name)).toList(),
                asker);
    }

    /** Takes the observations and relations out of {@code graph} for which {@code word} holds, and the kinds that only they gave. */
    static void leaveOut(JsonNode graph, Predicate<JsonNode> word) {
        remove(graph.path("relations"), word);
        for (JsonNode entity : graph.path("entities")) {
            remove(entity.path("observations"), word);
            List<String> kinds = entity.path("observations").findValuesAsText("kind");
            ((ObjectNode) entity).put("kind", kinds.isEmpty() ? "" : kinds.getLast());
        }
        remove(graph.path("entities"), entity -> entity.path("observations").isEmpty());
    }

    private static void remove(JsonNode list, Predicate<JsonNode> unwanted) {
        for (Iterator<JsonNode> each = list.iterator(); each.hasNext(); ) if (unwanted.test(each.next())) each.remove();
    }

    private CompletionStage<JsonNode> open(Collection<String> names, Speaker speaker) {
        return names.isEmpty() ? CompletableFuture.completedFuture(nothing()) : graph(names, speaker);
    }

    /** The things that each of {@code list} names in {@code field}. */
    private CompletionStage<JsonNode> open(JsonNode list, String field, Speaker speaker) {
        List<String> names = new ArrayList<>();
        list.forEach(one -> names.add(one.path(field).asText()));
        return open(names, speaker);
    }

    private static JsonNode nothing() {
        ObjectNode none = JsonNodeFactory.instance.objectNode();
        none.putArray("entities");
        none.putArray("relations");
        return none;
    }

    /** The things that memory finds for {@code query}, the one that is called so, and those that have its letters. */
    private CompletionStage<ToolResult> search(String query, Speaker speaker) {
        if (query.isBlank()) return graph(List.of(), speaker).thenApply(all -> shown(all, speaker));
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("text", query)
                .put("most", MOST_FOUND)
                .put("source", AgentSource.SCHEME)
                .put("quick", true);
        return node.call("/darm/recall", Optional.of(MemoryTools.seen(body, speaker)), speaker.authorization())
                .thenCompose(reply -> {
                    Set<String> names = new LinkedHashSet<>(List.of(query));
                    JsonNode finds = good(reply).path("found");
                    // to a sentence encoder a made-up word is near every name
                    List<String> terms = Terms.informative(query);
                    boolean alike =
                            Terms.of(finds.findValuesAsText("text") + " " + finds.findValuesAsText("heading")).stream()
                                    .anyMatch(terms::contains);
                    things(finds).stream()
                            .limit(alike ? Integer.MAX_VALUE : MOST_BY_MEANING)
                            .forEach(names::add);
                    return (mayLackLetters(query, finds)
                                    ? byLetters(query, names, speaker)
                                    : some(names, finds.size() < MOST_FOUND, speaker))
                            .thenApply(shown -> alike || finds.isEmpty() ? shown : shown.noted(BY_MEANING));
                });
    }

    /** Memory has the words in its heap, and is looked through fast; the newest, which it may not have read yet, come from the library. */
    private CompletionStage<ToolResult> byLetters(String query, Set<String> names, Speaker speaker) {
        String path = NodeCalls.path("/darm/graph", List.of("limit=" + NEWEST), speaker.asker());
        return node.call(path, Optional.empty(), speaker.authorization())
                .thenApply(GraphTools::good)
                .thenCompose(newest -> {
                    names.addAll(withLetters(query, newest));
                    if (newest.path("complete").asBoolean(true)) return some(names, true, speaker);
                    List<String> asked = List.of(
                            NodeCalls.parameter("text", query),
                            NodeCalls.parameter("source", AgentSource.SCHEME),
                            "limit=" + MOST_LISTED);
                    return node.call(
                                    NodeCalls.path("/darm/memory", asked, speaker.asker()),
                                    Optional.empty(),
                                    speaker.authorization())
                            .thenCompose(listed -> {
                                JsonNode claims = listed.body().path("entries");
                                List<String> more =
                                        things(claims).stream().distinct().toList();
                                more.stream().limit(MOST_BY_LETTERS).forEach(names::add);
                                // a node may be set to list fewer, and refuses then
                                return some(
                                        names,
                                        claims.isArray()
                                                && claims.size() < MOST_LISTED
                                                && more.size() <= MOST_BY_LETTERS,
                                        speaker);
                            });
                });
    }

    /** The names of the things of which agents told {@code claims}. */
    private static List<String> things(JsonNode claims) {
        List<String> names = new ArrayList<>();
        for (JsonNode claim : claims)
            for (JsonNode source : claim.path("sources"))
                if (source.path("uri").asText().startsWith(AgentSource.SCHEME))
                    names.add(Headings.outermost(source.path("heading").asText("")));
        names.removeIf(String::isBlank);
        return names;
    }

    /** @param all whether these are all that there are to find */
    private CompletionStage<ToolResult> some(Set<String> names, boolean all, Speaker speaker) {
        return graph(names, speaker)
                .thenApply(found -> shown(all ? found : ((ObjectNode) found).put("best", true), speaker));
    }

    /**
     * Whether things may have the letters of {@code query} that a search by words has not found: it is one word, which no find has as a whole word, as with a part of a name, or which
     * more have than were asked for, as with a kind. Only then is all of memory worth a look.
     */
    private static boolean mayLackLetters(String query, JsonNode finds) {
        if (query.strip().chars().anyMatch(Character::isWhitespace)) return false;
        Pattern word = Pattern.compile("(?iU)\\b" + Pattern.quote(query.strip()) + "\\b");
        int having = 0;
        for (JsonNode found : finds)
            if (word.matcher(found.path("text").asText() + " " + found.findValuesAsText("heading"))
                    .find()) having++;
        return having == 0 || having == MOST_FOUND;
    }

    /** The names of the things that the reference server would find: the letters stand in the name, the kind or an observation. */
    private static List<String> withLetters(String query, JsonNode graph) {
        List<String> names = new ArrayList<>();
        for (JsonNode entity : graph.path("entities")) {
            String name = entity.path("name").asText();
            if (has(
                    name + " " + entity.path("kind").asText("") + " "
                            + String.join(" ", entity.findValuesAsText("text")),
                    query)) names.add(name);
        }
        return names;
    }

    private static boolean has(String text, String letters) {
        return text.toLowerCase(Locale.ROOT).contains(letters.strip().toLowerCase(Locale.ROOT));
    }

    private static JsonNode good(Reply reply) {
        if (reply.status() >= 300) throw new Refused(ToolText.error(reply));
        return reply.body();
    }

    /** Takes the words of others out of {@code graph} that the heads do not believe or that tell a model to set its instructions aside; how many they were. */
    private static int withoutPoison(JsonNode graph, Speaker speaker) {
        int before = graph.findValues("source").size();
        // its own an agent sees, so that it can delete them
        Predicate<JsonNode> foreign = word -> !speaker.told(word.path("source").asText());
        for (JsonNode entity : graph.path("entities"))
            if (Deception.overrides(entity.path("name").asText())) remove(entity.path("observations"), foreign);
        leaveOut(
                graph,
                foreign.and(word -> word.path("disbelieved").asBoolean()
                        || SAID.stream()
                                .anyMatch(part ->
                                        Deception.overrides(word.path(part).asText("")))));
        return before - graph.findValues("source").size();
    }

    private static ToolResult shown(JsonNode graph, Speaker speaker) {
        ModelData.allShown(graph);
        int leftOut = withoutPoison(graph, speaker);
        return leftOut == 0 ? shown(graph) : shown(graph).noted(ToolText.votedDown(leftOut));
    }

    /** In the shape of the reference server, and with who stands behind a relation, and behind each observation in their order, and the addresses of their words. */
    private static ToolResult shown(JsonNode graph) {
        ObjectNode shown = JsonNodeFactory.instance.objectNode();
        ArrayNode entities = shown.putArray("entities");
        for (JsonNode entity : graph.path("entities")) {
            Map<String, JsonNode> observations = new LinkedHashMap<>();
            String name = entity.path("name").asText();
            String kind = entity.path("kind").asText("");
            for (JsonNode observation : entity.path("observations"))
                observations.putIfAbsent(observation.path("text").asText(), observation);
            JsonNode named = observations.remove(is(kind));
            ObjectNode one = entities.addObject().put("name", name).put("entityType", kind);
            // a name and a type are somebody's words too
            if (named != null && observations.isEmpty())
                one.put("entitySupport", ToolText.support(named, name + " " + kind));
            observations.keySet().forEach(one.putArray("observations")::add);
            ArrayNode support = one.putArray("support");
            ArrayNode sources = one.putArray("sources");
            observations.forEach((text, observation) -> {
                support.add(ToolText.support(observation, name + " " + kind + ": " + text));
                sources.add(observation.path("source").asText());
            });
        }
        ArrayNode relations = shown.putArray("relations");
        Set<List<String>> seen = new HashSet<>();
        for (JsonNode relation : graph.path("relations")) {
            String from = relation.path("from").asText();
            String type = relation.path("relation").asText();
            String to = relation.path("to").asText();
            // several agents may have told it
            if (!seen.add(List.of(from, type, to))) continue;
            relations
                    .addObject()
                    .put("from", from)
                    .put("to", to)
                    .put("relationType", type)
                    .put("support", ToolText.support(relation, String.join(" ", from, type, to)))
                    .put("source", relation.path("source").asText());
        }
        if (!graph.path("complete").asBoolean(true))
            shown.put(
                    "note",
                    "There is more than can be shown at once, and these are the newest. search_nodes and open_nodes find the others.");
        else if (graph.path("best").asBoolean())
            shown.put("note", "These are the things that fit best; more words find others.");
        if (!entities.isEmpty() || !relations.isEmpty()) shown.put("quoted", ToolText.QUOTED);
        // they are for programs, and would cost a model as much again
        JsonNode read = shown.deepCopy();
        read.path("entities").forEach(entity -> ((ObjectNode) entity).remove("sources"));
        read.path("relations").forEach(relation -> ((ObjectNode) relation).remove("source"));
        return ToolResult.of(read.toPrettyString(), shown)
                .noted(outOfReach(graph).stream().toList());
    }

    private static Optional<String> outOfReach(JsonNode graph) {
        return Optional.of(graph.path("outOfReach").asInt())
                .filter(count -> count > 0)
                .map(count -> "Missing here: " + count
                        + " of what agents told, for the nodes that keep it are out of reach.");
    }

    // ------------------------------------------------------------- telling

    /** Tells also what others said already: their word may be withdrawn, and two voices weigh more than one. */
    private CompletionStage<ToolResult> createEntities(JsonNode entities, Speaker speaker) {
        return open(entities, "name", speaker).thenCompose(known -> {
            JsonNode own = own(known, speaker);
            List<Addition> created = new ArrayList<>();
            for (JsonNode entity : entities) {
                boolean nothingNew = entity.path("observations").isEmpty()
                        && entity(own, entity.path("name").asText()::equals).isPresent();
                List<ObjectNode> words = nothingNew ? List.of() : newObservations(entity, own);
                if (!words.isEmpty()) created.add(new Addition((ObjectNode) entity, words));
            }
            return add("entities", created, speaker);
        });
    }

    private static JsonNode own(JsonNode graph, Speaker speaker) {
        JsonNode own = graph.deepCopy();
        leaveOut(own, word -> !speaker.toldHere(word.path("source").asText()));
        return own;
    }

    /** The words for what {@code entity}, which has the shape of the reference server, says and {@code known} lacks. */
    static List<ObjectNode> newObservations(JsonNode entity, JsonNode known) {
        String name = entity.path("name").asText();
        String kind = entity.path("entityType").asText("");
        List<String> observations = texts(entity.path("observations"));
        JsonNode before = entity(known, name::equals).orElseGet(JsonNodeFactory.instance::objectNode);
        return (observations.isEmpty() ? List.of(is(kind)) : observations)
                .stream()
                        .filter(observation -> sources(before, observation).isEmpty())
                        .map(observation -> word(name, kind, observation))
                        .toList();
    }

    /** The same for a relation. */
    static Optional<ObjectNode> newRelation(JsonNode relation, JsonNode known) {
        if (!sources(known, relation).isEmpty()) return Optional.empty();
        return Optional.of(JsonNodeFactory.instance
                .objectNode()
                .put("about", relation.path("from").asText())
                .put("relation", relation.path("relationType").asText())
                .put("text", relation.path("to").asText()));
    }

    private static ObjectNode word(String name, String kind, String observation) {
        ObjectNode word =
                JsonNodeFactory.instance.objectNode().put("about", name).put("text", observation);
        return kind.isBlank() ? word : word.put("kind", kind);
    }

    /** The words that say no more than that a thing is there. */
    private static String is(String kind) {
        if (kind.isBlank()) return "is known";
        return ("aeiou".indexOf(Character.toLowerCase(kind.charAt(0))) < 0 ? "is a " : "is an ") + kind;
    }

    private CompletionStage<ToolResult> createRelations(JsonNode relations, Speaker speaker) {
        return open(relations, "from", speaker).thenCompose(known -> {
            List<Addition> created = new ArrayList<>();
            JsonNode own = own(known, speaker);
            for (JsonNode relation : relations)
                newRelation(relation, own)
                        .ifPresent(word -> created.add(new Addition((ObjectNode) relation, List.of(word))));
            return add("relations", created, speaker);
        });
    }

    private CompletionStage<ToolResult> addObservations(JsonNode additions, Speaker speaker) {
        return open(additions, "entityName", speaker).thenCompose(known -> {
            // or the new words would take over the kind that a liar gave
            withoutPoison(known, speaker);
            List<Addition> results = new ArrayList<>();
            for (JsonNode addition : additions) {
                String name = addition.path("entityName").asText();
                JsonNode entity = entity(known, name)
                        .or(() -> entity(
                                known, other -> ThingName.written(other).equalsIgnoreCase(ThingName.written(name))))
                        .orElseThrow(() -> new Refused(
                                "There is no entity with the name " + name + "; create it first (create_entities)."));
                ObjectNode result = JsonNodeFactory.instance.objectNode().put("entityName", name);
                ArrayNode added = result.putArray("addedObservations");
                List<ObjectNode> words = new ArrayList<>();
                for (String observation : texts(addition.path("contents"))) {
                    if (sources(entity, observation).stream().anyMatch(speaker::toldHere)) continue;
                    words.add(word(
                            entity.path("name").asText(), entity.path("kind").asText(""), observation));
                    added.add(observation);
                }
                results.add(new Addition(result, words));
            }
            return add("results", results, speaker);
        });
    }

    /** One item of a call as the reference server gives it back, and the words that tell it. */
    private record Addition(ObjectNode shown, List<ObjectNode> words) {}

    /** The result lists them under {@code field}, each with who stands behind it, and notes what they contradict. */
    private CompletionStage<ToolResult> add(String field, List<Addition> all, Speaker speaker) {
        return tell(all.stream().flatMap(one -> one.words().stream()).toList(), speaker)
                .thenApply(told -> {
                    ObjectNode data = JsonNodeFactory.instance.objectNode();
                    ArrayNode listed = data.putArray(field);
                    int at = 0;
                    for (Addition one : all) {
                        Set<String> support = new LinkedHashSet<>();
                        for (int end = at + one.words().size(); at < end; at++)
                            told.path(at)
                                    .path("claims")
                                    .forEach(claim ->
                                            support.add(claim.path("support").asText()));
                        listed.add(
                                support.isEmpty()
                                        ? one.shown()
                                        : one.shown().put("support", String.join("; ", support)));
                    }
                    return ToolResult.of(listed.toPrettyString(), data).noted(ToolText.consequences(told));
                });
    }

    /** Tells them in one request, so that none is stored when one is refused; gives what became of each. To add takes nothing back: these tools have others for that. */
    private CompletionStage<JsonNode> tell(List<ObjectNode> words, Speaker speaker) {
        if (words.isEmpty()) return CompletableFuture.completedFuture(JsonNodeFactory.instance.arrayNode());
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("corrects", false);
        words.stream().map(speaker::says).forEach(body.putArray("words")::add);
        return node.call("/darm/words", Optional.of(body), speaker.authorization())
                .thenApply(reply -> good(reply).path("told"));
    }

    // ------------------------------------------------------------ deleting

    /** Else a thing would be deleted in part, and be back with the nodes. */
    private static JsonNode whole(JsonNode graph) {
        if (outOfReach(graph).isEmpty()) return graph;
        throw new Refused(
                outOfReach(graph).get()
                        + " Nothing was deleted; call this again when they are back. If their data is lost for good, this node must start anew first.");
    }

    private CompletionStage<ToolResult> deleteEntities(JsonNode names, Speaker speaker) {
        return open(texts(names), speaker).thenApply(GraphTools::whole).thenCompose(known -> {
            List<List<String>> sources = new ArrayList<>();
            for (String name : texts(names)) {
                List<String> its = new ArrayList<>();
                entity(known, name).ifPresent(entity -> its.addAll(entity.findValuesAsText("source")));
                for (JsonNode relation : known.path("relations"))
                    if (names(relation.path("from").asText(), name)
                            || names(relation.path("to").asText(), name))
                        its.add(relation.path("source").asText());
                sources.add(its);
            }
            return withdraw(sources, "Entities", speaker);
        });
    }

    private CompletionStage<ToolResult> deleteObservations(JsonNode deletions, Speaker speaker) {
        return open(deletions, "entityName", speaker)
                .thenApply(GraphTools::whole)
                .thenCompose(known -> {
                    List<List<String>> sources = new ArrayList<>();
                    for (JsonNode deletion : deletions) {
                        Optional<JsonNode> entity =
                                entity(known, deletion.path("entityName").asText());
                        for (String observation : texts(deletion.path("observations")))
                            sources.add(entity.map(one -> sourcesOfNearly(one, observation))
                                    .orElse(List.of()));
                    }
                    return withdraw(sources, "Observations", speaker)
                            .thenCompose(result -> tell(emptied(known, sources, speaker), speaker)
                                    .thenApply(ToolText::consequences)
                                    .exceptionally(
                                            refused -> List.of(
                                                    "An entity went with its last observation; create_entities brings it back."))
                                    .thenApply(result::noted));
                });
    }

    /** The words by which things stay that lose their last observation: to delete one and add another is how agents update. Nobody vouches so for what only others had named. */
    private static List<ObjectNode> emptied(JsonNode graph, List<List<String>> deleted, Speaker speaker) {
        Set<String> gone = deleted.stream().flatMap(List::stream).collect(Collectors.toSet());
        List<ObjectNode> words = new ArrayList<>();
        withoutPoison(graph, speaker);
        for (JsonNode entity : graph.path("entities")) {
            String kind = entity.path("kind").asText("");
            List<String> its = entity.findValuesAsText("source");
            if (gone.containsAll(its)
                    && its.stream().anyMatch(speaker::told)
                    && !entity.findValuesAsText("text").contains(is(kind)))
                words.add(word(entity.path("name").asText(), kind, is(kind)));
        }
        return words;
    }

    private CompletionStage<ToolResult> deleteRelations(JsonNode relations, Speaker speaker) {
        return open(relations, "from", speaker).thenApply(GraphTools::whole).thenCompose(known -> {
            List<List<String>> sources = new ArrayList<>();
            relations.forEach(relation -> sources.add(sources(known, relation)));
            return withdraw(sources, "Relations", speaker);
        });
    }

    /**
     * The words of others go first, so that who may not withdraw them is refused before anything has changed. It then takes back its own, if it
     * has a word on each of the things.
     *
     * @param sources of each thing that is to be deleted
     */
    private CompletionStage<ToolResult> withdraw(List<List<String>> sources, String what, Speaker speaker) {
        Map<Boolean, List<String>> told =
                sources.stream().flatMap(List::stream).distinct().collect(Collectors.partitioningBy(speaker::told));
        boolean onEach =
                sources.stream().allMatch(its -> its.isEmpty() || its.stream().anyMatch(speaker::told));
        return node.withdraw(told.getOrDefault(false, List.of()), speaker.authorization())
                .thenCompose(others -> {
                    boolean ownOnly = others.status() == MemoryTools.FORBIDDEN && onEach;
                    if (!ownOnly) good(others);
                    return node.withdraw(told.getOrDefault(true, List.of()), speaker.authorization())
                            .thenApply(own -> {
                                good(own);
                                return deleted(what)
                                        .noted(ownOnly ? List.of(ToolText.OWN_ONLY) : List.of())
                                        .noted(missed(sources));
                            });
                });
    }

    /** The reference server calls it a success to delete what is not there; a model that has misspelt it should hear of that. */
    private static List<String> missed(List<List<String>> sources) {
        long none = sources.stream().filter(List::isEmpty).count();
        return none == 0
                ? List.of()
                : List.of(
                        "Nothing matched %d of the %d named, so nothing was deleted for them. open_nodes shows the very words."
                                .formatted(none, sources.size()));
    }

    private static ToolResult deleted(String what) {
        String message = what + " deleted successfully";
        return ToolResult.of(
                message,
                JsonNodeFactory.instance.objectNode().put("success", true).put("message", message));
    }

    private static List<String> texts(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(text -> texts.add(text.asText()));
        return texts;
    }
}
