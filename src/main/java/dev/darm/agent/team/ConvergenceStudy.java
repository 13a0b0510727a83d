package dev.darm.agent.team;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Embedding;
import dev.darm.model.Cost;
import dev.darm.model.RecordBook;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;
import org.jspecify.annotations.Nullable;

/**
 * The study of whether training settles (DARM-ANN 3.0 §17.2): a team is trained several times from the same state, with the lessons in another order each time and one
 * round for an hour, and is measured after certain hours on the test tasks, which no round sees. Nothing of it is stored.
 */
public final class ConvergenceStudy {

    /**
     * A mean over runs or changes, with its 95 % interval by Student's t.
     *
     * @param from and {@code to}: absent for one value
     */
    public record Estimate(
            double mean, @Nullable Double from, @Nullable Double to) {

        /** @param back takes the mean and its bounds to the scale on which they are told */
        static Estimate of(double[] values, DoubleUnaryOperator back) {
            double mean = StatUtils.mean(values);
            if (values.length < 2) return new Estimate(back.applyAsDouble(mean), null, null);
            double margin = new TDistribution(null, values.length - 1).inverseCumulativeProbability(0.975)
                    * Math.sqrt(StatUtils.variance(values) / values.length);
            return new Estimate(
                    back.applyAsDouble(mean), back.applyAsDouble(mean - margin), back.applyAsDouble(mean + margin));
        }
    }

    /**
     * All runs after so many hours.
     *
     * @param runs that came so far
     * @param quality on the test tasks, 0 to 1
     * @param distance from the first state, 0 to 1; see {@link PromptDistance}
     * @param divergence from the state at the hour before in this list, in nats; 0 where no prompt has changed
     */
    public record Hour(int hour, int runs, Estimate quality, Estimate distance, Estimate divergence) {}

    /**
     * The end of a study.
     *
     * @param hours the first is hour 0
     * @param measure of distances: {@code meaning}, or {@code words} without a sentence encoder
     * @param contraction the geometric mean of how long a kept change was beside the one before it; below 1 they shrink. Absent where no run kept two
     * @param oscillating runs in which the critic wanted back what had been, or a layer was added after one was dissolved
     * @param declining runs that were worse on the test tasks after some of the hours than after those before
     * @param halted why it ended early; empty when it did not
     */
    public record Report(
            List<Hour> hours,
            String measure,
            @Nullable Estimate contraction,
            int oscillating,
            int declining,
            String halted,
            Cost cost) {}

    private record State(int hour, Team team, double quality, double divergence) {}

    /** Records that end with their run. One caller at a time. */
    private static final class Scratch implements RecordBook {
        private final List<Written> records = new ArrayList<>();

        @Override
        public CompletionStage<?> append(String branch, String text) {
            return CompletableFuture.completedStage(
                    records.add(new Written(String.valueOf(records.size()), "", "", text)));
        }

        @Override
        public CompletionStage<List<Written>> read(String branch) {
            return CompletableFuture.completedStage(List.copyOf(records));
        }
    }

    /** The critic's change, a layer less, and a layer more. */
    private static final int TRIALS_A_ROUND = 3;

    private final Team first;
    private final List<TeamTask> tasks;
    private final Examination examination;
    private final Consumer<String> progress;
    private final List<List<State>> runs = new ArrayList<>();
    private final List<TeamTraining> trainings = new ArrayList<>();

    /** @param tasks that {@link TeamTraining#suffice} */
    public ConvergenceStudy(Team first, List<TeamTask> tasks, Examination examination, Consumer<String> progress) {
        this.first = first;
        this.tasks = tasks;
        this.examination = examination;
        this.progress = progress;
    }

    /**
     * The calls of a study in which every round tries all that it can, each agent calls once, and a model judges or reviews each answer. Most rounds try less, which
     * leaves room for tools and second opinions.
     *
     * @param hours above 0, rising
     */
    public static long calls(Team team, List<TeamTask> tasks, List<Integer> hours, int times, TeamSettings settings) {
        long heldOut = TeamTraining.Part.HELD_OUT.of(tasks).size();
        long tests = (hours.size() + 1L) * TeamTraining.Part.TEST.of(tasks).size();
        // the critic has its turn like one more task
        long round = settings.training().batch() + 1 + TRIALS_A_ROUND * heldOut;
        return times * (heldOut + tests + hours.getLast() * round) * (team.places() + 1);
    }

    /**
     * To be called once.
     *
     * @param hours above 0, rising
     */
    public CompletionStage<Report> carryOut(List<Integer> hours, int times) {
        // each run measures the first state itself, for a model may answer otherwise each time
        return Examination.inTurn(
                        IntStream.rangeClosed(1, times).boxed().toList(),
                        run -> tested(first).thenCompose(quality -> run(run, new State(0, first, quality, 0), hours)))
                .handle((done, failure) -> failure == null ? "" : Examination.halted(failure))
                .thenCompose(halted -> new TextMeanings(examination.workshop().sentences())
                        .of(sentences())
                        .thenApply(meaning -> report(halted, meaning)));
    }

    /** Of all states that there were. */
    private List<String> sentences() {
        return Stream.concat(
                        Stream.of(first),
                        trainings.stream()
                                .flatMap(one -> one.history().versions().stream())
                                .map(TeamHistory.Version::team))
                .flatMap(team -> PromptDistance.sentences(team).stream())
                .toList();
    }

    private CompletionStage<Double> tested(Team team) {
        return examination.of(team, TeamTraining.Part.TEST.of(tasks)).thenApply(Examination::mean);
    }

    private CompletionStage<?> run(int number, State start, List<Integer> hours) {
        List<State> states = new ArrayList<>(List.of(start));
        runs.add(states);
        Scratch book = new Scratch();
        List<TeamTask> shuffled = tasks.stream()
                .sorted(Comparator.comparing(task -> Hash.of(number + task.task())))
                .toList();
        return new TeamHistory(first.name(), List.of(), List.of())
                .withFile(book, first)
                .thenCompose(history -> {
                    TeamTraining training = new TeamTraining(history, shuffled, book, examination, line -> {
                        if (line.endsWith(", kept")) progress.accept("run " + number + ": " + line);
                    });
                    trainings.add(training);
                    return training.begin()
                            .thenCompose(begun -> Examination.inTurn(
                                    hours,
                                    hour -> until(hour, training, states)
                                            .thenRun(() ->
                                                    progress.accept("run %d is at hour %d".formatted(number, hour)))));
                });
    }

    private CompletionStage<?> until(int hour, TeamTraining training, List<State> states) {
        State before = states.getLast();
        return training.rounds(hour - before.hour).thenCompose(done -> {
            Team team = training.history().current().orElseThrow().team();
            CompletionStage<Double> quality =
                    team.equals(before.team) ? CompletableFuture.completedStage(before.quality) : tested(team);
            return quality.thenAccept(
                    now -> states.add(new State(hour, team, now, PromptDistance.divergence(before.team, team))));
        });
    }

    private Report report(String halted, Optional<Function<String, Embedding>> meaning) {
        ToDoubleBiFunction<Team, Team> distance =
                (one, other) -> meaning.map(of -> PromptDistance.between(one, other, of))
                        .orElseGet(() -> PromptDistance.between(one, other));
        List<Hour> hours = IntStream.range(
                        0, runs.isEmpty() ? 0 : runs.getFirst().size())
                .mapToObj(at -> hour(
                        runs.stream()
                                .filter(run -> run.size() > at)
                                .map(run -> run.get(at))
                                .toList(),
                        distance))
                .toList();
        double[] ratios = trainings.stream()
                .flatMapToDouble(one -> Arrays.stream(ratios(one.history(), distance)))
                .map(StrictMath::log)
                .toArray();
        long declining = runs.stream()
                .filter(run ->
                        IntStream.range(1, run.size()).anyMatch(at -> run.get(at).quality < run.get(at - 1).quality))
                .count();
        return new Report(
                hours,
                meaning.isPresent() ? "meaning" : "words",
                ratios.length == 0 ? null : Estimate.of(ratios, StrictMath::exp),
                (int) trainings.stream().filter(TeamTraining::hasOscillated).count(),
                (int) declining,
                halted,
                examination.spent());
    }

    private Hour hour(List<State> states, ToDoubleBiFunction<Team, Team> distance) {
        return new Hour(
                states.getFirst().hour,
                states.size(),
                mean(states, State::quality, 1),
                mean(states, state -> distance.applyAsDouble(first, state.team), 1),
                mean(states, State::divergence, Double.MAX_VALUE));
    }

    private static Estimate mean(List<State> states, ToDoubleFunction<State> figure, double most) {
        return Estimate.of(states.stream().mapToDouble(figure).toArray(), value -> Math.clamp(value, 0, most));
    }

    /** The length of each step from version to version, over that of the step before. */
    private static double[] ratios(TeamHistory history, ToDoubleBiFunction<Team, Team> distance) {
        List<TeamHistory.Version> versions = history.versions();
        double[] steps = IntStream.range(1, versions.size())
                .mapToDouble(at -> distance.applyAsDouble(
                        versions.get(at - 1).team(), versions.get(at).team()))
                .filter(step -> step > 0)
                .toArray();
        return IntStream.range(1, steps.length)
                .mapToDouble(at -> steps[at] / steps[at - 1])
                .toArray();
    }
}
