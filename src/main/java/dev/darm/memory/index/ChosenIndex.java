package dev.darm.memory.index;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Vectors by key, in the structure that suits their number and how often they are written. It scans their signs, which finds most and writes fastest. Where a scan has
 * become long, and the searches lose more time by it than the writes would by a graph, it builds one beside them, a few vectors at each call, and walks that once it
 * is whole. It goes by counts, not by a clock, so the same calls give the same results.
 *
 * <p>One writer, and no reader beside it: not safe for threads.
 */
final class ChosenIndex<K extends Comparable<? super K>> implements VectorScan<K> {

    /** From so many vectors on a scan takes 25 ms. Below, a graph is not worth the sixth of the nearest that it misses. */
    static final int LONG_SCAN = 1_500_000;

    // in nanoseconds, as docs/performance.md has them for 384 dimensions and the compiler of a node
    private static final long SCAN_OF_ONE = 16;
    private static final long WRITE_TO_GRAPH = 1_500_000;

    /** The calls after which it chooses anew. */
    private static final int WINDOW = 1_000;

    private static final int MOVED = 4;

    private final int dimensions;
    private final int longScan;
    private final SignScan<K> signs;

    private @Nullable VectorScan<K> graph;

    /** The keys that the graph lacks. */
    private final ArrayDeque<K> unmoved = new ArrayDeque<>();

    private int searches;
    private int writes;

    ChosenIndex(int dimensions, int longScan) {
        this.dimensions = dimensions;
        this.longScan = longScan;
        this.signs = new SignScan<>(dimensions);
    }

    /** The structure that searches use now. */
    IndexKind kind() {
        return graph != null && unmoved.isEmpty() ? IndexKind.HNSW : IndexKind.SIGNS;
    }

    @Override
    public int size() {
        return signs.size();
    }

    @Override
    public void put(K key, byte[] direction) {
        signs.put(key, direction);
        if (graph != null) graph.put(key, direction);
        writes++;
        goOn();
    }

    @Override
    public boolean remove(K key) {
        if (!signs.remove(key)) return false;
        if (graph != null) graph.remove(key);
        writes++;
        goOn();
        return true;
    }

    @Override
    public Optional<byte[]> direction(K key) {
        return signs.direction(key);
    }

    @Override
    public double cosine(K key, byte[] direction, double inverseLength) {
        return signs.cosine(key, direction, inverseLength);
    }

    @Override
    public List<ExactScan.Match<K>> top(float[] query, int k, double threshold, Predicate<K> admitted) {
        searches++;
        goOn();
        return (graph != null && unmoved.isEmpty() ? graph : signs).top(query, k, threshold, admitted);
    }

    private void goOn() {
        if (searches + writes >= WINDOW) choose();
        VectorScan<K> building = graph;
        for (int moved = 0; building != null && moved < MOVED && !unmoved.isEmpty(); moved++) {
            K key = unmoved.remove();
            signs.direction(key).ifPresent(direction -> building.put(key, direction));
        }
    }

    /** A graph is begun where it would halve the time, and given up where it doubles it: between the two nothing changes. */
    private void choose() {
        long scanning = searches * SCAN_OF_ONE * size();
        long linking = writes * WRITE_TO_GRAPH;
        if (graph == null && size() >= longScan && scanning > 2 * linking) {
            graph = IndexKind.HNSW.make(dimensions);
            unmoved.addAll(signs.keys());
        } else if (2 * size() < longScan || linking > 2 * scanning) {
            graph = null;
            unmoved.clear();
        }
        searches = 0;
        writes = 0;
    }
}
