package dev.darm.gateway.port;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.ProvenancePort.GraphView;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.Audience;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Voices;
import dev.darm.memory.knowledge.Deception;
import dev.darm.memory.library.Library;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.shortterm.StmEntry;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** The graph of what agents told of things by name, as one asker sees it, each word with what became of it. */
final class GraphViews {

    /** Chosen: the votes of this node wait meanwhile. */
    private static final int JUDGED_AT_ONCE = 50;

    private final ProvenanceViews memory;
    private final ConflictViews conflicts;
    private final Optional<Asker> asker;
    private final int inFlight;
    private final ActorSystem<?> system;

    GraphViews(
            ProvenanceViews memory,
            ConflictViews conflicts,
            Optional<Asker> asker,
            int inFlight,
            ActorSystem<?> system) {
        this.conflicts = conflicts;
        this.asker = asker;
        this.memory = memory;
        this.inFlight = inFlight;
        this.system = system;
    }

    /**
     * The claims of a graph, as this node knows them.
     *
     * @param standings by their ids in hexadecimal; without those that it has in neither tier
     * @param held those that count, with all their sources
     * @param agreed the ids of those that a block has
     */
    private record Known(Map<String, ToldGraph.Standing> standings, Map<Hash, Candidate> held, Set<Hash> agreed) {}

    /** @param told more than {@code most} where not all are there */
    CompletionStage<GraphView> of(Library.Words told, int most) {
        return Source.from(told.words().entrySet())
                .take(most)
                .mapAsync(inFlight, word -> memory.document(word.getKey(), word.getValue()))
                .runFold(new ToldGraph(), ToldGraph::take, system)
                .thenCompose(graph -> memory.entries(graph.claims())
                        .thenCompose(entries -> known(graph, entries))
                        .thenCompose(known -> view(graph, known, told.words().size() <= most)));
    }

    private CompletionStage<GraphView> view(ToldGraph graph, Known known, boolean complete) {
        return forgotten(graph.beside(known.standings()))
                .thenCompose(gone -> withRivals(graph.without(gone).claimsBeside(known.agreed()), known.standings()))
                .thenApply(standings -> graph.view(graph.withDisputes(standings, known.held()), complete));
    }

    /**
     * {@code known}, with what memory holds against the claims that no block has. Only the node that took a word hears the votes on it, so each works out
     * for itself which cannot stand.
     *
     * @param waiting each claim as all its words have it
     */
    private CompletionStage<Map<String, ToldGraph.Standing>> withRivals(
            Collection<List<ExtractedClaim>> waiting, Map<String, ToldGraph.Standing> known) {
        return Source.from(waiting)
                .grouped(JUDGED_AT_ONCE)
                .runFoldAsync(
                        known,
                        (all, some) -> conflicts
                                .rivals(some.stream().map(List::getFirst).toList())
                                .thenApply(rivals -> {
                                    for (int at = 0; at < some.size(); at++) oppose(some.get(at), rivals.get(at), all);
                                    return all;
                                }),
                        system);
    }

    private void oppose(List<ExtractedClaim> said, List<LongTermEntry> rivals, Map<String, ToldGraph.Standing> known) {
        List<SourceRef> sources = said.stream().map(ExtractedClaim::source).toList();
        // an agent may just have deleted its own
        List<LongTermEntry> others = rivals.stream()
                .filter(rival -> MemoryViews.isFor(asker, MemoryViews.sources(rival.mentions())))
                .filter(rival -> !Voices.of(rival.sources()).equals(Voices.of(sources)))
                .toList();
        if (others.isEmpty()) return;
        boolean outweighed = others.stream()
                .anyMatch(rival -> !Voices.of(sources).mayContest(Voices.among(rival.sources(), Audience.of(sources))));
        known.compute(said.getFirst().claim().id().hex(), (id, before) -> {
            String support = before == null ? Support.ofShortTerm(sources, false) : before.support();
            boolean votedDown = before != null && before.disbelieved();
            return new ToldGraph.Standing(
                    votedDown ? support : Support.contested(support),
                    others.stream().map(rival -> rival.claim().text()).toList(),
                    votedDown || outweighed);
        });
    }

    /** The library keeps a word though a claim of it was forgotten for good. */
    private CompletionStage<List<ToldGraph.Told>> forgotten(List<ToldGraph.Told> unknown) {
        return Source.from(unknown)
                .mapAsync(
                        inFlight,
                        one -> memory.forgotten(one.claims(), one.time())
                                .thenApply(ids -> ids.isEmpty() ? List.<ToldGraph.Told>of() : List.of(one)))
                .mapConcat(gone -> gone)
                .runWith(Sink.seq(), system);
    }

    private CompletionStage<Known> known(ToldGraph graph, Map<Hash, LongTermEntry> entries) {
        Map<Hash, LongTermEntry> agreed = new TreeMap<>(entries);
        // such a claim is told anew
        agreed.values().removeIf(entry -> entry.standing() == LongTermEntry.Standing.WITHDRAWN);
        return Source.from(graph.claims())
                .filterNot(agreed::containsKey)
                .mapAsync(inFlight, memory::inShortTerm)
                .mapConcat(found -> found.entry().stream().toList())
                .runWith(Sink.seq(), system)
                .thenCombine(memory.rivals(agreed.values()), (young, rivals) -> {
                    Map<String, ToldGraph.Standing> supports = new HashMap<>();
                    Map<Hash, Candidate> held = new HashMap<>();
                    for (StmEntry entry : young) {
                        boolean votedDown = entry.state() == StmEntry.State.REJECTED;
                        put(ProvenanceViews.side(entry), List.of(), votedDown, supports);
                        if (!votedDown && !Deception.overrides(entry.claim().text()))
                            held.put(
                                    entry.id(),
                                    Disputes.candidate(
                                            entry.claim(),
                                            entry.sources(),
                                            entry.extracted().heading()));
                    }
                    agreed.forEach((id, entry) -> {
                        put(
                                memory.side(entry),
                                rivals.apply(entry),
                                entry.standing().isDisbelieved(),
                                supports);
                        if (entry.standing().holds())
                            held.put(id, Disputes.candidate(entry.claim(), entry.sources(), entry.heading()));
                    });
                    return new Known(supports, held, agreed.keySet());
                });
    }

    private static void put(
            SideView claim, List<SideView> against, boolean disbelieved, Map<String, ToldGraph.Standing> supports) {
        supports.put(
                claim.id(),
                new ToldGraph.Standing(
                        claim.support(), against.stream().map(SideView::text).toList(), disbelieved));
    }
}
