package dev.darm.agent.team;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.world.HttpCaller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tools of another server of the Model Context Protocol as one tool, over streamable HTTP in the version {@value #VERSION}. The official client has threads
 * and sockets of its own, which no simulated world can hand in; this one needs three messages.
 */
public final class McpTool implements TeamTool {

    private static final String VERSION = "2025-06-18";
    private static final String SESSION = "mcp-session-id";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int NOT_FOUND = 404;

    private final HttpCaller http;
    private final TeamSettings.McpServer server;
    private final TeamSettings.Tools limits;
    private final AtomicLong ids = new AtomicLong();

    /** The headers of the session, once there is one. */
    private volatile @Nullable Map<String, String> session;

    public McpTool(HttpCaller http, TeamSettings.McpServer server, TeamSettings.Tools limits) {
        this.http = http;
        this.server = server;
        this.limits = limits;
    }

    @Override
    public String use() {
        return "give the word list for what it offers, or the name of one of those and its arguments as JSON: NAME {…}";
    }

    @Override
    public CompletionStage<List<Excerpt>> call(Client client, String argument) {
        if (argument.equals("list"))
            return request("tools/list", JSON.createObjectNode()).thenApply(McpTool::offered);
        String[] parts = argument.split("\\s+", 2);
        ObjectNode call = JSON.createObjectNode().put("name", parts[0]);
        try {
            call.set("arguments", JSON.readTree(parts.length > 1 ? parts[1] : "{}"));
        } catch (JsonProcessingException e) {
            return CompletableFuture.failedStage(new IllegalArgumentException("the arguments are no JSON; " + use()));
        }
        return request("tools/call", call).thenApply(result -> {
            String text = String.join("\n", result.path("content").findValuesAsText("text"));
            if (result.path("isError").asBoolean()) throw new IllegalStateException(text);
            return List.of(new Excerpt(
                    server.name() + " " + parts[0],
                    text.isEmpty() ? result.path("structuredContent").toString() : text));
        });
    }

    private static List<Excerpt> offered(JsonNode result) {
        List<Excerpt> tools = new ArrayList<>();
        for (JsonNode tool : result.path("tools"))
            tools.add(new Excerpt(
                    "",
                    "%s %s: %s"
                            .formatted(
                                    tool.path("name").asText(),
                                    tool.at("/inputSchema/properties"),
                                    tool.path("description").asText())));
        return tools;
    }

    private CompletionStage<JsonNode> request(String method, ObjectNode parameters) {
        Map<String, String> known = session;
        if (known == null)
            return begin().thenCompose(headers -> post(method, parameters, headers))
                    .thenApply(this::result);
        // a server that started anew has not done what was asked in a session that it does not know
        return post(method, parameters, known)
                .thenCompose(answer -> answer.status() == NOT_FOUND
                        ? begin().thenCompose(headers -> post(method, parameters, headers))
                        : CompletableFuture.completedStage(answer))
                .thenApply(this::result);
    }

    private CompletionStage<Map<String, String>> begin() {
        ObjectNode hello = JSON.createObjectNode().put("protocolVersion", VERSION);
        hello.putObject("capabilities");
        hello.putObject("clientInfo").put("name", "darm-team").put("version", "1");
        Map<String, String> headers = new TreeMap<>(Map.of("Accept", "application/json, text/event-stream"));
        if (!server.key().isEmpty()) headers.put("Authorization", "Bearer " + server.key());
        return post("initialize", hello, Map.copyOf(headers))
                .thenCompose(answer -> {
                    headers.put(
                            "MCP-Protocol-Version",
                            result(answer).path("protocolVersion").asText(VERSION));
                    Optional.ofNullable(answer.headers().get(SESSION)).ifPresent(id -> headers.put(SESSION, id));
                    return send(JSON.createObjectNode().put("method", "notifications/initialized"), headers);
                })
                .thenApply(told -> {
                    session = headers;
                    return headers;
                });
    }

    private CompletionStage<HttpCaller.Response> post(
            String method, ObjectNode parameters, Map<String, String> headers) {
        return send(
                JSON.createObjectNode()
                        .put("id", ids.incrementAndGet())
                        .put("method", method)
                        .set("params", parameters),
                headers);
    }

    private CompletionStage<HttpCaller.Response> send(ObjectNode message, Map<String, String> headers) {
        return http.send(new HttpCaller.Request(
                server.url(),
                Optional.of(message.put("jsonrpc", "2.0").toString()),
                headers,
                limits.timeout(),
                limits.bytes()));
    }

    /** The answer is one message, or the last of a stream of events. */
    private JsonNode result(HttpCaller.Response answer) {
        if (answer.status() != 200) {
            session = null;
            throw new IllegalStateException(server.name() + " answered with the status " + answer.status());
        }
        String message = answer.body();
        if (answer.headers().getOrDefault("content-type", "").startsWith("text/event-stream"))
            for (String event : answer.body().split("\\r?\\n\\r?\\n", -1)) {
                String data = event.lines()
                        .filter(line -> line.startsWith("data:"))
                        .map(line -> line.substring("data:".length()))
                        .collect(Collectors.joining("\n"));
                if (!data.isBlank()) message = data;
            }
        try {
            JsonNode said = JSON.readTree(message);
            if (!said.has("result"))
                throw new IllegalStateException(
                        server.name() + ": " + said.at("/error/message").asText("no result"));
            return said.path("result");
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(server.name() + " answered with something that is no JSON", e);
        }
    }
}
