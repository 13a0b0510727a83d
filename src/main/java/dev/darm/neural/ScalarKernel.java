package dev.darm.neural;

/** The kernel in plain Java. It keeps eight sums in registers by hand, for nodes run with the first compiler, which unrolls nothing. */
final class ScalarKernel implements Kernel {

    @Override
    public int lanes() {
        return 1;
    }

    @Override
    public void accumulate(float[] factors, int[] starts, int terms, float[] rows, float[] sums, int at, int columns) {
        int column = 0;
        for (; column + 8 <= columns; column += 8) eight(factors, starts, terms, rows, column, sums, at + column);
        for (; column < columns; column++) one(factors, starts, terms, rows, column, sums, at + column);
    }

    private static void eight(
            float[] factors, int[] starts, int terms, float[] rows, int column, float[] sums, int at) {
        float s0 = sums[at], s1 = sums[at + 1], s2 = sums[at + 2], s3 = sums[at + 3];
        float s4 = sums[at + 4], s5 = sums[at + 5], s6 = sums[at + 6], s7 = sums[at + 7];
        for (int term = 0; term < terms; term++) {
            float factor = factors[term];
            int from = starts[term] + column;
            s0 += rows[from] * factor;
            s1 += rows[from + 1] * factor;
            s2 += rows[from + 2] * factor;
            s3 += rows[from + 3] * factor;
            s4 += rows[from + 4] * factor;
            s5 += rows[from + 5] * factor;
            s6 += rows[from + 6] * factor;
            s7 += rows[from + 7] * factor;
        }
        sums[at] = s0;
        sums[at + 1] = s1;
        sums[at + 2] = s2;
        sums[at + 3] = s3;
        sums[at + 4] = s4;
        sums[at + 5] = s5;
        sums[at + 6] = s6;
        sums[at + 7] = s7;
    }

    /** Accumulates one column into {@code sums[at]}. */
    static void one(float[] factors, int[] starts, int terms, float[] rows, int column, float[] sums, int at) {
        float sum = sums[at];
        for (int term = 0; term < terms; term++) sum += rows[starts[term] + column] * factors[term];
        sums[at] = sum;
    }

    @Override
    public void accumulateFour(Matrix left, Matrix right, Matrix sums, int row) {
        accumulateFour(left, right, sums, row, 0);
    }

    /** The same for the columns from {@code column} on. */
    static void accumulateFour(Matrix left, Matrix right, Matrix sums, int row, int column) {
        for (; column + 2 <= sums.columns(); column += 2) fourByTwo(left, right, sums, row, column);
        if (column == sums.columns()) return;
        for (int one = row; one < row + 4; one++) {
            float sum = sums.values()[sums.start(one) + column];
            for (int i = 0; i < left.columns(); i++)
                sum += right.values()[right.start(i) + column] * left.values()[left.start(one) + i];
            sums.values()[sums.start(one) + column] = sum;
        }
    }

    private static void fourByTwo(Matrix left, Matrix right, Matrix sums, int row, int column) {
        float[] factors = left.values(), rows = right.values(), into = sums.values();
        int at = sums.start(row) + column, down = sums.stride(), next = left.stride(), step = right.stride();
        float s0 = into[at];
        float t0 = into[at + 1];
        float s1 = into[at + down];
        float t1 = into[at + down + 1];
        float s2 = into[at + 2 * down];
        float t2 = into[at + 2 * down + 1];
        float s3 = into[at + 3 * down];
        float t3 = into[at + 3 * down + 1];
        for (int i = left.start(row), end = i + left.columns(), from = right.at() + column;
                i < end;
                i++, from += step) {
            float first = rows[from];
            float second = rows[from + 1];
            float factor = factors[i];
            s0 += first * factor;
            t0 += second * factor;
            factor = factors[i + next];
            s1 += first * factor;
            t1 += second * factor;
            factor = factors[i + 2 * next];
            s2 += first * factor;
            t2 += second * factor;
            factor = factors[i + 3 * next];
            s3 += first * factor;
            t3 += second * factor;
        }
        into[at] = s0;
        into[at + 1] = t0;
        into[at + down] = s1;
        into[at + down + 1] = t1;
        into[at + 2 * down] = s2;
        into[at + 2 * down + 1] = t2;
        into[at + 3 * down] = s3;
        into[at + 3 * down + 1] = t3;
    }
}
