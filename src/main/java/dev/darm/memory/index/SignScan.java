package dev.darm.memory.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Vectors by key, searched by the signs of their coordinates first: a bit a coordinate tells which few hundred vectors are worth an exact look. Made for dense
 * vectors, such as those of sentence encoders; up to {@value #EXACT} of them the result is exact. Of a vector only its {@link Direction} is kept.
 *
 * <p>One writer, and no reader beside it: not safe for threads.
 */
public final class SignScan<K extends Comparable<? super K>> implements VectorScan<K> {

    /** So many of the vectors whose signs are nearest are compared exactly. */
    static final int EXACT = 500;

    private static final int FIRST = 16;

    private final int dimensions;
    private final boolean halved;
    private final List<K> keys = new ArrayList<>();
    private final List<byte[]> vectors = new ArrayList<>();
    private final Map<K, Integer> rows = new HashMap<>();
    private double[] inverseLengths = new double[FIRST];
    private final SignPlanes signs;

    /** An empty index for vectors of {@code dimensions}, at least 1. */
    public SignScan(int dimensions) {
        this(dimensions, false);
    }

    /** @param halved whether four bits of each coordinate are kept, not eight */
    SignScan(int dimensions, boolean halved) {
        this.halved = halved;
        if (dimensions < 1) throw new IllegalArgumentException("an index has at least 1 dimension, not " + dimensions);
        this.dimensions = dimensions;
        this.signs = new SignPlanes(dimensions);
    }

    @Override
    public int size() {
        return keys.size();
    }

    @Override
    public void put(K key, byte[] direction) {
        Direction.require(direction.length, dimensions);
        Integer known = rows.get(key);
        int row = known == null ? keys.size() : known;
        if (known == null) {
            keys.add(key);
            vectors.add(direction);
            rows.put(key, row);
            if (inverseLengths.length < keys.size())
                inverseLengths = Arrays.copyOf(inverseLengths, 2 * inverseLengths.length);
        }
        vectors.set(row, halved ? Direction.halved(direction) : direction.clone());
        inverseLengths[row] = Direction.inverseLength(kept(row));
        signs.set(row, direction);
    }

    List<K> keys() {
        return Collections.unmodifiableList(keys);
    }

    private byte[] kept(int row) {
        return halved ? Direction.whole(vectors.get(row), dimensions) : vectors.get(row);
    }

    @Override
    public boolean remove(K key) {
        Integer row = rows.remove(key);
        if (row == null) return false;
        byte[] last = vectors.removeLast();
        K moved = keys.removeLast();
        if (row < keys.size()) {
            keys.set(row, moved);
            rows.put(moved, row);
            vectors.set(row, last);
            inverseLengths[row] = inverseLengths[keys.size()];
            signs.copy(keys.size(), row);
        }
        return true;
    }

    @Override
    public Optional<byte[]> direction(K key) {
        Integer row = rows.get(key);
        return row == null ? Optional.empty() : Optional.of(kept(row).clone());
    }

    @Override
    public double cosine(K key, byte[] direction, double inverseLength) {
        Integer row = rows.get(key);
        return row == null ? 0 : Direction.cosine(direction, inverseLength, kept(row), inverseLengths[row]);
    }

    @Override
    public List<ExactScan.Match<K>> top(float[] query, int k, double threshold, Predicate<K> admitted) {
        byte[] asked = Direction.asked(query, dimensions);
        if (k < 1) return List.of();
        double inverse = Direction.inverseLength(asked);
        // to fetch a key from memory only to admit it would cost as much as its cosine
        IntPredicate wanted = ALL.equals(admitted) ? row -> true : row -> admitted.test(keys.get(row));
        int[] near = signs.nearest(asked, keys.size(), Math.max(EXACT, k), wanted);
        // in a loop of their own, so that the processor waits for several of them at once
        byte[][] directions = new byte[near.length][];
        double[] inverses = new double[near.length];
        for (int i = 0; i < near.length; i++) {
            directions[i] = kept(near[i]);
            inverses[i] = inverseLengths[near[i]];
        }
        float[] cosines = new float[near.length];
        for (int i = 0; i < near.length; i++)
            cosines[i] = (float) Direction.cosine(asked, inverse, directions[i], inverses[i]);
        double least = Math.max(threshold, kth(cosines, k));
        List<ExactScan.Match<K>> found = new ArrayList<>();
        for (int i = 0; i < near.length; i++)
            if (cosines[i] >= least) found.add(new ExactScan.Match<>(keys.get(near[i]), cosines[i]));
        found.sort(ExactScan.Match.nearestFirst());
        return List.copyOf(found.subList(0, Math.min(k, found.size())));
    }

    /** The {@code k}th of {@code cosines} from above; −1 when there are fewer. */
    private static float kth(float[] cosines, int k) {
        if (cosines.length < k) return -1;
        float[] sorted = cosines.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length - k];
    }
}
