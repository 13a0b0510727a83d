package dev.darm.model;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A router that makes no call: it routes each task of a teaching on the replies that all models have given, and only then learns from it. So its {@link #curve} is that of
 * unseen tasks (prequential evaluation, Dawid 1984), whatever the fleet's own routers have seen. One caller at a time.
 */
public final class Rehearsal {

    /** Until it has learned from so many, a router says little of what it will do. Chosen. */
    static final int FIRST_TASKS = 40;

    private static final Budget AMPLE =
            new Budget(Long.MAX_VALUE, Integer.MAX_VALUE, Double.MAX_VALUE, Duration.ofDays(1));

    /**
     * The shares of tasks that went to the wrong grade (DARM-ANN 3.0 §5.5), 0 to 1.
     *
     * @param tooLow whose answer was wrong, though a model of a larger grade had the right one
     * @param tooHigh whose answer came from a larger grade than that of a model that had the right one
     */
    public record Misrouting(double tooLow, double tooHigh) {}

    /** Tasks by the places of their gains. */
    private final int[] tooLow = new int[RoutingCurve.GAINS.size()];

    private final int[] tooHigh = new int[RoutingCurve.GAINS.size()];

    private final RouterSettings settings;
    private final RouterCore core;
    private final List<ModelEntry> models;
    private RoutingCurve curve;
    private int learned;

    Rehearsal(RouterSettings settings, List<ModelEntry> models) {
        this.settings = settings;
        this.core = new RouterCore("", settings);
        this.models = models;
        this.curve = RoutingCurve.empty(models);
        core.modelsAre(models);
    }

    /**
     * Takes a task in; one that some model has not done is left out.
     *
     * @param attempts by the names of the models
     */
    public void add(Prompt prompt, String question, Map<String, Attempt> attempts) {
        if (!models.stream().allMatch(model -> attempts.containsKey(model.name()))) return;
        Replies replies = new Replies(attempts);
        if (learned++ >= FIRST_TASKS) route(replies.request(prompt, question), replies);
        float[] features = Classifier.features(question, ModelRequest.USUAL);
        for (ModelEntry model : models) {
            Attempt attempt = replies.of(model.name());
            core.experience(model).examined(features, attempt.outcome());
            core.ended(model, attempt.time(), Optional.of(attempt.said()), "", Instant.EPOCH);
        }
    }

    private void route(ModelRequest request, Replies replies) {
        List<RoutingCurve.Score> routed = new ArrayList<>();
        for (double gain : RoutingCurve.GAINS) {
            RouterCore.Plan plan = core.plan(request, AMPLE.time(), RouterCore.Supply.GRID, gain, false, Instant.EPOCH);
            if (plan.open().isEmpty()) return;
            Escalation way = new Escalation(request, AMPLE.time(), replies);
            Completion last = way.along(plan.open(), plan.second(), 0)
                    .toCompletableFuture()
                    .resultNow();
            countMisrouted(routed.size(), last.model(), plan.open(), replies);
            routed.add(replies.score(
                    last.model(),
                    way.asked().stream().map(RouterCore.Option::model).toList()));
        }
        curve = curve.with(
                models.stream()
                        .map(model -> replies.score(model.name(), List.of(model)))
                        .toList(),
                routed);
    }

    private void countMisrouted(int place, String answering, List<RouterCore.Option> open, Replies replies) {
        Grade grade = open.stream()
                .filter(one -> one.model().name().equals(answering))
                .findFirst()
                .orElseThrow()
                .model()
                .grade();
        List<RouterCore.Option> right =
                open.stream().filter(one -> replies.isRight(one.model().name())).toList();
        if (!replies.isRight(answering)
                && right.stream().anyMatch(one -> one.model().grade().compareTo(grade) > 0)) tooLow[place]++;
        if (right.stream().anyMatch(one -> one.model().grade().compareTo(grade) < 0)) tooHigh[place]++;
    }

    /** At the point of the {@link #curve} that teams go by; empty where that is. */
    public Optional<Misrouting> misrouting() {
        return curve().map(whole -> {
            int place = RoutingCurve.GAINS.indexOf(whole.gain(settings.loss()));
            return new Misrouting((double) tooLow[place] / whole.tasks(), (double) tooHigh[place] / whole.tasks());
        });
    }

    /** Empty while its tasks are too few to go by. */
    public Optional<RoutingCurve> curve() {
        return Optional.of(curve).filter(one -> one.tasks() >= RoutingCurve.FEWEST);
    }

    /** The models of one task, which say again what they have said. */
    private final class Replies implements Escalation.Models {
        private final Map<String, Attempt> attempts;

        Replies(Map<String, Attempt> attempts) {
            this.attempts = attempts;
        }

        Attempt of(String model) {
            return Objects.requireNonNull(attempts.get(model));
        }

        boolean isRight(String model) {
            return of(model).outcome() == Outcome.GOOD;
        }

        ModelRequest request(Prompt prompt, String question) {
            return new ModelRequest(
                            prompt,
                            question,
                            ModelRequest.USUAL,
                            Grade.TINY,
                            1,
                            new Purse(AMPLE, () -> 0),
                            said -> of(said.model()).outcome() != Outcome.REFUSED,
                            true)
                    .comparedBy(said -> Optional.of(of(said.model()).answer()));
        }

        RoutingCurve.Score score(String answering, List<ModelEntry> asked) {
            return new RoutingCurve.Score(
                    isRight(answering) ? 1 : 0,
                    asked.stream()
                            .map(model -> of(model.name()).cost())
                            .mapToDouble(
                                    cost -> cost.price() + cost.joules() / RouterCore.JOULES_OF_KWH * settings.kwh())
                            .sum());
        }

        @Override
        public CompletionStage<Completion> call(RouterCore.Option option, Duration time, int retries, boolean last) {
            return CompletableFuture.completedStage(of(option.model().name()).said());
        }

        @Override
        public boolean isWorthAnArbiter(RouterCore.SecondOpinion way, Completion said) {
            return core.isWorthAnArbiter(way, said);
        }
    }
}
