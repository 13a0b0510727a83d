package dev.darm.sim.weave;

import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;

/** In place of {@code Gatherers}: in a world the virtual threads of {@code mapConcurrent} are steps of the machine. */
public final class ConcurrentSteps {

    private ConcurrentSteps() {}

    public static <T, R> Gatherer<T, ?, R> mapConcurrent(int most, Function<? super T, ? extends R> mapper) {
        Gatherer<T, ?, R> real = Gatherers.mapConcurrent(most, mapper);
        if (WorldThread.here() == null) return real;
        return Gatherer.<T, Running<R>, R>ofSequential(
                Running::new,
                (running, element, next) -> {
                    running.results.add(running.pool.submit(() -> mapper.apply(element)));
                    return running.handOn(most - 1, next);
                },
                (running, next) -> {
                    if (running.handOn(0, next)) running.end();
                });
    }

    private static final class Running<R> {
        private final ExecutorService pool = Pools.newCachedThreadPool();
        private final ArrayDeque<Future<R>> results = new ArrayDeque<>();

        /** Hands on results in their order, and waits until at most {@code left} are missing. False where no more are wanted. */
        private boolean handOn(int left, Gatherer.Downstream<? super R> next) {
            boolean wanted = false;
            try {
                while (isDue(left)) if (!next.push(first())) return false;
                wanted = true;
                return true;
            } finally {
                if (!wanted) end();
            }
        }

        private boolean isDue(int left) {
            return results.size() > left
                    || !results.isEmpty() && results.getFirst().isDone();
        }

        private R first() {
            Future<R> result = results.removeFirst();
            if (!result.isDone()) Objects.requireNonNull(WorldThread.here()).await(result::isDone, Long.MAX_VALUE);
            if (result.state() == Future.State.SUCCESS) return result.resultNow();
            throw result.exceptionNow() instanceof RuntimeException thrown
                    ? thrown
                    : new RuntimeException(result.exceptionNow());
        }

        /** Interrupts those that still run, and waits for their end. */
        private void end() {
            results.clear();
            pool.shutdownNow();
            try {
                pool.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
