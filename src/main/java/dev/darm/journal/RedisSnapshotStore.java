package dev.darm.journal;

import akka.actor.typed.javadsl.Adapter;

/** The Akka snapshot store {@code darm.journal.redis.snapshots}: each snapshot is a field of its actor's hash in the {@link RedisStore}. */
public final class RedisSnapshotStore extends FieldSnapshotStore {

    public RedisSnapshotStore() {
        super(system -> RedisStore.of(Adapter.toTyped(system)));
    }
}
