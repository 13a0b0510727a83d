package dev.darm.gateway.port;

import dev.darm.codec.Hash;
import dev.darm.gateway.port.ProvenancePort.ConflictView;
import dev.darm.gateway.port.ProvenancePort.DisputeView;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.Verdict;
import dev.darm.memory.longterm.Contest;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.shortterm.StmEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Claims that contradict each other, with both sides: those that the heads have yet to decide between, and those that they voted down. */
final class ConflictViews {

    /** Of the claims that were voted down, so many of the newest are held against what is known. Chosen: an agent that floods makes thousands. */
    private static final int MOST_COMPARED = 200;

    private static final int MOST_VOTED_DOWN = 20;

    private final ProvenanceViews memory;
    private final NodePort.Rooms rooms;
    private final EntryViews remembered;

    ConflictViews(ProvenanceViews memory, NodePort.Rooms rooms, EntryViews remembered) {
        this.memory = memory;
        this.rooms = rooms;
        this.remembered = remembered;
    }

    /** The open contests of which one side at least is for {@code asker}, the newest first. */
    CompletionStage<List<ConflictView>> open(Optional<Asker> asker) {
        return memory.<LongTermMemory.Command, LongTermMemory.Contests>look(
                        rooms.longTerm(), LongTermMemory.GetContests::new)
                .thenCompose(contests -> memory.entries(contests.open().stream()
                                .flatMap(contest ->
                                        Stream.concat(contest.targets().stream(), Stream.of(contest.challenge())))
                                .distinct()
                                .toList())
                        .thenApply(known -> contests.open().stream()
                                .sorted(Comparator.comparing(Contest::openedAt).reversed())
                                .map(contest -> view(contest, known))
                                .filter(one -> asker.isEmpty()
                                        || Stream.concat(one.held().stream(), one.challenging().stream())
                                                .anyMatch(side -> MemoryViews.isFor(asker, side.sources())))
                                .toList()));
    }

    private ConflictView view(Contest contest, SortedMap<Hash, LongTermEntry> known) {
        return new ConflictView(
                sides(contest.targets(), known),
                sides(List.of(contest.challenge()), known),
                contest.old().votes(),
                contest.fresh().votes(),
                contest.openedAt().toString(),
                contest.dueAt().toString(),
                contest.outcome() == Contest.Outcome.TIED);
    }

    private List<SideView> sides(List<Hash> commitments, SortedMap<Hash, LongTermEntry> known) {
        return commitments.stream()
                .map(known::get)
                .filter(Objects::nonNull)
                .map(memory::side)
                .toList();
    }

    /** The newest claims for {@code asker} that this node read, that the heads voted against, and that contradict what they hold. */
    CompletionStage<List<DisputeView>> votedDown(Optional<Asker> asker) {
        return remembered
                .shortTermEntries()
                .thenCompose(all -> withRivals(all.stream()
                        .filter(entry -> entry.state() == StmEntry.State.REJECTED
                                && MemoryViews.isFor(asker, MemoryViews.sources(entry.mentions())))
                        .sorted(Comparator.comparing(StmEntry::createdAt)
                                .reversed()
                                .thenComparing(StmEntry::id))
                        .limit(MOST_COMPARED)
                        .toList()))
                .thenApply(all -> all.stream()
                        .filter(one -> !one.against().isEmpty())
                        .limit(MOST_VOTED_DOWN)
                        .toList());
    }

    /** Each of {@code entries} with its {@link #rivals}. */
    CompletionStage<List<DisputeView>> withRivals(List<StmEntry> entries) {
        return rivals(entries.stream().map(StmEntry::extracted).toList())
                .thenApply(rivals -> IntStream.range(0, entries.size())
                        .mapToObj(at -> new DisputeView(
                                ProvenanceViews.side(entries.get(at)),
                                rivals.get(at).stream().map(memory::side).toList()))
                        .toList());
    }

    /** For each of {@code claims} those that long-term memory holds and that cannot be true beside it. */
    CompletionStage<List<List<LongTermEntry>>> rivals(List<ExtractedClaim> claims) {
        if (claims.isEmpty()) return CompletableFuture.completedFuture(List.of());
        return memory.<KnowledgeKeeper.Command, KnowledgeKeeper.Verdicts>look(
                        rooms.knowledge(), ref -> new KnowledgeKeeper.Validate(claims, WordViews.HOPS, ref))
                .thenApply(judged ->
                        judged.verdicts().stream().map(Verdict::conflictsWith).toList())
                .thenCompose(rivals -> memory.entries(
                                rivals.stream().flatMap(List::stream).distinct().toList())
                        .thenApply(known ->
                                rivals.stream().map(ids -> held(ids, known)).toList()));
    }

    private static List<LongTermEntry> held(List<Hash> ids, SortedMap<Hash, LongTermEntry> known) {
        return ids.stream()
                .distinct()
                .map(known::get)
                .filter(other -> other != null && other.standing().holds())
                .toList();
    }
}
