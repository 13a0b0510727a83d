package dev.darm.dht;

import java.util.ArrayList;
import java.util.List;

/** An entry on this node, once, with the shelves on which it lies. */
final class Shelved {

    /** A place on a shelf; the shelf keeps the index up to date. */
    static final class Slot {
        final Shelved shelved;
        final Shelf shelf;
        int index;

        Slot(Shelved shelved, Shelf shelf) {
            this.shelved = shelved;
            this.shelf = shelf;
        }
    }

    final DhtEntry entry;
    final List<Slot> slots = new ArrayList<>(1);

    /** The last search that came across it on a common shelf. */
    long seenBy;

    Shelved(DhtEntry entry) {
        this.entry = entry;
    }

    boolean liesOn(Shelf shelf) {
        for (Slot slot : slots) if (slot.shelf == shelf) return true;
        return false;
    }
}
