package dev.darm.memory.knowledge;

import dev.darm.memory.knowledge.RelationLaw.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jgrapht.Graph;

/** One depth-first audit: follows the other names of two things, and holds the links there against the one that is claimed. The path is the evidence. */
final class LinkAudit {

    private static final int DEEPEST = 4;
    private static final int MOST_NAMES = 50;
    private static final int MOST_FOUND = 5;

    /** A link as seen from one of its ends, with the laws that it took to turn it. */
    private record Seen(Link link, String relation, String to, List<RelationLaw> by) {}

    private final Graph<String, Link> graph;
    private final List<RelationLaw> laws;
    private final Map<List<Link>, Trail> supporting = new LinkedHashMap<>();
    private final Map<List<Link>, Trail> contradicting = new LinkedHashMap<>();

    LinkAudit(Graph<String, Link> graph, List<RelationLaw> laws) {
        this.graph = graph;
        this.laws = laws;
    }

    void examine(Link claimed) {
        examine(claimed.from(), new Seen(claimed, claimed.relation(), claimed.to(), List.of()));
        for (Seen turned : seenFrom(claimed.to(), claimed)) examine(claimed.to(), turned);
    }

    private void examine(String subject, Seen claimed) {
        Map<String, List<Link>> objects = names(claimed.to);
        names(subject).forEach((name, way) -> {
            for (Link link : links(name)) for (Seen known : seenFrom(name, link)) compare(claimed, known, way, objects);
        });
    }

    private void compare(Seen claimed, Seen known, List<Link> way, Map<String, List<Link>> objects) {
        boolean affirmed = claimed.link.positive() && known.link.positive();
        boolean sameRelation = known.relation.equals(claimed.relation);
        List<Link> further = objects.get(known.to);
        List<Link> path = Stream.of(way, List.of(known.link), further == null ? List.<Link>of() : further.reversed())
                .flatMap(List::stream)
                .toList();
        List<RelationLaw> by =
                Stream.concat(claimed.by.stream(), known.by.stream()).toList();
        if (further != null && sameRelation)
            note(claimed.link.positive() == known.link.positive() ? supporting : contradicting, path, by.stream());
        if (!affirmed) return;
        for (RelationLaw law : laws) {
            if (!law.isOn(claimed.relation)) continue;
            boolean broken = further == null
                    ? law.kind() == Kind.FUNCTIONAL && sameRelation
                    : law.kind() == Kind.DISJOINT && known.relation.equals(law.beside(claimed.relation));
            if (broken) note(contradicting, path, Stream.concat(by.stream(), Stream.of(law)));
        }
    }

    private static void note(Map<List<Link>, Trail> found, List<Link> path, Stream<RelationLaw> by) {
        if (found.size() < MOST_FOUND && !found.containsKey(path.reversed()))
            found.putIfAbsent(
                    path,
                    Traversal.trail(
                            String.join(
                                    "; ", by.map(RelationLaw::words).distinct().toList()),
                            path));
    }

    /** The readings of {@code link} that have {@code end} as their subject. */
    private List<Seen> seenFrom(String end, Link link) {
        if (link.from().equals(end)) return List.of(new Seen(link, link.relation(), link.to(), List.of()));
        return laws.stream()
                .filter(law ->
                        (law.kind() == Kind.SYMMETRIC || law.kind() == Kind.INVERSE) && law.isOn(link.relation()))
                .map(law -> new Seen(link, law.beside(link.relation()), link.from(), List.of(law)))
                .toList();
    }

    /** {@code thing} and its other names, each with the claims that lead there. */
    private Map<String, List<Link>> names(String thing) {
        Map<String, List<Link>> names = new LinkedHashMap<>();
        follow(thing, List.of(), names);
        return names;
    }

    private void follow(String name, List<Link> way, Map<String, List<Link>> names) {
        if (names.size() == MOST_NAMES || names.putIfAbsent(name, way) != null || way.size() == DEEPEST) return;
        for (Link link : links(name)) {
            if (!link.positive()
                    || laws.stream().noneMatch(law -> law.kind() == Kind.NAMING && law.isOn(link.relation()))) continue;
            List<Link> longer = new ArrayList<>(way);
            longer.add(link);
            follow(link.other(name), longer, names);
        }
    }

    private Iterable<Link> links(String thing) {
        return graph.containsVertex(thing) ? graph.edgesOf(thing) : List.of();
    }

    Audit result() {
        return new Audit(List.copyOf(supporting.values()), List.copyOf(contradicting.values()));
    }
}
