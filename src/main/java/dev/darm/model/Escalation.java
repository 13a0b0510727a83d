package dev.darm.model;

import dev.darm.model.RouterCore.Hindrance;
import dev.darm.model.RouterCore.Option;
import dev.darm.model.RouterCore.SecondOpinion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The way of one request from model to model, until its gate lets a completion through of which its model is sure enough, or none is left. */
final class Escalation {

    /** So many times as long as expected a call may take before the next model is asked. Chosen. */
    private static final double SLACK = 1.5;

    /** Those who answer, and whoever learns from that. */
    interface Models {

        /**
         * @param time that it may take
         * @param last whether no other model could answer, so that a busy server is waited for
         */
        CompletionStage<Completion> call(Option option, Duration time, int retries, boolean last);

        /** See {@link RouterCore#isWorthAnArbiter}. */
        boolean isWorthAnArbiter(SecondOpinion way, Completion said);

        default void seen(String model, Outcome outcome) {}

        default void compared(SecondOpinion way, boolean differed) {}
    }

    private final ModelRequest request;
    private final Duration timeout;
    private final Models models;
    private final List<Option> asked = Collections.synchronizedList(new ArrayList<>());

    /** @param timeout of one call */
    Escalation(ModelRequest request, Duration timeout, Models models) {
        this.request = request;
        this.timeout = timeout;
        this.models = models;
    }

    /**
     * The first completion that the gate lets through, else the last one that only its model was unsure of, else the last one that was written. To be called once.
     *
     * @param open the models in their order, at least one
     * @param retries of the call of the last
     */
    CompletionStage<Completion> along(List<Option> open, Optional<SecondOpinion> second, int retries) {
        return second.map(way -> withSecondOpinion(way, open)).orElseGet(() -> climb(open, List.of(), retries));
    }

    /** Those that were called, in their order. */
    List<Option> asked() {
        return List.copyOf(asked);
    }

    /** An answer that is there is never lost by it: it stands where the witness or the arbiter gives none. */
    private CompletionStage<Completion> withSecondOpinion(SecondOpinion way, List<Option> open) {
        List<ModelEntry> chosen = List.of(way.first().model(), way.arbiter().model());
        List<Option> order = Stream.concat(
                        Stream.of(way.first(), way.arbiter()),
                        open.stream().filter(one -> !chosen.contains(one.model())))
                .toList();
        return climb(order, List.of(), 0).thenCompose(said -> {
            Optional<?> answer = answerOf(said);
            if (answer.isEmpty()
                    || !said.model().equals(way.first().model().name())
                    || !models.isWorthAnArbiter(way, said)) return CompletableFuture.completedStage(said);
            return alone(way.witness(), List.of(way.arbiter())).thenCompose(other -> {
                if (other.isEmpty()) return CompletableFuture.completedStage(said);
                if (answerOf(other.get()).isPresent()) models.seen(other.get().model(), Outcome.GOOD);
                boolean differs = !answer.equals(answerOf(other.get()));
                models.compared(way, differs);
                return differs
                        ? alone(way.arbiter(), List.of()).thenApply(last -> decided(said, other.get(), last))
                        : CompletableFuture.completedStage(said);
            });
        });
    }

    /** The arbiter's completion, where it has an answer. A model against which it and the other stand together has been wrong. */
    private Completion decided(Completion first, Completion witness, Optional<Completion> arbiter) {
        Optional<?> verdict = arbiter.flatMap(this::answerOf);
        if (verdict.isEmpty()) return first;
        models.seen(arbiter.orElseThrow().model(), Outcome.GOOD);
        boolean forFirst = verdict.equals(answerOf(first));
        Completion overruled = forFirst ? witness : first;
        if (forFirst || verdict.equals(answerOf(witness)))
            models.seen(overruled.model(), answerOf(overruled).isPresent() ? Outcome.WRONG : Outcome.REFUSED);
        return arbiter.orElseThrow();
    }

    private Optional<?> answerOf(Completion said) {
        return request.good().test(said) ? request.answer().orElseThrow().apply(said) : Optional.empty();
    }

    /** The completion of one model, which leaves time for {@code later}; empty where it fails. */
    private CompletionStage<Optional<Completion>> alone(Option option, List<Option> later) {
        return call(option, later, 0, false).handle((said, failure) -> Optional.ofNullable(said));
    }

    /** A call that the purse has refused was none. */
    private CompletionStage<Completion> call(Option option, List<Option> later, int retries, boolean last) {
        return models.call(option, timeFor(option, later), retries, last).whenComplete((said, failure) -> {
            if (failure == null || ModelFailed.in(failure).kind() != ModelFailed.Kind.BUDGET) asked.add(option);
        });
    }

    /** @param refused what the gate has refused until now */
    private CompletionStage<Completion> climb(List<Option> options, List<Completion> refused, int retries) {
        Option option = options.getFirst();
        List<Option> rest = options.subList(1, options.size());
        return call(option, rest, rest.isEmpty() ? retries : 0, rest.isEmpty())
                .handle((said, failure) -> {
                    if (said != null
                            && request.good().test(said)
                            && option.model().isSureOf(said)) {
                        // only where one has answered: a question that none can answer says nothing of any
                        refused.forEach(before -> models.seen(before.model(), Outcome.REFUSED));
                        models.seen(said.model(), Outcome.GOOD);
                        return CompletableFuture.completedStage(said);
                    }
                    List<Completion> now = Stream.concat(refused.stream(), Stream.ofNullable(said))
                            .toList();
                    // what a model could not answer goes to none that was passed over as worse, or is smaller
                    List<Option> further = rest.stream()
                            .filter(next -> said == null
                                    || next.hindrance() != Hindrance.UNLIKELY
                                            && next.model().billions()
                                                    > option.model().billions())
                            .toList();
                    if (!further.isEmpty())
                        return climb(further, now, retries)
                                .thenApply(answer -> {
                                    // it is paid for each time that it does not come to its end
                                    if (said == null
                                            && ModelFailed.in(failure).kind() == ModelFailed.Kind.EMPTY
                                            && request.good().test(answer))
                                        models.seen(option.model().name(), Outcome.REFUSED);
                                    return answer;
                                })
                                .exceptionallyCompose(last -> CompletableFuture.failedStage(reason(failure, last)));
                    return now.isEmpty()
                            ? CompletableFuture.<Completion>failedStage(ModelFailed.in(failure))
                            : CompletableFuture.completedStage(now.reversed().stream()
                                    .filter(request.good())
                                    .findFirst()
                                    .orElse(now.getLast()));
                })
                .thenCompose(stage -> stage);
    }

    /** A server that hangs must leave time for the next, if that is likely to answer; one that is known to take its time gets that. */
    private Duration timeFor(Option option, List<Option> rest) {
        if (rest.stream().noneMatch(next -> next.hindrance().compareTo(Hindrance.AWAY) < 0)) return timeout;
        Duration needed = Duration.ofNanos(option.measured() ? (long) (1e9 * SLACK * option.seconds()) : 0);
        return Collections.min(List.of(
                timeout, Collections.max(List.of(request.purse().left().time().dividedBy(2), needed))));
    }

    /** Where the budget has kept one model from being asked, that is why there is no answer, whatever became of the next. And a prompt is too long only where it is so for both. */
    private static ModelFailed reason(@Nullable Throwable first, Throwable last) {
        return Optional.ofNullable(first)
                .map(ModelFailed::in)
                .filter(failed ->
                        failed.limit().isPresent() || ModelFailed.in(last).kind() == ModelFailed.Kind.TOO_LONG)
                .orElseGet(() -> ModelFailed.in(last));
    }
}
