package dev.darm.dht;

import static dev.darm.dht.PackedVector.direction;
import static dev.darm.dht.PackedVector.magnitude;

import java.util.Arrays;

/** A {@link PackedVector} laid out for comparing it with many: how far it goes in each direction. Products are of whole numbers, so their sum is exact and waits for no rounding. */
final class SoughtVector {

    private final byte[] along = new byte[PackedVector.DIRECTIONS];
    private float unit;

    /** From now on it stands for {@code vector}. */
    SoughtVector set(PackedVector vector) {
        Arrays.fill(along, (byte) 0);
        for (char component : vector.components()) {
            along[direction(component)] = (byte) magnitude(component);
            along[direction(component) ^ 1] = (byte) -magnitude(component);
        }
        unit = vector.unit();
        return this;
    }

    float cosine(PackedVector other) {
        return Math.min(1, product(other.components(), 0, other.size(), other.unit()));
    }

    /** The inner product with {@code count} components of a vector whose magnitude of 1 has the length {@code otherUnit}. */
    float product(char[] components, int from, int count, float otherUnit) {
        int sum = 0;
        // the mask is that of a direction, written so that the compiler checks no bounds
        for (int i = from, end = from + count; i < end; i++)
            sum += along[components[i] & along.length - 1] * magnitude(components[i]);
        return sum * otherUnit * unit;
    }

    /** Whether those components alone put the vectors further apart than the root of {@code square}; most often the first few do. */
    boolean isBeyond(float square, char[] components, int from, int count, float otherUnit) {
        float distance = 0;
        for (int i = from; i < from + count && components[i] != 0; i++) {
            float apart = along[direction(components[i])] * unit - magnitude(components[i]) * otherUnit;
            distance += apart * apart;
            if (distance > square) return true;
        }
        return false;
    }
}
