package dev.darm.memory.recall;

/**
 * The trouble that a search takes.
 *
 * @param quick whether it does not wait for a reranker
 * @param deepest how many memories it looks at in each ranking, at least 1; never more than {@code darm.recall.depth}
 */
public record Care(boolean quick, int deepest) {

    /** With the reranker, and as deep as the settings allow. */
    public static final Care FULL = new Care(false, Integer.MAX_VALUE);

    /** As deep, without the reranker. */
    public static final Care QUICK = new Care(true, Integer.MAX_VALUE);

    /** Chosen on long conversations: the first five are as good out of 50 as out of 100, the first ten are not quite. */
    private static final int FOR_EACH = 10;

    private static final int FEWEST = 5;

    public Care {
        if (deepest < 1) throw new IllegalArgumentException("a search looks at 1 memory or more, not " + deepest);
    }

    /** Without the reranker, for one who keeps only the best {@code most}. */
    public static Care quickFor(int most) {
        return new Care(true, FOR_EACH * Math.clamp(most, FEWEST, Integer.MAX_VALUE / FOR_EACH));
    }
}
