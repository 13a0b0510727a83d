package dev.darm.world;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** A {@link FieldStore} of all nodes, which also knows in what order their events came. */
public interface SharedStore extends FieldStore {

    /** @param offset its place among the events of all actors, from 1 */
    record Event(long offset, byte[] bytes) {}

    /** @param end the offset up to which was looked */
    record Page(List<Event> events, long end) {}

    /** The events behind the offset {@code after} that are not deleted, of the actors whose ids are {@code wanted}. */
    CompletionStage<Page> events(long after, Predicate<String> wanted);
}
