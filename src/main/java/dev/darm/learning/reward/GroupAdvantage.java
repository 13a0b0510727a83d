package dev.darm.learning.reward;

import java.util.stream.DoubleStream;

/** Group-relative policy optimisation (Shao and others 2024) for a choice among a few: each is measured against the others, and no critic is needed. */
final class GroupAdvantage {

    /** The most by which a probability changes in a step, as a share of it. */
    static final double CLIP = 0.2;

    private static final double RATE = 0.1;
    /** The pull towards the reference. */
    private static final double KL = 0.04;
    /** Added to the deviation, so that rewards that hardly differ give hardly an advantage. */
    private static final double NOISE = 0.05;

    private GroupAdvantage() {}

    /** Each reward less their mean, over their standard deviation. They sum to 0. */
    static double[] of(double[] rewards) {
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
     * The probability of the first of two actions after one step.
     *
     * @param reference the probability that it is drawn back to
     * @param least that either keeps, above 0 and at most a half
     */
    static double step(double probability, double firstValue, double secondValue, double reference, double least) {
        double[] advantages = of(new double[] {firstValue, secondValue});
        double odds = logOdds(probability)
                + RATE * (advantages[0] - advantages[1] - KL * (logOdds(probability) - logOdds(reference)));
        double most = CLIP * Math.min(probability, 1 - probability);
        return Math.clamp(
                Math.clamp(1 / (1 + StrictMath.exp(-odds)), probability - most, probability + most), least, 1 - least);
    }

    private static double logOdds(double probability) {
        return StrictMath.log(probability / (1 - probability));
    }
}
