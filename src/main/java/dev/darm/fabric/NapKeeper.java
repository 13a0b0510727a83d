package dev.darm.fabric;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import dev.darm.actor.Guard;
import dev.darm.actor.PeerGroup;
import dev.darm.actor.Peers;
import dev.darm.codec.WireMessage;
import dev.darm.fabric.wake.WakeAddress;
import dev.darm.fabric.wake.Waking;
import dev.darm.world.EnergyUse;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Puts its node to sleep when the battery is low, when it has nothing to do, or when somebody asks for it, after enough others have said
 * that they stay, see {@link NapVote}. A node that sleeps has left the cluster in order: it does not seem to have crashed.
 *
 * <p>Before it goes it tells the others, and the first head in reach wakes machines again, see {@link Sleepers}.
 */
public final class NapKeeper extends AbstractBehavior<NapKeeper.Command> {

    private static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "naps");
    private static final Duration EVERY = Duration.ofSeconds(10);

    /** A wish to sleep that nobody repeats is forgotten after so long, lest the node go when nobody expects it any more. */
    private static final Duration WISHED = Duration.ofMinutes(2);

    /** The node and the machines around it, as far as the keeper acts on them. */
    public interface Hands {

        /** Has the node leave the cluster and stop. */
        void leave(Rest rest);

        /** Sends the signal that wakes the machine of {@code node}. It may block for some seconds. */
        void wake(String node) throws IOException;

        CompletionStage<Work> work();

        /**
         * These nodes sleep now, each until then, and no others.
         *
         * @param givenUp those of them that did not wake, each with the reason
         */
        void asleep(SortedMap<String, Instant> now, SortedMap<String, String> givenUp);
    }

    /**
     * The work that waits, in documents and claims.
     *
     * @param own on this node, with its runs and trainings
     * @param all on all nodes in reach
     * @param done a number that grows with whatever this node does for others
     */
    public record Work(int own, int all, long done) {

        /** Of a node that does not say, and so must not be taken for idle. */
        private static final Work UNKNOWN = new Work(1, 0, 0);
    }

    public sealed interface Command {}

    /** The votes of the heads, by name. */
    public record HeadsAre(SortedMap<String, Long> votes) implements Command {}

    /**
     * Somebody wants the node to leave its fleet. For a nap this is to be said again until it has gone.
     *
     * @param nap for how long; empty when it stays away until it is started, and finishes before what it has begun
     */
    public record Leave(Optional<Duration> nap, ActorRef<Answer> replyTo) implements Command {}

    /**
     * The answer to a wish to leave.
     *
     * @param granted whether the node goes, now or soon
     * @param leaves whether it is on its way
     * @param words why it stays, or waits
     */
    public record Answer(boolean granted, boolean leaves, String words) {}

    /**
     * Asks to sleep.
     *
     * @param number of the question
     */
    public record AskToSleep(String from, long number) implements Command, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    /** The answer to the question {@code number} of a node that stays awake, so that the other may sleep. */
    public record Consent(String from, long number) implements Command, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    /**
     * The machine of {@code node} is switched off.
     *
     * @param seconds that it still sleeps, 0 to a week: a member that says more must not upset the others
     * @param forWork whether it is woken when much work waits
     * @param signals that were sent to wake it, 0 to {@link Waking#MOST}
     */
    public record Sleeps(String from, String node, long seconds, boolean forWork, int signals)
            implements Command, WireMessage {

        private static final long LONGEST = Duration.ofDays(7).toSeconds();

        public Sleeps {
            if (seconds < 0 || seconds > LONGEST)
                throw new IllegalArgumentException(
                        "%s sleeps for %d s; expected 0 to %d".formatted(node, seconds, LONGEST));
            if (signals < 0 || signals > Waking.MOST)
                throw new IllegalArgumentException(
                        "%s was sent %d signals; expected 0 to %d".formatted(node, signals, Waking.MOST));
        }

        @Override
        public String speaker() {
            return from;
        }
    }

    /**
     * {@code node} sleeps, and its machine is on: nobody need wake it.
     *
     * @param seconds that it still sleeps, 0 to a week
     */
    public record Dozes(String from, String node, long seconds) implements Command, WireMessage {

        public Dozes {
            if (seconds < 0 || seconds > Sleeps.LONGEST)
                throw new IllegalArgumentException(
                        "%s sleeps for %d s; expected 0 to %d".formatted(node, seconds, Sleeps.LONGEST));
        }

        @Override
        public String speaker() {
            return from;
        }
    }

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record Look() implements Command {}

    private record Counted(Work work) implements Command {}

    /** @param trouble empty when the signal was sent */
    private record Signalled(String node, String trouble) implements Command {}

    private record Wish(Optional<Duration> nap, long at) {}

    private final String self;
    private final Set<String> nodes;
    private final FabricSettings settings;
    private final Hands hands;
    private final TimerScheduler<Command> timers;
    private final Executor dispatcher;
    private final World world;
    private final PeerGroup<Command> peers;
    private final Sleepers sleepers;
    private final KeptSleepers kept;
    private final long startedAt;
    private final NapVote vote;
    private NapRules rules;
    private boolean going;
    private @Nullable Wish wish;
    private Work work = Work.UNKNOWN;

    /** When this node last had something to do, and when it was last not the one that wakes others. */
    private long busyAt;

    private long othersWokeAt;

    /**
     * @param nodes of the deployment
     * @param wake the addresses that wake their machines, of those that have one
     * @param settings whether this node sleeps by itself; one that does not still lets others go, and wakes them
     */
    public static Behavior<Command> create(
            String self, Set<String> nodes, SortedMap<String, WakeAddress> wake, FabricSettings settings, Hands hands) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context -> Behaviors.withTimers(
                        timers -> new NapKeeper(context, timers, self, nodes, wake, settings, hands))));
    }

    private NapKeeper(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            String self,
            Set<String> nodes,
            SortedMap<String, WakeAddress> wake,
            FabricSettings settings,
            Hands hands) {
        super(context);
        this.self = self;
        this.nodes = nodes;
        this.settings = settings;
        this.hands = hands;
        this.timers = timers;
        this.dispatcher = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
        this.world = WorldExtension.of(context.getSystem());
        this.peers = new PeerGroup<>(self, context);
        this.sleepers = new Sleepers(wake, settings.wakeAt());
        this.startedAt = world.nanoTime();
        this.vote = new NapVote(startedAt);
        this.busyAt = startedAt;
        this.othersWokeAt = startedAt;
        this.rules = new NapRules(nodes, new TreeMap<>());
        Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
        this.kept = new KeptSleepers(world.disk(), dispatcher);
        for (KeptSleepers.Nap nap : kept.read()) {
            Duration left = Duration.between(world.now(), nap.end());
            // of a machine that is a week late, this node has missed the news
            if (mayBelieve(self, nap.node()) && left.abs().toSeconds() <= Sleeps.LONGEST)
                sleepers.recall(nap.node(), left, nap.forWork(), startedAt);
        }
        if (settings.sleeps() || settings.sleepsIdle() || !sleepers.isEmpty()) keepLooking();
    }

    /** From the first reason on; most fleets never have one. */
    private void keepLooking() {
        if (!timers.isTimerActive(Look.class)) timers.startTimerWithFixedDelay(Look.class, new Look(), EVERY);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case PeersAre(SortedMap<String, ActorRef<Command>> now) -> {
                SortedSet<String> arrived = peers.are(now);
                sleepers.came(arrived);
                // who comes may have to wake them one day, and must not call them missing
                for (Command known : sleepers.known(self, world.nanoTime()))
                    for (String one : arrived) peers.tell(one, known);
                tellAsleep();
            }
            case HeadsAre(SortedMap<String, Long> votes) -> rules = new NapRules(nodes, votes);
            case Leave(Optional<Duration> nap, ActorRef<Answer> replyTo) -> replyTo.tell(onWish(nap));
            case Look() ->
                getContext().pipeToSelf(hands.work(), (now, failure) -> new Counted(now == null ? Work.UNKNOWN : now));
            case Counted(Work now) -> onCounted(now);
            case AskToSleep(String from, long number) -> {
                if (!going && vote.consents(number, world.nanoTime())) peers.tell(from, new Consent(self, number));
            }
            case Consent(String from, long number) -> {
                Set<String> stay = vote.consented(from, number);
                Optional<Rest> rest = rest();
                if (!going && rest.isPresent() && rules.maySleep(self, stay)) go(rest.get(), stay);
            }
            case Sleeps(String from, String node, long seconds, boolean forWork, int signals) -> {
                if (!mayBelieve(from, node)) return this;
                Duration left = Duration.ofSeconds(seconds);
                if (node.equals(from)) sleepers.sleeps(node, left, forWork, world.nanoTime());
                else sleepers.heard(node, left, forWork, signals, world.nanoTime());
                tellAsleep();
                keepLooking();
            }
            case Dozes(String from, String node, long seconds) -> {
                if (!mayBelieve(from, node)) return this;
                sleepers.dozes(from, node, Duration.ofSeconds(seconds), world.nanoTime());
                tellAsleep();
            }
            case Signalled(String node, String trouble) -> {
                sleepers.sent(node, trouble, world.nanoTime());
                if (!trouble.isEmpty()) getContext().getLog().warn("{} cannot be woken: {}", node, trouble);
            }
        }
        return this;
    }

    /** Of who is in reach only its own word on its sleep counts; before it has heard of any, this node knows itself. */
    private boolean mayBelieve(String from, String node) {
        boolean known = nodes.contains(node) && !node.equals(self);
        return known && (node.equals(from) || !peers.has(node));
    }

    private void tellAsleep() {
        Instant now = world.now();
        long nanos = world.nanoTime();
        TreeMap<String, Instant> asleep = new TreeMap<>();
        sleepers.ends().forEach((node, end) -> asleep.put(node, now.plusNanos(end - nanos)));
        hands.asleep(asleep, sleepers.givenUp());
        kept.keep(sleepers.toKeep(now, nanos));
    }

    private Answer onWish(Optional<Duration> nap) {
        if (going) return new Answer(true, true, self + " leaves");
        if (!mayGo()) {
            wish = null;
            return new Answer(false, false, rules.refusal(self, peers.names()));
        }
        wish = new Wish(nap, world.nanoTime());
        keepLooking();
        getContext().getSelf().tell(new Look());
        return new Answer(
                true,
                false,
                nap.isEmpty() && work.own() > 0 && !work.equals(Work.UNKNOWN)
                        ? "finishes what it has begun: %d documents, claims and jobs".formatted(work.own())
                        : "waits until enough others have said that they stay; nodes go one after the other, a minute apart");
    }

    private void onCounted(Work now) {
        if (now.own() > 0 || now.all() > settings.wakeAt() || now.done() != work.done()) busyAt = world.nanoTime();
        work = now;
        if (!going && rest().isPresent() && mayGo() && vote.mayAsk(world.nanoTime())) {
            long number = world.random("naps").nextLong();
            vote.ask(number, world.nanoTime());
            peers.tellOthers(new AskToSleep(self, number));
        }
        wakeOthers();
    }

    private void go(Rest rest, Set<String> stay) {
        going = true;
        getContext().getLog().info("{}: {} leaves, and {} stay", rest.why(), self, String.join(", ", stay));
        rest.nap()
                .map(Duration::toSeconds)
                .ifPresent(seconds -> peers.tellOthers(
                        settings.switchesOff()
                                ? new Sleeps(self, self, seconds, rest.forWork(), 0)
                                : new Dozes(self, self, seconds)));
        hands.leave(rest);
    }

    /** The rest that the node is to take now, if any. */
    private Optional<Rest> rest() {
        long now = world.nanoTime();
        Wish wished = wish;
        if (wished != null) {
            boolean stands = wished.nap().isEmpty() ? work.own() == 0 : now - wished.at() < WISHED.toNanos();
            if (stands) return Optional.of(new Rest(wished.nap(), false, "somebody asked for it"));
        }
        if (now - startedAt < settings.awakeLeast().toNanos()) return Optional.empty();
        boolean head = rules.heads().containsKey(self);
        // heads go last, also where only their own step is on
        boolean affords = world.affords(EnergyUse.HEADS) && (head || world.affords(EnergyUse.EDGE_NODES));
        if (settings.sleeps() && !affords) {
            // who is to stay away goes earlier now, and does not come back after a nap
            boolean staysAway = wished != null && wished.nap().isEmpty();
            return Optional.of(
                    new Rest(staysAway ? Optional.empty() : Optional.of(settings.nap()), false, "the battery is low"));
        }
        boolean idle = settings.sleepsIdle()
                && !head
                && sleepers.canWake(self)
                && now - busyAt >= settings.idle().toNanos();
        return idle
                ? Optional.of(new Rest(Optional.of(settings.nap()), true, "there is nothing to do"))
                : Optional.empty();
    }

    private void wakeOthers() {
        long now = world.nanoTime();
        Optional<String> first =
                peers.names().stream().filter(rules.heads()::containsKey).findFirst();
        if (!first.equals(Optional.of(self))) {
            othersWokeAt = now;
            return;
        }
        int lost = sleepers.givenUp().size();
        List<String> due = sleepers.due(
                work.all(),
                now,
                othersWokeAt,
                (node, why) -> getContext().getLog().warn("{} {}", node, why));
        if (sleepers.givenUp().size() != lost) tellAsleep();
        for (String node : due) {
            getContext().getLog().info("{} is woken; {} documents and claims wait", node, work.all());
            // before it is sent: whoever takes over must know of it
            peers.tellOthers(sleepers.told(self, node, now));
            ActorRef<Command> keeper = getContext().getSelf();
            dispatcher.execute(() -> keeper.tell(new Signalled(node, signal(node))));
        }
    }

    /** Sends the signal; what went wrong, if anything. */
    private String signal(String node) {
        try {
            hands.wake(node);
            return "";
        } catch (IOException | RuntimeException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Whether the others in reach would be enough; whether they stay is for them to say. */
    private boolean mayGo() {
        return peers.has(self) && rules.maySleep(self, peers.names());
    }
}
