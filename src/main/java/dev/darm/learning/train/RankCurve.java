package dev.darm.learning.train;

import dev.darm.neural.Llama;
import dev.darm.neural.Lora;
import dev.darm.neural.WeightMatrix;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The error on held-out texts against the rank (DARM-ANN 3.0 §17.4).
 *
 * @param losses in nats a token, by rank; rank 0 is the base alone
 */
public record RankCurve(SortedMap<Integer, Double> losses) {

    /** The rank of the adapter that a curve is best measured with. */
    public static final int WIDEST = 16;

    /** The share of the best gain that is enough. */
    private static final double ENOUGH = 0.9;

    /** Of one trained adapter, cut to the ranks 1, 2, 4 and so on: that costs one training, and not one a rank. */
    public static RankCurve of(Llama base, Lora trained, List<String> heldOut) {
        SortedMap<Integer, Double> losses = new TreeMap<>(Map.of(0, base.loss(heldOut)));
        SortedMap<String, WeightMatrix> products = trained.products();
        for (int rank = 1; rank <= trained.rank(); rank *= 2)
            losses.put(rank, base.with(Lora.nearest(products, rank)).loss(heldOut));
        return new RankCurve(losses);
    }

    /** The least rank with nine tenths of the best gain; 1 where none gains. */
    public int knee() {
        double alone = losses.firstEntry().getValue();
        double gain = alone - Collections.min(losses.values());
        return losses.tailMap(1).entrySet().stream()
                .filter(point -> alone - point.getValue() >= ENOUGH * gain)
                .findFirst()
                .map(Map.Entry::getKey)
                .orElse(1);
    }

    @Override
    public String toString() {
        return losses.entrySet().stream()
                .map(point -> String.format(Locale.ROOT, "%d: %.3f", point.getKey(), point.getValue()))
                .collect(Collectors.joining(", "));
    }
}
