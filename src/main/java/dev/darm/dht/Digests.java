package dev.darm.dht;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import java.util.Arrays;

/** Pairs of a key and a digest, flat, because every find sends some. Filled by one hand, and not changed once it is sent. */
final class Digests implements Canonical {

    /** In place of a digest: the sender has no copy. An empty shelf has the digest 0. */
    static final long NONE = -1;

    /** In place of a digest in a request: another node is asked to search. In a reply it stands before the digests of shelves that were therefore not searched. */
    static final long UNSEARCHED = -2;

    private long[] pairs = new long[24];
    private int size;

    Digests add(int key, long digest) {
        if (2 * size == pairs.length) pairs = Arrays.copyOf(pairs, 4 * size);
        pairs[2 * size] = KeySpace.checked(key);
        pairs[2 * size++ + 1] = digest;
        return this;
    }

    int size() {
        return size;
    }

    int key(int index) {
        return (int) pairs[2 * index];
    }

    long digest(int index) {
        return pairs[2 * index + 1];
    }

    static Digests read(ByteReader from) {
        Digests read = new Digests();
        int size = from.i32();
        if (size < 0) throw from.malformed(size + " digests");
        for (int i = 0; i < size; i++) from.valid(() -> read.add(from.i32(), from.i64()));
        return read;
    }

    @Override
    public void write(ByteWriter to) {
        to.i32(size);
        for (int i = 0; i < size; i++) to.i32(key(i)).i64(digest(i));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Digests digests && Arrays.equals(pairs, digests.pairs) && size == digests.size;
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(pairs);
    }
}
