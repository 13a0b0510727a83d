package dev.darm.journal;

import akka.actor.ExtendedActorSystem;
import akka.persistence.AtomicWrite;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.japi.AsyncWriteJournal;
import dev.darm.codec.ByteReader;
import dev.darm.journal.JournalEntry.Written;
import dev.darm.world.FieldStore;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import scala.concurrent.Future;

/** An Akka journal in which each event is a field of its actor in a {@link FieldStore}. */
abstract class FieldJournal extends AsyncWriteJournal {

    private static final String EVENT = "event:";

    private final FieldStore store;
    private final StoredObjects payloads;

    FieldJournal(Function<ExtendedActorSystem, FieldStore> database) {
        ExtendedActorSystem system = (ExtendedActorSystem) context().system();
        store = database.apply(system);
        payloads = new StoredObjects(system);
    }

    private static String field(long sequence) {
        return EVENT + "%020d".formatted(sequence);
    }

    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> messages) {
        List<Optional<Exception>> results = new ArrayList<>();
        CompletionStage<Iterable<Optional<Exception>>> all = CompletableFuture.completedStage(results);
        for (AtomicWrite message : messages) {
            try {
                Map<String, byte[]> fields = fields(payloads.written(message));
                all = all.thenCombine(store.put(message.persistenceId(), fields, false), (same, done) -> same);
                results.add(Optional.empty());
            } catch (NotSerializableException | RuntimeException e) {
                results.add(Optional.of(e));
            }
        }
        return PluginFuture.of(all);
    }

    /** An event as the database keeps it. */
    JournalEntry.Event stored(JournalEntry.Event event) {
        return event;
    }

    private Map<String, byte[]> fields(Written batch) {
        TreeMap<String, byte[]> fields = new TreeMap<>();
        long sequence = batch.firstSequence();
        for (JournalEntry.Event event : batch.events()) {
            fields.put(
                    field(sequence),
                    new Written(batch.persistenceId(), sequence, batch.writer(), List.of(stored(event))).bytes());
            sequence++;
        }
        fields.put(
                FieldStore.HIGHEST,
                ByteBuffer.allocate(Long.BYTES).putLong(batch.lastSequence()).array());
        return fields;
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long toSequenceNr) {
        String last = field(toSequenceNr);
        return PluginFuture.of(
                store.remove(persistenceId, field -> field.startsWith(EVENT) && field.compareTo(last) <= 0));
    }

    @Override
    public Future<Void> doAsyncReplayMessages(
            String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay) {
        return PluginFuture.of(store.read(persistenceId, fields -> between(fields, from, to, max))
                .thenAccept(events -> events.forEach(one -> replay.accept(payloads.first(one)))));
    }

    /** The one event that a field holds. */
    static Written event(byte[] field) {
        return (Written) ByteReader.readAll(field, JournalEntry::read);
    }

    private static List<Written> between(SortedMap<String, byte[]> fields, long from, long to, long max) {
        String last = field(to);
        return fields.tailMap(field(from)).entrySet().stream()
                .takeWhile(one -> one.getKey().compareTo(last) <= 0)
                .limit(max)
                .map(one -> event(one.getValue()))
                .toList();
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long fromSequenceNr) {
        return PluginFuture.of(store.read(persistenceId, FieldStore::highest));
    }
}
