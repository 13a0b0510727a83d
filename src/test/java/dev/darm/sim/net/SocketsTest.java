package dev.darm.sim.net;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.io.Udp;
import akka.io.UdpConnected;
import akka.io.UdpConnectedMessage;
import akka.io.UdpMessage;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import dev.darm.sim.ClusterPlan;
import dev.darm.sim.SimulatedCluster;
import dev.darm.sim.engine.DeviceCosts;
import dev.darm.sim.engine.Engine;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Akka's own sockets between simulated machines. */
@Tag("simulated")
class SocketsTest {

    private static final int PORT = 5_000;

    /** Sends back what it is sent. */
    private static final class Echo extends AbstractActor {
        @Override
        public void preStart() {
            Udp.get(getContext().getSystem())
                    .manager()
                    .tell(UdpMessage.bind(getSelf(), new InetSocketAddress(PORT)), getSelf());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(
                            Udp.Received.class,
                            received ->
                                    getSender().tell(UdpMessage.send(received.data(), received.sender()), getSelf()))
                    .build();
        }
    }

    /** Sends the numbers from 1 on, one every tenth of a second. */
    private static final class Counter extends AbstractActorWithTimers {
        private final List<String> heard;
        private int sent;

        Counter(List<String> heard) {
            this.heard = heard;
        }

        @Override
        public void preStart() {
            UdpConnected.get(getContext().getSystem())
                    .manager()
                    .tell(UdpConnectedMessage.connect(getSelf(), new InetSocketAddress("n1", PORT)), getSelf());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(UdpConnected.Connected.class, connected -> {
                        ActorRef socket = getSender();
                        getTimers().startTimerAtFixedRate("next", socket, Duration.ofMillis(100));
                    })
                    .match(
                            ActorRef.class,
                            socket -> socket.tell(
                                    UdpConnectedMessage.send(ByteString.fromString("" + ++sent)), getSelf()))
                    .match(
                            UdpConnected.Received.class,
                            received -> heard.add(received.data().utf8String()))
                    .build();
        }
    }

    private static ClusterPlan two() {
        return SimulatedCluster.named("sockets").seed(4).lan().config("akka.actor.provider = local");
    }

    @Test
    void datagramsArriveOrAreLostTheSameInEachRunOfASeed() {
        List<Long> hashes = new ArrayList<>();
        for (int again = 0; again < 2; again++) {
            List<String> heard = new ArrayList<>();
            ClusterPlan plan = two().classic("n1", system -> system.actorOf(Props.create(Echo.class, Echo::new)))
                    .classic("n2", system -> system.actorOf(Props.create(Counter.class, () -> new Counter(heard))));
            try (SimulatedCluster cluster = plan.start()) {
                cluster.run(Duration.ofSeconds(2));
                assertThat(heard).startsWith("1", "2", "3").hasSizeGreaterThan(15);
                cluster.cut("n1", "n2");
                int before = heard.size();
                cluster.run(Duration.ofSeconds(2));
                cluster.heal();
                cluster.run(Duration.ofSeconds(2));
                assertThat(heard.size()).isBetween(before + 15, before + 25);
                hashes.add(cluster.traceHash());
            }
        }
        assertThat(hashes.getFirst()).isEqualTo(hashes.getLast());
    }

    @Test
    void aMachineWhoseAddressLooksLikeThatOfManyIsOne() throws UnknownHostException {
        Engine engine = new Engine(Engine.Options.of(1), (step, now, on, kind, subject, detail, size) -> {});
        for (int i = 1; i <= 255; i++) engine.machine("m" + i, new DeviceCosts(1, 0));
        InetAddress last = engine.machines().getLast().address();

        assertThat(last.getHostAddress()).isEqualTo("10.0.0.255");
        assertThat(SimUdpSocket.isOfMany(engine, last)).isFalse();
        assertThat(SimUdpSocket.isOfMany(engine, InetAddress.getByName("10.0.1.255")))
                .isTrue();
        assertThat(SimUdpSocket.isOfMany(engine, InetAddress.getByName("224.0.0.1")))
                .isTrue();
        engine.close();
    }

    @Test
    void streamsOverTcpGoBetweenMachines() {
        List<Long> hashes = new ArrayList<>();
        for (int again = 0; again < 2; again++) {
            ClusterPlan plan = two().classic(
                            "n1",
                            system -> Tcp.get(system)
                                    .bind("0.0.0.0", PORT)
                                    .runForeach(
                                            connection -> connection.handleWith(Flow.of(ByteString.class), system),
                                            system))
                    .classic("n2", system -> {});
            try (SimulatedCluster cluster = plan.start()) {
                cluster.run(Duration.ofSeconds(1));
                CompletionStage<String> answer = cluster.onNode(
                        "n2",
                        system -> Source.range(1, 2_000)
                                .map(number -> ByteString.fromString(number + " "))
                                .via(Tcp.get(system).outgoingConnection("n1", PORT))
                                .runFold("", (text, bytes) -> text + bytes.utf8String(), system));
                assertThat(cluster.await(answer, Duration.ofMinutes(1)))
                        .startsWith("1 2 3 ")
                        .endsWith(" 1999 2000 ");
                hashes.add(cluster.traceHash());
            }
        }
        assertThat(hashes.getFirst()).isEqualTo(hashes.getLast());
    }
}
