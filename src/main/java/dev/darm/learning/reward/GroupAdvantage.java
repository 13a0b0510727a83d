package dev.darm.learning.reward;

import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Group-relative policy optimisation (Shao and others 2024) for a choice among a few: each is measured against the others, and no critic is needed. */
public final class GroupAdvantage {

    /** The most by which a probability changes in a step, as a share of it. */
    static final double CLIP = 0.2;

    private static final double RATE = 0.1;
    /** The pull towards the reference. */
    private static final double KL = 0.04;
    /** Added to the deviation, so that rewards that hardly differ give hardly an advantage. */
    private static final double NOISE = 0.05;

    private GroupAdvantage() {}

    /** Each reward less their mean, over their standard deviation. They sum to 0. */
    public static double[] of(double[] rewards) {
        double mean = DoubleStream.of(rewards).average().orElse(0);
        double deviation = Math.sqrt(DoubleStream.of(rewards)
                .map(one -> (one - mean) * (one - mean))
                .average()
                .orElse(0));
        return DoubleStream.of(rewards)
                .map(one -> (one - mean) / (deviation + NOISE))
                .toArray();
    }

    /**
     * The probabilities of two or more actions after one step.
     *
     * @param reference the probabilities that they are drawn back to
     * @param least that each keeps, and has before; above 0, and at most 1 in all
     */
    static double[] step(double[] probabilities, double[] advantages, double[] reference, double least) {
        int count = probabilities.length;
        double[] weights = IntStream.range(0, count)
                .mapToDouble(i -> probabilities[i]
                        * StrictMath.exp(RATE * (advantages[i] - KL * StrictMath.log(probabilities[i] / reference[i]))))
                .toArray();
        double all = DoubleStream.of(weights).sum();
        double[] above = DoubleStream.of(weights)
                .map(one -> Math.max(0, one / all - least))
                .toArray();
        double spare = DoubleStream.of(above).sum();
        if (spare == 0) return probabilities;
        double[] change = IntStream.range(0, count)
                .mapToDouble(i -> least + above[i] / spare * (1 - count * least) - probabilities[i])
                .toArray();
        double taken = IntStream.range(0, count)
                .mapToDouble(i -> CLIP * probabilities[i] / Math.abs(change[i]))
                .reduce(1, Math::min);
        return IntStream.range(0, count)
                .mapToDouble(i -> probabilities[i] + taken * change[i])
                .toArray();
    }
}
