package dev.darm.memory.encoding;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.world.HttpCaller;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One path of a server with a model, which is asked and answers in JSON. A failure is an {@link IOException} that names the address and what was
 * wrong: no answer within the time limit, a status other than 200, or an answer of another form. There is no second attempt: the caller knows whether
 * one is worth it.
 */
final class ModelServer {

    static final ObjectMapper JSON = new ObjectMapper();
    private static final int QUOTED_CHARS = 200;
    private static final int OK = 200;

    private final EncodingSettings.Ollama settings;
    private final HttpCaller http;
    private final URI address;

    /** @param path with a slash before it */
    ModelServer(EncodingSettings.Ollama settings, String path, HttpCaller http) {
        this.settings = settings;
        this.http = http;
        String base = settings.url().toString();
        this.address = URI.create((base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + path);
    }

    /** Reads an answer; what it throws is the failure. */
    interface Reading<T> {
        T of(JsonNode answer) throws IOException;
    }

    /** Sends {@code request} with the model's name. */
    <T> CompletionStage<T> ask(ObjectNode request, Reading<T> reading) {
        String json = JSON.createObjectNode()
                .put("model", settings.model())
                .setAll(request)
                .toString();
        return http.query(address, json, settings.timeout()).thenCompose(response -> {
            try {
                if (response.status() != OK)
                    throw failure("status " + response.status() + ": " + brief(response.body()));
                return CompletableFuture.completedStage(reading.of(parsed(response.body())));
            } catch (IOException e) {
                return CompletableFuture.failedStage(e);
            }
        });
    }

    private JsonNode parsed(String body) throws IOException {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException e) {
            throw new IOException(message("the answer is not JSON: " + brief(body)), e);
        }
    }

    IOException failure(String what) {
        return new IOException(message(what));
    }

    private String message(String what) {
        return "model " + settings.model() + " at " + address + ": " + what;
    }

    static String brief(String text) {
        return text.length() <= QUOTED_CHARS ? text : text.substring(0, QUOTED_CHARS) + "\u2026";
    }
}
