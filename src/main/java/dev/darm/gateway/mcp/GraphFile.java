package dev.darm.gateway.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.SourceScope;
import java.util.List;
import java.util.Optional;

/** The lines of the file in which the reference memory server keeps its graph, as words that an agent tells. */
public final class GraphFile {

    public static final String EXPECTED =
            "{\"type\": \"entity\", \"name\", \"entityType\", \"observations\"} or {\"type\": \"relation\", \"from\", \"relationType\", \"to\"}";

    private GraphFile() {}

    /** Whether {@code line} is an entity or a relation of such a file. */
    public static boolean has(JsonNode line) {
        return switch (line.path("type").asText()) {
            case "entity" ->
                line.path("name").isTextual() && line.path("observations").isArray();
            case "relation" ->
                line.path("from").isTextual()
                        && line.path("relationType").isTextual()
                        && line.path("to").isTextual();
            default -> false;
        };
    }

    /** The path at which a node tells what it has of the thing that {@code line} is about. */
    public static String lookUp(JsonNode line) {
        return GraphTools.path(
                List.of(line.path(isEntity(line) ? "name" : "from").asText()), Optional.empty());
    }

    /** The words that {@code line} has and {@code agent} has not told by {@code known}, the node's reply at {@link #lookUp}; each the body of a request that tells it, without its agent. */
    public static List<ObjectNode> news(JsonNode line, JsonNode known, String agent) {
        GraphTools.leaveOut(
                known,
                word -> !new SourceScope(AgentSource.SCHEME + agent)
                        .covers(word.path("source").asText()));
        return isEntity(line)
                ? GraphTools.newObservations(line, known)
                : GraphTools.newRelation(line, known).stream().toList();
    }

    private static boolean isEntity(JsonNode line) {
        return line.path("type").asText().equals("entity");
    }
}
