package dev.darm.node.swarm;

import dev.darm.codec.Hash;
import dev.darm.dht.DhtEntry;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.SwarmPort;
import dev.darm.swarm.Charter;
import dev.darm.swarm.SwarmCommand;
import dev.darm.swarm.SwarmReply;
import dev.darm.swarm.answer.Lesson;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** The forgetting of sentences by a swarm: it looks for them among the entries of all nodes in reach, and has their marks put into the charter. */
final class SwarmForgetting {

    private final SwarmDoor door;
    private final SwarmExport export;

    SwarmForgetting(SwarmDoor door, SwarmExport export) {
        this.door = door;
        this.export = export;
    }

    /** Of no sentence where there is no swarm. */
    CompletionStage<SwarmPort.Forgotten> of(Predicate<Lesson> wanted) {
        return door.look(false).thenCompose(seen -> switch (seen.phase()) {
            case NONE -> CompletableFuture.completedStage(new SwarmPort.Forgotten(0, List.of()));
            case TRAINING, FILLING ->
                throw new Refusal(
                        409, "swarm-conflict", "the swarm is not whole yet", "the end of its start or import");
            case RUNNING, STOPPED ->
                marks(seen, wanted, Optional.empty(), new TreeSet<>()).thenCompose(marks -> forget(seen, marks));
        });
    }

    private CompletionStage<Set<Long>> marks(
            SwarmReply.Seen seen, Predicate<Lesson> wanted, Optional<Hash> after, Set<Long> found) {
        return export.entries(seen, after).thenCompose(page -> {
            for (DhtEntry entry : page) Lesson.in(entry).filter(wanted).ifPresent(lesson -> found.add(lesson.mark()));
            return page.isEmpty()
                    ? CompletableFuture.completedStage(found)
                    : marks(seen, wanted, Optional.of(page.getLast().id()), found);
        });
    }

    private CompletionStage<SwarmPort.Forgotten> forget(SwarmReply.Seen seen, Set<Long> marks) {
        seen.edition().charter().map(Charter::forgotten).ifPresent(before -> before.forEach(marks::remove));
        SwarmPort.Forgotten forgotten = new SwarmPort.Forgotten(marks.size(), export.away(seen));
        return marks.isEmpty()
                ? CompletableFuture.completedStage(forgotten)
                : door.done(replyTo -> new SwarmCommand.Forget(List.copyOf(marks), replyTo))
                        .thenApply(done -> forgotten);
    }
}
