package dev.darm.neural;

import dev.darm.learning.reward.GroupAdvantage;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The training of an adapter by reward alone (GRPO, Shao and others 2024), which the paper's OP-28 asks to compare with training on memory itself. The model
 * goes on with a piece of a claim several times; a verifier rewards the bytes that it has right; what did better than its group is made likelier. Each group is
 * used once, so no ratio needs clipping.
 */
public final class RewardTraining {

    private static final int GROUP = 8;
    private static final int WRITTEN = 4;
    private static final int MOST_READ = 48;

    private final Llama base;
    private final LlamaLayers layers;
    private final AdamW optimiser;
    private final float alpha;
    private final SplittableRandom random = new SplittableRandom(1);

    public RewardTraining(Llama base, Lora from, double learningRate) {
        this.base = base;
        layers = new LlamaLayers(base, from, false);
        optimiser = new AdamW(layers.trained(), learningRate);
        alpha = from.alpha();
    }

    /** @param claims of 20 bytes or more */
    public void step(List<String> claims) {
        float[] gradient = new float[layers.weights().length];
        for (String claim : claims) {
            int[] tokens = base.tokens(claim);
            int cut = cut(tokens);
            List<int[]> group = IntStream.range(0, GROUP)
                    .mapToObj(_ -> written(tokens, cut))
                    .toList();
            double[] advantages = GroupAdvantage.of(
                    group.stream().mapToDouble(one -> reward(one, tokens, cut)).toArray());
            for (int i = 0; i < GROUP; i++) reinforce(group.get(i), cut, (float) advantages[i], gradient);
        }
        optimiser.step(layers.weights(), gradient);
    }

    /** The mean reward of what the adapter writes now, from 0 to 1. */
    public double reward(List<String> claims) {
        return claims.stream()
                .map(base::tokens)
                .flatMapToDouble(tokens -> IntStream.generate(() -> cut(tokens))
                        .limit(4 * GROUP)
                        .mapToDouble(cut -> reward(written(tokens, cut), tokens, cut)))
                .average()
                .orElseThrow();
    }

    public Lora adapter() {
        return new Lora(alpha, layers.factors());
    }

    private int cut(int[] tokens) {
        return random.nextInt(1, Math.min(MOST_READ, tokens.length - WRITTEN));
    }

    /** The share of the written bytes before the first wrong one. */
    private static double reward(int[] written, int[] claim, int cut) {
        int wrong = Arrays.mismatch(written, cut, cut + WRITTEN, claim, cut, cut + WRITTEN);
        return wrong < 0 ? 1 : (double) wrong / WRITTEN;
    }

    private int[] written(int[] claim, int cut) {
        int[] tokens = Arrays.copyOf(claim, cut + WRITTEN);
        for (int at = cut; at < tokens.length; at++) {
            float[] shares = layers.scores(tokens, at)
                    .value()
                    .band(at - 1, 1)
                    .repeated(1)
                    .values();
            Softmax.apply(shares, 0, shares.length, 1);
            int token = 0;
            for (double lot = random.nextDouble() - shares[0];
                    lot > 0 && token + 1 < shares.length;
                    lot -= shares[token]) token++;
            tokens[at] = token;
        }
        return tokens;
    }

    private void reinforce(int[] tokens, int cut, float advantage, float[] gradient) {
        if (advantage == 0) return;
        int read = tokens.length - 1;
        Layer.Output scores = layers.scores(tokens, read);
        Matrix written = scores.value().band(cut - 1, WRITTEN).repeated(1);
        Matrix slope = Matrix.zeros(read, Llama.TOKENS);
        slope.band(cut - 1, WRITTEN)
                .add(
                        advantage,
                        Loss.crossEntropy(written, Arrays.copyOfRange(tokens, cut, tokens.length))
                                .slope());
        scores.backward().apply(slope, gradient);
    }
}
