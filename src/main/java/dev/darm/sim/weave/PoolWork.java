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
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import scala.util.control.ControlThrowable;

/**
 * The work of a thread pool in a world. Its tasks are steps of the machine that hands them in; as many are under way at once as the pool has threads, and the others
 * wait in the pool's queue or are rejected, by the JDK's rules. A pool in a static field serves each process by itself.
 */
final class PoolWork {

    private record Planned(long due, long number, Runnable task) {
        boolean isCancelled() {
            return task instanceof Future<?> future && future.isCancelled();
        }
    }

    /** The tasks that one process has given the pool. */
    private static final class Share {
        private final BlockingQueue<Runnable> waiting;
        private final List<ThreadSignals> busy = new ArrayList<>();
        private final ThreadValues.Idle threads = new ThreadValues.Idle();
        private int running;
        private final PriorityQueue<Planned> planned =
                new PriorityQueue<>(Comparator.comparingLong(Planned::due).thenComparingLong(Planned::number));
        private long plans;
        private long done;
        private boolean shut;

        /** Whether what is planned was dropped too. */
        private boolean dropped;

        /** Whether its threads were interrupted, and whether the pool was told of its end. */
        private boolean stopped;

        private boolean ended;

        private Share(BlockingQueue<Runnable> waiting) {
            this.waiting = waiting;
        }

        private boolean isOver() {
            return shut && running == 0 && waiting.isEmpty() && planned.stream().allMatch(Planned::isCancelled);
        }
    }

    private final ThreadPoolExecutor pool;

    /** The queue that the pool was made with. Tasks wait in one like it, for this one is that of all processes and runs. */
    private final BlockingQueue<Runnable> given;

    /** How many tasks may wait; then more threads are made, up to the pool's maximum. */
    private final int capacity;

    private final Consumer<Runnable> before;
    private final BiConsumer<Runnable, @Nullable Throwable> after;
    private final Runnable terminated;
    private final Map<Object, Share> shares = new IdentityHashMap<>();

    /** The world that the shares belong to; a pool in a static field must not keep it in memory when its run is over. */
    private @Nullable WeakReference<Surroundings> world;

    /** @param before and {@code after}: the pool's own methods around each task, as {@code terminated} is that for its end */
    PoolWork(
            ThreadPoolExecutor pool,
            BlockingQueue<Runnable> given,
            Consumer<Runnable> before,
            BiConsumer<Runnable, @Nullable Throwable> after,
            Runnable terminated) {
        this.pool = pool;
        this.given = given;
        this.capacity = given.remainingCapacity();
        this.terminated = terminated;
        this.before = before;
        this.after = after;
    }

    private Share share(Surroundings here) {
        if (world == null || world.get() != here) {
            shares.clear();
            world = new WeakReference<>(here);
        }
        return shares.computeIfAbsent(
                Statics.current(),
                process -> new Share(
                        given instanceof PriorityBlockingQueue<Runnable> sorted
                                ? new PriorityBlockingQueue<>(1, sorted.comparator())
                                : new LinkedBlockingQueue<>()));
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
            share.threads.run(() -> {
                ThreadSignals signals = ThreadSignals.own();
                if (share.stopped) signals.interrupt();
                share.busy.add(signals);
                run(() -> around(task));
                share.busy.remove(signals);
            });
            share.done++;
            share.running--;
            Runnable next = share.waiting.poll();
            if (next != null) begin(here, share, next);
            else endIfOver(share);
        });
    }

    private void endIfOver(Share share) {
        if (share.ended || !share.isOver()) return;
        share.ended = true;
        run(terminated);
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
            if (share.dropped) return;
            Planned due = share.planned.remove();
            if (due.isCancelled()) endIfOver(share);
            else offer(here, share, due.task());
        });
    }

    void shutdown(Surroundings here) {
        Share share = share(here);
        share.shut = true;
        endIfOver(share);
    }

    /** The tasks for later, the next first. */
    List<Runnable> planned(Surroundings here) {
        PriorityQueue<Planned> planned = share(here).planned;
        return planned.stream().sorted(planned.comparator()).map(Planned::task).toList();
    }

    /** Drops all tasks that have not begun, and returns them. */
    List<Runnable> drop(Surroundings here) {
        Share share = share(here);
        List<Runnable> left = new ArrayList<>();
        share.waiting.drainTo(left);
        left.addAll(planned(here));
        share.dropped = true;
        share.planned.clear();
        shutdown(here);
        return left;
    }

    /** The same, and interrupts the others. */
    List<Runnable> shutdownNow(Surroundings here) {
        Share share = share(here);
        share.stopped = true;
        share.busy.forEach(ThreadSignals::interrupt);
        return drop(here);
    }

    boolean isShutdown(Surroundings here) {
        return share(here).shut;
    }

    boolean isTerminated(Surroundings here) {
        Share share = share(here);
        endIfOver(share);
        return share.ended;
    }

    boolean awaitTermination(Surroundings here, long nanos) throws InterruptedException {
        if (!isTerminated(here)) ThreadSignals.awaitTogether(here, share(here)::isOver, nanos);
        return isTerminated(here);
    }

    /** Waits until nothing is under way, whatever is planned for later. */
    boolean awaitRest(Surroundings here, long nanos) {
        Share share = share(here);
        return here.awaitTogether(() -> share.running == 0, nanos);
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
            Surroundings here, Collection<? extends Callable<T>> tasks, long nanos) throws InterruptedException {
        List<Future<T>> futures = new ArrayList<>();
        for (Callable<T> task : tasks) futures.add(pool.submit(task));
        try {
            ThreadSignals.await(here, () -> futures.stream().allMatch(Future::isDone), nanos);
        } finally {
            futures.forEach(future -> future.cancel(true));
        }
        return futures;
    }

    <T extends @Nullable Object> T invokeAny(Surroundings here, Collection<? extends Callable<T>> tasks, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (tasks.isEmpty()) throw new IllegalArgumentException("no tasks");
        List<Future<T>> futures = new ArrayList<>();
        for (Callable<T> task : tasks) futures.add(pool.submit(task));
        boolean over;
        try {
            over = ThreadSignals.await(
                    here,
                    () -> futures.stream().anyMatch(PoolWork::succeeded)
                            || futures.stream().allMatch(Future::isDone),
                    nanos);
        } finally {
            futures.forEach(future -> future.cancel(true));
        }
        if (!over) throw new TimeoutException();
        for (Future<T> future : futures) if (succeeded(future)) return future.get();
        return futures.getLast().get();
    }

    private static boolean succeeded(Future<?> future) {
        return future.state() == Future.State.SUCCESS;
    }

    /** A task that interrupts the simulated thread which runs it, and not its carrier. */
    static class Task<T extends @Nullable Object> extends FutureTask<T> {

        private @Nullable ThreadSignals runner;

        Task(Callable<T> task) {
            super(task);
        }

        @Override
        public void run() {
            running(() -> {
                super.run();
                return true;
            });
        }

        @Override
        protected boolean runAndReset() {
            return running(super::runAndReset);
        }

        private boolean running(BooleanSupplier work) {
            if (WorldThread.here() != null) runner = ThreadSignals.own();
            try {
                return work.getAsBoolean();
            } finally {
                runner = null;
            }
        }

        @Override
        public boolean cancel(boolean mayInterrupt) {
            ThreadSignals simulated = runner;
            boolean cancelled = super.cancel(mayInterrupt && simulated == null);
            if (cancelled && mayInterrupt && simulated != null) simulated.interrupt();
            return cancelled;
        }

        /** Waits in virtual time, whoever asks. */
        @Override
        public T get() throws InterruptedException, ExecutionException, CancellationException {
            Surroundings here = WorldThread.here();
            if (here != null && !isDone()) ThreadSignals.awaitTogether(here, this::isDone, Long.MAX_VALUE);
            return super.get();
        }
    }
}
