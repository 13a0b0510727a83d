package dev.darm.gateway.port;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import dev.darm.agent.Dissent;
import dev.darm.gateway.port.ProvenancePort.DisputeView;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.Saying;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Care;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.recall.Tier;
import dev.darm.memory.shortterm.StmEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Words of agents against which something else stands, though the heads open no contest: they do so only on a thing with a name, and agents speak of "the
 * staging database". Each is found by a search, at the node that is asked; nodes agree on nothing by it.
 */
final class Disputes {

    /** Of the newest entries of long-term memory so many are looked through for words, and so many of these are searched for. Chosen: a search takes 10 ms. */
    private static final int NEWEST = 1_000;

    private static final int MOST_SEARCHED = 100;
    private static final int COMPARED = 10;
    private static final int AT_ONCE = 2;

    private final ProvenanceViews memory;
    private final NodePort.Rooms rooms;
    private final ActorSystem<?> system;

    Disputes(ProvenanceViews memory, NodePort.Rooms rooms, ActorSystem<?> system) {
        this.memory = memory;
        this.rooms = rooms;
        this.system = system;
    }

    /** The claims that say otherwise than one that an agent tells. */
    CompletionStage<List<SideView>> against(ExtractedClaim told) {
        return against(told.claim(), List.of(told.source()), told.heading(), Optional.empty());
    }

    /** A claim with who stands behind it, and the claims that stand against it now for {@code asker}. */
    CompletionStage<DisputeView> of(LongTermEntry entry, Optional<Asker> asker) {
        SideView side = memory.side(entry);
        if (entry.standing() == Standing.CONTESTED)
            return memory.rivals(List.of(entry)).thenApply(rivals -> new DisputeView(side, rivals.apply(entry)));
        return entry.standing() == Standing.HELD
                ? of(side, asker, candidate(entry.claim(), entry.sources(), entry.heading()))
                : CompletableFuture.completedStage(new DisputeView(side, List.of()));
    }

    /** The same for one on which the heads have not agreed. */
    CompletionStage<DisputeView> of(StmEntry entry, Optional<Asker> asker) {
        SideView side = ProvenanceViews.side(entry);
        return entry.state() == StmEntry.State.REJECTED
                ? CompletableFuture.completedStage(new DisputeView(side, List.of()))
                : of(
                        side,
                        asker,
                        candidate(
                                entry.claim(),
                                entry.sources(),
                                entry.extracted().heading()));
    }

    /** As recall has it: only what weighs as much contests. Without it where recall does not answer. */
    private CompletionStage<DisputeView> of(SideView side, Optional<Asker> asker, Candidate claim) {
        return against(claim, asker, other -> Dissent.contests(other, claim))
                .exceptionally(late -> List.of())
                .thenApply(others -> new DisputeView(others.isEmpty() ? side : side.contested(), others));
    }

    /** Those among the newest words for {@code asker}, each pair once. */
    CompletionStage<List<DisputeView>> latest(Optional<Asker> asker) {
        MemoryFilter filter = MemoryFilter.of(asker);
        return Source.completionStage(memory.<LongTermMemory.Command, LongTermMemory.Page>look(
                        rooms.longTerm(), ref -> new LongTermMemory.ListEntries(Long.MAX_VALUE, NEWEST, ref)))
                .mapConcat(LongTermMemory.Page::entries)
                .filter(entry ->
                        entry.standing() == Standing.HELD && AgentSource.all(entry.sources()) && filter.admits(entry))
                .take(MOST_SEARCHED)
                .mapAsync(
                        AT_ONCE,
                        entry -> against(entry.claim(), entry.sources(), entry.heading(), asker)
                                .thenApply(others -> new DisputeView(memory.side(entry), others)))
                .runWith(Sink.seq(), system)
                .thenApply(Disputes::once);
    }

    private static List<DisputeView> once(List<DisputeView> all) {
        Set<String> listed = new HashSet<>();
        return all.stream()
                .filter(one -> {
                    boolean news = one.against().stream().anyMatch(other -> !listed.contains(other.id()));
                    listed.add(one.claim().id());
                    return news;
                })
                .toList();
    }

    private CompletionStage<List<SideView>> against(
            Claim claim, List<SourceRef> sources, String heading, Optional<Asker> asker) {
        Candidate word = candidate(claim, sources, heading);
        return against(word, asker, other -> Dissent.disputes(word, other));
    }

    /** A claim as {@link Dissent} takes it. */
    static Candidate candidate(Claim claim, List<SourceRef> sources, String heading) {
        return new Candidate(
                Tier.STM,
                claim,
                sources,
                heading,
                1,
                0,
                0,
                0,
                0,
                Optional.empty(),
                Standing.HELD,
                Optional.empty(),
                OptionalDouble.empty());
    }

    private CompletionStage<List<SideView>> against(
            Candidate word, Optional<Asker> asker, Predicate<Candidate> opposes) {
        Claim claim = word.claim();
        if (!Saying.of(claim.text()).isSure()) return CompletableFuture.completedStage(List.of());
        return Source.completionStage(memory.<Recall.Command, Found>look(
                        rooms.recall(),
                        ref -> new Recall.Search(claim.text(), Care.quickFor(1), MemoryFilter.of(asker), ref)))
                .mapConcat(found -> found instanceof Found.Context all ? all.candidates() : List.<Candidate>of())
                .take(COMPARED)
                .filter(opposes::test)
                .mapAsync(1, other -> memory.standing(other.claim().id()))
                .mapConcat(side -> side.stream().toList())
                .runWith(Sink.seq(), system);
    }
}
