package dev.darm.memory.longterm;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.knowledge.Contradiction;
import dev.darm.memory.knowledge.Rivals;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which claims of long-term memory contradict each other, as the rules of each height say. A claim is held against those before it by
 * the rules of its own block, so two that stood side by side before a change do so after it, on a node that was there and on one that
 * reads the chain later.
 *
 * <p>Rules that find the same contradictions share an index. So only a change of the relations or of the claim reader costs memory:
 * about what the claims up to it take in one.
 */
final class Contradictions {

    /** The contradictions that one rule finds among the claims in blocks below {@code until}, both ways round. */
    private static final class Found {
        final Contradiction rule;
        final Rivals rivals;
        final Map<Hash, TreeSet<Hash>> rivalsOf = new HashMap<>();
        long until = Long.MAX_VALUE;

        Found(Contradiction rule) {
            this.rule = rule;
            this.rivals = new Rivals(rule);
        }

        void add(Claim claim) {
            for (Hash rival : rivals.add(claim)) {
                rivalsOf.computeIfAbsent(claim.id(), id -> new TreeSet<>()).add(rival);
                rivalsOf.computeIfAbsent(rival, id -> new TreeSet<>()).add(claim.id());
            }
        }

        void remove(Claim claim) {
            Hash id = claim.id();
            rivals.remove(claim);
            for (Hash rival : rivalsOf.getOrDefault(id, new TreeSet<>()))
                rivalsOf.computeIfPresent(rival, (unused, its) -> {
                    its.remove(id);
                    return its.isEmpty() ? null : its;
                });
            rivalsOf.remove(id);
        }
    }

    private final TreeMap<Long, Found> from = new TreeMap<>();

    Contradictions(Contradiction first) {
        from.put(0L, new Found(first));
    }

    /** From {@code height} on, which no block here has yet, {@code rule} finds them; {@code known} are the claims so far. */
    void change(long height, Contradiction rule, Iterable<Claim> known) {
        Found before = from.lastEntry().getValue();
        if (before.rule.readsLike(rule)) return;
        before.until = height;
        Found next = new Found(rule);
        known.forEach(next::add);
        from.put(height, next);
    }

    /** A claim that the block of {@code height} promoted, whose text is here now. */
    void add(Claim claim, long height) {
        for (Found found : from.values()) if (height < found.until) found.add(claim);
    }

    void remove(Claim claim) {
        for (Found found : from.values()) found.remove(claim);
    }

    /** The claims that contradict a claim by the rules of {@code height}. */
    TreeSet<Hash> of(Hash claimId, long height) {
        return from.floorEntry(height).getValue().rivalsOf.getOrDefault(claimId, new TreeSet<>());
    }

    /** The claims that contradict a claim by the rules of any height. */
    TreeSet<Hash> ever(Hash claimId) {
        if (from.size() == 1) return of(claimId, 0);
        TreeSet<Hash> all = new TreeSet<>();
        for (Found found : from.values()) all.addAll(found.rivalsOf.getOrDefault(claimId, new TreeSet<>()));
        return all;
    }
}
