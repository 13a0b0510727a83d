package dev.darm.journal;

import akka.actor.ExtendedActorSystem;
import akka.dispatch.Futures;
import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotSelectionCriteria;
import akka.persistence.snapshot.japi.SnapshotStore;
import dev.darm.journal.SnapshotFolder.Key;
import dev.darm.journal.SnapshotFolder.Snapshot;
import dev.darm.world.FieldStore;
import java.io.NotSerializableException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import scala.concurrent.Future;

/** An Akka snapshot store in which each snapshot is a field of its actor in a {@link FieldStore}. */
abstract class FieldSnapshotStore extends SnapshotStore {

    private final FieldStore store;
    private final StoredObjects payloads;

    FieldSnapshotStore(Function<ExtendedActorSystem, FieldStore> database) {
        ExtendedActorSystem system = (ExtendedActorSystem) context().system();
        store = database.apply(system);
        payloads = new StoredObjects(system);
    }

    /** Tells the fields that are such snapshots. */
    private static Predicate<String> fields(Predicate<Key> such) {
        return field -> Key.named(field).filter(such).isPresent();
    }

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
        Predicate<String> wanted = fields(key -> key.meets(persistenceId, criteria));
        return PluginFuture.of(store.read(
                persistenceId,
                fields -> fields.reversed().entrySet().stream()
                        .filter(one -> wanted.test(one.getKey()))
                        .findFirst()
                        .map(one -> payloads.selected(Snapshot.read(one.getValue())))));
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object state) {
        try {
            Snapshot snapshot = payloads.snapshot(metadata, state);
            return PluginFuture.of(
                    store.put(metadata.persistenceId(), Map.of(snapshot.key().name(), snapshot.bytes()), true));
        } catch (NotSerializableException e) {
            return Futures.failed(e);
        }
    }

    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
        return delete(metadata.persistenceId(), key -> key.isOf(metadata));
    }

    @Override
    public Future<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
        return delete(persistenceId, key -> key.meets(persistenceId, criteria));
    }

    private Future<Void> delete(String persistenceId, Predicate<Key> such) {
        return PluginFuture.of(store.remove(persistenceId, fields(such)));
    }
}
