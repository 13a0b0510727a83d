package dev.darm.agent.team;

import dev.darm.memory.claim.Embedding;
import dev.darm.memory.encoding.Terms;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.linear.MatrixUtils;
import org.apache.commons.math3.linear.RealVector;

/** The distance between two states of a team, by the meaning or the terms of their roles, prompts and tools (DARM-ANN 3.0 §17.2). */
final class PromptDistance {

    /** Added to each count, or one new word would make the divergence infinite (Krichevsky and Trofimov 1981). */
    private static final double SMOOTHING = 0.5;

    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?\\n])\\s+");

    private PromptDistance() {}

    /** The angle between their counts of terms, 0 to 1 for a right one; unlike one less the cosine that is a metric. */
    static double between(Team one, Team other) {
        Map<String, Long> these = terms(one);
        Map<String, Long> those = terms(other);
        if (these.equals(those)) return 0;
        double lengths = Math.sqrt(product(these, these) * product(those, those));
        return lengths == 0 ? 1 : StrictMath.acos(Math.min(1, product(these, those) / lengths)) * 2 / Math.PI;
    }

    /** The same between the sums of the vectors of their {@link #sentences}, in which other words for the same are hardly a change. */
    static double between(Team one, Team other, Function<String, Embedding> meaning) {
        if (sentences(one).equals(sentences(other))) return 0;
        return Math.min(
                1, StrictMath.acos(Math.clamp(sum(one, meaning).cosine(sum(other, meaning)), -1, 1)) * 2 / Math.PI);
    }

    private static RealVector sum(Team team, Function<String, Embedding> meaning) {
        return sentences(team).stream()
                .map(meaning.andThen(Embedding::vector))
                .map(vector -> MatrixUtils.createRealVector(IntStream.range(0, vector.length)
                        .mapToDouble(at -> vector[at])
                        .toArray()))
                .reduce(RealVector::add)
                .orElseThrow();
    }

    /** All that the roles of a team say, sentence by sentence, for an encoder reads only so much. */
    static List<String> sentences(Team team) {
        return team.roles()
                .flatMap(role -> Stream.concat(
                        Stream.concat(Stream.of(role.role()), SENTENCE_END.splitAsStream(role.prompt())),
                        role.tools().stream()))
                .filter(text -> !text.isBlank())
                .toList();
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
        return sentences(team).stream()
                .flatMap(sentence -> Terms.of(sentence).stream())
                .collect(Collectors.groupingBy(term -> term, TreeMap::new, Collectors.counting()));
    }
}
