package dev.darm.model;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The cost and the right answers of routing among some models at each of {@link #GAINS}, summed over the tasks of one teaching as they were {@linkplain Rehearsal rehearsed}. It turns the
 * loss that a user accepts into the gain that the router goes by.
 *
 * @param models each by its name, {@linkplain ModelEntry#identity identity}, price and watts, in the order of their names
 * @param alone the score of always asking each of them
 * @param routed the score at each gain
 */
public record RoutingCurve(List<String> models, long tasks, List<Score> alone, List<Score> routed) {

    /** From the most careful to the most frugal. */
    static final List<Double> GAINS =
            List.of(0.0, 0.02, 0.04, 0.06, 0.08, 0.1, 0.12, 0.14, 0.17, 0.2, 0.25, 0.3, 0.4, 0.6, 1.0);

    /** With fewer tasks a loss is known to less than three points. Chosen. */
    static final int FEWEST = 200;

    /** The gain is usually about so many times the loss ({@code docs/performance.md}, "Routing"). */
    private static final double USUAL_GAIN = 5;

    /** The tasks for which that counts. Chosen. */
    private static final long USUAL_WEIGHT = 800;

    /** About this share of tasks is got right by only one of a router and the best model. Chosen. */
    private static final double DISCORDANT = 0.15;

    private static final long MOST_TASKS = 1_000_000;

    /** The tasks of a teaching that give a curve to go by. */
    public static final int TASKS_NEEDED = Rehearsal.FIRST_TASKS + FEWEST;

    /** Right answers, and their cost in the currency of the models' prices. */
    public record Score(long right, double cost) {

        private Score plus(Score other) {
            return new Score(right + other.right, cost + other.cost);
        }
    }

    /**
     * The router at one gain.
     *
     * @param cost as a share of always asking the dearest model
     * @param loss the share of tasks by which it has fewer right than the best model; below 0 where it has more
     */
    public record Point(double gain, double cost, double loss) {}

    /**
     * A curve for people.
     *
     * @param accepted the loss of {@code darm.model.router.loss}
     * @param chosen for that
     */
    public record View(long tasks, double accepted, Point chosen, List<Point> points) {}

    /** @throws IllegalArgumentException where the scores are not those of these models, gains and tasks */
    public RoutingCurve {
        if (models == null
                || alone == null
                || routed == null
                || alone.size() != models.size()
                || routed.size() != GAINS.size())
            throw new IllegalArgumentException("a curve has a score for each model and each gain");
        if (tasks < 0 || tasks > MOST_TASKS) throw new IllegalArgumentException("a curve has " + tasks + " tasks");
        for (List<Score> scores : List.of(alone, routed))
            for (Score score : scores)
                if (score == null
                        || score.right < 0
                        || score.right > tasks
                        || score.cost < 0
                        || !Double.isFinite(score.cost))
                    throw new IllegalArgumentException("a curve of " + tasks + " tasks has the score " + score);
    }

    /** The {@link #models} of a curve of these, which are in the order of their names. */
    static List<String> named(List<ModelEntry> models) {
        return models.stream()
                .map(model -> "%s %s %s %s".formatted(model.name(), model.identity(), model.price(), model.watts()))
                .toList();
    }

    static RoutingCurve empty(List<ModelEntry> models) {
        Score none = new Score(0, 0);
        return new RoutingCurve(
                named(models), 0, Collections.nCopies(models.size(), none), Collections.nCopies(GAINS.size(), none));
    }

    /** The curve with the scores of one more task. */
    RoutingCurve with(List<Score> ofModels, List<Score> ofGains) {
        return new RoutingCurve(models, tasks + 1, sums(alone, ofModels), sums(routed, ofGains));
    }

    private static List<Score> sums(List<Score> these, List<Score> those) {
        return IntStream.range(0, these.size())
                .mapToObj(at -> these.get(at).plus(those.get(at)))
                .toList();
    }

    /** The gain at which about {@code loss} is lost. */
    double gain(double loss) {
        return GAINS.get(chosen(loss));
    }

    /** By a few hundred tasks alone the cost would be anything from a tenth to all, so the choice stays the nearer to the usual one the fewer they are; but it never loses too much by more than a standard error. */
    private int chosen(double loss) {
        int usual = 0;
        while (usual + 1 < GAINS.size() && GAINS.get(usual + 1) <= USUAL_GAIN * loss) usual++;
        int blended =
                (int) Math.round((double) (tasks * measured(loss) + USUAL_WEIGHT * usual) / (tasks + USUAL_WEIGHT));
        return Math.min(blended, measured(loss + Math.sqrt(DISCORDANT / tasks)));
    }

    /** The last before the first that loses too much: one further on that does not has been lucky. */
    private int measured(double loss) {
        long least = best() - (long) (loss * tasks);
        int at = 0;
        // where even the most careful loses too much, the others that lose no more are as good
        while (at + 1 < GAINS.size() && routed.get(at + 1).right >= Math.min(least, routed.get(at).right)) at++;
        return at;
    }

    private long best() {
        return alone.stream().mapToLong(Score::right).max().orElse(0);
    }

    /** @param loss that is accepted, 0 to 1 */
    public View view(double loss) {
        double dearest = alone.stream().mapToDouble(Score::cost).max().orElse(0);
        List<Point> points = IntStream.range(0, GAINS.size())
                .mapToObj(at -> new Point(
                        GAINS.get(at),
                        dearest == 0 ? 1 : routed.get(at).cost / dearest,
                        (double) (best() - routed.get(at).right) / tasks))
                .toList();
        return new View(tasks, loss, points.get(chosen(loss)), points);
    }
}
