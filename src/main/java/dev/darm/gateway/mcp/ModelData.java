package dev.darm.gateway.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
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
            List.of("node", "passage", "evidence", "tier", "inference", "latencyMs", "unvalidated", "signatures");

    /** Fields whose words others chose. */
    private static final List<String> SAID = List.of("text", "heading", "against");

    private ModelData() {}

    /** {@code reply} without what is of no use to a model, and with a {@code "caution"} beside each text that gives it orders. */
    static JsonNode of(JsonNode reply) {
        if (reply instanceof ObjectNode object) {
            object.remove(INNER);
            shown(object);
            if (object.path("score").isNumber())
                object.put("score", Math.round(100 * object.path("score").asDouble()) / 100.0);
            if (SAID.stream().anyMatch(field -> orders(object.path(field)))) object.put("caution", ToolText.ORDERS);
        }
        reply.forEach(ModelData::of);
        return reply;
    }

    /** {@code result}, marked as quoted matter where somebody else's text lies in it. No list of wordings knows every order. */
    static JsonNode quoted(JsonNode result) {
        return result instanceof ObjectNode object && object.findValue("text") != null
                ? object.put("quoted", ToolText.QUOTED)
                : result;
    }

    /** A text, or a list of texts of which one does. */
    private static boolean orders(JsonNode said) {
        for (JsonNode one : said) if (one.isTextual() && orders(one)) return true;
        return Deception.orders(said.asText());
    }

    /** Applies {@link #shown} to all that lies in {@code node}. */
    static void allShown(JsonNode node) {
        if (node instanceof ObjectNode object) shown(object);
        node.forEach(ModelData::allShown);
    }

    /** Takes out of the texts of {@code object} the characters that a model reads and a person does not see. */
    private static void shown(ObjectNode object) {
        for (Map.Entry<String, JsonNode> field : object.properties()) field.setValue(visible(field.getValue()));
    }

    private static JsonNode visible(JsonNode value) {
        if (value instanceof ArrayNode list) for (int i = 0; i < list.size(); i++) list.set(i, visible(list.get(i)));
        return value.isTextual() ? new TextNode(Deception.shown(value.asText())) : value;
    }
}
