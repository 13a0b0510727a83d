package dev.darm.gateway.port;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import dev.darm.actor.Guard;
import dev.darm.actor.PeerGroup;
import dev.darm.actor.Peers;
import dev.darm.codec.WireMessage;
import dev.darm.memory.library.Library;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.LongTermStatistics;
import dev.darm.metrics.Meter;
import dev.darm.model.RouterCore;
import dev.darm.world.EnergyUse;
import dev.darm.world.MachineLoad;
import dev.darm.world.Power;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps how the nodes of the fleet have done in the last day: looks at its own node once a minute, tells others as {@link VitalsCore} says, and
 * remembers what they tell. So any node can show all of them, and nobody has to reach every machine. What was before this node's start lies in its {@link VitalsLog}.
 */
public final class VitalsKeeper extends AbstractBehavior<VitalsKeeper.Command> {

    /** Not "vitals": under that name stand builds in which every node told all others, in messages of another form. */
    private static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "words of vitals");

    private static final Duration EVERY = Duration.ofMinutes(1);
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** Minutes of a day. */
    private static final int MOST_KEPT = 1_440;

    /** Chosen: some 7 MB for the moments of all nodes. Of more than twenty nodes they do not reach back a day. */
    private static final int MOST_OF_ALL = 30_000;

    private static final int LEAST_KEPT = 60;

    /** Chosen: so many looks are written at once, for a card wears with each write. */
    private static final int LOOKS_A_WRITE = 5;

    public sealed interface Command {}

    /** From another node: how it does, and what it passes on. Answered by {@link Heard}. */
    public record Tell(String from, List<VitalsWord> words, long round) implements Command, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    /** A node's answer to the {@link Tell} of that round. */
    public record Heard(String by, long round) implements Command, WireMessage {
        @Override
        public String speaker() {
            return by;
        }
    }

    /** All that was heard since this node's start, by node. */
    record Get(ActorRef<History> replyTo) implements Command {}

    /** See {@link VitalsLog.Read}. */
    record GetEarlier(ActorRef<Map<String, List<Moment>>> replyTo) implements Command {}

    /**
     * @param nodes the moments of each, the oldest first
     * @param power of each at its last moment
     */
    record History(SortedMap<String, List<Moment>> nodes, SortedMap<String, Power> power) {}

    /**
     * The state of a node, when this node heard of it. Of its electricity only the curves are kept, for a day of all the rest would fill
     * the memory of a small machine.
     */
    record Moment(
            Instant at,
            Vitals vitals,
            @Nullable Double watts,
            @Nullable Double charge,
            @Nullable Double sunWatts,
            @Nullable Double celsius) {}

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record Look() implements Command {}

    record Looked(@Nullable LongTermStatistics memory) implements Command {}

    private final String self;
    private final ActorRef<LongTermMemory.Command> longTerm;
    private final ActorRef<Library.Command> library;
    private final BiConsumer<String, RouterCore.Supply> supplies;
    private final World world;
    private final PeerGroup<Command> peers;
    private final VitalsCore core;
    private final TreeMap<String, ArrayDeque<Moment>> moments = new TreeMap<>();
    private final TreeMap<String, Power> power = new TreeMap<>();

    private final Instant started;
    private final List<VitalsLog.Line> unwritten = new ArrayList<>();
    private @Nullable ActorRef<VitalsLog.Command> log;

    /** The number of the last look, when the others were told of it, and how long each took to answer. */
    private long round;

    private long toldAt;
    private final TreeMap<String, Long> answers = new TreeMap<>();

    /** The keeper on the node of {@code speaker}. It tells {@code library} of other nodes whose battery is low, and {@code supplies} of each what feeds the language models there. */
    public static Behavior<Command> create(
            VitalsSpeaker speaker,
            ActorRef<LongTermMemory.Command> longTerm,
            ActorRef<Library.Command> library,
            BiConsumer<String, RouterCore.Supply> supplies) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context -> Behaviors.withTimers(
                        timers -> new VitalsKeeper(context, timers, speaker, longTerm, library, supplies))));
    }

    private VitalsKeeper(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            VitalsSpeaker speaker,
            ActorRef<LongTermMemory.Command> longTerm,
            ActorRef<Library.Command> library,
            BiConsumer<String, RouterCore.Supply> supplies) {
        super(context);
        this.self = speaker.name();
        this.longTerm = longTerm;
        this.library = library;
        this.supplies = supplies;
        this.world = WorldExtension.of(context.getSystem());
        this.started = world.now();
        this.peers = new PeerGroup<>(self, context);
        this.core = new VitalsCore(speaker);
        Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
        timers.startTimerWithFixedDelay(new Look(), Duration.ofSeconds(5), EVERY);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case PeersAre(SortedMap<String, ActorRef<Command>> now) -> {
                SortedSet<String> arrived = peers.are(now);
                TreeSet<String> nodes = new TreeSet<>(now.keySet());
                nodes.add(self);
                core.nodesAre(nodes);
                // the answer tells nothing of the way, for a node that has just come is busy
                tell(arrived, 0);
            }
            case Look() ->
                getContext()
                        .pipeToSelf(
                                AskPattern.<LongTermMemory.Command, LongTermStatistics>ask(
                                        longTerm,
                                        LongTermMemory.GetStatistics::new,
                                        PATIENCE,
                                        getContext().getSystem().scheduler()),
                                (found, failure) -> new Looked(found));
            case Looked(LongTermStatistics memory) -> {
                if (memory != null) note(core.say(world.now(), own(memory), ownPower(), world.elapsed()));
                answers.clear();
                toldAt = world.nanoTime();
                tell(peers.names(), ++round);
                if (round % LOOKS_A_WRITE == 0) {
                    log().tell(new VitalsLog.Append(List.copyOf(unwritten)));
                    unwritten.clear();
                }
            }
            case GetEarlier(ActorRef<Map<String, List<Moment>>> replyTo) -> log().tell(new VitalsLog.Read(replyTo));
            case Tell(String from, List<VitalsWord> words, long of) -> {
                for (VitalsWord word : words) {
                    if (!core.hear(from, word, world.elapsed())) continue;
                    note(word);
                    if (word.power().sparing()) library.tell(new Library.SparesPower(word.node()));
                    supplies.accept(
                            word.node(),
                            new RouterCore.Supply(
                                    word.power().supply().equals(Power.Supply.BATTERY.name()),
                                    !word.power().withoutModels()));
                }
                peers.tell(from, new Heard(self, of));
            }
            case Heard(String by, long of) -> {
                // round 0 are words out of turn, of which nobody knows how long their answer takes
                if (of == round && of > 0) answers.putIfAbsent(by, world.nanoTime() - toldAt);
            }
            case Get(ActorRef<History> replyTo) -> {
                TreeMap<String, List<Moment>> all = new TreeMap<>();
                moments.forEach((node, kept) -> all.put(node, new ArrayList<>(kept)));
                replyTo.tell(new History(all, new TreeMap<>(power)));
            }
        }
        return this;
    }

    private ActorRef<VitalsLog.Command> log() {
        if (log == null) log = getContext().spawn(VitalsLog.create(started), "log", DispatcherSelector.blocking());
        return log;
    }

    /** Tells those of {@code nodes} whose turn it is to hear from this one. */
    private void tell(SortedSet<String> nodes, long round) {
        core.words(world.elapsed()).forEach((node, words) -> {
            if (nodes.contains(node)) peers.tell(node, new Tell(self, words, round));
        });
    }

    private Vitals own(LongTermStatistics memory) {
        MachineLoad load = world.load();
        return new Vitals(
                world.version(),
                load.processor(),
                load.memoryBytes(),
                load.freeDiskBytes(),
                claims(memory),
                memory.applied(),
                uplinkMicros(),
                world.meters().value(Meter.ANSWER_TIME).orElse(0)
                        - world.meters().value(Meter.ABSTENTIONS).orElse(0));
    }

    private PowerFigures ownPower() {
        PowerFigures figures = PowerFigures.of(world.power());
        if (!world.affords(EnergyUse.LARGE_MODELS)) figures = figures.withoutModelsSince(world.now());
        return world.affords(EnergyUse.BACKGROUND) ? figures : figures.sparingSince(world.now());
    }

    private long uplinkMicros() {
        List<Long> times = answers.values().stream().sorted().toList();
        return times.isEmpty() ? 0 : times.get(times.size() / 2) / 1_000;
    }

    private static int claims(LongTermStatistics memory) {
        return memory.entries().entrySet().stream()
                .filter(entry -> entry.getKey().holds())
                .mapToInt(Map.Entry::getValue)
                .sum();
    }

    private void note(VitalsWord word) {
        ArrayDeque<Moment> kept = moments.computeIfAbsent(word.node(), none -> new ArrayDeque<>());
        Power told = word.power().power();
        power.put(word.node(), told);
        kept.addLast(new Moment(
                world.now(),
                word.vitals(),
                value(told.watts()),
                value(told.charge()),
                value(told.sunWatts()),
                value(told.celsius())));
        int most = Math.clamp(MOST_OF_ALL / moments.size(), LEAST_KEPT, MOST_KEPT);
        // of a large fleet each node writes down only itself
        if (most == MOST_KEPT || word.node().equals(self))
            unwritten.add(new VitalsLog.Line(word.node(), kept.getLast()));
        while (kept.size() > most) kept.removeFirst();
    }

    private static @Nullable Double value(Optional<Power.Gauge> gauge) {
        return gauge.map(Power.Gauge::value).orElse(null);
    }
}
