package dev.darm.learning;

import dev.darm.codec.Hash;
import dev.darm.learning.chain.AdapterCard;
import dev.darm.learning.chain.AdapterRegistry;
import dev.darm.learning.chain.Motion;
import dev.darm.learning.file.AdapterFile;
import dev.darm.world.Deadline;
import dev.darm.world.EnergyUse;
import dev.darm.world.Stages;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deletion of adapters that have learned what is forgotten, once they are out of use. The heads would never deploy one again, and its weights may give the
 * text away. Each node decides it from its own chain and memory.
 */
final class AdapterPurge {

    private static final Logger LOG = LoggerFactory.getLogger(AdapterPurge.class);

    /** After a file that could not be read. */
    private static final Duration PAUSE = Duration.ofMinutes(10);

    private final LearningContext room;
    /** For a file, the height up to which none of its examples is forgotten. */
    private final Map<Hash, Long> clean = new HashMap<>();

    private boolean running;
    private Deadline rest = Deadline.PASSED;

    AdapterPurge(LearningContext room) {
        this.room = room;
    }

    /** Looks at the files that it has not looked at since the last tombstone, one after the other. Never fails: what could not be seen waits for the next call. */
    CompletionStage<?> run() {
        AdapterRegistry registry = room.registry();
        long upTo = registry.forgottenAt();
        if (running
                || upTo == 0
                || !rest.isOver(room.world().elapsed())
                || !room.world().affords(EnergyUse.BACKGROUND)) return CompletableFuture.allOf();
        // out of use after that tombstone is out of use for good; a later one may follow a block that deploys it
        List<Motion> due = registry.adapters().stream()
                .map(AdapterRegistry.Decided::motion)
                .filter(one -> room.shelf().has(one.file())
                        && clean.getOrDefault(one.file(), 0L) < upTo
                        && !registry.deployed(one.base().file()).equals(one.file()))
                .toList();
        if (due.isEmpty()) return CompletableFuture.allOf();
        running = true;
        return room.trainingSet()
                .height()
                .thenCompose(read -> read < upTo ? CompletableFuture.allOf() : each(due.iterator(), upTo))
                .handle((_, _) -> running = false);
    }

    private CompletionStage<Void> each(Iterator<Motion> due, long upTo) {
        if (!due.hasNext()) return CompletableFuture.allOf();
        Motion next = due.next();
        return CompletableFuture.completedStage(next)
                .thenCompose(one -> room.files().adapter(one.file(), one.base(), ""))
                .thenCompose(adapter -> room.trainingSet()
                        .forgottenUpTo(upTo, adapter.map(AdapterFile::examples).orElse(List.of())))
                .thenAccept(gone -> {
                    if (gone.isEmpty()) clean.put(next.file(), upTo);
                    else delete(next);
                })
                .exceptionallyCompose(failure -> {
                    rest = Deadline.after(room.world().elapsed(), PAUSE);
                    LOG.warn(
                            "whether the adapter {} has learned what is forgotten cannot be told now: {}",
                            next.file().brief(),
                            Stages.words(failure));
                    return CompletableFuture.allOf();
                })
                .thenCompose(_ -> each(due, upTo));
    }

    /** The updates that it was averaged from would lie on the shelf of a head for two hours. */
    private void delete(Motion brought) {
        room.shelf().delete(brought.file());
        brought.adapter().flatMap(AdapterCard::training).stream()
                .flatMap(training -> training.parts().stream())
                .map(part -> part.update().file())
                .filter(file -> !room.registry().names(file))
                .forEach(room.shelf()::drop);
    }
}
