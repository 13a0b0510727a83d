package dev.darm.gateway.port;

import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort.FindView;
import dev.darm.gateway.port.ProvenancePort.DisputeView;
import dev.darm.gateway.port.ProvenancePort.HistoryView;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.gateway.port.ProvenancePort.SignatureView;
import dev.darm.gateway.port.ProvenancePort.StepView;
import dev.darm.gateway.port.ProvenancePort.VoteView;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.consolidation.Consolidator;
import dev.darm.memory.consolidation.Rejection;
import dev.darm.memory.longterm.ClaimHistory;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.shortterm.StmEntry;
import dev.darm.world.Stages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The life of a claim: who said it, how the heads voted, what stands against it, and what took its place. */
record HistoryViews(
        ProvenanceViews memory,
        NodePort port,
        NodePort.Rooms rooms,
        ChainViews chain,
        WordViews words,
        ConflictViews conflicts,
        Disputes disputes,
        Attestations attestations) {

    private static final String FORGOTTEN = "forgotten";

    /** See {@link ProvenancePort#history}. */
    CompletionStage<HistoryView> of(String claim, Optional<Asker> asker) {
        Optional<Hash> id = id(claim);
        // who has an id was shown it
        if (id.isPresent()) return historyOf(id.get(), asker);
        if (claim.length() > Claim.MAX_CHARS) return nearest(claim, asker);
        return seen(Claim.of(claim).id(), asker)
                .handle((life, error) -> {
                    if (error == null) return CompletableFuture.completedStage(life);
                    if (Stages.cause(error) instanceof Refusal refusal
                            && refusal.code().equals(FORGOTTEN)) throw refusal;
                    return nearest(claim, asker);
                })
                .thenCompose(found -> found);
    }

    private CompletionStage<HistoryView> nearest(String claim, Optional<Asker> asker) {
        return port.recall(claim, 1, true, MemoryFilter.of(asker)).thenCompose(found -> {
            List<FindView> nearest = found.found();
            if (nearest.isEmpty())
                throw Refusal.notFound(
                        "unknown-claim", "memory holds nothing on this", "the id or the words of a claim");
            return historyOf(Hash.ofHex(nearest.getFirst().id()), asker);
        });
    }

    private CompletionStage<HistoryView> seen(Hash id, Optional<Asker> asker) {
        return historyOf(id, asker).thenApply(life -> {
            if (!MemoryViews.isFor(asker, life.sources()))
                throw Refusal.notFound(
                        "unknown-claim",
                        "this was told for another project or user only",
                        "the id or the words of a claim of yours");
            return life;
        });
    }

    private static Optional<Hash> id(String text) {
        try {
            return Optional.of(Hash.ofHex(text.strip()));
        } catch (IllegalArgumentException e) {
            // then it is the claim's words
            return Optional.empty();
        }
    }

    private CompletionStage<HistoryView> historyOf(Hash id, Optional<Asker> asker) {
        return memory.<LongTermMemory.Command, ClaimHistory>look(
                        rooms.longTerm(), ref -> new LongTermMemory.GetHistory(id, ref))
                .thenCompose(life ->
                        life.entry().isPresent() ? lived(life.entry().get(), life.events(), asker) : young(id, asker));
    }

    /** Of a claim that only short-term memory has. */
    private CompletionStage<HistoryView> young(Hash id, Optional<Asker> asker) {
        return memory.inShortTerm(id)
                .thenCompose(found -> found.entry().isPresent()
                        ? young(found.entry().get(), asker)
                        : memory.<LongTermMemory.Command, LongTermMemory.Facts>look(
                                        rooms.longTerm(), ref -> new LongTermMemory.GetFacts(id, ref))
                                .thenApply(facts -> {
                                    throw unknown(id, facts.forgottenAt());
                                }));
    }

    /** The latest vote against it, where this node remembers one. */
    private CompletionStage<List<StepView>> rejection(StmEntry entry) {
        if (entry.retries() == 0 || rooms.consolidator().isEmpty()) return CompletableFuture.completedFuture(List.of());
        return memory.<Consolidator.Command, Consolidator.Rejected>look(
                        rooms.consolidator().get(), ref -> new Consolidator.GetRejection(entry.id(), ref))
                .thenCombine(
                        conflicts
                                .withRivals(List.of(entry))
                                .thenApply(one -> one.getFirst().against()),
                        (found, rivals) -> found.rejection().map(rejection -> step(rejection, rivals)).stream()
                                .toList());
    }

    private static StepView step(Rejection rejection, List<SideView> rivals) {
        List<String> against = rivals.stream().map(SideView::text).toList();
        List<VoteView> votes = new ArrayList<>();
        rejection.votes().forEach((head, vote) -> votes.add(ChainViews.view(head, vote)));
        return new StepView("REJECT", null, rejection.time().toString(), null, against, List.of(), votes);
    }

    private CompletionStage<HistoryView> young(StmEntry entry, Optional<Asker> asker) {
        return disputes.of(entry, asker)
                .thenCompose(both -> rejection(entry)
                        .thenCombine(
                                attestations.of(entry.mentions(), entry.createdAt()),
                                (events, signatures) -> view(both, entry.sources(), null, signatures, events, null)));
    }

    private static HistoryView view(
            DisputeView both,
            Collection<SourceRef> sources,
            @Nullable String standing,
            List<SignatureView> signatures,
            List<StepView> events,
            @Nullable String successor) {
        SideView claim = both.claim();
        return new HistoryView(
                claim.id(),
                claim.text(),
                claim.support() + Support.vouched(sources, signatures),
                standing,
                claim.sources(),
                both.against(),
                signatures,
                events,
                successor);
    }

    static Refusal unknown(Hash id, Optional<Long> forgottenAt) {
        return forgottenAt
                .map(height -> Refusal.notFound(
                        FORGOTTEN, id + " was forgotten at height " + height, "a claim that memory still has"))
                .orElseGet(() -> Refusal.notFound(
                        "unknown-claim",
                        "memory has no claim with the id " + id
                                + " here; until the heads agree on one, only the node that read it has it",
                        "the id or the words of a claim"));
    }

    private CompletionStage<HistoryView> lived(
            LongTermEntry whole, List<ClaimHistory.Event> events, Optional<Asker> asker) {
        LongTermEntry entry = MemoryFilter.of(asker).ofTheAsker(whole);
        CompletionStage<List<StepView>> steps = CompletableFuture.completedFuture(List.of());
        for (ClaimHistory.Event event : events.stream()
                .filter(one -> MemoryViews.isFor(asker, MemoryViews.sources(one.sources(), "")))
                .toList())
            steps = steps.thenCombine(chain.votes(event.height(), event.commitment()), (before, votes) -> {
                List<StepView> all = new ArrayList<>(before);
                all.add(step(entry, event, votes, asker));
                return all;
            });
        CompletionStage<List<StepView>> life = steps;
        return successor(entry, events)
                .thenCompose(successor -> disputes.of(entry, asker)
                        .thenCompose(both -> life.thenCombine(
                                attestations.of(entry.mentions(), entry.promotedAt()),
                                (all, signatures) -> view(
                                        both,
                                        entry.sources(),
                                        entry.standing().name(),
                                        signatures,
                                        all,
                                        successor.orElse(null)))));
    }

    /** The id of what has taken its place: the winner of its contest, or its agent's correction. */
    private CompletionStage<Optional<String>> successor(LongTermEntry entry, List<ClaimHistory.Event> events) {
        return entry.standing() == LongTermEntry.Standing.WITHDRAWN
                ? words.correction(
                        entry,
                        events.stream()
                                .flatMap(event -> event.sources().stream())
                                .toList())
                : CompletableFuture.completedStage(entry.supersededBy().map(Hash::hex));
    }

    private static StepView step(
            LongTermEntry entry, ClaimHistory.Event event, List<VoteView> votes, Optional<Asker> asker) {
        @Nullable
        String other = event.claim().id().equals(entry.claim().id())
                ? null
                : event.claim().text();
        return new StepView(
                event.kind().name(),
                event.height(),
                event.time().toString(),
                other,
                event.against().stream()
                        .filter(any -> other == null)
                        .map(Claim::text)
                        .toList(),
                MemoryViews.sources(event.sources(), "").stream()
                        .filter(one -> MemoryViews.isFor(asker, List.of(one)))
                        .toList(),
                votes);
    }
}
