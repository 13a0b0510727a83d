package dev.darm.sim.weave;

import java.lang.invoke.VarHandle;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The values that the {@link ThreadLocal}s of one simulated thread have, and its name. A few real threads carry all simulated ones of all machines, so a carrier is given these for
 * the time of a step. A step that waits keeps its carrier, and with it its values.
 */
public final class ThreadValues {

    /** The threads of one pool that have nothing to do; the last to come is the first to go, so one that works alone always finds its own values. */
    public static final class Idle {
        private final ArrayDeque<ThreadValues> threads = new ArrayDeque<>();

        /** Does {@code work} on one of them, or on a new one. */
        public void run(Runnable work) {
            ThreadValues thread = threads.isEmpty() ? new ThreadValues() : threads.pop();
            thread.run(work);
            thread.signals.clear();
            threads.push(thread);
        }
    }

    private static final class Fields {
        static final VarHandle OWN = JdkInternals.field(Thread.class.getName(), "threadLocals");
        static final VarHandle INHERITED = JdkInternals.field(Thread.class.getName(), "inheritableThreadLocals");
        static final VarHandle INTERRUPTED = JdkInternals.field(Thread.class.getName(), "interrupted");
        static final VarHandle NAME = JdkInternals.field(Thread.class.getName(), "name");
    }

    /** Simulated threads are numbered as they are made, in each run from the same number on. */
    private static final AtomicLong NUMBERS = new AtomicLong(1);

    /** Those of threads that a program has made. */
    private static final Map<Thread, Long> OF_THREADS = Collections.synchronizedMap(new WeakHashMap<>());

    private long number;
    private String name;
    private ThreadSignals signals;
    private @Nullable Object own;
    private @Nullable Object inherited;

    public ThreadValues() {
        this(NUMBERS.getAndIncrement(), new ThreadSignals());
    }

    private ThreadValues(long number, ThreadSignals signals) {
        this.signals = signals;
        this.number = number;
        this.name = "darm-sim-" + number;
    }

    static void reset() {
        NUMBERS.set(1);
        OF_THREADS.clear();
    }

    /** The id of {@code thread} in a world: that of a carrier would tell how many threads the JVM has made. */
    static long id(Thread thread) {
        return thread instanceof WorldThread carrier
                ? carrier.number()
                : OF_THREADS.computeIfAbsent(thread, _ -> NUMBERS.getAndIncrement());
    }

    /** Those of a thread that was made and is not started: what it has inherited from its maker. */
    static ThreadValues of(Thread thread, ThreadSignals signals) {
        ThreadValues values = new ThreadValues(id(thread), signals);
        values.name = thread.getName();
        values.inherited = Fields.INHERITED.get(thread);
        return values;
    }

    /** The flag of a thread that is not started, whatever its class makes of the methods. */
    static boolean isInterrupted(Thread thread) {
        return (boolean) Fields.INTERRUPTED.getVolatile(thread);
    }

    static void setInterrupted(Thread thread, boolean flag) {
        Fields.INTERRUPTED.setVolatile(thread, flag);
    }

    /** Does {@code work} as this thread. */
    public void run(Runnable work) {
        exchange();
        try {
            work.run();
        } finally {
            exchange();
        }
    }

    private void exchange() {
        Thread carrier = Thread.currentThread();
        if (carrier instanceof WorldThread ours) {
            number = ours.carry(number);
            signals = ours.carry(signals);
            // setName would call the system twice a step
            name = (String) Fields.NAME.getAndSet(carrier, name);
        }
        own = Fields.OWN.getAndSet(carrier, own);
        inherited = Fields.INHERITED.getAndSet(carrier, inherited);
    }
}
