package dev.darm.neural;

import dev.darm.codec.SplitMix64;
import java.util.SortedMap;
import java.util.TreeMap;

/** Inputs, targets and agents for tests and benches. */
public final class Samples {

    private Samples() {}

    static float[] normal(int length, long seed, double sigma) {
        float[] values = new float[length];
        GaussianMutation.apply(values, seed, sigma);
        return values;
    }

    /** Vectors of unit length in which about one element of {@code oneIn} is not zero. */
    static float[][] units(int count, int length, int oneIn) {
        float[][] units = new float[count][];
        for (int n = 0; n < count; n++) {
            long seed = SplitMix64.at(length, n + 1);
            float[] unit = normal(length, seed, 1);
            double squares = 0;
            for (int i = 0; i < length; i++) {
                if (SplitMix64.at(seed, i + 1) % oneIn != 0) unit[i] = 0;
                squares += unit[i] * unit[i];
            }
            for (int i = 0; i < length; i++) unit[i] /= (float) Math.sqrt(squares);
            units[n] = unit;
        }
        return units;
    }

    /** Coefficients as nine generations at σ = 0.01 leave them. */
    static float[][] agents(LowRankMutation law, int count) {
        float[][] agents = new float[count][law.size()];
        for (int agent = 0; agent < count; agent++) law.apply(agents[agent], agent, 0.03);
        return agents;
    }

    /** An adapter for every projection, whose B is drawn with this deviation. */
    public static Lora adapter(Llama.Shape shape, int rank, long seed, double deviation) {
        Lora untrained = Lora.untrained(shape.projections(), rank, seed);
        SortedMap<String, Lora.Factors> factors = new TreeMap<>();
        untrained.factors().forEach((name, pair) -> {
            int rows = pair.b().rows();
            factors.put(
                    name,
                    new Lora.Factors(
                            pair.a(),
                            new WeightMatrix(
                                    rows, rank, normal(rows * rank, seed * 1000 + factors.size(), deviation))));
        });
        return new Lora(untrained.alpha(), factors);
    }
}
