package dev.darm.gateway.port;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.ProvenancePort.GraphView;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.library.Library;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.shortterm.StmEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The graph of what agents told of things by name, each word with what became of it. */
final class GraphViews {

    private final ProvenanceViews memory;
    private final ConflictViews conflicts;
    private final int inFlight;
    private final ActorSystem<?> system;

    GraphViews(ProvenanceViews memory, ConflictViews conflicts, int inFlight, ActorSystem<?> system) {
        this.conflicts = conflicts;
        this.memory = memory;
        this.inFlight = inFlight;
        this.system = system;
    }

    /** @param told more than {@code most} where not all are there */
    CompletionStage<GraphView> of(Library.Words told, int most) {
        return Source.from(told.words().values())
                .take(most)
                .mapAsync(inFlight, memory::document)
                .runFold(new ToldGraph(), ToldGraph::take, system)
                .thenCompose(graph -> supports(graph).thenCompose(supports -> forgotten(graph.beside(supports))
                        .thenApply(gone ->
                                graph.without(gone).view(supports, told.words().size() <= most))));
    }

    /** The library keeps a word though a claim of it was forgotten for good. */
    private CompletionStage<List<ToldGraph.Told>> forgotten(List<ToldGraph.Told> unknown) {
        return Source.from(unknown)
                .mapAsync(inFlight, one -> memory.forgotten(one.claims(), one.time())
                        .thenApply(ids -> ids.isEmpty() ? List.<ToldGraph.Told>of() : List.of(one)))
                .mapConcat(gone -> gone)
                .runWith(Sink.seq(), system);
    }

    /** Who stands behind each claim of {@code graph}, and what against it, by their ids in hexadecimal; without those that this node has in neither tier. */
    private CompletionStage<Map<String, ToldGraph.Standing>> supports(ToldGraph graph) {
        List<Hash> ids = graph.claims();
        return memory.entries(ids).thenCompose(agreed -> {
            Map<String, ToldGraph.Standing> supports = new HashMap<>();
            Map<Hash, Candidate> held = new HashMap<>();
            agreed.forEach((id, entry) -> {
                if (entry.standing().holds())
                    held.put(id, Disputes.candidate(entry.claim(), entry.sources(), entry.heading()));
            });
            return Source.from(ids)
                    .filterNot(agreed::containsKey)
                    .mapAsync(inFlight, memory::inShortTerm)
                    .mapConcat(found -> found.entry().stream().toList())
                    .runWith(Sink.seq(), system)
                    .thenCompose(young -> {
                        young.forEach(entry -> put(ProvenanceViews.side(entry), List.of(), supports));
                        for (StmEntry entry : young)
                            if (entry.state() != StmEntry.State.REJECTED)
                                held.put(
                                        entry.id(),
                                        Disputes.candidate(
                                                entry.claim(),
                                                entry.sources(),
                                                entry.extracted().heading()));
                        return conflicts.withRivals(young.stream()
                                .filter(entry -> entry.state() == StmEntry.State.REJECTED)
                                .toList());
                    })
                    .thenAccept(lost -> lost.forEach(one -> put(one.claim(), one.against(), supports)))
                    .thenCompose(done -> memory.rivals(agreed.values()))
                    .thenApply(rivals -> {
                        for (LongTermEntry entry : agreed.values())
                            put(memory.side(entry), rivals.apply(entry), supports);
                        return graph.withDisputes(supports, held);
                    });
        });
    }

    private static void put(SideView claim, List<SideView> against, Map<String, ToldGraph.Standing> supports) {
        supports.put(
                claim.id(),
                new ToldGraph.Standing(
                        claim.support(), against.stream().map(SideView::text).toList()));
    }
}
