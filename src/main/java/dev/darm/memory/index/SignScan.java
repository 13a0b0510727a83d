package dev.darm.memory.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Vectors by key, searched by the signs of their coordinates first: a bit a coordinate tells which thousand vectors are worth an exact look. Made for dense
 * vectors, such as those of sentence encoders; up to {@value #EXACT} of them the result is exact. Of a vector only its {@link Direction} is kept.
 *
 * <p>One writer, and no reader beside it: not safe for threads.
 */
public final class SignScan<K extends Comparable<? super K>> implements VectorScan<K> {

    /** So many of the vectors whose signs are nearest are compared exactly. */
    static final int EXACT = 1_000;

    private static final int FIRST = 16;
    private static final int WIDENING = 4;

    /** Words of signs that are counted together. */
    private static final int TOGETHER = 3;

    // the counts of ones in a word, by pairs, by fours and by bytes: what every compiler does fast
    private static final long PAIRS = 0x5555_5555_5555_5555L;
    private static final long FOURS = 0x3333_3333_3333_3333L;
    private static final long BYTES = 0x0F0F_0F0F_0F0F_0F0FL;
    private static final long SUM = 0x0101_0101_0101_0101L;

    private final int dimensions;
    private final int words;
    private final boolean halved;
    private final List<K> keys = new ArrayList<>();
    private final List<byte[]> vectors = new ArrayList<>();
    private final Map<K, Integer> rows = new HashMap<>();
    private double[] inverseLengths = new double[FIRST];
    private long[] signs;

    /** An empty index for vectors of {@code dimensions}, at least 1. */
    public SignScan(int dimensions) {
        this(dimensions, false);
    }

    /** @param halved whether four bits of each coordinate are kept, not eight */
    SignScan(int dimensions, boolean halved) {
        this.halved = halved;
        if (dimensions < 1) throw new IllegalArgumentException("an index has at least 1 dimension, not " + dimensions);
        this.dimensions = dimensions;
        this.words = (dimensions + TOGETHER * Long.SIZE - 1) / (TOGETHER * Long.SIZE) * TOGETHER;
        this.signs = new long[FIRST * words];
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
            if (inverseLengths.length < keys.size()) {
                inverseLengths = Arrays.copyOf(inverseLengths, 2 * inverseLengths.length);
                signs = Arrays.copyOf(signs, inverseLengths.length * words);
            }
        }
        vectors.set(row, halved ? Direction.halved(direction) : direction.clone());
        inverseLengths[row] = Direction.inverseLength(kept(row));
        System.arraycopy(signs(direction), 0, signs, row * words, words);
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
            System.arraycopy(signs, keys.size() * words, signs, row * words, words);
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
        int[] near = nearestSigns(asked, Math.max(EXACT, k), admitted);
        float[] cosines = new float[near.length];
        for (int i = 0; i < near.length; i++)
            cosines[i] = (float) Direction.cosine(asked, inverse, kept(near[i]), inverseLengths[near[i]]);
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

    /** The admitted rows whose coordinates have the most signs in common with {@code asked}: {@code most}, and those as near as the last of them. */
    private int[] nearestSigns(byte[] asked, int most, Predicate<K> admitted) {
        int count = keys.size();
        long[] own = signs(asked);
        short[] different = new short[count];
        int[] having = new int[dimensions + 1];
        for (int row = 0; row < count; row++) {
            int ones = different(own, row * words);
            different[row] = (short) ones;
            having[ones]++;
        }
        // to ask whether a row is admitted may cost more than its signs did: the nearest first, in widening rings
        int[] left = new int[dimensions + 1];
        int chosen = 0;
        int asking = -1;
        for (long ring = most; chosen < most && asking < dimensions; ring *= WIDENING) {
            int inner = asking;
            asking = within(having, ring);
            for (int row = 0; row < count; row++) {
                if (different[row] <= inner || different[row] > asking) continue;
                if (admitted.test(keys.get(row))) {
                    left[different[row]]++;
                    chosen++;
                } else different[row] = Short.MAX_VALUE;
            }
        }
        int farthest = within(left, most);
        int[] rows = new int[chosen];
        int found = 0;
        for (int row = 0; row < count; row++) if (different[row] <= farthest) rows[found++] = row;
        return Arrays.copyOf(rows, found);
    }

    /** The least number of different signs up to which {@code having} counts {@code rows}; all signs where it has fewer. */
    private int within(int[] having, long rows) {
        int farthest = 0;
        for (int counted = having[0]; counted < rows && farthest < dimensions; ) counted += having[++farthest];
        return farthest;
    }

    /** How many signs differ from those that stand from {@code at} on; three words are counted together, a sum of twelve at most in each four bits. */
    private int different(long[] own, int at) {
        int ones = 0;
        for (int word = 0; word < words; word += TOGETHER) {
            long fours = fours(own[word] ^ signs[at + word])
                    + fours(own[word + 1] ^ signs[at + word + 1])
                    + fours(own[word + 2] ^ signs[at + word + 2]);
            ones += (int) (((fours & BYTES) + (fours >>> 4 & BYTES)) * SUM >>> Long.SIZE - Byte.SIZE);
        }
        return ones;
    }

    private static long fours(long word) {
        long pairs = word - (word >>> 1 & PAIRS);
        return (pairs & FOURS) + (pairs >>> 2 & FOURS);
    }

    private long[] signs(byte[] direction) {
        long[] made = new long[words];
        for (int d = 0; d < dimensions; d++) if (direction[d] < 0) made[d / Long.SIZE] |= 1L << d;
        return made;
    }
}
