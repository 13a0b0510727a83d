package dev.darm.memory.index;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * Product quantisation (Jégou et al. 2011): each {@value #WIDTH} coordinates of a vector are coded by the nearest of {@value #CENTROIDS} centroids, so that a scan
 * adds up a table for each. JVector's own trains with threads and chance that no world hands in.
 */
final class ProductCodes implements Finder {

    private static final int WIDTH = 8;
    private static final int CENTROIDS = 256;
    private static final int TRAINED_ON = 1_024;
    private static final int ROUNDS = 2;

    /** Rows that are compared exactly, beside four for each that is wanted. */
    private static final int COMPARED = 100;

    /** Steps into which cosines from −1 to 1 are counted. */
    private static final int STEPS = 2_048;

    private final Rows rows;
    private final int parts;

    /** By part, centroid and coordinate. */
    private final float[] centroids;

    private final BitSet coded = new BitSet();
    private byte[] codes = {};

    /** The vectors that the centroids are learned from, until they are. */
    private float[][] sample;

    private int improved;

    ProductCodes(Rows rows) {
        this.rows = rows;
        this.parts = Math.ceilDiv(rows.dimensions, WIDTH);
        this.centroids = new float[parts * CENTROIDS * WIDTH];
        sample = sample();
        for (int part = 0; part < parts && sample.length > 0; part++)
            for (int centroid = 0; centroid < CENTROIDS; centroid++)
                System.arraycopy(
                        sample[centroid * sample.length / CENTROIDS],
                        part * WIDTH,
                        centroids,
                        place(part, centroid),
                        WIDTH);
    }

    /** One round for one part. */
    @Override
    public boolean prepare() {
        if (sample.length > 0) improve(improved++ / ROUNDS, sample);
        if (improved == parts * ROUNDS) sample = new float[0][];
        return sample.length == 0;
    }

    private float[][] sample() {
        float[][] sample = new float[Math.min(TRAINED_ON, rows.size())][];
        int row = rows.next(0);
        int stride = Math.max(1, rows.size() / TRAINED_ON);
        for (int taken = 0; taken < sample.length; taken++) {
            sample[taken] = unit(rows.direction(row));
            for (int skipped = 0; skipped < stride; skipped++) row = rows.next(row + 1);
        }
        return sample;
    }

    /** One round of Lloyd's algorithm. */
    private void improve(int part, float[][] sample) {
        float[] sums = new float[CENTROIDS * WIDTH];
        int[] counts = new int[CENTROIDS];
        for (float[] vector : sample) {
            int nearest = nearest(part, vector);
            counts[nearest]++;
            for (int d = 0; d < WIDTH; d++) sums[nearest * WIDTH + d] += vector[part * WIDTH + d];
        }
        for (int at = 0; at < sums.length; at++)
            if (counts[at / WIDTH] > 0) centroids[place(part, 0) + at] = sums[at] / counts[at / WIDTH];
    }

    private int nearest(int part, float[] vector) {
        int nearest = 0;
        float least = Float.MAX_VALUE;
        for (int centroid = 0; centroid < CENTROIDS; centroid++) {
            int at = place(part, centroid);
            float distance = 0;
            for (int d = 0; d < WIDTH; d++) {
                float apart = vector[part * WIDTH + d] - centroids[at + d];
                distance += apart * apart;
            }
            if (distance < least) {
                least = distance;
                nearest = centroid;
            }
        }
        return nearest;
    }

    @Override
    public void add(int row) {
        if (codes.length < parts * (row + 1)) codes = Arrays.copyOf(codes, 2 * parts * (row + 1));
        float[] vector = unit(rows.direction(row));
        for (int part = 0; part < parts; part++) codes[row * parts + part] = (byte) nearest(part, vector);
        coded.set(row);
    }

    @Override
    public void remove(int row) {
        coded.clear(row);
    }

    @Override
    public void find(byte[] asked, int k, IntPredicate admitted, IntPredicate enough) {
        float[] table = table(unit(asked));
        short[] steps = new short[coded.length()];
        int[] having = new int[STEPS + 1];
        for (int row = coded.nextSetBit(0); row >= 0; row = coded.nextSetBit(row + 1)) {
            if (!admitted.test(row)) continue;
            float cosine = 0;
            for (int part = 0; part < parts; part++)
                cosine += table[part * CENTROIDS + (codes[row * parts + part] & 0xFF)];
            steps[row] = (short) Math.clamp((int) ((cosine + 1) * STEPS / 2), 1, STEPS);
            having[steps[row]]++;
        }
        int least = STEPS;
        for (long chosen = having[least]; chosen < COMPARED + 4L * k && least > 1; ) chosen += having[--least];
        for (int row = 0; row < steps.length; row++) if (steps[row] >= least && enough.test(row)) return;
    }

    /** The product of each part of {@code vector} with each of its centroids. */
    private float[] table(float[] vector) {
        float[] table = new float[parts * CENTROIDS];
        for (int at = 0; at < table.length; at++)
            for (int d = 0; d < WIDTH; d++) table[at] += vector[at / CENTROIDS * WIDTH + d] * centroids[at * WIDTH + d];
        return table;
    }

    private float[] unit(byte[] direction) {
        return Arrays.copyOf(Direction.unit(direction), parts * WIDTH);
    }

    private static int place(int part, int centroid) {
        return (part * CENTROIDS + centroid) * WIDTH;
    }
}
