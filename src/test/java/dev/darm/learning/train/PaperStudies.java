package dev.darm.learning.train;

import static dev.darm.learning.train.AdapterBench.BASE;
import static dev.darm.learning.train.AdapterBench.LONG;
import static dev.darm.learning.train.AdapterBench.RATE;
import static dev.darm.learning.train.AdapterBench.say;

import dev.darm.learning.file.LlamaFile;
import dev.darm.learning.train.AdapterBench.Task;
import dev.darm.neural.Llama;
import dev.darm.neural.LlamaTrainer;
import dev.darm.neural.Lora;
import dev.darm.neural.RewardTraining;
import dev.darm.neural.WeightMatrix;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.analysis.ParametricUnivariateFunction;
import org.apache.commons.math3.analysis.function.Sigmoid;
import org.apache.commons.math3.fitting.SimpleCurveFitter;
import org.apache.commons.math3.fitting.WeightedObservedPoints;

/** The studies behind {@code bench/learning.sh}: what the papers say of rounds, replay, reward and rank, tried on two texts and any further bases. */
public final class PaperStudies {

    private static final int TRAINERS = 4;
    private static final int ROUNDS = 16;
    private static final int STEPS = 10;
    private static final int RANK = 8;
    private static final int HIGHEST_RANK = 32;

    private PaperStudies() {}

    public static void main(String[] arguments) throws IOException {
        List<Task> tasks = List.of(Task.of(Path.of(arguments[0])), Task.of(Path.of(arguments[1])));
        List<Llama> bases = new ArrayList<>(List.of(BASE));
        for (String file : List.of(arguments).subList(2, arguments.length))
            bases.add(LlamaFile.read(ByteBuffer.wrap(Files.readAllBytes(Path.of(file)))));
        say("%nHeld-out loss after each round of %d trainers and %d steps (P13)", TRAINERS, STEPS);
        for (Task task : tasks)
            for (double rate : new double[] {0.001, RATE, 0.01}) {
                say("%s, rank %d, rate %s: %s", task.name(), RANK, rate, roundsOfAdapters(task, rate));
                say("%s, all weights, rate %s: %s", task.name(), rate, roundsOfAllWeights(task, rate));
            }
        say("%nThe way from the adapter of the first text while the second is learned (P42)");
        for (int replayed : List.of(0, 2)) drift(tasks.getFirst(), tasks.getLast(), replayed);
        say("%nTraining on memory, and by reward, on the same %d batches (OP-28)", LONG.steps());
        tasks.forEach(PaperStudies::rewarded);
        say("%nGain by rank, and the sigmoid in log2(rank) that fits it (3.0 §17.4)");
        for (Llama base : bases) for (Task task : tasks) ranks(base, task);
    }

    private static List<String> batch(List<String> texts, int step, int size) {
        // in strides, so that neighbours do not come together
        return IntStream.range(0, size)
                .mapToObj(i -> texts.get((step * size + i) * 7_919 % texts.size()))
                .toList();
    }

    private static LlamaTrainer afterRound(LlamaTrainer trainer, Task task, int own, int round) {
        List<String> share = AdapterBench.every(task.learned(), i -> i % TRAINERS == own);
        for (int step = 0; step < STEPS; step++) trainer.step(batch(share, round * STEPS + step, LocalTraining.FRESH));
        return trainer;
    }

    private static String roundsOfAdapters(Task task, double rate) {
        Lora adapter = AdapterBench.untrained(RANK);
        List<Double> losses = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            List<Averaging.Trained> all = new ArrayList<>();
            for (int own = 0; own < TRAINERS; own++)
                all.add(new Averaging.Trained(
                        afterRound(LlamaTrainer.ofAdapter(BASE, adapter, rate, false), task, own, round)
                                .adapter(),
                        1));
            adapter = new Averaging(Averaging.Rule.MEAN, 1_000)
                    .of(adapter, all, 0)
                    .adapter();
            losses.add(task.loss(adapter));
        }
        return text(losses.stream()) + " (" + adapter.parameters() + " numbers an update)";
    }

    private static String roundsOfAllWeights(Task task, double rate) {
        Llama model = BASE;
        List<Double> losses = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            List<Llama> all = new ArrayList<>();
            for (int own = 0; own < TRAINERS; own++)
                all.add(afterRound(LlamaTrainer.ofAll(model, rate), task, own, round)
                        .model());
            model = mean(all);
            losses.add(model.loss(task.heldOut()));
        }
        return text(losses.stream()) + " (" + (long) model.shape().parameters() + " numbers an update)";
    }

    private static Llama mean(List<Llama> all) {
        SortedMap<String, WeightMatrix> means = new TreeMap<>(all.getFirst().tensors());
        means.replaceAll((name, first) -> {
            float[] mean = new float[first.rows() * first.columns()];
            for (Llama one : all) {
                float[] values = Objects.requireNonNull(one.tensors().get(name)).values();
                for (int i = 0; i < mean.length; i++) mean[i] += values[i] / all.size();
            }
            return new WeightMatrix(first.rows(), first.columns(), mean);
        });
        return new Llama(all.getFirst().shape(), means);
    }

    private static void drift(Task first, Task second, int replayed) {
        Lora consolidated = AdapterBench.alone(first, RANK, LONG);
        LlamaTrainer trainer = LlamaTrainer.ofAdapter(BASE, consolidated, RATE, false);
        Lora before = consolidated;
        double way = 0;
        double away = 0;
        int outwards = 0;
        for (int step = 0; step < LONG.steps(); step++) {
            trainer.step(Stream.concat(
                            batch(second.learned(), step, LocalTraining.FRESH).stream(),
                            batch(first.learned(), step, replayed).stream())
                    .toList());
            Lora after = trainer.adapter();
            double further = distance(consolidated, after) - distance(consolidated, before);
            way += distance(before, after);
            away += Math.max(0, further);
            if (further > 0) outwards++;
            before = after;
        }
        say(
                "%d old texts to %d: %d of %d steps lead away, by %.2f of their length; it ends %.2f away",
                replayed, LocalTraining.FRESH, outwards, LONG.steps(), away / way, distance(consolidated, before));
    }

    private static double distance(Lora from, Lora to) {
        return Averaging.length(Averaging.update(from, to));
    }

    private static void rewarded(Task task) {
        Lora untrained = AdapterBench.untrained(RANK);
        report(task, "the base alone", untrained, 0);
        long from = System.nanoTime();
        LlamaTrainer onMemory = LlamaTrainer.ofAdapter(BASE, untrained, RATE, false);
        for (int step = 0; step < LONG.steps(); step++) onMemory.step(batch(task.learned(), step, LocalTraining.FRESH));
        report(task, "on memory", onMemory.adapter(), System.nanoTime() - from);
        for (double rate : new double[] {0.0003, 0.001, RATE}) {
            from = System.nanoTime();
            RewardTraining byReward = new RewardTraining(BASE, untrained, rate);
            for (int step = 0; step < LONG.steps(); step++)
                byReward.step(batch(task.learned(), step, LocalTraining.FRESH));
            report(
                    task,
                    String.format(Locale.ROOT, "by reward, rate %.4f", rate),
                    byReward.adapter(),
                    System.nanoTime() - from);
        }
    }

    private static void report(Task task, String how, Lora adapter, long nanos) {
        say(
                "%s, %s: held-out loss %.3f, reward %.3f, %.1f s",
                task.name(),
                how,
                task.loss(adapter),
                new RewardTraining(BASE, adapter, RATE).reward(task.heldOut()),
                nanos / 1e9);
    }

    private static void ranks(Llama base, Task task) {
        double alone = base.loss(task.heldOut());
        SortedMap<Integer, Double> losses = new TreeMap<>();
        WeightedObservedPoints gains = new WeightedObservedPoints();
        for (int rank = 1, doublings = 0; rank <= HIGHEST_RANK; rank *= 2, doublings++) {
            Lora untrained = Lora.untrained(base.shape().projections(), rank, 1);
            double loss = base.with(new LocalTraining(base, untrained, task.learned(), List.of(), LONG, 1).finish())
                    .loss(task.heldOut());
            losses.put(rank, loss);
            gains.add(doublings, alone - loss);
        }
        double[] fit = SimpleCurveFitter.create(
                        new Saturation(),
                        new double[] {alone - losses.lastEntry().getValue(), 0, 1})
                .withMaxIterations(10_000)
                .fit(gains.toList());
        double error = gains.toList().stream()
                .mapToDouble(point -> Math.abs(point.getY() - new Saturation().value(point.getX(), fit)))
                .max()
                .orElseThrow();
        String gained = text(losses.values().stream().map(loss -> alone - loss));
        losses.put(0, alone);
        say(
                "%,.0f parameters, %s: %s; nine tenths of the best at rank %d; fitted: at most %.3f, nine tenths at rank %.1f, off by %.3f at most",
                base.shape().parameters(),
                task.name(),
                gained,
                new RankCurve(losses).knee(),
                fit[0],
                Math.pow(2, fit[1] + Math.log(9) / fit[2]),
                error);
    }

    /** A sigmoid from 0; its parameters are its height, its middle and its steepness. */
    private static final class Saturation implements ParametricUnivariateFunction {

        @Override
        public double value(double x, double... parameters) {
            return parameters[0] * share(x, parameters);
        }

        @Override
        public double[] gradient(double x, double... parameters) {
            double share = share(x, parameters);
            double slope = parameters[0] * share * (1 - share);
            return new double[] {share, -parameters[2] * slope, (x - parameters[1]) * slope};
        }

        private static double share(double x, double[] parameters) {
            return new Sigmoid().value(parameters[2] * (x - parameters[1]));
        }
    }

    private static String text(Stream<Double> numbers) {
        return numbers.map(one -> String.format(Locale.ROOT, "%.3f", one)).collect(Collectors.joining(" "));
    }
}
