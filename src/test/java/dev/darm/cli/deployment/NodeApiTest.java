package dev.darm.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeApiTest {

    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    @SuppressWarnings("NullAway.Init")
    private HttpServer well;

    /** Takes connections as the operating system does for a process that stands still, and says nothing. */
    @SuppressWarnings("NullAway.Init")
    private ServerSocket frozen;

    @BeforeEach
    void start() throws IOException {
        frozen = new ServerSocket(0, 50, HERE);
        well = HttpServer.create(new InetSocketAddress(HERE, 0), 0);
        well.createContext("/", exchange -> {
            byte[] answer = "{\"node\": \"well\"}".getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        well.start();
    }

    @AfterEach
    void stop() throws IOException {
        well.stop(0);
        frozen.close();
    }

    private List<String> both() {
        return List.of(
                "127.0.0.1:" + frozen.getLocalPort(),
                "127.0.0.1:" + well.getAddress().getPort());
    }

    @Test
    void aNodeThatHangsIsPassedOverLongBeforeItsTimeIsUp() {
        NodeApi api = new NodeApi(both(), Optional.empty());

        NodeApi.Reply reply = api.call("POST", "/darm/ask", "{}", "application/json", Duration.ofMinutes(10));

        assertThat(reply.body().path("node").asText()).isEqualTo("well");
        // the one that answered is asked first from now on, also in another's name
        assertThat(api.as("Bearer x")
                        .call("POST", "/darm/ask", "{}", "application/json", Duration.ofMinutes(10))
                        .address())
                .endsWith(":" + well.getAddress().getPort());
    }

    @Test
    void theNextCommandAsksAnotherNodeFirstForAWhile(@TempDir Path folder) throws IOException {
        HangingNodes hanging = new HangingNodes(folder);
        List<String> addresses = both().stream().map(NodeApi::withScheme).toList();

        new NodeApi(both(), Optional.empty(), hanging).get("/darm/status", Duration.ofMinutes(10));

        assertThat(hanging.firstWell(addresses)).isEqualTo(1);
        try (Stream<Path> noted = Files.list(folder)) {
            Files.setLastModifiedTime(noted.findFirst().orElseThrow(), FileTime.fromMillis(1));
        }
        assertThat(hanging.firstWell(addresses)).isZero();
    }

    @Test
    void theOnlyNodeIsGivenUpWhenItDoesNotEvenSayThatItIsAlive() {
        NodeApi api =
                new NodeApi(both().subList(0, 1), Optional.empty(), Duration.ofMillis(10), Duration.ofMillis(100));

        assertThatThrownBy(() -> api.post("/darm/ask", NodeApi.JSON.createObjectNode(), Duration.ofMinutes(1)))
                .hasMessageContaining(both().getFirst() + ": it hangs");
        assertThatThrownBy(() -> api.text("/metrics", Duration.ofMinutes(1))).hasMessageContaining("it hangs");
    }

    @Test
    void theOnlyNodeIsWaitedForWhileItSaysThatItIsAlive() {
        CompletableFuture<HttpExchange> asked = new CompletableFuture<>();
        well.createContext("/slow", asked::complete);
        well.createContext("/alive", look -> {
            look.sendResponseHeaders(200, -1);
            asked.thenAccept(NodeApiTest::answer);
        });
        NodeApi api = new NodeApi(both().subList(1, 2), Optional.empty(), Duration.ofMillis(10), Duration.ofMinutes(1));

        assertThat(api.get("/slow", Duration.ofMinutes(1))).isEmpty();
    }

    private static void answer(HttpExchange exchange) {
        try {
            exchange.sendResponseHeaders(200, -1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void allAreAskedAtOnceForTheirState() {
        NodeApi api = new NodeApi(both(), Optional.empty());

        assertThat(api.getFromAll(both(), "/darm/status", Duration.ofSeconds(2), Duration.ofMinutes(1)))
                .satisfiesExactly(
                        silent -> assertThat(silent).isEmpty(),
                        said -> assertThat(said).isPresent());
    }

    @Test
    void aNodeThatReadsNothingOfALongRequestIsLate() {
        NodeApi api = new NodeApi(both().subList(0, 1), Optional.empty());

        assertThatThrownBy(() -> api.call("POST", "/", "x".repeat(30 << 20), "text/plain", Duration.ofSeconds(1)))
                .hasMessageContaining("no answer within 1 s");
    }

    @Test
    void aNodeThatStopsInTheMiddleOfItsAnswerIsLate() {
        well.createContext("/stalls", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write("{".getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().flush();
        });
        NodeApi api = new NodeApi(both().subList(1, 2), Optional.empty());

        assertThatThrownBy(() -> api.get("/stalls", Duration.ofSeconds(1)))
                .hasMessageContaining("no answer within 1 s");
    }

    @Test
    void halfAnAnswerIsNone() {
        well.createContext("/half", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write("half".getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().flush();
            exchange.close();
        });
        NodeApi api = new NodeApi(both().subList(1, 2), Optional.empty());

        assertThatThrownBy(() -> api.text("/half", Duration.ofMinutes(1))).hasMessageContaining("no node could do it");
    }

    @Test
    void aRefusedTokenIsToldInTheWordsOfTheNode() {
        well.createContext("/shut", exchange -> {
            byte[] answer = "{\"error\": {\"message\": \"no such token\"}}".getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer");
            exchange.sendResponseHeaders(401, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        NodeApi api = new NodeApi(both().subList(1, 2), Optional.of("old"));

        assertThatThrownBy(() -> api.post("/shut", NodeApi.JSON.createObjectNode(), Duration.ofMinutes(1)))
                .hasMessageContaining("no such token");
    }

    @Test
    void aPortWhereNothingListensIsSaidSo() throws IOException {
        NodeApi api = new NodeApi(both().subList(0, 1), Optional.empty());
        frozen.close();

        assertThatThrownBy(() -> api.get("/", Duration.ofMinutes(1))).hasMessageContaining("nothing listens there");
    }

    @Test
    void aNodeThatPausesOnceOverALargeRequestIsWaitedFor() throws IOException {
        CountDownLatch looks = new CountDownLatch(2);
        HttpServer busy = HttpServer.create(new InetSocketAddress(HERE, 0), 0);
        busy.setExecutor(Thread::startVirtualThread);
        busy.createContext("/alive", exchange -> {
            looks.countDown();
            // the first look finds it in its pause
            if (looks.getCount() == 0) exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        busy.createContext("/darm/ingest", exchange -> {
            exchange.getRequestBody().readAllBytes();
            try {
                looks.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            exchange.sendResponseHeaders(200, -1);
        });
        busy.start();
        try {
            String address = "127.0.0.1:" + busy.getAddress().getPort();
            NodeApi api = new NodeApi(List.of(address, both().getLast()), Optional.empty());

            assertThat(api.call("POST", "/darm/ingest", "x".repeat(200_000), "text/plain", Duration.ofMinutes(10))
                            .address())
                    .endsWith(address);
        } finally {
            busy.stop(0);
        }
    }
}
