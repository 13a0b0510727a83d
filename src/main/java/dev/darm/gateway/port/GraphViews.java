package dev.darm.gateway.port;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.ProvenancePort.ConflictView;
import dev.darm.gateway.port.ProvenancePort.GraphView;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.library.Library;
import dev.darm.memory.shortterm.StmEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
                .thenCompose(graph -> supports(graph.claims()).thenCompose(supports -> forgotten(graph.beside(supports))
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

    /** Who stands behind each of these claims, and what against it, by their ids in hexadecimal; without those that this node has in neither tier. */
    private CompletionStage<Map<String, ToldGraph.Standing>> supports(List<Hash> ids) {
        return memory.entries(ids).thenCompose(agreed -> {
            Map<String, ToldGraph.Standing> supports = new HashMap<>();
            agreed.values().forEach(entry -> put(memory.side(entry), List.of(), supports));
            boolean contested =
                    agreed.values().stream().anyMatch(entry -> entry.standing() == LongTermEntry.Standing.CONTESTED);
            return Source.from(ids)
                    .filterNot(agreed::containsKey)
                    .mapAsync(inFlight, memory::inShortTerm)
                    .mapConcat(found -> found.entry().stream().toList())
                    .runWith(Sink.seq(), system)
                    .thenCompose(young -> {
                        young.forEach(entry -> put(ProvenanceViews.side(entry), List.of(), supports));
                        return conflicts.withRivals(young.stream()
                                .filter(entry -> entry.state() == StmEntry.State.REJECTED)
                                .toList());
                    })
                    .thenAccept(lost -> lost.forEach(one -> put(one.claim(), one.against(), supports)))
                    .thenCompose(done -> contested
                            ? conflicts.open(Optional.empty()).thenApply(open -> withOtherSides(open, supports))
                            : CompletableFuture.completedStage(supports));
        });
    }

    private static Map<String, ToldGraph.Standing> withOtherSides(
            List<ConflictView> open, Map<String, ToldGraph.Standing> supports) {
        for (ConflictView conflict : open) {
            conflict.held().forEach(one -> put(one, conflict.challenging(), supports));
            conflict.challenging().forEach(one -> put(one, conflict.held(), supports));
        }
        return supports;
    }

    private static void put(SideView claim, List<SideView> against, Map<String, ToldGraph.Standing> supports) {
        supports.put(
                claim.id(),
                new ToldGraph.Standing(
                        claim.support(), against.stream().map(SideView::text).toList()));
    }
}
