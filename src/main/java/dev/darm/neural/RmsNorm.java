package dev.darm.neural;

import com.esotericsoftware.kryo.io.Output;

/** Root mean square normalisation (Zhang and Sennrich 2019): each row to a mean square of 1, then times a gain. */
record RmsNorm(Tensor gain) implements Layer {

    @Override
    public Output forward(Matrix input, Weights weights) {
        int width = input.columns();
        float[] flat = weights.flat();
        float[] values = input.values();
        float[] scales = new float[input.rows()];
        float[] output = new float[values.length];
        for (int row = 0; row < scales.length; row++) {
            int at = row * width;
            float squares = 0;
            for (int i = at; i < at + width; i++) squares += values[i] * values[i];
            scales[row] = (float) (1 / Math.sqrt(squares / width + LayerNorm.EPSILON));
            for (int i = 0; i < width; i++) output[at + i] = values[at + i] * scales[row] * flat[gain.at() + i];
        }
        return new Output(
                Matrix.of(output, width),
                (slope, gradient) -> backward(slope.values(), values, scales, flat, gradient));
    }

    private Matrix backward(float[] slope, float[] input, float[] scales, float[] weights, float[] gradient) {
        int width = gain.columns();
        float[] earlier = new float[slope.length];
        for (int row = 0; row < scales.length; row++) {
            int at = row * width;
            float scale = scales[row];
            float stretch = 0;
            for (int i = 0; i < width; i++) {
                gradient[gain.at() + i] += slope[at + i] * input[at + i] * scale;
                earlier[at + i] = slope[at + i] * weights[gain.at() + i];
                stretch += earlier[at + i] * input[at + i] * scale;
            }
            // to stretch a whole row changes nothing, so that part of the slope goes
            for (int i = at; i < at + width; i++)
                earlier[i] = scale * (earlier[i] - stretch * input[i] * scale / width);
        }
        return Matrix.of(earlier, width);
    }
}
