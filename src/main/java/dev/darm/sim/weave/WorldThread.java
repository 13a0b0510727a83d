package dev.darm.sim.weave;

import java.lang.invoke.MethodHandle;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A thread of a simulated world; of all that a world has, one runs at any time. */
public class WorldThread extends Thread implements InstantSource, Function<String, MethodHandle> {

    /** The worlds that the calling thread has made and not closed. */
    private static final ThreadLocal<Set<Surroundings>> DRIVEN =
            ThreadLocal.withInitial(() -> Collections.newSetFromMap(new WeakHashMap<>()));

    private static final int SPARED = 1 << 16;

    /** Whether any thread of this JVM was given up; till then a loop's turn costs one look at this. */
    private static volatile boolean anyGivenUp;

    private final Surroundings surroundings;
    private final HeldLocks held = new HeldLocks();
    private final Spins spins = new Spins();

    /** Those of the simulated thread which it carries, and the process of that. */
    private ThreadSignals signals = new ThreadSignals();

    private @Nullable Object process;

    /** Throws what unwinds the thread's stack, once it is given up. */
    private volatile @Nullable Runnable unwinding;

    /** Times that it goes on without a look at its stack, which takes far longer than the turn of a loop. */
    private int spared;

    /** How many calls of {@link #uncounted} it is in. */
    private int uncounted;

    /** Whether a static initialiser has begun on it since it was last seen to be in none. */
    private boolean mayInitialise;

    /** That of the simulated thread which it carries. */
    private long number;

    public WorldThread(Surroundings surroundings, Runnable work, String name) {
        super(null, work, name, 2L << 20);
        this.surroundings = surroundings;
        setDaemon(true);
    }

    public final Surroundings surroundings() {
        return surroundings;
    }

    /** The time of its world, for {@link JdkClasses}. */
    @Override
    public final Instant instant() {
        return Seam.instant(Kept.wallNanos(surroundings, Surroundings::glance));
    }

    /** The stand-in of that name, for {@link JdkChange}. */
    @Override
    public final MethodHandle apply(String standIn) {
        return JdkCalls.standIn(standIn);
    }

    /** With the id of the simulated thread which it carries: its own would tell how many threads the JVM has made. */
    @Override
    public final String toString() {
        return "Thread[#" + number + "," + getName() + "," + NORM_PRIORITY + ",main]";
    }

    public final HeldLocks held() {
        return held;
    }

    final Spins spins() {
        return spins;
    }

    final ThreadSignals signals() {
        return signals;
    }

    /** A program may keep a carrier longer than that carries its thread. */
    final @Nullable ThreadSignals signalsInThisProcess() {
        return process == Statics.current() || this == Thread.currentThread() ? signals : null;
    }

    /** The calling thread, which is this one, takes up {@code next}; returns those that it had. */
    final ThreadSignals carry(ThreadSignals next) {
        ThreadSignals before = signals;
        before.leave();
        signals = next;
        process = Statics.current();
        next.enter();
        return before;
    }

    /** The calling thread, which is this one, begins to wait within its step. */
    public final void pause() {
        held.refresh();
        signals.leave();
    }

    /** The same when it goes on. */
    protected final void goOn() {
        signals.enter();
    }

    /**
     * Gives up the step that this thread is in, which takes too long. It ends with the next turn of a loop of the application, or when it asks for its world, so that
     * it touches nothing of a later run.
     *
     * @param unwind throws, on this thread
     */
    public final void giveUp(Runnable unwind) {
        unwinding = unwind;
        anyGivenUp = true;
    }

    private void endIfGivenUp() {
        Runnable unwind = unwinding;
        if (unwind == null || spared-- > 0) return;
        // a class whose initialiser fails is lost to all later runs
        if (Started.inInitialiser()) spared = SPARED;
        else unwind.run();
    }

    /** Called before a loop of the application or its tests goes round again. */
    public static void turning() {
        if (anyGivenUp && Thread.currentThread() instanceof WorldThread thread) thread.endIfGivenUp();
    }

    /** Called where a static initialiser begins. */
    public static void initialising() {
        if (Thread.currentThread() instanceof WorldThread thread) thread.mayInitialise = true;
    }

    /** The name of the class that the calling thread {@linkplain Started#initialised initialises}, of those that {@link Initialisers} know. */
    static Optional<String> initialised() {
        if (!(Thread.currentThread() instanceof WorldThread thread) || !thread.mayInitialise) return Optional.empty();
        Optional<String> type = Started.initialised();
        thread.mayInitialise = type.isPresent();
        return type;
    }

    final long number() {
        return number;
    }

    /** Returns that of the simulated thread which it carried before. */
    final long carry(long thread) {
        long before = number;
        number = thread;
        return before;
    }

    /** The result of {@code work}; the efforts that it declares take no virtual time. */
    static <T> T uncounted(Supplier<T> work) {
        if (!(Thread.currentThread() instanceof WorldThread thread)) return work.get();
        thread.uncounted++;
        try {
            return work.get();
        } finally {
            thread.uncounted--;
        }
    }

    /** Whether an effort that the calling thread declares now takes virtual time. */
    static boolean counts() {
        return Thread.currentThread() instanceof WorldThread thread && thread.uncounted == 0;
    }

    /** Puts into the logger's context where in the run a line is logged. */
    protected void logging() {}

    /** The calling thread, such as that of a test, makes {@code world}. */
    public static void drive(Surroundings world) {
        DRIVEN.get().add(world);
    }

    /** The calling thread closes {@code world}. */
    public static void release(Surroundings world) {
        DRIVEN.get().remove(world);
    }

    /** The worlds that the calling thread drives from outside. */
    static Set<Surroundings> driven() {
        return DRIVEN.get();
    }

    /** Whether the calling thread belongs to no world, and drives one from outside. */
    static boolean drives() {
        return here() == null && !DRIVEN.get().isEmpty();
    }

    /** The world of the calling thread, which belongs to one. */
    static Surroundings world() {
        return Objects.requireNonNull(here(), "a world");
    }

    /** The world that the calling thread belongs to, or null. */
    public static @Nullable Surroundings here() {
        if (!(Thread.currentThread() instanceof WorldThread thread)) return null;
        thread.endIfGivenUp();
        return thread.surroundings;
    }
}
