package dev.darm.neural;

import com.esotericsoftware.kryo.io.Output;
import java.util.List;

/** Layers that read the same input, with their outputs side by side. All outputs are equally wide. */
record Abreast(List<Layer> layers) implements Layer {

    @Override
    public Output forward(Matrix input, Weights weights) {
        List<Output> outputs =
                layers.stream().map(layer -> layer.forward(input, weights)).toList();
        int rows = input.rows();
        int width = outputs.getFirst().value().columns();
        Matrix all = Matrix.zeros(rows, width * outputs.size());
        for (int i = 0; i < outputs.size(); i++)
            all.part(0, rows, i * width, width).add(1, outputs.get(i).value());
        return new Output(all, (slope, gradient) -> {
            Matrix earlier = Matrix.zeros(rows, input.columns());
            for (int i = 0; i < outputs.size(); i++)
                earlier.add(
                        1,
                        outputs.get(i)
                                .backward()
                                .apply(slope.part(0, rows, i * width, width).repeated(1), gradient));
            return earlier;
        });
    }
}
