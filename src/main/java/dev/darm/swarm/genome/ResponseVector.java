package dev.darm.swarm.genome;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import java.util.Arrays;

/** The embedding of a response: a direction in the 64 dimensions in which agents answer, a byte each. Immutable. */
public final class ResponseVector implements Canonical {

    public static final int DIMENSIONS = 64;

    private static final float SCALE = 127;

    private final byte[] steps;

    private ResponseVector(byte[] steps) {
        this.steps = steps;
    }

    /** The embedding of a text with this hashed vector. Folding it is the same as hashing into fewer buckets, so near texts stay near. */
    public static ResponseVector of(float[] text) {
        float[] folded = new float[DIMENSIONS];
        for (int i = 0; i < text.length; i++) folded[i % DIMENSIONS] += text[i];
        float length = length(folded);
        byte[] steps = new byte[DIMENSIONS];
        for (int i = 0; i < DIMENSIONS; i++) steps[i] = (byte) Math.round(SCALE * folded[i] / length);
        return new ResponseVector(steps);
    }

    /** The Euclidean length, but never 0, so that one may divide by it. */
    public static float length(float[] vector) {
        float squares = Float.MIN_NORMAL;
        for (float value : vector) squares += value * value;
        return (float) Math.sqrt(squares);
    }

    public static ResponseVector read(ByteReader from) {
        return new ResponseVector(from.raw(DIMENSIONS));
    }

    @Override
    public void write(ByteWriter to) {
        to.raw(steps);
    }

    /** One of the 64 numbers, -1 to 1. */
    public float at(int dimension) {
        return steps[dimension] / SCALE;
    }

    /** The inner product with 64 numbers. */
    public float dot(float[] other) {
        // four sums, so that no addition waits for the one before it
        float s0 = 0, s1 = 0, s2 = 0, s3 = 0;
        for (int i = 0; i < DIMENSIONS; i += 4) {
            s0 += steps[i] * other[i];
            s1 += steps[i + 1] * other[i + 1];
            s2 += steps[i + 2] * other[i + 2];
            s3 += steps[i + 3] * other[i + 3];
        }
        return (s0 + s1 + (s2 + s3)) / SCALE;
    }

    float[] values() {
        float[] values = new float[DIMENSIONS];
        for (int i = 0; i < DIMENSIONS; i++) values[i] = at(i);
        return values;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ResponseVector vector && Arrays.equals(steps, vector.steps);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(steps);
    }
}
