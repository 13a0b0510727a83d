package dev.darm.gateway.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.darm.memory.knowledge.Deception;
import java.util.List;
import java.util.Map;

/**
 * Replies of a node as the data of a result. Many programs show a model these alone and not the text beside them, so they say all that the
 * text says, and nothing that only fills the model's memory.
 */
final class ModelData {

    /** Fields for those who look after nodes; the HTTP interface has them. */
    private static final List<String> INNER =
            List.of("node", "passage", "tier", "inference", "latencyMs", "unvalidated");

    /** Fields whose words others chose. */
    private static final List<String> SAID = List.of("text", "heading");

    private ModelData() {}

    /** {@code reply} without what is of no use to a model, and with a {@code "caution"} beside each text that gives it orders. */
    static JsonNode of(JsonNode reply) {
        if (reply instanceof ObjectNode object) {
            object.remove(INNER);
            shown(object);
            if (object.path("score").isNumber())
                object.put("score", Math.round(100 * object.path("score").asDouble()) / 100.0);
            if (SAID.stream()
                    .anyMatch(field -> Deception.orders(object.path(field).asText())))
                object.put("caution", ToolText.ORDERS);
        }
        reply.forEach(ModelData::of);
        return reply;
    }

    /** Applies {@link #shown} to all that lies in {@code node}. */
    static void allShown(JsonNode node) {
        if (node instanceof ObjectNode object) shown(object);
        node.forEach(ModelData::allShown);
    }

    /** Takes out of the texts of {@code object} the characters that a model reads and a person does not see. */
    private static void shown(ObjectNode object) {
        for (Map.Entry<String, JsonNode> field : object.properties())
            if (field.getValue().isTextual())
                field.setValue(new TextNode(Deception.shown(field.getValue().asText())));
    }
}
