package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.encoding.Terms;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The entries that long-term memory once said and says no longer, by their terms. They stand in no other index, where they would count in the weight of words. */
final class PastEntries {

    private final Map<String, Set<Hash>> byTerm = new HashMap<>();

    void add(LongTermEntry entry) {
        if (entry.turns().isEmpty()) return;
        for (String term : terms(entry))
            byTerm.computeIfAbsent(term, none -> new HashSet<>(2)).add(entry.commitment());
    }

    void remove(LongTermEntry entry) {
        for (String term : terms(entry))
            byTerm.computeIfPresent(term, (known, having) -> {
                having.remove(entry.commitment());
                return having.isEmpty() ? null : having;
            });
    }

    /** The commitments of those that have any of {@code terms}: first those with most of the rare ones. */
    Stream<Hash> having(List<String> terms) {
        Map<Hash, Double> scores = new TreeMap<>();
        for (String term : terms) {
            Set<Hash> having = byTerm.getOrDefault(term, Set.of());
            for (Hash commitment : having) scores.merge(commitment, 1.0 / having.size(), Double::sum);
        }
        return scores.entrySet().stream()
                .sorted(Map.Entry.<Hash, Double>comparingByValue().reversed())
                .map(Map.Entry::getKey);
    }

    private static Set<String> terms(LongTermEntry entry) {
        return Terms.withHeading(entry.claim().text(), entry.heading());
    }
}
