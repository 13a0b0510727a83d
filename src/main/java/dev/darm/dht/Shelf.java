package dev.darm.dht;

import dev.darm.codec.Hash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one key on one device. The largest components of each lie side by side in one array, so that a search rates a shelf
 * without touching its entries.
 */
final class Shelf {

    /** The entries that a search rates. On a longer shelf they are those that go furthest in the key's direction. */
    static final int DEPTH = 1024;

    private static final int HEAD = 24;

    /** The squared distance of unit vectors whose cosine is {@link DhtEntry#NARROW}. */
    private static final float NARROW_DISTANCE = (float) (2 - 2 * DhtEntry.NARROW);

    final int key;
    final String device;

    private final List<Shelved.Slot> slots = new ArrayList<>();
    private @Nullable Shelved[] rated = new Shelved[0];
    private char[] heads = new char[0];
    private float[] units = new float[0];
    private float[] strengths = new float[0];

    /** Those that are not pinned, the first to be evicted first. */
    private final TreeSet<Shelved.Slot> mortal;

    private long digest;
    private int unfit;

    /** That of {@link #slots}, which a search does not touch. */
    private int size;

    Shelf(int key, String device, Duration lifetime) {
        this.key = key;
        this.device = device;
        this.mortal = new TreeSet<>((one, other) -> {
            int order = Long.compare(one.shelved.entry.liveUntil(lifetime), other.shelved.entry.liveUntil(lifetime));
            return order != 0 ? order : one.shelved.entry.id().compareTo(other.shelved.entry.id());
        });
    }

    int size() {
        return size;
    }

    Shelved.Slot slot(int index) {
        return slots.get(index);
    }

    /** The entry of a slot below {@link #DEPTH}, for which no slot is touched; null for one that was emptied. */
    @Nullable
    Shelved rated(int index) {
        return rated[index];
    }

    int unpinned() {
        return mortal.size();
    }

    Shelved.Slot leastWorth() {
        return mortal.first();
    }

    /** The number of entries that {@linkplain DhtEntry#isUnfit are unfit}. */
    int unfit() {
        return unfit;
    }

    Shelved.Slot oldestUnfit() {
        return mortal.stream()
                .filter(slot -> slot.shelved.entry.isUnfit())
                .findFirst()
                .orElseThrow();
    }

    long digest() {
        return digest;
    }

    void add(Shelved shelved) {
        Shelved.Slot slot = new Shelved.Slot(shelved, this);
        shelved.slots.add(slot);
        digest += shelved.entry.stamp();
        if (!shelved.entry.pinned()) mortal.add(slot);
        if (shelved.entry.isUnfit()) unfit++;
        int last = size++;
        slots.add(slot);
        if (last < DEPTH && last == units.length) {
            units = Arrays.copyOf(units, Math.max(4, 2 * last));
            strengths = Arrays.copyOf(strengths, units.length);
            rated = Arrays.copyOf(rated, units.length);
            heads = Arrays.copyOf(heads, units.length * HEAD);
        }
        place(slot, last);
        if (last < DEPTH) return;
        int weakest = 0;
        for (int i = 1; i < DEPTH; i++) if (strengths[i] < strengths[weakest]) weakest = i;
        if (strengths[weakest] >= strength(shelved.entry.vector())) return;
        place(slots.get(weakest), last);
        place(slot, weakest);
    }

    void remove(Shelved.Slot slot) {
        slot.shelved.slots.remove(slot);
        digest -= slot.shelved.entry.stamp();
        mortal.remove(slot);
        if (slot.shelved.entry.isUnfit()) unfit--;
        Shelved.Slot last = slots.removeLast();
        if (last != slot) place(last, slot.index);
        if (--size < DEPTH) rated[size] = null;
    }

    private void place(Shelved.Slot slot, int index) {
        slots.set(index, slot);
        slot.index = index;
        if (index >= DEPTH) return;
        PackedVector vector = slot.shelved.entry.vector();
        for (int i = 0; i < HEAD; i++) heads[index * HEAD + i] = vector.component(i);
        rated[index] = slot.shelved.entry.isEmpty() ? null : slot.shelved;
        units[index] = vector.unit();
        strengths[index] = strength(vector);
    }

    private float strength(PackedVector vector) {
        for (int i = 0; i < HEAD; i++)
            if (PackedVector.direction(vector.component(i)) == key)
                return PackedVector.magnitude(vector.component(i)) * vector.unit();
        return 0;
    }

    /** The part of an entry's cosine that its largest components give. */
    float estimate(int index, SoughtVector sought) {
        return sought.product(heads, index * HEAD, HEAD, units[index]);
    }

    /** Whether its largest components alone put an entry beyond any narrow reach. */
    boolean isFar(int index, SoughtVector sought) {
        return sought.isBeyond(NARROW_DISTANCE, heads, index * HEAD, HEAD, units[index]);
    }

    /** The leaves of the Merkle tree below this shelf. */
    List<Long> leaves() {
        long[] leaves = new long[DhtMessage.FAN_OUT];
        for (Shelved.Slot slot : slots) leaves[leafOf(slot.shelved.entry)] += slot.shelved.entry.stamp();
        return Arrays.stream(leaves).boxed().toList();
    }

    /** The entries in the leaves that are not as {@code others}, by id, from {@code from} on. */
    List<DhtEntry> differing(List<Long> others, Hash from) {
        List<Long> own = leaves();
        return slots.stream()
                .map(slot -> slot.shelved.entry)
                .filter(entry -> !own.get(leafOf(entry)).equals(others.get(leafOf(entry))))
                .filter(entry -> entry.id().compareTo(from) >= 0)
                .sorted(Comparator.comparing(DhtEntry::id))
                .toList();
    }

    private static int leafOf(DhtEntry entry) {
        return Math.floorMod(entry.id().prefix(), DhtMessage.FAN_OUT);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    /** Identity hashes are all the same in the simulator. */
    @Override
    public int hashCode() {
        return 31 * key + device.hashCode();
    }
}
