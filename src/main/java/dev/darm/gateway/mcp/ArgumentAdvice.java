package dev.darm.gateway.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import io.modelcontextprotocol.json.schema.jackson2.DefaultJsonSchemaValidator;
import java.util.Map;
import java.util.StringJoiner;

/** The SDK's check of arguments against a tool's schema, with a refusal that says how to call it. The SDK's own speaks of an output schema, whatever it checked. */
final class ArgumentAdvice implements JsonSchemaValidator {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final JsonSchemaValidator check = new DefaultJsonSchemaValidator();

    @Override
    public ValidationResponse validate(Map<String, Object> schema, Object arguments) {
        ValidationResponse response = check.validate(schema, arguments);
        if (response.valid()) return response;
        String faults = response.errorMessage()
                .replaceFirst("(?s)^.*?errors: \\[(.*)]$", "$1")
                .replaceAll("(^|, ): ", "$1");
        return ValidationResponse.asInvalid(
                "nothing was done, for " + faults + ". Call this again with " + form(JSON.valueToTree(schema)));
    }

    @Override
    public ValidationResponse validateSchema(Map<String, Object> schema) {
        return check.validateSchema(schema);
    }

    /** A value of {@code schema} in outline, such as <code>{text: string, most (optional): integer}</code>. */
    private static String form(JsonNode schema) {
        if (schema.has("enum")) return "one of " + schema.get("enum");
        if (schema.has("items")) return "[" + form(schema.get("items")) + ", \u2026]";
        if (!schema.has("properties")) return schema.path("type").asText("anything");
        StringJoiner fields = new StringJoiner(", ", "{", "}");
        for (Map.Entry<String, JsonNode> field : schema.get("properties").properties()) {
            boolean needed = false;
            for (JsonNode name : schema.path("required"))
                needed |= name.asText().equals(field.getKey());
            fields.add(field.getKey() + (needed ? ": " : " (optional): ") + form(field.getValue()));
        }
        return fields.toString();
    }
}
