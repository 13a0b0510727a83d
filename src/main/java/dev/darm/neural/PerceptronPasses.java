package dev.darm.neural;

import java.util.Arrays;
import java.util.List;

/**
 * The passes of agents whose network is the {@link Mlp}, under the low-rank law. They give the bits that its layers give, but prepare no way back, and work in a few rows that stay in the
 * processor's cache: the layers take 20 kB of fresh memory for three agents.
 */
final class PerceptronPasses implements LowRankMutation.Passes {

    private static final int RANK = LowRankMutation.RANK;

    private final LowRankMutation law;
    private final float[] base;
    private final Dense[] layers;
    private final LowRankMutation.Directions[] directions;

    /** The first layer's sums with the shared weights, the same for all agents, and behind them the input in the shared directions. */
    private final float[] first;

    /** The same of one agent at any layer. */
    private final float[] sums;

    private final float[] mixed = new float[RANK];
    private final float[] factors;
    private final int[] starts;
    private float[] coefficients = {};

    PerceptronPasses(
            LowRankMutation law, float[] base, List<Dense> layers, List<LowRankMutation.Directions> directions) {
        this.law = law;
        this.base = base;
        this.layers = layers.toArray(Dense[]::new);
        this.directions = directions.toArray(LowRankMutation.Directions[]::new);
        int widest = layers.stream()
                .mapToInt(
                        layer -> Math.max(layer.matrix().rows(), layer.matrix().columns()))
                .max()
                .orElseThrow();
        this.first = new float[layers.getFirst().matrix().columns() + RANK];
        this.sums = new float[widest + RANK];
        this.factors = new float[widest];
        this.starts = new int[widest];
    }

    @Override
    public float[][] forward(short[] places, float[] numbers, float[][] agents) {
        law.requireSizes(agents);
        int size = law.size();
        if (coefficients.length < agents.length * size) coefficients = new float[agents.length * size];
        // all at once, so that the waits for their memory overlap
        for (int agent = 0; agent < agents.length; agent++)
            System.arraycopy(agents[agent], 0, coefficients, agent * size, size);
        for (int i = 0; i < places.length; i++)
            starts[i] = directions[0].joined().start(places[i]);
        System.arraycopy(numbers, 0, factors, 0, places.length);
        addShared(0, places.length, first);
        float[][] outputs = new float[agents.length][];
        for (int agent = 0; agent < agents.length; agent++) {
            System.arraycopy(first, 0, sums, 0, first.length);
            for (int layer = 0; layer < layers.length; layer++) {
                if (layer > 0) addShared(layer, rectifiedTerms(directions[layer].joined()), sums);
                addOwn(layer, agent * size + layer * RANK * RANK);
            }
            outputs[agent] =
                    Arrays.copyOf(sums, layers[layers.length - 1].matrix().columns());
        }
        return outputs;
    }

    /** Lists the sums above zero, each with the start of its row in {@code next}, and counts them. */
    private int rectifiedTerms(Matrix next) {
        int terms = 0;
        for (int i = 0, start = next.at(), stride = next.stride(); i < next.rows(); i++, start += stride) {
            float sum = sums[i];
            factors[terms] = sum;
            starts[terms] = start;
            int bits = Float.floatToRawIntBits(sum);
            // 1 for a positive number; a branch here could not be predicted
            terms += (-bits & ~bits) >>> 31;
        }
        return terms;
    }

    private void addShared(int layer, int terms, float[] into) {
        int outputs = layers[layer].matrix().columns();
        Tensor bias = layers[layer].bias();
        Arrays.fill(into, bias == null ? 0 : outputs, outputs + RANK, 0);
        if (bias != null) System.arraycopy(base, bias.at(), into, 0, outputs);
        Kernel.CHOSEN.accumulate(
                factors, starts, terms, directions[layer].joined().values(), into, 0, outputs + RANK);
    }

    /** @param own where the agent's coefficients of that layer begin */
    private void addOwn(int layer, int own) {
        int outputs = layers[layer].matrix().columns();
        Arrays.fill(mixed, 0);
        System.arraycopy(sums, outputs, factors, 0, RANK);
        for (int i = 0; i < RANK; i++) starts[i] = own + i * RANK;
        Kernel.CHOSEN.accumulate(factors, starts, RANK, coefficients, mixed, 0, RANK);
        Matrix out = directions[layer].out();
        for (int i = 0; i < RANK; i++) starts[i] = out.start(i);
        Kernel.CHOSEN.accumulate(mixed, starts, RANK, out.values(), sums, 0, outputs);
    }
}
