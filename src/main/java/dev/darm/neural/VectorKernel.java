package dev.darm.neural;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorShape;
import jdk.incubator.vector.VectorSpecies;

/** The kernel by the Vector API (JEP 508), a column to a lane. The only class that needs its module; {@link Kernels} loads it or not. */
final class VectorKernel implements Kernel {

    /** At most eight unless more are asked for: a wider vector would not fit the products of rank eight. */
    private static final int LANES =
            Kernels.lanesAskedFor().orElse(Math.min(8, FloatVector.SPECIES_PREFERRED.length()));

    private static final VectorSpecies<Float> SPECIES =
            VectorSpecies.of(float.class, VectorShape.forBitSize(LANES * Float.SIZE));

    @Override
    public int lanes() {
        return LANES;
    }

    @Override
    public void accumulate(float[] factors, int[] starts, int terms, float[] rows, float[] sums, int at, int columns) {
        int column = 0;
        for (; column + 8 * LANES <= columns; column += 8 * LANES)
            eight(factors, starts, terms, rows, column, sums, at + column);
        for (; column + LANES <= columns; column += LANES) one(factors, starts, terms, rows, column, sums, at + column);
        for (; column < columns; column++) ScalarKernel.one(factors, starts, terms, rows, column, sums, at + column);
    }

    /** Eight vectors of sums side by side, so that no addition waits for the one before it. */
    private static void eight(
            float[] factors, int[] starts, int terms, float[] rows, int column, float[] sums, int at) {
        FloatVector s0 = FloatVector.fromArray(SPECIES, sums, at);
        FloatVector s1 = FloatVector.fromArray(SPECIES, sums, at + LANES);
        FloatVector s2 = FloatVector.fromArray(SPECIES, sums, at + 2 * LANES);
        FloatVector s3 = FloatVector.fromArray(SPECIES, sums, at + 3 * LANES);
        FloatVector s4 = FloatVector.fromArray(SPECIES, sums, at + 4 * LANES);
        FloatVector s5 = FloatVector.fromArray(SPECIES, sums, at + 5 * LANES);
        FloatVector s6 = FloatVector.fromArray(SPECIES, sums, at + 6 * LANES);
        FloatVector s7 = FloatVector.fromArray(SPECIES, sums, at + 7 * LANES);
        for (int term = 0; term < terms; term++) {
            FloatVector factor = FloatVector.broadcast(SPECIES, factors[term]);
            int from = starts[term] + column;
            s0 = s0.add(FloatVector.fromArray(SPECIES, rows, from).mul(factor));
            s1 = s1.add(FloatVector.fromArray(SPECIES, rows, from + LANES).mul(factor));
            s2 = s2.add(FloatVector.fromArray(SPECIES, rows, from + 2 * LANES).mul(factor));
            s3 = s3.add(FloatVector.fromArray(SPECIES, rows, from + 3 * LANES).mul(factor));
            s4 = s4.add(FloatVector.fromArray(SPECIES, rows, from + 4 * LANES).mul(factor));
            s5 = s5.add(FloatVector.fromArray(SPECIES, rows, from + 5 * LANES).mul(factor));
            s6 = s6.add(FloatVector.fromArray(SPECIES, rows, from + 6 * LANES).mul(factor));
            s7 = s7.add(FloatVector.fromArray(SPECIES, rows, from + 7 * LANES).mul(factor));
        }
        s0.intoArray(sums, at);
        s1.intoArray(sums, at + LANES);
        s2.intoArray(sums, at + 2 * LANES);
        s3.intoArray(sums, at + 3 * LANES);
        s4.intoArray(sums, at + 4 * LANES);
        s5.intoArray(sums, at + 5 * LANES);
        s6.intoArray(sums, at + 6 * LANES);
        s7.intoArray(sums, at + 7 * LANES);
    }

    private static void one(float[] factors, int[] starts, int terms, float[] rows, int column, float[] sums, int at) {
        FloatVector s0 = FloatVector.fromArray(SPECIES, sums, at);
        for (int term = 0; term < terms; term++) {
            FloatVector factor = FloatVector.broadcast(SPECIES, factors[term]);
            int from = starts[term] + column;
            s0 = s0.add(FloatVector.fromArray(SPECIES, rows, from).mul(factor));
        }
        s0.intoArray(sums, at);
    }

    @Override
    public void accumulateFour(Matrix left, Matrix right, Matrix sums, int row) {
        int column = 0;
        for (; column + LANES <= sums.columns(); column += LANES) fourByOne(left, right, sums, row, column);
        ScalarKernel.accumulateFour(left, right, sums, row, column);
    }

    private static void fourByOne(Matrix left, Matrix right, Matrix sums, int row, int column) {
        float[] factors = left.values(), rows = right.values(), into = sums.values();
        int at = sums.start(row) + column, down = sums.stride(), next = left.stride(), step = right.stride();
        FloatVector s0 = FloatVector.fromArray(SPECIES, into, at);
        FloatVector s1 = FloatVector.fromArray(SPECIES, into, at + down);
        FloatVector s2 = FloatVector.fromArray(SPECIES, into, at + 2 * down);
        FloatVector s3 = FloatVector.fromArray(SPECIES, into, at + 3 * down);
        for (int i = left.start(row), end = i + left.columns(), from = right.at() + column;
                i < end;
                i++, from += step) {
            FloatVector terms = FloatVector.fromArray(SPECIES, rows, from);
            FloatVector factor = FloatVector.broadcast(SPECIES, factors[i]);
            s0 = s0.add(terms.mul(factor));
            factor = FloatVector.broadcast(SPECIES, factors[i + next]);
            s1 = s1.add(terms.mul(factor));
            factor = FloatVector.broadcast(SPECIES, factors[i + 2 * next]);
            s2 = s2.add(terms.mul(factor));
            factor = FloatVector.broadcast(SPECIES, factors[i + 3 * next]);
            s3 = s3.add(terms.mul(factor));
        }
        s0.intoArray(into, at);
        s1.intoArray(into, at + down);
        s2.intoArray(into, at + 2 * down);
        s3.intoArray(into, at + 3 * down);
    }
}
