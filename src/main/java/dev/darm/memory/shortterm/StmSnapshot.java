package dev.darm.memory.shortterm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.codec.StoredEvent;
import java.util.List;

/** All that a shard of short-term memory holds: its clock, its entries by claim id, and of those that left the promoted and the lapsed ones, oldest first. */
public record StmSnapshot(long clockMillis, List<StmEntry> entries, List<Archived> archive, List<StmLapsed> lapsed)
        implements StoredEvent {

    static final String MANIFEST = "stm.snapshot/1";

    private static final int KIND = 0x2E;

    /** Written as long as nothing has lapsed, so that an earlier build can read it. */
    private static final int WITHOUT_LAPSED = 1;

    private static final int VERSION = 2;

    /** A claim that went to long-term memory, and the documents that said it then, sorted. */
    public record Archived(Hash id, List<String> uris) implements Canonical {

        public Archived {
            uris = List.copyOf(uris);
        }

        static Archived read(ByteReader from) {
            return new Archived(from.hash(), from.list(ByteReader::text));
        }

        @Override
        public void write(ByteWriter to) {
            to.hash(id).list(uris, ByteWriter::text);
        }
    }

    public StmSnapshot {
        entries = List.copyOf(entries);
        archive = List.copyOf(archive);
        lapsed = List.copyOf(lapsed);
    }

    public static StmSnapshot read(ByteReader from) {
        int version = from.expectUpTo("snapshot of short-term memory", KIND, VERSION);
        return new StmSnapshot(
                from.i64(),
                from.list(StmEntry::read),
                from.list(Archived::read),
                version == WITHOUT_LAPSED ? List.of() : from.list(StmLapsed::read));
    }

    @Override
    public void write(ByteWriter to) {
        to.u8(KIND)
                .u8(lapsed.isEmpty() ? WITHOUT_LAPSED : VERSION)
                .i64(clockMillis)
                .list(entries)
                .list(archive);
        if (!lapsed.isEmpty()) to.list(lapsed);
    }

    @Override
    public String manifest() {
        return MANIFEST;
    }
}
