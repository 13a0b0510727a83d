package dev.darm.journal;

import akka.Done;
import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.japi.Pair;
import akka.persistence.Persistence;
import akka.persistence.query.DeletedDurableState;
import akka.persistence.query.DurableStateChange;
import akka.persistence.query.Offset;
import akka.persistence.query.UpdatedDurableState;
import akka.persistence.query.javadsl.DurableStateStoreQuery;
import akka.persistence.query.typed.javadsl.DurableStateStoreBySliceQuery;
import akka.persistence.state.DurableStateStoreProvider;
import akka.persistence.state.javadsl.DurableStateUpdateStore;
import akka.persistence.state.javadsl.GetObjectResult;
import akka.stream.javadsl.Source;
import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.journal.JournalEntry.Payload;
import dev.darm.world.SharedStore;
import dev.darm.world.SharedStore.Change;
import dev.darm.world.SharedStore.State;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.io.NotSerializableException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import scala.collection.immutable.Range;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;

/** The store of durable state that a simulated node has in place of a server's, on the database of all nodes. Its queries give the latest state of each actor, at offsets that are {@code Sequence}s. */
public final class SharedStateStore implements DurableStateStoreProvider {

    private final SharedStore store;
    private final World world;
    private final StoredObjects payloads;
    private final Supplier<Persistence> persistence;
    private final ForJava forJava = new ForJava();

    /** Called by Akka, which knows the class by its name in the configuration. */
    public SharedStateStore(ExtendedActorSystem system) {
        this.world = WorldExtension.of(Adapter.toTyped(system));
        this.store = world.database().orElseThrow();
        this.persistence = () -> Persistence.get(system);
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

    private Object read(byte[] bytes) {
        return payloads.read(ByteReader.readAll(bytes, Payload::read));
    }

    private Source<DurableStateChange<Object>, NotUsed> current(Offset offset, Predicate<Change> wanted) {
        return told(Source.single(SharedQueries.number(offset)).mapAsync(1, store::changes), wanted);
    }

    private Source<DurableStateChange<Object>, NotUsed> live(Offset offset, Predicate<Change> wanted) {
        return told(
                Source.unfoldAsync(
                                SharedQueries.number(offset),
                                after -> store.changes(after)
                                        .thenApply(page -> Optional.of(Pair.create(
                                                page.isEmpty()
                                                        ? after
                                                        : page.getLast().offset(),
                                                page))))
                        .throttle(1, SharedQueries.REFRESH),
                wanted);
    }

    private Source<DurableStateChange<Object>, NotUsed> told(
            Source<List<Change>, NotUsed> pages, Predicate<Change> wanted) {
        return pages.mapConcat(
                page -> page.stream().filter(wanted).map(this::told).toList());
    }

    private DurableStateChange<Object> told(Change change) {
        Offset offset = Offset.sequence(change.offset());
        State state = change.state();
        if (state.bytes().isEmpty())
            return new DeletedDurableState<>(change.id(), state.revision(), offset, change.millis());
        return new UpdatedDurableState<>(
                change.id(), state.revision(), read(state.bytes().get()), offset, change.millis());
    }

    private Predicate<Change> inSlices(String entityType, int least, int most) {
        Predicate<String> ids = SharedQueries.inSlices(persistence.get(), entityType, least, most);
        return change -> ids.test(change.id());
    }

    private final class ForJava
            implements DurableStateUpdateStore<Object>,
                    DurableStateStoreQuery<Object>,
                    DurableStateStoreBySliceQuery<Object> {

        @Override
        public Source<DurableStateChange<Object>, NotUsed> changes(String tag, Offset offset) {
            return live(offset, change -> change.tag().equals(tag));
        }

        @Override
        public Source<DurableStateChange<Object>, NotUsed> currentChanges(String tag, Offset offset) {
            return current(offset, change -> change.tag().equals(tag));
        }

        @Override
        public Source<DurableStateChange<Object>, NotUsed> changesBySlices(
                String entityType, int least, int most, Offset offset) {
            return live(offset, inSlices(entityType, least, most));
        }

        @Override
        public Source<DurableStateChange<Object>, NotUsed> currentChangesBySlices(
                String entityType, int least, int most, Offset offset) {
            return current(offset, inSlices(entityType, least, most));
        }

        @Override
        public int sliceForPersistenceId(String id) {
            return persistence.get().sliceForPersistenceId(id);
        }

        @Override
        public List<Pair<Integer, Integer>> sliceRanges(int count) {
            return persistence.get().getSliceRanges(count);
        }

        @Override
        public CompletionStage<GetObjectResult<Object>> getObject(String id) {
            return store.state(id)
                    .thenApply(state ->
                            new GetObjectResult<>(state.bytes().map(SharedStateStore.this::read), state.revision()));
        }

        @Override
        public CompletionStage<Done> upsertObject(String id, long revision, Object value, String tag) {
            ByteWriter bytes = new ByteWriter();
            try {
                payloads.write(value).write(bytes);
            } catch (NotSerializableException | RuntimeException e) {
                return CompletableFuture.failedStage(e);
            }
            return replace(id, new State(revision, Optional.of(bytes.toBytes())), tag);
        }

        @Override
        @SuppressWarnings("deprecation")
        public CompletionStage<Done> deleteObject(String id) {
            return replace(id, State.NONE, "");
        }

        @Override
        public CompletionStage<Done> deleteObject(String id, long revision) {
            return replace(id, new State(revision, Optional.empty()), "");
        }

        private CompletionStage<Done> replace(String id, State next, String tag) {
            return store.replace(id, next, tag, world.now().toEpochMilli()).thenApply(stored -> Done.getInstance());
        }
    }

    private final class ForScala
            implements akka.persistence.state.scaladsl.DurableStateUpdateStore<Object>,
                    akka.persistence.query.scaladsl.DurableStateStoreQuery<Object>,
                    akka.persistence.query.typed.scaladsl.DurableStateStoreBySliceQuery<Object> {

        @Override
        public akka.stream.scaladsl.Source<DurableStateChange<Object>, NotUsed> changes(String tag, Offset offset) {
            return forJava.changes(tag, offset).asScala();
        }

        @Override
        public akka.stream.scaladsl.Source<DurableStateChange<Object>, NotUsed> currentChanges(
                String tag, Offset offset) {
            return forJava.currentChanges(tag, offset).asScala();
        }

        @Override
        public akka.stream.scaladsl.Source<DurableStateChange<Object>, NotUsed> changesBySlices(
                String entityType, int least, int most, Offset offset) {
            return forJava.changesBySlices(entityType, least, most, offset).asScala();
        }

        @Override
        public akka.stream.scaladsl.Source<DurableStateChange<Object>, NotUsed> currentChangesBySlices(
                String entityType, int least, int most, Offset offset) {
            return forJava.currentChangesBySlices(entityType, least, most, offset)
                    .asScala();
        }

        @Override
        public int sliceForPersistenceId(String id) {
            return forJava.sliceForPersistenceId(id);
        }

        @Override
        public Seq<Range> sliceRanges(int count) {
            return persistence.get().sliceRanges(count);
        }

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
