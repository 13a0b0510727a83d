package dev.darm.neural;

/** Adam with decoupled weight decay (Loshchilov and Hutter 2019), at a constant learning rate. */
final class AdamW {

    private static final double BETA_1 = 0.9;
    private static final double BETA_2 = 0.999;
    private static final double EPSILON = 1e-8;
    private static final double DECAY = 0.01;

    private final double learningRate;
    private final double[] means;
    private final double[] squares;
    private long steps;

    AdamW(int parameters, double learningRate) {
        if (!(learningRate > 0 && learningRate <= 1))
            throw new IllegalArgumentException(
                    "learning rate: expected more than 0 and at most 1, found " + learningRate);
        this.learningRate = learningRate;
        means = new double[parameters];
        squares = new double[parameters];
    }

    /** Moves the first weights, as many as it was made for, one step against the gradient, in place. */
    void step(float[] weights, float[] gradient) {
        steps++;
        // both averages start from zero, and are too small by these factors
        double rate = learningRate / (1 - StrictMath.pow(BETA_1, steps));
        double correction = 1 / (1 - StrictMath.pow(BETA_2, steps));
        double kept = 1 - learningRate * DECAY;
        for (int i = 0; i < means.length; i++) {
            means[i] = BETA_1 * means[i] + (1 - BETA_1) * gradient[i];
            squares[i] = BETA_2 * squares[i] + (1 - BETA_2) * gradient[i] * gradient[i];
            weights[i] = (float) (kept * weights[i] - rate * means[i] / (Math.sqrt(squares[i] * correction) + EPSILON));
        }
    }
}
