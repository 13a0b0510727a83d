package dev.darm.world;

import java.util.Map;
import java.util.Set;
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

    /** Whether one of the {@code events} is among the fields that are {@code there}. */
    static boolean isTaken(Set<String> there, Map<String, byte[]> events) {
        return events.keySet().stream().anyMatch(name -> !name.equals(HIGHEST) && there.contains(name));
    }

    static IllegalStateException secondWriter(String id) {
        return new IllegalStateException("another writer has stored an event of " + id + " with this sequence number");
    }
}
