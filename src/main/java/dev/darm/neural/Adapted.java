package dev.darm.neural;

import com.esotericsoftware.kryo.io.Output;
import java.util.function.Supplier;

/**
 * A frozen matrix with a low-rank adapter beside it: input · frozen + scale · (input · down) · up. Only the adapter has a gradient.
 *
 * @param frozen inputs × outputs; asked in each pass, so that it can be kept in four bits
 * @param down inputs × rank, LoRA's A transposed
 * @param up rank × outputs, LoRA's B transposed
 */
record Adapted(Supplier<Matrix> frozen, Tensor down, Tensor up, float scale) implements Layer {

    @Override
    public Output forward(Matrix input, Weights weights) {
        float[] flat = weights.flat();
        Matrix narrow = scaled(input.times(down.in(flat)));
        Matrix output = input.times(frozen.get());
        output.addProduct(narrow, up.in(flat));
        return new Output(output, (slope, gradient) -> {
            Matrix byNarrow = scaled(slope.times(up.in(flat).transposed()));
            up.in(gradient).addProduct(narrow.transposed(), slope);
            down.in(gradient).addProduct(input.transposed(), byNarrow);
            Matrix earlier = slope.times(frozen.get().transposed());
            earlier.addProduct(byNarrow, down.in(flat).transposed());
            return earlier;
        });
    }

    private Matrix scaled(Matrix whole) {
        float[] values = whole.values();
        for (int i = 0; i < values.length; i++) values[i] *= scale;
        return whole;
    }
}
