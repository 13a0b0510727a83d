package dev.darm.gateway.port;

import akka.actor.typed.ActorRef;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort.MemoryView;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.Tier;
import dev.darm.memory.shortterm.StmEntry;
import dev.darm.memory.shortterm.StmShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The entries of short-term and long-term memory, for people who look through them. */
final class EntryViews {

    private static final int LTM_PAGE = 1000;

    private final ProvenanceViews memory;
    private final NodePort.Rooms rooms;

    EntryViews(ProvenanceViews memory, NodePort.Rooms rooms) {
        this.memory = memory;
        this.rooms = rooms;
    }

    /** At most {@code limit} entries that have the words of {@code text} or are from the document of that name; those of long-term memory first, and the newest of them. */
    CompletionStage<List<MemoryView>> list(String text, int limit, MemoryFilter filter) {
        String wanted = text.toLowerCase(Locale.ROOT).strip();
        List<String> words = List.of(wanted.split("\\s+"));
        return longTerm(
                        Long.MAX_VALUE,
                        List.of(),
                        limit,
                        entry -> filter.admits(entry)
                                && speaksOf(wanted, words, entry.claim(), entry.heading(), entry.sources()))
                .thenCompose(this::shown)
                .thenCompose(ltm -> ltm.size() == limit
                        ? CompletableFuture.completedFuture(ltm)
                        : shortTermEntries()
                                .thenApply(stm -> Stream.concat(
                                                ltm.stream(),
                                                stm.stream()
                                                        .filter(entry -> filter.admits(
                                                                        Tier.STM,
                                                                        entry.sources(),
                                                                        standing(entry),
                                                                        Optional.of(entry.createdAt()))
                                                                && speaksOf(
                                                                        wanted,
                                                                        words,
                                                                        entry.claim(),
                                                                        entry.extracted()
                                                                                .heading(),
                                                                        entry.sources()))
                                                        .map(MemoryViews::view))
                                        .limit(limit)
                                        .toList()));
    }

    /** Each with who stands behind it, and with the other side of its contest. */
    private CompletionStage<List<MemoryView>> shown(List<LongTermEntry> entries) {
        return memory.rivals(entries)
                .thenApply(rivals -> entries.stream()
                        .map(entry -> MemoryViews.view(entry, memory.support(entry), rivals.apply(entry)))
                        .toList());
    }

    private static Optional<Standing> standing(StmEntry entry) {
        return entry.state() == StmEntry.State.REJECTED ? Optional.of(Standing.QUARANTINED) : Optional.empty();
    }

    /** Whether a claim has the letters of all {@code words} of {@code wanted}, in lower case, or the thing that an agent told it of has {@code wanted}, or it is from the document of that name. */
    private static boolean speaksOf(
            String wanted, List<String> words, Claim claim, String heading, List<SourceRef> sources) {
        String text = claim.text().toLowerCase(Locale.ROOT);
        return words.stream().allMatch(text::contains)
                || heading.toLowerCase(Locale.ROOT).contains(wanted)
                        && AgentSource.all(sources)
                        && ToldGraph.beforeTime(heading).stream()
                                .flatMap(List::stream)
                                .anyMatch(part -> part.toLowerCase(Locale.ROOT).contains(wanted))
                || sources.stream()
                        .anyMatch(source -> Document.whole(source.uri()).equalsIgnoreCase(wanted));
    }

    /** The newest entries of long-term memory that {@code fit}, page by page until there are {@code limit}. */
    private CompletionStage<List<LongTermEntry>> longTerm(
            long place, List<LongTermEntry> found, int limit, Predicate<LongTermEntry> fit) {
        return memory.<LongTermMemory.Command, LongTermMemory.Page>look(
                        rooms.longTerm(), ref -> new LongTermMemory.ListEntries(place, LTM_PAGE, ref))
                .thenCompose(page -> {
                    List<LongTermEntry> all = Stream.concat(
                                    found.stream(), page.entries().stream().filter(fit))
                            .limit(limit)
                            .toList();
                    return all.size() == limit || page.next().isEmpty()
                            ? CompletableFuture.completedFuture(all)
                            : longTerm(page.next().get(), all, limit, fit);
                });
    }

    /** Without those on which the heads have agreed. */
    CompletionStage<List<StmEntry>> shortTermEntries() {
        CompletionStage<List<StmEntry>> all = CompletableFuture.completedFuture(List.of());
        for (ActorRef<StmShard.Command> shard : rooms.shortTerm().shards())
            all = all.thenCombine(
                    memory.<StmShard.Command, StmShard.Entries>look(shard, StmShard.ListEntries::new),
                    (before, entries) -> {
                        List<StmEntry> joined = new ArrayList<>(before);
                        entries.entries().stream()
                                .filter(entry -> entry.state() != StmEntry.State.CONSENSUS)
                                .forEach(joined::add);
                        return joined;
                    });
        return all;
    }

    /** The entry whose id (commitment or claim id) this is. */
    CompletionStage<Optional<MemoryView>> entry(String id) {
        Hash hash;
        try {
            hash = Hash.ofHex(id);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return memory.<LongTermMemory.Command, LongTermMemory.Entries>look(
                        rooms.longTerm(), ref -> new LongTermMemory.Get(List.of(hash), ref))
                .thenCompose(found -> found.entries().isEmpty()
                        ? memory.<StmShard.Command, StmShard.Found>look(
                                        rooms.shortTerm().of(hash), ref -> new StmShard.Find(hash, ref))
                                .thenApply(entry -> entry.entry().map(MemoryViews::view))
                        : shown(List.of(found.entries().firstEntry().getValue()))
                                .thenApply(one -> Optional.of(one.getFirst())));
    }
}
