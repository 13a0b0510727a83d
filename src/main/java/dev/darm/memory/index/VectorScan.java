package dev.darm.memory.index;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Vectors of one encoder by key, searched by cosine. Of each only its {@link Direction} is kept. */
public interface VectorScan<K extends Comparable<? super K>> {

    /** Admits every key, and spares a search the asking. */
    Predicate<Object> ALL = any -> true;

    /** {@link #ALL} for keys of one type. */
    @SuppressWarnings("unchecked")
    static <K> Predicate<K> all() {
        return (Predicate<K>) ALL;
    }

    int size();

    /** Adds {@code key}, or replaces its vector, which has this {@link Direction}. */
    void put(K key, byte[] direction);

    /** Takes {@code key} out; false when it was not there. */
    boolean remove(K key);

    /** The {@link Direction} of the vector of {@code key}. */
    Optional<byte[]> direction(K key);

    /**
     * The cosine between the vector of {@code key} and one of this {@link Direction}, −1 to 1; 0 when either is zero or there is none.
     *
     * @param inverseLength of {@code direction}, see {@link Direction#inverseLength}
     */
    double cosine(K key, byte[] direction, double inverseLength);

    /**
     * The {@code k} nearest of the admitted keys whose cosine to {@code query} is at least {@code threshold}, nearest first; of equal cosines the smaller key
     * comes first.
     */
    List<ExactScan.Match<K>> top(float[] query, int k, double threshold, Predicate<K> admitted);

    /** A key whose cosine to {@code query} is at least {@code threshold}, as a cache wants it: the first that is found, which need not be the nearest. */
    default Optional<ExactScan.Match<K>> hit(float[] query, double threshold) {
        return top(query, 1, threshold, any -> true).stream().findFirst();
    }
}
