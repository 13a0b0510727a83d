package dev.darm.journal;

import akka.actor.typed.javadsl.Adapter;
import dev.darm.world.shell.WorldExtension;

/** The Akka journal on the database that a simulated world has for all its nodes. */
public final class SharedJournal extends FieldJournal {

    public SharedJournal() {
        super(system -> WorldExtension.of(Adapter.toTyped(system)).database().orElseThrow());
    }

    /** With the time of its writing, as the servers that this stands for give it to queries. */
    @Override
    JournalEntry.Event stored(JournalEntry.Event event) {
        long now = WorldExtension.of(Adapter.toTyped(context().system())).now().toEpochMilli();
        return new JournalEntry.Event(now, event.manifest(), event.payload(), event.metadata(), event.tags());
    }
}
