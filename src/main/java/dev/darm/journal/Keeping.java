package dev.darm.journal;

import akka.actor.typed.ActorSystem;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The place where a persistent actor keeps its events and snapshots. */
public enum Keeping {
    /** Where all others of the node do: on its own disk, unless {@code akka.persistence} names other plugins. */
    JOURNAL("", ""),
    /** In the server that {@link RedisSettings} name. */
    REDIS("darm.journal.redis.events", "darm.journal.redis.snapshots");

    final String journalPlugin;
    final String snapshotPlugin;

    Keeping(String journalPlugin, String snapshotPlugin) {
        this.journalPlugin = journalPlugin;
        this.snapshotPlugin = snapshotPlugin;
    }

    /** Tells why a server elsewhere stores nothing at the moment, for people; empty while all is well. */
    public Supplier<Optional<String>> trouble(ActorSystem<?> system) {
        return this == REDIS ? RedisStore.of(system)::trouble : Optional::empty;
    }

    /**
     * Has {@code makeUp} called once, on any thread, when a server elsewhere has lost something while the node was down; and at each start after that until its stage
     * has completed.
     */
    public void afterLoss(ActorSystem<?> system, Supplier<CompletionStage<?>> makeUp) {
        if (this == REDIS) RedisStore.of(system).afterLoss(makeUp);
    }
}
