package dev.darm.gateway.http;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.MediaTypes;
import akka.util.ByteString;
import java.util.regex.Pattern;

/** A reply to a chat program, in one of the forms that OpenAI's clients read. */
sealed interface ChatReply permits ChatForm, ResponseForm {

    /** An address stands in an attribute, or in a style. */
    Pattern FETCHING_TAG = Pattern.compile("(?i)<(?=[a-z][^>=]*+=|style|script)");

    default ContentType type() {
        return stream() ? MediaTypes.TEXT_EVENT_STREAM.toContentType() : ContentTypes.APPLICATION_JSON;
    }

    /** Bytes before the answer that mean nothing. */
    default ByteString signOfLife() {
        return ByteString.fromString(stream() ? ":\n\n" : "\n");
    }

    /** Whether it is server-sent events, and not one object. */
    boolean stream();

    /** @param tokens that models have read and written for it */
    ByteString whole(String id, String text, long tokens);

    /**
     * Chat programs show Markdown. A picture or a tag that somebody has told memory is to make no browser fetch anything, so an invisible sign parts it; code such as
     * {@code List<String>} stays as it is. Lines stay lines.
     */
    static String markdown(String text) {
        String safe = FETCHING_TAG.matcher(text).replaceAll("$0\u2060");
        if (text.contains("](") || text.contains("]:")) safe = safe.replace("![", "!\u2060[");
        return text.contains("```") ? safe : safe.replaceAll("(?<=[^\\n\\\\])\\n(?=[^\\n])", "  \n");
    }
}
