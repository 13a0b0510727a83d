package dev.darm.sim.weave;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Monitors in a world: whoever wants to enter one that another step keeps, or waits to be notified, does so in virtual time. */
public final class Monitors {

    private static final List<Waiting> WAITING = new ArrayList<>();

    private static final class Waiting {
        private final Object monitor;
        private final Object process = Statics.current();
        private volatile boolean told;

        private Waiting(Object monitor) {
            this.monitor = monitor;
        }

        private boolean isHere() {
            return process == Statics.current();
        }
    }

    private Monitors() {}

    /** Called before {@code monitor} is entered, by a block or a method that is {@code synchronized}, or a lock is taken. */
    public static void entering(@Nullable Object monitor) {
        if (monitor == null) return;
        if (Thread.currentThread() instanceof WorldThread me) {
            me.surroundings().awaitFree(monitor);
            me.held().add(monitor);
        } else if (WorldThread.drives()) for (Surroundings world : WorldThread.driven()) world.awaitFree(monitor);
    }

    /** @param nanos of virtual time at most */
    static void await(Surroundings here, Object monitor, long nanos) throws InterruptedException {
        requireHeld(monitor);
        Waiting mine = new Waiting(monitor);
        synchronized (WAITING) {
            WAITING.add(mine);
        }
        try {
            ThreadSignals.awaitIn(here, monitor, () -> mine.told, nanos);
        } finally {
            synchronized (WAITING) {
                WAITING.remove(mine);
            }
        }
    }

    /** Tells all, or who has waited longest: in this process if any does, for a static monitor is also that of processes that have crashed. */
    static void tell(Object monitor, boolean all) {
        requireHeld(monitor);
        synchronized (WAITING) {
            Waiting first = null;
            for (Waiting one : WAITING) {
                if (one.monitor != monitor || one.told) continue;
                if (all) one.told = true;
                else if (first == null || !first.isHere() && one.isHere()) first = one;
            }
            if (first != null) first.told = true;
        }
    }

    private static void requireHeld(Object monitor) {
        if (!Thread.holdsLock(monitor)) throw new IllegalMonitorStateException("current thread is not owner");
    }
}
