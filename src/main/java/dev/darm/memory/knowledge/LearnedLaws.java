package dev.darm.memory.knowledge;

import dev.darm.memory.knowledge.RelationLaw.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads {@link RelationLaw}s from edges by their support and confidence, as rule miners do (AMIE, Galárraga et al. 2013). The thresholds are chosen. */
final class LearnedLaws {

    /** The cases that a law needs. */
    private static final int SUPPORT = 8;

    /** The same for one that rests on what is not there: that nobody has a second is chance among few. */
    private static final int WITHOUT_SECOND = 20;

    /** The share of the edges of a relation that must be there the other way round; sources often say only one. */
    private static final double TURNED = 0.8;

    /** Only the most frequent relations are held against each other. */
    private static final int RELATIONS = 40;

    private record Pair(String from, String to) {}

    /** The edges of one relation. */
    private record Uses(String relation, Set<Pair> pairs, Set<String> subjects, Set<String> objects) {

        boolean isTurnedIn(Uses other) {
            long turned = pairs.stream()
                    .filter(pair -> other.pairs.contains(new Pair(pair.to, pair.from)))
                    .count();
            return turned >= SUPPORT && turned >= TURNED * pairs.size();
        }

        /** The same things stand on each side of both, and yet no two of them in both. */
        boolean avoids(Uses other) {
            return shared(subjects, other.subjects) >= SUPPORT
                    && shared(objects, other.objects) >= SUPPORT
                    && shared(pairs, other.pairs) == 0;
        }

        private static <T> long shared(Set<T> one, Set<T> other) {
            return one.stream().filter(other::contains).count();
        }
    }

    private LearnedLaws() {}

    /** The {@code declared} laws, and then those that {@code edges} show beside them. */
    static List<RelationLaw> beside(List<RelationLaw> declared, Collection<Edge> edges) {
        return Stream.concat(declared.stream(), of(edges).stream().filter(law -> isNew(law, declared)))
                .toList();
    }

    private static boolean isNew(RelationLaw law, List<RelationLaw> declared) {
        return declared.stream()
                .noneMatch(
                        known -> known.kind() == law.kind() && known.isOn(law.relation()) && known.isOn(law.other()));
    }

    private static List<RelationLaw> of(Collection<Edge> edges) {
        Map<String, Uses> all = new TreeMap<>();
        for (Edge edge : edges) {
            if (!edge.positive() || edge.relation().isEmpty()) continue;
            Uses uses = all.computeIfAbsent(
                    edge.relation(), name -> new Uses(name, new HashSet<>(), new HashSet<>(), new HashSet<>()));
            uses.pairs.add(new Pair(edge.from(), edge.to()));
            uses.subjects.add(edge.from());
            uses.objects.add(edge.to());
        }
        List<Uses> frequent = all.values().stream()
                .filter(uses -> uses.pairs.size() >= SUPPORT)
                .sorted(Comparator.comparingInt(uses -> -uses.pairs.size()))
                .limit(RELATIONS)
                .toList();
        List<RelationLaw> laws = new ArrayList<>();
        for (int at = 0; at < frequent.size(); at++) {
            Uses one = frequent.get(at);
            if (one.pairs.size() >= WITHOUT_SECOND && one.subjects.size() == one.pairs.size())
                laws.add(law(Kind.FUNCTIONAL, one, one));
            if (one.isTurnedIn(one)) laws.add(law(Kind.SYMMETRIC, one, one));
            for (Uses other : frequent.subList(at + 1, frequent.size())) {
                if (one.isTurnedIn(other) && other.isTurnedIn(one)) laws.add(law(Kind.INVERSE, one, other));
                if (one.avoids(other)) laws.add(law(Kind.DISJOINT, one, other));
            }
        }
        return laws;
    }

    private static RelationLaw law(Kind kind, Uses one, Uses other) {
        return new RelationLaw(kind, one.relation, other.relation, true);
    }
}
