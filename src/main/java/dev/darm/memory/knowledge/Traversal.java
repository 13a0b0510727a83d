package dev.darm.memory.knowledge;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jgrapht.Graph;
import org.jgrapht.GraphPath;
import org.jgrapht.alg.shortestpath.AStarShortestPath;
import org.jgrapht.alg.shortestpath.BidirectionalDijkstraShortestPath;
import org.jgrapht.graph.AsUnweightedGraph;
import org.jgrapht.graph.AsWeightedGraph;
import org.jgrapht.graph.Multigraph;
import org.jgrapht.traverse.ClosestFirstIterator;
import org.jspecify.annotations.Nullable;

/**
 * The graph traversal engine (DARM-ANN 6.0 §9.1) over the things that long-term memory names, joined by its claims ({@link Edge}). A step costs {@value #STEP} and
 * the negative logarithm of the trust in its claim, so the cheapest way is the one most likely true in all its steps, and of equals the shorter. One thread.
 */
public final class Traversal {

    static final double STEP = 0.1;

    /** The things around a goal whose distance is counted for A*. */
    private static final int AROUND_GOAL = 2_000;

    /** The ways between two things that may be asked for. */
    public enum Way {
        /** Of the fewest claims: searched from both ends at once. */
        SHORTEST,
        /** Of the claims that are trusted most: by A*. */
        SUREST
    }

    private final Graph<String, Edge> graph = new Multigraph<>(null, null, false);
    private final Map<Hash, Double> costs = new HashMap<>();
    private final Graph<String, Edge> weighted =
            new AsWeightedGraph<>(graph, edge -> costs.getOrDefault(edge.claim(), STEP), false, false);
    private final List<RelationLaw> declared;
    private @Nullable List<RelationLaw> laws;

    Traversal(List<RelationLaw> declared) {
        this.declared = declared;
    }

    /** Takes in a claim, or its new {@code trust}, 0 to 1; with 0 it leaves the graph. */
    void put(Claim claim, double trust) {
        List<Edge> edges = Edge.of(claim);
        if (edges.isEmpty()) return;
        laws = null;
        if (trust == 0) {
            costs.remove(claim.id());
            edges.forEach(this::remove);
            return;
        }
        costs.put(claim.id(), STEP - StrictMath.log(trust));
        for (Edge edge : edges) {
            graph.addVertex(edge.from());
            graph.addVertex(edge.to());
            graph.addEdge(edge.from(), edge.to(), edge);
        }
    }

    private void remove(Edge edge) {
        if (!graph.removeEdge(edge)) return;
        for (String end : List.of(edge.from(), edge.to())) if (graph.degreeOf(end) == 0) graph.removeVertex(end);
    }

    /** Whether a claim joins {@code name} to anything. */
    public boolean knows(String name) {
        return graph.containsVertex(Edge.thing(name));
    }

    /** The way between two things by their names; empty when there is none. */
    public Optional<Trail> between(String one, String other, Way way) {
        if (!knows(one) || !knows(other)) return Optional.empty();
        String from = Edge.thing(one);
        String to = Edge.thing(other);
        GraphPath<String, Edge> path = way == Way.SHORTEST
                ? BidirectionalDijkstraShortestPath.findPathBetween(new AsUnweightedGraph<>(graph), from, to)
                : surest(from, to);
        return Optional.ofNullable(path)
                .map(found -> trail(String.join(" – ", found.getVertexList()), found.getEdgeList()));
    }

    /** No step costs less than {@value #STEP}, so that much for each step that is still to go never overestimates. */
    private @Nullable GraphPath<String, Edge> surest(String from, String to) {
        Map<String, Integer> steps = new HashMap<>(Map.of(to, 0));
        Deque<String> frontier = new ArrayDeque<>(List.of(to));
        int counted = 0;
        while (!frontier.isEmpty() && steps.size() < AROUND_GOAL) {
            String thing = frontier.remove();
            counted = steps.getOrDefault(thing, 0);
            for (Edge edge : graph.edgesOf(thing))
                if (steps.putIfAbsent(edge.other(thing), counted + 1) == null) frontier.add(edge.other(thing));
        }
        if (frontier.isEmpty() && !steps.containsKey(from)) return null;
        int beyond = counted + 1;
        return new AStarShortestPath<>(weighted, (thing, goal) -> STEP * steps.getOrDefault(thing, beyond))
                .getPath(from, to);
    }

    /** The {@code most} things that are nearest to {@code name}, each with the surest way there (Dijkstra). */
    public List<Trail> around(String name, int most) {
        if (!knows(name)) return List.of();
        ClosestFirstIterator<String, Edge> nearest = new ClosestFirstIterator<>(weighted, Edge.thing(name));
        String start = nearest.next();
        List<Trail> found = new ArrayList<>();
        while (found.size() < most && nearest.hasNext()) {
            String thing = nearest.next();
            List<Edge> way = new ArrayList<>();
            for (String at = thing; !at.equals(start); at = way.getFirst().other(at))
                way.addFirst(nearest.getSpanningTreeEdge(at));
            found.add(trail(thing, way));
        }
        return found;
    }

    /** The declared laws, and then those that the graph shows beside them. */
    public List<RelationLaw> laws() {
        if (laws == null) laws = LearnedLaws.beside(declared, graph.edgeSet());
        return laws;
    }

    /** Holds {@code claim} against the graph, by other names of its things and by the laws of its relation. */
    Audit audit(Claim claim) {
        EdgeAudit audit = new EdgeAudit(graph, laws());
        Edge.of(claim).stream().filter(edge -> !edge.relation().isEmpty()).forEach(audit::examine);
        return audit.result();
    }

    static Trail trail(String said, List<Edge> edges) {
        return new Trail(said, edges.stream().map(Edge::claim).distinct().toList());
    }
}
