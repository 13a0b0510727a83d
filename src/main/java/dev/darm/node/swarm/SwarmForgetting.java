package dev.darm.node.swarm;

import dev.darm.codec.Hash;
import dev.darm.dht.DhtEntry;
import dev.darm.gateway.port.SwarmPort;
import dev.darm.swarm.Charter;
import dev.darm.swarm.SwarmCommand;
import dev.darm.swarm.SwarmReply;
import dev.darm.swarm.answer.Lesson;
import dev.darm.swarm.answer.StoredResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** The forgetting of sentences by a swarm: it looks for them among the entries of all nodes in reach, and has their marks put into the charter. */
final class SwarmForgetting {

    /** A node that takes longer for a page is taken for away: one that has just died counts as in reach for some seconds. */
    private static final Duration PAGE = Duration.ofSeconds(5);

    private final SwarmDoor door;
    private final SwarmExport export;

    /** The marks that were found, and the nodes that could not be searched to their end. */
    private record Search(Set<Long> marks, Set<String> away) {}

    SwarmForgetting(SwarmDoor door, SwarmExport export) {
        this.door = door;
        this.export = export;
    }

    /** Also where it was asked as a question. Where a node cannot be searched it is forgotten in any case, so none is told of as away. */
    CompletionStage<SwarmPort.Forgotten> ofSentence(String sentence) {
        Set<Long> marks =
                new TreeSet<>(List.of(Lesson.markOf(sentence), Lesson.markOf(StoredResponse.beginningOf(sentence))));
        return search(response -> response.marks().filter(marks::contains))
                .thenCompose(found -> forget(
                        found.away().isEmpty() ? found.marks() : marks,
                        new SwarmPort.Forgotten(found.marks().size(), List.of())));
    }

    CompletionStage<SwarmPort.Forgotten> ofTopics(Predicate<String> wanted) {
        return search(response -> wanted.test(response.lesson().topic())
                        ? LongStream.of(response.lesson().mark())
                        : LongStream.empty())
                .thenCompose(found -> forget(
                        found.marks(), new SwarmPort.Forgotten(found.marks().size(), List.copyOf(found.away()))));
    }

    /** The marks that are {@code wanted} of each response; none where there is no swarm, and none of what is forgotten already. */
    private CompletionStage<Search> search(Function<StoredResponse, LongStream> wanted) {
        return door.look(false).thenCompose(seen -> {
            if (seen.phase() == SwarmReply.Phase.NONE)
                return CompletableFuture.completedStage(new Search(Set.of(), Set.of()));
            SwarmExport.requireWhole(seen);
            Charter charter = SwarmExport.charter(seen);
            Function<StoredResponse, LongStream> still =
                    response -> charter.hasForgotten(response) ? LongStream.empty() : wanted.apply(response);
            CompletionStage<Search> all =
                    CompletableFuture.completedStage(new Search(new TreeSet<>(), new TreeSet<>(export.away(seen))));
            for (String node : seen.inReach())
                all = all.thenCompose(found -> search(node, still, Optional.empty(), found));
            return all;
        });
    }

    private CompletionStage<Search> search(
            String node, Function<StoredResponse, LongStream> wanted, Optional<Hash> after, Search found) {
        return door.request(replyTo -> new SwarmCommand.ListMemories(node, after, replyTo), PAGE)
                .handle((reply, late) -> Optional.ofNullable(reply))
                .thenCompose(reply -> {
                    if (!(reply.orElse(null) instanceof SwarmReply.MemoryPage(List<DhtEntry> page)))
                        found.away().add(node);
                    else if (!page.isEmpty()) {
                        for (DhtEntry entry : page)
                            StoredResponse.in(entry).map(wanted).ifPresent(marks -> marks.forEach(found.marks()::add));
                        return search(node, wanted, Optional.of(page.getLast().id()), found);
                    }
                    return CompletableFuture.completedStage(found);
                });
    }

    private CompletionStage<SwarmPort.Forgotten> forget(Set<Long> marks, SwarmPort.Forgotten result) {
        return marks.isEmpty()
                ? CompletableFuture.completedStage(result)
                : door.done(replyTo -> new SwarmCommand.Forget(List.copyOf(marks), replyTo))
                        .thenApply(done -> result);
    }
}
