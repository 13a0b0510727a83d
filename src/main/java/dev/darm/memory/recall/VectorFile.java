package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Embedding;
import dev.darm.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The sentence vectors that a node has had made, on its disk: a slot for each claim, with the claim's id, a hash of the encoder's version and of the text
 * that it read, a byte a coordinate, and a checksum. A slot that is torn or damaged counts as free, and costs only the making of its vector. One that is
 * given up is overwritten with zeros, for a vector tells much of its text. One thread at a time.
 */
final class VectorFile implements AutoCloseable {

    private static final String FOLDER = "index";
    private static final String NAME = "sentence-vectors-";
    private static final int SLOTS_A_READ = 256;

    private final Disk.DiskFile file;
    private final String encoder;
    private final int dimensions;
    private final int slotBytes;
    private final Map<Hash, Integer> slots = new HashMap<>();
    private final BitSet taken = new BitSet();

    /** The slots that nobody has asked for since the file was opened. */
    private final BitSet unasked = new BitSet();

    /**
     * Opens the file or makes it, and deletes those of other dimensions.
     *
     * @param encoder the version of the one that makes the vectors
     */
    VectorFile(Disk disk, String encoder, int dimensions) throws IOException {
        this.encoder = encoder;
        this.dimensions = dimensions;
        this.slotBytes = 2 * Hash.LENGTH + dimensions + Integer.BYTES;
        disk.createFolders(FOLDER);
        for (String name : disk.list(FOLDER))
            if (name.startsWith(NAME) && !name.equals(NAME + dimensions)) disk.delete(FOLDER + "/" + name);
        this.file = disk.open(FOLDER + "/" + NAME + dimensions);
        disk.syncFolder(FOLDER);
        disk.syncFolder("");
        int count = Math.toIntExact(file.size() / slotBytes);
        file.truncate(place(count));
        for (int first = 0; first < count; first += SLOTS_A_READ) load(first, Math.min(SLOTS_A_READ, count - first));
        unasked.or(taken);
    }

    private void load(int first, int count) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(count * slotBytes);
        file.read(place(first), all);
        byte[] empty = new byte[slotBytes];
        for (int i = 0; i < count; i++) {
            byte[] slot = Arrays.copyOfRange(all.array(), i * slotBytes, (i + 1) * slotBytes);
            if (Arrays.equals(slot, empty)) continue;
            // a claim has two where a power cut kept the later write and lost the zeros before it
            if (isWhole(slot) && slots.putIfAbsent(hashAt(slot, 0), first + i) == null) taken.set(first + i);
            else clear(first + i);
        }
    }

    /** The vector of a claim, if it was made of this very {@code text}. */
    Optional<Embedding> get(Hash claimId, String text) throws IOException {
        Integer at = slots.get(claimId);
        if (at == null) return Optional.empty();
        unasked.clear(at);
        byte[] slot = new byte[slotBytes];
        file.read(place(at), ByteBuffer.wrap(slot));
        return isWhole(slot) && hashAt(slot, Hash.LENGTH).equals(origin(text))
                ? Optional.of(
                        new Embedding(encoder, Arrays.copyOfRange(slot, 2 * Hash.LENGTH, 2 * Hash.LENGTH + dimensions)))
                : Optional.empty();
    }

    /** Keeps {@code vector}, which was made of {@code text}, in the place of what the claim had. */
    void put(Hash claimId, String text, Embedding vector) throws IOException {
        int at = slots.computeIfAbsent(claimId, _ -> taken.nextClearBit(0));
        taken.set(at);
        unasked.clear(at);
        ByteBuffer slot = ByteBuffer.allocate(slotBytes)
                .put(claimId.toBytes())
                .put(origin(text).toBytes())
                .put(vector.direction());
        file.write(place(at), slot.putInt(checksum(slot.array())).flip());
    }

    /** Overwrites the vector of a claim; false when it had none. */
    boolean remove(Hash claimId) throws IOException {
        Integer at = slots.remove(claimId);
        if (at != null) clear(at);
        return at != null;
    }

    /** Overwrites the vectors that were neither read nor written since the file was opened. */
    void removeUnasked() throws IOException {
        slots.values().removeIf(unasked::get);
        for (int at : unasked.stream().toArray()) clear(at);
    }

    /** Makes all that durable. */
    void sync() throws IOException {
        file.sync();
    }

    private void clear(int at) throws IOException {
        taken.clear(at);
        unasked.clear(at);
        file.write(place(at), ByteBuffer.allocate(slotBytes));
    }

    private long place(int slot) {
        return (long) slot * slotBytes;
    }

    private Hash origin(String text) {
        return Hash.of(encoder + "\n" + text);
    }

    private static Hash hashAt(byte[] slot, int from) {
        return Hash.ofBytes(Arrays.copyOfRange(slot, from, from + Hash.LENGTH));
    }

    private static boolean isWhole(byte[] slot) {
        return ByteBuffer.wrap(slot).getInt(slot.length - Integer.BYTES) == checksum(slot);
    }

    private static int checksum(byte[] slot) {
        CRC32C crc = new CRC32C();
        crc.update(slot, 0, slot.length - Integer.BYTES);
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
