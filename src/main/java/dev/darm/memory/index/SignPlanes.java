package dev.darm.memory.index;

import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The signs of numbered vectors, laid out by dimension: a long has one sign of 64 rows. A search counts for 64 rows at once how many signs differ
 * from the query's, with carry-save adders (Harley and Seal, see Muła, Kurz and Lemire 2018), which every compiler does fast. It goes by the
 * half of the query's coordinates that are largest: those tell more than all together, for a small coordinate's sign is mostly noise.
 */
final class SignPlanes {

    private static final int ROWS = Long.SIZE;

    /** Dimensions that are added in one go, and the bits of a count that this keeps in registers. */
    private static final int TOGETHER = 8;

    private static final int LOW_BITS = 3;

    private final int dimensions;
    private long[] planes;

    SignPlanes(int dimensions) {
        this.dimensions = dimensions;
        this.planes = new long[dimensions];
    }

    /** @param row one that was set before, or the next */
    void set(int row, byte[] direction) {
        int at = row / ROWS * dimensions;
        if (at == planes.length) planes = Arrays.copyOf(planes, 2 * planes.length);
        long bit = 1L << row;
        for (int d = 0; d < dimensions; d++) planes[at + d] = planes[at + d] & ~bit | direction[d] >> Byte.SIZE & bit;
    }

    void copy(int from, int to) {
        int source = from / ROWS * dimensions;
        int target = to / ROWS * dimensions;
        for (int d = 0; d < dimensions; d++)
            planes[target + d] = planes[target + d] & ~(1L << to) | (planes[source + d] >>> from & 1) << to;
    }

    /** Of the first {@code rows} the admitted ones whose signs are nearest to those of {@code query}: {@code least} or some more, where there are so many. */
    int[] nearest(byte[] query, int rows, int least, IntPredicate admitted) {
        Counts different = count(query, rows);
        long[] asked = new long[different.blocks];
        int[] found = new int[Math.min(rows, 2 * least)];
        int count = 0;
        // to ask whether a row is admitted may cost more than its signs did: the nearest first, in widening rings
        for (long ring = least; count < least; ring *= 2) {
            long[] within = different.lowest(ring);
            for (int block = 0; block < within.length; block++)
                for (long left = within[block] & ~asked[block]; left != 0; left &= left - 1) {
                    int row = block * ROWS + Long.bitCount(~left & left - 1);
                    if (!admitted.test(row)) continue;
                    if (count == found.length) found = Arrays.copyOf(found, 2 * count);
                    found[count++] = row;
                }
            asked = within;
            if (ring >= rows) break;
        }
        return Arrays.copyOf(found, count);
    }

    /** The larger half of the dimensions of {@code query}, in whole turns; the largest count twice where that leaves room. */
    private int[] telling(byte[] query) {
        int[] bySize = new int[dimensions];
        for (int d = 0; d < dimensions; d++) bySize[d] = -Math.abs(query[d]) * dimensions + d;
        Arrays.sort(bySize);
        int half = (dimensions + 1) / 2;
        int[] used = new int[Math.ceilDiv(half, TOGETHER) * TOGETHER];
        for (int i = 0; i < used.length; i++) used[i] = Math.floorMod(bySize[i % half], dimensions);
        // in the order of memory
        Arrays.sort(used);
        return used;
    }

    private Counts count(byte[] query, int rows) {
        int[] used = telling(query);
        long[] own = new long[used.length];
        for (int i = 0; i < used.length; i++) own[i] = query[used[i]] >> Byte.SIZE;
        Counts counts = new Counts(rows, Integer.SIZE - Integer.numberOfLeadingZeros(used.length));
        for (int block = 0; block < counts.blocks; block++)
            add(block * dimensions, used, own, counts.bits, block * counts.width, counts.width);
        return counts;
    }

    /** Writes the counts of the block that begins {@code at} there to {@code bits}, from {@code to} on. */
    private void add(int at, int[] used, long[] own, long[] bits, int to, int width) {
        long[] signs = planes;
        long ones = 0;
        long twos = 0;
        long fours = 0;
        for (int i = 0; i < used.length; i += TOGETHER) {
            long a = signs[at + used[i]] ^ own[i];
            long b = signs[at + used[i + 1]] ^ own[i + 1];
            long two = carry(ones, a, b);
            ones ^= a ^ b;
            a = signs[at + used[i + 2]] ^ own[i + 2];
            b = signs[at + used[i + 3]] ^ own[i + 3];
            long other = carry(ones, a, b);
            ones ^= a ^ b;
            long four = carry(twos, two, other);
            twos ^= two ^ other;
            a = signs[at + used[i + 4]] ^ own[i + 4];
            b = signs[at + used[i + 5]] ^ own[i + 5];
            two = carry(ones, a, b);
            ones ^= a ^ b;
            a = signs[at + used[i + 6]] ^ own[i + 6];
            b = signs[at + used[i + 7]] ^ own[i + 7];
            other = carry(ones, a, b);
            ones ^= a ^ b;
            long second = carry(twos, two, other);
            twos ^= two ^ other;
            long eight = carry(fours, four, second);
            fours ^= four ^ second;
            for (int bit = to + LOW_BITS; bit < to + width; bit++) {
                long before = bits[bit];
                bits[bit] = before ^ eight;
                eight &= before;
            }
        }
        bits[to] = ones;
        bits[to + 1] = twos;
        bits[to + 2] = fours;
    }

    private static long carry(long a, long b, long c) {
        return a & b | (a ^ b) & c;
    }

    /** A number for each row, in {@code width} longs for each block of rows, the lowest bit first. */
    private static final class Counts {

        private final int rows;
        private final int blocks;
        private final int width;
        private final long[] bits;

        private Counts(int rows, int width) {
            this.rows = rows;
            this.blocks = Math.ceilDiv(rows, ROWS);
            this.width = width;
            this.bits = new long[blocks * width];
        }

        /** A bit for each of the {@code wanted} rows with the lowest numbers, and for those as low as the last of them (a radix select). */
        private long[] lowest(long wanted) {
            long[] lower = new long[blocks];
            long[] tied = new long[blocks];
            Arrays.fill(tied, -1);
            if (rows % ROWS != 0) tied[blocks - 1] = (1L << rows) - 1;
            long missing = wanted;
            for (int bit = width - 1; bit >= 0; bit--) {
                int zeros = 0;
                for (int block = 0; block < blocks; block++)
                    zeros += Long.bitCount(tied[block] & ~bits[block * width + bit]);
                boolean enough = zeros >= missing;
                if (!enough) missing -= zeros;
                for (int block = 0; block < blocks; block++) {
                    long zero = tied[block] & ~bits[block * width + bit];
                    if (!enough) lower[block] |= zero;
                    tied[block] = enough ? zero : tied[block] & ~zero;
                }
            }
            for (int block = 0; block < blocks; block++) lower[block] |= tied[block];
            return lower;
        }
    }
}
