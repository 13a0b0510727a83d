package dev.darm.world;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** A {@link FieldStore} of all nodes, which also knows in what order their events came, and keeps their durable states. */
public interface SharedStore extends FieldStore {

    /** @param offset its place among the events of all actors, from 1 */
    record Event(long offset, byte[] bytes) {}

    /** @param end the offset up to which was looked */
    record Page(List<Event> events, long end) {}

    /** The events behind the offset {@code after} that are not deleted, of the actors whose ids are {@code wanted}. */
    CompletionStage<Page> events(long after, Predicate<String> wanted);

    /**
     * The latest state of an actor.
     *
     * @param revision from 1; 0 where none was ever stored
     * @param bytes empty where there is none, or it was deleted
     */
    record State(long revision, Optional<byte[]> bytes) {
        public static final State NONE = new State(0, Optional.empty());
    }

    CompletionStage<State> state(String id);

    /**
     * Fails unless the revision of {@code next} is one more than that which is stored, or it is {@link State#NONE}.
     *
     * @param tag empty for that which the actor had before, if any
     * @param millis the writer's time, since 1970
     */
    CompletionStage<Void> replace(String id, State next, String tag, long millis);

    /** @param offset its place among the changes of all states, from 1 */
    record Change(long offset, String id, State state, String tag, long millis) {}

    /** The latest change of each actor's state, as far as that lies behind the offset {@code after}; in their order. One that became {@link State#NONE} has none. */
    CompletionStage<List<Change>> changes(long after);
}
