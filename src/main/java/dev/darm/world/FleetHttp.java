package dev.darm.world;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Real HTTP over {@link HttpClient}, which is built at the first call that is no {@link #query}: a node without servers of language models never starts it. */
final class FleetHttp implements HttpCaller, AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** Of the answer of a model server; the vectors of a thousand sentences take less. */
    private static final int MOST_BYTES = 64 << 20;

    private static final Map<String, String> JSON =
            Map.of("Content-Type", "application/json", "Accept", "application/json");

    private @Nullable HttpClient client;

    @Override
    public CompletionStage<Response> postJson(URI address, String json, Duration timeout) {
        return postJson(address, json, "", timeout);
    }

    @Override
    public CompletionStage<Response> postJson(URI address, String json, String key, Duration timeout) {
        Map<String, String> headers = new TreeMap<>(Map.of("Accept", "application/json"));
        if (!key.isEmpty()) headers.put("Authorization", "Bearer " + key);
        return send(new Request(address, Optional.of(json), headers, timeout, MOST_BYTES));
    }

    @Override
    public CompletionStage<Response> query(URI address, String json, Duration timeout) {
        try {
            BlockingRequest request = new BlockingRequest(
                    address,
                    "POST",
                    JSON,
                    json,
                    new BlockingRequest.Limits(CONNECT_TIMEOUT, timeout.multipliedBy(2), MOST_BYTES));
            return within(address, timeout, request.answer(), request::abandon)
                    .thenApply(answer -> new Response(answer.status(), answer.body()));
        } catch (IOException | IllegalArgumentException e) {
            return CompletableFuture.failedFuture(unanswered(address, e));
        }
    }

    @Override
    public CompletionStage<?> pause(Duration time) {
        return new CompletableFuture<Boolean>().completeOnTimeout(true, time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** {@code answer}, or a failure that names the address; then the request is given up. */
    private static <T> CompletionStage<T> within(
            URI address, Duration timeout, CompletableFuture<T> answer, Runnable giveUp) {
        return answer.copy().orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS).exceptionally(failure -> {
            giveUp.run();
            throw new CompletionException(unanswered(address, failure));
        });
    }

    @Override
    public CompletionStage<Response> send(Request asked) {
        URI address = asked.address();
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(address).timeout(asked.timeout());
            asked.headers().forEach(request::header);
            asked.json()
                    .ifPresent(json -> request.header("Content-Type", "application/json")
                            .POST(HttpRequest.BodyPublishers.ofString(json, StandardCharsets.UTF_8)));
            CompletableFuture<HttpResponse<String>> sent = client().sendAsync(
                            request.build(),
                            HttpResponse.BodyHandlers.limiting(
                                    HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8), asked.mostBytes()));
            // the time of the request itself ends with the head of the answer
            return within(address, asked.timeout(), sent, () -> sent.cancel(true))
                    .thenApply(answer -> {
                        Map<String, String> headers = new TreeMap<>();
                        answer.headers()
                                .map()
                                .forEach((name, values) ->
                                        headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
                        return new Response(answer.statusCode(), answer.body(), headers);
                    });
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(unanswered(address, e));
        }
    }

    private static IOException unanswered(URI address, Throwable failure) {
        Throwable cause = Stages.cause(failure);
        String why = switch (cause) {
            case TimeoutException _ -> "request timed out";
            case ConnectException _, UnknownHostException _ -> "nothing listens there, or the name has no address";
            default ->
                Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
        };
        return new IOException("no answer from " + address + ": " + why, cause);
    }

    private synchronized HttpClient client() {
        if (client == null)
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(CONNECT_TIMEOUT)
                    .build();
        return client;
    }

    @Override
    public synchronized void close() {
        if (client != null) client.shutdownNow();
    }
}
