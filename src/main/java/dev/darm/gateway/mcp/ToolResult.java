package dev.darm.gateway.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The result of a tool.
 *
 * @param text for the model
 * @param data the same for programs
 * @param failed whether it could not be done; then {@code text} says what to do instead
 */
record ToolResult(String text, JsonNode data, boolean failed) {

    static ToolResult of(String text, JsonNode data) {
        return new ToolResult(text, data, false);
    }

    static ToolResult failure(String text) {
        return new ToolResult(text, JsonNodeFactory.instance.objectNode(), true);
    }

    ToolResult noted(List<String> remarks) {
        return remarks.isEmpty() ? this : noted(String.join("\n", remarks));
    }

    /** The same with a remark, in the text and in the data, as a program may show a model either. */
    ToolResult noted(String remark) {
        if (data instanceof ObjectNode object)
            object.put(
                    "note",
                    object.has("note") ? remark + "\n" + object.path("note").asText() : remark);
        return new ToolResult(remark + "\n" + text, data, failed);
    }
}
