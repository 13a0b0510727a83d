package dev.darm.memory.longterm;

import dev.darm.crypto.PublicKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The weights of the heads' scores (DARM-ANN 6.0, T12): a head whose YES keeps lying far from the median of all counts less in how sure long-term memory is of a
 * claim. Its vote counts as before. They follow from the ballots in the chain alone, in whole numbers, so all nodes have the same.
 */
final class VoterWeights {

    /** Each vote moves a head's error by one part in so many. Chosen: a head that is mended counts fully again after some fifty claims. */
    private static final int MEMORY = 16;

    /** The error, in basis points, up to which a head counts fully: honest ones differ by what each happens to know. Chosen. */
    private static final int TOLERATED = 500;

    /** The error from which on it counts least. Chosen: half of the range that a YES has. */
    private static final int WORST = 2_000;

    /** Fewer scores have no middle that tells who is off. */
    private static final int LEAST_SCORES = 3;

    /**
     * The YES votes on an item as one.
     *
     * @param confidence their weighted mean, in basis points
     * @param spread of the majority of them that lies closest together, in basis points: no minority can widen it
     */
    record Weighed(int confidence, int spread) {}

    /** The mean distance from the median, in basis points times {@link #MEMORY}. */
    private final Map<PublicKey, Integer> errors = new TreeMap<>();

    /** Weighs the YES votes on {@code item}, of which there is at least one, and learns from them. To be called in the order of the chain. */
    Weighed weigh(List<Ballot> ballots, int item) {
        Map<PublicKey, Integer> scores = new TreeMap<>();
        for (Ballot ballot : ballots)
            if (ballot.votes().get(item).choice() == ItemVote.Choice.YES)
                scores.put(ballot.voter(), ballot.votes().get(item).score());
        int[] sorted =
                scores.values().stream().mapToInt(Integer::intValue).sorted().toArray();
        int median = sorted[sorted.length / 2];
        long weighted = 0;
        long weights = 0;
        for (Map.Entry<PublicKey, Integer> vote : scores.entrySet()) {
            int before = errors.getOrDefault(vote.getKey(), 0);
            int off = sorted.length < LEAST_SCORES ? 0 : Math.abs(vote.getValue() - median);
            if (sorted.length >= LEAST_SCORES) errors.put(vote.getKey(), before - before / MEMORY + off);
            // the first wild score of a head counts as little as the later ones
            int weight = weight(Math.max(off, before / MEMORY));
            weighted += (long) weight * vote.getValue();
            weights += weight;
        }
        int majority = sorted.length / 2 + 1;
        int spread = Basis.ONE;
        for (int from = 0; from + majority <= sorted.length; from++)
            spread = Math.min(spread, sorted[from + majority - 1] - sorted[from]);
        return new Weighed((int) (weighted / weights), spread);
    }

    private static int weight(int error) {
        return Math.clamp(WORST - error, 1, WORST - TOLERATED);
    }

    /** How many heads count less than half. */
    int discounted() {
        return (int) errors.values().stream()
                .filter(error -> 2 * weight(error / MEMORY) < weight(0))
                .count();
    }
}
