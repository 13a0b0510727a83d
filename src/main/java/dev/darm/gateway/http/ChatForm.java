package dev.darm.gateway.http;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.MediaTypes;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.regex.Pattern;

/**
 * The form of a chat completion, as OpenAI's clients read it.
 *
 * @param stream whether it is server-sent events, and not one object
 * @param created in seconds since 1970
 */
record ChatForm(String model, boolean stream, long created) {

    /** An address stands in an attribute, or in a style. */
    private static final Pattern FETCHING_TAG = Pattern.compile("(?i)<(?=[a-z][^>=]*+=|style|script)");

    ContentType type() {
        return stream ? MediaTypes.TEXT_EVENT_STREAM.toContentType() : ContentTypes.APPLICATION_JSON;
    }

    /** Bytes before the answer that mean nothing. */
    ByteString signOfLife() {
        return ByteString.fromString(stream ? ":\n\n" : "\n");
    }

    /** @param tokens that models have read and written for it */
    ByteString whole(String id, String text, long tokens) {
        ObjectNode said = object().put("role", "assistant").put("content", markdown(text));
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

    /**
     * Chat programs show Markdown. A picture or a tag that somebody has told memory is to make no browser fetch anything, so an invisible sign parts it; code such as
     * {@code List<String>} stays as it is. Lines stay lines.
     */
    private static String markdown(String text) {
        String safe = FETCHING_TAG.matcher(text).replaceAll("$0\u2060");
        if (text.contains("](") || text.contains("]:")) safe = safe.replace("![", "!\u2060[");
        return text.contains("```") ? safe : safe.replaceAll("(?<=[^\\n\\\\])\\n(?=[^\\n])", "  \n");
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
