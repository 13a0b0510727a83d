package dev.darm.world;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/** A database with named fields of bytes for each persistent actor. It carries out the requests of one node in their order, each as a whole or not at all. */
public interface FieldStore {

    /** The field of an actor that each write of events puts anew; all others are put once. */
    String HIGHEST = "highest";

    /** Reads the fields of the actor {@code id}. */
    <T> CompletionStage<T> read(String id, Function<SortedMap<String, byte[]>, T> reading);

    /**
     * Fails with {@link #secondWriter}, and puts nothing, where the number of an event {@linkplain #isTaken is taken}.
     *
     * @param snapshot whether the field is one; else they are events
     */
    CompletionStage<Void> put(String id, Map<String, byte[]> added, boolean snapshot);

    /** Takes out the fields whose names are {@code gone}. */
    CompletionStage<Void> remove(String id, Predicate<String> gone);

    /**
     * Whether the number of the first of the {@code events} was given out before, also where that event is deleted.
     *
     * @param there the fields of the actor
     * @param events with numbers in a row, and {@link #HIGHEST}: that of the last, in eight bytes
     */
    static boolean isTaken(Map<String, byte[]> there, Map<String, byte[]> events) {
        return highest(events) - (events.size() - 1) < highest(there);
    }

    /** The highest number that an event of the actor with these {@code fields} has had; 0 before the first. */
    static long highest(Map<String, byte[]> fields) {
        return fields.get(HIGHEST) instanceof byte[] number
                ? ByteBuffer.wrap(number).getLong()
                : 0;
    }

    static IllegalStateException secondWriter(String id) {
        return new IllegalStateException("another writer has stored an event of " + id + " with this sequence number");
    }
}
