package dev.darm.gateway.http;

import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The form of a response, as the clients of OpenAI's Responses API read it: one message with one text.
 *
 * @param created in seconds since 1970
 */
record ResponseForm(String model, boolean stream, long created) implements ChatReply {

    private static final String BEGUN = "in_progress";
    private static final String ENDED = "completed";

    @Override
    public ByteString whole(String id, String text, long tokens) {
        String shown = ChatReply.markdown(text);
        ObjectNode message = message(id, ENDED);
        message.withArray("content").add(part(shown));
        ObjectNode response = response(id, ENDED);
        response.withArray("output").add(message);
        ObjectNode usage = response.putObject("usage")
                .put("input_tokens", 0)
                .put("output_tokens", tokens)
                .put("total_tokens", tokens);
        usage.putObject("input_tokens_details").put("cached_tokens", 0);
        usage.putObject("output_tokens_details").put("reasoning_tokens", 0);
        if (!stream) return ByteString.fromString(response.toString());
        List<ObjectNode> events = List.of(
                event("created").set("response", response(id, BEGUN)),
                event("output_item.added").put("output_index", 0).set("item", message(id, BEGUN)),
                ofText("content_part.added", id).set("part", part("")),
                ofText("output_text.delta", id)
                        .put("delta", shown)
                        .set("logprobs", JsonNodeFactory.instance.arrayNode()),
                ofText("output_text.done", id).put("text", shown).set("logprobs", JsonNodeFactory.instance.arrayNode()),
                ofText("content_part.done", id).set("part", part(shown)),
                event("output_item.done").put("output_index", 0).set("item", message),
                event("completed").set("response", response));
        StringBuilder all = new StringBuilder();
        for (int at = 0; at < events.size(); at++) {
            ObjectNode event = events.get(at).put("sequence_number", at);
            all.append("event: %s\ndata: %s\n\n".formatted(event.path("type").asText(), event));
        }
        return ByteString.fromString(all.toString());
    }

    private ObjectNode response(String id, String status) {
        ObjectNode response = object().put("id", id)
                .put("object", "response")
                .put("created_at", created)
                .put("model", model)
                .put("status", status)
                .putNull("error")
                .putNull("incomplete_details")
                .put("parallel_tool_calls", false)
                .put("tool_choice", "none");
        response.putArray("tools");
        response.putArray("output");
        return response;
    }

    private static ObjectNode message(String id, String status) {
        ObjectNode message = object().put("id", "msg_" + id)
                .put("type", "message")
                .put("role", "assistant")
                .put("status", status);
        message.putArray("content");
        return message;
    }

    private static ObjectNode part(String text) {
        ObjectNode part = object().put("type", "output_text").put("text", text);
        part.putArray("annotations");
        return part;
    }

    private static ObjectNode ofText(String type, String id) {
        return event(type).put("item_id", "msg_" + id).put("output_index", 0).put("content_index", 0);
    }

    private static ObjectNode event(String type) {
        return object().put("type", "response." + type);
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
