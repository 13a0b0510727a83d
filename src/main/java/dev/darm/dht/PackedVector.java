package dev.darm.dht;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A unit vector in two bytes a component, the largest first: six bits of magnitude, and ten of <em>direction</em>, which is a
 * coordinate with a sign. Components below 1/126 of the largest are left out.
 */
final class PackedVector implements Canonical {

    static final int MOST_DIMENSIONS = 512;
    static final int DIRECTIONS = 2 * MOST_DIMENSIONS;
    private static final int DIRECTION_BITS = 10;
    private static final int LARGEST = 63;

    private final char[] components;
    private final float unit;

    private PackedVector(char[] components) {
        this.components = components;
        int square = 0;
        for (char component : components) square += magnitude(component) * magnitude(component);
        this.unit = square == 0 ? 0 : (float) (1 / Math.sqrt(square));
    }

    /** Throws {@link IllegalArgumentException} unless there are 1 to 512 finite numbers. Zero stays zero. */
    static PackedVector of(float[] vector) {
        if (vector.length < 1 || vector.length > MOST_DIMENSIONS)
            throw new IllegalArgumentException("a vector has 1 to 512 dimensions, not " + vector.length);
        // the places of what is not ±0; a branch here could not be predicted
        char[] used = new char[vector.length + 1];
        int count = 0;
        for (int i = 0; i < vector.length; i++) {
            used[count] = (char) i;
            count += -(Float.floatToRawIntBits(vector[i]) & Integer.MAX_VALUE) >>> 31;
        }
        float largest = 0;
        for (int i = 0; i < count; i++) {
            float value = vector[used[i]];
            if (!Float.isFinite(value)) throw new IllegalArgumentException("a vector has finite numbers, not " + value);
            largest = Math.max(largest, Math.abs(value));
        }
        for (int i = 0; i < count; i++) {
            float value = vector[used[i]];
            int magnitude = Math.round(Math.abs(value) / largest * LARGEST);
            used[i] = (char) (magnitude << DIRECTION_BITS | used[i] << 1 | Float.floatToRawIntBits(value) >>> 31);
        }
        return new PackedVector(falling(used, count));
    }

    /** Those with a magnitude, the largest first, by a counting sort; they come with rising directions. */
    private static char[] falling(char[] components, int count) {
        int[] ends = new int[LARGEST + 1];
        for (int i = 0; i < count; i++) ends[magnitude(components[i])]++;
        char[] falling = new char[count - ends[0]];
        for (int magnitude = LARGEST - 1; magnitude > 0; magnitude--) ends[magnitude] += ends[magnitude + 1];
        for (int i = 0; i < count; i++)
            if (magnitude(components[i]) > 0) falling[--ends[magnitude(components[i])]] = components[i];
        return falling;
    }

    static int direction(char component) {
        return component & DIRECTIONS - 1;
    }

    static int magnitude(char component) {
        return component >>> DIRECTION_BITS;
    }

    int size() {
        return components.length;
    }

    /** The component of that rank; one of no magnitude beyond the last. */
    char component(int rank) {
        return rank < components.length ? components[rank] : 0;
    }

    /** The length of a magnitude of 1. */
    float unit() {
        return unit;
    }

    /** No copy. */
    char[] components() {
        return components;
    }

    static PackedVector read(ByteReader from) {
        byte[] bytes = from.bytes();
        if (bytes.length % 2 != 0) throw from.malformed("a vector has two bytes a component");
        char[] components = new char[bytes.length / 2];
        boolean[] seen = new boolean[MOST_DIMENSIONS];
        for (int i = 0; i < components.length; i++) {
            char component = (char) (bytes[2 * i] << 8 | bytes[2 * i + 1] & 0xFF);
            if (magnitude(component) == 0 || seen[direction(component) / 2] || i > 0 && component > components[i - 1])
                throw from.malformed("a vector has each coordinate once, the largest first, and none that is zero");
            seen[direction(component) / 2] = true;
            components[i] = component;
        }
        return new PackedVector(components);
    }

    @Override
    public void write(ByteWriter to) {
        ByteBuffer bytes = ByteBuffer.allocate(2 * components.length);
        bytes.asCharBuffer().put(components);
        to.bytes(bytes.array());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PackedVector vector && Arrays.equals(components, vector.components);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(components);
    }
}
