package dev.darm.journal;

import akka.actor.typed.javadsl.Adapter;

/** The Akka journal {@code darm.journal.redis.events}: each event is a field of its actor's hash in the {@link RedisStore}. For actors that delete old events. */
public final class RedisJournal extends FieldJournal {

    public RedisJournal() {
        super(system -> RedisStore.of(Adapter.toTyped(system)));
    }
}
