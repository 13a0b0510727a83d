package dev.darm.node;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Few nodes whose leaving takes every broken link with it: a vertex cover, found greedily. The node with the most broken
 * links goes first; of several with as many, the last one in the order, so that all who know the same links choose the
 * same nodes.
 */
final class Cover {

    private Cover() {}

    /** Two nodes that do not hear each other, whichever of them said so. */
    record Broken<N>(N one, N other) {}

    /** Nodes such that each of {@code links} has an end among them. */
    static <N> Set<N> of(List<Broken<N>> links, Comparator<N> order) {
        List<Broken<N>> left = links;
        Set<N> chosen = new TreeSet<>(order);
        while (!left.isEmpty()) {
            N next = most(left, order);
            chosen.add(next);
            left = left.stream()
                    .filter(link -> !link.one().equals(next) && !link.other().equals(next))
                    .toList();
        }
        return chosen;
    }

    private static <N> N most(List<Broken<N>> links, Comparator<N> order) {
        Map<N, TreeSet<N>> others = new HashMap<>();
        for (Broken<N> link : links) {
            others.computeIfAbsent(link.one(), any -> new TreeSet<>(order)).add(link.other());
            others.computeIfAbsent(link.other(), any -> new TreeSet<>(order)).add(link.one());
        }
        return others.entrySet().stream()
                .max(Comparator.<Map.Entry<N, TreeSet<N>>>comparingInt(
                                entry -> entry.getValue().size())
                        .thenComparing(Map.Entry::getKey, order))
                .orElseThrow()
                .getKey();
    }
}
