package dev.darm.learning;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import dev.darm.codec.Hash;
import dev.darm.crypto.SigningKey;
import dev.darm.learning.chain.AdapterRecord;
import dev.darm.learning.chain.AdapterRegistry;
import dev.darm.learning.file.BaseModel;
import dev.darm.learning.file.Example;
import dev.darm.learning.file.LlamaFile;
import dev.darm.ledger.block.BlockContent;
import dev.darm.ledger.block.BlockHeader;
import dev.darm.ledger.block.BlockSection;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.consolidation.HeadIdentity;
import dev.darm.memory.consolidation.TestWorld;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.LongTermStatistics;
import dev.darm.neural.Llama;
import dev.darm.world.EnergyUse;
import dev.darm.world.SideProcess;
import dev.darm.world.Stages;
import dev.darm.world.Workers;
import dev.darm.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Four heads that learn, without actors: one thread, one memory and one ledger for all, and time that passes only when nobody has anything to do. */
final class Heads {

    static final String CHAIN = "test";
    static final List<String> NAMES = List.of("a", "b", "c", "d");

    final Map<Hash, LongTermEntry> memory = new LinkedHashMap<>();
    /** With the height of the tombstone. */
    final Map<Hash, Long> forgotten = new HashMap<>();

    final Set<String> dark = new HashSet<>();
    final List<String> progress = new ArrayList<>();
    final JobControl job = new JobControl(progress::add, () -> false);
    final List<Payload> blocks = new ArrayList<>();
    final ValidatorSet seats = new ValidatorSet(NAMES.stream()
            .map(name -> new ValidatorSet.Member(name, identity(name).key().publicKey(), 1))
            .toList());

    /** Of the next training. */
    String task = "";

    /** So many timers go off before the nodes have heard of each other. */
    int aloneFor;

    /** Changes what a node says. */
    BiFunction<String, LearningMessage, LearningMessage> tampering = (_, said) -> said;

    /** Stands in for the process that a node would start to train in. */
    Supplier<Optional<SideProcess>> processes = Optional::empty;

    /** The height up to which memory has read the chain. */
    long read = Long.MAX_VALUE;

    /** Nanoseconds by which the clocks were put forward. */
    long skipped;

    private final Map<String, Node> nodes = new TreeMap<>();
    private final Deque<Runnable> due = new ArrayDeque<>();
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private final String base;

    Heads() {
        NAMES.forEach(name -> nodes.put(name, new Node(name)));
        byte[] small = LlamaFile.write(Llama.untrained(new Llama.Shape(16, 1, 2, 16, 48), 1), "small");
        base = node("a").room.shelf().put(small).hex();
        for (int i = 0; i < 64; i++) know("garden.md", "Bed " + i + " is sown with beans.");
    }

    static HeadIdentity identity(String name) {
        return new HeadIdentity(name, SigningKey.ofSecret(Hash.of(name).toBytes()), CHAIN);
    }

    void know(String document, String text) {
        Hash commitment = Hash.of(text);
        memory.put(
                commitment,
                new LongTermEntry(
                        commitment,
                        Claim.of(text),
                        List.of(new SourceRef(document, 1, commitment)),
                        "",
                        1,
                        1,
                        memory.size() + 1L,
                        LongTermEntry.Standing.HELD,
                        Instant.EPOCH));
    }

    void forget(Example example) {
        memory.remove(example.commitment());
        forgotten.put(example.commitment(), blocks.size() + 1L);
    }

    Node node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    BaseModel base() {
        return node("a").learning.base(base);
    }

    Hash deployed() {
        return node("b").room.registry().deployed(base().file());
    }

    AdapterRegistry.Decided train(String... documents) {
        NodeAdapters.Order order = new NodeAdapters.Order(
                base,
                Stream.of(documents).map(SourceScope::new).toList(),
                false,
                1,
                Optional.of(3),
                Optional.of(2),
                false,
                task);
        return await(node("a").learning.train(order, job)).getFirst();
    }

    AdapterRegistry.Decided rollBack(String to) {
        return await(node("a").learning.rollBack(base, to, job));
    }

    /** Throws what the stage fails with. */
    <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> result = stage.toCompletableFuture();
        while (!result.isDone() || !due.isEmpty())
            (due.isEmpty() ? timers : due).removeFirst().run();
        if (result.isCompletedExceptionally()) throw (RuntimeException) Stages.cause(result.exceptionNow());
        return result.resultNow();
    }

    private <T> CompletionStage<T> later(Deque<Runnable> queue, Supplier<T> work) {
        Executor executor = queue::add;
        return CompletableFuture.supplyAsync(work, executor);
    }

    void commit(Payload payload) {
        blocks.add(payload);
        BlockHeader header = new BlockHeader(
                CHAIN,
                blocks.size(),
                Instant.EPOCH,
                identity("a").key().publicKey(),
                Hash.ZERO,
                Hash.ZERO,
                Optional.empty(),
                new TreeMap<>(Map.of(BlockSection.ALL, Hash.ZERO)),
                Optional.empty(),
                0);
        nodes.values().forEach(node -> node.room.registry().apply(new BlockContent(header, List.of(payload))));
    }

    final class Node implements LearnerHands {

        final LearningContext room;
        final NodeAdapters learning;
        final ApprovedClaims approved;
        final PeerService service;

        Node(String name) {
            World world = new TestWorld() {
                @Override
                public boolean affords(EnergyUse use) {
                    return !dark.contains(name);
                }

                @Override
                public long nanoTime() {
                    return super.nanoTime() + skipped;
                }

                @Override
                public Workers workers() {
                    return new Workers() {
                        @Override
                        public <T> List<T> each(int parts, IntFunction<T> work) {
                            return Workers.CALLER.each(parts, work);
                        }

                        @Override
                        public Optional<SideProcess> beside(Class<?> main) {
                            return processes.get();
                        }
                    };
                }
            };
            LearningSettings settings =
                    LearningSettings.of(ConfigFactory.defaultReference().getConfig("darm"));
            AdapterShelf shelf;
            try {
                shelf = new AdapterShelf(world, settings.mostFileBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            PeerCalls calls = new PeerCalls(this, world, settings.patience());
            room = new LearningContext(
                    name,
                    Optional.of(identity(name)),
                    settings,
                    world,
                    this,
                    new AdapterRegistry(),
                    shelf,
                    calls,
                    new AdapterFiles(name, world, shelf, calls, this),
                    new TrainingSet(this));
            RoundTrainer trainer = new RoundTrainer(room);
            Examiner examiner = new Examiner(room);
            approved = new ApprovedClaims(shelf);
            service = new PeerService(room, trainer, examiner, approved);
            learning = new NodeAdapters(room, new Proposer(room, trainer, examiner));
        }

        @Override
        public <T> CompletionStage<T> compute(Supplier<T> work) {
            return later(due, work);
        }

        @Override
        public <T> CompletionStage<T> computeAtOnce(Supplier<T> work) {
            return CompletableFuture.supplyAsync(work, Runnable::run);
        }

        @Override
        public CompletionStage<Boolean> after(Duration delay) {
            return later(timers, () -> {
                aloneFor--;
                return true;
            });
        }

        @Override
        public SortedSet<String> inReach() {
            return new TreeSet<>(aloneFor > 0 ? List.of(room.self()) : NAMES);
        }

        @Override
        public void send(String to, long ticket, LearningMessage message) {
            due.add(() -> {
                switch (tampering.apply(room.self(), message)) {
                    case LearningMessage.Request request -> node(to).service.serve(room.self(), ticket, request);
                    case LearningMessage.Reply reply -> node(to).room.calls().hear(room.self(), ticket, reply);
                }
            });
        }

        @Override
        public <T> CompletionStage<T> askMemory(Function<ActorRef<T>, LongTermMemory.Command> question) {
            TestInbox<T> inbox = TestInbox.create();
            switch (question.apply(inbox.getRef())) {
                case LongTermMemory.ListEntries(long _, int _, var replyTo) ->
                    replyTo.tell(
                            new LongTermMemory.Page(List.copyOf(memory.values()).reversed(), Optional.empty()));
                case LongTermMemory.Get(List<Hash> keys, var replyTo) -> {
                    SortedMap<Hash, LongTermEntry> found = new TreeMap<>(memory);
                    found.keySet().retainAll(keys);
                    replyTo.tell(new LongTermMemory.Entries(found));
                }
                case LongTermMemory.GetFacts(Hash key, var replyTo) ->
                    replyTo.tell(new LongTermMemory.Facts(List.of(), Optional.ofNullable(forgotten.get(key))));
                case LongTermMemory.GetStatistics(var replyTo) ->
                    replyTo.tell(new LongTermStatistics(
                            read, read, 0, new TreeMap<>(), 0, 0, false, 0, 0, Optional.empty()));
                case LongTermMemory.Command other -> throw new AssertionError(other);
            }
            return later(due, inbox::receiveMessage);
        }

        @Override
        public ValidatorSet heads() {
            return seats;
        }

        @Override
        public CompletionStage<Optional<String>> submit(Payload payload) {
            Optional<String> refusal = AdapterRecord.rules(CHAIN).refuse(payload, seats);
            if (refusal.isEmpty()) commit(payload);
            return later(due, () -> refusal);
        }

        @Override
        public void spread(byte[] file) {}
    }
}
