package dev.darm.journal;

import akka.actor.typed.ActorSystem;
import java.util.Optional;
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
}
