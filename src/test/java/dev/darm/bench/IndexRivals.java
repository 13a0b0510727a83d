package dev.darm.bench;

import dev.darm.memory.index.Direction;
import dev.darm.memory.index.ExactScan;
import dev.darm.memory.index.IndexKind;
import dev.darm.memory.index.Neighbours;
import dev.darm.memory.index.VectorScan;
import io.github.jbellis.jvector.graph.GraphIndexBuilder;
import io.github.jbellis.jvector.graph.GraphSearcher;
import io.github.jbellis.jvector.graph.ListRandomAccessVectorValues;
import io.github.jbellis.jvector.graph.similarity.DefaultSearchScoreProvider;
import io.github.jbellis.jvector.vector.VectorSimilarityFunction;
import io.github.jbellis.jvector.vector.VectorizationProvider;
import io.github.jbellis.jvector.vector.types.VectorFloat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.lucene.codecs.hnsw.FlatVectorScorerUtil;
import org.apache.lucene.codecs.hnsw.FlatVectorsScorer;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.VectorUtil;
import org.apache.lucene.util.hnsw.HnswGraphBuilder;
import org.apache.lucene.util.hnsw.HnswGraphSearcher;

/** The indexes that {@link IndexBench} compares. Keys are given in the order 0, 1, 2 …, and vectors have length 1. */
public final class IndexRivals {

    /** What a search for a hit keeps in hand in a graph: more finds more hits, and takes longer. */
    private static final int HIT_BEAM = Integer.parseInt(System.getenv().getOrDefault("BEAM", "100"));

    private static final int BEAM = 40;
    private static final int NEIGHBOURS = 16;
    private static final int BUILD_BEAM = 60;

    public interface Rival {
        void add(int key, float[] vector) throws IOException;

        void remove(int key);

        List<Integer> top(float[] query, int k) throws IOException;

        /** A key that is near enough, or else the nearest or −1. */
        default int hit(float[] query, double threshold) throws IOException {
            return top(query, 1).stream().findFirst().orElse(-1);
        }
    }

    private IndexRivals() {}

    /** @param sample vectors for those that learn before they take any */
    public static Rival make(String name, List<float[]> sample) throws IOException {
        int dimensions = sample.getFirst().length;
        return switch (name) {
            case "jvector" -> new JVector(dimensions);
            case "lucene" -> new Lucene(dimensions);
            case "euclidean-lsh" -> new Buckets(new Grids(dimensions));
            case "learned" -> new Buckets(new Cells(sample));
            default ->
                new Own(IndexKind.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'))
                        .make(dimensions));
        };
    }

    private record Own(VectorScan<Integer> index) implements Rival {

        @Override
        public void add(int key, float[] vector) {
            index.put(key, Direction.of(vector));
        }

        @Override
        public void remove(int key) {
            index.remove(key);
        }

        @Override
        public List<Integer> top(float[] query, int k) {
            return index.top(query, k, -1, any -> true).stream()
                    .map(ExactScan.Match::key)
                    .toList();
        }

        @Override
        public int hit(float[] query, double threshold) {
            return index.hit(query, threshold).map(ExactScan.Match::key).orElse(-1);
        }
    }

    /** As its makers use it: floats, and its own products. What is taken out is only marked, which costs it least. */
    private static final class JVector implements Rival {
        private final List<VectorFloat<?>> vectors = new ArrayList<>();
        private final ListRandomAccessVectorValues values;
        private final GraphIndexBuilder builder;
        private final GraphSearcher searcher;
        private final BitSet gone = new BitSet();

        JVector(int dimensions) {
            values = new ListRandomAccessVectorValues(vectors, dimensions);
            builder = new GraphIndexBuilder(
                    values, VectorSimilarityFunction.DOT_PRODUCT, NEIGHBOURS, BUILD_BEAM, 1.2f, 1.2f, true);
            searcher = new GraphSearcher(builder.getGraph());
        }

        private static VectorFloat<?> own(float[] vector) {
            return VectorizationProvider.getInstance().getVectorTypeSupport().createFloatVector(vector);
        }

        @Override
        public void add(int key, float[] vector) {
            vectors.add(own(vector.clone()));
            builder.addGraphNode(key, vectors.getLast());
        }

        @Override
        public void remove(int key) {
            gone.set(key);
        }

        @Override
        public List<Integer> top(float[] query, int k) {
            searcher.setView(builder.getGraph().getView());
            var scores = DefaultSearchScoreProvider.exact(own(query), VectorSimilarityFunction.DOT_PRODUCT, values);
            return Arrays.stream(searcher.search(scores, k == 1 ? HIT_BEAM : BEAM, node -> !gone.get(node))
                            .getNodes())
                    .limit(k)
                    .map(one -> one.node)
                    .toList();
        }
    }

    /** Lucene's graph in heap, without its segments. */
    private static final class Lucene implements Rival, Bits {
        private static final org.apache.lucene.index.VectorSimilarityFunction PRODUCT =
                org.apache.lucene.index.VectorSimilarityFunction.DOT_PRODUCT;

        private final FlatVectorsScorer scorer = FlatVectorScorerUtil.getLucene99FlatVectorsScorer();
        private final List<float[]> vectors = new ArrayList<>();
        private final FloatVectorValues values;
        private final HnswGraphBuilder builder;
        private final BitSet gone = new BitSet();

        Lucene(int dimensions) throws IOException {
            values = FloatVectorValues.fromFloats(vectors, dimensions);
            builder = HnswGraphBuilder.create(
                    scorer.getRandomVectorScorerSupplier(PRODUCT, values), NEIGHBOURS, BUILD_BEAM, 1);
        }

        @Override
        public void add(int key, float[] vector) throws IOException {
            vectors.add(vector.clone());
            builder.addGraphNode(key);
        }

        @Override
        public void remove(int key) {
            gone.set(key);
        }

        @Override
        public List<Integer> top(float[] query, int k) throws IOException {
            ScoreDoc[] found = HnswGraphSearcher.search(
                            scorer.getRandomVectorScorer(PRODUCT, values, query),
                            k == 1 ? HIT_BEAM : BEAM,
                            builder.getGraph(),
                            this,
                            Integer.MAX_VALUE)
                    .topDocs()
                    .scoreDocs;
            return Arrays.stream(found).limit(k).map(one -> one.doc).toList();
        }

        @Override
        public boolean get(int key) {
            return !gone.get(key);
        }

        @Override
        public int length() {
            return vectors.size();
        }
    }

    private interface Places {
        /** The buckets that a vector is put into, or that a query looks into. */
        List<Integer> of(float[] vector, boolean query);
    }

    private static final class Buckets implements Rival {
        private final Places places;
        private final List<float[]> vectors = new ArrayList<>();
        private final Map<Integer, List<Integer>> buckets = new HashMap<>();
        private final BitSet gone = new BitSet();

        Buckets(Places places) {
            this.places = places;
        }

        @Override
        public void add(int key, float[] vector) {
            vectors.add(vector.clone());
            for (int place : places.of(vector, false))
                buckets.computeIfAbsent(place, none -> new ArrayList<>()).add(key);
        }

        @Override
        public void remove(int key) {
            gone.set(key);
        }

        @Override
        public List<Integer> top(float[] query, int k) {
            BitSet keys = new BitSet();
            for (int place : places.of(query, true))
                buckets.getOrDefault(place, List.of()).forEach(keys::set);
            keys.andNot(gone);
            return best(keys.stream(), query, vectors, k);
        }
    }

    /** The {@code k} of {@code keys} whose vectors are nearest to {@code query}. */
    static List<Integer> best(IntStream keys, float[] query, List<float[]> vectors, int k) {
        PriorityQueue<Map.Entry<Integer, Float>> best = new PriorityQueue<>(Map.Entry.comparingByValue());
        keys.forEach(key -> {
            float product = VectorUtil.dotProduct(query, vectors.get(key));
            if (best.size() < k || product > best.element().getValue()) best.add(Map.entry(key, product));
            if (best.size() > k) best.remove();
        });
        return best.stream()
                .sorted(Map.Entry.<Integer, Float>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The paper's reference design, read as it stands: three tables, each a grid over three random projections (Datar et al. 2004). */
    private static final class Grids implements Places {
        private static final double WIDTH = 2;
        private final float[][] projections = new float[9][];
        private final double[] offsets = new double[9];

        Grids(int dimensions) {
            SplittableRandom random = new SplittableRandom(1);
            for (int at = 0; at < projections.length; at++) {
                projections[at] = new float[dimensions];
                for (int d = 0; d < dimensions; d++) projections[at][d] = (float) random.nextGaussian();
                offsets[at] = random.nextDouble();
            }
        }

        @Override
        public List<Integer> of(float[] vector, boolean query) {
            return IntStream.range(0, 3)
                    .mapToObj(table -> IntStream.range(3 * table, 3 * table + 3)
                            .map(at -> (int) Math.floor(
                                            VectorUtil.dotProduct(vector, projections[at]) / WIDTH + offsets[at])
                                    & 0xFF)
                            .reduce(table, (bucket, cell) -> bucket << 8 | cell))
                    .toList();
        }
    }

    /** A learned index: a model that was fitted to the data says where a vector lies. Here it is k-means, and a query tries the likeliest twelfth of its cells. */
    private static final class Cells implements Places {
        private final List<float[]> centroids = new ArrayList<>();

        Cells(List<float[]> sample) {
            centroids.addAll(sample.subList(0, (int) Math.sqrt(sample.size())));
            List<float[]> taught = sample.subList(0, Math.min(sample.size(), 40 * centroids.size()));
            for (int round = 0; round < 5; round++) {
                float[][] sums = new float[centroids.size()][sample.getFirst().length];
                for (float[] vector : taught)
                    VectorUtil.add(sums[of(vector, false).getFirst()], vector);
                for (int at = 0; at < sums.length; at++)
                    centroids.set(at, Neighbours.mix(1, sums[at], 1e-3, centroids.get(at)));
            }
        }

        @Override
        public List<Integer> of(float[] vector, boolean query) {
            return best(
                    IntStream.range(0, centroids.size()),
                    vector,
                    centroids,
                    query ? Math.ceilDiv(centroids.size(), 12) : 1);
        }
    }
}
