package dev.darm.memory.longterm;

import dev.darm.memory.claim.LongTermEntry;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The counts of long-term memory.
 *
 * @param applied height of the last block applied
 * @param chainHeight height of the chain at this node's validator
 * @param records consolidation records applied
 * @param entries entries by standing
 * @param contests contests that are open
 * @param pending commitments whose bodies are not here
 * @param fetching whether these are on their way: not all other nodes have lacked them or been silent
 * @param forgotten commitments that a tombstone named
 * @param discounted heads whose scores count less than half, for they keep lying far from those of the others
 * @param lack why this build cannot read the next block, when the chain has rules that it does not know
 */
public record LongTermStatistics(
        long applied,
        long chainHeight,
        long records,
        SortedMap<LongTermEntry.Standing, Integer> entries,
        int contests,
        int pending,
        boolean fetching,
        int forgotten,
        int discounted,
        Optional<String> lack) {

    LongTermStatistics lacking(Optional<String> why) {
        return new LongTermStatistics(
                applied, chainHeight, records, entries, contests, pending, fetching, forgotten, discounted, why);
    }

    /** The same for an operator; empty when the next block can be read. */
    public Optional<String> whyStopped() {
        return lack.map(
                what -> "this build cannot read the chain beyond height %d: it does not know %s; upgrade this node"
                        .formatted(applied, what));
    }

    public int total() {
        return entries.values().stream().mapToInt(Integer::intValue).sum();
    }
}
