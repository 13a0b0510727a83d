package dev.darm.neural;

import com.esotericsoftware.kryo.io.Output;

/** The activation SwiGLU (Shazeer 2020): g · sigmoid(g) · u, where g is the first half of a row and u the second. */
record SwiGlu() implements Layer {

    @Override
    public Output forward(Matrix input, Weights weights) {
        int width = input.columns() / 2;
        float[] values = input.values();
        float[] open = new float[input.rows() * width];
        float[] output = new float[open.length];
        for (int row = 0; row < input.rows(); row++) {
            for (int i = row * width, gate = 2 * i; i < (row + 1) * width; i++, gate++) {
                open[i] = (float) (1 / (1 + StrictMath.exp(-values[gate])));
                output[i] = values[gate] * open[i] * values[gate + width];
            }
        }
        return new Output(Matrix.of(output, width), (slope, _) -> {
            float[] by = slope.values();
            float[] earlier = new float[values.length];
            for (int row = 0; row < input.rows(); row++) {
                for (int i = row * width, gate = 2 * i; i < (row + 1) * width; i++, gate++) {
                    earlier[gate] = by[i] * values[gate + width] * open[i] * (1 + values[gate] * (1 - open[i]));
                    earlier[gate + width] = by[i] * values[gate] * open[i];
                }
            }
            return Matrix.of(earlier, input.columns());
        });
    }
}
