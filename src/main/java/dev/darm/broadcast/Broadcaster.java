package dev.darm.broadcast;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import dev.darm.actor.Guard;
import dev.darm.actor.Peers;
import dev.darm.actor.Shell;
import dev.darm.broadcast.BroadcastCore.Said;
import dev.darm.codec.Hash;
import dev.darm.codec.Octets;
import dev.darm.codec.WireMessage;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The actor around {@link BroadcastCore}. The owners of kinds are actors of its node. */
public final class Broadcaster extends AbstractBehavior<Broadcaster.Command> {

    /** Under which the broadcasters of a cluster find each other. */
    public static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "broadcaster");

    public sealed interface Command {}

    /** Items of {@code kind} are for {@code owner}, which must answer each by {@link Judge}. */
    public record Own(ItemKind kind, ActorRef<Arrived> owner) implements Command {}

    /** Send an item to those of {@code to} that are in reach. One that is too large is logged and goes nowhere. */
    public record Spread(ItemKind kind, Octets bytes, SortedSet<String> to) implements Command {}

    /** The owner's verdict on an item that arrived. */
    public record Judge(Hash id, Acceptance verdict) implements Command {}

    public record GetCounts(ActorRef<BroadcastCounts> replyTo) implements Command {}

    /** A message of another node's broadcaster. */
    public record FromPeer(BroadcastMessage message) implements Command, WireMessage {
        @Override
        public String speaker() {
            return message.from();
        }
    }

    /** An item for its owner. */
    public record Arrived(Hash id, Octets bytes) {}

    /** The broadcasters that can be reached, by the names of their nodes; this one may be among them. */
    public record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record Tick() implements Command {}

    private final World world;
    private final TimerScheduler<Command> timers;
    private final Duration interval;
    private final BroadcastCore core;
    private final TreeMap<String, ActorRef<Arrived>> owners = new TreeMap<>();
    private final Shell<Command, Void, Void, Said> shell;

    /** The broadcaster of {@code node}, which finds the other nodes' by {@link #KEY}. */
    public static Behavior<Command> create(String node, BroadcastSettings settings) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context -> create(
                        node,
                        settings,
                        WorldExtension.of(context.getSystem()),
                        self -> Peers.watch(self, KEY, self.getSelf(), self.getSelf(), PeersAre::new))));
    }

    /** A broadcaster that is told its peers by {@code findPeers}, through {@link PeersAre}. */
    public static Behavior<Command> create(
            String node, BroadcastSettings settings, World world, Consumer<ActorContext<Command>> findPeers) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            findPeers.accept(context);
            return new Broadcaster(node, context, timers, world, settings);
        }));
    }

    private Broadcaster(
            String node,
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            World world,
            BroadcastSettings settings) {
        super(context);
        this.shell = new Shell<>(node, context, timers, none -> new Tick(), new Hands());
        this.world = world;
        this.timers = timers;
        this.interval = settings.interval();
        this.core = new BroadcastCore(node, settings);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Own(ItemKind kind, ActorRef<Arrived> owner) -> {
                core.accept(kind);
                owners.put(kind.name(), owner);
            }
            case Spread(ItemKind kind, Octets bytes, SortedSet<String> to) -> spread(kind, bytes, to);
            case Judge(Hash id, Acceptance verdict) -> shell.carryOut(core.judged(id, verdict, world.elapsed()));
            case GetCounts(ActorRef<BroadcastCounts> replyTo) -> replyTo.tell(core.counts());
            case FromPeer(BroadcastMessage message) -> shell.carryOut(core.hear(message, world.elapsed()));
            case PeersAre(SortedMap<String, ActorRef<Command>> reachable) -> {
                shell.peers().are(reachable);
                shell.carryOut(core.connected(shell.peers().names(), world.elapsed()));
            }
            case Tick() -> shell.carryOut(core.tick(world.elapsed()));
        }
        if (!timers.isTimerActive("tick") && core.wantsTick(world.elapsed()))
            timers.startSingleTimer("tick", new Tick(), interval);
        return this;
    }

    private void spread(ItemKind kind, Octets bytes, SortedSet<String> to) {
        try {
            shell.carryOut(core.spread(kind, bytes.toBytes(), to, world.elapsed()));
        } catch (IllegalArgumentException e) {
            getContext().getLog().error("an item of {} is not spread: {}", kind.name(), e.getMessage());
        }
    }

    private final class Hands implements Shell.Hands<Void, Void, Said> {

        @Override
        public void say(String node, Said said) {
            if (said instanceof Said.ToPeer(BroadcastMessage message))
                shell.peers().tell(node, new FromPeer(message));
            else throw new IllegalStateException("not for another broadcaster: " + said);
        }

        @Override
        public void publish(Said said) {
            if (!(said instanceof Said.Arrived(ItemKind kind, Hash id, Octets bytes)))
                throw new IllegalStateException("not for an owner: " + said);
            ActorRef<Arrived> owner = owners.get(kind.name());
            if (owner != null) owner.tell(new Arrived(id, bytes));
        }
    }
}
