package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import dev.darm.cli.deployment.NodeApi;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import picocli.CommandLine;

/** A node that gives fixed answers over HTTP, and the command line that asks it. */
final class CannedNode implements AutoCloseable {

    /** What a command printed and how it ended. */
    record Ran(int exit, String out, String err) {}

    private record Reply(int status, String body) {}

    private static final Reply ALL_TAKEN = new Reply(0, "");

    private final HttpServer server;
    private final Map<String, List<JsonNode>> received = new ConcurrentHashMap<>();
    private final Map<String, byte[]> latest = new ConcurrentHashMap<>();
    private final Map<String, Reply> replies = new ConcurrentHashMap<>();
    private volatile Consumer<URI> before = any -> {};

    CannedNode() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            byte[] request = exchange.getRequestBody().readAllBytes();
            latest.put(path, request);
            before.accept(exchange.getRequestURI());
            Reply reply = replies.getOrDefault(path, new Reply(404, "{}"));
            if (reply.equals(ALL_TAKEN)) {
                JsonNode asked = NodeApi.JSON.readTree(request);
                received.computeIfAbsent(path, none -> new ArrayList<>()).add(asked);
                reply = new Reply(200, receipts(asked));
            }
            byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(reply.status(), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    /** From now on every document that comes is accepted. */
    CannedNode takesDocuments() {
        replies.put("/darm/ingest", ALL_TAKEN);
        return this;
    }

    /** Has {@code look} see each request before its reply is chosen. */
    void beforeEach(Consumer<URI> look) {
        before = look;
    }

    private static String receipts(JsonNode request) {
        ObjectNode reply = NodeApi.JSON.createObjectNode();
        ArrayNode results = reply.putArray("results");
        for (JsonNode document : request.path("documents"))
            results.addObject().put("uri", document.path("uri").asText()).put("status", "ACCEPTED");
        return reply.toString();
    }

    /** The requests that were granted since this was last asked, in order. */
    List<JsonNode> received(String path) {
        List<JsonNode> all = received.remove(path);
        return all == null ? List.of() : all;
    }

    /** The body of the latest request, whatever became of it. */
    JsonNode latest(String path) {
        try {
            return NodeApi.JSON.readTree(latest.getOrDefault(path, new byte[0]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    NodeApi api() {
        return new NodeApi(List.of(address()), Optional.of("none"));
    }

    CannedNode says(String path, int status, String body) {
        replies.put(path, new Reply(status, body));
        return this;
    }

    /** Runs {@code darm <arguments>} against this node. */
    Ran darm(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--token", "none", "--node", address()));
        return run(all.toArray(String[]::new));
    }

    /** Runs {@code darm <arguments>}. */
    static Ran run(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Darm.line(CommandLine.defaultFactory())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
        return new Ran(exit, out.toString(), err.toString());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
