package dev.darm.gateway.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.memory.claim.ThingName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the things, observations and relations that a call names, in the graph as a node tells it. */
final class GraphParts {

    private GraphParts() {}

    static Optional<JsonNode> entity(JsonNode graph, String name) {
        return entity(graph, name::equals).or(() -> entity(graph, other -> names(other, name)));
    }

    static Optional<JsonNode> entity(JsonNode graph, Predicate<String> named) {
        for (JsonNode entity : graph.path("entities"))
            if (named.test(entity.path("name").asText())) return Optional.of(entity);
        return Optional.empty();
    }

    /** The sources of an observation of {@code entity}. Behind its first word all counts: the flag -v is not the flag -V. */
    static List<String> sources(JsonNode entity, String observation) {
        String told = observation.replace("\r\n", "\n");
        return sources(entity, text -> same(text, told) && behindFirstWord(text).equals(behindFirstWord(told)));
    }

    private static String behindFirstWord(String text) {
        return text.strip().replaceFirst("\\S*+", "");
    }

    /** The same, or else those of observations that differ from it in capitals, underscores or the name before it. */
    static List<String> sourcesOfNearly(JsonNode entity, String observation) {
        List<String> exact = sources(entity, observation);
        String label = entity.path("name").asText() + ": ";
        return exact.isEmpty()
                ? sources(entity, text -> same(text, observation) || same(label + text, observation))
                : exact;
    }

    private static List<String> sources(JsonNode entity, Predicate<String> meant) {
        List<String> sources = new ArrayList<>();
        for (JsonNode one : entity.path("observations"))
            if (meant.test(one.path("text").asText()))
                sources.add(one.path("source").asText());
        return sources;
    }

    /** The sources of {@code relation}, which has the shape of the reference server. */
    static List<String> sources(JsonNode graph, JsonNode relation) {
        List<String> sources = new ArrayList<>();
        for (JsonNode one : graph.path("relations"))
            if (names(one.path("from").asText(), relation.path("from").asText())
                    && same(
                            one.path("relation").asText(),
                            relation.path("relationType").asText())
                    && names(one.path("to").asText(), relation.path("to").asText()))
                sources.add(one.path("source").asText());
        return sources;
    }

    /** Capitals count, as at the reference server: the class Order is not the table order. */
    static boolean names(String one, String other) {
        return ThingName.written(one).equals(ThingName.written(other));
    }

    /** Relations are read without their underscores, and earlier builds kept a verb at the beginning in lower case. */
    private static boolean same(String one, String other) {
        return ThingName.plain(one).equals(ThingName.plain(other));
    }
}
