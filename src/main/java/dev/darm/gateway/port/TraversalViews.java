package dev.darm.gateway.port;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import dev.darm.agent.Outdating;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.DocumentStatus;
import dev.darm.memory.knowledge.Audit;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.Trail;
import dev.darm.memory.knowledge.Traversal;
import dev.darm.memory.recall.MemoryFilter;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The knowledge graph of a node as users see it. */
final class TraversalViews implements TraversalPort {

    /** Of the claims of a reply so many are searched for, to see whether another has taken their place. Chosen: a search takes 10 ms. */
    private static final int MOST_SEARCHED = 100;

    private static final int COMPARED = 10;
    private static final int AT_ONCE = 2;

    private final GatewayPort port;
    private final ActorRef<KnowledgeKeeper.Command> keeper;
    private final ProvenanceViews provenance;
    private final StartGate gate;
    private final ActorSystem<?> system;
    private final Duration timeout;

    TraversalViews(
            GatewayPort port,
            ActorRef<KnowledgeKeeper.Command> keeper,
            ProvenanceViews provenance,
            StartGate gate,
            ActorSystem<?> system,
            Duration timeout) {
        this.port = port;
        this.keeper = keeper;
        this.provenance = provenance;
        this.gate = gate;
        this.system = system;
        this.timeout = timeout;
    }

    private <R> CompletionStage<R> ask(Function<ActorRef<R>, KnowledgeKeeper.Command> request) {
        return gate.onceCaughtUp(() -> AskPattern.ask(keeper, request, timeout, system.scheduler()));
    }

    @Override
    public CompletionStage<TrailsView> between(String from, String to, boolean shortest) {
        Traversal.Way way = shortest ? Traversal.Way.SHORTEST : Traversal.Way.SUREST;
        return trails(ref -> new KnowledgeKeeper.Connect(from, to, way, ref));
    }

    @Override
    public CompletionStage<TrailsView> around(String name, int most) {
        return trails(ref -> new KnowledgeKeeper.Around(name, most, ref));
    }

    private CompletionStage<TrailsView> trails(
            Function<ActorRef<KnowledgeKeeper.Trails>, KnowledgeKeeper.Command> request) {
        return ask(request)
                .thenCompose(found -> views(found.trails()).thenApply(paths -> new TrailsView(paths, found.unknown())));
    }

    @Override
    public CompletionStage<ExaminedView> audit(Claim claim) {
        return this.<Audit>ask(ref -> new KnowledgeKeeper.Examine(claim, ref))
                .thenCompose(audit ->
                        views(audit.supporting()).thenCombine(views(audit.contradicting()), ExaminedView::new));
    }

    @Override
    public CompletionStage<LawsView> laws() {
        return this.<KnowledgeKeeper.Laws>ask(KnowledgeKeeper.ListLaws::new)
                .thenApply(found -> new LawsView(found.laws().stream()
                        .map(law ->
                                new LawView(law.kind().name(), law.relation(), law.other(), law.learned(), law.words()))
                        .toList()));
    }

    /** Without those that lost a claim meanwhile. */
    private CompletionStage<List<TrailView>> views(List<Trail> trails) {
        List<Hash> ids = trails.stream()
                .flatMap(trail -> trail.claims().stream())
                .distinct()
                .toList();
        return provenance
                .entries(ids)
                .thenCompose(entries -> past(ids.stream()
                                .map(entries::get)
                                .filter(Objects::nonNull)
                                .toList())
                        .thenApply(past -> trails.stream()
                                .filter(trail -> entries.keySet().containsAll(trail.claims()))
                                .map(trail -> new TrailView(
                                        trail.said(),
                                        trail.claims().stream()
                                                .<SideView>map(
                                                        id -> provenance.side(Objects.requireNonNull(entries.get(id))))
                                                .toList(),
                                        past.stream()
                                                .filter(one -> trail.claims().contains(Hash.ofHex(one.id())))
                                                .toList()))
                                .toList()));
    }

    private CompletionStage<List<PastView>> past(List<LongTermEntry> entries) {
        return Source.from(entries)
                .take(MOST_SEARCHED)
                .mapAsync(AT_ONCE, this::past)
                .mapConcat(one -> one.stream().toList())
                .runWith(Sink.seq(), system);
    }

    /** As {@code ask} and {@code recall} see it. */
    private CompletionStage<Optional<PastView>> past(LongTermEntry entry) {
        String id = entry.claim().id().hex();
        Optional<String> status = DocumentStatus.in(entry.heading())
                .filter(any -> SourceRef.uris(entry.sources()).size() == 1);
        if (status.isPresent())
            return CompletableFuture.completedStage(Optional.of(new PastView(id, null, status.get())));
        return port.recall(Outdating.withoutValue(entry.claim().text()), COMPARED, true, MemoryFilter.NONE)
                .thenApply(finds -> finds.found().stream()
                        .filter(find -> find.id().equals(id) && find.outdatedBy() != null)
                        .findFirst()
                        .map(find -> new PastView(id, find.outdatedBy(), null)));
    }
}
