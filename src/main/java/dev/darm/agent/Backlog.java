package dev.darm.agent;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import akka.japi.function.Function;
import dev.darm.actor.Guard;
import dev.darm.actor.PeerGroup;
import dev.darm.actor.Peers;
import dev.darm.agent.Outlook.Load;
import dev.darm.codec.WireMessage;
import dev.darm.memory.claim.FedNames;
import dev.darm.memory.consolidation.Consolidator;
import dev.darm.memory.library.Library;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.LongTermStatistics;
import dev.darm.memory.shortterm.StmCounts;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.memory.shortterm.StmShards;
import dev.darm.world.Precedence;
import dev.darm.world.Stages;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Knows how much the fleet has been fed and does not know yet, so that a node which holds no answer can say that one may be
 * on its way. A node counts what waits on it while something does, and tells the others; where nothing waits nothing is
 * counted or sent. While much waits, it has the nodes of this machine give way to questions.
 */
public final class Backlog extends AbstractBehavior<Backlog.Command> {

    private static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "backlog");
    private static final Duration EVERY = Duration.ofSeconds(2);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** With less to learn nobody gives way: a note that was just told should not wait for the questions of others. Chosen: about a second of work. */
    private static final int MANY_CLAIMS = 200;

    private static final int CLAIMS_OF_A_DOCUMENT = 20;

    public sealed interface Command {}

    /** A document was given to this node to study. */
    public record Studying() implements Command {}

    /** @param fresh whether this node counts anew first, which takes as long as its library is busy */
    public record Get(boolean fresh, ActorRef<Waiting> replyTo) implements Command {}

    /**
     * The work that waits on all nodes in reach.
     *
     * @param documents the number of documents that are still to be read
     * @param claims the number of claims that were read or taken back, and wait for the agreement of the heads
     * @param left about how long that work takes; empty when nothing waits or the pace is not known
     * @param own how many of them wait on this node
     */
    public record Waiting(int documents, int claims, Optional<Duration> left, int own) {}

    /** From another node: what waits there. */
    public record Tell(String from, int documents, int claims, int perMinute) implements Command, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    /** The work that waits of these documents alone. All work of a node counts that does not say in time how much is theirs. */
    public record GetOf(FedNames fed, ActorRef<Waiting> replyTo) implements Command {}

    /** From another node: how much of these documents waits here? */
    public record CountOf(FedNames fed, ActorRef<Tell> replyTo) implements Command, WireMessage {}

    /** A question to this node has begun or ended while the fleet {@linkplain Precedence#isNeeded has much to learn}. */
    public record Asked(boolean begun) implements Command {}

    /** The same from another node; it counts where that runs on this machine. */
    public record AskedNearby(String from, boolean begun) implements Command, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    private record AskPeer(String node, CountOf question) implements Command {}

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record Look() implements Command {}

    private record Count(int documents, int claims, int known) {}

    private record Counted(@Nullable Count count, Optional<ActorRef<Waiting>> replyTo) implements Command {}

    private final String self;
    private final Predicate<String> onThisMachine;
    private final ActorRef<Library.Command> library;
    private final StmShards shortTerm;
    private final ActorRef<LongTermMemory.Command> longTerm;
    private final Optional<ActorRef<Consolidator.Command>> consolidator;
    private final TimerScheduler<Command> timers;
    private final World world;
    private final Outlook outlook = new Outlook();
    private final PeerGroup<Command> peers;
    private Load told = Load.NONE;

    /** The backlog of the node {@code self}, whose memories these are; {@code machineOf} tells where a node runs. */
    public static Behavior<Command> create(
            String self,
            UnaryOperator<String> machineOf,
            ActorRef<Library.Command> library,
            StmShards shortTerm,
            ActorRef<LongTermMemory.Command> longTerm,
            Optional<ActorRef<Consolidator.Command>> consolidator) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context -> Behaviors.withTimers(timers ->
                        new Backlog(context, timers, self, machineOf, library, shortTerm, longTerm, consolidator))));
    }

    private Backlog(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            String self,
            UnaryOperator<String> machineOf,
            ActorRef<Library.Command> library,
            StmShards shortTerm,
            ActorRef<LongTermMemory.Command> longTerm,
            Optional<ActorRef<Consolidator.Command>> consolidator) {
        super(context);
        this.self = self;
        this.onThisMachine = node -> !node.equals(self) && machineOf.apply(node).equals(machineOf.apply(self));
        this.peers = new PeerGroup<>(self, context);
        this.library = library;
        this.shortTerm = shortTerm;
        this.longTerm = longTerm;
        this.consolidator = consolidator;
        this.timers = timers;
        this.world = WorldExtension.of(context.getSystem());
        Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
        // what an earlier start left waiting
        timers.startSingleTimer(new Look(), EVERY);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Studying() -> {
                if (outlook.own().isNone()) count(Optional.empty());
            }
            case Look() -> count(Optional.empty());
            case Get(boolean fresh, ActorRef<Waiting> replyTo) -> {
                if (fresh) count(Optional.of(replyTo));
                else replyTo.tell(outlook.waiting(world.nanoTime()));
            }
            case GetOf(FedNames fed, ActorRef<Waiting> replyTo) -> waiting(fed).thenAccept(replyTo::tell);
            case AskPeer(String node, CountOf question) -> peers.tell(node, question);
            case CountOf(FedNames fed, ActorRef<Tell> replyTo) ->
                load(fed)
                        .thenAccept(
                                own -> replyTo.tell(new Tell(self, own.documents(), own.claims(), own.perMinute())));
            case Tell(String from, int documents, int claims, int perMinute) ->
                outlook.hear(from, new Load(documents, claims, perMinute), world.nanoTime());
            case PeersAre(SortedMap<String, ActorRef<Command>> now) -> {
                peers.are(now);
                outlook.reach(now.keySet(), world.nanoTime());
                // what a node that has gone was to study may wait here now
                if (!timers.isTimerActive(new Look())) timers.startSingleTimer(new Look(), EVERY);
            }
            case Counted(Count count, Optional<ActorRef<Waiting>> replyTo) -> onCounted(count, replyTo);
            case Asked(boolean begun) -> {
                announce(begun);
                peers.names().stream()
                        .filter(onThisMachine)
                        .forEach(node -> peers.tell(node, new AskedNearby(self, begun)));
            }
            case AskedNearby(String from, boolean begun) -> {
                if (onThisMachine.test(from)) announce(begun);
            }
        }
        Waiting all = outlook.waiting(world.nanoTime());
        world.precedence().need((long) all.documents() * CLAIMS_OF_A_DOCUMENT + all.claims() >= MANY_CLAIMS);
        return this;
    }

    private void announce(boolean begun) {
        if (begun) world.precedence().questionBegan();
        else world.precedence().questionEnded();
    }

    private void onCounted(@Nullable Count count, Optional<ActorRef<Waiting>> replyTo) {
        long now = world.nanoTime();
        if (count != null) outlook.count(count.documents(), count.claims(), count.known(), now);
        Load own = outlook.own();
        if (!own.isNone() || !told.isNone()) tellOthers(own);
        if (!own.isNone() || count == null) timers.startSingleTimer(new Look(), EVERY);
        replyTo.ifPresent(asker -> asker.tell(outlook.waiting(now)));
    }

    private void tellOthers(Load own) {
        told = own;
        peers.tellOthers(new Tell(self, own.documents(), own.claims(), own.perMinute()));
    }

    /** Documents before claims: one that was read meanwhile then shows by its claims. */
    private void count(Optional<ActorRef<Waiting>> replyTo) {
        CompletionStage<Count> count = this.<Library.Command, Library.Statistics>ask(
                        library, Library.GetStatistics::new)
                .thenCompose(read -> claims(StmShard.CountEntries::new, StmCounts::waiting, any -> true)
                        .thenCombine(
                                this.<LongTermMemory.Command, LongTermStatistics>ask(
                                        longTerm, LongTermMemory.GetStatistics::new),
                                (claims, known) -> new Count(read.unstudied(), claims, known.total())));
        getContext().pipeToSelf(count, (counted, failure) -> new Counted(counted, replyTo));
    }

    private CompletionStage<Waiting> waiting(FedNames fed) {
        List<CompletionStage<Load>> others = new ArrayList<>();
        outlook.others(world.nanoTime())
                .forEach((node, whole) -> others.add(loadAt(node, fed).exceptionally(silent -> whole)));
        return load(fed).thenCombine(Stages.all(others), Outlook::sum);
    }

    private CompletionStage<Load> loadAt(String node, FedNames fed) {
        return AskPattern.<Command, Tell>ask(
                        getContext().getSelf(),
                        ref -> new AskPeer(node, new CountOf(fed, ref)),
                        EVERY,
                        getContext().getSystem().scheduler())
                .thenApply(its -> new Load(its.documents(), its.claims(), its.perMinute()));
    }

    /** In the order of {@link #count}. Never fails. */
    private CompletionStage<Load> load(FedNames fed) {
        Load whole = outlook.own();
        return this.<Library.Command, Integer>ask(library, ref -> new Library.CountUnstudied(fed, ref))
                .thenCompose(documents -> this.<Integer>claims(
                                ref -> new StmShard.CountWaiting(fed, ref), Integer::intValue, fed::covers)
                        .thenApply(claims -> new Load(documents, claims, whole.perMinute())))
                .exceptionally(late -> whole);
    }

    private <R> CompletionStage<Integer> claims(
            Function<ActorRef<R>, StmShard.Command> question, ToIntFunction<R> waiting, Predicate<String> documents) {
        CompletionStage<Integer> sum = consolidator
                .map(head -> this.<Consolidator.Command, Integer>ask(
                        head, ref -> new Consolidator.CountRetractions(documents, ref)))
                .orElse(CompletableFuture.completedFuture(0));
        for (ActorRef<StmShard.Command> shard : shortTerm.shards())
            sum = sum.thenCombine(ask(shard, question), (before, counts) -> before + waiting.applyAsInt(counts));
        return sum;
    }

    private <C, R> CompletionStage<R> ask(ActorRef<C> actor, Function<ActorRef<R>, C> request) {
        return AskPattern.ask(actor, request, PATIENCE, getContext().getSystem().scheduler());
    }
}
