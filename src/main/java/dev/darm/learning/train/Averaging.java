package dev.darm.learning.train;

import dev.darm.neural.Lora;
import dev.darm.neural.WeightMatrix;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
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
        double[] start = flat(parent);
        List<double[]> updates = all.stream()
                .map(one -> difference(flat(fitting(parent, one.adapter)), start))
                .toList();
        List<Double> lengths = updates.stream().map(Averaging::length).toList();
        updates.forEach(this::shorten);
        double[] average =
                combined(updates, all.stream().mapToInt(Trained::examples).toArray(), liars);
        shorten(average);
        List<Double> distances =
                updates.stream().map(one -> length(difference(one, average))).toList();
        return new Average(Lora.nearest(moved(parent, average), parent.rank()), lengths, distances);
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

    private void shorten(double[] update) {
        double factor = Math.min(1, clip / length(update));
        for (int i = 0; i < update.length; i++) update[i] *= factor;
    }

    double[] combined(List<double[]> updates, int[] examples, int liars) {
        int count = updates.size();
        int dropped =
                switch (rule) {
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

    private static SortedMap<String, WeightMatrix> moved(Lora parent, double[] update) {
        SortedMap<String, WeightMatrix> moved = new TreeMap<>();
        int at = 0;
        for (Map.Entry<String, WeightMatrix> product : parent.products().entrySet()) {
            float[] values = product.getValue().values();
            for (int i = 0; i < values.length; i++) values[i] = (float) (values[i] + update[at++]);
            moved.put(
                    product.getKey(),
                    new WeightMatrix(
                            product.getValue().rows(), product.getValue().columns(), values));
        }
        return moved;
    }
}
