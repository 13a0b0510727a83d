package dev.darm.sim.weave;

import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;

/** In place of {@code Gatherers}: in a world the virtual threads of {@code mapConcurrent} are steps of the machine. */
public final class ConcurrentSteps {

    private ConcurrentSteps() {}

    public static <T, R> Gatherer<T, ?, R> mapConcurrent(int most, Function<? super T, ? extends R> mapper) {
        Gatherer<T, ?, R> real = Gatherers.mapConcurrent(most, mapper);
        if (WorldThread.here() == null) return real;
        return Gatherer.<T, ArrayDeque<CompletableFuture<R>>, R>ofSequential(
                ArrayDeque::new,
                (running, element, next) -> {
                    running.add(Seam.Futures.supplyAsync(() -> mapper.apply(element)));
                    return handOn(running, most - 1, next);
                },
                (running, next) -> handOn(running, 0, next));
    }

    /** Hands on results in their order, and waits until at most {@code left} are missing. False where no more are wanted. */
    private static <R> boolean handOn(
            ArrayDeque<CompletableFuture<R>> running, int left, Gatherer.Downstream<? super R> next) {
        try {
            while (running.size() > left
                    || !running.isEmpty() && running.getFirst().isDone())
                if (!next.push(Instances.join(running.removeFirst()))) {
                    running.clear();
                    return false;
                }
            return true;
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException thrown ? thrown : e;
        }
    }
}
