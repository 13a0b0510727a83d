package dev.darm.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.ActorSystem;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.typesafe.config.ConfigFactory;
import dev.darm.gateway.port.Refusal;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Requests that are under way when their node stops. */
class StoppingTest {

    private final ActorSystem system = ActorSystem.create(
            "stopping",
            ConfigFactory.parseString("akka.loglevel = OFF").withFallback(ConfigFactory.defaultReference()));

    @Test
    void aRequestWithAnUnreadBodyIsRefusedFromTheBeginningOfTheEndOn() throws Exception {
        HttpRequest unread = HttpRequest.POST("/darm/ingest")
                .withEntity(HttpEntities.create(ContentTypes.APPLICATION_JSON, 10, Source.<ByteString>never()));
        // told while the actors of streams end, as the answer to a request is
        CompletableFuture<Integer> meanwhile = Source.never()
                .runWith(Sink.seq(), system)
                .handle((all, cutOff) -> status(unread))
                .toCompletableFuture();

        stop();

        assertThat(meanwhile.get(1, TimeUnit.MINUTES)).isEqualTo(503);
        assertThat(status(unread)).isEqualTo(503);
    }

    @Test
    void aStreamThatIsCutOffOrCannotStartIsNoFault() throws Exception {
        CompletableFuture<?> running =
                Source.never().runWith(Sink.seq(), system).toCompletableFuture();

        stop();

        Throwable cutOff = catchThrowable(() -> running.get(1, TimeUnit.MINUTES));
        assertThat(Objects.requireNonNull(cutOff.getCause())).matches(Refusal::isOfStopping);
        assertThat(catchThrowable(() -> Source.never().runWith(Sink.seq(), system)))
                .matches(Refusal::isOfStopping);
        // Akka's words where the end falls within the start of a stream
        assertThat(new IllegalStateException("Materializer shutdown while materializing stream"))
                .matches(Refusal::isOfStopping);
        assertThat(Refusal.isOfStopping(new IllegalStateException("another"))).isFalse();
    }

    private int status(HttpRequest request) {
        return Replies.refusal(Refusal.stopping(), request, system).status().intValue();
    }

    private void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
}
