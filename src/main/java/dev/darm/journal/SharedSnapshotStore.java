package dev.darm.journal;

import akka.actor.typed.javadsl.Adapter;
import dev.darm.world.shell.WorldExtension;

/** The Akka snapshot store on the database that a simulated world has for all its nodes. */
public final class SharedSnapshotStore extends FieldSnapshotStore {

    public SharedSnapshotStore() {
        super(system -> WorldExtension.of(Adapter.toTyped(system)).database().orElseThrow());
    }
}
