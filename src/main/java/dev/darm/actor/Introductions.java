package dev.darm.actor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.typed.Cluster;
import dev.darm.actor.Acquaintances.Greeting;
import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * The passes of one node: by them its actors know which node speaks, and show who they are. Each two nodes exchange passes
 * when they meet, once for all protocols, as {@link Acquaintances} says. Safe for use by any thread.
 *
 * <p>A system without a cluster has none: there every message is heard.
 */
public final class Introductions implements Extension {

    private static final Id ID = new Id();
    private static final ServiceKey<Event> KEY = ServiceKey.create(Event.class, "introductions");
    private static final Duration TICK = Duration.ofMillis(500);

    private sealed interface Event {}

    /**
     * The node {@code from} wants {@code pass} with whatever the hearer says to it.
     *
     * @param echo the pass that the hearer gave to it; {@link Hash#ZERO} when none came
     */
    public record Greet(String from, Hash pass, Hash echo) implements Event, WireMessage {}

    private record PeersAre(SortedMap<String, ActorRef<Event>> peers) implements Event {}

    private record Tick() implements Event {}

    private final String self;
    private final Hash ownPass;
    private final Acquaintances acquaintances;

    private final World world;
    private final MessageQuota quota;
    private long overQuota;

    private Introductions(String self, World world, MessageQuota quota) {
        this.self = self;
        this.world = world;
        this.quota = quota;
        this.ownPass = secret(world);
        this.acquaintances = new Acquaintances(() -> secret(world));
    }

    private static Hash secret(World world) {
        return Hash.ofBytes(world.secret(Hash.LENGTH));
    }

    /** Those of the node that {@code system} is; empty when it is in no cluster. */
    public static Optional<Introductions> of(ActorSystem<?> system) {
        return "cluster".equals(system.settings().config().getString("akka.actor.provider"))
                ? Optional.of(ID.apply(system))
                : Optional.empty();
    }

    /** {@code message} as this node's, for an actor of the node {@code to}; as it is while that node has given no pass. */
    synchronized Object signed(String to, WireMessage message) {
        Optional<Hash> pass = to.equals(self) ? Optional.of(ownPass) : acquaintances.pass(to);
        return pass.isPresent() ? new Letter(self, pass.get(), message) : message;
    }

    /** Whether a message in the name of {@code name} is to be heard; one that is not is counted. */
    synchronized boolean admits(String name, Optional<Hash> pass) {
        return name.equals(self) ? pass.equals(Optional.of(ownPass)) : acquaintances.admits(name, pass);
    }

    /** How many messages in the name of {@code name} were not heard. */
    synchronized long forged(String name) {
        return acquaintances.forged(name);
    }

    /** How many messages were not heard since the start, in whatever name. */
    public synchronized long forged() {
        return acquaintances.forged();
    }

    MessageQuota quota() {
        return quota;
    }

    long nanoTime() {
        return world.nanoTime();
    }

    synchronized void countOverQuota() {
        overQuota++;
    }

    /** How many messages the guards have dropped since the start for being beyond the {@link MessageQuota}. */
    public synchronized long overQuota() {
        return overQuota;
    }

    /** Whether {@code name} was met and has given no pass yet: what is said to it now may not be believed. */
    synchronized boolean isMeeting(String name) {
        return acquaintances.isMet(name) && acquaintances.pass(name).isEmpty();
    }

    /** Whether passes were exchanged with {@code name}, or are being exchanged. */
    synchronized boolean isMet(String name) {
        return name.equals(self) || acquaintances.isMet(name);
    }

    private synchronized Optional<Greeting> meet(String name, Object address) {
        return acquaintances.meet(name, address);
    }

    private synchronized Optional<Greeting> hear(Greet greet) {
        return acquaintances.hear(greet.from(), new Greeting(greet.pass(), greet.echo()));
    }

    private synchronized SortedMap<String, Greeting> tick(SortedMap<String, ?> inReach) {
        return acquaintances.tick(new TreeSet<>(inReach.keySet()));
    }

    /** Exchanges passes with the same actor of the other nodes. */
    private static final class Desk extends AbstractBehavior<Event> {

        private final Introductions node;
        private final TimerScheduler<Event> timers;
        private SortedMap<String, ActorRef<Event>> peers = Collections.emptySortedMap();

        Desk(ActorContext<Event> context, TimerScheduler<Event> timers, Introductions node) {
            super(context);
            this.node = node;
            this.timers = timers;
            Peers.watchStrangers(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
        }

        @Override
        public Receive<Event> createReceive() {
            return newReceiveBuilder().onMessage(Event.class, this::on).build();
        }

        private Behavior<Event> on(Event event) {
            switch (event) {
                case PeersAre(SortedMap<String, ActorRef<Event>> now) -> {
                    peers = now;
                    now.forEach((name, desk) -> {
                        if (!name.equals(node.self)) node.meet(name, desk).ifPresent(greeting -> greet(name, greeting));
                    });
                }
                case Greet greet -> node.hear(greet).ifPresent(reply -> greet(greet.from(), reply));
                case Tick() -> node.tick(peers).forEach(this::greet);
            }
            // nothing is left to say once all have given their passes; whoever speaks then starts the clock again
            boolean waits = peers.keySet().stream().anyMatch(node::isMeeting);
            if ((waits || event instanceof Greet) && !timers.isTimerActive("tick"))
                timers.startSingleTimer("tick", new Tick(), TICK);
            return this;
        }

        private void greet(String name, Greeting greeting) {
            ActorRef<Event> desk = peers.get(name);
            if (desk != null) desk.tell(new Greet(node.self, greeting.pass(), greeting.echo()));
        }
    }

    private static final class Id extends ExtensionId<Introductions> {

        @Override
        public Introductions createExtension(ActorSystem<?> system) {
            Introductions node = new Introductions(
                    Peers.nameOf(Cluster.get(system).selfMember()),
                    WorldExtension.of(system),
                    MessageQuota.of(system.settings().config().getConfig("darm")));
            Behavior<Event> desk =
                    Behaviors.setup(context -> Behaviors.withTimers(timers -> new Desk(context, timers, node)));
            system.systemActorOf(desk, "introductions", Props.empty());
            return node;
        }
    }
}
