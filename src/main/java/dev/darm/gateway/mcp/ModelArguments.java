package dev.darm.gateway.mcp;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.darm.gateway.port.Json;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * The arguments of a tool as models and the programs around them write them, put into the form that the tool's schema asks for where only one
 * thing can be meant: a number as text or with a fraction of zero, one thing where a list is expected, a list of one, JSON within a text, null
 * or nothing for what is left out. All else stays as it is, for the schema to refuse.
 */
final class ModelArguments {

    private static final ObjectMapper JSON = new ObjectMapper(Json.bounded());

    private ModelArguments() {}

    /**
     * {@code arguments} by {@code schema}, which is that of an object.
     *
     * @param unused gets the names of arguments that the tool does not have; they are left out when it has all that it needs
     */
    static JsonNode fit(JsonNode arguments, JsonNode schema, List<String> unused) {
        JsonNode fitted = arguments.isMissingNode() || arguments.isNull() || nothing(arguments)
                ? JsonNodeFactory.instance.objectNode()
                : fit(arguments, schema);
        if (!(fitted instanceof ObjectNode object)) return fitted;
        for (JsonNode needed : schema.path("required")) if (!object.has(needed.asText())) return object;
        object.fieldNames().forEachRemaining(name -> {
            if (!schema.path("properties").has(name)) unused.add(name);
        });
        return object.remove(unused);
    }

    /** An empty text, or the empty list that a language without empty objects writes. */
    private static boolean nothing(JsonNode value) {
        return value.isTextual() ? value.asText().isBlank() : value.isArray() && value.isEmpty();
    }

    private static JsonNode fit(JsonNode value, JsonNode schema) {
        return switch (schema.path("type").asText()) {
            case "object" -> object(within(value), schema);
            case "array" -> array(within(value), schema.path("items"));
            case "integer" -> integer(only(value), schema);
            case "string" -> only(value).isNumber() ? new TextNode(only(value).asText()) : only(value);
            default -> value;
        };
    }

    private static JsonNode object(JsonNode value, JsonNode schema) {
        if (!(value instanceof ObjectNode object)) return value;
        List<String> needed = new ArrayList<>();
        schema.path("required").forEach(name -> needed.add(name.asText()));
        object.properties()
                .removeIf(field -> field.getValue().isNull()
                        || !needed.contains(field.getKey())
                                && field.getValue().isTextual()
                                && field.getValue().asText().isBlank());
        schema.path("properties").properties().forEach(property -> {
            JsonNode given = object.get(property.getKey());
            if (given != null) object.set(property.getKey(), fit(given, property.getValue()));
        });
        return object;
    }

    private static JsonNode array(JsonNode value, JsonNode items) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        if (value.isArray()) value.forEach(one -> list.add(fit(one, items)));
        else list.add(fit(value, items));
        return list;
    }

    /** A whole number, and no more than the most: who wants at most 100 is content with 30. */
    private static JsonNode integer(JsonNode value, JsonNode schema) {
        try {
            if (!value.isNumber() && !value.isTextual()) return value;
            int number = new BigDecimal(value.asText().strip()).intValueExact();
            return new IntNode(Math.min(number, schema.path("maximum").asInt(Integer.MAX_VALUE)));
        } catch (ArithmeticException | NumberFormatException e) {
            // the schema says what is expected
            return value;
        }
    }

    /** The one thing of a list of one. */
    private static JsonNode only(JsonNode value) {
        return value.isArray() && value.size() == 1 ? value.get(0) : value;
    }

    /** The list or object that a text holds; the text when it holds none. */
    private static JsonNode within(JsonNode value) {
        if (!value.isTextual() || !value.asText().strip().matches("(?s)[\\[{].*[]}]")) return value;
        try {
            return JSON.readTree(value.asText());
        } catch (JsonProcessingException e) {
            return value;
        }
    }
}
