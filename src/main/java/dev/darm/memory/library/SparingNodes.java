package dev.darm.memory.library;

import dev.darm.codec.Hash;
import dev.darm.world.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** The nodes whose battery is low, as each says of itself: others do first what they could do as well. */
final class SparingNodes {

    /** How long a node that said so counts as sparing. Its word comes once a minute; over another node it may take two, and one may be lost. */
    static final Duration BELIEVED = Duration.ofMinutes(4);

    private final TreeMap<String, Deadline> until = new TreeMap<>();

    /** Whether that is news. */
    boolean add(String node, Instant now) {
        return until.put(node, Deadline.after(now, BELIEVED)) == null;
    }

    /** Forgets those that have power again; whether there were any. */
    boolean forget(Instant now) {
        return until.values().removeIf(deadline -> deadline.isOver(now));
    }

    boolean has(String node) {
        return until.containsKey(node);
    }

    /** {@code nodes} in their order, but those that spare power last. */
    List<String> last(List<String> nodes) {
        List<String> ordered = new ArrayList<>(nodes);
        ordered.sort(Comparator.comparing(this::has));
        return ordered;
    }

    /** Those of {@code nodes} that have power to spare, or all where none has. */
    List<String> avoided(List<String> nodes) {
        List<String> others = nodes.stream().filter(node -> !has(node)).toList();
        return others.isEmpty() ? nodes : others;
    }

    /** All of {@code nodes}, heads first, each kind starting at one that {@code hash} picks, so that copies spread; of each kind those that spare power last. */
    ArrayDeque<String> inTurn(Collection<String> nodes, Collection<String> heads, Hash hash) {
        ArrayDeque<String> all = new ArrayDeque<>();
        for (boolean head : List.of(true, false)) {
            List<String> kind = new ArrayList<>(nodes);
            kind.removeIf(node -> heads.contains(node) != head);
            if (!kind.isEmpty()) Collections.rotate(kind, -Math.floorMod(hash.hashCode(), kind.size()));
            all.addAll(last(kind));
        }
        return all;
    }
}
