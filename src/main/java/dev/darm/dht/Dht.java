package dev.darm.dht;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import dev.darm.actor.Guard;
import dev.darm.actor.PeerGroup;
import dev.darm.actor.Peers;
import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.world.EnergyUse;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The actor around {@link DhtCore}: it hosts all devices of its node, and owns their store. It blocks on the disk, so it runs on the
 * journal's dispatcher. It fails, with the reason, when the store cannot be opened or written; whoever spawns it watches or supervises it.
 */
public final class Dht extends AbstractBehavior<Dht.Command> {

    public static final int MOST_ENTRIES = 256;
    public static final int MOST_MATCHES = 256;

    private static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "dht");

    public sealed interface Command {}

    /** The devices of this node that are on now, named {@code node} or {@code node/17}. Others wait for the first of these, also an empty one. */
    public record DevicesAre(SortedSet<String> online) implements Command {
        public DevicesAre {
            online = Collections.unmodifiableSortedSet(new TreeSet<>(online));
        }
    }

    /** Stores up to 256 entries. Answered when each is durable on a write quorum, or after {@code darm.dht.put-timeout}. */
    public record Put(long request, List<DhtEntry> entries, ActorRef<Stored> replyTo) implements Command {
        public Put {
            entries = List.copyOf(entries);
        }
    }

    /** @param failure why not all entries have their quorum; some may be stored all the same, and the put can be repeated */
    public record Stored(long request, Optional<String> failure) {}

    /** Has each query answered once, within {@code darm.dht.find-timeout}. They share their messages to other nodes, and those that end within a tenth of a second share a reply. */
    public record Find(List<Query> queries, ActorRef<Findings> replyTo) implements Command {
        public Find {
            queries = List.copyOf(queries);
        }
    }

    /** The results of one query or more, in no particular order. */
    public record Findings(List<Found> each) {}

    /**
     * Asks for the {@code k} nearest entries, 1 to 256. Narrow entries leave half of the places to others.
     * A query with another {@code k}, or without 1 to 512 finite numbers, is refused: it finds nothing, and is not complete.
     */
    public record Query(long request, float[] vector, int k) {}

    /** The matches, nearest first; {@code complete} when a read quorum answered under every key. */
    public record Found(long request, List<Match> matches, boolean complete) {}

    /** An entry that was found, with its cosine; only a version that is {@code written} later replaces it. */
    public record Match(Hash id, double similarity, double fitness, boolean pinned, byte[] value, Instant written) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Match match
                    && id.equals(match.id)
                    && similarity == match.similarity
                    && fitness == match.fitness
                    && written.equals(match.written)
                    && pinned == match.pinned
                    && Arrays.equals(value, match.value);
        }

        @Override
        public int hashCode() {
            return id.hashCode();
        }
    }

    /** Lists up to {@code most} entries of this node's devices, on or off, in the order of their ids, each once. */
    public record Scan(long request, Optional<Hash> after, int most, ActorRef<Scanned> replyTo) implements Command {}

    public record Scanned(long request, List<DhtEntry> entries) {}

    public record GetStatistics(ActorRef<Statistics> replyTo) implements Command {}

    /**
     * The counts of one node since its table started.
     *
     * @param members devices that are on, of all nodes in reach
     * @param entries that this node holds, each once
     * @param calls requests to other nodes for these {@code finds}
     * @param hops round trips, one after the other, in which those calls were made
     * @param refused messages of another epoch or for another node's devices, and commands out of range
     * @param evicted copies that made room for others
     */
    public record Statistics(
            int members, long entries, long finds, long calls, long hops, long refused, long evicted) {}

    record FromPeer(String speaker, long epoch, DhtMessage message) implements Command, WireMessage {

        @Override
        public int count() {
            return message instanceof DhtMessage.Bundle bundle
                    ? Math.max(1, bundle.messages().size())
                    : 1;
        }
    }

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record MemberChanged(MemberEvent event) implements Command {}

    private record Opened(List<EntryRow> rows) implements Command {}

    private record Commit() implements Command {}

    private record Committed() implements Command {}

    private record StoreFailed(Throwable why) implements Command {}

    private record Tick() implements Command {}

    private final String node;
    private final KeySpace keys;
    private final DhtSettings settings;
    private final World world;
    private final TimerScheduler<Command> timers;
    private final PeerGroup<Command> peers;
    private final EntryStore store;

    /** The names of the cluster's members, by their addresses. */
    private final Map<akka.cluster.UniqueAddress, String> cluster = new HashMap<>();

    /** Commands that came before the store was open. */
    private final List<Command> early = new ArrayList<>();

    private @Nullable DhtCore opened;
    private long started;
    private long tickAt = Long.MAX_VALUE;
    private boolean commitAsked;

    /** The table on {@code node}; one at a time. Whatever its store holds of other epochs than that of {@code keys} is discarded. */
    public static Behavior<Command> create(String node, KeySpace keys, DhtSettings settings) {
        return Guard.before(
                Command.class,
                Behaviors.setup(
                        context -> Behaviors.withTimers(timers -> new Dht(context, timers, node, keys, settings))));
    }

    private Dht(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            String node,
            KeySpace keys,
            DhtSettings settings) {
        super(context);
        this.node = node;
        this.keys = keys;
        this.settings = settings;
        this.timers = timers;
        this.world = WorldExtension.of(context.getSystem());
        this.peers = new PeerGroup<>(node, context);
        this.store = settings.cassandra().isPresent()
                ? new CassandraEntries(context.getSystem(), settings.cassandra().get(), node, keys.epoch())
                : new EmbeddedEntries(world.disk(), keys.epoch(), EmbeddedEntries.LAYOUT.in(world));
        context.pipeToSelf(
                store.open(), (rows, failure) -> failure == null ? new Opened(rows) : new StoreFailed(failure));
    }

    static void checkK(int k) {
        if (k < 1 || k > MOST_MATCHES) throw new IllegalArgumentException("a find is for 1 to 256 matches, not " + k);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::onCommand)
                .onSignal(PostStop.class, signal -> close())
                .onSignal(PreRestart.class, signal -> close())
                .build();
    }

    private Behavior<Command> close() throws IOException {
        store.close();
        return this;
    }

    private Behavior<Command> onCommand(Command command) {
        if (opened != null) step(opened, command);
        else if (command instanceof StoreFailed(Throwable why)) throw failure("open", why);
        else if (command instanceof Opened(List<EntryRow> rows)) {
            started = world.nanoTime();
            opened = new DhtCore(
                    node,
                    keys,
                    settings,
                    rows,
                    world.random("dht").nextLong(),
                    () -> !world.affords(EnergyUse.BACKGROUND),
                    warning -> getContext().getLog().warn(warning));
            step(opened, command);
            early.forEach(this::onCommand);
            early.clear();
        } else early.add(command);
        return this;
    }

    private void step(DhtCore core, Command command) {
        long nanos = world.nanoTime() - started;
        core.at(world.now(), nanos);
        tell(core, command);
        core.settle((to, message) -> peers.tell(to, new FromPeer(node, keys.epoch(), message)));
        if (!commitAsked && core.wantsCommit()) {
            // through the mailbox, so that one sync serves all writes that wait in it
            commitAsked = true;
            getContext().getSelf().tell(new Commit());
        }
        if (core.nextTick() < tickAt) {
            tickAt = core.nextTick();
            timers.startSingleTimer(new Tick(), Duration.ofNanos(tickAt - nanos));
        }
    }

    private void tell(DhtCore core, Command command) {
        switch (command) {
            case FromPeer(String from, long epoch, DhtMessage message) -> core.heard(from, epoch, message);
            case Find(List<Query> queries, ActorRef<Findings> replyTo) ->
                core.find(queries, found -> replyTo.tell(new Findings(found)));
            case Put(long request, List<DhtEntry> entries, ActorRef<Stored> replyTo) ->
                core.put(entries, failure -> replyTo.tell(new Stored(request, failure)));
            case Scan(long request, Optional<Hash> after, int most, ActorRef<Scanned> replyTo) ->
                replyTo.tell(new Scanned(request, core.host().shelves.scan(after, most)));
            case GetStatistics(ActorRef<Statistics> replyTo) -> replyTo.tell(core.statistics());
            case DevicesAre(SortedSet<String> online) -> core.devicesAre(online);
            case PeersAre(SortedMap<String, ActorRef<Command>> now) -> {
                SortedSet<String> arrived = peers.are(now);
                core.inReach(peers.names(), arrived);
            }
            case MemberChanged(MemberEvent event) -> {
                note(event.member());
                core.clusterIs(new TreeSet<>(cluster.values()));
            }
            case Opened read -> lookForOthers(core);
            case Commit() -> {
                commitAsked = false;
                getContext()
                        .pipeToSelf(
                                store.write(core.beginCommit()),
                                (done, failure) -> failure == null ? new Committed() : new StoreFailed(failure));
            }
            case Committed() -> core.committed();
            case StoreFailed(Throwable why) -> throw failure("write", why);
            case Tick() -> {
                tickAt = Long.MAX_VALUE;
                core.tick();
            }
        }
    }

    private void lookForOthers(DhtCore core) {
        ActorContext<Command> context = getContext();
        Cluster members = Cluster.get(context.getSystem());
        members.state().getMembers().forEach(this::note);
        core.clusterIs(new TreeSet<>(cluster.values()));
        members.subscriptions()
                .tell(new Subscribe<>(
                        context.messageAdapter(MemberEvent.class, MemberChanged::new), MemberEvent.class));
        Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
    }

    /** A node that joins hears of the members one by one, perhaps of itself first; by the time that it is up, it has heard of all. */
    private void note(akka.cluster.Member member) {
        String name = Peers.nameOf(member);
        if (member.status().equals(MemberStatus.removed())) cluster.remove(member.uniqueAddress());
        else if (!name.equals(node) || !member.status().equals(MemberStatus.joining()))
            cluster.put(member.uniqueAddress(), name);
    }

    private IllegalStateException failure(String verb, Throwable why) {
        return new IllegalStateException(
                "cannot " + verb + " the store of the hash table on " + node + ": " + why.getMessage(), why);
    }
}
