package dev.darm.swarm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.journal.DamagedLog;
import dev.darm.journal.RecordLog;
import dev.darm.journal.SegmentLog;
import dev.darm.swarm.answer.Lesson;
import dev.darm.swarm.life.Colonies;
import dev.darm.swarm.life.LifeEvent;
import dev.darm.world.Disk;
import dev.darm.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The files of a swarm on one node: its charter, the sentences that it was started with here, and the log of its colonies. A disk that fails is an
 * {@link UncheckedIOException} that names the file. A damaged file is set aside, for it must not cost the node its chain.
 */
final class SwarmFolder {

    private static final String CHARTER = "swarm/charter";
    private static final String LESSONS = "swarm/lessons";
    private static final String COLONIES = "swarm/colonies";
    private static final String DHT = "dht";
    private static final String DAMAGED = "swarm/damaged";
    private static final int KIND = 0xB3;
    private static final int SEGMENT_BYTES = 4 << 20;

    /** The log is written anew when it is about twice as large as its agents. */
    private static final int MOST_BYTES_AN_AGENT = 2200;

    @FunctionalInterface
    private interface Access {
        void run() throws IOException;
    }

    private final World world;
    private final Disk disk;
    private final Consumer<String> warn;
    private @Nullable RecordLog log;
    private long logBytes;
    private long compactedBytes;
    private boolean unsynced;
    private Hash changes = Hash.ZERO;
    private String loss = "";

    SwarmFolder(World world, Consumer<String> warn) {
        this.warn = warn;
        this.world = world;
        this.disk = world.disk();
    }

    CharterEdition edition() {
        return read(CHARTER, CharterEdition::read, "The charter is taken from another node, if there is one")
                .orElse(CharterEdition.NONE);
    }

    void keep(CharterEdition edition) {
        write(CHARTER, edition);
    }

    /** Those of that epoch; none when another node started it. */
    List<Lesson> lessons(long epoch) {
        return read(
                        LESSONS,
                        from -> Map.entry(from.i64(), from.list(Lesson::read)),
                        "The sentences that were not stored yet are lost")
                .filter(kept -> kept.getKey() == epoch)
                .map(Map.Entry::getValue)
                .orElse(List.of());
    }

    void keepLessons(long epoch, List<Lesson> lessons) {
        write(LESSONS, to -> to.i64(epoch).list(lessons));
    }

    private <T> Optional<T> read(String file, Function<ByteReader, T> read, String consequence) {
        try {
            return disk.exists(file) ? Optional.of(Sealed.read(disk.read(file), read)) : Optional.empty();
        } catch (MalformedBytes e) {
            access(() -> setAside("swarm", List.of(file)));
            lost("%s is damaged: %s. It was moved to %s. %s.".formatted(file, e.getMessage(), DAMAGED, consequence));
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(new IOException("cannot read " + file + ": " + e.getMessage(), e));
        }
    }

    private void write(String file, Canonical value) {
        access(() -> {
            disk.createFolders("swarm");
            disk.syncFolder("");
            disk.replace(file, Sealed.bytes(value));
        });
    }

    /** Deletes the sentences unless that epoch is still being filled with them. */
    void dropLessons(long epoch, boolean filling) {
        access(() -> {
            if (!disk.exists(LESSONS) || filling && !lessons(epoch).isEmpty()) return;
            disk.delete(LESSONS);
            disk.syncFolder("swarm");
        });
    }

    /** Opens the log, and gives the events of that epoch in their order. One that holds earlier swarms only begins anew. */
    void open(long epoch, Consumer<LifeEvent> each) {
        logBytes = 0;
        compactedBytes = 0;
        boolean[] ofEpoch = {false};
        access(() -> {
            openLog();
            log().forEach(0, (number, record) -> {
                logBytes += record.length;
                ByteReader from = new ByteReader(record);
                from.expect("events of colonies", KIND, 1);
                if (from.i64() != epoch) return;
                ofEpoch[0] = true;
                from.list(LifeEvent::read).forEach(each);
            });
            if (ofEpoch[0] || logBytes == 0) return;
            close();
            empty(COLONIES);
            empty(DAMAGED);
            logBytes = 0;
            openLog();
        });
        // after the crash of a process the log may show what no sync has covered
        unsynced = true;
    }

    private void openLog() throws IOException {
        SegmentLog.Options options = new SegmentLog.Options(SEGMENT_BYTES, 1).in(world);
        try {
            log = SegmentLog.open(disk, COLONIES, options);
        } catch (DamagedLog damage) {
            setAside(COLONIES, damage, "Its agents are lost, and children of the others take their places");
            log = SegmentLog.open(disk, COLONIES, options);
        }
    }

    /** Moves the log of the DHT, which must be closed, out of the way. */
    void setDhtAside(long epoch, DamagedLog damage) {
        access(() -> setAside(
                DHT + "/" + epoch,
                damage,
                "Its part of the DHT is copied anew from other nodes, as far as there are any"));
    }

    private void setAside(String folder, DamagedLog damage, String consequence) throws IOException {
        // the mark goes first, so that what a crash leaves of the log is known to be damaged
        setAside(
                folder,
                disk.list(folder).reversed().stream()
                        .map(file -> folder + "/" + file)
                        .toList());
        lost("%s That log was moved to %s. %s.".formatted(damage.what(), DAMAGED, consequence));
    }

    private void setAside(String folder, List<String> files) throws IOException {
        disk.createFolders(DAMAGED);
        disk.syncFolder("swarm");
        for (String file : files) disk.rename(file, DAMAGED + "/" + file.replace('/', '-'));
        disk.syncFolder(DAMAGED);
        disk.syncFolder(folder);
    }

    private void lost(String told) {
        warn.accept(told);
        loss = (loss + " " + told).strip();
    }

    /** The files that were set aside since the node started, in words; empty when none was. */
    String loss() {
        return loss;
    }

    void append(long epoch, List<LifeEvent> events) {
        byte[] record = new ByteWriter().u8(KIND).u8(1).i64(epoch).list(events).toBytes();
        access(() -> log().append(record));
        logBytes += record.length;
        unsynced = true;
        if (!events.stream().allMatch(LifeEvent.Counted.class::isInstance))
            changes = Hash.of(changes.toBytes(), record);
    }

    /** The hash of the records that changed agents since the call before, each hashed behind the hash of those before it; empty when none did. */
    Optional<Hash> takeChanges() {
        Hash taken = changes;
        changes = Hash.ZERO;
        return Optional.of(taken).filter(hash -> !hash.equals(Hash.ZERO));
    }

    void sync() {
        if (unsynced) access(log()::sync);
        unsynced = false;
    }

    /** Writes the colonies anew and drops what stood before, when that has become the larger part. */
    void compact(Colonies colonies) {
        if (logBytes < 2L * SEGMENT_BYTES + Math.max(2 * compactedBytes, MOST_BYTES_AN_AGENT * colonies.population()))
            return;
        long from = log().next();
        logBytes = 0;
        colonies.saveAll();
        sync();
        compactedBytes = logBytes;
        access(() -> log().dropBefore(from));
    }

    void close() {
        if (log != null) access(log::close);
        log = null;
    }

    /** Deletes all but the charter. Nothing of it may be open. */
    void wipe() {
        loss = "";
        access(() -> {
            if (disk.exists(LESSONS)) disk.delete(LESSONS);
            empty(COLONIES);
            empty(DAMAGED);
            for (String epoch : disk.list(DHT)) empty(DHT + "/" + epoch);
        });
    }

    private void empty(String folder) throws IOException {
        List<String> files = disk.list(folder);
        for (String file : files) disk.delete(folder + "/" + file);
        if (!files.isEmpty()) disk.syncFolder(folder);
    }

    private RecordLog log() {
        return Objects.requireNonNull(log, "the log is open while there is a swarm");
    }

    private static void access(Access access) {
        try {
            access.run();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use the files of the swarm: " + e.getMessage(), e);
        }
    }
}
