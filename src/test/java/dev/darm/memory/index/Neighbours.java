package dev.darm.memory.index;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Vectors to try indexes on: given ones, as many more like them as are wanted, and queries at a known cosine. */
public final class Neighbours {

    private final List<float[]> given;
    private final SplittableRandom random;

    public Neighbours(List<float[]> given, long seed) {
        this.given = given;
        this.random = new SplittableRandom(seed);
    }

    /** Made-up ones that lie as sentence vectors do: all to one side, and in clusters. */
    public static List<float[]> madeUp(int count, int dimensions) {
        SplittableRandom random = new SplittableRandom(1);
        List<float[]> centres =
                Stream.generate(() -> gaussian(random, dimensions)).limit(51).toList();
        return IntStream.range(0, count)
                .mapToObj(at -> mix(
                        1, mix(0.6, centres.getLast(), 0.5, centres.get(at % 50)), 0.8, gaussian(random, dimensions)))
                .toList();
    }

    /** The different vectors of a file of little-endian floats, at length 1, without zeros. */
    public static List<float[]> read(Path file, int dimensions) throws IOException {
        FloatBuffer floats = ByteBuffer.wrap(Files.readAllBytes(file))
                .order(ByteOrder.LITTLE_ENDIAN)
                .asFloatBuffer();
        Set<FloatBuffer> different = new LinkedHashSet<>();
        while (floats.remaining() >= dimensions) {
            float[] vector = new float[dimensions];
            floats.get(vector);
            if (dot(vector, vector) > 0) different.add(FloatBuffer.wrap(mix(1, vector, 0, vector)));
        }
        return different.stream().map(FloatBuffer::array).toList();
    }

    /** One that is not given: a given one, moved by the difference of two others. */
    public float[] another() {
        return mix(1, any(), 1.1, mix(1, any(), -1, any()));
    }

    /** A vector at {@code cosine} from {@code vector}, off in a direction in which the given ones differ. */
    public float[] near(float[] vector, double cosine) {
        float[] aside = mix(1, mix(1, any(), -1, any()), 0.1, gaussian(random, vector.length));
        return mix(cosine, vector, Math.sqrt(1 - cosine * cosine), mix(1, aside, -dot(aside, vector), vector));
    }

    private float[] any() {
        return given.get(random.nextInt(given.size()));
    }

    private static float[] gaussian(SplittableRandom random, int dimensions) {
        float[] vector = new float[dimensions];
        for (int d = 0; d < dimensions; d++) vector[d] = (float) random.nextGaussian();
        return mix(1, vector, 0, vector);
    }

    /** At length 1, or zero. */
    public static float[] mix(double weight, float[] one, double otherWeight, float[] other) {
        float[] sum = new float[one.length];
        for (int d = 0; d < sum.length; d++) sum[d] = (float) (weight * one[d] + otherWeight * other[d]);
        double length = Math.sqrt(dot(sum, sum));
        for (int d = 0; d < sum.length && length > 0; d++) sum[d] /= (float) length;
        return sum;
    }

    public static double dot(float[] one, float[] other) {
        double sum = 0;
        for (int d = 0; d < one.length; d++) sum += one[d] * other[d];
        return sum;
    }
}
