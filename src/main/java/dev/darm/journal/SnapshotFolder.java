package dev.darm.journal;

import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotSelectionCriteria;
import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.journal.JournalEntry.Payload;
import dev.darm.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Snapshots as files: {@code snapshots/<SHA-256 of the id>/<sequence>-<time>.snap}, each with a CRC-32C, replaced durably.
 * A damaged one cannot be loaded; {@link SegmentSnapshotStore} knows whether an older one will do.
 */
final class SnapshotFolder {

    static final String FOLDER = "snapshots";
    private static final int KIND = 0x42;
    private static final Pattern NAME = Pattern.compile("(\\d{20})-(\\d{20})\\.snap");

    /** Which snapshot: the sequence number of the last event in it, and when it was taken, milliseconds since 1970. */
    record Key(long sequence, long timestamp) {
        String name() {
            return "%020d-%020d.snap".formatted(sequence, timestamp);
        }

        /** The key whose {@link #name} this is. */
        static Optional<Key> named(String name) {
            Matcher parts = NAME.matcher(name);
            return parts.matches()
                    ? Optional.of(new Key(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2))))
                    : Optional.empty();
        }

        boolean meets(String persistenceId, SnapshotSelectionCriteria criteria) {
            return criteria.matches(new SnapshotMetadata(persistenceId, sequence, timestamp));
        }

        /** Whether {@code metadata} means this snapshot; without a time it means all of its sequence number. */
        boolean isOf(SnapshotMetadata metadata) {
            return sequence == metadata.sequenceNr()
                    && (metadata.timestamp() == 0 || timestamp == metadata.timestamp());
        }
    }

    /** A snapshot as stored. */
    record Snapshot(String persistenceId, Key key, Payload payload, Optional<Payload> metadata) {

        /** A snapshot may be as large as all else that a node holds, so it is copied as seldom as can be. */
        byte[] bytes() {
            ByteWriter body = new ByteWriter(payload.bytes().length + 512)
                    .u8(KIND)
                    .u8(1)
                    .text(persistenceId)
                    .i64(key.sequence())
                    .i64(key.timestamp());
            payload.write(body);
            body.bool(metadata.isPresent());
            metadata.ifPresent(present -> present.write(body));
            byte[] bytes = body.i32(0).toBytes();
            int end = bytes.length - Integer.BYTES;
            ByteBuffer.wrap(bytes).putInt(end, crc(bytes, end));
            return bytes;
        }

        static Snapshot read(byte[] bytes) {
            int end = bytes.length - Integer.BYTES;
            if (end < 0 || ByteBuffer.wrap(bytes).getInt(end) != crc(bytes, end))
                throw new ByteReader(bytes).malformed("the checksum does not match");
            return ByteReader.readAll(bytes, from -> {
                Snapshot snapshot = readBody(from);
                from.i32();
                return snapshot;
            });
        }

        private static Snapshot readBody(ByteReader from) {
            from.expect("snapshot", KIND, 1);
            return new Snapshot(
                    from.text(),
                    new Key(from.i64(), from.i64()),
                    Payload.read(from),
                    from.bool() ? Optional.of(Payload.read(from)) : Optional.empty());
        }

        private static int crc(byte[] bytes, int end) {
            CRC32C crc = new CRC32C();
            crc.update(bytes, 0, end);
            return (int) crc.getValue();
        }
    }

    private final Disk disk;

    private final String root;

    SnapshotFolder(Disk disk, String root) {
        this.disk = disk;
        this.root = root;
    }

    private String folder(String persistenceId) {
        return root + "/" + Hash.of(persistenceId).hex();
    }

    private String path(String persistenceId, Key key) {
        return folder(persistenceId) + "/" + key.name();
    }

    /** The snapshots of an id, oldest first. */
    List<Key> keys(String persistenceId) throws IOException {
        List<Key> keys = new ArrayList<>();
        for (String name : disk.list(folder(persistenceId))) Key.named(name).ifPresent(keys::add);
        keys.sort(Comparator.comparingLong(Key::sequence).thenComparingLong(Key::timestamp));
        return keys;
    }

    /** Stores a snapshot; durable on return. */
    void save(Snapshot snapshot) throws IOException {
        String folder = folder(snapshot.persistenceId());
        if (!disk.exists(folder)) {
            disk.createFolders(folder);
            disk.syncFolder(root);
            disk.syncFolder("");
        }
        disk.replace(path(snapshot.persistenceId(), snapshot.key()), snapshot.bytes());
    }

    /** Reads a snapshot; an IOException names the file when it is damaged. */
    Snapshot load(String persistenceId, Key key) throws IOException {
        String path = path(persistenceId, key);
        try {
            Snapshot snapshot = Snapshot.read(disk.read(path));
            if (!snapshot.persistenceId().equals(persistenceId)
                    || !snapshot.key().equals(key))
                throw new IOException(path + " holds another snapshot: " + snapshot.persistenceId());
            return snapshot;
        } catch (MalformedBytes e) {
            throw new IOException(
                    "%s: the snapshot of %s is damaged (%s). Restore the file from a copy; remove it only if no events of"
                                    .formatted(path, persistenceId, e.getMessage())
                            + " this id were ever deleted.",
                    e);
        }
    }

    /** Deletes the halves of snapshots that a crash has left. */
    void deleteUnfinished(String persistenceId) throws IOException {
        for (String name : disk.list(folder(persistenceId)))
            if (name.endsWith(Disk.UNFINISHED)) disk.delete(folder(persistenceId) + "/" + name);
    }

    void delete(String persistenceId, List<Key> keys) throws IOException {
        for (Key key : keys) disk.delete(path(persistenceId, key));
        if (!keys.isEmpty()) disk.syncFolder(folder(persistenceId));
    }
}
