package dev.darm.memory.shortterm;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.SnapshotAdapter;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.RetentionCriteria;
import dev.darm.actor.Shell;
import dev.darm.codec.Hash;
import dev.darm.journal.Keeping;
import dev.darm.journal.PersistentActor;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.FedNames;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.world.Effect;
import dev.darm.world.Unlikely;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * One shard of this node's short-term memory: the persistent actor around {@link StmCore}. Local to its node; {@link
 * StmShards} says which shard has a claim.
 */
public final class StmShard extends PersistentActor<StmShard.Command, StmEvent, StmCore> {

    public sealed interface Command {}

    /** Take claims in (Algorithm 11); the reply comes when the outcomes are durable. */
    public record Remember(List<StmCandidate> candidates, ActorRef<StmReply.Remembered> replyTo) implements Command {}

    /** Which entries may be nominated (Algorithm 12), at most {@code max}, at least {@code minAge} old, and none of {@code without}. */
    public record Nominable(int max, Duration minAge, Set<Hash> without, ActorRef<Entries> replyTo)
            implements Command {}

    /** Asks for one reply as soon as an entry waits to be nominated, however young it is. The latest asker takes the place of the one before. */
    public record WhenWaiting(ActorRef<Waiting> replyTo) implements Command {}

    public record Waiting() {}

    /** These entries are nominated. */
    public record MarkVoting(List<Hash> claimIds) implements Command {}

    /** Long-term memory has these claims from these documents, by their URIs. */
    public record MarkPromoted(SortedMap<Hash, Set<String>> documents) implements Command {}

    /** The heads rejected these; they rest, and come back a few times. */
    public record MarkRejected(List<Hash> claimIds) implements Command {}

    /** The ballots on these came to nothing; they may be nominated again. */
    public record MarkPending(List<Hash> claimIds) implements Command {}

    /** These entries were of use, or failed to be. */
    public record Reinforce(List<Hash> claimIds, StmRequest.Signal signal) implements Command {}

    /** The document no longer says these claims. */
    public record Withdraw(List<Hash> claimIds, String uri) implements Command {}

    /** See {@link StmRequest.Restate}. */
    public record Restate(SortedMap<Hash, Set<String>> headings, String uri) implements Command {}

    /** A quorum agreed to forget these claims. */
    public record Erase(List<Hash> claimIds) implements Command {}

    /** At most {@code max} entries nearest to {@code vector}. */
    public record Search(Embedding vector, int max, ActorRef<Matches> replyTo) implements Command {}

    /** At most {@code max} entries whose vector the encoder {@code encoder} did not make. */
    public record Outdated(String encoder, int max, ActorRef<Entries> replyTo) implements Command {}

    /** These claims have these vectors now. */
    public record Reembed(SortedMap<Hash, Embedding> vectors) implements Command {}

    public record Find(Hash claimId, ActorRef<Found> replyTo) implements Command {}

    /** Every entry of this shard. */
    public record ListEntries(ActorRef<Entries> replyTo) implements Command {}

    /** The claims that left this shard without reaching long-term memory. */
    public record ListLapsed(ActorRef<Lapsed> replyTo) implements Command {}

    /** @param full whether the archive has no more room, so that the oldest give way */
    public record Lapsed(List<StmLapsed> claims, boolean full) {}

    public record CountEntries(ActorRef<StmCounts> replyTo) implements Command {}

    /** How many claims of these documents wait for the heads. */
    public record CountWaiting(FedNames fed, ActorRef<Integer> replyTo) implements Command {}

    /** How many entries this shard holds, which takes the same time however many they are. */
    public record CountHeld(ActorRef<Integer> replyTo) implements Command {}

    /** Asks what {@link StmCore#hasRoomFor} says. */
    public record HasRoom(int claims, ActorRef<Boolean> replyTo) implements Command {}

    /** Whether this node can reach a quorum of heads; until told, it cannot, and lifetimes stand still. */
    public record QuorumReachable(boolean reachable) implements Command {}

    private record Tick() implements Command {}

    public record Entries(List<StmEntry> entries) {}

    public record Matches(List<StmCore.Match> matches) {}

    public record Found(Optional<StmEntry> entry) {}

    private final ActorContext<Command> context;
    private final Shell<Command, StmEvent, StmRequest, StmReply> shell;
    private final MemorySettings settings;
    private final World world;
    private boolean quorumReachable;
    private Optional<ActorRef<Waiting>> sleeper = Optional.empty();

    private StmShard(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            String node,
            int number,
            MemorySettings settings) {
        super(Command.class, PersistenceId.ofUniqueId("stm|" + node + "|" + number));
        this.context = context;
        this.shell = new Shell<>(node, context, timers, none -> new Tick(), new Hands());
        this.settings = settings;
        this.world = WorldExtension.of(context.getSystem());
    }

    /** Shard {@code number} (from 0) of the node {@code node}. */
    public static Behavior<Command> create(String node, int number, MemorySettings settings) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Tick(), settings.shortTerm().tick());
            return new StmShard(context, timers, node, number, settings).inTurn();
        }));
    }

    @Override
    protected Keeping keeping() {
        return settings.shortTerm().store();
    }

    @Override
    public StmCore emptyState() {
        return new StmCore(settings);
    }

    @Override
    public EventHandler<StmCore, StmEvent> eventHandler() {
        return (core, event) -> {
            core.apply(event);
            return core;
        };
    }

    @Override
    protected akka.persistence.typed.javadsl.Effect<StmEvent, StmCore> on(StmCore core, Command command) {
        return switch (command) {
            case Remember(List<StmCandidate> candidates, ActorRef<StmReply.Remembered> replyTo) ->
                change(
                        core,
                        new StmRequest.Remember(
                                candidates, shell.ticket(reply -> replyTo.tell((StmReply.Remembered) reply))));
            case MarkVoting(List<Hash> ids) -> change(core, new StmRequest.Mark(ids, StmEntry.State.VOTING));
            case MarkPromoted(SortedMap<Hash, Set<String>> documents) ->
                change(core, new StmRequest.Promote(documents));
            case MarkRejected(List<Hash> ids) -> change(core, new StmRequest.Mark(ids, StmEntry.State.REJECTED));
            case MarkPending(List<Hash> ids) -> change(core, new StmRequest.Mark(ids, StmEntry.State.PENDING));
            case Reinforce(List<Hash> ids, StmRequest.Signal signal) ->
                // what waits for the heads does not fade while they cannot be reached
                signal == StmRequest.Signal.REPLAY_FAILED && !quorumReachable
                        ? Effect().none()
                        : change(core, new StmRequest.Reinforce(ids, signal));
            case Restate(SortedMap<Hash, Set<String>> headings, String uri) ->
                change(core, new StmRequest.Restate(headings, uri));
            case Withdraw(List<Hash> ids, String uri) -> change(core, new StmRequest.Withdraw(ids, uri));
            case Erase(List<Hash> ids) -> change(core, new StmRequest.Erase(ids));
            case Tick() -> change(core, new StmRequest.Tick(quorumReachable));
            case QuorumReachable(boolean reachable) -> {
                quorumReachable = reachable;
                yield Effect().none();
            }
            case Nominable(int max, Duration minAge, Set<Hash> without, ActorRef<Entries> replyTo) ->
                Effect().reply(replyTo, new Entries(core.nominable(max, minAge, without, world.now())));
            case WhenWaiting(ActorRef<Waiting> replyTo) -> {
                sleeper = Optional.of(replyTo);
                wake(core);
                yield Effect().none();
            }
            case Search(Embedding vector, int max, ActorRef<Matches> replyTo) ->
                Effect().reply(replyTo, new Matches(core.search(vector, max)));
            case Outdated(String encoder, int max, ActorRef<Entries> replyTo) ->
                Effect().reply(replyTo, new Entries(core.outdated(encoder, max)));
            case Reembed(SortedMap<Hash, Embedding> vectors) -> change(core, new StmRequest.Reembed(vectors));
            case Find(Hash id, ActorRef<Found> replyTo) -> Effect().reply(replyTo, new Found(core.find(id)));
            case ListEntries(ActorRef<Entries> replyTo) ->
                Effect().reply(replyTo, new Entries(List.copyOf(core.entries())));
            case ListLapsed(ActorRef<Lapsed> replyTo) -> {
                List<StmLapsed> lapsed = core.lapsed();
                yield Effect()
                        .reply(
                                replyTo,
                                new Lapsed(
                                        lapsed,
                                        lapsed.size() >= settings.shortTerm().shardCapacity()));
            }
            case CountEntries(ActorRef<StmCounts> replyTo) -> Effect().reply(replyTo, core.counts());
            case CountWaiting(FedNames fed, ActorRef<Integer> replyTo) ->
                Effect().reply(replyTo, core.waiting(fed));
            case CountHeld(ActorRef<Integer> replyTo) -> Effect().reply(replyTo, core.held());
            case HasRoom(int claims, ActorRef<Boolean> replyTo) -> Effect().reply(replyTo, core.hasRoomFor(claims));
        };
    }

    private akka.persistence.typed.javadsl.Effect<StmEvent, StmCore> change(StmCore core, StmRequest request) {
        List<Effect<StmEvent, StmRequest, StmReply>> effects = core.on(request, world.now());
        return store(effects, () -> {
            shell.carryOut(effects);
            wake(core);
        });
    }

    private void wake(StmCore core) {
        if (!core.anyWaits()) return;
        sleeper.ifPresent(one -> one.tell(new Waiting()));
        sleeper = Optional.empty();
    }

    private final class Hands implements Shell.Hands<StmEvent, StmRequest, StmReply> {

        @Override
        public void persist(StmEvent event) {
            // stored before
        }

        @Override
        public void say(String node, StmReply reply) {
            throw new IllegalStateException("short-term memory speaks to its own node only: " + reply);
        }

        @Override
        public void publish(StmReply reply) {
            if (reply instanceof StmReply.News(MemoryNews news)) StmShard.this.publish(news);
        }
    }

    private void publish(MemoryNews news) {
        context.getSystem().eventStream().tell(new EventStream.Publish<>(news));
    }

    /** Indexes over short-term memory are derived; they are told anew what it holds. */
    @Override
    protected void recovered(StmCore core) {
        wake(core);
        for (StmEntry entry : core.entries()) {
            publish(new MemoryNews.Remembered(entry.extracted(), entry.embedding(), entry.salience()));
            if (entry.retries() > 0) publish(new MemoryNews.Rejected(entry.id()));
        }
    }

    @Override
    public boolean shouldSnapshot(StmCore core, StmEvent event, long sequence) {
        return world.unlikely(Unlikely.MEMORY_SNAPSHOT_NOW);
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(settings.shortTerm().snapshotEvery(), 2)
                .withDeleteEventsOnSnapshot();
    }

    @Override
    public SnapshotAdapter<StmCore> snapshotAdapter() {
        return new SnapshotAdapter<>() {
            @Override
            public Object toJournal(StmCore core) {
                return core.snapshot();
            }

            @Override
            public StmCore fromJournal(Object stored) {
                return StmCore.of(settings, (StmSnapshot) stored);
            }
        };
    }
}
