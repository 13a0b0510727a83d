package dev.darm.learning.train;

import dev.darm.codec.SplitMix64;
import dev.darm.neural.Llama;
import dev.darm.neural.LlamaTrainer;
import dev.darm.neural.Lora;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The training of one adapter on fresh texts, among which old ones are replayed (DARM-ANN 6.0 §6.3). For one thread at a time. */
public final class LocalTraining {

    /** The fresh texts of a batch. */
    public static final int FRESH = 5;

    /** The old ones beside them, from the paper's 20 to 50 on; where that forgets too much, the next is tried. */
    private static final List<Integer> REPLAYED = List.of(2, 5, 12);

    /**
     * The hyperparameters of a training.
     *
     * @param steps 1 to 10,000
     * @param learningRate above 0, at most 1
     * @param fourBits whether the base is kept in NF4 meanwhile (QLoRA)
     * @param replayed old texts in a batch: 2, 5 or 12
     */
    public record Hyperparameters(int steps, double learningRate, boolean fourBits, int replayed) {

        public static final int MOST_STEPS = 10_000;

        /** With the least replay. */
        public Hyperparameters(int steps, double learningRate, boolean fourBits) {
            this(steps, learningRate, fourBits, REPLAYED.getFirst());
        }

        /** Empty where this has the most. */
        public Optional<Hyperparameters> withMoreReplay() {
            return REPLAYED.stream()
                    .filter(more -> more > replayed)
                    .findFirst()
                    .map(more -> new Hyperparameters(steps, learningRate, fourBits, more));
        }

        public Hyperparameters {
            if (!REPLAYED.contains(replayed))
                throw new IllegalArgumentException(
                        "expected one of " + REPLAYED + " old texts in a batch, found " + replayed);
            if (steps < 1 || steps > MOST_STEPS || !(learningRate > 0 && learningRate <= 1))
                throw new IllegalArgumentException(
                        "expected 1 to %d steps at a rate above 0 and at most 1, found %d at %s"
                                .formatted(MOST_STEPS, steps, learningRate));
        }
    }

    private final LlamaTrainer trainer;
    private final List<String> fresh;
    private final List<String> old;
    private final int steps;
    private final int replayed;

    private int taken;

    /**
     * @param fresh one at least
     * @param old none before anything was learned
     */
    public LocalTraining(
            Llama base, Lora from, List<String> fresh, List<String> old, Hyperparameters hyperparameters, long seed) {
        if (fresh.isEmpty()) throw new IllegalArgumentException("expected an example to learn from, found none");
        this.trainer = LlamaTrainer.ofAdapter(base, from, hyperparameters.learningRate, hyperparameters.fourBits);
        this.fresh = shuffled(fresh, seed);
        this.old = shuffled(old, ~seed);
        this.steps = hyperparameters.steps;
        this.replayed = hyperparameters.replayed;
    }

    public boolean isOver() {
        return taken == steps;
    }

    private static List<String> shuffled(List<String> texts, long seed) {
        return IntStream.range(0, texts.size())
                .boxed()
                .sorted(Comparator.comparingLong(i -> SplitMix64.at(seed, i)))
                .map(texts::get)
                .toList();
    }

    /** The texts of the next step; none comes a second time before all of its kind have come once. */
    public List<String> batch() {
        List<String> batch = new ArrayList<>();
        for (int i = 0; i < FRESH; i++) batch.add(fresh.get((taken * FRESH + i) % fresh.size()));
        for (int i = 0; i < replayed && !old.isEmpty(); i++) batch.add(old.get((taken * replayed + i) % old.size()));
        return batch;
    }

    /** Learns from the next batch, and returns its loss before that in nats a token. */
    public double step() {
        double loss = trainer.step(batch());
        taken++;
        return loss;
    }

    /** The adapter after the steps that are left. */
    public Lora finish() {
        while (!isOver()) step();
        return trainer.adapter();
    }
}
