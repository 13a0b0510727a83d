package dev.darm.agent.team;

import dev.darm.memory.encoding.Terms;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The distance between two states of a team, by the terms of their roles, prompts and tools (DARM-ANN 3.0 §17.2). */
final class PromptDistance {

    /** Added to each count, or one new word would make the divergence infinite (Krichevsky and Trofimov 1981). */
    private static final double SMOOTHING = 0.5;

    private PromptDistance() {}

    /** The angle between their counts of terms, 0 to 1 for a right one; unlike one less the cosine that is a metric. */
    static double between(Team one, Team other) {
        Map<String, Long> these = terms(one);
        Map<String, Long> those = terms(other);
        if (these.equals(those)) return 0;
        double lengths = Math.sqrt(product(these, these) * product(those, those));
        return lengths == 0 ? 1 : StrictMath.acos(Math.min(1, product(these, those) / lengths)) * 2 / Math.PI;
    }

    /** KL(earlier ‖ later) of the shares of their terms, in nats. */
    static double divergence(Team earlier, Team later) {
        Map<String, Long> before = terms(earlier);
        Map<String, Long> after = terms(later);
        Set<String> all = new TreeSet<>(before.keySet());
        all.addAll(after.keySet());
        double sum = 0;
        for (String term : all) {
            double share = share(term, before, all.size());
            sum += share * StrictMath.log(share / share(term, after, all.size()));
        }
        return sum;
    }

    private static double share(String term, Map<String, Long> counts, int kinds) {
        long total = counts.values().stream().mapToLong(Long::longValue).sum();
        return (counts.getOrDefault(term, 0L) + SMOOTHING) / (total + SMOOTHING * kinds);
    }

    private static double product(Map<String, Long> one, Map<String, Long> other) {
        return (double) one.entrySet().stream()
                .mapToLong(term -> term.getValue() * other.getOrDefault(term.getKey(), 0L))
                .sum();
    }

    private static SortedMap<String, Long> terms(Team team) {
        return team.layers().stream()
                .flatMap(layer -> layer.agents().stream())
                .flatMap(role ->
                        Terms.of(role.role() + ". " + role.prompt() + " " + String.join(" ", role.tools())).stream())
                .collect(Collectors.groupingBy(term -> term, TreeMap::new, Collectors.counting()));
    }
}
