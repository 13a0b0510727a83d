package dev.darm.memory.longterm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.journal.SegmentLog;
import dev.darm.memory.claim.SourceRef;
import dev.darm.world.Disk;
import dev.darm.world.World;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The keys of the bodies, in a log that can be written anew without some of them. Used by one thread at a time.
 *
 * <p><b>Destroying a key</b> (decision 0006) must leave its bytes nowhere, whatever crashes when, and lose no other key:
 *
 * <ol>
 *   <li>The log is written anew, without the keys, into the other one of two folders, and synced.
 *   <li>A file says which folder counts; it is replaced durably (temp file, sync, rename, sync of the folder). Before that
 *       moment the old log counts, whole; from it on the new one does.
 *   <li>The files of the old folder are overwritten with zeros, synced, and deleted.
 * </ol>
 *
 * A crash in 1 or 3 leaves files in the folder that does not count: opening overwrites and deletes them before anything
 * else. So after a crash in 1 or 2 the keys may be there, and the tombstone, which long-term memory applies at each start,
 * destroys them then; after one in 3 opening ends it. Overwriting helps where the file system writes in place; what the
 * medium itself remaps or keeps in snapshots is beyond a program's reach.
 *
 * <p>Beside the keys the log holds which commitments are destroyed, so that none is ever staged again, and <em>marks</em>:
 * what claim was forgotten from which document, blinded by a secret of this node or of the one that gave them, so that studying the document once more does
 * not bring it back.
 */
public final class BodyKeys implements AutoCloseable {

    static final int KEY_BYTES = 32;

    /** The name of the older folder is that of the log before there were two. */
    private static final List<String> FOLDERS = List.of("body-keys", "body-keys-2");

    private static final String CURRENT = "body-keys-current";
    private static final int CURRENT_KIND = 0x53;
    private static final int KEY_KIND = 0x3E;
    private static final int SECRET_KIND = 0x54;
    private static final int DESTROYED_KIND = 0x55;
    private static final int GIVEN_KIND = 0x56;
    private static final int VERSION = 1;
    private static final int PIECE = 64 << 10;

    private final Disk disk;
    private final SegmentLog.Options options;
    private final World world;
    private int folder;
    private SegmentLog log;
    private final Map<Hash, Long> keyAt = new TreeMap<>();

    /** Written since the last sync. */
    private final Map<Hash, Long> appended = new TreeMap<>();

    private final Map<Hash, Destroyed> destroyed = new TreeMap<>();

    /** By secret and mark, the latest time among {@link #destroyed}: each vote on a claim looks here. */
    private final Map<Hash, Map<Hash, Long>> markedAt = new TreeMap<>();

    private Optional<Hash> secret = Optional.empty();

    /** @param at the time of the tombstone's block, milliseconds since 1970 */
    private record Destroyed(long at, Marks marks) {}

    /** A body of which the key is to be destroyed, with what it said where this node can open it. */
    public record Doomed(Hash commitment, long atMillis, Optional<ClaimBody> body) {}

    private BodyKeys(Disk disk, SegmentLog.Options options, World world, int folder, SegmentLog log) {
        this.disk = disk;
        this.options = options;
        this.world = world;
        this.folder = folder;
        this.log = log;
    }

    /** Opens the keys on {@code disk}, and ends what a crash left half destroyed. */
    public static BodyKeys open(Disk disk, SegmentLog.Options options, World world) throws IOException {
        int folder = current(disk);
        wipe(disk, FOLDERS.get(1 - folder));
        BodyKeys keys = new BodyKeys(disk, options, world, folder, SegmentLog.open(disk, FOLDERS.get(folder), options));
        keys.log.forEach(keys.log.first(), keys::learn);
        return keys;
    }

    private static int current(Disk disk) throws IOException {
        // until a key is first destroyed there is no such file, and no second folder
        if (!disk.exists(CURRENT)) return disk.list(FOLDERS.getLast()).isEmpty() ? 0 : onlyFilled(disk, "is missing");
        try {
            return ByteReader.readAll(disk.read(CURRENT), from -> {
                from.expect("choice of the folder of body keys", CURRENT_KIND, VERSION);
                int folder = from.u8();
                if (folder >= FOLDERS.size()) throw from.malformed("there is no folder " + folder);
                return folder;
            });
        } catch (MalformedBytes e) {
            return onlyFilled(disk, "is damaged (" + e.getMessage() + ")");
        }
    }

    /** Chooses the folder that alone has files, as one does but while keys are being destroyed. */
    private static int onlyFilled(Disk disk, String fault) throws IOException {
        boolean first = !disk.list(FOLDERS.getFirst()).isEmpty();
        boolean second = !disk.list(FOLDERS.getLast()).isEmpty();
        if (first == second)
            throw new IOException(CURRENT + " " + fault + ". It says which of " + FOLDERS
                    + " holds the keys of the bodies, and they do not tell; go on as for a node that lost its data"
                    + " (docs/operations.md, \"Damage, copies and restoring\")");
        return choose(disk, first ? 0 : 1);
    }

    /** Writes down durably that {@code folder} counts, and returns it. */
    private static int choose(Disk disk, int folder) throws IOException {
        disk.replace(
                CURRENT,
                new ByteWriter().u8(CURRENT_KIND).u8(VERSION).u8(folder).toBytes());
        return folder;
    }

    private void learn(long number, byte[] record) {
        ByteReader from = new ByteReader(record);
        switch (record.length == 0 ? 0 : record[0] & 0xFF) {
            case SECRET_KIND -> {
                from.expect("secret of the marks", SECRET_KIND, VERSION);
                secret = Optional.of(Hash.ofBytes(from.raw(KEY_BYTES)));
            }
            case DESTROYED_KIND -> {
                from.expect("destroyed key", DESTROYED_KIND, VERSION);
                learnDestroyed(secret.orElseThrow(() -> from.malformed("marks stand before their secret")), from);
            }
            case GIVEN_KIND -> {
                from.expect("destroyed key with the marks of another node", GIVEN_KIND, VERSION);
                learnDestroyed(from.hash(), from);
            }
            default -> {
                from.expect("key of a body", KEY_KIND, VERSION);
                keyAt.put(from.hash(), number);
            }
        }
    }

    private void learnDestroyed(Hash under, ByteReader from) {
        Hash commitment = from.hash();
        note(new Destroyed(from.i64(), new Marks(commitment, under, from.list(ByteReader::hash))));
    }

    /** Marks are only ever added, so {@link #markedAt} needs no clearing. */
    private void note(Destroyed one) {
        destroyed.put(one.marks.commitment(), one);
        for (Hash mark : one.marks.marks())
            markedAt.computeIfAbsent(one.marks.secret(), under -> new TreeMap<>())
                    .merge(mark, one.at, Math::max);
    }

    boolean contains(Hash commitment) {
        return keyAt.containsKey(commitment);
    }

    boolean isDestroyed(Hash commitment) {
        return destroyed.containsKey(commitment);
    }

    /** How many keys were destroyed here. */
    int destroyedCount() {
        return destroyed.size();
    }

    public Optional<byte[]> find(Hash commitment) throws IOException {
        Long number = keyAt.get(commitment);
        if (number == null) return Optional.empty();
        ByteReader from = new ByteReader(log.read(number));
        from.expect("key of a body", KEY_KIND, VERSION);
        from.hash();
        return Optional.of(from.raw(KEY_BYTES));
    }

    /** Writes a new key; it is durable, and counts, after {@link #sync}. */
    void append(Hash commitment, byte[] key) throws IOException {
        appended.put(commitment, log.append(record(commitment, key)));
    }

    void sync() throws IOException {
        log.sync();
        keyAt.putAll(appended);
        appended.clear();
    }

    /** Destroys these keys, for good on return. Those that are destroyed already cost nothing. */
    void destroy(List<Doomed> doomed) throws IOException {
        List<Doomed> fresh =
                doomed.stream().filter(one -> !isDestroyed(one.commitment())).toList();
        if (fresh.isEmpty()) return;
        sync();
        Hash marking = secret.orElseGet(() -> Hash.ofBytes(world.secret(KEY_BYTES)));
        Map<Hash, Destroyed> gone = new TreeMap<>(destroyed);
        for (Doomed one : fresh) gone.put(one.commitment(), new Destroyed(one.atMillis(), marks(marking, one)));
        if (!disk.exists(CURRENT)) choose(disk, folder);
        int next = 1 - folder;
        SegmentLog renewed = renew(next, marking, gone);
        SegmentLog old = log;
        choose(disk, next);
        log = renewed;
        folder = next;
        keyAt.clear();
        destroyed.clear();
        log.forEach(log.first(), this::learn);
        old.close();
        wipe(disk, FOLDERS.get(1 - folder));
    }

    /** The log without the keys of {@code gone}, in the folder that does not count yet. */
    private SegmentLog renew(int into, Hash marking, Map<Hash, Destroyed> gone) throws IOException {
        wipe(disk, FOLDERS.get(into));
        SegmentLog renewed = SegmentLog.open(disk, FOLDERS.get(into), options);
        try {
            renewed.append(new ByteWriter()
                    .u8(SECRET_KIND)
                    .u8(VERSION)
                    .raw(marking.toBytes())
                    .toBytes());
            for (Destroyed one : gone.values()) renewed.append(record(one, marking));
            for (Hash commitment : keyAt.keySet()) {
                Optional<byte[]> key = gone.containsKey(commitment) ? Optional.empty() : find(commitment);
                if (key.isPresent()) renewed.append(record(commitment, key.get()));
            }
            renewed.sync();
            disk.syncFolder("");
            return renewed;
        } catch (IOException e) {
            renewed.close();
            throw e;
        }
    }

    /** When {@code claimId} was last forgotten from the document of {@code source}, in milliseconds since 1970. */
    OptionalLong forgottenAt(Hash claimId, SourceRef source) {
        return markedAt.entrySet().stream()
                .flatMap(under ->
                        Marks.candidates(under.getKey(), claimId, source).map(under.getValue()::get))
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .max();
    }

    /** Those of a destroyed body; empty where this node never had it, and was given none. */
    Optional<Marks> marks(Hash commitment) {
        return Optional.ofNullable(destroyed.get(commitment))
                .map(Destroyed::marks)
                .filter(marks -> !marks.marks().isEmpty());
    }

    /** Keeps those of {@code given} that are of bodies which are destroyed here, and have none; durable on return. */
    void adopt(List<Marks> given) throws IOException {
        for (Marks one : given) {
            Destroyed bare = destroyed.get(one.commitment());
            if (bare == null || marks(one.commitment()).isPresent()) continue;
            Destroyed marked = new Destroyed(bare.at, one);
            log.append(record(marked, secret.orElseThrow()));
            note(marked);
        }
        sync();
    }

    private static Marks marks(Hash marking, Doomed doomed) {
        return doomed.body()
                .map(body -> Marks.of(doomed.commitment(), marking, body))
                .orElseGet(() -> new Marks(doomed.commitment(), marking, List.of()));
    }

    private static byte[] record(Destroyed one, Hash own) {
        ByteWriter to = one.marks.secret().equals(own)
                ? new ByteWriter().u8(DESTROYED_KIND).u8(VERSION)
                : new ByteWriter().u8(GIVEN_KIND).u8(VERSION).hash(one.marks.secret());
        return to.hash(one.marks.commitment())
                .i64(one.at)
                .list(one.marks.marks(), ByteWriter::hash)
                .toBytes();
    }

    private static byte[] record(Hash commitment, byte[] key) {
        return new ByteWriter()
                .u8(KEY_KIND)
                .u8(VERSION)
                .hash(commitment)
                .raw(key)
                .toBytes();
    }

    /** Overwrites all files of {@code folder} with zeros, durably, and deletes them. */
    private static void wipe(Disk disk, String folder) throws IOException {
        List<String> files = new ArrayList<>(disk.list(folder));
        if (files.isEmpty()) return;
        for (String name : files) {
            try (Disk.DiskFile file = disk.open(folder + "/" + name)) {
                long size = file.size();
                for (long at = 0; at < size; at += PIECE)
                    file.write(at, ByteBuffer.allocate((int) Math.min(PIECE, size - at)));
                file.sync();
            }
        }
        for (String name : files) disk.delete(folder + "/" + name);
        disk.syncFolder(folder);
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
