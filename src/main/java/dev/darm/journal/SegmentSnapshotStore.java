package dev.darm.journal;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotSelectionCriteria;
import akka.persistence.snapshot.japi.SnapshotStore;
import dev.darm.journal.SnapshotFolder.Key;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.Future;

/** The Akka snapshot store {@code darm.journal.snapshots}: a {@link SnapshotFolder} behind the journal's dispatcher. */
public final class SegmentSnapshotStore extends SnapshotStore {

    private static final Logger LOG = LoggerFactory.getLogger(SegmentSnapshotStore.class);

    private final JournalFolder journal;
    private final Executor executor;
    private final SnapshotFolder snapshots;
    private final StoredObjects payloads;

    public SegmentSnapshotStore() {
        ExtendedActorSystem system = (ExtendedActorSystem) context().system();
        journal = JournalFolder.of(Adapter.toTyped(system));
        executor = journal.executor();
        snapshots = journal.snapshots();
        payloads = new StoredObjects(system);
    }

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
        return reading(() -> {
            snapshots.deleteUnfinished(persistenceId);
            return newest(persistenceId, matching(persistenceId, criteria));
        });
    }

    /** A damaged one is passed over where the journal still has all events since the one before. */
    private Optional<SelectedSnapshot> newest(String persistenceId, List<Key> keys) throws IOException {
        if (keys.isEmpty()) return Optional.empty();
        SnapshotFolder.Snapshot whole;
        try {
            whole = snapshots.load(persistenceId, keys.getLast());
        } catch (IOException damage) {
            List<Key> older = keys.subList(0, keys.size() - 1);
            long since = older.isEmpty() ? 0 : older.getLast().sequence();
            EventLog events = journal.opened();
            if (events.highest(persistenceId) < keys.getLast().sequence() || !events.hasAllAfter(persistenceId, since))
                throw damage;
            LOG.warn(
                    "the snapshot {} of {} cannot be read; nothing is lost, for the events since number {} take its place",
                    keys.getLast().name(),
                    persistenceId,
                    since);
            return newest(persistenceId, older);
        }
        // a state that its serializer cannot read is a fault of the program, and must show
        return Optional.of(payloads.selected(whole));
    }

    private List<Key> matching(String persistenceId, SnapshotSelectionCriteria criteria) throws IOException {
        return snapshots.keys(persistenceId).stream()
                .filter(key -> key.meets(persistenceId, criteria))
                .toList();
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object state) {
        return writing(() -> snapshots.save(payloads.snapshot(metadata, state)));
    }

    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
        return writing(() -> {
            List<Key> keys = snapshots.keys(metadata.persistenceId()).stream()
                    .filter(key -> key.isOf(metadata))
                    .toList();
            snapshots.delete(metadata.persistenceId(), keys);
        });
    }

    @Override
    public Future<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
        return writing(() -> {
            snapshots.delete(persistenceId, matching(persistenceId, criteria));
        });
    }

    private interface Reading<T> {
        T run() throws IOException;
    }

    private interface Writing {
        void run() throws IOException;
    }

    private <T> Future<T> reading(Reading<T> work) {
        Supplier<T> checked = () -> {
            try {
                return work.run();
            } catch (IOException e) {
                throw new CompletionException(e);
            }
        };
        return PluginFuture.of(CompletableFuture.supplyAsync(checked, executor));
    }

    private Future<Void> writing(Writing work) {
        Runnable checked = () -> {
            try {
                work.run();
            } catch (IOException e) {
                throw new CompletionException(e);
            }
        };
        return PluginFuture.of(CompletableFuture.runAsync(checked, executor));
    }
}
