package dev.darm.sim.weave;

import java.util.Date;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * In place of {@code new Timer(…)}: the JDK's own outside of a world, and in one a pool of one thread. One that a world made has no thread of its own, and so takes no
 * task outside.
 */
public class WorldTimer extends Timer {

    /** An exception ends a timer, as it ends its thread. */
    private final PoolWork thread = new PoolWork(
            new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>()),
            new LinkedBlockingQueue<>(),
            task -> {},
            (task, failure) -> {
                if (failure != null) cancel();
            },
            () -> {});

    public WorldTimer() {
        endRealThread();
    }

    public WorldTimer(boolean daemon) {
        super(daemon);
        endRealThread();
    }

    public WorldTimer(String name) {
        super(name);
        endRealThread();
    }

    public WorldTimer(String name, boolean daemon) {
        super(name, daemon);
        endRealThread();
    }

    private void endRealThread() {
        if (WorldThread.here() != null) super.cancel();
    }

    @Override
    public void schedule(TimerTask task, long delay) {
        if (WorldThread.here() == null) super.schedule(task, delay);
        else begin(task, in(delay), 0);
    }

    @Override
    public void schedule(TimerTask task, Date time) {
        if (WorldThread.here() == null) super.schedule(task, time);
        else begin(task, time.getTime(), 0);
    }

    @Override
    public void schedule(TimerTask task, long delay, long period) {
        if (WorldThread.here() == null) super.schedule(task, delay, period);
        else begin(task, in(delay), -positive(period));
    }

    @Override
    public void schedule(TimerTask task, Date first, long period) {
        if (WorldThread.here() == null) super.schedule(task, first, period);
        else begin(task, first.getTime(), -positive(period));
    }

    @Override
    public void scheduleAtFixedRate(TimerTask task, long delay, long period) {
        if (WorldThread.here() == null) super.scheduleAtFixedRate(task, delay, period);
        else begin(task, in(delay), positive(period));
    }

    @Override
    public void scheduleAtFixedRate(TimerTask task, Date first, long period) {
        if (WorldThread.here() == null) super.scheduleAtFixedRate(task, first, period);
        else begin(task, first.getTime(), positive(period));
    }

    @Override
    public void cancel() {
        Surroundings here = WorldThread.here();
        if (here == null) super.cancel();
        else thread.drop(here);
    }

    private static long in(long delay) {
        if (delay < 0) throw new IllegalArgumentException("Negative delay.");
        return Seam.Systems.currentTimeMillis() + delay;
    }

    private static long positive(long period) {
        if (period <= 0) throw new IllegalArgumentException("Non-positive period.");
        return period;
    }

    private void begin(TimerTask task, long dueMillis, long period) {
        Surroundings here = WorldThread.here();
        if (here == null || thread.isShutdown(here)) throw new IllegalStateException("Timer already cancelled.");
        if (!(task instanceof WorldTimerTask own)) throw here.leak("a timer's task of the JDK, " + task + ",");
        own.plan(dueMillis, period);
        plan(here, own);
    }

    private void plan(Surroundings here, WorldTimerTask task) {
        long wait = Math.max(0, task.dueMillis() - Seam.Systems.currentTimeMillis());
        thread.later(here, TimeUnit.MILLISECONDS.toNanos(wait), () -> {
            long now = Seam.Systems.currentTimeMillis();
            // it may have been cancelled, or the clock set back
            if (task.planned() && now >= task.dueMillis()) {
                task.begin(now);
                task.run();
            }
            if (task.planned() && !thread.isShutdown(here)) plan(here, task);
        });
    }
}
