package dev.darm.sim.weave;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** In place of {@code LockSupport}: a thread of a world parks in virtual time. */
public final class Parking {

    private Parking() {}

    public static void park() {
        if (Thread.currentThread() instanceof WorldThread me) me.signals().park(me.surroundings(), Long.MAX_VALUE);
        else LockSupport.park();
    }

    public static void park(Object blocker) {
        if (Thread.currentThread() instanceof WorldThread me) me.signals().park(me.surroundings(), Long.MAX_VALUE);
        else LockSupport.park(blocker);
    }

    public static void parkNanos(long nanos) {
        if (Thread.currentThread() instanceof WorldThread me) me.signals().park(me.surroundings(), nanos);
        else LockSupport.parkNanos(nanos);
    }

    public static void parkNanos(Object blocker, long nanos) {
        if (Thread.currentThread() instanceof WorldThread me) me.signals().park(me.surroundings(), nanos);
        else LockSupport.parkNanos(blocker, nanos);
    }

    public static void unpark(@Nullable Thread thread) {
        ThreadSignals signals = thread instanceof WorldThread carrier
                ? carrier.signals()
                : thread == null ? null : Started.signals(thread);
        if (signals == null) LockSupport.unpark(thread);
        else signals.permit();
    }
}
