package dev.darm.learning.train;

import dev.darm.learning.file.LlamaFile;
import dev.darm.neural.Llama;
import dev.darm.neural.Lora;
import dev.darm.scenario.run.Poison;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The studies behind {@code bench/adapters.sh}: what adapters on the built-in base gain and forget on two texts of the user's. */
public final class AdapterBench {

    static final Llama BASE = LlamaFile.read(ByteBuffer.wrap(LlamaFile.builtIn()));
    static final double RATE = 0.003;
    private static final LocalTraining.Hyperparameters ROUND = new LocalTraining.Hyperparameters(40, RATE, false);
    static final LocalTraining.Hyperparameters LONG = new LocalTraining.Hyperparameters(120, RATE, false);

    /** As a node has it: 512 sentences at most, and one in eight held out. */
    record Task(String name, List<String> learned, List<String> heldOut) {

        static Task of(Path file) throws IOException {
            List<String> all = Pretraining.sentences(Files.readString(file)).stream()
                    .distinct()
                    .limit(585)
                    .toList();
            return new Task(file.getFileName().toString(), every(all, i -> i % 8 != 0), every(all, i -> i % 8 == 0));
        }

        double loss(Lora adapter) {
            return BASE.with(adapter).loss(heldOut);
        }
    }

    private AdapterBench() {}

    public static void main(String[] arguments) throws IOException {
        List<Task> tasks = List.of(Task.of(Path.of(arguments[0])), Task.of(Path.of(arguments[1])));
        for (Task task : tasks) {
            say(
                    "%s: %d sentences, %d held out, loss of the base alone %.3f",
                    task.name, task.learned.size(), task.heldOut.size(), BASE.loss(task.heldOut));
            for (double rate : new double[] {0.001, RATE, 0.01})
                say(
                        "  rate %s: %.3f",
                        rate, task.loss(alone(task, 8, new LocalTraining.Hyperparameters(120, rate, false))));
            say(
                    "  NF4 while it trains: %.3f",
                    task.loss(alone(task, 8, new LocalTraining.Hyperparameters(120, RATE, true))));
            for (int rank = 1; rank <= RankCurve.WIDEST; rank *= 2)
                say("  trained at rank %d: %.3f", rank, task.loss(alone(task, rank, LONG)));
            RankCurve curve = RankCurve.of(BASE, alone(task, RankCurve.WIDEST, ROUND), task.heldOut);
            say("  one round at rank 16, cut down: %s; chosen %d", curve, curve.knee());
        }
        forgetting(tasks.getFirst(), tasks.getLast());
        for (Averaging.Rule rule : Averaging.Rule.values())
            for (boolean poisoned : List.of(false, true)) federated(tasks.getFirst(), rule, poisoned);
    }

    static Lora alone(Task task, int rank, LocalTraining.Hyperparameters hyperparameters) {
        return new LocalTraining(BASE, untrained(rank), task.learned, List.of(), hyperparameters, 1).finish();
    }

    static Lora untrained(int rank) {
        return Lora.untrained(BASE.shape().projections(), rank, 1);
    }

    private static void forgetting(Task first, Task second) {
        Lora learned = alone(first, 8, LONG);
        for (List<String> old : List.of(List.<String>of(), first.learned)) {
            Lora after = new LocalTraining(BASE, learned, second.learned, old, LONG, 2).finish();
            say(
                    "%s after %s, %s replay: old %.3f -> %.3f, new %.3f -> %.3f",
                    second.name,
                    first.name,
                    old.isEmpty() ? "without" : "with",
                    first.loss(learned),
                    first.loss(after),
                    second.loss(learned),
                    second.loss(after));
        }
    }

    /** Four trainers, of which the last may send the opposite of what it learned, ten times as large. */
    private static void federated(Task task, Averaging.Rule rule, boolean poisoned) {
        Lora adapter = untrained(8);
        StringBuilder line = new StringBuilder();
        for (int round = 0; round < 3; round++) {
            List<Averaging.Trained> all = new ArrayList<>();
            for (int trainer = 0; trainer < 4; trainer++) {
                int own = trainer;
                List<String> share = every(task.learned, i -> i % 4 == own);
                Lora trained = new LocalTraining(BASE, adapter, share, List.of(), ROUND, 4L * round + trainer).finish();
                all.add(new Averaging.Trained(poisoned && trainer == 3 ? Poison.of(trained) : trained, share.size()));
            }
            Averaging.Average average = new Averaging(rule, 8).of(adapter, all, 1);
            adapter = average.adapter();
            line.append(String.format(
                    Locale.ROOT,
                    " %.3f (an honest update: %.1f long)",
                    task.loss(adapter),
                    average.lengths().getFirst()));
        }
        say("%s, %s:%s", rule, poisoned ? "one of four poisons" : "all honest", line);
    }

    static List<String> every(List<String> texts, IntPredicate place) {
        return IntStream.range(0, texts.size())
                .filter(place)
                .mapToObj(texts::get)
                .toList();
    }

    static void say(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
