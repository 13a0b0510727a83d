package dev.darm.learning.train;

import dev.darm.codec.SplitMix64;
import dev.darm.neural.Llama;
import dev.darm.neural.LlamaTrainer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The training of a new base from nothing. */
public final class Pretraining {

    private static final int BATCH = 12;
    private static final double RATE = 0.004;
    private static final int REPORT_EVERY = 100;

    private Pretraining() {}

    /** The sentences of a text, of 20 characters and more; a line ends one too. */
    public static List<String> sentences(String text) {
        return Stream.of(text.split("\\R|(?<=[.!?]) +"))
                .map(String::strip)
                .filter(sentence -> sentence.length() >= 20)
                .toList();
    }

    /**
     * Trains on 12 texts a step; the last fifth of the steps has a fifth of the learning rate.
     *
     * @param progress told now and then how many steps are taken, and the mean loss since it was last told
     */
    public static Llama of(
            Llama.Shape shape, List<String> texts, int steps, long seed, BiConsumer<Integer, Double> progress) {
        if (texts.isEmpty()) throw new IllegalArgumentException("expected sentences to learn from, found none");
        LlamaTrainer trainer = LlamaTrainer.ofAll(Llama.untrained(shape, seed), RATE);
        double sum = 0;
        for (int step = 1; step <= steps; step++) {
            if (step == steps - steps / 5) trainer = LlamaTrainer.ofAll(trainer.model(), RATE / 5);
            long draws = SplitMix64.at(~seed, step);
            sum += trainer.step(IntStream.range(0, BATCH)
                    .mapToObj(i -> texts.get(Math.floorMod(SplitMix64.at(draws, i), texts.size())))
                    .toList());
            if (step % REPORT_EVERY != 0) continue;
            progress.accept(step, sum / REPORT_EVERY);
            sum = 0;
        }
        return trainer.model();
    }
}
