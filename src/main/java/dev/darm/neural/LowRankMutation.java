package dev.darm.neural;

import dev.darm.codec.SplitMix64;
import java.util.Arrays;
import java.util.List;

/**
 * The law of mutation for large colonies: an agent's weight matrix is W + U·C·Vᵀ. The base W and the eight directions on either side, U and
 * V, are shared; only the 8 × 8 coefficients C are the agent's own. Generations add up in C, so the thousandth costs what the first does.
 * The form is that of LoRA-XS (arXiv 2405.17604), with random directions.
 *
 * <p>Each row of U and V has unit length, so N(0, σ²) on every coefficient is N(0, σ²) on every weight of the matrix, as with {@link
 * GaussianMutation}. But the weights change together, and no descendant leaves the {@link #size()} dimensions that the seed chose. Biases,
 * gains and positions stay those of the base.
 *
 * <p>Immutable. An instance holds two copies of the base, so agents should share one.
 */
public final class LowRankMutation {

    static final int RANK = 8;

    /**
     * U (inputs × rank) and Vᵀ (rank × outputs) of one dense layer.
     *
     * @param joined W with U to its right, so that one product gives both and the zeros of an input are looked for once
     */
    record Directions(Matrix in, Matrix out, Matrix joined) {}

    private final Layered network;
    private final float[] base;
    private final List<Directions> directions;

    /**
     * The law around {@code base}, with the directions that follow from {@code seed}.
     *
     * @throws IllegalArgumentException if the base is not {@link NeuralNetwork#parameters()} finite numbers
     */
    public LowRankMutation(NeuralNetwork network, float[] base, long seed) {
        Floats.requireFinite("base", base, network.parameters());
        this.network = Layered.of(network);
        this.base = base.clone();
        directions = this.network.layout().denseLayers().stream()
                .map(layer -> directions(layer, base, seed))
                .toList();
    }

    /** The number of an agent's coefficients: 192 for the perceptron, 384 for the transformer. With all of them zero, it is the base. */
    public int size() {
        return directions.size() * RANK * RANK;
    }

    /**
     * Mutates coefficients by one generation, in place, so that each weight of a matrix changes by N(0, σ²).
     *
     * @throws IllegalArgumentException if they are not {@link #size()}, or {@code sigma} is negative or not finite
     */
    public void apply(float[] coefficients, long seed, double sigma) {
        Floats.requireLength("coefficients", coefficients, size());
        GaussianMutation.apply(coefficients, seed, sigma);
    }

    /**
     * An agent's weights in full. With them {@link NeuralNetwork#forward} gives what {@link #forward} does, but for rounding.
     *
     * @throws IllegalArgumentException if the coefficients are not {@link #size()} finite numbers
     */
    public float[] weights(float[] coefficients) {
        Floats.requireFinite("coefficients", coefficients, size());
        float[] weights = base.clone();
        for (Dense layer : network.layout().denseLayers()) {
            Directions shared = directions.get(layer.index());
            layer.matrix().in(weights).addProduct(shared.in().times(own(layer, coefficients)), shared.out());
        }
        return weights;
    }

    /**
     * The outputs of several agents for one input, in new arrays. No bit of an agent's output depends on the others.
     *
     * @param input {@link NeuralNetwork#inputs()} finite numbers
     * @param coefficients {@link #size()} finite numbers for each agent
     * @throws IllegalArgumentException if a length is wrong
     */
    public float[][] forward(float[] input, float[][] coefficients) {
        Floats.requireLength("input", input, network.inputs());
        requireSizes(coefficients);
        float[][] outputs = new float[coefficients.length][];
        if (outputs.length == 0) return outputs;
        Matrix all = network.layers()
                .forward(Matrix.of(input, input.length), new Batch(coefficients))
                .value();
        for (int agent = 0; agent < outputs.length; agent++)
            outputs[agent] = Arrays.copyOfRange(all.values(), all.start(agent), all.start(agent + 1));
        return outputs;
    }

    void requireSizes(float[][] coefficients) {
        for (float[] own : coefficients) Floats.requireLength("coefficients", own, size());
    }

    /** Forward passes, one after the other: for one thread at a time. */
    public interface Passes {

        /**
         * Gives what {@link LowRankMutation#forward} does, to the last bit, for an input that is zero but at some places.
         *
         * @param places rising, and below {@link NeuralNetwork#inputs()}
         * @param numbers as many, finite and not zero
         * @throws IllegalArgumentException if the length of some coefficients is wrong
         */
        float[][] forward(short[] places, float[] numbers, float[][] coefficients);
    }

    /** New ones, for a caller that has many to make: those of {@link NeuralNetwork#mlp()} use the same 10 kB again and again. */
    public Passes passes() {
        if (network.equals(Mlp.NETWORK))
            return new PerceptronPasses(this, base, network.layout().denseLayers(), directions);
        return (places, numbers, coefficients) -> {
            float[] input = new float[network.inputs()];
            for (int i = 0; i < places.length; i++) input[places[i]] = numbers[i];
            return forward(input, coefficients);
        };
    }

    /** The weights of several agents. Up to the first dense layer they have one sample in common; from there on each has its own. */
    private final class Batch implements Layer.Weights {

        private final float[][] agents;

        Batch(float[][] agents) {
            this.agents = agents;
        }

        @Override
        public float[] flat() {
            return base;
        }

        @Override
        public Matrix through(Dense layer, Matrix input) {
            Directions shared = directions.get(layer.index());
            int outputs = layer.matrix().columns();
            Matrix both = Matrix.zeros(input.rows(), outputs + RANK);
            if (layer.bias() != null)
                for (int row = 0; row < both.rows(); row++)
                    System.arraycopy(base, layer.bias().at(), both.values(), both.start(row), outputs);
            both.addProduct(input, shared.joined());
            Matrix output = both.part(0, both.rows(), 0, outputs).repeated(layer.index() == 0 ? agents.length : 1);
            Matrix projected = both.part(0, both.rows(), outputs, RANK);
            int rows = output.rows() / agents.length;
            Matrix mixed = Matrix.zeros(output.rows(), RANK);
            for (int agent = 0; agent < agents.length; agent++) {
                Matrix sample = projected.band(layer.index() == 0 ? 0 : agent * rows, rows);
                mixed.band(agent * rows, rows).addProduct(sample, own(layer, agents[agent]));
            }
            output.addProduct(mixed, shared.out());
            return output;
        }
    }

    private static Matrix own(Dense layer, float[] coefficients) {
        return new Matrix(coefficients, layer.index() * RANK * RANK, RANK, RANK, RANK);
    }

    private static Directions directions(Dense layer, float[] base, long seed) {
        Matrix in = unitRows(layer.matrix().rows(), SplitMix64.at(seed, 2L * layer.index() + 1));
        Matrix out = unitRows(layer.matrix().columns(), SplitMix64.at(seed, 2L * layer.index() + 2));
        return new Directions(in, out.transposed(), layer.matrix().in(base).beside(in));
    }

    private static Matrix unitRows(int rows, long seed) {
        Ziggurat normal = new Ziggurat(seed, Ziggurat.DIRECTIONS);
        float[] values = new float[rows * RANK];
        for (int at = 0; at < values.length; at += RANK) {
            double squares = 0;
            for (int i = at; i < at + RANK; i++) squares += normal.at(i) * normal.at(i);
            for (int i = at; i < at + RANK; i++) values[i] = (float) (normal.at(i) / Math.sqrt(squares));
        }
        return Matrix.of(values, RANK);
    }
}
