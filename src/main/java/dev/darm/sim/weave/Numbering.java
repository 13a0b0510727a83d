package dev.darm.sim.weave;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The numbers that the JDK counts for a whole JVM, for {@link JdkCalls}: each process of a world counts for itself. What a class makes while it is initialised has
 * the first number and is not counted, for later runs would lack it.
 */
final class Numbering {

    private static final Map<Object, Numbering> OF_PROCESSES = Collections.synchronizedMap(new WeakHashMap<>());

    private static final class Pool {
        private final int number;
        private int threads;

        private Pool(int number) {
            this.number = number;
        }
    }

    /** Numbered by their first threads, for a static field may keep a factory from run to run. */
    private final Map<ThreadFactory, Pool> pools = new IdentityHashMap<>();

    private int threads;
    private long records;

    private Numbering() {}

    static void reset() {
        OF_PROCESSES.clear();
    }

    private static Numbering own() {
        return Started.inInitialiser()
                ? new Numbering()
                : OF_PROCESSES.computeIfAbsent(Statics.current(), _ -> new Numbering());
    }

    /** For a thread without a name. */
    static int nextThread() {
        return own().threads++;
    }

    /** As {@code Executors.defaultThreadFactory()} makes it. */
    static Thread newThread(ThreadFactory factory, @Nullable Runnable work) {
        Map<ThreadFactory, Pool> pools = own().pools;
        Pool pool = pools.get(factory);
        if (pool == null) pools.put(factory, pool = new Pool(pools.size() + 1));
        Thread thread = new Thread(work, "pool-" + pool.number + "-thread-" + ++pool.threads);
        thread.setDaemon(false);
        thread.setPriority(Thread.NORM_PRIORITY);
        return thread;
    }

    static long nextRecord(AtomicLong real) {
        return own().records++;
    }

    // ---- the three parts of a UID; two are drawn, so that it is unique also where a class keeps it

    static int uniqueOfUid(int real) {
        return (int) Seam.seed();
    }

    static long timeOfUid(long real) {
        return Facts.WRITTEN_MILLIS;
    }

    static short countOfUid(short real) {
        return (short) Seam.seed();
    }
}
