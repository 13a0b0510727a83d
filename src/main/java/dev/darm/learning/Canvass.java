package dev.darm.learning;

import dev.darm.world.Deadline;
import dev.darm.world.Stages;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The same request to several heads, until all have answered, or enough have and the others have had their time. */
final class Canvass<T> {

    private static final Duration LEAST_GRACE = Duration.ofSeconds(20);
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final LearningContext room;
    private final Predicate<Set<String>> enough;
    private final JobControl job;
    private final Instant begun;
    private final SortedSet<String> waiting;
    private final SortedMap<String, T> answers = new TreeMap<>();
    private final SortedSet<String> reasons = new TreeSet<>();
    private final CompletableFuture<SortedMap<String, T>> result = new CompletableFuture<>();
    private Deadline grace = Deadline.NEVER;

    /** @param enough whether the answers of these heads will do */
    Canvass(LearningContext room, Collection<String> heads, Predicate<Set<String>> enough, JobControl job) {
        this.room = room;
        this.enough = enough;
        this.job = job;
        this.begun = room.world().elapsed();
        this.waiting = new TreeSet<>(heads);
    }

    /**
     * Fails with {@link Declined}, which begins with {@code failure} and has each head's reason.
     *
     * @param ask of a head, and whether the canvass is over
     */
    CompletionStage<SortedMap<String, T>> run(
            String failure, BiFunction<String, BooleanSupplier, CompletionStage<T>> ask) {
        for (String head : List.copyOf(waiting))
            ask.apply(head, result::isDone).whenComplete((answer, refusal) -> {
                if (result.isDone()) return;
                waiting.remove(head);
                if (refusal == null) answers.put(head, answer);
                else reasons.add(String.valueOf(Stages.cause(refusal).getMessage()));
                decide(failure);
            });
        look(failure);
        return result;
    }

    private void look(String failure) {
        decide(failure);
        if (!result.isDone()) room.hands().after(LOOK).thenRun(() -> look(failure));
    }

    private void decide(String failure) {
        if (result.isDone()) return;
        Instant now = room.world().elapsed();
        Set<String> possible = new TreeSet<>(waiting);
        possible.addAll(answers.keySet());
        if (job.cancelled().getAsBoolean()) result.completeExceptionally(new Declined("it was cancelled"));
        else if (!enough.test(possible))
            result.completeExceptionally(new Declined(
                    failure + (reasons.isEmpty() ? ": too few are in reach" : ". " + String.join("; ", reasons))));
        else if (waiting.isEmpty() || grace.isOver(now)) {
            reasons.forEach(reason -> job.say("without %s", reason));
            if (!waiting.isEmpty()) job.say("without %s: too slow", String.join(", ", waiting));
            result.complete(answers);
        } else if (grace.equals(Deadline.NEVER) && enough.test(answers.keySet()))
            grace = Deadline.after(
                    now, Duration.between(begun, now).dividedBy(2).plus(LEAST_GRACE));
    }
}
