package dev.darm.memory.index;

import java.util.function.IntPredicate;

/** A structure over {@link Rows} that names the few which are worth an exact look. It is made for the vectors of its time, and wears out as they change. */
interface Finder {

    /** Makes an empty one, fitted to the vectors that {@code rows} hold now; another {@code epoch} gives it other chances. */
    interface Maker {
        Finder make(Rows rows, int epoch);
    }

    /** Does a small piece of what has to be done before the first row is added; returns whether nothing is left. */
    default boolean prepare() {
        return true;
    }

    void add(int row);

    /** While the row still holds its vector. */
    void remove(int row);

    /**
     * Names admitted rows that may be among the {@code k} nearest to {@code asked}, the likeliest first and perhaps twice, until {@code enough} says so.
     */
    void find(byte[] asked, int k, IntPredicate admitted, IntPredicate enough);

    /** Whether one that is made now would be better, after {@code changes} to the {@code fitted} rows for which this one was made. */
    default boolean isWorn(int fitted, int changes) {
        return changes > fitted;
    }
}
