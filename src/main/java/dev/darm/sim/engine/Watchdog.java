package dev.darm.sim.engine;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Looks, in real time, whether a step takes longer than it should: an endless loop or a call that waits for the real world. */
final class Watchdog {

    /** While an incarnation starts, the JVM loads thousands of classes: so many times as long. */
    private static final long PATIENCE_WITH_A_START = 24;

    private static final long STEPS_OF_A_START = 5_000;

    /**
     * A step is judged by the processor time of its thread, so that neither a busy machine nor a long collection ends a run. One that takes none,
     * as in a call to the system, has so many times as long.
     */
    private static final long PATIENCE_WITHOUT_A_CORE = 24;

    /** A step whose thread waits or is blocked all that time waits for what no event of the run brings. */
    private static final long WAITS_NANOS = 2_000_000_000;

    private static final long LOOK_NANOS = 50_000_000;

    /** A step may stand still as long as whoever debugs it looks at it. */
    private static final boolean DEBUGGED = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(option -> option.contains("jdwp"));

    private final Engine engine;
    private final Duration longest;
    private final Thread watched = new Thread(this::watch, "darm-sim-watchdog");
    private volatile boolean running;
    private volatile boolean ended;

    /** Whether the watch may wait to be woken. A run stands still many times a second, and to wake a thread costs more than a step. */
    private volatile boolean asleep;

    /**
     * Steps begun and ended: odd while one runs. Written before and after each step, so without the fences of a volatile
     * field, which cost more than the rest of the bookkeeping; the watch may see it late, which it can bear.
     */
    private final AtomicLong turns = new AtomicLong();

    private long turn;
    private @Nullable Machine machine;
    private @Nullable Object actor;
    private @Nullable Thread worker;
    private boolean started;

    /** The time of a core that the watched thread had taken when it was looked at last. */
    private long cpuNanos;

    Watchdog(Engine engine, Duration longest) {
        this.engine = engine;
        this.longest = longest;
        watched.setDaemon(true);
    }

    void start() {
        if (DEBUGGED) return;
        running = true;
        if (asleep) LockSupport.unpark(watched);
        else if (!started) {
            started = true;
            watched.start();
        }
    }

    void stop() {
        running = false;
    }

    void end() {
        turns.lazySet(++turn);
    }

    void begin(Machine of) {
        worker = Thread.currentThread();
        actor = null;
        machine = of;
        turns.lazySet(++turn);
    }

    /** The step is a delivery to {@code path}. */
    void at(Object path) {
        actor = path;
    }

    @Nullable
    Object actor() {
        return actor;
    }

    void close() {
        ended = true;
        LockSupport.unpark(watched);
    }

    private void watch() {
        long seen = -1;
        long since = System.nanoTime();
        long worked = since;
        long cpuSince = -1;
        long pause = Math.clamp(longest.toNanos() / 10, 1_000_000, LOOK_NANOS);
        while (!ended) {
            asleep = true;
            if (!running) LockSupport.park(this);
            asleep = false;
            if (!ended) LockSupport.parkNanos(this, pause);
            long count = turns.get();
            Machine at = machine;
            if (!running || at == null || count % 2 == 0 || count != seen) {
                seen = count;
                since = System.nanoTime();
                worked = since;
                cpuSince = -1;
                continue;
            }
            Thread of = worker;
            if (of == null || works(of)) worked = System.nanoTime();
            else if (System.nanoTime() - worked > WAITS_NANOS) {
                String why = Standstill.of(of);
                if (!why.isEmpty()) {
                    bark(at, why);
                    return;
                }
                worked = System.nanoTime();
            }
            long limit = longest.toNanos() * (at.steps() < STEPS_OF_A_START ? PATIENCE_WITH_A_START : 1);
            if (cpuSince < 0) cpuSince = cpuNanos;
            if (cpuNanos - cpuSince > limit || (System.nanoTime() - since) / PATIENCE_WITHOUT_A_CORE > limit) {
                bark(
                        at,
                        "takes more than " + TimeUnit.NANOSECONDS.toMillis(limit)
                                + " ms of processor time, or stands still; a loop that waits for another thread must call Thread.onSpinWait()");
                return;
            }
        }
    }

    /** Whether the thread runs and has taken time of a core since it was asked for last; one that waits for a class to be initialised only says that it runs. */
    private boolean works(Thread thread) {
        long before = cpuNanos;
        cpuNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
        return thread.getState() == Thread.State.RUNNABLE && cpuNanos != before;
    }

    private void bark(Machine at, String what) {
        StringBuilder stack = new StringBuilder();
        Thread stuck = worker;
        if (stuck != null)
            for (StackTraceElement frame : stuck.getStackTrace())
                stack.append("\n    at ").append(frame);
        if (stack.indexOf("HashMap$TreeNode") >= 0)
            stack.append(
                    "\nIn a run all objects without a hashCode of their own have the same, so a map with thousands of them for keys is slow:"
                            + " give them one, or the step more time by longestStep.");
        Object whom = actor;
        SimulationFailed slow = new SimulationFailed("a step of %s%s %s (step %d, seed %d):%s"
                .formatted(
                        at,
                        whom == null ? "" : ", a delivery to " + whom + ",",
                        what,
                        engine.steps(),
                        engine.options().seed().seed(),
                        stack));
        System.err.println("darm: " + slow.getMessage());
        engine.abandon(slow);
        if (stuck instanceof Loop loop) loop.giveUp();
    }
}
