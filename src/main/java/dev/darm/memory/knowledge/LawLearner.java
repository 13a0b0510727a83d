package dev.darm.memory.knowledge;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Learns the laws of relations in small pieces, from the latest {@value #LATEST} claims of long-term memory that state one. So a node has them without the whole
 * graph of a {@link Traversal}. One thread.
 */
final class LawLearner {

    /** Chosen: it bounds the heap and the last piece. */
    static final int LATEST = 10_000;

    /** Claims that one piece reads. */
    private static final int PIECE = 200;

    private final List<RelationLaw> declared;
    private final LinkedHashMap<Hash, Claim> unread = new LinkedHashMap<>();
    private final LinkedHashMap<Hash, List<Edge>> stated = new LinkedHashMap<>();
    private List<RelationLaw> laws;
    private boolean changed;

    LawLearner(List<RelationLaw> declared) {
        this.declared = declared;
        this.laws = declared;
    }

    /** Long-term memory holds {@code claim}. */
    void put(Hash id, Claim claim) {
        if (stated.containsKey(id)) return;
        unread.put(id, claim);
        if (unread.size() > LATEST) unread.pollFirstEntry();
    }

    /** It holds it no longer. */
    void remove(Hash id) {
        unread.remove(id);
        changed |= stated.remove(id) != null;
    }

    /** Does one piece. The result is the declared laws and the learned ones; empty while claims are left to read. */
    Optional<List<RelationLaw>> learn() {
        for (int read = 0; read < PIECE && !unread.isEmpty(); read++) read(unread.pollFirstEntry());
        if (!unread.isEmpty()) return Optional.empty();
        if (changed)
            laws = LearnedLaws.beside(
                    declared, stated.values().stream().flatMap(List::stream).toList());
        changed = false;
        return Optional.of(laws);
    }

    private void read(Map.Entry<Hash, Claim> claim) {
        List<Edge> edges = Edge.of(claim.getValue()).stream()
                .filter(edge -> !edge.relation().isEmpty())
                .toList();
        if (edges.isEmpty()) return;
        stated.put(claim.getKey(), edges);
        if (stated.size() > LATEST) stated.pollFirstEntry();
        changed = true;
    }
}
