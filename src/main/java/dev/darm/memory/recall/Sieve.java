package dev.darm.memory.recall;

import dev.darm.memory.claim.LongTermEntry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far the search by words has come with a filter, of which the index of words knows nothing. A first search looks everywhere, for many; a second
 * one ranks those of them that the filter admits. Only where they are too few is all of memory put to the filter.
 *
 * @param wide whether the first search is still to end
 * @param ranked where the second search looks; everywhere when it is empty
 * @param whole whether that is all that the filter admits
 */
record Sieve(boolean wide, Optional<Set<MemoryKey>> ranked, boolean whole) {

    /** The first search finds so many times the depth of the second. Chosen: enough where a filter admits a tenth of memory. */
    private static final int WIDER = 20;

    static Sieve of(MemoryFilter filter) {
        return new Sieve(!filter.looksEverywhere(), Optional.empty(), false);
    }

    /** How many to search for, where {@code depth} are wanted. */
    int depth(int depth) {
        return wide ? WIDER * depth : depth;
    }

    /** All that the filter admits, where that is known. */
    Optional<Set<MemoryKey>> admitted() {
        return ranked.filter(any -> whole);
    }

    /**
     * After the first search.
     *
     * @param bygone what no longer holds and is to be ranked all the same
     */
    Sieve after(
            List<LexicalIndex.Ranked> found,
            List<LongTermEntry> bygone,
            int depth,
            Holdings holdings,
            MemoryFilter filter) {
        List<MemoryKey> left = found.stream()
                .map(LexicalIndex.Ranked::key)
                .filter(key -> holdings.admits(key, filter))
                .limit(depth)
                .toList();
        boolean tooFew = left.size() < depth && found.size() == depth(depth);
        Set<MemoryKey> keys = Stream.concat(
                        tooFew ? holdings.keys().filter(key -> holdings.admits(key, filter)) : left.stream(),
                        bygone.stream().map(entry -> new MemoryKey(Tier.LTM, entry.commitment())))
                .collect(Collectors.toUnmodifiableSet());
        return new Sieve(false, Optional.of(keys), tooFew);
    }
}
