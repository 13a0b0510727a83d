package dev.darm.cli.deployment;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * One request to one node and its answer, on a thread that does nothing else meanwhile. The JDK's newer client hands each request from thread to thread
 * five times, and sets up TLS before its first one: that was half of what a recall by {@code ./darm mcp} took.
 */
final class Exchange {

    private static final int CONNECT_MILLIS = 3_000;

    /** No virtual ones: those are woken by two others that watch their sockets. */
    private static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("request-", 1).factory());

    static {
        // or a request whose connection ends before its answer is sent again, and may be done twice
        System.setProperty("sun.net.http.retryPost", "false");
    }

    /** The answer of a node, of any status. */
    record Response(int status, boolean json, String body) {}

    /** The node took the connection, and did not answer in time. */
    static final class Late extends IOException {
        private static final long serialVersionUID = 1;

        private Late(Duration timeout) {
            super("no answer within " + timeout.toSeconds() + " s");
        }
    }

    private final HttpURLConnection connection;
    private final Duration timeout;
    private final long begun = System.nanoTime();
    private final CompletableFuture<Response> answer = new CompletableFuture<>();

    /**
     * Sends the request.
     *
     * @param body empty for none
     * @param timeout for the whole answer
     */
    Exchange(String url, String method, String body, String contentType, Optional<String> token, Duration timeout)
            throws IOException {
        this.timeout = timeout;
        connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
        connection.setRequestMethod(method);
        connection.setDoOutput(!method.equals("GET"));
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(CONNECT_MILLIS);
        // only ends a thread for which nobody waits any more
        connection.setReadTimeout(Math.clamp(2 * timeout.toMillis(), 1, Integer.MAX_VALUE));
        connection.setRequestProperty("Content-Type", contentType);
        connection.setRequestProperty("Accept", "application/json");
        token.ifPresent(value -> connection.setRequestProperty("Authorization", "Bearer " + value));
        THREADS.execute(() -> {
            try {
                send(body);
                answer.complete(read());
            } catch (IOException | RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
    }

    private void send(String body) throws IOException {
        try {
            connection.connect();
        } catch (SocketTimeoutException e) {
            throw new IOException("nothing answers there", e);
        }
        if (connection.getDoOutput()) connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
    }

    private Response read() throws IOException {
        int status = connection.getResponseCode();
        if (status < 0) throw new IOException("what answers there speaks no HTTP");
        boolean json = String.valueOf(connection.getContentType()).contains("json");
        long announced = connection.getContentLengthLong();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] bytes = in == null ? new byte[0] : in.readAllBytes();
            if (bytes.length < announced) throw new IOException("it ended in the middle of its answer");
            return new Response(status, json, new String(bytes, StandardCharsets.UTF_8));
        }
    }

    /** Waits for the answer; throws {@link Late} when its time is up. */
    Response answer() throws IOException {
        return answerWithin(timeout).orElseThrow();
    }

    /** The same, but empty when it has not come after {@code patience} and there is time left. */
    Optional<Response> answerWithin(Duration patience) throws IOException {
        long left = timeout.toNanos() - (System.nanoTime() - begun);
        try {
            return Optional.of(answer.get(Math.min(left, patience.toNanos()), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            if (left > patience.toNanos()) return Optional.empty();
            abandon();
            throw new Late(timeout);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) throw failure;
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            abandon();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Hangs up, without waiting: while an answer is being read that takes until the reading ends. */
    void abandon() {
        THREADS.execute(connection::disconnect);
    }
}
