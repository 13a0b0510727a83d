package dev.darm.learning.train;

import dev.darm.neural.Lora;
import dev.darm.neural.WeightMatrix;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Federated averaging of adapters (McMahan and others 2017; DARM-ANN 3.0 §7.3). It averages their products B · A, for the product of two averages is not the
 * average of the products, and then takes the nearest adapter of the rank.
 *
 * <p>The bound: each update, and their average, is shortened to the length {@code clip}; cutting to the rank moves the result by at most as much again, as
 * the parent has that rank. So a round moves the products by at most 2 · {@code clip}, whoever lies. By median or trimmed mean with at most f liars among
 * 2f + 1 or more, each number of the average also lies between those of two honest updates.
 *
 * @param clip the greatest length of an update, as the root of the sum of the squares of all its numbers; above 0
 */
public record Averaging(Rule rule, double clip) {

    /** The ways to make one number of several. */
    public enum Rule {
        /** Weighted by the examples of each trainer. One liar can move it anywhere within the clip. */
        MEAN,
        MEDIAN,
        /** The mean without the f least and the f greatest. */
        TRIMMED_MEAN
    }

    /** @param examples that it was trained on, 1 or more */
    public record Trained(Lora adapter, int examples) {

        public Trained {
            if (examples < 1)
                throw new IllegalArgumentException("expected an update from 1 example or more, found " + examples);
        }
    }

    /**
     * The result of a round.
     *
     * @param lengths of each update before it was shortened
     * @param distances of each shortened update from the average: how far the trainers diverge
     */
    public record Average(Lora adapter, List<Double> lengths, List<Double> distances) {}

    public Averaging {
        if (!(clip > 0 && Double.isFinite(clip)))
            throw new IllegalArgumentException("clip: expected a number above 0, found " + clip);
    }

    /**
     * The same bits in whatever order the trainers stand.
     *
     * @param parent from which all began
     * @param liars f; fewer than half of {@code all}
     * @throws IllegalArgumentException if an adapter does not fit, see {@link #update}
     */
    public Average of(Lora parent, List<Trained> all, int liars) {
        if (all.size() <= 2 * liars)
            throw new IllegalArgumentException("expected more than " + 2 * liars + " updates, found " + all.size());
        all.forEach(one -> fitting(parent, one.adapter));
        // matrix by matrix, and three times over: all updates at once would not fit in a small head's heap
        Set<String> names = parent.factors().keySet();
        double[] lengths = new double[all.size()];
        double[] whole = new double[all.size()];
        Arrays.fill(whole, 1);
        for (String name : names) addSquares(updates(parent, all, name, whole), lengths);
        double[] factors = Arrays.stream(lengths)
                .map(squares -> shortening(Math.sqrt(squares)))
                .toArray();
        int[] examples = all.stream().mapToInt(Trained::examples).toArray();
        SortedMap<String, double[]> average = new TreeMap<>();
        double[] squares = {0};
        for (String name : names) {
            double[] part = combined(updates(parent, all, name, factors), examples, liars);
            addSquares(List.of(part), squares);
            average.put(name, part);
        }
        double factor = shortening(Math.sqrt(squares[0]));
        double[] distances = new double[all.size()];
        SortedMap<String, WeightMatrix> moved = new TreeMap<>();
        average.forEach((name, part) -> {
            Arrays.setAll(part, i -> part[i] * factor);
            addSquares(
                    updates(parent, all, name, factors).stream()
                            .map(one -> difference(one, part))
                            .toList(),
                    distances);
            moved.put(name, moved(parent.product(name), part));
        });
        return new Average(Lora.nearest(moved, parent.rank()), roots(lengths), roots(distances));
    }

    /** Of one matrix, each times its factor. */
    private static List<double[]> updates(Lora parent, List<Trained> all, String name, double[] factors) {
        float[] start = parent.product(name).values();
        return IntStream.range(0, all.size())
                .mapToObj(k -> {
                    float[] trained = all.get(k).adapter.product(name).values();
                    double[] update = new double[start.length];
                    Arrays.setAll(update, i -> ((double) trained[i] - start[i]) * factors[k]);
                    return update;
                })
                .toList();
    }

    private static void addSquares(List<double[]> parts, double[] sums) {
        for (int k = 0; k < sums.length; k++) for (double value : parts.get(k)) sums[k] += value * value;
    }

    private static List<Double> roots(double[] squares) {
        return Arrays.stream(squares).map(Math::sqrt).boxed().toList();
    }

    /**
     * The products of {@code trained} less those of {@code parent}, one matrix after the other.
     *
     * @throws IllegalArgumentException if it has another rank or other matrices, or a product is not finite
     */
    public static double[] update(Lora parent, Lora trained) {
        return difference(flat(fitting(parent, trained)), flat(parent));
    }

    private static Lora fitting(Lora parent, Lora trained) {
        if (trained.rank() != parent.rank())
            throw new IllegalArgumentException(
                    "expected an adapter of rank " + parent.rank() + ", found one of rank " + trained.rank());
        if (!trained.projections().equals(parent.projections()))
            throw new IllegalArgumentException(
                    "expected an adapter for the matrices of its parent, found one for others");
        return trained;
    }

    private static double[] flat(Lora adapter) {
        return adapter.products().values().stream()
                .map(WeightMatrix::values)
                .flatMapToDouble(values -> IntStream.range(0, values.length).mapToDouble(i -> values[i]))
                .toArray();
    }

    private static double[] difference(double[] one, double[] other) {
        double[] difference = new double[one.length];
        Arrays.setAll(difference, i -> one[i] - other[i]);
        return difference;
    }

    /** The root of the sum of squares. */
    public static double length(double[] update) {
        double squares = 0;
        for (double value : update) squares += value * value;
        return Math.sqrt(squares);
    }

    private double shortening(double length) {
        return Math.min(1, clip / length);
    }

    double[] combined(List<double[]> updates, int[] examples, int liars) {
        int count = updates.size();
        int dropped = switch (rule) {
            case MEAN -> 0;
            case MEDIAN -> (count - 1) / 2;
            case TRIMMED_MEAN -> liars;
        };
        double weight =
                rule == Rule.MEAN ? IntStream.of(examples).asLongStream().sum() : count - 2 * dropped;
        double[] combined = new double[updates.getFirst().length];
        double[] terms = new double[count];
        for (int i = 0; i < combined.length; i++) {
            for (int k = 0; k < count; k++) terms[k] = updates.get(k)[i] * (rule == Rule.MEAN ? examples[k] : 1);
            // also for the mean, whose rounding would depend on the order
            Arrays.sort(terms);
            for (int k = dropped; k < count - dropped; k++) combined[i] += terms[k];
            combined[i] /= weight;
        }
        return combined;
    }

    private static WeightMatrix moved(WeightMatrix product, double[] update) {
        float[] values = product.values();
        for (int i = 0; i < values.length; i++) values[i] = (float) (values[i] + update[i]);
        return new WeightMatrix(product.rows(), product.columns(), values);
    }
}
