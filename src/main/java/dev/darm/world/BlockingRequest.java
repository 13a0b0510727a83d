package dev.darm.world;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * One HTTP request and its answer, on a thread that does nothing else meanwhile; it follows no redirection. The JDK's newer client hands each request from thread to thread
 * five times, and sets up TLS before its first one, which is much beside an answer that takes milliseconds.
 *
 * <p>Where a kept connection ends before the answer begins, the JDK sends the request once more, unless the system property {@code sun.net.http.retryPost} is false.
 */
public final class BlockingRequest {

    /** No virtual ones: those are woken by two others that watch their sockets. */
    private static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("request-", 1).factory());

    /** The answer, of any status; {@code json} tells whether its type says so. */
    public record Response(int status, boolean json, String body) {}

    /**
     * The limits that a server must keep.
     *
     * @param connect the time to take the connection
     * @param silence the longest pause within its answer; who wants a limit to all of it calls {@link #abandon}
     * @param bytes of the answer's body
     */
    public record Limits(Duration connect, Duration silence, int bytes) {}

    private final HttpURLConnection connection;
    private final int mostBytes;
    private final CompletableFuture<Response> answer = new CompletableFuture<>();

    /**
     * Sends the request, without waiting.
     *
     * @param body not sent with a GET
     * @throws IOException when {@code address} is none of HTTP
     */
    public BlockingRequest(URI address, String method, Map<String, String> headers, String body, Limits limits)
            throws IOException {
        if (!address.isAbsolute() || !(address.toURL().openConnection() instanceof HttpURLConnection http))
            throw new IOException("expected an address that begins with http:// or https://");
        connection = http;
        mostBytes = limits.bytes();
        connection.setRequestMethod(method);
        connection.setDoOutput(!method.equals("GET"));
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(millis(limits.connect()));
        connection.setReadTimeout(millis(limits.silence()));
        headers.forEach(connection::setRequestProperty);
        THREADS.execute(() -> {
            try {
                send(body);
                answer.complete(read());
            } catch (IOException | RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
    }

    private static int millis(Duration time) {
        return Math.clamp(time.toMillis(), 1, Integer.MAX_VALUE);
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
            byte[] bytes = in == null ? new byte[0] : in.readNBytes(mostBytes);
            if (in != null && bytes.length == mostBytes && in.read() >= 0)
                throw new IOException("its answer has more than " + mostBytes + " bytes");
            if (bytes.length < announced) throw new IOException("it ended in the middle of its answer");
            return new Response(status, json, new String(bytes, StandardCharsets.UTF_8));
        }
    }

    /** Completes on the request's thread; fails with an {@link IOException} where no whole answer comes. */
    public CompletableFuture<Response> answer() {
        return answer;
    }

    /** Hangs up, without waiting: while an answer is being read that takes until the reading ends. */
    public void abandon() {
        THREADS.execute(connection::disconnect);
    }
}
