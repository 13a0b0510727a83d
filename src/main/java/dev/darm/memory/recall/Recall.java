package dev.darm.memory.recall;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import dev.darm.actor.Guard;
import dev.darm.actor.Peers;
import dev.darm.actor.Shell;
import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.encoding.Reranker;
import dev.darm.memory.encoding.Reranker.Task;
import dev.darm.memory.recall.RecallMessage.Encode;
import dev.darm.memory.recall.RecallMessage.Purpose;
import dev.darm.world.Deadline;
import dev.darm.world.EnergyUse;
import dev.darm.world.Stages;
import dev.darm.world.Unlikely;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The actor around {@link RecallCore}: it asks the encoder and the lexical index, listens to {@link MemoryNews} on the
 * event stream, and knows the recall of the other nodes.
 *
 * <p>Whatever publishes memory's news at its start must start after this actor has answered a {@link GetStatistics}: by
 * then it has subscribed, and it will hear the entries that long-term memory tells once. A lookup goes before the entries
 * that wait to be encoded.
 */
public final class Recall extends AbstractBehavior<Recall.Command> {

    public static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "recall");

    public sealed interface Command {}

    /** Finds what answers {@code question}, with a filter past the cache. Always answered: an encoder or index that fails costs its share of a context. Where that is {@linkplain Found.Context#unread unread}, {@link Read} may follow. */
    public record Lookup(String question, MemoryFilter filter, Breadth breadth, ActorRef<Found> replyTo)
            implements Command {}

    /** Has the reranker read a portion of what a {@link Lookup} has {@code found}; the answer is a {@link Found.Context}, still unread where it does not answer. */
    public record Read(String question, Found.Context found, Portion portion, ActorRef<Found> replyTo)
            implements Command {}

    /**
     * Finds what memory holds on {@code text}, past the cache: the answer is a {@link Found.Context}.
     *
     * @param care whether to wait for a reranker, and how deep to look
     */
    public record Search(String text, Care care, MemoryFilter filter, ActorRef<Found> replyTo) implements Command {}

    /** The long-term entry {@code commitment} answered {@code question}; every node's cache learns it. */
    public record Answered(String question, Hash commitment) implements Command {}

    /**
     * Finds what answers {@code rest}, which is left to ask of {@code question} after a step; the answer is a {@link Found.Context} without what was called a
     * wrong answer to {@code question}.
     */
    public record Follow(String question, String rest, MemoryFilter filter, ActorRef<Found> replyTo)
            implements Command {}

    /**
     * The last of the long-term entries {@code chain} answered {@code question} by way of those before it; this node's cache keeps that.
     *
     * @param confidence of all of it, 0 to 1
     */
    public record Reasoned(String question, List<Hash> chain, double confidence) implements Command {}

    /** These claims were no good answer to {@code question}, and are none any more. */
    public record Refuse(String question, List<Hash> claims) implements Command {}

    /** These claims are a good answer to {@code question}, whatever was said before. */
    public record Accept(String question, List<Hash> claims) implements Command {}

    /** Takes back all thumbs down on answers to {@code question}; the reply is their number. */
    public record Pardon(String question, ActorRef<Integer> replyTo) implements Command {}

    /** Thumbs that were given at other nodes, or before this one started. */
    public record Thumbs(List<Thumb> thumbs) implements Command {}

    /** The source {@code uri} was withdrawn at this node, and nothing is found by it for some minutes; or, where that no longer {@code holds}, it says something again. */
    public record Withdrawn(String uri, boolean holds) implements Command {}

    /** These entries of long-term memory were replayed: the cache takes them in the place of stale ones. */
    public record Replayed(List<Hash> commitments) implements Command {}

    /** Make new vectors with {@code encoder}, and the old ones anew. */
    public record SwitchTo(Encoder encoder) implements Command {}

    public record GetStatistics(ActorRef<RecallStatistics> replyTo) implements Command {}

    public record GetGap(ActorRef<MeaningGap> replyTo) implements Command {}

    /** Answered when all that recall has heard until now can be found by its words. */
    public record AwaitIndex(ActorRef<Done> replyTo) implements Command {}

    /** News of memory on this node; see {@link RecallNews}. */
    public record Hear(MemoryNews news) implements Command {}

    /** A message of another node's recall. */
    public record FromPeer(RecallMessage message) implements Command, WireMessage {
        @Override
        public String speaker() {
            return message instanceof WireMessage said ? said.speaker() : "";
        }
    }

    private record ToSelf(RecallMessage message) implements Command {}

    /** The battery was too low to give claims their sentence vectors; it may be better now. */
    private record MeanLater() implements Command {}

    /** Else the first question after the sentence encoder's return would go without it. */
    private record TryEncoder() implements Command {}

    private record Probed(@Nullable Throwable failure) implements Command {}

    private record EncodeLearned() implements Command {}

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    /** An encoding that ended; {@code failure} is empty when the encoder in use gave a vector. */
    private record EncodingEnded(Purpose purpose, List<Embedding> made, String failure) implements Command {}

    /** The sentence encoder was asked; {@code failure} is null when it gave a vector. */
    private record SentencesAnswered(@Nullable Throwable failure) implements Command {}

    private record MeaningsMade(KeptVectors.Made made) implements Command {}

    /** The reranker was asked; {@code failure} is empty when nothing went wrong. */
    private record PassagesJudged(RecallMessage.Judge order, List<Double> likely, String failure) implements Command {}

    private static final CompletableFuture<List<Embedding>> NOTHING = CompletableFuture.completedFuture(List.of());

    private static final Duration POWER_BACK = Duration.ofMinutes(1);

    /** By then a block has taken a withdrawn source out; and this node may not hear that another was fed it again. Chosen. */
    private static final Duration HIDDEN = Duration.ofMinutes(10);

    private static final Duration READ_AGAIN = Duration.ofSeconds(10);

    private static final String PROBE = "Are you there?";

    private final World world;

    /** The encoder in use, and those before it of which vectors are left, by version. */
    private final TreeMap<String, Encoder> encoders = new TreeMap<>();

    private Encoder encoder;
    private final Optional<Encoder> sentences;
    private final Optional<Reranker> reranker;
    private final RecallSettings settings;
    private final RecallCore core;
    private final UnwantedAnswers unwanted = new UnwantedAnswers();
    private final Shell<Command, Void, RecallMessage, RecallMessage> shell;
    private final ActorRef<LexicalSearch.Command> lexical;
    private final Optional<ActorRef<KeptVectors.Command>> kept;
    private final EncodingQueue toEncode;

    /** Claims that wait for a sentence vector, and whether others are being made. */
    private final List<Encode> toMean = new ArrayList<>();

    private boolean meaning;

    private final TimerScheduler<Command> timers;
    private int encoding;
    private boolean encoderWorks = true;

    private final EncoderPresence presence = new EncoderPresence();

    /** When the reranker may be asked again: one that takes too long would keep every question waiting. */
    private final Map<Task, Deadline> readAgain = new EnumMap<>(Task.class);

    /** The recall of the node {@code self}. */
    public static Behavior<Command> create(String self, Encoder encoder, RecallSettings settings) {
        return create(self, encoder, Optional.empty(), Optional.empty(), UnaryOperator.identity(), settings);
    }

    /**
     * The same with a sentence encoder beside it, which finds what is said in other words. It may come and go.
     *
     * @param encoder of the vectors that all of memory goes by
     * @param reranker the judge of what answers, in the same process as the sentence encoder
     * @param machineOf tells on which machine a node runs: the machines share the making of sentence vectors
     */
    public static Behavior<Command> create(
            String self,
            Encoder encoder,
            Optional<Encoder> sentences,
            Optional<Reranker> reranker,
            UnaryOperator<String> machineOf,
            RecallSettings settings) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context -> Behaviors.withTimers(timers ->
                        new Recall(context, timers, self, encoder, sentences, reranker, machineOf, settings))));
    }

    private Recall(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            String self,
            Encoder encoder,
            Optional<Encoder> sentences,
            Optional<Reranker> reranker,
            UnaryOperator<String> machineOf,
            RecallSettings settings) {
        super(context);
        this.encoder = encoder;
        this.sentences = sentences;
        this.reranker = reranker;
        encoders.put(encoder.version(), encoder);
        this.settings = settings;
        this.timers = timers;
        this.toEncode = new EncodingQueue(settings.encodeWithin());
        this.shell = new Shell<>(self, context, timers, ToSelf::new, new Hands());
        this.world = WorldExtension.of(context.getSystem());
        this.core = new RecallCore(self, encoder.version(), settings, sentences.map(Encoder::version), machineOf);
        this.lexical = context.spawn(
                LexicalSearch.create(context.messageAdapter(RecallMessage.class, ToSelf::new)),
                "lexical",
                DispatcherSelector.blocking());
        this.kept = sentences.map(by -> context.spawn(KeptVectors.create(by), "kept", DispatcherSelector.blocking()));
        // their end is this actor's end, of which the guardian hears
        context.watch(lexical);
        kept.ifPresent(context::watch);
        Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::onCommand)
                // with its cause, by which the guardian tells a full disk from a fault
                .onSignal(ChildFailed.class, failed -> {
                    throw new IllegalStateException(
                            failed.getRef().path().name() + " failed: " + failed.cause(), failed.cause());
                })
                .build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Lookup(String question, MemoryFilter filter, Breadth breadth, ActorRef<Found> replyTo) -> {
                boolean refused = unwanted.isRefused(question);
                long ticket = ticket(
                        question, refused || !mayRead(Question.of(question).reader()), replyTo);
                run(
                        refused
                                ? new RecallMessage.Look(question, Care.FULL, filter, ticket)
                                : new RecallMessage.Ask(question, filter, breadth, ticket));
            }
            case Read(String question, Found.Context found, Portion portion, ActorRef<Found> replyTo) -> {
                long ticket = portion instanceof Portion.Few ? ticket(replyTo) : ticket(question, true, replyTo);
                run(new RecallMessage.Read(question, found, portion, ticket));
            }
            case Follow(String question, String rest, MemoryFilter filter, ActorRef<Found> replyTo) ->
                run(new RecallMessage.Look(rest, Care.FULL, filter, ticket(question, true, replyTo)));
            case Reasoned(String question, List<Hash> chain, double confidence) -> {
                if (unwanted.mayBeLearned(question) && question.length() <= settings.maxQuestionChars())
                    core.reasoned().keep(question, chain, confidence);
            }
            case Refuse(String question, List<Hash> claims) -> publish(unwanted.refuse(question, claims));
            case Accept(String question, List<Hash> claims) -> publish(unwanted.accept(question, claims));
            case Pardon(String question, var to) ->
                to.tell(publish(unwanted.accept(question, unwanted.refused(question))));
            case Thumbs(List<Thumb> thumbs) -> thumbs.forEach(unwanted::heed);
            case Withdrawn(String uri, boolean holds) -> {
                core.withdrawn().note(uri, holds);
                if (holds) timers.startSingleTimer(List.of("withdrawn", uri), new Withdrawn(uri, false), HIDDEN);
            }
            case Search(String text, Care care, MemoryFilter filter, ActorRef<Found> replyTo) ->
                run(new RecallMessage.Look(text, care, filter, ticket(replyTo)));
            case Answered(String question, Hash commitment) -> {
                if (unwanted.mayBeLearned(question) && !world.unlikely(Unlikely.RECALL_LEARNS_NOTHING))
                    run(new RecallMessage.Answered(question, commitment));
            }
            case SwitchTo(Encoder next) -> {
                encoder = next;
                encoders.put(next.version(), next);
                run(new RecallMessage.Switched(next.version()));
            }
            case GetStatistics(ActorRef<RecallStatistics> replyTo) -> replyTo.tell(core.statistics());
            case GetGap(var to) -> to.tell(presence.gap(core.sentencesDue()));
            case AwaitIndex(ActorRef<Done> replyTo) -> lexical.tell(new LexicalSearch.Await(replyTo));
            case Hear(MemoryNews news) -> {
                if (news instanceof MemoryNews.Learned learned)
                    toEncode.heard(Duration.between(learned.entry().promotedAt(), world.now()), world.elapsed());
                run(new RecallMessage.Heard(news));
            }
            case Replayed(List<Hash> commitments) -> run(new RecallMessage.Replayed(commitments));
            case MeanLater() -> askForMeanings();
            case EncodeLearned _ -> encodeNext();
            case FromPeer(RecallMessage message) -> onPeer(message);
            case ToSelf(RecallMessage message) -> run(message);
            case PeersAre(SortedMap<String, ActorRef<Command>> now) -> {
                shell.peers().are(now);
                run(new RecallMessage.InReach(shell.peers().names()));
            }
            case EncodingEnded(Purpose purpose, List<Embedding> made, String failure) -> {
                encoding--;
                noteEncoder(failure);
                run(new RecallMessage.Encoded(purpose, made));
                encodeNext();
            }
            case SentencesAnswered(Throwable failure) -> {
                presence.heard(failure, getContext().getLog());
                if (presence.isGone()) timers.startSingleTimer(new TryEncoder(), READ_AGAIN);
            }
            case TryEncoder() -> sentences.ifPresent(one -> sentence(one, PROBE));
            case Probed(Throwable failure) -> presence.probed(failure);
            case MeaningsMade(KeptVectors.Made made) -> onMeanings(made.orders(), made.vectors());
            case PassagesJudged(RecallMessage.Judge order, List<Double> likely, String failure) -> {
                if (!failure.isEmpty()) {
                    readAgain.put(order.task(), Deadline.after(world.elapsed(), READ_AGAIN));
                    getContext()
                            .getLog()
                            .warn(
                                    "answers are judged without the reranker's {} for some seconds: {}",
                                    order.task().path,
                                    failure);
                }
                run(new RecallMessage.Judged(order.ticket(), likely));
            }
        }
        return this;
    }

    private long ticket(ActorRef<Found> replyTo) {
        return shell.ticket(answer -> replyTo.tell(((RecallMessage.Reply) answer).found()));
    }

    /** @param toBeRead whether an unread reply keeps its answer out of the caches: also where it was looked for without its meaning */
    private long ticket(String question, boolean toBeRead, ActorRef<Found> replyTo) {
        boolean readable = reranker.isPresent() && presence.isExpected();
        return shell.ticket(answer -> {
            Found found = unwanted.of(question, ((RecallMessage.Reply) answer).found(), readable, toBeRead);
            replyTo.tell(readable && presence.isGone() ? UnwantedAnswers.withoutEncoder(found) : found);
        });
    }

    /** A peer may tell, want and answer; anything else it has no business to say. */
    private void onPeer(RecallMessage message) {
        if (message instanceof WireMessage) run(message);
        else
            getContext()
                    .getLog()
                    .warn(
                            "a peer's recall sent {}, which is not for peers",
                            message.getClass().getSimpleName());
    }

    private void run(RecallMessage message) {
        shell.carryOut(core.on(message, world.elapsed()));
        encodeNext();
        askForMeanings();
    }

    private final class Hands implements Shell.Hands<Void, RecallMessage, RecallMessage> {

        @Override
        public void say(String node, RecallMessage message) {
            shell.peers().tell(node, new FromPeer(message));
        }

        @Override
        public void publish(RecallMessage order) {
            order(order);
        }

        @Override
        public Duration delay(RecallMessage message, Duration asked) {
            return world.unlikely(Unlikely.RECALL_TIMER_EARLY) ? asked.dividedBy(2) : asked;
        }
    }

    private void order(RecallMessage order) {
        switch (order) {
            case Encode encode -> {
                if (encode.purpose() instanceof Purpose.ForMeaning) toMean.add(encode);
                else toEncode.add(encode, world.elapsed());
            }
            case RecallMessage.Search search -> lexical.tell(new LexicalSearch.Find(search));
            case RecallMessage.Judge judge -> judge(judge);
            case RecallMessage.Index index -> lexical.tell(new LexicalSearch.Put(index));
            case RecallMessage.Unindex unindex -> lexical.tell(new LexicalSearch.Remove(unindex));
            case RecallMessage.Purge purge -> lexical.tell(new LexicalSearch.Purge());
            case RecallMessage.Gone(List<Hash> ids) -> {
                toMean.removeIf(one -> ids.contains(KeptVectors.claimOf(one)));
                kept.ifPresent(one -> one.tell(new KeptVectors.Remove(ids)));
            }
            case RecallMessage.Wrong(String node) ->
                getContext()
                        .getLog()
                        .warn(
                                "{} gave a sentence vector that this machine's encoder does not; its machine is not asked any more",
                                node);
            case RecallMessage.Ask _,
                    RecallMessage.Look _,
                    RecallMessage.Read _,
                    RecallMessage.Answered _,
                    RecallMessage.Heard _,
                    RecallMessage.InReach _,
                    RecallMessage.Encoded _,
                    RecallMessage.Searched _,
                    RecallMessage.Searching _,
                    RecallMessage.Judged _,
                    RecallMessage.Overdue _,
                    RecallMessage.ShardsLate _,
                    RecallMessage.Rebalance _,
                    RecallMessage.Replayed _,
                    RecallMessage.EncodeAgain _,
                    RecallMessage.MeanAgain _,
                    RecallMessage.AskMeanings _,
                    RecallMessage.WantMeanings _,
                    RecallMessage.Meanings _,
                    RecallMessage.Switched _,
                    RecallMessage.Refresh _,
                    RecallMessage.Reply _,
                    RecallMessage.Tell _,
                    RecallMessage.Want _,
                    RecallMessage.Page _,
                    RecallMessage.AskShard _,
                    RecallMessage.ShardAnswer _,
                    RecallMessage.Keep _,
                    RecallMessage.Kept _ -> throw new IllegalStateException("not an order: " + order);
        }
    }

    private void encodeNext() {
        while (encoding < settings.parallelEncodings()) {
            Encode next = toEncode.next(world.elapsed()).orElse(null);
            if (next == null) {
                if (toEncode.holdsBack() && !timers.isTimerActive("encode-learned"))
                    timers.startSingleTimer("encode-learned", new EncodeLearned(), EncodingQueue.QUIET);
                return;
            }
            encoding++;
            // first, for it takes longest
            CompletableFuture<List<Embedding>> meaning =
                    next.purpose() instanceof Purpose.ForLookup lookup && lookup.meaning()
                            ? meaning(next.text())
                            : NOTHING;
            List<CompletableFuture<Embedding>> making = encodersFor(next).stream()
                    .map(one -> one.checked(next.text()))
                    .toList();
            getContext()
                    .pipeToSelf(
                            Stages.all(making).thenCombine(meaning, (all, none) -> all),
                            (all, failure) -> ended(next.purpose(), making, meaning, failure));
        }
    }

    /** The sentence vector of a question; none when the encoder did not answer before, for then nobody waits for it. */
    private CompletableFuture<List<Embedding>> meaning(String text) {
        if (text.length() > settings.maxQuestionChars()) return NOTHING;
        CompletableFuture<List<Embedding>> asked =
                sentences.map(one -> sentence(one, Question.forMeaning(text))).orElse(NOTHING);
        return presence.works() ? asked : NOTHING;
    }

    /** Asks for the sentence vectors of all claims that wait for one, once those before are there: a request for each would cost more than its vector. */
    private void askForMeanings() {
        if (kept.isEmpty() || meaning || toMean.isEmpty()) return;
        if (!world.affords(EnergyUse.BACKGROUND)) {
            timers.startSingleTimer("mean-later", new MeanLater(), POWER_BACK);
            return;
        }
        meaning = true;
        ActorRef<KeptVectors.Made> replyTo = getContext().messageAdapter(KeptVectors.Made.class, MeaningsMade::new);
        kept.get().tell(new KeptVectors.Make(List.copyOf(toMean), replyTo));
        toMean.clear();
    }

    private void onMeanings(List<Encode> orders, List<Embedding> made) {
        meaning = false;
        // what can wait is late behind questions: that tells nothing of the encoder
        if (!made.isEmpty()) presence.heard(null, getContext().getLog());
        else
            sentences.ifPresent(
                    one -> getContext().pipeToSelf(one.checked(PROBE), (_, failure) -> new Probed(failure)));
        for (int i = 0; i < orders.size(); i++)
            shell.carryOut(core.on(
                    new RecallMessage.Encoded(
                            orders.get(i).purpose(), made.isEmpty() ? List.of() : List.of(made.get(i))),
                    world.elapsed()));
        encodeNext();
        askForMeanings();
    }

    private boolean mayRead(Task task) {
        return presence.works() && readAgain.getOrDefault(task, Deadline.PASSED).isOver(world.elapsed());
    }

    /** Without an answer the question goes on without it. */
    private void judge(RecallMessage.Judge order) {
        CompletableFuture<List<Double>> asked = reranker.filter(any -> mayRead(order.task()))
                .map(one -> one.judge(order.task(), order.question(), order.passages())
                        .toCompletableFuture())
                .orElse(CompletableFuture.completedFuture(List.of()));
        getContext()
                .pipeToSelf(
                        asked,
                        (likely, failure) -> failure == null
                                ? new PassagesJudged(order, likely, "")
                                : new PassagesJudged(order, List.of(), failure.toString()));
    }

    /** Never fails: without an answer there is no vector. */
    private CompletableFuture<List<Embedding>> sentence(Encoder by, String text) {
        CompletableFuture<Embedding> asked = by.checked(text);
        getContext().pipeToSelf(asked, (made, failure) -> new SentencesAnswered(failure));
        return asked.thenApply(List::of).exceptionally(failure -> List.of());
    }

    /** The one in use first. */
    private List<Encoder> encodersFor(Encode order) {
        if (encoders.size() > 1) {
            SortedSet<String> needed = core.earlierEncoders();
            encoders.keySet().removeIf(version -> !version.equals(encoder.version()) && !needed.contains(version));
        }
        List<Encoder> all = new ArrayList<>(List.of(encoder));
        for (String version : order.also())
            Optional.ofNullable(encoders.get(version))
                    .filter(one -> one != encoder)
                    .ifPresent(all::add);
        return all;
    }

    /** Says once that the encoder fails and once that it works again, however many texts wait for it. */
    private void noteEncoder(String failure) {
        boolean works = failure.isEmpty();
        if (works && !encoderWorks) getContext().getLog().info("the encoder {} works again", encoder.version());
        if (!works && encoderWorks)
            getContext()
                    .getLog()
                    .warn("the encoder {} fails, so recall goes by words alone: {}", encoder.version(), failure);
        encoderWorks = works;
    }

    private static Command ended(
            Purpose purpose,
            List<CompletableFuture<Embedding>> making,
            CompletableFuture<List<Embedding>> meaning,
            @Nullable Throwable failure) {
        List<Embedding> made = new ArrayList<>();
        for (CompletableFuture<Embedding> one : making) if (!one.isCompletedExceptionally()) made.add(one.join());
        made.addAll(meaning.getNow(List.of()));
        return new EncodingEnded(purpose, made, failure == null ? "" : String.valueOf(failure));
    }

    private int publish(List<Thumb> thumbs) {
        for (Thumb thumb : thumbs) getContext().getSystem().eventStream().tell(new EventStream.Publish<>(thumb));
        return thumbs.size();
    }
}
