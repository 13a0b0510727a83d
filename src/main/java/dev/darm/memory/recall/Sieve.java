package dev.darm.memory.recall;

import dev.darm.memory.claim.LongTermEntry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stage that a search by words has reached with a filter, of which the index of words knows nothing. Where the filter admits much of a large memory, a first
 * search looks everywhere, for many, and a second one ranks those of them that it admits. Otherwise, and where those are too few, all of memory is put to it.
 *
 * @param wide whether the search is such a first one
 * @param ranked where it looks; everywhere when it is empty
 * @param whole whether that is all that the filter admits
 * @param bygone what no longer holds and is ranked all the same
 */
record Sieve(boolean wide, Optional<Set<MemoryKey>> ranked, boolean whole, List<LongTermEntry> bygone) {

    /** Of a search without a filter. */
    static final Sieve NONE = new Sieve(false, Optional.empty(), false, List.of());

    private static final Sieve WIDE = new Sieve(true, Optional.empty(), false, List.of());

    /** The first search finds so many times the depth of the second. Chosen. */
    private static final int WIDER = 10;

    /** The memories by which it is guessed how much a filter admits. */
    private static final int SAMPLE = 200;

    /** How many to search for, where {@code depth} are wanted. */
    int depth(int depth) {
        return wide ? WIDER * depth : depth;
    }

    /** All that the filter admits, where that is known. */
    Optional<Set<MemoryKey>> admitted() {
        return ranked.filter(any -> whole);
    }

    /** Whether another search follows the one that {@code found} these: it was a first one, or words told for other projects and users took most of its places. */
    boolean goesOn(MemoryFilter filter, List<LexicalIndex.Ranked> found, int depth, Holdings holdings) {
        if (wide) return true;
        if (ranked.isPresent() || filter.asker().isEmpty() || found.size() < depth) return false;
        long admitted =
                found.stream().filter(one -> holdings.admits(one.key(), filter)).count();
        return 2 * admitted < depth;
    }

    /** Of the next search for the best {@code depth}, after one that {@code found} these, or none. */
    Sieve next(Question question, MemoryFilter filter, List<LexicalIndex.Ranked> found, int depth, Holdings holdings) {
        if (!wide && filter.looksEverywhere()) return found.isEmpty() ? NONE : WIDE;
        if (!wide && admitsMany(filter, depth, holdings)) return WIDE;
        List<MemoryKey> left = found.stream()
                .map(LexicalIndex.Ranked::key)
                .filter(key -> holdings.admits(key, filter))
                .limit(depth)
                .toList();
        boolean all = !wide || left.size() < depth && found.size() == depth(depth);
        List<LongTermEntry> past = holdings.bygone(question, filter);
        Set<MemoryKey> keys = Stream.concat(
                        all ? holdings.keys().filter(key -> holdings.admits(key, filter)) : left.stream(),
                        past.stream().map(entry -> new MemoryKey(Tier.LTM, entry.commitment())))
                .collect(Collectors.toSet());
        return new Sieve(false, Optional.of(keys), all, past);
    }

    /** The keys come in the order of their hashes, so the first are a fair sample of their tier. */
    private static boolean admitsMany(MemoryFilter filter, int depth, Holdings holdings) {
        if (holdings.longTermSize() + holdings.shortTermSize() <= WIDER * depth) return false;
        long admitted = holdings.keys()
                .limit(SAMPLE)
                .filter(key -> holdings.admits(key, filter))
                .count();
        return admitted * WIDER > SAMPLE;
    }
}
