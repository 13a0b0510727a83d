package dev.darm.memory.index;

/**
 * The direction of a vector, in a byte a coordinate: a quarter of the room of floats. The largest coordinate counts
 * 127, so of vectors with hundreds of coordinates the cosines are off by a few thousandths at most. Lengths are not
 * kept.
 */
public final class Direction {

    private static final int LARGEST = 127;

    /** Of four bits. */
    private static final int STEP = LARGEST / 7;

    private Direction() {}

    /** The direction of {@code vector}, whose coordinates are finite; all zero for a zero vector. */
    public static byte[] of(float[] vector) {
        float largest = 0;
        for (float value : vector) if (Math.abs(value) > largest) largest = Math.abs(value);
        byte[] direction = new byte[vector.length];
        if (largest == 0) return direction;
        for (int i = 0; i < vector.length; i++)
            if (vector[i] != 0) direction[i] = (byte) rounded((double) vector[i] / largest * LARGEST);
        return direction;
    }

    /** The direction of a query; refuses one that has other dimensions, or a coordinate that is not finite. */
    static byte[] asked(float[] query, int dimensions) {
        require(query.length, dimensions);
        // without branches, for this is a good part of a search that is quick; the bits of a positive float are ordered
        // as it is
        int largest = 0;
        for (float value : query) largest = Math.max(largest, Float.floatToRawIntBits(value) & Integer.MAX_VALUE);
        float scale = LARGEST / Float.intBitsToFloat(largest);
        if (!(scale > 0 && scale < Float.POSITIVE_INFINITY)) {
            require(query, dimensions);
            return of(query);
        }
        byte[] direction = new byte[dimensions];
        for (int d = 0; d < dimensions; d++) direction[d] = (byte) ((int) (query[d] * scale + 128.5f) - 128);
        return direction;
    }

    static void require(float[] vector, int dimensions) {
        require(vector.length, dimensions);
        for (float value : vector)
            if (!Float.isFinite(value))
                throw new IllegalArgumentException("a vector has finite coordinates, not " + value);
    }

    static void require(int found, int dimensions) {
        if (found != dimensions)
            throw new IllegalArgumentException("expected " + dimensions + " dimensions, found " + found);
    }

    /** A direction in four bits a coordinate, two to a byte. Finer steps cut off the largest coordinates; it takes those that stay nearest to the original. */
    static byte[] halved(byte[] direction) {
        byte[] best = halved(direction, STEP);
        for (int step = STEP * 3 / 4; step > 3; step = step * 3 / 4) {
            byte[] finer = halved(direction, step);
            if (cosine(direction, whole(finer, direction.length)) <= cosine(direction, whole(best, direction.length)))
                break;
            best = finer;
        }
        return best;
    }

    private static byte[] halved(byte[] direction, int step) {
        byte[] halves = new byte[(direction.length + 1) / 2];
        for (int d = 0; d < direction.length; d++)
            halves[d / 2] |= (byte) ((Math.clamp(rounded(direction[d] / (double) step), -7, 7) & 0xF) << d % 2 * 4);
        return halves;
    }

    /** The direction of {@code dimensions} that {@link #halved} keeps. */
    static byte[] whole(byte[] halves, int dimensions) {
        byte[] direction = new byte[dimensions];
        for (int d = 0; d < dimensions; d++) direction[d] = (byte) ((halves[d >> 1] << 28 - (d & 1) * 4 >> 28) * STEP);
        return direction;
    }

    /** {@link Math#round} for small numbers, which costs a compiler without an instruction for it ten times as much. */
    private static int rounded(double value) {
        int whole = (int) value;
        double rest = value - whole;
        if (rest >= 0.5) return whole + 1;
        return rest < -0.5 ? whole - 1 : whole;
    }

    /** The vector of length 1 that points there, of which {@link #of} makes the same bytes; or zero. */
    public static float[] unit(byte[] direction) {
        double inverse = inverseLength(direction);
        float[] vector = new float[direction.length];
        for (int i = 0; i < vector.length; i++) vector[i] = (float) (direction[i] * inverse);
        return vector;
    }

    /** The cosine between two directions of as many dimensions, −1 to 1; 0 when either is zero. */
    public static double cosine(byte[] left, byte[] right) {
        int sum = 0;
        int leftSquare = 0;
        int rightSquare = 0;
        for (int i = 0; i < left.length; i++) {
            int one = left[i];
            int other = right[i];
            sum += one * other;
            leftSquare += one * one;
            rightSquare += other * other;
        }
        return Math.clamp(sum * inverseLength(leftSquare) * inverseLength(rightSquare), -1.0, 1.0);
    }

    /** The same with the {@link #inverseLength} of each, for one that is compared with many. */
    public static double cosine(byte[] left, double leftInverse, byte[] right, double rightInverse) {
        int sum = 0;
        int i = 0;
        // the compiler of a node unrolls no loop by itself
        for (; i + 3 < left.length; i += 4)
            sum += left[i] * right[i]
                    + left[i + 1] * right[i + 1]
                    + left[i + 2] * right[i + 2]
                    + left[i + 3] * right[i + 3];
        for (; i < left.length; i++) sum += left[i] * right[i];
        return Math.clamp(sum * leftInverse * rightInverse, -1.0, 1.0);
    }

    /** 1 / the length of a direction; 0 for zero. */
    public static double inverseLength(byte[] direction) {
        int square = 0;
        for (byte value : direction) square += value * value;
        return inverseLength(square);
    }

    private static double inverseLength(int square) {
        return square == 0 ? 0 : 1 / Math.sqrt(square);
    }
}
