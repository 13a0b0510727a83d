package dev.darm.sim.weave;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The part of {@link Instances} for queues, at which threads wait in virtual time. */
public abstract sealed class QueueWaits extends ThreadReadings permits Instances {

    QueueWaits() {}

    public static <T extends @Nullable Object> T take(BlockingQueue<T> queue) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here != null && queue instanceof SynchronousQueue<T> handoff)
            return requireNonNull(handed(here, handoff, Long.MAX_VALUE));
        if (here != null && queue instanceof DelayQueue<?>) return requireNonNull(due(here, queue, Long.MAX_VALUE));
        if (here != null && queue.isEmpty()) ThreadSignals.await(here, () -> !queue.isEmpty(), Long.MAX_VALUE);
        return queue.take();
    }

    public static <T extends @Nullable Object> @Nullable T poll(BlockingQueue<T> queue, long timeout, TimeUnit unit)
            throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) return queue.poll(timeout, unit);
        if (queue instanceof SynchronousQueue<T> handoff) return handed(here, handoff, unit.toNanos(timeout));
        if (queue instanceof DelayQueue<?>) return due(here, queue, unit.toNanos(timeout));
        if (queue.isEmpty() || looksAtTheFlag(queue))
            ThreadSignals.await(here, () -> !queue.isEmpty(), unit.toNanos(timeout));
        return queue.poll();
    }

    public static <T> boolean offer(BlockingQueue<T> queue, T given) {
        return WorldThread.here() == null ? queue.offer(given) : offered(queue, given);
    }

    public static <T> void put(BlockingQueue<T> queue, T given) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) queue.put(given);
        else if (looksAtTheFlag(queue) || !queue.offer(given)) until(here, () -> offered(queue, given), Long.MAX_VALUE);
    }

    public static <T> boolean offer(BlockingQueue<T> queue, T given, long timeout, TimeUnit unit)
            throws InterruptedException {
        Surroundings here = WorldThread.here();
        return here == null
                ? queue.offer(given, timeout, unit)
                : !looksAtTheFlag(queue) && queue.offer(given)
                        || until(here, () -> offered(queue, given), unit.toNanos(timeout));
    }

    /** The other queues throw at an interrupt only where they have to wait. */
    private static boolean looksAtTheFlag(BlockingQueue<?> queue) {
        return queue instanceof LinkedBlockingQueue
                || queue instanceof ArrayBlockingQueue
                || queue instanceof SynchronousQueue;
    }

    private static <T> boolean offered(BlockingQueue<T> queue, T given) {
        return queue instanceof SynchronousQueue<T> handoff ? Handoffs.offer(handoff, given) : queue.offer(given);
    }

    public static <T> void putLast(BlockingDeque<T> deque, T given) throws InterruptedException {
        put(deque, given);
    }

    public static <T> void putFirst(BlockingDeque<T> deque, T given) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) deque.putFirst(given);
        else if (!deque.offerFirst(given)) until(here, () -> deque.offerFirst(given), Long.MAX_VALUE);
    }

    public static <T> T takeFirst(BlockingDeque<T> deque) throws InterruptedException {
        return take(deque);
    }

    public static <T> @Nullable T pollFirst(BlockingDeque<T> deque, long timeout, TimeUnit unit)
            throws InterruptedException {
        return poll(deque, timeout, unit);
    }

    public static <T> T takeLast(BlockingDeque<T> deque) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here != null && deque.isEmpty()) ThreadSignals.await(here, () -> !deque.isEmpty(), Long.MAX_VALUE);
        return deque.takeLast();
    }

    public static <T> @Nullable T pollLast(BlockingDeque<T> deque, long timeout, TimeUnit unit)
            throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) return deque.pollLast(timeout, unit);
        if (deque.isEmpty()) ThreadSignals.await(here, () -> !deque.isEmpty(), unit.toNanos(timeout));
        return deque.pollLast();
    }

    @SuppressWarnings("unchecked")
    private static <T extends @Nullable Object> @Nullable T handed(
            Surroundings here, SynchronousQueue<T> queue, long nanos) throws InterruptedException {
        return (@Nullable T) Handoffs.poll(here, queue, nanos);
    }

    public static <T extends Delayed> T take(DelayQueue<T> queue) throws InterruptedException {
        return take((BlockingQueue<T>) queue);
    }

    public static <T extends Delayed> @Nullable T poll(DelayQueue<T> queue, long timeout, TimeUnit unit)
            throws InterruptedException {
        return poll((BlockingQueue<T>) queue, timeout, unit);
    }

    /** The next element of a {@link DelayQueue} that is due within {@code nanos}. Only a step can ask how long that is, for it needs the clock of its machine. */
    private static <T extends @Nullable Object> @Nullable T due(Surroundings here, BlockingQueue<T> queue, long nanos)
            throws InterruptedException {
        ThreadSignals.check(here);
        long from = here.nanoTime();
        while (true) {
            T taken = queue.poll();
            long left = nanos == Long.MAX_VALUE ? nanos : nanos - (here.nanoTime() - from);
            if (taken != null || left <= 0) return taken;
            T first = queue.peek();
            long delay =
                    first instanceof Delayed one ? Math.max(1, one.getDelay(TimeUnit.NANOSECONDS)) : Long.MAX_VALUE;
            ThreadSignals.await(here, () -> queue.peek() != first, Math.min(left, delay));
        }
    }

    public static <T extends @Nullable Object> Future<T> take(CompletionService<T> service)
            throws InterruptedException {
        return WorldThread.here() == null
                ? service.take()
                : requireNonNull(poll(service, Long.MAX_VALUE, TimeUnit.NANOSECONDS));
    }

    public static <T extends @Nullable Object> @Nullable Future<T> poll(
            CompletionService<T> service, long timeout, TimeUnit unit) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) return service.poll(timeout, unit);
        AtomicReference<@Nullable Future<T>> done = new AtomicReference<>();
        until(here, () -> done.updateAndGet(none -> service.poll()) != null, unit.toNanos(timeout));
        return done.get();
    }

    /** Whether {@code taken} came to hold in time; no other step comes between where it does at once. */
    static boolean until(Surroundings here, BooleanSupplier taken, long nanos) throws InterruptedException {
        return ThreadSignals.await(here, once(taken), nanos);
    }

    /** A condition that, once it has held, holds: what it takes it takes once. */
    static BooleanSupplier once(BooleanSupplier taken) {
        boolean[] held = new boolean[1];
        return () -> held[0] |= !held[0] && taken.getAsBoolean();
    }
}
