package dev.darm.sim.net;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.http.javadsl.Http;
import akka.http.javadsl.ServerBinding;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Directives;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import com.typesafe.config.ConfigFactory;
import dev.darm.sim.SimulatedCluster;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections begin and end in a run as those of real Akka were seen to. */
@Tag("simulated")
class ConnectionsTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final SimulatedCluster cluster = SimulatedCluster.named("connections")
            .classic("n1", system -> {})
            .classic("n2", system -> {})
            .config("akka.actor.provider = local")
            .lan()
            .start()
            .run(SECOND);

    @AfterEach
    void close() {
        cluster.close();
    }

    private <T> CompletableFuture<T> on(String node, Function<ActorSystem, CompletionStage<T>> work) {
        CompletableFuture<T> result = cluster.onNode(node, typed -> work.apply(Adapter.toClassic(typed)))
                .toCompletableFuture();
        cluster.run(SECOND);
        return result;
    }

    private static CompletionStage<Tcp.ServerBinding> echo(ActorSystem system) {
        return Tcp.get(system)
                .bind("n1", 7)
                .to(Sink.foreach(connection -> connection.handleWith(Flow.of(ByteString.class), system)))
                .run(system);
    }

    private CompletableFuture<?> connection(String host) {
        return on(
                "n2",
                system -> Source.<ByteString>maybe()
                        .via(Tcp.get(system).outgoingConnection(host, 7))
                        .runWith(Sink.ignore(), system));
    }

    @Test
    void aRequestIsAnsweredThoughItsServerTakesNoNewOnes() {
        CompletableFuture<HttpResponse> answer = new CompletableFuture<>();
        ServerBinding server = on(
                        "n1",
                        system -> Http.get(system).newServerAt("n1", 80).bind(Directives.completeWithFuture(answer)))
                .join();
        var asked = on("n2", system -> Http.get(system).singleRequest(HttpRequest.POST("http://n1/")));

        assertThat(on("n1", system -> server.unbind())).isCompleted();
        on("n1", system -> {
            answer.complete(HttpResponse.create().withStatus(202));
            return answer;
        });

        assertThat(asked)
                .isCompletedWithValueMatching(response -> response.status().intValue() == 202);
    }

    @Test
    void anActorSystemThatEndsResetsItsConnectionsAndFreesItsPort() {
        ActorSystem second = cluster.onNode("n1", first -> ActorSystem.create("second"));
        on("n1", first -> echo(second));
        var open = connection("n1");
        assertThat(open).isNotDone();

        on("n1", first -> {
            second.terminate();
            return second.getWhenTerminated();
        });

        assertThat(open).isCompletedExceptionally();
        assertThat(on("n1", ConnectionsTest::echo)).isCompleted();
    }

    @Test
    void aFailureHasItsCause() {
        assertThat(connection("n1").exceptionNow()).hasRootCauseInstanceOf(ConnectException.class);
        assertThat(connection("nowhere").exceptionNow()).hasRootCauseInstanceOf(UnknownHostException.class);
        on("n1", ConnectionsTest::echo);
        assertThat(on("n1", ConnectionsTest::echo).exceptionNow()).hasRootCauseInstanceOf(BindException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void connectingAcrossACutEndsAtItsTimeOutWhetherOrNotSomebodyListens(boolean listens) {
        if (listens) on("n1", ConnectionsTest::echo);
        cluster.isolate("n1");

        var opening = on(
                "n2",
                system -> Source.<ByteString>maybe()
                        .via(Tcp.get(system)
                                .outgoingConnection(
                                        InetSocketAddress.createUnresolved("n1", 7),
                                        Optional.empty(),
                                        List.of(),
                                        true,
                                        Optional.of(SECOND.multipliedBy(3)),
                                        Optional.empty()))
                        .runWith(Sink.ignore(), system));
        assertThat(opening).isNotDone();
        cluster.run(SECOND.multipliedBy(3));

        assertThat(opening.exceptionNow()).hasRootCauseMessage("Connection timed out");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whoWritesToACrashedMachineGivesUpAfterAQuarterOfAnHourOrWhenItIsBack(boolean back) {
        on("n1", ConnectionsTest::echo);
        var writing = on(
                "n2",
                system -> Source.tick(SECOND, SECOND, ByteString.fromString("tick"))
                        .via(Tcp.get(system).outgoingConnection("n1", 7))
                        .runWith(Sink.ignore(), system));

        cluster.crash("n1");
        cluster.run(Duration.ofMinutes(back ? 1 : 15));
        assertThat(writing).isNotDone();
        if (back) cluster.restart("n1");
        cluster.run(Duration.ofMinutes(1));

        assertThat(writing.exceptionNow()).hasMessageContaining(back ? "reset by peer" : "timed out");
    }

    @Test
    void socketsPassTheChecksOfSerialization() {
        ActorSystem checking = cluster.onNode(
                "n1",
                first -> ActorSystem.create(
                        "checking",
                        ConfigFactory.parseString("akka.actor { serialize-messages = on, serialize-creators = on }")
                                .withFallback(first.settings().config())));
        on("n1", first -> echo(checking));

        var back = on(
                "n1",
                first -> Source.single(ByteString.fromString("hi"))
                        .via(Tcp.get(checking).outgoingConnection("n1", 7))
                        .runWith(Sink.head(), checking));

        assertThat(back).isCompletedWithValue(ByteString.fromString("hi"));
    }

    @Test
    void bytesComeInTheirOrder() {
        on("n1", ConnectionsTest::echo);
        List<ByteString> sent = IntStream.range(0, 2_000)
                .mapToObj(at -> ByteString.fromString(at + " "))
                .toList();

        var back = on(
                "n2",
                system -> Source.from(sent)
                        .via(Tcp.get(system).outgoingConnection("n1", 7))
                        .runFold(ByteString.emptyByteString(), ByteString::concat, system));

        assertThat(back)
                .isCompletedWithValue(sent.stream().reduce(ByteString::concat).orElseThrow());
    }
}
