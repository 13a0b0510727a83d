package dev.darm.sim.weave;

import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Exchanger;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The waits at a {@code CyclicBarrier}, a {@code Phaser}, a {@code SubmissionPublisher} and an {@code Exchanger} in a world, for {@link JdkCalls}. All but the last
 * keep their own rules and state, so a test may make one before its run, and arrive at it from outside.
 */
final class Meetings {

    private static final VarHandle LOCK = JdkInternals.field(CyclicBarrier.class.getName(), "lock");
    private static final VarHandle GENERATION = JdkInternals.field(CyclicBarrier.class.getName(), "generation");
    private static final VarHandle BROKEN = JdkInternals.field(CyclicBarrier.class.getName() + "$Generation", "broken");
    private static final VarHandle PHASER = JdkInternals.field(Phaser.class.getName() + "$QNode", "phaser");
    private static final VarHandle PHASE = JdkInternals.field(Phaser.class.getName() + "$QNode", "phase");

    private static final List<Offer> OFFERS = new ArrayList<>();

    private static final class Offer {
        private final Exchanger<?> place;
        private final String host = WorldThread.world().host();
        private final Object process = Statics.current();

        /** First what its thread gives, then what that gets. */
        private @Nullable Object item;

        private volatile boolean taken;

        private Offer(Exchanger<?> place, @Nullable Object item) {
            this.place = place;
            this.item = item;
        }

        /** The thread of a process that has crashed stays where it is until the run ends. */
        private boolean isSucceededBy(Offer later) {
            return host.equals(later.host) && process != later.process;
        }
    }

    private Meetings() {}

    static void awaitParties(Condition trip, CyclicBarrier barrier) throws InterruptedException {
        awaitPartiesFor(trip, Long.MAX_VALUE, barrier);
    }

    /** Returns 0 when the time is up. */
    static long awaitPartiesFor(Condition trip, long nanos, CyclicBarrier barrier) throws InterruptedException {
        Object generation = GENERATION.get(barrier);
        BooleanSupplier over = () -> GENERATION.get(barrier) != generation || (boolean) BROKEN.get(generation);
        ReentrantLock lock = (ReentrantLock) LOCK.get(barrier);
        int holds = lock.getHoldCount();
        for (int i = 0; i < holds; i++) lock.unlock();
        try {
            return ThreadSignals.awaitTogether(WorldThread.world(), over, nanos) ? nanos : 0;
        } finally {
            for (int i = 0; i < holds; i++) Instances.lock(lock);
        }
    }

    /** @param node in which a phaser keeps a thread that waits */
    static void awaitPhase(Object node) {
        awaitPhaseFor(node, Long.MAX_VALUE);
    }

    static void awaitPhaseFor(Object node, long nanos) {
        Phaser phaser = (Phaser) PHASER.get(node);
        int phase = (int) PHASE.get(node);
        park(() -> phaser.getPhase() != phase, nanos);
    }

    /** A publisher that was given no executor has the JVM's common pool, also one that was made before the run. */
    static void publish(Executor executor, Runnable task) {
        (executor == ForkJoinPool.commonPool() ? WorldForkPool.Common.POOL : executor).execute(task);
    }

    /** A publisher that waits would do what real threads have left in that pool. */
    static void helpNobody(Executor executor, ForkJoinPool.ManagedBlocker buffer) {}

    static void awaitRoom(ForkJoinPool.ManagedBlocker buffer) {
        awaitRoomFor(buffer, Long.MAX_VALUE);
    }

    static void awaitRoomFor(ForkJoinPool.ManagedBlocker buffer, long nanos) {
        park(buffer::isReleasable, nanos);
    }

    /** As {@code LockSupport} does, it returns at an interrupt and leaves the flag. */
    private static void park(BooleanSupplier over, long nanos) {
        try {
            ThreadSignals.awaitTogether(WorldThread.world(), over, nanos);
        } catch (InterruptedException e) {
            ThreadSignals.own().interrupt();
        }
    }

    static @Nullable Object exchange(Exchanger<?> place, @Nullable Object item)
            throws InterruptedException, TimeoutException {
        return exchangeWithin(place, item, Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    }

    static @Nullable Object exchangeWithin(Exchanger<?> place, @Nullable Object item, long time, TimeUnit unit)
            throws InterruptedException, TimeoutException {
        Surroundings here = WorldThread.world();
        long nanos = unit.toNanos(time);
        ThreadSignals.check(here);
        Offer mine = new Offer(place, item);
        synchronized (OFFERS) {
            for (Offer other : OFFERS) {
                if (other.place != place || other.taken || other.isSucceededBy(mine)) continue;
                Object given = other.item;
                other.item = item;
                other.taken = true;
                return given;
            }
            OFFERS.add(mine);
        }
        try {
            if (!ThreadSignals.await(here, () -> mine.taken, nanos)) throw new TimeoutException();
            return mine.item;
        } finally {
            synchronized (OFFERS) {
                OFFERS.remove(mine);
            }
        }
    }
}
