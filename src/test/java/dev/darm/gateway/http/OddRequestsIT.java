package dev.darm.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import dev.darm.crypto.SigningKey;
import dev.darm.journey.FreePorts;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.node.DarmNode;
import dev.darm.node.GenesisRules;
import dev.darm.node.NodeConfig;
import dev.darm.node.NodeMaterial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AfterContainer;

/** One running node is sent requests of the right shape with odd content: it does them or says what is wrong with them. */
class OddRequestsIT {

    private static final String TOKEN = "a-token-of-the-odd-node";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The fields of each body, with one that no endpoint knows. */
    private static final Map<Endpoint, List<String>> FIELDS = Map.of(
            Endpoint.ASK, List.of("question"),
            Endpoint.INGEST, List.of("documents"),
            Endpoint.FEEDBACK, List.of("answer", "vote"),
            Endpoint.FORGET, List.of("id", "reason"),
            Endpoint.CHECK_PROOF, List.of("proof", "trusted"),
            Endpoint.CHANGE_VALIDATORS, List.of("change"),
            Endpoint.ACCUSE, List.of("evidence"),
            Endpoint.APPEND, List.of("branch", "kind", "values"));

    private static final List<String> PARAMETERS =
            List.of("tier", "text", "limit", "from", "to", "trust-height", "trust-hash", "trust-days", "branch", "id");

    /** Words that mean something somewhere, and the ends of their ranges. */
    private static final List<String> WORDS = List.of(
            "+999999999-12-31T23:59:59Z",
            "-1000000000-01-01T00:00:00Z",
            "2026-01-31T12:00:00Z",
            "0000-01-01T00:00:00Z",
            "text",
            "jsonl",
            "markdown",
            "set",
            "vector",
            "counter",
            "register/3",
            "relation",
            "other/15",
            "text/-1",
            "up",
            "down",
            "legal",
            "ltm",
            "stm",
            "rrc",
            "agents/alpha",
            "a//b",
            "/",
            "..",
            "a.jsonl",
            "a.md",
            "ab".repeat(32),
            "00",
            "1c01",
            "1d01",
            "1e01",
            "7801",
            "-1",
            "0",
            "1",
            "9223372036854775807",
            "99999999999999999999",
            "",
            " ",
            "\u0000",
            "\ud800",
            "\u202e",
            "\uffff",
            "Is it?",
            "The pier is 9 m long.",
            "{\"text\": \"The pier is 9 m long.\", \"time\": \"+999999999-12-31T23:59:59Z\"}",
            "{\"subject\": null}\n[]\n{}",
            "# \n|a|\n|-|\n|b|c|",
            "```",
            "x".repeat(5_000));

    private static final List<String> NUMBERS =
            List.of("0", "-0.0", "-1", "1e999", "1e-999", "9223372036854775808", "0.1", "1" + "0".repeat(900));

    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final DarmNode NODE = start();

    private static DarmNode start() {
        SigningKey key = SigningKey.ofSecret(new byte[SigningKey.LENGTH]);
        NodeConfig config = NodeConfig.of(
                ConfigFactory.parseString("""
                    akka.loglevel = ERROR
                    akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                    darm.node.name = odd
                    darm.network { port = %d, http-port = %d, tls = off }
                    """.formatted(FreePorts.take(), FreePorts.take())),
                folder().resolve("odd.conf"));
        Genesis genesis = Genesis.of(
                "odd",
                Instant.parse("2026-01-01T00:00:00Z"),
                new ValidatorSet(List.of(new ValidatorSet.Member("odd", key.publicKey(), 1))),
                GenesisRules.asked(config));
        return DarmNode.start(
                config,
                new NodeMaterial(
                        genesis,
                        Optional.of(key),
                        Optional.of(key),
                        new TreeMap<>(Map.of("odd", List.of(key.publicKey())))),
                TOKEN,
                ConfigFactory.empty());
    }

    private static Path folder() {
        try {
            return Files.createTempDirectory("odd-requests");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterContainer
    static void stop() {
        CLIENT.shutdownNow();
        NODE.stop().toCompletableFuture().join();
    }

    @Property(tries = 600)
    void anOddBodyIsNoFault(@ForAll("bodies") Map.Entry<Endpoint, String> request) throws Exception {
        HttpResponse<String> reply = post(request.getKey(), "application/json", request.getValue());

        assertThat(reply.statusCode()).as(reply.body()).isBetween(200, 499);
    }

    @Property(tries = 300)
    void anOddQueryIsNoFault(@ForAll("queries") String query) throws Exception {
        HttpResponse<String> reply = CLIENT.send(
                HttpRequest.newBuilder(URI.create(address() + query)).build(), HttpResponse.BodyHandlers.ofString());

        assertThat(reply.statusCode()).as(reply.body()).isBetween(200, 499);
    }

    @Example
    void fourHundredConnectionsThatAskNothingKeepNobodyOut() throws Exception {
        List<Socket> held = new ArrayList<>();
        try {
            for (int i = 0; i < 400; i++)
                held.add(new Socket(
                        InetAddress.getLoopbackAddress(),
                        NODE.config().network().self().httpPort()));

            HttpRequest ready =
                    HttpRequest.newBuilder(URI.create(address() + "/ready")).build();
            assertThat(CLIENT.send(ready, HttpResponse.BodyHandlers.ofString()).statusCode())
                    .isIn(200, 500);
            assertThat(post(Endpoint.ASK, "application/json", "{\"question\": \"How long is the pier?\"}")
                            .statusCode())
                    .isEqualTo(200);
        } finally {
            for (Socket socket : held) socket.close();
        }
    }

    /** Each document gets its receipt, whatever its neighbours are, in a body and in a stream. */
    @Property(tries = 150)
    void anOddDocumentDoesNotEndTheOthers(@ForAll("documents") String odd) throws Exception {
        String plain = "{\"uri\": \"plain.md\", \"text\": \"The pier is 9 m long.\"}";

        HttpResponse<String> batch =
                post(Endpoint.INGEST, "application/json", "{\"documents\": [" + odd + ", " + plain + ", " + odd + "]}");
        HttpResponse<String> stream =
                post(Endpoint.INGEST, "application/x-ndjson", odd + "\n" + plain + "\n" + odd + "\n");

        assertThat(batch.statusCode()).as(batch.body()).isEqualTo(200);
        assertThat(JSON.readTree(batch.body()).path("results").findValuesAsText("status"))
                .hasSize(3)
                .doesNotContain("FAILED");
        List<String> statuses = new ArrayList<>();
        for (String line : stream.body().lines().toList()) {
            JsonNode receipt = JSON.readTree(line);
            statuses.add(receipt.path("status").asText());
        }
        assertThat(statuses).as(stream.body()).hasSize(3).doesNotContain("FAILED");
        assertThat(statuses.get(1)).isIn("ACCEPTED", "UNCHANGED");
    }

    @Provide
    static Arbitrary<Map.Entry<Endpoint, String>> bodies() {
        return Arbitraries.of(FIELDS.keySet().stream().sorted().toList())
                .flatMap(endpoint ->
                        object(FIELDS.getOrDefault(endpoint, List.of())).map(body -> Map.entry(endpoint, body)));
    }

    @Provide
    static Arbitrary<String> documents() {
        return object(List.of("uri", "text", "format", "time"));
    }

    @Provide
    static Arbitrary<String> queries() {
        Arbitrary<String> word = Arbitraries.of(WORDS).map(OddRequestsIT::encoded);
        Arbitrary<String> path = Arbitraries.of(Arrays.stream(Endpoint.values())
                        .filter(endpoint -> endpoint.method().equals("GET") && endpoint != Endpoint.EVENTS)
                        .map(Endpoint::path)
                        .toList())
                .flatMap(template -> word.list()
                        .ofSize(4)
                        .map(words ->
                                words.stream().reduce(template, (left, next) -> left.replaceFirst("\\{\\w+}", next))));
        Arbitrary<String> query = Arbitraries.maps(Arbitraries.of(PARAMETERS), word)
                .ofMaxSize(2)
                .map(all -> all.entrySet().stream()
                        .map(one -> one.getKey() + "=" + one.getValue())
                        .reduce("", (left, next) -> left + (left.isEmpty() ? "?" : "&") + next));
        return path.flatMap(place -> query.map(rest -> place + rest));
    }

    /** An object with these fields, mostly all and each mostly with what it asks for. */
    private static Arbitrary<String> object(List<String> fields) {
        Arbitrary<List<String>> values = Arbitraries.just(List.of());
        for (String field : fields) {
            Arbitrary<String> value = Arbitraries.frequencyOf(Tuple.of(2, asked(field)), Tuple.of(1, value(2)));
            values = values.flatMap(before -> value.map(next -> {
                List<String> all = new ArrayList<>(before);
                all.add("\"" + field + "\": " + next);
                return all;
            }));
        }
        return values.flatMap(all -> Arbitraries.integers()
                .between(0, 3 * fields.size())
                .map(left -> {
                    List<String> kept = new ArrayList<>(all);
                    if (left < all.size()) kept.remove((int) left);
                    return "{" + String.join(", ", kept) + "}";
                }));
    }

    private static Arbitrary<String> asked(String field) {
        return switch (field) {
            case "documents" -> documents().list().ofMaxSize(3).map(Object::toString);
            case "values" -> value(1).list().ofMinSize(1).ofMaxSize(2).map(Object::toString);
            case "kind" ->
                Arbitraries.of("text", "set", "vector", "counter", "register/3", "relation")
                        .map(OddRequestsIT::quoted);
            case "branch" -> Arbitraries.just("\"agents/alpha\"");
            case "format" -> Arbitraries.of("text", "jsonl", "markdown").map(OddRequestsIT::quoted);
            default -> Arbitraries.of(WORDS).map(OddRequestsIT::quoted);
        };
    }

    private static Arbitrary<String> value(int depth) {
        Arbitrary<String> text = Arbitraries.of(WORDS).map(OddRequestsIT::quoted);
        Arbitrary<String> plain = Arbitraries.frequencyOf(
                Tuple.of(8, text),
                Tuple.of(2, Arbitraries.of(NUMBERS)),
                Tuple.of(3, Arbitraries.of("null", "null", "true", "{}", "[]")));
        if (depth == 0) return plain;
        return Arbitraries.frequencyOf(
                Tuple.of(6, plain),
                Tuple.of(3, value(depth - 1).list().ofMaxSize(3).map(Object::toString)),
                Tuple.of(1, value(depth - 1).map(one -> "{\"a\": " + one + "}")));
    }

    /** In ASCII, so that half a surrogate pair arrives as one. */
    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (char c : text.toCharArray())
            quoted.append(c < ' ' || c > '~' || c == '"' || c == '\\' ? "\\u%04x".formatted((int) c) : c);
        return quoted.append('"').toString();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static HttpResponse<String> post(Endpoint endpoint, String type, String body) throws Exception {
        return CLIENT.send(
                HttpRequest.newBuilder(URI.create(address() + endpoint.path()))
                        .header("Content-Type", type)
                        .header("Authorization", "Bearer " + TOKEN)
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static String address() {
        return NODE.config().network().self().httpAddress();
    }
}
