package dev.darm.world;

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

    /** @param snapshot whether the field is one; else they are events */
    CompletionStage<Void> put(String id, Map<String, byte[]> added, boolean snapshot);

    /** Takes out the fields whose names are {@code gone}. */
    CompletionStage<Void> remove(String id, Predicate<String> gone);
}
