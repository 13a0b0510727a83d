package dev.darm.gateway.http;

import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * The form of a chat completion, as OpenAI's clients read it.
 *
 * @param stream whether it is server-sent events, and not one object
 * @param created in seconds since 1970
 */
record ChatForm(String model, boolean stream, long created) implements ChatReply {

    @Override
    public ByteString whole(String id, String text, long tokens) {
        ObjectNode said = object().put("role", "assistant").put("content", ChatReply.markdown(text));
        ObjectNode last = stream ? part(id, "delta", object()) : part(id, "message", said);
        last.withObject("/choices/0").put("finish_reason", "stop");
        last.putObject("usage")
                .put("prompt_tokens", 0)
                .put("completion_tokens", tokens)
                .put("total_tokens", tokens);
        return ByteString.fromString(
                stream
                        ? "data: %s\n\ndata: %s\n\ndata: [DONE]\n\n".formatted(part(id, "delta", said), last)
                        : last.toString());
    }

    private ObjectNode part(String id, String field, ObjectNode said) {
        ObjectNode part = object().put("id", id)
                .put("object", stream ? "chat.completion.chunk" : "chat.completion")
                .put("created", created)
                .put("model", model);
        part.putArray("choices")
                .addObject()
                .put("index", 0)
                .putNull("finish_reason")
                .set(field, said);
        return part;
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
