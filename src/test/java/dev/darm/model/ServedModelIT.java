package dev.darm.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.darm.model.ModelFailed.Kind;
import dev.darm.world.HttpCaller;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Against a real HTTP server on the loopback address. */
class ServedModelIT {

    private record Reply(int status, String body) {}

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final CountDownLatch never = new CountDownLatch(1);
    private final HttpClient client = HttpClient.newHttpClient();
    private HttpServer server;
    private ExecutorService threads;

    @BeforeEach
    void start() throws IOException {
        threads = Executors.newCachedThreadPool();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.start();
    }

    @AfterEach
    void stop() {
        never.countDown();
        server.stop(0);
        threads.shutdownNow();
        client.close();
    }

    @Test
    void aCompletionComesBackWithItsModelAndCounts() throws Exception {
        answering(new Reply(200, """
                {"model":"tiny:1b","response":"  Port 25520 [1].\\n","done":true,"prompt_eval_count":26,"eval_count":7}"""));

        Completion completion = ask(model(1, 5000)).get(5, TimeUnit.SECONDS);

        assertThat(completion).isEqualTo(new Completion("Port 25520 [1].", "tiny:1b", 26, 7));
        assertThat(requests)
                .containsExactly(
                        "{\"model\":\"tiny\",\"system\":\"Be short.\",\"prompt\":\"Which \\\"port\\\"?\","
                                + "\"stream\":false,\"truncate\":false,\"think\":false,\"options\":{\"temperature\":0,\"num_predict\":64}}");
    }

    @Test
    void aServerThatSpeaksLikeOpenAiIsKnownByItsAddress() throws Exception {
        answering(new Reply(200, """
                {"model":"tiny","choices":[{"message":{"role":"assistant","content":"Port 25520 [1]."},"finish_reason":"stop"}],
                 "usage":{"prompt_tokens":26,"completion_tokens":7}}"""));

        Completion completion = ask(model("/v1/", 1, 5000)).get(5, TimeUnit.SECONDS);

        assertThat(completion).isEqualTo(new Completion("Port 25520 [1].", "tiny", 26, 7));
        assertThat(requests)
                .containsExactly(
                        "{\"model\":\"tiny\",\"messages\":[{\"role\":\"system\",\"content\":\"Be short.\"},"
                                + "{\"role\":\"user\",\"content\":\"Which \\\"port\\\"?\"}],\"temperature\":0,\"max_tokens\":64,\"stream\":false}");
    }

    @Test
    void aServerErrorIsTriedAgainAndMayPass() throws Exception {
        answering(new Reply(500, "loading"), new Reply(200, "{\"response\":\"yes\",\"done\":true}"));

        assertThat(ask(model(1, 5000)).get(5, TimeUnit.SECONDS).text()).isEqualTo("yes");
        assertThat(requests).hasSize(2);
    }

    @Test
    void aServerThatKeepsFailingIsNamedWithItsStatusAfterTheLastRetry() throws Exception {
        answering(new Reply(500, "out of\nmemory"));

        assertThat(failure(model(2, 5000)))
                .hasMessageContaining("/api/generate: status 500: «out of memory»")
                .extracting(ModelFailed::kind)
                .isEqualTo(Kind.REFUSED);
        assertThat(requests).hasSize(3);
    }

    @Test
    void aBusyServerIsGivenTheTimeThatItAsksForIfThereIsAsMuch() throws Exception {
        List<Duration> pauses = new CopyOnWriteArrayList<>();
        for (String seconds : List.of("2", "soon", "60")) {
            Iterator<HttpCaller.Response> replies = List.of(
                            new HttpCaller.Response(429, "busy", Map.of("retry-after", seconds)),
                            new HttpCaller.Response(200, "{\"response\":\"yes\"}"))
                    .iterator();
            HttpCaller busy = new HttpCaller() {
                @Override
                public CompletionStage<Response> postJson(URI address, String json, Duration timeout) {
                    return CompletableFuture.completedStage(replies.next());
                }

                @Override
                public CompletionStage<?> pause(Duration time) {
                    pauses.add(time);
                    return CompletableFuture.completedStage(true);
                }
            };
            ServedModel model = new ServedModel(
                    busy,
                    () -> 0,
                    new ModelSettings(
                            Optional.of(URI.create("http://model")), "tiny", "", Duration.ofSeconds(30), 1, 64));

            if (seconds.equals("60")) assertThat(failure(model)).hasMessageContaining("status 429");
            else assertThat(ask(model).get().text()).isEqualTo("yes");
        }
        assertThat(pauses).containsExactly(Duration.ofSeconds(2), Duration.ofSeconds(1));
    }

    @Test
    void thoughtsInTheTextAreNoPartOfTheAnswer() throws Exception {
        for (String thoughts :
                List.of("<think>ANSWER: 9\\n</think>\\n", "[THINK]ANSWER: 9[/THINK]", "Is it 9?\\n</think>\\n\\n")) {
            answering(new Reply(200, "{\"response\":\"" + thoughts + "42\"}"));
            assertThat(ask(model(0, 5000)).get().text()).isEqualTo("42");
        }
        answering(new Reply(200, "{\"response\":\"It ends with </think> there.\"}"));
        assertThat(ask(model(0, 5000)).get().text()).isEqualTo("It ends with </think> there.");

        answering(new Reply(200, "{\"response\":\"<think>Let me\",\"done_reason\":\"length\"}"));
        assertThat(failure(model(0, 5000))).hasMessageContaining("tokens on thinking");
    }

    @Test
    void anAddressMayBeAllOfThatWhichIsAsked() {
        for (String whole :
                List.of("http://a/v1/chat/completions", "http://a/openai/chat/completions", "http://a/api/generate")) {
            URI url = URI.create(whole);
            assertThat(Dialect.of(url).address(url)).isEqualTo(url);
        }
    }

    @Test
    void anUnknownModelIsNotAskedForTwice() throws Exception {
        answering(new Reply(404, "{\"error\":\"model 'tiny' not found\"}"));

        assertThat(failure(model(3, 5000))).hasMessageContaining("model 'tiny' not found");
        assertThat(requests).hasSize(1);
    }

    @Test
    void garbageIsUnreadableAndNeverAnAnswer() throws Exception {
        for (String garbage : List.of("<html>", "[1]", "{\"response\":7}", "{\"res", "{}", "\"yes\"")) {
            requests.clear();
            answering(new Reply(200, garbage));
            assertThat(failure(model(0, 5000)).kind()).as(garbage).isEqualTo(Kind.UNREADABLE);
            assertThat(requests).hasSize(1);
        }
    }

    @Test
    void anEmptyOrUnfinishedCompletionIsNotAnAnswer() throws Exception {
        answering(new Reply(200, "{\"response\":\" \\n\",\"done\":true}"));
        assertThat(failure(model(3, 5000)).kind()).isEqualTo(Kind.EMPTY);

        answering(new Reply(200, "{\"response\":\"The port is\",\"done\":false}"));
        assertThat(failure(model(0, 5000)).kind()).isEqualTo(Kind.EMPTY);
    }

    @Test
    void aModelIsToldNotToThinkAndOneThatOnlyThoughtIsNamedSo() throws Exception {
        answering(new Reply(200, "{\"response\":null,\"thinking\":\"Let me see\",\"done_reason\":\"length\"}"));

        ModelFailed failed = failure(model(3, 5000));

        assertThat(failed.kind()).isEqualTo(Kind.EMPTY);
        assertThat(failed).hasMessageContainingAll("tokens on thinking", "darm.model.max-tokens");
        assertThat(requests).singleElement().asString().contains("\"think\":false");
    }

    @Test
    void aCompletionThatOllamaEndedAtItsLimitIsNotAnAnswer() throws Exception {
        answering(new Reply(200, "{\"response\":\"The port is 80\",\"done\":true,\"done_reason\":\"length\"}"));

        assertThat(failure(model(0, 5000)).kind()).isEqualTo(Kind.EMPTY);
    }

    @Test
    void aSlowServerCostsNoMoreThanTheTimeoutWhateverTheRetries() throws Exception {
        server.createContext("/", exchange -> {
            requests.add("slow");
            try {
                never.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            exchange.close();
        });
        long before = System.nanoTime();

        ModelFailed failed = failure(model(5, 300));

        assertThat(failed.kind()).isEqualTo(Kind.TOO_SLOW);
        assertThat(failed).hasMessageContaining("no answer within 300 ms");
        assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(Duration.ofSeconds(3));
    }

    @Test
    void aServerThatIsDownIsNamedByItsAddress() throws Exception {
        int port = server.getAddress().getPort();
        ServedModel model = model(2, 5000);
        server.stop(0);

        assertThat(failure(model))
                .hasMessageContaining("http://127.0.0.1:" + port + "/api/generate: no answer")
                .extracting(ModelFailed::kind)
                .isEqualTo(Kind.UNREACHABLE);
    }

    /** Serves the replies in order, the last one for ever. */
    private void answering(Reply... replies) {
        try {
            server.removeContext("/");
        } catch (IllegalArgumentException none) {
            assertThat(requests).isEmpty();
        }
        int before = requests.size();
        server.createContext("/", exchange -> {
            requests.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            Reply reply = replies[Math.min(requests.size() - before, replies.length) - 1];
            byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(reply.status(), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }

    private ServedModel model(int retries, int timeoutMillis) {
        return model("/", retries, timeoutMillis);
    }

    private ServedModel model(String path, int retries, int timeoutMillis) {
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
        ModelSettings settings =
                new ModelSettings(Optional.of(url), "tiny", "", Duration.ofMillis(timeoutMillis), retries, 64);
        return new ServedModel(this::post, System::nanoTime, settings);
    }

    private static java.util.concurrent.CompletableFuture<Completion> ask(ServedModel model) {
        return model.generate(new Prompt("Be short.", "Which \"port\"?")).toCompletableFuture();
    }

    private static ModelFailed failure(ServedModel model) throws Exception {
        try {
            Completion completion = ask(model).get(10, TimeUnit.SECONDS);
            throw new AssertionError("expected a failure, found " + completion);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() instanceof CompletionException wrapped ? wrapped.getCause() : e.getCause();
            assertThat(cause).isInstanceOf(ModelFailed.class);
            return (ModelFailed) cause;
        }
    }

    /** What a fleet's world does, as far as these tests need it. */
    private java.util.concurrent.CompletionStage<HttpCaller.Response> post(URI address, String json, Duration timeout) {
        HttpRequest request = HttpRequest.newBuilder(address)
                .timeout(timeout)
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> new HttpCaller.Response(response.statusCode(), response.body()));
    }
}
