package dev.darm.neural;

import dev.darm.codec.SplitMix64;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Measures a step of training on one core, beside the matrix products alone that such a step needs: three for each projection and for the scores, done by a
 * plain triple loop and by DARM's kernel. Attention, norms, activations and the optimiser are in the steps only.
 */
public final class StepBench {

    private static final int TOKENS = 768;
    private static final int ROUNDS = 15;

    private StepBench() {}

    public static void main(String[] arguments) {
        int[] symbols = IntStream.range(0, 10_000)
                .map(i -> Math.floorMod(SplitMix64.at(1, i), 65))
                .toArray();
        CharacterModel model = CharacterModel.transformer(65, 1);
        Llama base = Llama.untrained(Llama.Shape.TINY, 1);
        List<String> texts = Collections.nCopies(12, "Mira sowed the leeks behind the shed before breakfast, in April");
        LlamaTrainer adapter =
                LlamaTrainer.ofAdapter(base, Lora.untrained(base.shape().projections(), 8, 1), 0.003, false);
        List<Matrix[]> products = products();
        Map<String, Runnable> rows = new LinkedHashMap<>();
        rows.put("products alone, triple loop", () -> products.forEach(pair -> tripleLoop(pair[0], pair[1])));
        rows.put("products alone, kernel", () -> products.forEach(pair -> pair[0].times(pair[1])));
        rows.put("step of the model of 107,200 parameters", () -> model.step(symbols));
        rows.put("step of an adapter of rank 8 on the built-in base's shape", () -> adapter.step(texts));
        Map<String, List<Long>> nanos = new LinkedHashMap<>();
        ThreadMXBean clock = ManagementFactory.getThreadMXBean();
        for (int round = 0; round < 2 * ROUNDS; round++)
            rows.forEach((name, work) -> {
                long from = clock.getCurrentThreadCpuTime();
                work.run();
                nanos.computeIfAbsent(name, _ -> new ArrayList<>()).add(clock.getCurrentThreadCpuTime() - from);
            });
        nanos.forEach((name, all) -> System.out.printf(
                Locale.ROOT,
                "%-60s %6.1f ms%n",
                name,
                all.stream().skip(ROUNDS).sorted().toList().get(ROUNDS / 2) / 1e6));
    }

    /** Those of the model of 107,200 parameters: forward, back to the input, and back to the weights. */
    private static List<Matrix[]> products() {
        List<Matrix[]> products = new ArrayList<>();
        int[][] matrices = {
            {64, 192}, {64, 64}, {64, 256}, {256, 64}, {64, 192}, {64, 64}, {64, 256}, {256, 64}, {64, 65}
        };
        for (int[] size : matrices)
            for (int[] product :
                    new int[][] {{TOKENS, size[0], size[1]}, {TOKENS, size[1], size[0]}, {size[0], TOKENS, size[1]}})
                products.add(new Matrix[] {
                    Matrix.of(Samples.normal(product[0] * product[1], 1, 1), product[1]),
                    Matrix.of(Samples.normal(product[1] * product[2], 2, 1), product[2])
                });
        return products;
    }

    private static float[] tripleLoop(Matrix left, Matrix right) {
        float[] a = left.values();
        float[] b = right.values();
        int inner = left.columns();
        int columns = right.columns();
        float[] product = new float[left.rows() * columns];
        for (int row = 0; row < left.rows(); row++)
            for (int column = 0; column < columns; column++) {
                float sum = 0;
                for (int i = 0; i < inner; i++) sum += a[row * inner + i] * b[i * columns + column];
                product[row * columns + column] = sum;
            }
        return product;
    }
}
