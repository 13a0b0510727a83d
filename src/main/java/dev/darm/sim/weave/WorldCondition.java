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
    private final List<Sleeper> waiting = new ArrayList<>();

    private static final class Sleeper {
        private final Object process = Statics.current();
        private boolean told;
    }

    /** @param holdCount how often the thread that asks holds {@code lock} */
    WorldCondition(Lock lock, IntSupplier holdCount) {
        this.holdCount = holdCount;
        this.lock = lock;
    }

    @Override
    public long awaitNanos(long nanos) throws InterruptedException {
        Surroundings here = here();
        ThreadSignals.check(here);
        long from = here.nanoTime();
        Sleeper me = new Sleeper();
        int holds = release(me);
        try {
            ThreadSignals.await(here, () -> me.told, nanos);
        } finally {
            retake(me, holds);
        }
        long left = nanos - (here.nanoTime() - from);
        return me.told ? Math.max(1, left) : Math.min(0, left);
    }

    @Override
    public void awaitUninterruptibly() {
        Surroundings here = here();
        Sleeper me = new Sleeper();
        int holds = release(me);
        try {
            here.await(() -> me.told, Long.MAX_VALUE);
        } finally {
            retake(me, holds);
        }
    }

    private static Surroundings here() {
        Surroundings here = WorldThread.here();
        if (here == null) throw new IllegalStateException("a condition of a simulated world, outside of it");
        return here;
    }

    /** Returns how often the lock was held. */
    private int release(Sleeper me) {
        requireHeld();
        waiting.add(me);
        int holds = holdCount.getAsInt();
        for (int i = 0; i < holds; i++) lock.unlock();
        return holds;
    }

    private void retake(Sleeper me, int holds) {
        waiting.remove(me);
        for (int i = 0; i < holds; i++) Instances.lock(lock);
    }

    @Override
    public void await() throws InterruptedException {
        awaitNanos(Long.MAX_VALUE);
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return awaitNanos(unit.toNanos(time)) > 0;
    }

    @Override
    public boolean awaitUntil(Date deadline) throws InterruptedException {
        return await(deadline.getTime() - Seam.Systems.currentTimeMillis(), TimeUnit.MILLISECONDS);
    }

    /** One of this process goes first, as in {@link Monitors#tell}. */
    @Override
    public void signal() {
        requireHeld();
        List<Sleeper> untold = waiting.stream().filter(one -> !one.told).toList();
        untold.stream()
                .filter(one -> one.process == Statics.current())
                .findFirst()
                .or(() -> untold.stream().findFirst())
                .ifPresent(one -> one.told = true);
    }

    @Override
    public void signalAll() {
        requireHeld();
        for (Sleeper one : waiting) one.told = true;
    }

    private void requireHeld() {
        if (holdCount.getAsInt() == 0) throw new IllegalMonitorStateException("current thread is not owner");
    }
}
