package dev.darm.journal;

import akka.Done;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.persistence.state.DurableStateStoreProvider;
import akka.persistence.state.javadsl.DurableStateUpdateStore;
import akka.persistence.state.javadsl.GetObjectResult;
import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.journal.JournalEntry.Payload;
import dev.darm.world.SharedStore;
import dev.darm.world.SharedStore.State;
import dev.darm.world.shell.WorldExtension;
import java.io.NotSerializableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import scala.concurrent.Future;

/** The store of durable state that a simulated node has in place of a server's, on the database of all nodes. Tags are not kept. */
public final class SharedStateStore implements DurableStateStoreProvider {

    private final SharedStore store;
    private final StoredObjects payloads;
    private final ForJava forJava = new ForJava();

    /** Called by Akka, which knows the class by its name in the configuration. */
    public SharedStateStore(ExtendedActorSystem system) {
        this.store = WorldExtension.of(Adapter.toTyped(system)).database().orElseThrow();
        this.payloads = new StoredObjects(system);
    }

    @Override
    public DurableStateUpdateStore<Object> javadslDurableStateStore() {
        return forJava;
    }

    @Override
    public akka.persistence.state.scaladsl.DurableStateUpdateStore<Object> scaladslDurableStateStore() {
        return new ForScala();
    }

    private final class ForJava implements DurableStateUpdateStore<Object> {

        @Override
        public CompletionStage<GetObjectResult<Object>> getObject(String id) {
            return store.state(id)
                    .thenApply(state -> new GetObjectResult<>(
                            state.bytes().map(bytes -> payloads.read(ByteReader.readAll(bytes, Payload::read))),
                            state.revision()));
        }

        @Override
        public CompletionStage<Done> upsertObject(String id, long revision, Object value, String tag) {
            ByteWriter bytes = new ByteWriter();
            try {
                payloads.write(value).write(bytes);
            } catch (NotSerializableException | RuntimeException e) {
                return CompletableFuture.failedStage(e);
            }
            return replace(id, new State(revision, Optional.of(bytes.toBytes())));
        }

        @Override
        @SuppressWarnings("deprecation")
        public CompletionStage<Done> deleteObject(String id) {
            return replace(id, State.NONE);
        }

        @Override
        public CompletionStage<Done> deleteObject(String id, long revision) {
            return replace(id, new State(revision, Optional.empty()));
        }

        private CompletionStage<Done> replace(String id, State next) {
            return store.replace(id, next).thenApply(stored -> Done.getInstance());
        }
    }

    private final class ForScala implements akka.persistence.state.scaladsl.DurableStateUpdateStore<Object> {

        @Override
        public Future<akka.persistence.state.scaladsl.GetObjectResult<Object>> getObject(String id) {
            return PluginFuture.of(forJava.getObject(id).thenApply(GetObjectResult::toScala));
        }

        @Override
        public Future<Done> upsertObject(String id, long revision, Object value, String tag) {
            return PluginFuture.of(forJava.upsertObject(id, revision, value, tag));
        }

        @Override
        @SuppressWarnings("deprecation")
        public Future<Done> deleteObject(String id) {
            return PluginFuture.of(forJava.deleteObject(id));
        }

        @Override
        public Future<Done> deleteObject(String id, long revision) {
            return PluginFuture.of(forJava.deleteObject(id, revision));
        }
    }
}
