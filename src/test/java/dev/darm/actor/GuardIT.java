package dev.darm.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.cluster.typed.Leave;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.codec.WireTypes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes in a real cluster, one of which speaks in the name of another. */
class GuardIT {

    private static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "gossip");
    private static final Duration LONG = Duration.ofSeconds(20);

    sealed interface Command {}

    /** A word of the node {@code from}. */
    record Say(String from, String words) implements Command, WireMessage {

        @Override
        public String speaker() {
            return from;
        }
    }

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record Pass(String to, Say word) implements Command {}

    /** The messages of this test on the wire. */
    public static final class Wire implements WireTypes {

        @Override
        public int firstId() {
            return 900;
        }

        @Override
        public List<Class<?>> classes() {
            return List.of(Say.class);
        }
    }

    private record Node(
            String name,
            ActorTestKit kit,
            ActorRef<Command> gossip,
            Queue<String> heard,
            List<SortedMap<String, ActorRef<Command>>> peers) {

        void say(String to, String words) {
            gossip.tell(new Pass(to, new Say(name, words)));
        }

        /** Sends {@code message} past the guarded way. */
        void slip(String to, Object message) {
            ActorRef<Command> ref = peers.getLast().get(to);
            assertThat(ref).isNotNull();
            ref.<Object>unsafeUpcast().tell(message);
        }

        long forged() {
            return Introductions.of(kit.system()).orElseThrow().forged();
        }
    }

    @TempDir
    Path folder;

    private final TreeMap<String, Node> nodes = new TreeMap<>();

    @AfterEach
    void stop() {
        nodes.descendingMap().values().forEach(node -> node.kit().shutdownTestKit());
    }

    @Test
    void nobodySpeaksInTheNameOfAnother() {
        Node alpha = start("alpha");
        Node beta = start("beta");
        Node gamma = start("gamma");
        all(3);

        beta.say("alpha", "first");
        await().atMost(LONG).until(() -> alpha.heard().contains("beta: first"));
        gamma.slip("alpha", new Say("beta", "a lie"));
        gamma.slip("alpha", new Letter("beta", Hash.of("guessed"), new Say("beta", "a lie")));
        gamma.slip("alpha", new Letter("gamma", Hash.of("guessed"), new Say("beta", "a lie")));
        gamma.slip("alpha", new Say("alpha", "a lie in the hearer's own name"));
        gamma.gossip().tell(new Pass("alpha", new Say("beta", "a lie with gamma's own pass")));
        gamma.say("alpha", "the truth");

        await().atMost(LONG).until(() -> alpha.heard().contains("gamma: the truth"));
        assertThat(alpha.heard()).containsExactly("beta: first", "gamma: the truth");
        assertThat(alpha.forged()).isPositive();
        alpha.say("alpha", "to myself");
        await().atMost(LONG).until(() -> alpha.heard().contains("alpha: to myself"));
    }

    /** Its first word is believed, though the others still know the passes of its earlier start. */
    @Test
    void aNodeThatStartsAnewIsHeardFromItsFirstWordOn() {
        Node alpha = start("alpha");
        Node beta = start("beta");
        all(2);
        beta.say("alpha", "before");
        await().atMost(LONG).until(() -> alpha.heard().contains("beta: before"));
        Cluster cluster = Cluster.get(beta.kit().system());
        cluster.manager().tell(Leave.create(cluster.selfMember().address()));
        await().atMost(LONG).until(() -> alpha.peers().getLast().size() == 1);
        beta.kit().shutdownTestKit();

        Node again = start("beta");
        await().atMost(LONG)
                .until(() -> !again.peers().isEmpty() && again.peers().getLast().containsKey("alpha"));
        again.say("alpha", "after");
        await().atMost(LONG).until(() -> alpha.heard().contains("beta: after"));
        await().atMost(LONG).until(() -> alpha.peers().getLast().containsKey("beta"));
        alpha.say("beta", "welcome back");

        await().atMost(LONG).until(() -> again.heard().contains("alpha: welcome back"));
        assertThat(alpha.forged() + again.forged()).isZero();
    }

    private void all(int count) {
        await().atMost(LONG)
                .until(() -> nodes.values().stream()
                        .allMatch(node -> !node.peers().isEmpty()
                                && node.peers().getLast().size() == count));
    }

    private Node start(String name) {
        Config config = ConfigFactory.parseString("""
                        darm.data-folder = "%s"
                        darm.codec.wire-types = ["dev.darm.actor.ActorWire", "dev.darm.actor.GuardIT$Wire"]
                        akka.loglevel = WARNING
                        akka.actor.provider = cluster
                        akka.actor.allow-java-serialization = off
                        akka.actor.serializers.darm-wire = "dev.darm.codec.KryoSerializer"
                        akka.actor.serialization-bindings { "dev.darm.codec.WireMessage" = darm-wire }
                        akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                        akka.cluster.roles = ["node:%s"]
                        akka.cluster.jmx.multi-mbeans-in-same-jvm = on
                        akka.cluster.downing-provider-class = ""
                        """.formatted(folder.resolve(name), name))
                .withFallback(ConfigFactory.load());
        ActorTestKit kit = ActorTestKit.create("gossip", config);
        ActorTestKit first =
                nodes.isEmpty() ? kit : nodes.firstEntry().getValue().kit();
        Cluster.get(kit.system())
                .manager()
                .tell(Join.create(Cluster.get(first.system()).selfMember().address()));
        Queue<String> heard = new ConcurrentLinkedQueue<>();
        List<SortedMap<String, ActorRef<Command>>> peers = new CopyOnWriteArrayList<>();
        ActorRef<Command> gossip = kit.spawn(Guard.before(Command.class, Behaviors.setup(context -> {
            PeerGroup<Command> group = new PeerGroup<>(name, context);
            Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
            return Behaviors.receiveMessage(command -> {
                switch (command) {
                    case Say(String from, String words) -> heard.add(from + ": " + words);
                    case PeersAre(SortedMap<String, ActorRef<Command>> now) -> {
                        group.are(now);
                        peers.add(now);
                    }
                    case Pass(String to, Say word) -> group.tell(to, word);
                }
                return Behaviors.same();
            });
        })));
        Node node = new Node(name, kit, gossip, heard, peers);
        nodes.put(name, node);
        return node;
    }
}
