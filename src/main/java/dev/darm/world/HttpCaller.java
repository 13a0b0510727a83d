package dev.darm.world;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Calls to HTTP servers outside the cluster; the simulator answers them from a model. */
public interface HttpCaller {

    /**
     * Posts {@code json} and completes with the answer, whatever its status; fails with an {@link java.io.IOException}
     * that names the address when there is no answer within {@code timeout}.
     */
    CompletionStage<Response> postJson(URI address, String json, Duration timeout);

    /**
     * The same with a key for the server.
     *
     * @param key sent as {@code Authorization: Bearer}; empty sends none
     */
    default CompletionStage<Response> postJson(URI address, String json, String key, Duration timeout) {
        return key.isEmpty()
                ? postJson(address, json, timeout)
                : CompletableFuture.failedStage(new IOException("no key can be sent to " + address + " from here"));
    }

    /** As {@link #postJson(URI, String, Duration)}, for a request that changes nothing and is answered soon: it may be sent twice, and its answer has no headers. */
    default CompletionStage<Response> query(URI address, String json, Duration timeout) {
        return postJson(address, json, timeout);
    }

    /** Completes when {@code time} has passed before a server is asked again; at once where servers are modelled, which are never busy. */
    default CompletionStage<?> pause(Duration time) {
        return CompletableFuture.completedStage(true);
    }

    /** Sends any request, and follows no redirection; fails as {@link #postJson} does, and also when the answer is larger than the request allows. */
    default CompletionStage<Response> send(Request request) {
        return CompletableFuture.failedStage(
                new IOException("no answer from " + request.address() + ": there is no such server here"));
    }

    /**
     * A request.
     *
     * @param json the body of a POST; empty for a GET
     * @param timeout for all of the answer
     * @param mostBytes of its body
     */
    record Request(URI address, Optional<String> json, Map<String, String> headers, Duration timeout, int mostBytes) {}

    /** An answer: HTTP status 100 to 599, the body as UTF-8 text, and the first value of each header by its name in small letters. */
    record Response(int status, String body, Map<String, String> headers) {

        public Response(int status, String body) {
            this(status, body, Map.of());
        }
    }
}
