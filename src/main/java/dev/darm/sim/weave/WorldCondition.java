package dev.darm.sim.weave;

import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.IntSupplier;

/** A condition of a lock in a world: whoever waits for it does so in virtual time. Told in the order in which they began to wait. */
final class WorldCondition implements Condition {

    private final Lock lock;
    private final IntSupplier holdCount;
    private final List<boolean[]> waiting = new ArrayList<>();

    /** @param holdCount how often the thread that asks holds {@code lock} */
    WorldCondition(Lock lock, IntSupplier holdCount) {
        this.holdCount = holdCount;
        this.lock = lock;
    }

    @Override
    public long awaitNanos(long nanos) {
        Surroundings here = WorldThread.here();
        if (here == null) throw new IllegalStateException("a condition of a simulated world, outside of it");
        requireHeld();
        long from = here.nanoTime();
        boolean[] told = new boolean[1];
        waiting.add(told);
        int holds = holdCount.getAsInt();
        for (int i = 0; i < holds; i++) lock.unlock();
        try {
            here.await(() -> told[0], nanos);
        } finally {
            for (int i = 0; i < holds; i++) Instances.lock(lock);
            waiting.remove(told);
        }
        long left = nanos - (here.nanoTime() - from);
        return told[0] ? Math.max(1, left) : Math.min(0, left);
    }

    @Override
    public void await() {
        awaitNanos(Long.MAX_VALUE);
    }

    @Override
    public void awaitUninterruptibly() {
        await();
    }

    @Override
    public boolean await(long time, TimeUnit unit) {
        return awaitNanos(unit.toNanos(time)) > 0;
    }

    @Override
    public boolean awaitUntil(Date deadline) {
        return await(deadline.getTime() - Seam.Systems.currentTimeMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void signal() {
        requireHeld();
        for (boolean[] told : waiting) {
            if (told[0]) continue;
            told[0] = true;
            return;
        }
    }

    @Override
    public void signalAll() {
        requireHeld();
        for (boolean[] told : waiting) told[0] = true;
    }

    private void requireHeld() {
        if (holdCount.getAsInt() == 0) throw new IllegalMonitorStateException("current thread is not owner");
    }
}
