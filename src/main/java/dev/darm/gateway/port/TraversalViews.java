package dev.darm.gateway.port;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.knowledge.Audit;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.Trail;
import dev.darm.memory.knowledge.Traversal;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/** The knowledge graph of a node as users see it. */
final class TraversalViews implements TraversalPort {

    private final ActorRef<KnowledgeKeeper.Command> keeper;
    private final ProvenanceViews provenance;
    private final StartGate gate;
    private final ActorSystem<?> system;
    private final Duration timeout;

    TraversalViews(
            ActorRef<KnowledgeKeeper.Command> keeper,
            ProvenanceViews provenance,
            StartGate gate,
            ActorSystem<?> system,
            Duration timeout) {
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
        return provenance.entries(ids).thenApply(entries -> trails.stream()
                .filter(trail -> entries.keySet().containsAll(trail.claims()))
                .map(trail -> new TrailView(
                        trail.said(),
                        trail.claims().stream()
                                .<SideView>map(id -> provenance.side(Objects.requireNonNull(entries.get(id))))
                                .toList()))
                .toList());
    }
}
