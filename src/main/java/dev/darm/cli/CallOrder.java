package dev.darm.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.darm.cli.deployment.NodeApi;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The order in which the messages of an MCP client are worked on. What reads or changes memory waits for the changes before it: who creates a thing and tells
 * of it at once means both in this order. A call that is cancelled while it waits is not made.
 */
final class CallOrder {

    private static final Pattern WRITES = Pattern.compile(
            "\"name\"\\s*:\\s*\"(?:remember|forget|import|create_entities|create_relations|add_observations|delete_entities|delete_observations|delete_relations)\"");

    private static final CompletableFuture<Void> NOW = CompletableFuture.allOf();

    /** Whether each waiting call is cancelled, by its id. */
    private final Map<JsonNode, AtomicBoolean> waiting = new ConcurrentHashMap<>();

    private CompletableFuture<Void> written = NOW;

    /** Has {@code answer} called for {@code line} in its turn; completes when that is done or left out, and never fails. For one thread. */
    CompletableFuture<Void> add(String line, Supplier<CompletionStage<?>> answer) {
        boolean writes = WRITES.matcher(line).find();
        JsonNode message = written.isDone() ? MissingNode.getInstance() : read(line);
        String method = message.path("method").asText();
        if (method.equals("notifications/cancelled"))
            Optional.ofNullable(waiting.get(message.at("/params/requestId"))).ifPresent(call -> call.set(true));
        boolean waits = writes || message.isArray() || method.equals("tools/call") || method.startsWith("resources/");
        JsonNode id = message.path("id");
        AtomicBoolean cancelled = new AtomicBoolean();
        if (waits && !id.isMissingNode()) waiting.put(id, cancelled);
        CompletableFuture<Void> done = (waits ? written : NOW)
                .thenCompose(turn -> {
                    waiting.remove(id, cancelled);
                    return cancelled.get() ? NOW : answer.get().thenAccept(any -> {});
                })
                .exceptionallyCompose(failure -> NOW);
        if (writes) written = done;
        return done;
    }

    private static JsonNode read(String line) {
        try {
            return NodeApi.JSON.readTree(line);
        } catch (JsonProcessingException e) {
            // the door says what is wrong with it
            return MissingNode.getInstance();
        }
    }
}
