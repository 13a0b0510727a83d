package dev.darm.cli.deployment;

import dev.darm.world.BlockingRequest;
import dev.darm.world.BlockingRequest.Response;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One request to one node, and the wait for its answer. */
final class Exchange {

    private static final Duration CONNECT = Duration.ofSeconds(3);

    static {
        // or a request whose connection ends before its answer is sent again, and may be done twice
        System.setProperty("sun.net.http.retryPost", "false");
    }

    /** The node took the connection, and did not answer in time. */
    static final class Late extends IOException {
        private static final long serialVersionUID = 1;

        private Late(Duration timeout) {
            this("no answer within " + timeout.toSeconds() + " s");
        }

        Late(String why) {
            super(why);
        }
    }

    private final BlockingRequest request;
    private final Duration timeout;
    private final long begun = System.nanoTime();

    /**
     * Sends the request.
     *
     * @param body empty for none
     * @param timeout for the whole answer
     */
    Exchange(String url, String method, String body, String contentType, Optional<String> token, Duration timeout)
            throws IOException {
        this.timeout = timeout;
        Map<String, String> headers = new TreeMap<>(Map.of("Content-Type", contentType, "Accept", "application/json"));
        token.ifPresent(value -> headers.put("Authorization", "Bearer " + value));
        // the limit on silence only ends a thread for which nobody waits any more
        request = new BlockingRequest(
                URI.create(url),
                method,
                headers,
                body,
                new BlockingRequest.Limits(CONNECT, timeout.multipliedBy(2), Integer.MAX_VALUE));
        CommandSilence.OF_THIS_PROCESS.during(request.answer());
    }

    /** Waits for the answer; throws {@link Late} when its time is up. */
    Response answer() throws IOException {
        return answerWithin(timeout).orElseThrow();
    }

    /** The same, but empty when it has not come after {@code patience} and there is time left. */
    Optional<Response> answerWithin(Duration patience) throws IOException {
        long left = timeout.toNanos() - (System.nanoTime() - begun);
        try {
            return Optional.of(request.answer().get(Math.min(left, patience.toNanos()), TimeUnit.NANOSECONDS));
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

    /** Ends the wait with {@code why}, from any thread; an answer that has come already counts. */
    void giveUp(Late why) {
        if (request.answer().completeExceptionally(why)) abandon();
    }

    /** Hangs up, without waiting. */
    void abandon() {
        request.abandon();
    }
}
