package dev.darm.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import com.typesafe.config.Config;
import dev.darm.actor.Guard;
import dev.darm.actor.PeerGroup;
import dev.darm.actor.Peers;
import dev.darm.codec.WireMessage;
import dev.darm.world.Clocks;
import dev.darm.world.Clocks.Reading;
import dev.darm.world.Deadline;
import dev.darm.world.SteadyClock;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps this node's {@link SteadyClock} with those of the others: asks them what they read, when they come into reach, when
 * this machine's clock jumped, and once a minute, and sets it to what {@link Clocks} make of the answers.
 */
public final class ClockWatch extends AbstractBehavior<ClockWatch.Command> {

    private static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "clock");

    public sealed interface Command {}

    /** Asks another node for the readings of its clocks; {@code ticket} comes back with the answer. */
    public record Ask(long ticket, ActorRef<Reads> replyTo) implements Command, WireMessage {}

    /** As {@link Ask}, but only a node answers whose time is confirmed and is that of its machine. It is asked only where clocks differ. */
    public record AskConfirmed(long ticket, ActorRef<Reads> replyTo) implements Command, WireMessage {}

    /** The readings of two clocks of {@code node}, in milliseconds since 1970: the machine's, and the one that the node goes by. */
    public record Reads(long ticket, String node, long machineMillis, long steadyMillis) implements WireMessage {}

    private record Asked(String node, boolean ifConfirmed) {}

    private record Heard(Reads reads) implements Command {}

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record Tick() implements Command {}

    private record Alone() implements Command {}

    private record RoundOver(long round) implements Command {}

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration ROUND = Duration.ofSeconds(2);
    private static final Duration EVERY = Duration.ofMinutes(1);
    private static final Duration AFTER_A_JUMP = Duration.ofSeconds(10);

    /** A node whom nobody has told the time after so long, or after the time that it has to join, may stand alone, and goes by its own. */
    private static final Duration ALONE_AFTER = Duration.ofMinutes(1);

    private static final String TO_JOIN = "akka.cluster.shutdown-after-unsuccessful-join-seed-nodes";

    /** So many readings end the doubt of a start, or those of a majority: two machines that lost their power together are wrong alike. */
    private static final int WITNESSES = 3;

    private final TimerScheduler<Command> timers;
    private final String node;
    private final int witnesses;
    private final Runnable eachSecond;
    private final World world;
    private final SteadyClock clock;
    private final Clocks clocks;
    private final ActorRef<Reads> heard;
    private final SortedMap<String, Reading> readings = new TreeMap<>();
    private final PeerGroup<Command> peers;

    /** Who was asked in this round, by a number that only the asked node is told: nobody answers in another's name. */
    private final Map<Long, Asked> asked = new HashMap<>();

    private Deadline next = Deadline.PASSED;
    private long round;
    private boolean jumped;

    /** Whether this round asks for confirmations too. */
    private boolean thorough;

    /**
     * @param nodes how many the deployment has
     * @param eachSecond runs at each tick, so that no second timer wakes the machine; it must not block
     */
    public static Behavior<Command> create(String node, int nodes, Runnable eachSecond) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context ->
                        Behaviors.withTimers(timers -> new ClockWatch(context, timers, node, nodes, eachSecond))));
    }

    private ClockWatch(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            String node,
            int nodes,
            Runnable eachSecond) {
        super(context);
        this.witnesses = Math.min(WITNESSES, nodes / 2 + 1);
        this.timers = timers;
        this.node = node;
        this.eachSecond = eachSecond;
        this.peers = new PeerGroup<>(node, context);
        this.world = WorldExtension.of(context.getSystem());
        this.clock = world.clock();
        this.clocks = new Clocks(nodes, clock.hasRunSinceItsPast());
        this.heard = context.messageAdapter(Reads.class, Heard::new);
        Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
        timers.startTimerWithFixedDelay(new Tick(), TICK);
        timers.startSingleTimer(
                new Alone(), aloneAfter(context.getSystem().settings().config()));
    }

    private static Duration aloneAfter(Config all) {
        return all.getString(TO_JOIN).equals("off")
                ? ALONE_AFTER
                : Collections.max(List.of(ALONE_AFTER, all.getDuration(TO_JOIN)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Ask(long ticket, ActorRef<Reads> replyTo) -> replyTo.tell(reads(ticket));
            case AskConfirmed(long ticket, ActorRef<Reads> replyTo) -> {
                if (clocks.isConfirmed() && !clock.isFarFromItsMachine()) replyTo.tell(reads(ticket));
            }
            case Heard(Reads reads) -> {
                Asked from = asked.remove(reads.ticket());
                if (from != null && from.ifConfirmed()) readings.put(from.node(), offsets(reads, true));
                else if (from != null) readings.putIfAbsent(from.node(), offsets(reads, false));
                // documents wait for it
                if (from != null && asked.isEmpty() && clock.isInDoubt() && readings.size() + 1 >= witnesses) {
                    round++;
                    conclude();
                }
            }
            case PeersAre(SortedMap<String, ActorRef<Command>> now) -> {
                if (!peers.are(now).isEmpty()) next = Deadline.PASSED;
                if (clock.isInDoubt() && next.isOver(world.elapsed())) ask(false);
            }
            case Alone() -> clock.doubt(false);
            case Tick() -> onTick();
            case RoundOver(long over) -> {
                if (over == round) conclude();
            }
        }
        return this;
    }

    private void onTick() {
        eachSecond.run();
        boolean now = clock.hasJumped();
        if (now && !jumped) {
            getContext()
                    .getLog()
                    .warn(
                            "this machine's clock was set to {}; the node goes on from {} until the nodes agree",
                            clock.machine(),
                            clock.now());
            next = Deadline.PASSED;
        }
        jumped = now;
        if (next.isOver(world.elapsed())) ask(false);
    }

    private Reads reads(long ticket) {
        return new Reads(
                ticket, node, clock.machine().toEpochMilli(), clock.now().toEpochMilli());
    }

    private void ask(boolean forConfirmations) {
        round++;
        thorough = forConfirmations;
        next = Deadline.after(world.elapsed(), jumped || clock.isInDoubt() ? AFTER_A_JUMP : EVERY);
        readings.clear();
        asked.clear();
        for (String peer : peers.names()) {
            if (peer.equals(node)) continue;
            peers.tell(peer, new Ask(ticket(new Asked(peer, false)), heard));
            if (thorough) peers.tell(peer, new AskConfirmed(ticket(new Asked(peer, true)), heard));
        }
        timers.startSingleTimer(new RoundOver(round), ROUND);
    }

    private long ticket(Asked of) {
        long ticket = ByteBuffer.wrap(world.secret(Long.BYTES)).getLong();
        asked.put(ticket, of);
        return ticket;
    }

    /** An answer is as old as its way back, which is less than a {@link #ROUND}: near enough. */
    private Reading offsets(Reads reads, boolean confirmed) {
        long now = clock.now().toEpochMilli();
        return new Reading(
                Duration.ofMillis(reads.machineMillis() - now),
                Duration.ofMillis(reads.steadyMillis() - now),
                confirmed);
    }

    private void conclude() {
        // a later answer would be too old
        asked.clear();
        Instant now = clock.now();
        readings.put(node, new Reading(Duration.between(now, clock.machine()), Duration.ZERO));
        if (!thorough && clocks.needsConfirmations(readings.values())) {
            ask(true);
            return;
        }
        Optional<Duration> offset = clocks.judge(readings.values(), now, clock.past(), world.elapsed());
        clock.bePatient(clocks.isPatient());
        if (offset.isEmpty() && !clock.isDisputed())
            getContext()
                    .getLog()
                    .warn(
                            "the clocks of {} tell different times, and none has a majority; this node goes by {}: set them right",
                            readings.keySet(),
                            now);
        clock.dispute(offset.isEmpty());
        if (offset.isEmpty()) return;
        boolean differs = offset.get().abs().compareTo(SteadyClock.JUMP) > 0;
        if (differs)
            getContext()
                    .getLog()
                    .warn(
                            "this node went by {}; it goes by {} now, after it compared the clocks of {}. This machine's clock reads {}",
                            now,
                            now.plus(offset.get()),
                            readings.keySet(),
                            clock.machine());
        if (differs || readings.size() > 1) clock.set(differs ? offset.get() : Duration.ZERO);
        // nobody has set the machine's clock, though it differs now
        if (differs) jumped = clock.hasJumped();
        if (readings.size() >= witnesses && clock.now().isAfter(Clocks.EARLIEST)) clock.doubt(false);
    }
}
