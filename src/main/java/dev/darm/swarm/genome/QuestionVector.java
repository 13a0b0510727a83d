package dev.darm.swarm.genome;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.neural.LowRankMutation;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The vector of a question: 512 numbers from -1 to 1, of which most are 0, and neither travel nor are kept. Immutable. */
public final class QuestionVector implements Canonical {

    private static final int BYTES_EACH = Short.BYTES + Float.BYTES;

    /** The places of the numbers that are not 0, rising. */
    private final short[] places;

    private final float[] numbers;

    /** @throws IllegalArgumentException for another length, or a number out of range */
    public QuestionVector(float[] values) {
        if (values.length != MemoryVector.DIMENSIONS)
            throw new IllegalArgumentException("a question of " + values.length + " dimensions; expected 512");
        int count = 0;
        for (float value : values) count += isUsed(value);
        // one to spare, so that zeros too can be written; a branch here could not be predicted
        short[] used = new short[count + 1];
        for (int i = 0, at = 0; i < values.length; at += isUsed(values[i++])) used[at] = (short) i;
        this.places = Arrays.copyOf(used, count);
        this.numbers = new float[count];
        for (int i = 0; i < count; i++) numbers[i] = checked(values[places[i]]);
    }

    private QuestionVector(short[] places, float[] numbers) {
        this.places = places;
        this.numbers = numbers;
    }

    /** 1 unless the value is ±0. */
    private static int isUsed(float value) {
        return -(Float.floatToRawIntBits(value) & Integer.MAX_VALUE) >>> 31;
    }

    private static float checked(float value) {
        if (!(Math.abs(value) <= 1))
            throw new IllegalArgumentException(value + " in the vector of a question; expected -1 to 1");
        return value;
    }

    public static QuestionVector read(ByteReader from) {
        ByteBuffer bytes = ByteBuffer.wrap(from.bytes());
        if (bytes.remaining() % BYTES_EACH != 0) throw from.malformed("the vector of a question is cut short");
        return from.valid(() -> read(bytes));
    }

    private static QuestionVector read(ByteBuffer bytes) {
        short[] places = new short[bytes.remaining() / BYTES_EACH];
        float[] numbers = new float[places.length];
        int count = 0;
        for (int last = -1; bytes.hasRemaining(); ) {
            short place = bytes.getShort();
            if (place <= last || place >= MemoryVector.DIMENSIONS)
                throw new IllegalArgumentException(
                        "dimension " + place + " after " + last + " in the vector of a question");
            places[count] = place;
            numbers[count] = checked(bytes.getFloat());
            count += isUsed(numbers[count]);
            last = place;
        }
        return count == places.length
                ? new QuestionVector(places, numbers)
                : new QuestionVector(Arrays.copyOf(places, count), Arrays.copyOf(numbers, count));
    }

    @Override
    public void write(ByteWriter to) {
        ByteBuffer bytes = ByteBuffer.allocate(places.length * BYTES_EACH);
        for (int i = 0; i < places.length; i++) bytes.putShort(places[i]).putFloat(numbers[i]);
        to.bytes(bytes.array());
    }

    /** All 512 numbers, in a new array. */
    public float[] values() {
        float[] values = new float[MemoryVector.DIMENSIONS];
        for (int i = 0; i < places.length; i++) values[places[i]] = numbers[i];
        return values;
    }

    /** The outputs of the networks with these coefficients. */
    float[][] through(LowRankMutation.Passes passes, float[][] coefficients) {
        return passes.forward(places, numbers, coefficients);
    }

    /** The inner products with vectors of half precision. All are taken at once, so that the waits for their memory overlap. */
    float[] dots(short[][] halves) {
        float[] sums = new float[halves.length];
        for (int i = 0; i < places.length; i++) {
            int place = places[i];
            float number = numbers[i];
            for (int each = 0; each < sums.length; each++)
                sums[each] += number * Float.float16ToFloat(halves[each][place]);
        }
        return sums;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof QuestionVector vector
                && Arrays.equals(places, vector.places)
                && Arrays.equals(numbers, vector.numbers);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(places) + Arrays.hashCode(numbers);
    }
}
