package dev.darm.memory.index;

/** The structures behind {@link VectorScan}; {@code bench/index.sh} compares them, and {@code docs/performance.md} says which suits what size and rate of writes. */
public enum IndexKind {
    /** Signs or a graph, by size and rate of writes: {@link ChosenIndex}. */
    AUTO,
    /** Every vector is looked at: {@link ExactScan}. */
    EXACT,
    /** The signs of every vector are: {@link SignScan}. */
    SIGNS,
    /** The same with four bits a coordinate, half the room (OP-26). */
    FOUR_BITS,
    /** The codes of every vector are: {@link ProductCodes}. */
    PQ,
    /** A graph is walked: {@link SmallWorldGraph}. */
    HNSW,
    /** Buckets are probed: {@link LshArray}. For what is very near only. */
    LSH;

    /** An empty index for vectors of {@code dimensions}, at least 1. */
    public <K extends Comparable<? super K>> VectorScan<K> make(int dimensions) {
        return switch (this) {
            case AUTO -> new ChosenIndex<>(dimensions, ChosenIndex.LONG_SCAN);
            case EXACT -> new ExactScan<>(dimensions);
            case SIGNS -> new SignScan<>(dimensions);
            case FOUR_BITS -> new SignScan<>(dimensions, true);
            case PQ -> new ApproximateIndex<K>(dimensions, (rows, epoch) -> new ProductCodes(rows));
            case HNSW -> new ApproximateIndex<K>(dimensions, (rows, epoch) -> new SmallWorldGraph(rows));
            case LSH -> new ApproximateIndex<K>(dimensions, LshArray::new);
        };
    }
}
