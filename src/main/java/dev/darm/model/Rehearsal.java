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
 * The routing of a task on the replies that all models have given to it, with no call. It comes before the router learns from that task, so it tells how the router does
 * on unseen ones (prequential evaluation, Dawid 1984).
 */
final class Rehearsal implements Escalation.Models {

    /** Until it has learned from so many, a router says little of what it will do. Chosen. */
    static final int FIRST_TASKS = 40;

    private static final Budget AMPLE =
            new Budget(Long.MAX_VALUE, Integer.MAX_VALUE, Double.MAX_VALUE, Duration.ofDays(1));

    private final RouterCore core;
    private final Map<String, Attempt> attempts;

    private Rehearsal(RouterCore core, Map<String, Attempt> attempts) {
        this.core = core;
        this.attempts = attempts;
    }

    /** Adds the task to the curve of {@code core}, unless a model has not done it or could not be asked now. */
    static void of(
            RouterCore core,
            RouterSettings settings,
            Prompt prompt,
            String question,
            Map<String, Attempt> attempts,
            Instant now) {
        List<ModelEntry> models = core.models();
        for (ModelEntry model : models)
            if (!attempts.containsKey(model.name()) || core.experience(model).examined() < FIRST_TASKS) return;
        Rehearsal rehearsal = new Rehearsal(core, attempts);
        ModelRequest request = new ModelRequest(
                        prompt,
                        question,
                        ModelRequest.USUAL,
                        Grade.TINY,
                        1,
                        new Purse(AMPLE, () -> 0),
                        said -> rehearsal.attempt(said.model()).outcome() != Outcome.REFUSED,
                        true)
                .comparedBy(said -> Optional.of(rehearsal.attempt(said.model()).answer()));
        List<RoutingCurve.Score> routed = new ArrayList<>();
        for (double gain : RoutingCurve.GAINS) {
            RouterCore.Plan plan =
                    core.plan(request, AMPLE.time(), new RouterCore.Supply(false, true), gain, false, now);
            if (plan.open().size() < models.size()) return;
            Escalation way = new Escalation(request, AMPLE.time(), rehearsal);
            Completion last = way.along(plan.open(), plan.second(), 0)
                    .toCompletableFuture()
                    .resultNow();
            routed.add(rehearsal.score(
                    last.model(),
                    way.asked().stream().map(RouterCore.Option::model).toList(),
                    settings));
        }
        core.rehearsed(
                models.stream()
                        .map(model -> rehearsal.score(model.name(), List.of(model), settings))
                        .toList(),
                routed);
    }

    private Attempt attempt(String model) {
        return Objects.requireNonNull(attempts.get(model));
    }

    private RoutingCurve.Score score(String answering, List<ModelEntry> asked, RouterSettings settings) {
        return new RoutingCurve.Score(
                attempt(answering).outcome() == Outcome.GOOD ? 1 : 0,
                asked.stream()
                        .map(model -> attempt(model.name()).cost())
                        .mapToDouble(cost -> cost.price() + cost.joules() / RouterCore.JOULES_OF_KWH * settings.kwh())
                        .sum());
    }

    @Override
    public CompletionStage<Completion> call(RouterCore.Option option, Duration time, int retries) {
        String model = option.model().name();
        return CompletableFuture.completedStage(
                new Completion("", model, 0, (int) attempt(model).cost().tokens()));
    }

    @Override
    public boolean isWorthAnArbiter(RouterCore.SecondOpinion way, Completion said) {
        return core.isWorthAnArbiter(way, said);
    }
}
