package dev.darm.neural;

/**
 * The innermost loop of every matrix product: a weighted sum of rows.
 *
 * <p>Each column has a sum of its own, which takes its terms in the order given. So it does not matter how many columns a kernel
 * works on at once, and all kernels agree to the last bit. None fuses a multiplication with its addition: on a processor without
 * that instruction Java imitates it with big decimals.
 */
interface Kernel {

    /** The fastest one that this JVM can run. */
    Kernel CHOSEN = Kernels.choose();

    /** The number of columns that one instruction works on. */
    int lanes();

    /** Adds {@code factors[t] * rows[starts[t] + c]} to {@code sums[at + c]}, for t below {@code terms} and c below {@code columns}. */
    void accumulate(float[] factors, int[] starts, int terms, float[] rows, float[] sums, int at, int columns);

    /**
     * Adds four rows of {@code left · right}, from {@code row} on, to those of {@code sums}. A narrow product has too few sums in one row to keep a processor
     * busy, and gains less by leaving zeros out than it takes to look for them.
     */
    void accumulateFour(Matrix left, Matrix right, Matrix sums, int row);
}
