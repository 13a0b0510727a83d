package dev.darm.memory.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Vectors by key, searched by looking at every one of them: cheap to change, and up to some hundred thousand entries faster than any index. Cosine is the
 * measure; of a vector only its {@link Direction} is kept.
 *
 * <p>Vectors lie in blocks of {@value #BLOCK} rows, and within a block by dimension, eight rows to a long. A scan first goes by a query of four bits a
 * coordinate: one multiplication of a long then serves four rows, on any compiler, and the zero coordinates of a query (most of them, for a short text under a
 * lexical encoder) cost nothing. What that puts near enough to the best is compared exactly. Each of those sums adds up in the order of the dimensions, so equal
 * vectors score equal bit for bit, wherever they lie.
 *
 * <p>One writer, and no reader beside it: not safe for threads.
 */
public final class ExactScan<K extends Comparable<? super K>> implements VectorScan<K> {

    private static final int BLOCK = 256;

    /** Rows in a long, a byte each: of a coordinate from −128 to 127 that byte is 128 more. */
    private static final int ROWS = Long.BYTES;

    private static final int WORDS = BLOCK / ROWS;
    private static final int BIAS = 128;

    /** Every second byte of a long. The sums of four rows stand in its four halves of an int, which hold {@value #TURN} coordinates of 255 × {@value #STEPS}. */
    private static final long EVEN = 0x00FF_00FF_00FF_00FFL;

    private static final int HALF = 0xFFFF;
    private static final int STEPS = 15;
    private static final int TURN = 16;

    /** The error of a rough cosine, in multiples of what it is on average: so far off none is. */
    private static final double SURE = 8;

    /** A key that was found, with the cosine of its vector, −1 to 1. */
    public record Match<K>(K key, float cosine) {

        /** The order of every search's result: the highest cosine first, and by their keys those that are equally near. */
        public static <K extends Comparable<? super K>> Comparator<Match<K>> nearestFirst() {
            return Comparator.comparingDouble((Match<K> one) -> -one.cosine).thenComparing(Match::key);
        }
    }

    private final int dimensions;
    private final List<long[]> blocks = new ArrayList<>();
    private final List<K> keys = new ArrayList<>();
    private final Map<K, Integer> rows = new HashMap<>();
    private float[] inverseLengths = new float[BLOCK];

    /** An empty index for vectors of {@code dimensions}, at least 1. */
    public ExactScan(int dimensions) {
        if (dimensions < 1) throw new IllegalArgumentException("an index has at least 1 dimension, not " + dimensions);
        this.dimensions = dimensions;
    }

    @Override
    public int size() {
        return keys.size();
    }

    public int dimensions() {
        return dimensions;
    }

    public boolean contains(K key) {
        return rows.containsKey(key);
    }

    /** Adds {@code key}, or replaces its vector. A zero vector is kept and has cosine 0 to everything. */
    public void put(K key, float[] vector) {
        Direction.require(vector, dimensions);
        put(key, Direction.of(vector));
    }

    @Override
    public void put(K key, byte[] direction) {
        Direction.require(direction.length, dimensions);
        Integer known = rows.get(key);
        write(known == null ? append(key) : known, direction);
    }

    @Override
    public boolean remove(K key) {
        Integer row = rows.remove(key);
        if (row == null) return false;
        int last = keys.size() - 1;
        K moved = keys.removeLast();
        if (row != last) {
            write(row, read(last));
            keys.set(row, moved);
            rows.put(moved, row);
        }
        if (last % BLOCK == 0) blocks.removeLast();
        return true;
    }

    @Override
    public Optional<byte[]> direction(K key) {
        Integer row = rows.get(key);
        return row == null ? Optional.empty() : Optional.of(read(row));
    }

    /**
     * The {@code k} nearest keys whose cosine to {@code query} is at least {@code threshold}, nearest first; of equal
     * cosines the smaller key comes first. For a zero query every cosine is 0.
     */
    public List<Match<K>> top(float[] query, int k, double threshold) {
        return top(query, k, threshold, any -> true);
    }

    @Override
    public List<Match<K>> top(float[] query, int k, double threshold, Predicate<K> admitted) {
        Direction.require(query, dimensions);
        if (k < 1) return List.of();
        int[] used = nonZero(query);
        float inverse = inverseLength(query);
        List<Match<K>> found = new ArrayList<>();
        for (int row : near(query, k, threshold, admitted)) {
            float cosine = clamp(dot(row, query, used) * inverseLengths[row] * inverse);
            if (cosine >= threshold) found.add(new Match<>(keys.get(row), cosine));
        }
        found.sort(Match.nearestFirst());
        return List.copyOf(found.subList(0, Math.min(k, found.size())));
    }

    @Override
    public double cosine(K key, byte[] direction, double inverseLength) {
        Integer row = rows.get(key);
        if (row == null) return 0;
        long[] block = blocks.get(row / BLOCK);
        int word = row % BLOCK / ROWS;
        int shift = row % ROWS * Byte.SIZE;
        int sum = 0;
        // most coordinates of a short text are zero
        for (int d = 0; d < dimensions; d++)
            if (direction[d] != 0) sum += direction[d] * coordinate(block[d * WORDS + word], shift);
        return Math.clamp(sum * inverseLength * inverseLengths[row], -1.0, 1.0);
    }

    /** The admitted rows that may be among the {@code k} nearest. */
    private int[] near(float[] query, int k, double threshold, Predicate<K> admitted) {
        Rough rough = new Rough(query);
        Best best = new Best(k, 2 * rough.error);
        int[] rows = new int[Math.min(keys.size(), 4 * k + BLOCK)];
        float[] cosines = new float[rows.length];
        int count = 0;
        int[] sums = new int[BLOCK];
        for (int b = 0; b < blocks.size(); b++) {
            rough.score(blocks.get(b), sums);
            int base = b * BLOCK;
            int filled = Math.min(BLOCK, keys.size() - base);
            for (int i = 0; i < filled; i++) {
                float cosine = sums[i] * inverseLengths[base + i] * rough.scale;
                if (cosine < threshold - rough.error || cosine < best.least() || !admitted.test(keys.get(base + i)))
                    continue;
                best.add(cosine);
                if (count == rows.length) {
                    count = kept(rows, cosines, count, best.least());
                    if (2 * count > rows.length) {
                        rows = Arrays.copyOf(rows, 2 * rows.length);
                        cosines = Arrays.copyOf(cosines, rows.length);
                    }
                }
                rows[count] = base + i;
                cosines[count++] = cosine;
            }
        }
        return Arrays.copyOf(rows, kept(rows, cosines, count, best.least()));
    }

    /** Moves those of at least {@code least} to the front; how many they are. */
    private static int kept(int[] rows, float[] cosines, int count, double least) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            if (cosines[i] < least) continue;
            rows[kept] = rows[i];
            cosines[kept++] = cosines[i];
        }
        return kept;
    }

    /** A query in a few steps a coordinate. */
    private static final class Rough {

        /** The dimensions that count, and for each how much, 1 to {@value #STEPS}; all ones where the query points the other way. */
        private final int[] dimensions;

        private final long[] steps;
        private final long[] flips;

        private final int used;

        /** The sum of a row that is all zero. */
        private final int none;

        /** A sum times this and the inverse length of a row is the cosine. */
        private final float scale;

        /** How far that cosine may be off. */
        private final double error;

        private Rough(float[] query) {
            float largest = 0;
            for (float value : query) largest = Math.max(largest, Math.abs(value));
            float step = largest / STEPS;
            // in whole turns of four; a step of 0 adds nothing
            int most = (query.length + 3) / 4 * 4;
            dimensions = new int[most];
            steps = new long[most];
            flips = new long[most];
            int count = 0;
            int zero = 0;
            double off = 0;
            for (int d = 0; d < query.length && step > 0; d++) {
                int whole = (int) (Math.abs(query[d]) / step + 0.5f);
                double rest = Math.abs(query[d]) - (double) whole * step;
                off += rest * rest;
                if (whole == 0) continue;
                dimensions[count] = d;
                steps[count] = whole;
                flips[count++] = query[d] < 0 ? -1 : 0;
                // turned over, a byte of 128 more than its coordinate is one of 127 less
                zero += whole * (query[d] < 0 ? BIAS - 1 : BIAS);
            }
            used = (count + 3) / 4 * 4;
            none = zero;
            float inverse = inverseLength(query);
            scale = step * inverse;
            error = Math.sqrt(off) * inverse * Math.min(1, SURE / Math.sqrt(query.length)) + 1e-6;
        }

        /** Sets the sum of each row of {@code block}. */
        private void score(long[] block, int[] sums) {
            Arrays.fill(sums, -none);
            long[] even = new long[WORDS];
            long[] odd = new long[WORDS];
            for (int u = 0; u < used; u += 4) {
                add(block, u, even, odd);
                if ((u + 4) % TURN == 0 || u + 4 >= used) {
                    for (int word = 0; word < WORDS; word++) {
                        for (int lane = 0; lane < ROWS / 2; lane++) {
                            sums[word * ROWS + 2 * lane] += (int) (even[word] >>> 16 * lane) & HALF;
                            sums[word * ROWS + 2 * lane + 1] += (int) (odd[word] >>> 16 * lane) & HALF;
                        }
                        even[word] = 0;
                        odd[word] = 0;
                    }
                }
            }
        }

        /** Four coordinates at a time, so that the sums are loaded and stored a quarter as often. */
        private void add(long[] block, int u, long[] even, long[] odd) {
            int d0 = dimensions[u] * WORDS;
            int d1 = dimensions[u + 1] * WORDS;
            int d2 = dimensions[u + 2] * WORDS;
            int d3 = dimensions[u + 3] * WORDS;
            long s0 = steps[u];
            long s1 = steps[u + 1];
            long s2 = steps[u + 2];
            long s3 = steps[u + 3];
            long f0 = flips[u];
            long f1 = flips[u + 1];
            long f2 = flips[u + 2];
            long f3 = flips[u + 3];
            for (int word = 0; word < WORDS; word++) {
                long r0 = block[d0 + word] ^ f0;
                long r1 = block[d1 + word] ^ f1;
                long r2 = block[d2 + word] ^ f2;
                long r3 = block[d3 + word] ^ f3;
                even[word] += (r0 & EVEN) * s0 + (r1 & EVEN) * s1 + (r2 & EVEN) * s2 + (r3 & EVEN) * s3;
                odd[word] += (r0 >>> 8 & EVEN) * s0
                        + (r1 >>> 8 & EVEN) * s1
                        + (r2 >>> 8 & EVEN) * s2
                        + (r3 >>> 8 & EVEN) * s3;
            }
        }
    }

    /** The least that a row must have to be among the best, as a count of the rows in each small range of cosines. */
    private static final class Best {

        private static final int RANGES = 2048;

        private final int k;
        private final double error;
        private final int[] rows = new int[RANGES + 1];
        private int least;
        private int above;

        private Best(int k, double error) {
            this.k = k;
            this.error = error;
        }

        private void add(float cosine) {
            int range = Math.clamp((int) ((cosine + 1) / 2 * RANGES), 0, RANGES);
            if (range < least) return;
            rows[range]++;
            above++;
            while (above - rows[least] >= k) above -= rows[least++];
        }

        private double least() {
            return least == 0 ? -2 : 2.0 * least / RANGES - 1 - error;
        }
    }

    /** The cosine of two vectors of one dimension, 0 when either is zero. */
    public static float cosine(float[] left, float[] right) {
        if (left.length != right.length)
            throw new IllegalArgumentException("vectors of " + left.length + " and " + right.length + " dimensions");
        double sum = 0;
        for (int i = 0; i < left.length; i++) sum += (double) left[i] * right[i];
        return clamp((float) (sum * inverseLength(left) * inverseLength(right)));
    }

    private float dot(int row, float[] query, int[] used) {
        long[] block = blocks.get(row / BLOCK);
        int word = row % BLOCK / ROWS;
        int shift = row % ROWS * Byte.SIZE;
        float sum = 0;
        for (int d : used) sum += query[d] * coordinate(block[d * WORDS + word], shift);
        return sum;
    }

    private static int coordinate(long rows, int shift) {
        return (int) (rows >>> shift & 0xFF) - BIAS;
    }

    private static int[] nonZero(float[] query) {
        int count = 0;
        for (float value : query) if (value != 0) count++;
        int[] used = new int[count];
        int at = 0;
        for (int d = 0; d < query.length; d++) if (query[d] != 0) used[at++] = d;
        return used;
    }

    private int append(K key) {
        int row = keys.size();
        if (row % BLOCK == 0) {
            blocks.add(new long[WORDS * dimensions]);
            inverseLengths = Arrays.copyOf(inverseLengths, Math.max(inverseLengths.length, row + BLOCK));
        }
        keys.add(key);
        rows.put(key, row);
        return row;
    }

    private void write(int row, byte[] vector) {
        long[] block = blocks.get(row / BLOCK);
        int word = row % BLOCK / ROWS;
        int shift = row % ROWS * Byte.SIZE;
        for (int d = 0; d < dimensions; d++) {
            int at = d * WORDS + word;
            block[at] = block[at] & ~(0xFFL << shift) | (long) (vector[d] + BIAS) << shift;
        }
        inverseLengths[row] = (float) Direction.inverseLength(vector);
    }

    private byte[] read(int row) {
        long[] block = blocks.get(row / BLOCK);
        int word = row % BLOCK / ROWS;
        int shift = row % ROWS * Byte.SIZE;
        byte[] vector = new byte[dimensions];
        for (int d = 0; d < dimensions; d++) vector[d] = (byte) coordinate(block[d * WORDS + word], shift);
        return vector;
    }

    private static float inverseLength(float[] vector) {
        double square = 0;
        for (float value : vector) square += (double) value * value;
        return square == 0 ? 0 : (float) (1 / Math.sqrt(square));
    }

    private static float clamp(float cosine) {
        // + 0: a negative zero would not tie with zero.
        return Math.max(-1, Math.min(1, cosine)) + 0f;
    }
}
