package dev.darm.gateway.port;

import akka.NotUsed;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import dev.darm.agent.Agent;
import dev.darm.agent.Agents;
import dev.darm.agent.Answer;
import dev.darm.agent.Backlog;
import dev.darm.agent.Find;
import dev.darm.agent.Outdating;
import dev.darm.branch.BranchLedger;
import dev.darm.branch.record.Authors;
import dev.darm.broadcast.Broadcaster;
import dev.darm.codec.ByteReader;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.ledger.BlockCopy;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.Evidence;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.block.PayloadRules;
import dev.darm.ledger.block.SeatChange;
import dev.darm.ledger.chain.LogQuestion;
import dev.darm.memory.claim.FedNames;
import dev.darm.memory.consolidation.Consolidator;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.forgetting.Forgetting;
import dev.darm.memory.forgetting.ForgettingMessage;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.library.Library;
import dev.darm.memory.longterm.ForgetRequest;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.recall.Care;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MeaningGap;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.Portion;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.shortterm.StmShards;
import dev.darm.metrics.Meter;
import dev.darm.metrics.Meters;
import dev.darm.model.ModelTerms;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The node behind the HTTP interface: asks its actors and shows what they say. */
public final class NodePort implements GatewayPort {

    /** The score of a find with which nobody needs to be told that a better one may yet come. */
    private static final double FAIR_FIND = 0.5;

    /** So long a reply waits to learn what more is to be said of it. */
    private static final Duration FOR_A_REMARK = Duration.ofMillis(300);

    private static final int NEWEST_BLOCKS = 10;

    /** The actors that requests are for. */
    public record Rooms(
            Agents agents,
            ActorRef<Backlog.Command> backlog,
            ActorRef<Library.Command> library,
            StmShards shortTerm,
            ActorRef<LongTermMemory.Command> longTerm,
            ActorRef<Recall.Command> recall,
            ActorRef<Validator.Command> ledger,
            ActorRef<Broadcaster.Command> broadcast,
            ActorRef<KnowledgeKeeper.Command> knowledge,
            Optional<ActorRef<Consolidator.Command>> consolidator,
            Optional<ActorRef<Forgetting.Command>> forgetting,
            Optional<ActorRef<BranchLedger.Command>> branches,
            Authors authors,
            Optional<ActorRef<BlockCopy.Command>> copy,
            ActorRef<VitalsKeeper.Command> vitals,
            Supplier<SortedMap<String, String>> asleep,
            Supplier<SortedMap<String, String>> givenUp,
            Isolation isolation,
            Genesis genesis) {}

    private final ActorSystem<?> system;
    private final String node;
    private final StatusViews statuses;
    private final GatewaySettings settings;
    private final Rooms rooms;
    private final ChainViews chain;
    private final AuditViews audit;
    private final BranchViews branches;
    private final NodeParts parts;
    private final StartGate gate;
    private final Supplier<String> page;
    private final Meters meters;
    private final RulesViews rules;
    private final World world;
    private final EventFeed events;
    private final ProvenanceViews provenance;
    private final EntryViews remembered;
    private final DocumentViews documents;
    private final DocumentIntake intake;
    private final SurroundingsViews surroundings;
    private final AtomicLong turns = new AtomicLong();

    /**
     * The port of the node {@code node}.
     *
     * @param listed the nodes of the deployment by name, each with the address of its HTTP interface
     * @param rules for payloads, by which the chain is checked
     * @param parts of the node
     * @param page writes the node's meters as Prometheus reads them
     */
    public static NodePort create(
            ActorSystem<?> system,
            String node,
            Map<String, String> listed,
            GatewaySettings settings,
            DocumentReader.Limits limits,
            PayloadRules rules,
            Rooms rooms,
            NodeParts parts,
            Supplier<String> page) {
        return new NodePort(system, node, listed, settings, limits, rules, rooms, parts, page);
    }

    private NodePort(
            ActorSystem<?> system,
            String node,
            Map<String, String> listed,
            GatewaySettings settings,
            DocumentReader.Limits limits,
            PayloadRules rules,
            Rooms rooms,
            NodeParts parts,
            Supplier<String> page) {
        this.system = system;
        this.node = node;
        this.statuses = new StatusViews(system, node, Map.copyOf(listed), rooms, parts);
        this.settings = settings;
        this.rooms = rooms;
        this.chain =
                new ChainViews(rooms.genesis(), rules, rooms.ledger(), rooms.copy(), system, settings.lookTimeout());
        this.branches = new BranchViews(rooms.branches(), rooms.authors(), system, settings.lookTimeout());
        this.parts = parts;
        this.gate = new StartGate(parts, system, settings.lookTimeout());
        this.page = page;
        this.rules = new RulesViews(rules, rooms.ledger(), system, settings.lookTimeout());
        this.world = WorldExtension.of(system);
        this.meters = world.meters();
        this.audit = new AuditViews(rooms.genesis(), chain, world::now);
        this.events = EventFeed.start(system, settings.eventsBuffer());
        this.documents = new DocumentViews(rooms.library(), system, settings.lookTimeout());
        this.intake = new DocumentIntake(rooms.library(), system, settings, limits, parts);
        this.provenance = new ProvenanceViews(this, gate, rooms, chain, system, settings, node);
        this.remembered = new EntryViews(provenance, rooms);
        this.surroundings = new SurroundingsViews(rooms.library(), system, provenance);
    }

    private <C, R> CompletionStage<R> ask(ActorRef<C> actor, Function<ActorRef<R>, C> request, Duration timeout) {
        return AskPattern.ask(actor, request, timeout, system.scheduler());
    }

    private <C, R> CompletionStage<R> look(ActorRef<C> actor, Function<ActorRef<R>, C> request) {
        return ask(actor, request, settings.lookTimeout());
    }

    // ------------------------------------------------------------ questions

    @Override
    public CompletionStage<AnswerView> ask(String question, MemoryFilter filter, ModelTerms terms) {
        return withPrecedence(answer(question, filter, terms));
    }

    /** Has learning give way until {@code reply} is there. */
    private <T> CompletionStage<T> withPrecedence(CompletionStage<T> reply) {
        if (!world.precedence().isNeeded()) return reply;
        rooms.backlog().tell(new Backlog.Asked(true));
        return reply.whenComplete((_, _) -> rooms.backlog().tell(new Backlog.Asked(false)));
    }

    private CompletionStage<AnswerView> answer(String question, MemoryFilter filter, ModelTerms terms) {
        long asked = world.nanoTime();
        ActorRef<Agent.Command> agent = rooms.agents().forTurn(turns.getAndIncrement());
        return gate.onceCaughtUp(() -> this.<Agent.Command, Answer>ask(
                        agent, ref -> new Agent.Ask(question, filter, terms, ref), settings.askTimeout()))
                .thenCompose(answer -> gate.orStarting(answer, answer.abstained()))
                .thenCompose(answer -> surroundings.shown(
                        question,
                        filter,
                        answer,
                        node,
                        withIsolation(
                                answer.abstained() && !answer.late()
                                        ? pending()
                                        : CompletableFuture.completedStage(Learning.Pending.NONE))))
                .thenApply(answer -> {
                    meters.time(Meter.ANSWER_TIME, world.nanoTime() - asked);
                    if (answer.abstained()) meters.count(Meter.ABSTENTIONS, 1);
                    return answer;
                });
    }

    @Override
    public CompletionStage<Boolean> onTime() {
        return gate.onceOnTime(() -> CompletableFuture.completedStage(true));
    }

    @Override
    public CompletionStage<Boolean> caughtUp() {
        return gate.caughtUp();
    }

    @Override
    public CompletionStage<FindsView> recall(String text, int most, boolean quick, MemoryFilter filter) {
        return withPrecedence(finds(text, most, quick, filter));
    }

    private CompletionStage<FindsView> finds(String text, int most, boolean quick, MemoryFilter filter) {
        Care care = quick ? Care.quickFor(most) : Care.FULL;
        long asked = world.nanoTime();
        return gate.onceCaughtUp(() -> this.<Recall.Command, Found>ask(
                        rooms.recall(), ref -> new Recall.Search(text, care, filter, ref), settings.askTimeout()))
                .thenCompose(found -> withUpdatesRead(text, most, found, Optional.empty()))
                .thenCompose(found -> {
                    LocalDate today = LocalDate.ofInstant(world.now(), ZoneOffset.UTC);
                    List<Find> finds = found instanceof Found.Context context
                            ? Outdating.marked(Find.of(text, context, most), text, context, today)
                            : List.<Find>of();
                    meters.time(Meter.RECALL_TIME, world.nanoTime() - asked);
                    CompletionStage<List<FindView>> shown = finds.isEmpty()
                            ? gate.startedFirst().thenApply(ready -> List.of())
                            : surroundings.shown(finds, filter);
                    boolean fair = finds.stream().anyMatch(one -> one.score() >= FAIR_FIND);
                    CompletionStage<Learning.Pending> pending = !fair
                            // the finds are worth more than a remark on them
                            ? pending().exceptionally(failure -> Learning.Pending.NONE)
                            : gap().thenApply(Learning.Pending::despiteAFind);
                    return shown.thenCombine(
                            withIsolation(pending), (all, left) -> new FindsView(all, left.note(), node));
                });
    }

    /** @param read what the reranker was given last: the same once more would get no answer either */
    private CompletionStage<Found> withUpdatesRead(String text, int most, Found found, Optional<Portion> read) {
        if (!(found instanceof Found.Context context)) return CompletableFuture.completedStage(found);
        Optional<Portion> next = Outdating.toRead(text, context, most);
        if (next.isEmpty() || next.equals(read)) return CompletableFuture.completedStage(found);
        return this.<Recall.Command, Found>ask(
                        rooms.recall(), ref -> new Recall.Read(text, context, next.get(), ref), settings.askTimeout())
                .thenCompose(more -> withUpdatesRead(text, most, more, next));
    }

    private CompletionStage<Learning.Pending> pending() {
        return withGap(learning(false));
    }

    private CompletionStage<Learning.Pending> withGap(CompletionStage<LearningView> learning) {
        return learning.thenCombine(gap(), Learning.Pending::new);
    }

    private CompletionStage<Learning.Pending> withIsolation(CompletionStage<Learning.Pending> pending) {
        return pending.thenApply(left -> left.with(rooms.isolation().note()));
    }

    private CompletionStage<MeaningGap> gap() {
        return this.<Recall.Command, MeaningGap>ask(rooms.recall(), Recall.GetGap::new, FOR_A_REMARK)
                .exceptionally(busy -> MeaningGap.NONE);
    }

    /** @param fresh whether this node counts anew first */
    private CompletionStage<LearningView> learning(boolean fresh) {
        return this.<Backlog.Command, Backlog.Waiting>look(rooms.backlog(), ref -> new Backlog.Get(fresh, ref))
                .thenApply(Learning::view);
    }

    @Override
    public CompletionStage<Boolean> feedback(String answerId, Vote vote, boolean binding) {
        List<ActorRef<Agent.Command>> authors = rooms.agents().authorOf(answerId);
        if (authors.isEmpty()) return CompletableFuture.completedFuture(false);
        return this.<Agent.Command, Agent.Heeded>look(
                        authors.getFirst(), ref -> new Agent.Feedback(answerId, vote == Vote.UP, binding, ref))
                .thenApply(Agent.Heeded::known);
    }

    @Override
    public CompletionStage<Integer> pardon(String question) {
        return look(rooms.recall(), ref -> new Recall.Pardon(question, ref));
    }

    // ------------------------------------------------------------ documents

    @Override
    public CompletionStage<Receipt> ingest(Feed feed) {
        return gate.onceOnTime(() -> intake.take(feed));
    }

    // --------------------------------------------------------------- memory

    @Override
    public CompletionStage<List<MemoryView>> memory(String text, int limit, MemoryFilter filter) {
        return gate.onceCaughtUp(() -> remembered.list(text, limit, filter));
    }

    @Override
    public CompletionStage<Optional<MemoryView>> memoryEntry(String id) {
        return gate.onceCaughtUp(() -> remembered.entry(id))
                .thenCompose(found -> gate.orStarting(found, found.isEmpty()));
    }

    @Override
    public CompletionStage<DocumentsView> documents(String below, int limit) {
        return documents.list(below, limit);
    }

    @Override
    public CompletionStage<Optional<DocumentView>> document(String uri) {
        return documents.read(uri, provenance::legible);
    }

    @Override
    public CompletionStage<ChangeView> changeValidators(String change) {
        SeatChange wanted;
        try {
            wanted = ByteReader.readAll(HexFormat.of().parseHex(change), SeatChange::read);
        } catch (IllegalArgumentException | MalformedBytes e) {
            throw Refusal.badRequest(
                    "bad-change",
                    "no change of the validators: " + e.getMessage(),
                    "what `./darm validators join`, leave, rotate or approve wrote");
        }
        return submit(
                wanted.payload(),
                wanted.words(),
                "the change",
                "a change of the validators of now, approved as `./darm validators --help` says");
    }

    @Override
    public CompletionStage<ChangeView> accuse(String evidence) {
        Evidence read;
        try {
            read = ByteReader.readAll(HexFormat.of().parseHex(evidence), Evidence::read);
        } catch (IllegalArgumentException | MalformedBytes e) {
            throw Refusal.badRequest(
                    "bad-evidence", "no evidence: " + e.getMessage(), "what `./darm chain light` wrote of a fork");
        }
        return submit(
                read.payload(),
                "the validator " + read.validator() + " loses its seat",
                "the evidence",
                "two statements of a validator of now, signed by it on this chain");
    }

    /** Gives the ledger a payload that changes who decides; {@code words} say what it comes to. */
    private CompletionStage<ChangeView> submit(Payload payload, String words, String what, String expected) {
        return this.<Validator.Command, Validator.SubmitReply>ask(
                        rooms.ledger(), ref -> new Validator.Submit(payload, ref), settings.ingestTimeout())
                .thenApply(reply -> switch (reply) {
                    case Validator.Queued(Hash hash) -> new ChangeView(hash.hex(), words);
                    case Validator.Refused(Hash hash, String why) ->
                        throw new Refusal(409, "refused", what + " is refused: " + why, expected);
                });
    }

    @Override
    public CompletionStage<ForgottenView> forget(String id, Reason reason) {
        Hash hash;
        try {
            hash = Hash.ofHex(id);
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest(
                    "bad-id", "'" + id + "' is no id", "64 hexadecimal digits: a commitment or claim id");
        }
        ActorRef<Forgetting.Command> forgetting = rooms.forgetting()
                .orElseThrow(() -> new Refusal(
                        503,
                        "no-head",
                        "node " + node + " is no head and cannot ask the heads",
                        "a node with the role head"));
        return gate.onceCaughtUp(() -> this.<Forgetting.Command, ForgettingMessage.Outcome>ask(
                        forgetting,
                        ref -> new Forgetting.Forget(hash, ForgetRequest.Reason.valueOf(reason.name()), ref),
                        settings.ingestTimeout()))
                .thenCompose(outcome -> gate.orStarting(outcome, outcome instanceof ForgettingMessage.Outcome.Unknown))
                .thenApply(outcome -> switch (outcome) {
                    case ForgettingMessage.Outcome.Forgotten(List<Hash> commitments, long height) ->
                        new ForgottenView(commitments.stream().map(Hash::hex).toList(), height);
                    case ForgettingMessage.Outcome.Late(String why) ->
                        throw new Refusal(
                                504,
                                "not-agreed",
                                "not forgotten: " + why,
                                "a quorum of heads in reach; ask again, it does no harm");
                    case ForgettingMessage.Outcome.Unknown(long forgottenAt) ->
                        throw Refusal.notFound(
                                forgottenAt > 0 ? "forgotten" : "unknown-entry",
                                forgottenAt > 0
                                        ? id + " was forgotten at height " + forgottenAt
                                        : "long-term memory holds nothing with the id '" + id + "'",
                                "the id of an entry of long-term memory");
                });
    }

    // ---------------------------------------------------------------- chain

    @Override
    public CompletionStage<ChainView> chain() {
        return chain.summary(NEWEST_BLOCKS);
    }

    @Override
    public CompletionStage<Optional<BlockView>> block(long height) {
        return chain.block(height);
    }

    @Override
    public CompletionStage<Optional<LightView>> light(long height) {
        return chain.light(height);
    }

    @Override
    public CompletionStage<BlocksView> blocks(long height) {
        return chain.page(height);
    }

    @Override
    public CompletionStage<Optional<ByteString>> log(LogQuestion question) {
        return chain.log(question);
    }

    @Override
    public CompletionStage<Optional<ProofView>> proof(long height, int position) {
        return chain.proof(height, position);
    }

    @Override
    public CompletionStage<ChainCheck> verifyChain() {
        return chain.verify();
    }

    @Override
    public AuditPort audit() {
        return audit;
    }

    @Override
    public RulesPort rules() {
        return rules;
    }

    @Override
    public ProvenancePort provenance() {
        return provenance;
    }

    @Override
    public TraversalPort traversal() {
        return new TraversalViews(this, rooms.knowledge(), provenance, gate, system, settings.askTimeout());
    }

    @Override
    public BranchPort branches() {
        return branches;
    }

    // --------------------------------------------------------------- status

    @Override
    public CompletionStage<StatusView> status() {
        return parts.look(settings.lookTimeout()).thenCombine(withGap(learning(true)), statuses::of);
    }

    @Override
    public CompletionStage<StatusView> statusOf(FedNames fed) {
        CompletionStage<Backlog.Waiting> waiting = look(rooms.backlog(), ref -> new Backlog.GetOf(fed, ref));
        return parts.look(settings.lookTimeout()).thenCombine(withGap(waiting.thenApply(Learning::view)), statuses::of);
    }

    @Override
    public CompletionStage<FleetView> fleet(int last) {
        CompletionStage<Map<String, List<VitalsKeeper.Moment>>> earlier = last > 1
                ? this.<VitalsKeeper.Command, Map<String, List<VitalsKeeper.Moment>>>look(
                                rooms.vitals(), VitalsKeeper.GetEarlier::new)
                        .exceptionally(slowDisk -> Map.of())
                : CompletableFuture.completedStage(Map.of());
        return this.<VitalsKeeper.Command, VitalsKeeper.History>look(rooms.vitals(), VitalsKeeper.Get::new)
                .thenCombine(earlier, (history, before) -> FleetViews.of(history, before, node, last));
    }

    @Override
    public CompletionStage<Map<String, Integer>> shards(String kind) {
        return statuses.shards(kind, settings.lookTimeout());
    }

    @Override
    public CompletionStage<String> metrics() {
        return parts.look(settings.scrapeTimeout()).thenApply(look -> page.get());
    }

    @Override
    public Source<EventView, NotUsed> events() {
        return events.source();
    }
}
