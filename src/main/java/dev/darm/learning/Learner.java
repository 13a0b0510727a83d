package dev.darm.learning;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.receptionist.ServiceKey;
import dev.darm.actor.Guard;
import dev.darm.actor.PeerGroup;
import dev.darm.actor.Peers;
import dev.darm.agent.AgentNews;
import dev.darm.broadcast.Acceptance;
import dev.darm.broadcast.Broadcaster;
import dev.darm.broadcast.ItemKind;
import dev.darm.codec.Hash;
import dev.darm.codec.Octets;
import dev.darm.codec.WireMessage;
import dev.darm.learning.chain.AdapterRegistry;
import dev.darm.learning.chain.Motion;
import dev.darm.ledger.LedgerNews;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.BlockContent;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.consolidation.HeadIdentity;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.world.EnergyUse;
import dev.darm.world.Stages;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The actor of a node's learning: it follows the chain, keeps the files that the chain names, and answers other nodes. It writes files, so it needs a
 * dispatcher for blocking work; the arithmetic is done by a child on a dispatcher of its own.
 */
public final class Learner extends AbstractBehavior<Learner.Command> {

    public static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "learner");

    /** Not announced: who misses one fetches it by the hash in the chain. */
    private static final ItemKind FILES = new ItemKind("adapter", false);

    private static final String REGISTRY = "registry";
    private static final int BLOCKS_AT_ONCE = 64;
    /** So many blocks at most are read again after a start. */
    private static final int SAVE_EVERY = 1_000;

    /** Failures to fetch a file; the first ones may be those of a node that has just started. */
    private static final int TELL_AFTER = 3;

    private static final Duration TICK = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    public sealed interface Command {}

    /** A request or reply of another node's learner; a reply bears the ticket of its request. */
    public record FromPeer(String from, long ticket, LearningMessage message) implements Command, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    private record Run(Runnable work) implements Command {}

    private record With(Consumer<NodeAdapters> work) implements Command {}

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record Tick() implements Command {}

    /**
     * The other actors of the node.
     *
     * @param mostSpreadBytes of an item of {@code broadcast}
     */
    public record Rooms(
            ActorRef<Validator.Command> ledger,
            ActorRef<Broadcaster.Command> broadcast,
            ActorRef<LongTermMemory.Command> longTerm,
            int mostSpreadBytes) {}

    private final Rooms rooms;
    private final PeerGroup<Command> peers;
    private final LearningContext room;
    private final PeerService service;
    private final ApprovedClaims approved;
    private final NodeAdapters learning;
    private final AdapterPurge purge;
    private final LackingFiles lacking = new LackingFiles();

    private ValidatorSet heads;
    private boolean reading;
    private boolean fetching;

    /** @param head empty on a node without a key to vote with */
    public static Behavior<Command> create(
            String self, Optional<HeadIdentity> head, ValidatorSet heads, Rooms rooms, LearningSettings settings) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context -> Behaviors.withTimers(timers -> {
                    timers.startTimerWithFixedDelay(new Tick(), TICK);
                    return new Learner(context, self, head, heads, rooms, settings);
                })));
    }

    /** Does {@code work} within the actor {@code learner}. */
    public static <T> CompletionStage<T> with(
            ActorRef<Command> learner, Function<NodeAdapters, CompletionStage<T>> work) {
        CompletableFuture<NodeAdapters> entered = new CompletableFuture<>();
        CompletionStage<T> result = entered.thenCompose(work);
        learner.tell(new With(entered::complete));
        return result;
    }

    private Learner(
            ActorContext<Command> context,
            String self,
            Optional<HeadIdentity> head,
            ValidatorSet heads,
            Rooms rooms,
            LearningSettings settings)
            throws IOException {
        super(context);
        this.rooms = rooms;
        this.heads = heads;
        peers = new PeerGroup<>(self, context);
        World world = WorldExtension.of(context.getSystem());
        Hands hands = new Hands(self, world);
        AdapterShelf shelf = new AdapterShelf(world, settings.mostFileBytes());
        PeerCalls calls = new PeerCalls(hands, world, settings.patience());
        AdapterRegistry registry = shelf.noted(REGISTRY, AdapterRegistry::read).orElseGet(AdapterRegistry::new);
        room = new LearningContext(
                self,
                head,
                settings,
                world,
                hands,
                registry,
                shelf,
                calls,
                new AdapterFiles(self, world, shelf, calls, hands),
                new TrainingSet(hands));
        RoundTrainer trainer = new RoundTrainer(room);
        Examiner examiner = new Examiner(room);
        approved = new ApprovedClaims(shelf);
        purge = new AdapterPurge(room);
        service = new PeerService(room, trainer, examiner, approved);
        learning = new NodeAdapters(room, new Proposer(room, trainer, examiner));
        registry.adapters().forEach(this::want);
        listen();
    }

    private void listen() {
        ActorContext<Command> context = getContext();
        Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
        rooms.ledger.tell(new Validator.WatchValidators(adapter(ValidatorSet.class, now -> heads = now)));
        rooms.broadcast.tell(
                new Broadcaster.Own(FILES, adapter(Broadcaster.Arrived.class, item -> arrived(item, true))));
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(
                        LedgerNews.BlockCommitted.class, adapter(LedgerNews.BlockCommitted.class, this::committed)));
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(
                        AgentNews.Judged.class,
                        adapter(AgentNews.Judged.class, news -> approved.judged(news.claims(), news.good()))));
        context.getSelf().tell(new Tick());
    }

    private <T> ActorRef<T> adapter(Class<T> type, Consumer<T> handler) {
        return getContext().messageAdapter(type, message -> new Run(() -> handler.accept(message)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Run(Runnable work) -> work.run();
            case With(Consumer<NodeAdapters> work) -> work.accept(learning);
            case PeersAre(SortedMap<String, ActorRef<Command>> now) -> {
                if (!peers.names().containsAll(now.keySet())) lacking.tryAgain();
                peers.are(now);
            }
            case FromPeer(String from, long ticket, LearningMessage.Request request) ->
                service.serve(from, ticket, request);
            case FromPeer(String from, long ticket, LearningMessage.Reply reply) ->
                room.calls().hear(from, ticket, reply);
            case Tick() -> {
                read();
                if (room.shelf().hasLost()) room.registry().adapters().forEach(this::want);
                fetch();
                purge.run();
                service.tidy();
                approved.save();
            }
        }
        return this;
    }

    private void committed(LedgerNews.BlockCommitted news) {
        BlockContent block = BlockContent.of(news.block());
        if (block.height() > room.registry().height() + 1) read();
        else apply(block);
    }

    /** Blocks that were decided before this start, or taken over abridged, are not announced. */
    private void read() {
        if (reading) return;
        reading = true;
        long from = room.registry().height() + 1;
        getContext()
                .ask(
                        Validator.Contents.class,
                        rooms.ledger,
                        PATIENCE,
                        replyTo -> new Validator.GetContents(from, BLOCKS_AT_ONCE, replyTo),
                        (contents, _) -> new Run(() -> {
                            reading = false;
                            if (contents == null) return;
                            contents.blocks().forEach(this::apply);
                            if (contents.chainHeight() <= room.registry().height())
                                room.shelf().sweep(room.registry()::names);
                            else if (!contents.blocks().isEmpty()) read();
                        }));
    }

    private void apply(BlockContent block) {
        AdapterRegistry registry = room.registry();
        if (block.height() != registry.height() + 1) return;
        List<AdapterRegistry.Decided> decided = registry.apply(block);
        decided.forEach(this::want);
        if (!decided.isEmpty() || registry.height() % SAVE_EVERY == 0)
            room.shelf().note(REGISTRY, registry.bytes());
    }

    private void want(AdapterRegistry.Decided decided) {
        Motion motion = decided.motion();
        if (motion.runnable()) lacking.want(motion.base().file(), motion.proposer());
        if (motion.adapter().isPresent()) lacking.want(motion.file(), motion.proposer());
    }

    /** One file after the other, the newest first; one that could not be had waits as {@link LackingFiles} says. */
    private void fetch() {
        if (fetching || !room.world().affords(EnergyUse.BACKGROUND)) return;
        lacking.next(
                        file -> room.shelf().has(file) || room.shelf().isDeleted(file),
                        room.world().elapsed())
                .ifPresent(this::fetch);
    }

    private void fetch(LackingFiles.Lack next) {
        fetching = true;
        CompletableFuture.completedStage(next)
                .thenCompose(lack -> room.files().get(lack.file(), lack.holder()))
                .whenComplete((_, failure) -> {
                    fetching = false;
                    if (failure == null || room.shelf().isDeleted(next.file())) {
                        getContext().getSelf().tell(new Run(this::fetch));
                        return;
                    }
                    lacking.failed(next, room.world().elapsed());
                    if (next.failures() == TELL_AFTER)
                        getContext()
                                .getLog()
                                .warn(
                                        "the file {} of an adapter is not here, and is tried more and more seldom: {}",
                                        next.file().brief(),
                                        Stages.words(failure));
                });
    }

    /** A file may come along the tree a moment before its block. */
    private void arrived(Broadcaster.Arrived item, boolean first) {
        byte[] file = item.bytes().toBytes();
        boolean named = room.registry().names(Hash.of(file));
        if (!named && first) {
            room.hands().after(Duration.ofSeconds(1)).thenRun(() -> arrived(item, false));
            return;
        }
        rooms.broadcast.tell(new Broadcaster.Judge(item.id(), named ? Acceptance.TAKE : Acceptance.DROP));
        try {
            if (named) room.shelf().put(file);
        } catch (Declined e) {
            getContext().getLog().warn("an adapter that the chain names is not kept here: {}", e.getMessage());
        }
    }

    private final class Hands implements LearnerHands {

        private final String self;
        private final ActorRef<Command> me = getContext().getSelf();
        private final ActorSystem<?> system = getContext().getSystem();
        private final ActorRef<Runnable> bench;
        private final World world;

        /** Started when it is first needed, which on most nodes is never. */
        private @Nullable ActorRef<Runnable> promptBench;

        Hands(String self, World world) {
            this.self = self;
            this.world = world;
            bench = bench("bench", "darm.learning.dispatcher");
        }

        private ActorRef<Runnable> bench(String name, String dispatcher) {
            return getContext()
                    .spawn(
                            Behaviors.<Runnable>receiveMessage(work -> {
                                work.run();
                                return Behaviors.same();
                            }),
                            name,
                            DispatcherSelector.fromConfig(dispatcher));
        }

        /** The same stage, completed within this actor. */
        private <T> CompletionStage<T> here(CompletionStage<T> elsewhere) {
            CompletableFuture<T> result = new CompletableFuture<>();
            elsewhere.whenComplete((value, failure) -> me.tell(new Run(() -> {
                if (failure == null) result.complete(value);
                else result.completeExceptionally(failure);
            })));
            return result;
        }

        @Override
        public <T> CompletionStage<T> compute(Supplier<T> work) {
            Executor executor = bench::tell;
            return here(CompletableFuture.supplyAsync(() -> world.workers().atLowestPriority(work), executor));
        }

        @Override
        public <T> CompletionStage<T> computeAtOnce(Supplier<T> work) {
            if (promptBench == null) promptBench = bench("prompt-bench", "darm.learning.prompt-dispatcher");
            Executor executor = promptBench::tell;
            return here(CompletableFuture.supplyAsync(work, executor));
        }

        @Override
        public CompletionStage<Boolean> after(Duration delay) {
            CompletableFuture<Boolean> over = new CompletableFuture<>();
            getContext().scheduleOnce(delay, me, new Run(() -> over.complete(true)));
            return over;
        }

        @Override
        public SortedSet<String> inReach() {
            SortedSet<String> names = peers.names();
            names.add(self);
            return names;
        }

        @Override
        public void send(String node, long ticket, LearningMessage message) {
            peers.tell(node, new FromPeer(self, ticket, message));
        }

        @Override
        public <T> CompletionStage<T> askMemory(Function<ActorRef<T>, LongTermMemory.Command> question) {
            return here(AskPattern.<LongTermMemory.Command, T>ask(
                    rooms.longTerm, question::apply, PATIENCE, system.scheduler()));
        }

        @Override
        public ValidatorSet heads() {
            return heads;
        }

        @Override
        public CompletionStage<Optional<String>> submit(Payload payload) {
            return here(AskPattern.<Validator.Command, Validator.SubmitReply>ask(
                            rooms.ledger,
                            replyTo -> new Validator.Submit(payload, replyTo),
                            PATIENCE,
                            system.scheduler()))
                    .thenApply(reply -> reply instanceof Validator.Refused(Hash _, String why)
                            ? Optional.of(why)
                            : Optional.empty());
        }

        @Override
        public void spread(byte[] file) {
            SortedSet<String> others = peers.names();
            others.removeIf(name -> heads.find(name).isPresent());
            if (!others.isEmpty() && file.length <= rooms.mostSpreadBytes)
                rooms.broadcast.tell(new Broadcaster.Spread(FILES, Octets.of(file), others));
        }
    }
}
