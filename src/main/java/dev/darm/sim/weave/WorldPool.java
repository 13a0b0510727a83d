package dev.darm.sim.weave;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** In place of {@code new ThreadPoolExecutor(…)}: the JDK's own outside of a world, and {@link PoolWork} in one. */
public class WorldPool extends ThreadPoolExecutor {

    private final PoolWork work;

    public WorldPool(int threads, int most, long idle, TimeUnit unit, BlockingQueue<Runnable> queue) {
        super(threads, most, idle, unit, queue);
        work = work(queue);
    }

    public WorldPool(
            int threads, int most, long idle, TimeUnit unit, BlockingQueue<Runnable> queue, ThreadFactory factory) {
        super(threads, most, idle, unit, queue, factory);
        work = work(queue);
    }

    public WorldPool(
            int threads,
            int most,
            long idle,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            RejectedExecutionHandler handler) {
        super(threads, most, idle, unit, queue, handler);
        work = work(queue);
    }

    public WorldPool(
            int threads,
            int most,
            long idle,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            ThreadFactory factory,
            RejectedExecutionHandler handler) {
        super(threads, most, idle, unit, queue, factory, handler);
        work = work(queue);
    }

    private PoolWork work(BlockingQueue<Runnable> queue) {
        return new PoolWork(
                this, queue, task -> beforeExecute(Thread.currentThread(), task), this::afterExecute, this::terminated);
    }

    @Override
    public void execute(Runnable task) {
        Surroundings here = WorldThread.here();
        if (here == null) super.execute(task);
        else work.execute(here, task);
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
        if (here == null) super.shutdown();
        else work.shutdown(here);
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

    @Override
    public BlockingQueue<Runnable> getQueue() {
        Surroundings here = WorldThread.here();
        return here == null ? super.getQueue() : work.queue(here);
    }

    @Override
    public boolean remove(Runnable task) {
        Surroundings here = WorldThread.here();
        return here == null ? super.remove(task) : work.queue(here).remove(task);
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
