package dev.darm.fabric;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.MalformedBytes;
import dev.darm.world.Disk;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The machines that are switched off, in the data folder: else nobody would wake them once all other nodes have started again. */
final class KeptSleepers {

    private static final String FILE = "sleepers";
    private static final int KIND = 0x83;
    private static final int VERSION = 1;

    private static final Logger LOG = LoggerFactory.getLogger(KeptSleepers.class);

    /** @param forWork whether it is woken when much work waits */
    record Nap(String node, Instant end, boolean forWork) {}

    private final Disk disk;
    private final Executor writer;
    private volatile List<Nap> latest = List.of();

    /** @param writer may wait for the disk */
    KeptSleepers(Disk disk, Executor writer) {
        this.disk = disk;
        this.writer = writer;
    }

    /** The naps that were kept last; none where they cannot be read. */
    List<Nap> read() {
        try {
            if (disk.exists(FILE))
                latest = ByteReader.readAll(disk.read(FILE), from -> {
                    from.expect("sleepers", KIND, VERSION);
                    return from.list(one -> new Nap(one.text(), one.instant(), one.bool()));
                });
        } catch (IOException | MalformedBytes e) {
            LOG.warn(
                    "which machines sleep is forgotten; `./darm fabric wake` wakes them: {}: {}", FILE, e.getMessage());
        }
        return latest;
    }

    /** Has {@code naps} written soon, where they are news. */
    void keep(List<Nap> naps) {
        if (naps.equals(latest)) return;
        latest = naps;
        writer.execute(this::write);
    }

    private synchronized void write() {
        ByteWriter to = new ByteWriter().u8(KIND).u8(VERSION);
        to.list(latest, (into, nap) -> into.text(nap.node).instant(nap.end).bool(nap.forWork));
        try {
            disk.replace(FILE, to.toBytes());
        } catch (IOException e) {
            LOG.warn("which machines sleep is not kept for the next start: {}", e.getMessage());
        }
    }
}
