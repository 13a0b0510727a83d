package dev.darm.memory.index;

import io.github.jbellis.jvector.graph.GraphIndexBuilder;
import io.github.jbellis.jvector.graph.GraphSearcher;
import io.github.jbellis.jvector.graph.SearchResult;
import io.github.jbellis.jvector.graph.similarity.BuildScoreProvider;
import io.github.jbellis.jvector.graph.similarity.DefaultSearchScoreProvider;
import io.github.jbellis.jvector.graph.similarity.ScoreFunction;
import io.github.jbellis.jvector.graph.similarity.SearchScoreProvider;
import io.github.jbellis.jvector.vector.types.VectorFloat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A hierarchical navigable small world (Malkov and Yashunin 2018), built and searched by JVector on the bytes of {@link Rows}, in the caller's thread. A vector that
 * is taken out stays as a stepping stone until the next epoch.
 */
final class SmallWorldGraph implements Finder {

    /** These figures are chosen. */
    private static final int NEIGHBOURS = 16;

    private static final int BUILD_BEAM = 60;
    private static final int SEARCH_BEAM = 40;
    private static final float OVERFLOW = 1.2f;
    private static final float DIVERSITY = 1.2f;

    private static final int GONE = -1;

    private static final class Node {
        final byte[] direction;
        final double inverseLength;
        int row;

        Node(Rows rows, int row) {
            this.direction = rows.direction(row);
            this.inverseLength = rows.inverseLength(row);
            this.row = row;
        }
    }

    private final Rows rows;
    private final List<Node> nodes = new ArrayList<>();
    private final GraphIndexBuilder builder;
    private final GraphSearcher searcher;
    private int[] nodeOf = {};
    private int gone;

    SmallWorldGraph(Rows rows) {
        this.rows = rows;
        builder =
                new GraphIndexBuilder(new Scores(), rows.dimensions, NEIGHBOURS, BUILD_BEAM, OVERFLOW, DIVERSITY, true);
        searcher = new GraphSearcher(builder.getGraph());
    }

    @Override
    public void add(int row) {
        if (nodeOf.length <= row) nodeOf = Arrays.copyOf(nodeOf, 2 * row + 2);
        nodeOf[row] = nodes.size();
        Node node = new Node(rows, row);
        nodes.add(node);
        builder.addGraphNode(nodeOf[row], likeness(node.direction, node.inverseLength));
    }

    @Override
    public void remove(int row) {
        nodes.get(nodeOf[row]).row = GONE;
        gone++;
    }

    @Override
    public boolean isWorn(int fitted, int changes) {
        return 2 * gone > nodes.size();
    }

    @Override
    public void find(byte[] asked, int k, IntPredicate admitted, IntPredicate enough) {
        // a view shows the graph of its time
        searcher.setView(builder.getGraph().getView());
        SearchResult found = searcher.search(
                likeness(asked, Direction.inverseLength(asked)),
                Math.max(k, SEARCH_BEAM),
                node -> nodes.get(node).row != GONE && admitted.test(nodes.get(node).row));
        for (SearchResult.NodeScore one : found.getNodes()) if (enough.test(nodes.get(one.node).row)) return;
    }

    /** JVector wants scores of 0 to 1. */
    private SearchScoreProvider likeness(byte[] direction, double inverseLength) {
        ScoreFunction.ExactScoreFunction score = number -> {
            Node other = nodes.get(number);
            return (float) (1 + Direction.cosine(direction, inverseLength, other.direction, other.inverseLength)) / 2;
        };
        return new DefaultSearchScoreProvider(score);
    }

    private final class Scores implements BuildScoreProvider {

        @Override
        public boolean isExact() {
            return true;
        }

        @Override
        public VectorFloat<?> approximateCentroid() {
            return vts.createFloatVector(rows.mean());
        }

        @Override
        public SearchScoreProvider searchProviderFor(VectorFloat<?> vector) {
            throw new UnsupportedOperationException("nodes are added with their scores, not as floats");
        }

        @Override
        public SearchScoreProvider searchProviderFor(int node) {
            return likeness(nodes.get(node).direction, nodes.get(node).inverseLength);
        }

        @Override
        public SearchScoreProvider diversityProviderFor(int node) {
            return searchProviderFor(node);
        }
    }
}
