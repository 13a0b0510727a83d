package dev.darm.memory.index;

import java.util.Arrays;
import java.util.BitSet;

/** {@link Direction}s by the numbers of their rows, from 0; the number of one that is taken out is given to the next. */
final class Rows {

    private static final byte[] NONE = {};

    final int dimensions;
    private final BitSet used = new BitSet();
    private final long[] sums;
    private byte[][] directions = new byte[16][];
    private double[] inverseLengths = new double[16];
    private int size;
    private int firstFree;

    Rows(int dimensions) {
        this.dimensions = dimensions;
        this.sums = new long[dimensions];
    }

    int add(byte[] direction) {
        int row = used.nextClearBit(firstFree);
        firstFree = row + 1;
        if (row == directions.length) {
            directions = Arrays.copyOf(directions, 2 * row);
            inverseLengths = Arrays.copyOf(inverseLengths, 2 * row);
        }
        used.set(row);
        directions[row] = direction;
        inverseLengths[row] = Direction.inverseLength(direction);
        count(direction, 1);
        return row;
    }

    void remove(int row) {
        count(directions[row], -1);
        used.clear(row);
        directions[row] = NONE;
        firstFree = Math.min(firstFree, row);
    }

    private void count(byte[] direction, int times) {
        size += times;
        for (int d = 0; d < dimensions; d++) sums[d] += times * direction[d];
    }

    int size() {
        return size;
    }

    /** The first row from {@code from} on that holds a vector; −1 when none does. */
    int next(int from) {
        return used.nextSetBit(from);
    }

    /** Not a copy. */
    byte[] direction(int row) {
        return directions[row];
    }

    double inverseLength(int row) {
        return inverseLengths[row];
    }

    double cosine(int row, byte[] other, double inverseLength) {
        return Direction.cosine(other, inverseLength, directions[row], inverseLengths[row]);
    }

    /** The mean of all vectors at length 1, nearly: they are summed as they are kept, and differ little in length. Zero while there is none. */
    float[] mean() {
        double lengths = 0;
        int counted = 0;
        for (int row = next(0); row >= 0 && counted < 1_000; row = next(row + 1), counted++)
            lengths += inverseLengths[row];
        float[] mean = new float[dimensions];
        for (int d = 0; d < dimensions && counted > 0; d++) mean[d] = (float) (sums[d] * lengths / counted / size);
        return mean;
    }
}
