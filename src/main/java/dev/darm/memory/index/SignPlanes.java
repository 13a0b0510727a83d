package dev.darm.memory.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * The signs of numbered vectors, laid out by dimension: a long has one sign of 64 rows. A search counts for 64 rows at once how many signs differ
 * from the query's, with carry-save adders (Harley and Seal, see Muła, Kurz and Lemire 2018), which every compiler does fast. It goes by the
 * half of the query's coordinates that are largest: those tell more than all together, for a small coordinate's sign is mostly noise.
 */
final class SignPlanes {

    private static final int ROWS = Long.SIZE;

    /** Planes that are added in one go, and the bits of their sum below its carry. */
    private static final int TOGETHER = 8;

    private static final int LOW_BITS = 3;

    private final int dimensions;

    /** One for each dimension, so that a search reads only those that it goes by, each from end to end. */
    private final long[][] planes;

    private final Scratch scratch = new Scratch();

    SignPlanes(int dimensions) {
        this.dimensions = dimensions;
        this.planes = new long[dimensions][1];
    }

    /** @param row one that was set before, or the next */
    void set(int row, byte[] direction) {
        int block = row / ROWS;
        if (block == planes[0].length) Arrays.setAll(planes, d -> Arrays.copyOf(planes[d], 2 * block));
        long bit = 1L << row;
        for (int d = 0; d < dimensions; d++) {
            long[] plane = planes[d];
            plane[block] = plane[block] & ~bit | direction[d] >> Byte.SIZE & bit;
        }
    }

    void copy(int from, int to) {
        for (long[] plane : planes)
            plane[to / ROWS] = plane[to / ROWS] & ~(1L << to) | (plane[from / ROWS] >>> from & 1) << to;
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
        return used;
    }

    private Counts count(byte[] query, int rows) {
        int blocks = Math.ceilDiv(rows, ROWS);
        int[] used = telling(query);
        long[][] terms = new long[used.length][];
        long[] own = new long[used.length];
        for (int i = 0; i < used.length; i++) {
            terms[i] = planes[used[i]];
            own[i] = query[used[i]] >> Byte.SIZE;
        }
        int width = Integer.SIZE - Integer.numberOfLeadingZeros(used.length);
        scratch.begin(blocks);
        long[][] bits = new long[Math.ceilDiv(width, LOW_BITS) * LOW_BITS][];
        Arrays.setAll(bits, _ -> scratch.zeros());
        long[] zero = scratch.zeros();
        // eight terms leave one carry, and these are the terms of the next three bits
        for (int low = 0; low < width; low += LOW_BITS) {
            int turns = terms.length / TOGETHER;
            long[][] carries = new long[Math.ceilDiv(turns, TOGETHER) * TOGETHER][];
            Arrays.fill(carries, zero);
            for (int turn = 0; turn < turns; turn++)
                carries[turn] = add(terms, own, turn * TOGETHER, bits[low], bits[low + 1], bits[low + 2]);
            terms = carries;
            own = new long[terms.length];
        }
        return new Counts(rows, blocks, Arrays.copyOf(bits, width));
    }

    /**
     * Adds where the eight {@code terms} from {@code at} on differ from {@code own} to the three bits of each row, and returns the carry. The compiler of a node
     * takes nothing out of a loop by itself, so all that is the same for each block stands before it.
     */
    private long[] add(long[][] terms, long[] own, int at, long[] ones, long[] twos, long[] fours) {
        long[] t0 = terms[at], t1 = terms[at + 1], t2 = terms[at + 2], t3 = terms[at + 3];
        long[] t4 = terms[at + 4], t5 = terms[at + 5], t6 = terms[at + 6], t7 = terms[at + 7];
        long o0 = own[at], o1 = own[at + 1], o2 = own[at + 2], o3 = own[at + 3];
        long o4 = own[at + 4], o5 = own[at + 5], o6 = own[at + 6], o7 = own[at + 7];
        long[] eights = scratch.zeros();
        for (int block = 0; block < eights.length; block++) {
            long one = ones[block];
            long a = t0[block] ^ o0;
            long b = t1[block] ^ o1;
            long first = carry(one, a, b);
            one ^= a ^ b;
            a = t2[block] ^ o2;
            b = t3[block] ^ o3;
            long second = carry(one, a, b);
            one ^= a ^ b;
            long two = twos[block];
            long four = carry(two, first, second);
            two ^= first ^ second;
            a = t4[block] ^ o4;
            b = t5[block] ^ o5;
            first = carry(one, a, b);
            one ^= a ^ b;
            a = t6[block] ^ o6;
            b = t7[block] ^ o7;
            second = carry(one, a, b);
            ones[block] = one ^ (a ^ b);
            long other = carry(two, first, second);
            twos[block] = two ^ (first ^ second);
            long before = fours[block];
            eights[block] = carry(before, four, other);
            fours[block] = before ^ (four ^ other);
        }
        return eights;
    }

    private static long carry(long before, long a, long b) {
        return a & b | (a ^ b) & before;
    }

    /** The planes in which a search adds up, kept for the next: among 100,000 rows they would be half a megabyte of garbage each time. */
    private static final class Scratch {

        private final List<long[]> kept = new ArrayList<>();
        private int blocks;
        private int taken;

        private void begin(int length) {
            if (length != blocks) kept.clear();
            blocks = length;
            taken = 0;
        }

        private long[] zeros() {
            if (taken == kept.size()) kept.add(new long[blocks]);
            else Arrays.fill(kept.get(taken), 0);
            return kept.get(taken++);
        }
    }

    /** A number for each row: a plane for each of its bits, the lowest first. */
    private static final class Counts {

        private final int rows;
        private final int blocks;
        private final long[][] bits;

        private Counts(int rows, int blocks, long[][] bits) {
            this.rows = rows;
            this.blocks = blocks;
            this.bits = bits;
        }

        /** A bit for each of the {@code wanted} rows with the lowest numbers, and for those as low as the last of them (a radix select). */
        private long[] lowest(long wanted) {
            long[] lower = new long[blocks];
            long[] tied = new long[blocks];
            Arrays.fill(tied, -1);
            if (rows % ROWS != 0) tied[blocks - 1] = (1L << rows) - 1;
            long missing = wanted;
            for (int bit = bits.length - 1; bit >= 0; bit--) {
                long[] plane = bits[bit];
                int zeros = 0;
                for (int block = 0; block < tied.length && zeros < missing; block++)
                    zeros += Long.bitCount(tied[block] & ~plane[block]);
                if (zeros >= missing) {
                    for (int block = 0; block < tied.length; block++) tied[block] &= ~plane[block];
                    continue;
                }
                missing -= zeros;
                for (int block = 0; block < tied.length; block++) {
                    lower[block] |= tied[block] & ~plane[block];
                    tied[block] &= plane[block];
                }
            }
            for (int block = 0; block < blocks; block++) lower[block] |= tied[block];
            return lower;
        }
    }
}
