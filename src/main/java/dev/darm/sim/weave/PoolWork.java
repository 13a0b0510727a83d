package dev.darm.sim.weave;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import scala.util.control.ControlThrowable;

/**
 * The work of a thread pool in a world. Its tasks are steps of the machine that hands them in; as many are under way at once as the pool has threads, and the others
 * wait in the pool's queue or are rejected, by the JDK's rules. A pool in a static field serves each process by itself.
 */
final class PoolWork {

    private record Planned(long due, long number, Runnable task) {}

    /** The tasks that one process has given the pool. */
    private static final class Share {
        private final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();
        private final ThreadValues.Idle threads = new ThreadValues.Idle();
        private int running;
        private final PriorityQueue<Planned> planned =
                new PriorityQueue<>(Comparator.comparingLong(Planned::due).thenComparingLong(Planned::number));
        private long plans;
        private long done;
        private boolean shut;

        /** Whether what is planned was dropped too. */
        private boolean dropped;

        private boolean isOver() {
            return shut && running == 0 && planned.isEmpty() && waiting.isEmpty();
        }
    }

    private final ThreadPoolExecutor pool;

    /** How many tasks may wait; then more threads are made, up to the pool's maximum. */
    private final int capacity;

    private final Consumer<Runnable> before;
    private final BiConsumer<Runnable, @Nullable Throwable> after;
    private final Map<Object, Share> shares = new IdentityHashMap<>();

    /** The world that the shares belong to; a pool in a static field must not keep it in memory when its run is over. */
    private @Nullable WeakReference<Surroundings> world;

    /** @param before and {@code after}: the pool's own methods around each task */
    PoolWork(
            ThreadPoolExecutor pool,
            int capacity,
            Consumer<Runnable> before,
            BiConsumer<Runnable, @Nullable Throwable> after) {
        this.pool = pool;
        this.capacity = capacity;
        this.before = before;
        this.after = after;
    }

    private Share share(Surroundings here) {
        if (world == null || world.get() != here) {
            shares.clear();
            world = new WeakReference<>(here);
        }
        return shares.computeIfAbsent(Statics.current(), process -> new Share());
    }

    void execute(Surroundings here, Runnable task) {
        Started.requireRepeatable(here, "a task that a class gives a thread pool while it is initialised");
        Share share = share(here);
        if (share.shut) pool.getRejectedExecutionHandler().rejectedExecution(task, pool);
        else offer(here, share, task);
    }

    private void offer(Surroundings here, Share share, Runnable task) {
        if (share.running < Math.max(1, pool.getCorePoolSize())) begin(here, share, task);
        else if (share.waiting.size() < capacity) share.waiting.add(task);
        else if (share.running < pool.getMaximumPoolSize()) begin(here, share, task);
        else pool.getRejectedExecutionHandler().rejectedExecution(task, pool);
    }

    private void begin(Surroundings here, Share share, Runnable task) {
        share.running++;
        here.executor().execute(() -> {
            share.threads.run(() -> run(() -> around(task)));
            share.done++;
            share.running--;
            Runnable next = share.waiting.poll();
            if (next != null) begin(here, share, next);
        });
    }

    private void around(Runnable task) {
        before.accept(task);
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            after.accept(task, e);
            throw e;
        }
        after.accept(task, null);
    }

    /** As on a thread of its own, which an exception ends and nothing else. */
    static void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            // what unwinds a step whose process has ended
            if (e instanceof ControlThrowable) throw unchecked(e);
            System.err.print("Exception in a thread of a simulated machine: ");
            e.printStackTrace();
        }
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> RuntimeException unchecked(Throwable thrown) throws T {
        throw (T) thrown;
    }

    /** Has {@code task} done after {@code nanos}, also when the pool was shut down meanwhile. */
    void later(Surroundings here, long nanos, Runnable task) {
        Started.requireRepeatable(here, "a task that a class gives a thread pool while it is initialised");
        Share share = share(here);
        if (share.shut) {
            pool.getRejectedExecutionHandler().rejectedExecution(task, pool);
            return;
        }
        share.planned.add(new Planned(here.nanoTime() + Math.clamp(nanos, 0, Long.MAX_VALUE / 4), share.plans++, task));
        here.later(nanos, () -> {
            // a busy machine takes up several of these in any order
            if (!share.dropped) offer(here, share, share.planned.remove().task());
        });
    }

    void shutdown(Surroundings here) {
        share(here).shut = true;
    }

    List<Runnable> shutdownNow(Surroundings here) {
        Share share = share(here);
        share.shut = true;
        share.dropped = true;
        share.planned.clear();
        List<Runnable> left = new ArrayList<>();
        share.waiting.drainTo(left);
        return left;
    }

    boolean isShutdown(Surroundings here) {
        return share(here).shut;
    }

    boolean isTerminated(Surroundings here) {
        return share(here).isOver();
    }

    boolean awaitTermination(Surroundings here, long nanos) {
        return here.await(share(here)::isOver, nanos);
    }

    /** Waits until nothing is under way, whatever is planned for later. */
    boolean awaitRest(Surroundings here, long nanos) {
        Share share = share(here);
        return here.await(() -> share.running == 0, nanos);
    }

    BlockingQueue<Runnable> queue(Surroundings here) {
        return share(here).waiting;
    }

    int running(Surroundings here) {
        return share(here).running;
    }

    long done(Surroundings here) {
        return share(here).done;
    }

    // ---- many tasks at once: the JDK's own methods would wait in real time

    <T extends @Nullable Object> List<Future<T>> invokeAll(
            Surroundings here, Collection<? extends Callable<T>> tasks, long nanos) {
        List<Future<T>> futures = new ArrayList<>();
        for (Callable<T> task : tasks) futures.add(pool.submit(task));
        if (!here.await(() -> futures.stream().allMatch(Future::isDone), nanos))
            futures.forEach(future -> future.cancel(false));
        return futures;
    }

    <T extends @Nullable Object> T invokeAny(Surroundings here, Collection<? extends Callable<T>> tasks, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (tasks.isEmpty()) throw new IllegalArgumentException("no tasks");
        List<Future<T>> futures = new ArrayList<>();
        for (Callable<T> task : tasks) futures.add(pool.submit(task));
        boolean over = here.await(
                () -> futures.stream().anyMatch(PoolWork::succeeded)
                        || futures.stream().allMatch(Future::isDone),
                nanos);
        futures.forEach(future -> future.cancel(false));
        if (!over) throw new TimeoutException();
        for (Future<T> future : futures) if (succeeded(future)) return future.get();
        return futures.getLast().get();
    }

    private static boolean succeeded(Future<?> future) {
        return future.state() == Future.State.SUCCESS;
    }

    /** A task that is never interrupted: the thread that runs it belongs to the world. */
    static class Task<T extends @Nullable Object> extends FutureTask<T> {
        Task(Callable<T> task) {
            super(task);
        }

        @Override
        public boolean cancel(boolean mayInterrupt) {
            return super.cancel(mayInterrupt && WorldThread.here() == null);
        }

        /** Waits in virtual time, whoever asks. */
        @Override
        public T get() throws InterruptedException, ExecutionException, CancellationException {
            Surroundings here = WorldThread.here();
            if (here != null) here.awaitTogether(this::isDone, Long.MAX_VALUE);
            return super.get();
        }
    }
}
