package dev.darm.gateway.http;

import akka.actor.ActorSystem;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.MediaType;
import akka.http.scaladsl.model.EntityStreamSizeException;
import akka.stream.javadsl.Sink;
import akka.util.ByteString;
import dev.darm.gateway.port.Refusal;
import dev.darm.world.Stages;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** The reading of requests' bodies, within a size and a time. */
final class RequestBodies {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration FILE_TIMEOUT = Duration.ofSeconds(60);

    /** No general type: a request without any counts as {@code application/octet-stream}. */
    private static final String FILE = "application/x-darm-file";

    private static final long MOST_DRAINED = 16 << 20;

    private RequestBodies() {}

    static String type(HttpRequest request) {
        MediaType type = request.entity().getContentType().mediaType();
        return type.mainType() + "/" + type.subType();
    }

    /** A page of any web site may have a browser send text or a form here, but JSON only when this node agrees. */
    static void requireJson(HttpRequest request, String expected) {
        require(request, "application/json", expected);
    }

    private static void require(HttpRequest request, String wanted, String expected) {
        String type = type(request);
        if (!type.equals(wanted))
            throw new Refusal(415, "wrong-type", "the body is " + type, "a header Content-Type: " + expected);
    }

    /**
     * The whole body, of at most {@code limit} bytes. One that says it has more is read and thrown away first, up to {@link
     * #MOST_DRAINED}: a client that still sends when the connection is closed would not see the answer.
     */
    static CompletionStage<ByteString> read(HttpRequest request, long limit, String expected, ActorSystem system) {
        requireJson(request, "application/json");
        return whole(request, limit, expected, TIMEOUT, system);
    }

    /** The same for a file, which no page of another site may send either. */
    static CompletionStage<ByteString> file(HttpRequest request, long limit, String expected, ActorSystem system) {
        require(request, FILE, FILE);
        return whole(request, limit, expected, FILE_TIMEOUT, system);
    }

    private static CompletionStage<ByteString> whole(
            HttpRequest request, long limit, String expected, Duration timeout, ActorSystem system) {
        if (request.entity().getContentLengthOption().orElse(0) > limit) {
            return request.entity()
                    .withSizeLimit(MOST_DRAINED)
                    .getDataBytes()
                    .completionTimeout(timeout)
                    .runWith(Sink.ignore(), system)
                    .handle((drained, error) -> {
                        throw tooLarge(limit, expected);
                    });
        }
        return request.entity()
                .withSizeLimit(limit)
                // it has a limit of its own, of 8 MiB
                .toStrict(timeout.toMillis(), limit + 1, system)
                .handle((strict, error) -> {
                    if (error == null) return strict.getData();
                    Throwable cause = Stages.cause(error);
                    if (cause instanceof EntityStreamSizeException) throw tooLarge(limit, expected);
                    throw new CompletionException(cause);
                });
    }

    private static Refusal tooLarge(long limit, String expected) {
        return Refusal.tooLarge("the body has more than " + limit + " bytes", expected);
    }
}
