package dev.darm.dht;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import java.time.Duration;
import java.time.Instant;

/** A value in the table, with the vector by which it is found. Of two with one id the later wins; at one instant their hashes decide. */
public final class DhtEntry implements Canonical {

    public static final int MOST_VALUE_BYTES = 4096;

    /** From this reach on an entry is narrow: it is kept apart from the others, and looked for only close to a vector. */
    public static final double NARROW = 0.8;

    private static final int KIND = 0xA1;
    private static final int FIXED_BYTES = 67;

    private final Hash id;
    private final PackedVector vector;
    private final byte[] value;
    private final double fitness;
    private final Instant written;
    private final double reach;
    private final boolean pinned;
    private final long stamp;

    private DhtEntry(
            Hash id, PackedVector vector, byte[] value, double fitness, Instant written, double reach, boolean pinned) {
        if (value.length > MOST_VALUE_BYTES)
            throw new IllegalArgumentException("a value has at most 4096 bytes, not " + value.length);
        if (!(fitness >= 0 && fitness <= 1)) throw new IllegalArgumentException("a fitness is 0 to 1, not " + fitness);
        if (!(reach >= -1 && reach <= 1)) throw new IllegalArgumentException("a reach is -1 to 1, not " + reach);
        this.id = id;
        this.vector = vector;
        this.value = value;
        this.fitness = fitness;
        this.written = Instant.ofEpochMilli(written.toEpochMilli());
        this.reach = reach;
        this.pinned = pinned;
        this.stamp = hash().prefix();
    }

    /**
     * An entry; throws {@link IllegalArgumentException} for what is out of range.
     *
     * @param vector 1 to 512 finite numbers; rounded, so that cosines are right to about 0.01
     * @param value at most 4 KiB; no search finds an entry without one
     * @param fitness 0 to 1: the share of {@code darm.dht.lifetime} for which it is safe from eviction
     * @param written kept to the millisecond
     * @param reach -1 to 1: the least cosine of a vector that finds it; see {@link #NARROW}
     * @param pinned whether it is safe from eviction for ever
     */
    public static DhtEntry of(
            Hash id, float[] vector, byte[] value, double fitness, Instant written, double reach, boolean pinned) {
        return new DhtEntry(id, PackedVector.of(vector), value.clone(), fitness, written, reach, pinned);
    }

    /** The same, as written at {@code now} where it bears a later time: no vote could replace it, and it would not age. */
    public DhtEntry notAfter(Instant now) {
        return written.isAfter(now) ? new DhtEntry(id, vector, value, fitness, now, reach, pinned) : this;
    }

    /** A version without a value that replaces this one, the same on every node that makes it. No search of a node that has it finds either. */
    public DhtEntry emptied() {
        return new DhtEntry(id, vector, new byte[0], fitness, written.plusMillis(1), reach, pinned);
    }

    /** Whether it has no value. */
    public boolean isEmpty() {
        return value.length == 0;
    }

    public Hash id() {
        return id;
    }

    public byte[] value() {
        return value.clone();
    }

    public double fitness() {
        return fitness;
    }

    public Instant written() {
        return written;
    }

    public double reach() {
        return reach;
    }

    public boolean pinned() {
        return pinned;
    }

    PackedVector vector() {
        return vector;
    }

    /** Whether it is never live, not even when it is new. */
    boolean isUnfit() {
        return fitness == 0 && !pinned;
    }

    boolean narrow() {
        return reach >= NARROW;
    }

    /** 64 bits of its hash. A digest is a sum of stamps. */
    long stamp() {
        return stamp;
    }

    int sizeBytes() {
        return FIXED_BYTES + 2 * vector.size() + value.length;
    }

    /** The second since 1970 up to which it is live. The order of entries by it is the same at all times and on all replicas. */
    long liveUntil(Duration lifetime) {
        return pinned ? Long.MAX_VALUE : written.getEpochSecond() + (long) (fitness * lifetime.toSeconds());
    }

    boolean supersedes(DhtEntry other) {
        return written.equals(other.written) ? stamp > other.stamp : written.isAfter(other.written);
    }

    /** Throws {@link dev.darm.codec.MalformedBytes} for what is no entry. */
    public static DhtEntry read(ByteReader from) {
        from.expect("entry of the hash table", KIND, 1);
        return from.valid(() -> new DhtEntry(
                from.hash(),
                PackedVector.read(from),
                from.bytes(),
                from.f64(),
                from.instant(),
                from.f64(),
                from.bool()));
    }

    @Override
    public void write(ByteWriter to) {
        vector.write(to.u8(KIND).u8(1).hash(id));
        to.bytes(value).f64(fitness).instant(written).f64(reach).bool(pinned);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DhtEntry entry && stamp == entry.stamp && id.equals(entry.id);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public String toString() {
        return "entry " + id.brief() + " of " + written;
    }
}
