package dev.darm.sim.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.event.Logging;
import akka.remote.AddressUidExtension;
import akka.remote.RemoteActorRefProvider;
import akka.serialization.ByteBufferSerializer;
import akka.serialization.JSerializer;
import dev.darm.sim.SimulatedCluster;
import dev.darm.sim.link.LinkFault;
import dev.darm.sim.link.LinkSet;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.Option;

/** Messages between nodes come in a run as they were seen to with Artery. */
@Tag("simulated")
class RemotingTest {

    private static final Duration SECONDS = Duration.ofSeconds(3);

    private final List<Object> came = new ArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private SimulatedCluster cluster;

    record Marked(String way) {}

    /** Tells by which of its methods it wrote and read. */
    public static final class BothWays extends JSerializer implements ByteBufferSerializer {
        @Override
        public int identifier() {
            return 4711;
        }

        @Override
        public boolean includeManifest() {
            return false;
        }

        @Override
        public byte[] toBinary(Object message) {
            return new byte[] {0};
        }

        @Override
        public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
            return new Marked("array");
        }

        @Override
        public void toBinary(Object message, ByteBuffer buffer) {
            buffer.put((byte) 1);
        }

        @Override
        public Object fromBinary(ByteBuffer buffer, String manifest) {
            return new Marked("buffer " + buffer.get());
        }
    }

    private final class Hearer extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(came::add).build();
        }
    }

    private void start(String settings) {
        cluster = SimulatedCluster.named("remoting")
                .system("post")
                .classic("n1", system -> {
                    for (String name : List.of("open", "other"))
                        system.actorOf(Props.create(Hearer.class, () -> new Hearer()), name);
                })
                .classic("n2", system -> {})
                .config("akka.actor.provider = remote\n" + settings)
                .lan()
                .start()
                .run(SECONDS);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void send(String actor, List<?> messages) {
        cluster.onNode("n2", typed -> {
            ActorSystem system = Adapter.toClassic(typed);
            for (Object message : messages)
                system.actorSelection("akka://post@n1:25520/user/" + actor).tell(message, ActorRef.noSender());
            return true;
        });
        cluster.run(SECONDS);
    }

    @Test
    void thoseOfOneSenderKeepTheirOrderThoughTheirRecipientIsBusy() {
        start("");
        List<Integer> numbers = IntStream.range(0, 500).boxed().toList();
        cluster.freeze("n1");

        send("open", numbers);
        cluster.thaw("n1");
        cluster.run(SECONDS);

        assertThat(came).isEqualTo(numbers);
    }

    @Test
    void theFirstOnesWaitAWhileForASystemThatDoesNotListenYet() {
        start("");
        cluster.crash("n1");
        send("open", List.of("too early"));
        cluster.run(Duration.ofSeconds(6));
        send("open", List.of("one", "two"));

        cluster.restart("n1");
        cluster.run(SECONDS);

        assertThat(came).containsExactly("one", "two");
    }

    @Test
    void anAddressAtWhichNobodyListensIsToldOfOnceWithThoseThatThereAre() {
        start("");
        cluster.onNode("n1", typed -> {
            var system = Adapter.toClassic(typed);
            system.eventStream()
                    .subscribe(system.actorOf(Props.create(Hearer.class, Hearer::new)), Logging.Warning.class);
            for (String word : List.of("one", "two"))
                system.actorSelection("akka://post@n2:2556/user/any").tell(word, ActorRef.noSender());
            return true;
        });
        cluster.run(Duration.ofSeconds(30));

        assertThat(came).singleElement().asString().contains("Nobody listens at [n2:2556]", "n2:25520");
    }

    @Test
    void aFaultForNoLinkIsRefused() {
        start("");

        assertThatThrownBy(() -> cluster.disturb(new LinkFault.Lossy(1), LinkSet.touching("node2")))
                .hasMessageContainingAll("for no link", "n1, n2");
    }

    @Test
    void aNewProcessIsReachedWhereTheOldOneIsInQuarantine() {
        start("");
        var old = Adapter.toClassic(cluster.node("n1").system());
        long uid = cluster.onNode("n1", typed -> AddressUidExtension.get(old).longAddressUid());
        cluster.onNode("n1", typed -> {
            old.actorSelection("akka://post@n2:25520/user/any").tell("here", ActorRef.noSender());
            return true;
        });
        cluster.run(SECONDS).crash("n1");
        cluster.onNode("n2", typed -> {
            ((RemoteActorRefProvider) ((ExtendedActorSystem) Adapter.toClassic(typed)).provider())
                    .quarantine(Adapter.toTyped(old).address(), Option.apply(uid), "gone");
            return true;
        });
        cluster.restart("n1");
        cluster.run(SECONDS);

        send("open", List.of("hello"));

        assertThat(came).containsExactly("hello");
    }

    @Test
    void aSystemThatTrustsNobodyObeysNoOrders() {
        start("akka.remote.artery { untrusted-mode = on, trusted-selection-paths = [/user/open] }");

        send("open", List.of(PoisonPill.getInstance(), "alive"));
        send("other", List.of("unasked"));

        assertThat(came).containsExactly("alive");
    }

    @Test
    void aSerializerThatCanUseBuffersDoes() {
        start("akka.actor { serializers.both = \"%s\", serialization-bindings { \"%s\" = both } }"
                .formatted(BothWays.class.getName(), Marked.class.getName()));

        send("open", List.of(new Marked("")));

        assertThat(came).containsExactly(new Marked("buffer 1"));
    }

    @Test
    void oneForASystemOfAnotherNameAtThatPortIsDropped() {
        start("");
        cluster.onNode("n2", typed -> {
            Adapter.toClassic(typed)
                    .actorSelection("akka://parcels@n1:25520/user/open")
                    .tell("misdirected", ActorRef.noSender());
            return true;
        });
        long before = cluster.steps();

        cluster.run(Duration.ofMillis(100));

        assertThat(cluster.steps() - before).isLessThan(100);
        send("open", List.of("well addressed"));
        assertThat(came).containsExactly("well addressed");
    }
}
