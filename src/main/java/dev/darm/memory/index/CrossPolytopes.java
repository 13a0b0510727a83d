package dev.darm.memory.index;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * The hash functions of an {@link LshArray}: a vector is centred and turned at random, and each of three axes in each of three tables is the one of 128 of its
 * coordinates that is largest, with its sign (Andoni et al. 2015). A turn is random signs and a Hadamard transform, twice. All is in whole numbers, so that the
 * second turns of the three tables go in one pass, in three parts of a long.
 */
final class CrossPolytopes {

    static final int TABLES = 3;
    static final int AXES = 3;

    private static final int CELLS = 128;
    private static final int LEAST_WIDTH = 512;
    private static final int PART = 21;

    /** The length that a vector is given. After two turns a coordinate is about that × the root of the width, and a part of a long holds 16 times as much at 4,096 dimensions. */
    private static final int LENGTH = 1 << 10;

    private final int[] centre;
    private final long[] firstSigns;
    private final long[] secondSigns;
    private final long[] turned;

    CrossPolytopes(float[] mean, long seed) {
        int width = Math.max(LEAST_WIDTH, Integer.highestOneBit(2 * mean.length - 1));
        centre = new int[mean.length];
        for (int d = 0; d < mean.length; d++) centre[d] = Math.round(mean[d] * LENGTH);
        SplittableRandom random = new SplittableRandom(seed);
        firstSigns = new long[width];
        secondSigns = new long[width];
        turned = new long[width];
        for (int d = 0; d < width; d++) {
            firstSigns[d] = random.nextBoolean() ? 1 : -1;
            for (int table = 0; table < TABLES; table++)
                secondSigns[d] += (random.nextBoolean() ? 1L : -1L) << PART * table;
        }
    }

    /** Turns {@code direction}; {@link #nearest} speaks of it from now on. */
    void turn(byte[] direction, double inverseLength) {
        int factor = (int) (inverseLength * LENGTH * 65_536);
        for (int d = 0; d < direction.length; d++)
            turned[d] = ((direction[d] * factor >> 16) - centre[d]) * firstSigns[d];
        Arrays.fill(turned, direction.length, turned.length, 0);
        hadamard(turned);
        for (int d = 0; d < turned.length; d++) turned[d] *= secondSigns[d];
        hadamard(turned);
    }

    /** Writes the {@code most} cells of an axis, 0 to 255, that the vector is nearest to into {@code cells}, the nearest first. */
    void nearest(int table, int axis, int most, int[] cells) {
        // a part that is negative has borrowed from the next one
        long rounding = (1L << PART - 1) + (1L << 2 * PART - 1);
        long carried = table == 0 ? 0 : table == 1 ? 1L << PART - 1 : rounding;
        int shift = Long.SIZE - PART * (table + 1);
        Arrays.fill(cells, 0, most, 0);
        int least = 0;
        for (int at = 0; at < CELLS; at++) {
            int value = (int) (turned[axis * CELLS + at] + carried << shift >> Long.SIZE - PART);
            int ranked = Math.abs(value) << Byte.SIZE | at << 1 | value >>> 31;
            if (ranked <= least) continue;
            int place = most - 1;
            for (; place > 0 && cells[place - 1] < ranked; place--) cells[place] = cells[place - 1];
            cells[place] = ranked;
            least = cells[most - 1];
        }
        for (int rank = 0; rank < most; rank++) cells[rank] &= 0xFF;
    }

    /** In place and not normalised; three of its stages at a time, which loads and stores a third as often. */
    private static void hadamard(long[] v) {
        int step = 1;
        for (; 8 * step <= v.length; step *= 8)
            for (int block = 0; block < v.length; block += 8 * step)
                for (int at = block; at < block + step; at++) eight(v, at, step);
        for (; step < v.length; step *= 2)
            for (int block = 0; block < v.length; block += 2 * step)
                for (int at = block; at < block + step; at++) {
                    long sum = v[at] + v[at + step];
                    v[at + step] = v[at] - v[at + step];
                    v[at] = sum;
                }
    }

    private static void eight(long[] v, int at, int step) {
        long a0 = v[at] + v[at + step];
        long a1 = v[at] - v[at + step];
        long a2 = v[at + 2 * step] + v[at + 3 * step];
        long a3 = v[at + 2 * step] - v[at + 3 * step];
        long a4 = v[at + 4 * step] + v[at + 5 * step];
        long a5 = v[at + 4 * step] - v[at + 5 * step];
        long a6 = v[at + 6 * step] + v[at + 7 * step];
        long a7 = v[at + 6 * step] - v[at + 7 * step];
        v[at] = a0 + a2 + (a4 + a6);
        v[at + step] = a1 + a3 + (a5 + a7);
        v[at + 2 * step] = a0 - a2 + (a4 - a6);
        v[at + 3 * step] = a1 - a3 + (a5 - a7);
        v[at + 4 * step] = a0 + a2 - (a4 + a6);
        v[at + 5 * step] = a1 + a3 - (a5 + a7);
        v[at + 6 * step] = a0 - a2 - (a4 - a6);
        v[at + 7 * step] = a1 - a3 - (a5 - a7);
    }
}
