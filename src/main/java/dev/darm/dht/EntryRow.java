package dev.darm.dht;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import java.util.List;

/** An entry with its places on one node, as it is stored. A row without a place deletes the entry. */
record EntryRow(DhtEntry entry, List<Spot> spots) implements Canonical {

    private static final int KIND = 0xA2;

    /** The name of a shelf. */
    record Spot(int key, String device) {
        Spot {
            KeySpace.checked(key);
        }
    }

    static EntryRow read(ByteReader from) {
        from.expect("row of the hash table", KIND, 1);
        return from.valid(() ->
                new EntryRow(DhtEntry.read(from), from.list(each -> new Spot(each.i32(), each.text()))));
    }

    @Override
    public void write(ByteWriter to) {
        entry.write(to.u8(KIND).u8(1));
        to.list(spots, (each, spot) -> each.i32(spot.key()).text(spot.device()));
    }
}
