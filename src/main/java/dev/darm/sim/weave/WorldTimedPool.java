package dev.darm.sim.weave;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** In place of {@code new ScheduledThreadPoolExecutor(…)}: the JDK's own outside of a world, and {@link PoolWork} in one. */
public class WorldTimedPool extends ScheduledThreadPoolExecutor {

    private final PoolWork work = new PoolWork(
            this,
            new LinkedBlockingQueue<>(),
            task -> beforeExecute(Thread.currentThread(), task),
            this::afterExecute,
            this::terminated);

    {
        KnownLibraries.makingPool();
    }

    public WorldTimedPool(int threads) {
        super(threads);
    }

    public WorldTimedPool(int threads, ThreadFactory factory) {
        super(threads, factory);
    }

    public WorldTimedPool(int threads, RejectedExecutionHandler handler) {
        super(threads, handler);
    }

    public WorldTimedPool(int threads, ThreadFactory factory, RejectedExecutionHandler handler) {
        super(threads, factory, handler);
    }

    /** A task for later, once or again and again. */
    private final class Planned<T extends @Nullable Object> extends PoolWork.Task<T>
            implements RunnableScheduledFuture<T> {
        private final Surroundings here;

        /** 0 for once, below 0 where the pause counts and not the rhythm. */
        private final long period;

        private long due;

        private Planned(Surroundings here, Callable<T> task, long delay, long period) {
            super(task);
            this.here = here;
            this.period = period;
            plan(here.nanoTime() + delay);
        }

        private void plan(long moment) {
            due = moment;
            work.later(here, Math.max(0, due - here.nanoTime()), this);
        }

        @Override
        public void run() {
            if (period == 0) super.run();
            else if (isShutdown()) cancel(false);
            else if (runAndReset()) {
                if (isShutdown()) cancel(false);
                else plan(period > 0 ? due + period : here.nanoTime() - period);
            }
        }

        @Override
        public boolean isPeriodic() {
            return period != 0;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(due - here.nanoTime(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        Surroundings here = WorldThread.here();
        if (here == null) return super.schedule(task, delay, unit);
        return new Planned<>(here, Executors.callable(task), unit.toNanos(delay), 0);
    }

    @Override
    public <T extends @Nullable Object> ScheduledFuture<T> schedule(Callable<T> task, long delay, TimeUnit unit) {
        Surroundings here = WorldThread.here();
        if (here == null) return super.schedule(task, delay, unit);
        return new Planned<>(here, task, unit.toNanos(delay), 0);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long first, long period, TimeUnit unit) {
        Surroundings here = WorldThread.here();
        if (here == null || period <= 0) return super.scheduleAtFixedRate(task, first, period, unit);
        return new Planned<>(here, Executors.callable(task), unit.toNanos(first), unit.toNanos(period));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long pause, TimeUnit unit) {
        Surroundings here = WorldThread.here();
        if (here == null || pause <= 0) return super.scheduleWithFixedDelay(task, first, pause, unit);
        return new Planned<>(here, Executors.callable(task), unit.toNanos(first), -unit.toNanos(pause));
    }

    @Override
    public Future<?> submit(Runnable task) {
        return schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public <T extends @Nullable Object> Future<T> submit(Runnable task, T value) {
        return schedule(Executors.callable(task, value), 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public <T extends @Nullable Object> Future<T> submit(Callable<T> task) {
        return schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public void execute(Runnable task) {
        schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    protected <T extends @Nullable Object> RunnableFuture<T> newTaskFor(Callable<T> task) {
        return new PoolWork.Task<>(task);
    }

    @Override
    protected <T extends @Nullable Object> RunnableFuture<T> newTaskFor(Runnable task, T value) {
        return new PoolWork.Task<>(Executors.callable(task, value));
    }

    @Override
    public <T extends @Nullable Object> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks)
            throws InterruptedException {
        Surroundings here = WorldThread.here();
        return here == null ? super.invokeAll(tasks) : work.invokeAll(here, tasks, Long.MAX_VALUE);
    }

    @Override
    public <T extends @Nullable Object> List<Future<T>> invokeAll(
            Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit) throws InterruptedException {
        Surroundings here = WorldThread.here();
        return here == null
                ? super.invokeAll(tasks, timeout, unit)
                : work.invokeAll(here, tasks, unit.toNanos(timeout));
    }

    @Override
    public <T extends @Nullable Object> T invokeAny(Collection<? extends Callable<T>> tasks)
            throws InterruptedException, ExecutionException {
        Surroundings here = WorldThread.here();
        if (here == null) return super.invokeAny(tasks);
        try {
            return work.invokeAny(here, tasks, Long.MAX_VALUE);
        } catch (TimeoutException e) {
            throw new IllegalStateException("waits for ever", e);
        }
    }

    @Override
    public <T extends @Nullable Object> T invokeAny(
            Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        Surroundings here = WorldThread.here();
        return here == null
                ? super.invokeAny(tasks, timeout, unit)
                : work.invokeAny(here, tasks, unit.toNanos(timeout));
    }

    @Override
    public void shutdown() {
        Surroundings here = WorldThread.here();
        if (here == null) {
            super.shutdown();
            return;
        }
        for (Runnable task : work.planned(here))
            if (task instanceof Planned<?> planned
                    && (planned.isPeriodic()
                            || !getExecuteExistingDelayedTasksAfterShutdownPolicy()
                                    && planned.getDelay(TimeUnit.NANOSECONDS) > 0)) planned.cancel(false);
        work.shutdown(here);
    }

    @Override
    public List<Runnable> shutdownNow() {
        Surroundings here = WorldThread.here();
        return here == null ? super.shutdownNow() : work.shutdownNow(here);
    }

    @Override
    public boolean isShutdown() {
        Surroundings here = WorldThread.here();
        return here == null ? super.isShutdown() : work.isShutdown(here);
    }

    @Override
    public boolean isTerminated() {
        Surroundings here = WorldThread.here();
        return here == null ? super.isTerminated() : work.isTerminated(here);
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        Surroundings here = WorldThread.here();
        return here == null
                ? super.awaitTermination(timeout, unit)
                : work.awaitTermination(here, unit.toNanos(timeout));
    }

    boolean awaitRest(Surroundings here, long nanos) {
        return work.awaitRest(here, nanos);
    }

    @Override
    public BlockingQueue<Runnable> getQueue() {
        Surroundings here = WorldThread.here();
        return here == null ? super.getQueue() : work.queue(here);
    }

    @Override
    public int getActiveCount() {
        Surroundings here = WorldThread.here();
        return here == null ? super.getActiveCount() : work.running(here);
    }

    @Override
    public int getPoolSize() {
        Surroundings here = WorldThread.here();
        return here == null ? super.getPoolSize() : work.running(here);
    }

    @Override
    public long getCompletedTaskCount() {
        Surroundings here = WorldThread.here();
        return here == null ? super.getCompletedTaskCount() : work.done(here);
    }

    @Override
    public boolean prestartCoreThread() {
        return WorldThread.here() == null && super.prestartCoreThread();
    }

    @Override
    public int prestartAllCoreThreads() {
        return WorldThread.here() == null ? super.prestartAllCoreThreads() : 0;
    }
}
