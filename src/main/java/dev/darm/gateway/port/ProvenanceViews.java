package dev.darm.gateway.port;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.japi.function.Function;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import dev.darm.agent.Agent;
import dev.darm.agent.AgentNews;
import dev.darm.agent.Course;
import dev.darm.agent.Episode;
import dev.darm.codec.Hash;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.library.Library;
import dev.darm.memory.library.LibraryMessage;
import dev.darm.memory.longterm.BodyStore;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.SourceRecord;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.shortterm.StmEntry;
import dev.darm.memory.shortterm.StmLapsed;
import dev.darm.memory.shortterm.StmRequest;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.world.Stages;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Provenance for people and agents: who said what, who agreed, and what speaks against it. */
final class ProvenanceViews implements ProvenancePort {

    private final StartGate gate;
    private final NodePort.Rooms rooms;
    private final ActorSystem<?> system;
    private final GatewaySettings settings;
    private final String node;
    private final World world;
    private final StoredWords kept;
    private final WordViews words;
    private final ConflictViews conflicts;
    private final Attestations attestations;
    private final Disputes disputes;
    private final HistoryViews histories;
    private volatile int heads;

    ProvenanceViews(
            NodePort port,
            StartGate gate,
            NodePort.Rooms rooms,
            ChainViews chain,
            ActorSystem<?> system,
            GatewaySettings settings,
            String node) {
        this.gate = gate;
        this.rooms = rooms;
        this.system = system;
        this.settings = settings;
        this.node = node;
        this.world = WorldExtension.of(system);
        this.attestations = new Attestations(this, rooms, system);
        this.disputes = new Disputes(this, rooms, system);
        this.kept = new StoredWords(this, port, attestations, rooms, system, settings);
        this.words = new WordViews(this, port, kept, disputes, rooms, system, settings, node);
        this.conflicts = new ConflictViews(this, rooms, new EntryViews(this, rooms));
        this.histories = new HistoryViews(this, port, rooms, chain, words, conflicts, disputes, attestations);
        this.heads = rooms.genesis().validators().size();
        rooms.ledger()
                .tell(new Validator.WatchValidators(
                        system.systemActorOf(countHeads(), "gateway-heads", Props.empty())));
    }

    private Behavior<ValidatorSet> countHeads() {
        return Behaviors.receiveMessage(validators -> {
            heads = validators.size();
            return Behaviors.same();
        });
    }

    <C, R> CompletionStage<R> look(ActorRef<C> actor, Function<ActorRef<R>, C> request) {
        return ask(actor, request, settings.lookTimeout());
    }

    private <C, R> CompletionStage<R> ask(ActorRef<C> actor, Function<ActorRef<R>, C> request, Duration timeout) {
        return AskPattern.ask(actor, request, timeout, system.scheduler());
    }

    // ------------------------------------------------------------- support

    /** The entries of long-term memory with these claim ids or commitments, those that are there. */
    CompletionStage<SortedMap<Hash, LongTermEntry>> entries(List<Hash> ids) {
        return ids.isEmpty()
                ? CompletableFuture.completedFuture(new TreeMap<>())
                : this.<LongTermMemory.Command, LongTermMemory.Entries>look(
                                rooms.longTerm(), ref -> new LongTermMemory.Get(ids, ref))
                        .thenApply(LongTermMemory.Entries::entries);
    }

    /** The same entries, each with who stands behind it. */
    CompletionStage<Map<Hash, SideView>> sides(List<Hash> ids, MemoryFilter filter) {
        return entries(ids).thenApply(found -> {
            Map<Hash, SideView> sides = new TreeMap<>();
            found.forEach((id, entry) -> sides.put(id, side(filter.ofTheAsker(entry))));
            return sides;
        });
    }

    /** Tells for each of {@code entries} the other sides of its contests. */
    CompletionStage<java.util.function.Function<LongTermEntry, List<SideView>>> rivals(
            Collection<LongTermEntry> entries) {
        return sides(
                        entries.stream()
                                .flatMap(entry -> entry.rivals().stream())
                                .distinct()
                                .toList(),
                        MemoryFilter.NONE)
                .thenApply(known -> entry -> entry.rivals().stream()
                        .map(known::get)
                        .filter(Objects::nonNull)
                        .toList());
    }

    @Override
    public CompletionStage<Map<String, StandingView>> standings(List<Hash> claims) {
        return gate.onceCaughtUp(() -> entries(claims)).thenApply(found -> {
            Map<String, StandingView> standings = new TreeMap<>();
            found.forEach((id, entry) -> standings.put(
                    id.hex(),
                    new StandingView(
                            entry.standing().name(),
                            entry.sources().stream().map(SourceRef::uri).toList())));
            return standings;
        });
    }

    String support(LongTermEntry entry) {
        return Support.of(entry, heads);
    }

    SideView side(LongTermEntry entry) {
        return new SideView(
                entry.claim().id().hex(),
                entry.claim().text(),
                Support.of(entry, heads),
                MemoryViews.sources(entry.mentions()),
                entry.promotedAt().toString());
    }

    // ------------------------------------------------------------ remember

    @Override
    public CompletionStage<RememberedView> remember(Word word, Predicate<String> beside) {
        // a node that starts does not know yet what the word corrects
        return gate.startedOrAlone().thenCompose(ready -> words.remember(word, beside));
    }

    @Override
    public CompletionStage<ReplacedView> retract(String source, Hash claimId) {
        return gate.inTouchFirst().thenCompose(ready -> words.retract(source, claimId));
    }

    /** {@code document} as anybody may read it; no word before this node knows what was forgotten. */
    CompletionStage<Document> legible(Document document) {
        return AgentSource.of(document.uri()).isPresent()
                ? gate.startedFirst().thenCompose(ready -> kept.withoutForgotten(document))
                : CompletableFuture.completedStage(document);
    }

    // ------------------------------------------------------------- history

    @Override
    public CompletionStage<HistoryView> history(String claim, Optional<Asker> asker) {
        return gate.onceCaughtUp(() -> histories.of(claim, asker));
    }

    // ------------------------------------------------------------- explain

    @Override
    public CompletionStage<CourseView> explain(String id) {
        Refusal unknown = Refusal.notFound(
                "unknown-answer",
                node + " remembers no answer with the id '" + id + "'",
                "the id of one of the latest answers of this node since its start; the id begins with the name of the node that gave it");
        List<ActorRef<Agent.Command>> authors = rooms.agents().authorOf(id);
        if (authors.isEmpty()) throw unknown;
        return this.<Agent.Command, Agent.Explained>look(authors.getFirst(), ref -> new Agent.Explain(id, ref))
                .thenCompose(explained -> {
                    Course course = explained.course().orElseThrow(() -> unknown);
                    return Source.from(course.stages())
                            .mapAsync(1, this::stage)
                            .runWith(Sink.seq(), system)
                            .thenApply(stages -> new CourseView(id, course.question(), stages, node));
                });
    }

    @Override
    public CompletionStage<EpisodesView> episodes() {
        return Stages.all(rooms.agents().all().stream()
                        .map(agent -> this.<Agent.Command, Agent.Episodes>look(agent, Agent.GetEpisodes::new))
                        .toList())
                .thenApply(all -> new EpisodesView(
                        all.stream()
                                .flatMap(one -> one.episodes().reversed().stream())
                                .sorted(Comparator.comparing(Episode::at).reversed())
                                .map(EpisodeView::of)
                                .toList(),
                        node));
    }

    private CompletionStage<StageView> stage(Course.Stage stage) {
        if (stage.kind() == Course.Kind.THOUGHT)
            return Source.from(stage.claims())
                    .mapAsync(1, this::isHeld)
                    .runWith(Sink.fold(0, (count, held) -> held ? count + 1 : count), system)
                    .thenApply(held -> new StageView(stage.kind().name(), stage.shown(held), List.of()));
        return Source.from(stage.claims())
                .mapAsync(1, this::standing)
                .mapConcat(found -> found.stream().toList())
                .runWith(Sink.seq(), system)
                .thenApply(claims -> new StageView(stage.kind().name(), stage.said(), claims));
    }

    private CompletionStage<Boolean> isHeld(Hash id) {
        return entries(List.of(id))
                .thenCompose(known -> known.isEmpty()
                        ? inShortTerm(id).thenApply(found -> found.entry().isPresent())
                        : CompletableFuture.completedStage(
                                known.firstEntry().getValue().standing() != LongTermEntry.Standing.WITHDRAWN));
    }

    /** A claim as it stands now, in either tier. */
    CompletionStage<Optional<SideView>> standing(Hash id) {
        return entries(List.of(id))
                .thenCompose(known -> known.isEmpty()
                        ? inShortTerm(id).thenApply(found -> found.entry().map(ProvenanceViews::side))
                        : CompletableFuture.completedStage(
                                Optional.of(side(known.firstEntry().getValue()))));
    }

    CompletionStage<StmShard.Found> inShortTerm(Hash id) {
        return look(rooms.shortTerm().of(id), ref -> new StmShard.Find(id, ref));
    }

    static SideView side(StmEntry entry) {
        return new SideView(
                entry.id().hex(),
                entry.claim().text(),
                Support.ofShortTerm(entry.sources(), entry.state() == StmEntry.State.REJECTED),
                MemoryViews.sources(entry.mentions()),
                entry.createdAt().toString());
    }

    // -------------------------------------------------------------- export

    @Override
    public CompletionStage<ExportView> export(long before, int most) {
        return gate.onceCaughtUp(() -> this.<LongTermMemory.Command, LongTermMemory.Page>look(
                        rooms.longTerm(), ref -> new LongTermMemory.ListEntries(before, most, ref)))
                .thenApply(page -> new ExportView(
                        page.entries().stream().map(this::exported).toList(),
                        page.next().orElse(null)));
    }

    private ExportedView exported(LongTermEntry entry) {
        return new ExportedView(
                entry.claim().id().hex(),
                entry.claim().text(),
                entry.claim().triple().orElse(null),
                MemoryViews.sources(entry.mentions()),
                entry.standing().name(),
                Support.of(entry, heads),
                entry.confidence(),
                entry.commitment().hex(),
                entry.height(),
                entry.turns().stream().map(Instant::toString).toList(),
                entry.supersededBy().map(Hash::hex).orElse(null));
    }

    @Override
    public CompletionStage<ArchiveView> archive() {
        return Source.from(rooms.shortTerm().shards())
                .mapAsync(1, shard -> this.<StmShard.Command, StmShard.Lapsed>look(shard, StmShard.ListLapsed::new))
                .mapAsync(
                        1,
                        lapsed -> notAgreedOn(lapsed.claims())
                                .thenApply(claims -> new ArchiveView(claims, lapsed.full(), node)))
                .runWith(Sink.seq(), system)
                .thenApply(parts -> new ArchiveView(
                        parts.stream().flatMap(part -> part.claims().stream()).toList(),
                        parts.stream().anyMatch(ArchiveView::full),
                        node));
    }

    private CompletionStage<List<LapsedView>> notAgreedOn(List<StmLapsed> lapsed) {
        return entries(lapsed.stream().map(one -> one.id()).toList())
                .thenApply(known -> lapsed.stream()
                        .filter(one -> !known.containsKey(one.id()))
                        .map(one -> new LapsedView(
                                one.id().hex(),
                                MemoryViews.sources(one.sources(), ""),
                                one.why().name()))
                        .toList());
    }

    // --------------------------------------------------------------- graph

    @Override
    public CompletionStage<GraphView> graph(List<String> names, Optional<Asker> asker, int most) {
        return gate.onceCaughtUp(() -> this.<Library.Command, Library.Words>look(
                        rooms.library(), ref -> new Library.ListWords(names, asker, most + 1, ref)))
                .thenCompose(told ->
                        new GraphViews(this, conflicts, asker, settings.documentsInFlight(), system).of(told, most));
    }

    CompletionStage<Optional<Document>> document(String uri, Hash content) {
        return this.<Library.Command, LibraryMessage.Found>look(
                        rooms.library(), ref -> new Library.FetchDocument(uri, content, ref))
                .thenApply(LibraryMessage.Found::document);
    }

    // ----------------------------------------------------------- conflicts

    @Override
    public CompletionStage<ConflictsView> conflicts(Optional<Asker> asker) {
        return gate.onceCaughtUp(() -> disputes.latest(asker))
                .thenCompose(disputed -> conflicts
                        .open(asker)
                        .thenCombine(
                                conflicts.votedDown(asker),
                                (open, lost) -> new ConflictsView(open, disputed, lost, node)));
    }

    // ------------------------------------------------------------ feedback

    @Override
    public CompletionStage<SideView> judge(Hash id, boolean good) {
        return gate.onceCaughtUp(() -> standing(id)).thenApply(found -> {
            SideView claim = found.orElseThrow(() -> HistoryViews.unknown(id, Optional.empty()));
            List<Hash> claims = List.of(Hash.ofHex(claim.id()));
            rooms.shortTerm()
                    .tellAll(new StmShard.Reinforce(
                            claims, good ? StmRequest.Signal.APPROVED : StmRequest.Signal.DISAPPROVED));
            system.eventStream().tell(new EventStream.Publish<>(new AgentNews.Judged(claims, good)));
            return claim;
        });
    }

    // ------------------------------------------------------------ withdraw

    @Override
    public CompletionStage<WithdrawnView> withdraw(String source) {
        // a node that is starting has not heard yet what others were told
        return gate.inTouchFirst().thenCompose(ready -> withdrawAll(source));
    }

    private CompletionStage<WithdrawnView> withdrawAll(String source) {
        SourceScope scope = new SourceScope(source);
        return this.<Library.Command, Library.Documents>look(
                        rooms.library(), ref -> new Library.ListDocuments(scope, ref))
                .thenCombine(
                        record(scope),
                        (documents, record) ->
                                withdraw(source, documents.documents().keySet(), record))
                .thenCompose(withdrawn -> withdrawn);
    }

    private CompletionStage<WithdrawnView> withdraw(String source, Collection<String> documents, SourceRecord record) {
        TreeSet<String> uris = new TreeSet<>(documents);
        uris.addAll(record.uris());
        boolean inNoBlock = record.held() == 0 && record.withdrawn().isEmpty();
        if (uris.isEmpty() && inNoBlock)
            throw Refusal.notFound(
                    "unknown-source",
                    "nothing was ever read from '" + source + "'",
                    "a document, a folder, or agent:<name>, as answers name their sources; what only a swarm has takes `./darm swarm forget`");
        return empty(uris)
                .thenCompose(emptied -> (emptied > 0 || inNoBlock
                                ? attestations.withdrawn(source)
                                : CompletableFuture.completedStage(Optional.<Hash>empty()))
                        .thenApply(signed -> new WithdrawnView(
                                source,
                                emptied,
                                record.held(),
                                record.withdrawn(),
                                signed.map(Hash::hex).orElse(null))));
    }

    private CompletionStage<SourceRecord> record(SourceScope scope) {
        return ask(rooms.longTerm(), ref -> new LongTermMemory.GetSource(scope, ref), settings.ingestTimeout());
    }

    /** Feeds each of these documents anew without any text; how many said something before. */
    CompletionStage<Integer> empty(Collection<String> uris) {
        CompletionStage<Integer> emptied = CompletableFuture.completedFuture(0);
        List<String> all = List.copyOf(uris);
        for (int from = 0; from < all.size(); from += settings.documentsInFlight()) {
            List<String> some = all.subList(from, Math.min(all.size(), from + settings.documentsInFlight()));
            emptied = emptied.thenCompose(before -> emptyAtOnce(some).thenApply(more -> before + more));
        }
        return emptied;
    }

    private CompletionStage<Integer> emptyAtOnce(List<String> uris) {
        CompletionStage<Integer> emptied = CompletableFuture.completedFuture(0);
        for (String uri : uris)
            emptied = emptied.thenCombine(
                    this.<Library.Command, LibraryMessage.FeedReply>ask(
                            rooms.library(),
                            ref -> new Library.Feed(new Document(uri, world.now(), List.of()), ref),
                            settings.ingestTimeout()),
                    (before, reply) -> {
                        if (reply.outcome() == LibraryMessage.Outcome.FAILED)
                            throw new Refusal(
                                    503,
                                    "not-withdrawn",
                                    uri + " may not be withdrawn: " + reply.reason(),
                                    "try it again");
                        return before + (reply.outcome() == LibraryMessage.Outcome.ACCEPTED ? 1 : 0);
                    });
        return emptied;
    }

    /** The ids of those {@code claims} that were forgotten for good since they were told. */
    CompletionStage<List<Hash>> forgotten(List<ExtractedClaim> claims, Instant told) {
        return this.<LongTermMemory.Command, BodyStore.Forgotten>look(
                        rooms.longTerm(), ref -> new LongTermMemory.WereForgotten(claims, ref))
                .thenApply(forgotten -> forgotten.since(told));
    }
}
