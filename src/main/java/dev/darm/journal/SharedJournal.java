package dev.darm.journal;

import akka.actor.typed.javadsl.Adapter;
import dev.darm.world.shell.WorldExtension;

/** The Akka journal on the database that a simulated world has for all its nodes. */
public final class SharedJournal extends FieldJournal {

    public SharedJournal() {
        super(system -> WorldExtension.of(Adapter.toTyped(system)).database().orElseThrow());
    }
}
