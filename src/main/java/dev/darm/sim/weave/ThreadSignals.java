package dev.darm.sim.weave;

import java.lang.ref.WeakReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The interrupt and the permit of one simulated thread. While the thread runs, its carrier has the interrupt too, for the JDK looks there; while it
 * waits or lets another run on that carrier, it is here only.
 */
final class ThreadSignals {

    /** After so many interrupts in a row without a wait, others get a turn: the thread may go round until one of them stops it. */
    private static final int MOST_IN_A_ROW = 100;

    private static final long TURN_NANOS = 1_000_000;

    /** In nanoseconds: the slack of Linux's timers. A loop that parks for one nanosecond would never get anywhere. */
    private static final long SHORTEST_PARK = 50_000;

    /** The thread that the program has made, if it has; that has the flag then. */
    private final @Nullable WeakReference<Thread> made;

    private volatile boolean interrupted;
    private volatile boolean permitted;

    /** Whether the carrier was given the flag. */
    private boolean lent;

    /** Whether it has asked for {@link Thread#currentThread}, so that who names its carrier may mean it. */
    private boolean named;

    private int inARow;

    ThreadSignals() {
        made = null;
    }

    ThreadSignals(Thread thread) {
        made = new WeakReference<>(thread);
    }

    /** Those of the calling thread, which is one of a world. */
    static ThreadSignals own() {
        return ((WorldThread) Thread.currentThread()).signals();
    }

    /** Those of {@code thread}; null where it is none of the running process. */
    static @Nullable ThreadSignals of(Thread thread) {
        if (!(thread instanceof WorldThread carrier)) return Started.signals(thread);
        ThreadSignals carried = carrier.signalsInThisProcess();
        return carried != null && (carried.named || carrier == Thread.currentThread()) ? carried : null;
    }

    void name() {
        named = true;
    }

    private boolean isSet() {
        return made != null && made.get() instanceof Thread thread ? ThreadValues.isInterrupted(thread) : interrupted;
    }

    private void set(boolean flag) {
        if (made != null && made.get() instanceof Thread thread) ThreadValues.setInterrupted(thread, flag);
        else interrupted = flag;
    }

    /** The thread goes on, on the calling one. */
    void enter() {
        lent = isSet();
        if (lent) Thread.currentThread().interrupt();
    }

    /** The calling thread stops carrying it for now. */
    void leave() {
        boolean carried = Thread.interrupted();
        if (carried != lent) set(carried);
        lent = false;
    }

    void interrupt() {
        set(true);
        if (Thread.currentThread() instanceof WorldThread me && me.signals() == this) enter();
    }

    /** As a pool does between two tasks of a thread, which does not run. */
    void clear() {
        if (interrupted) interrupted = false;
        named = false;
    }

    void permit() {
        permitted = true;
    }

    /** Waits for {@link #permit} or an interrupt, in virtual time. */
    void park(Surroundings here, long nanos) {
        Thread carrier = Thread.currentThread();
        settle();
        here.await(
                () -> permitted || isSet() || carrier.isInterrupted(),
                nanos > 0 ? Math.max(SHORTEST_PARK, nanos) : nanos);
        permitted = false;
    }

    private void settle() {
        leave();
        enter();
    }

    /** As {@link Thread#interrupted}, for the calling thread, whose these are. */
    boolean take() {
        leave();
        boolean was = isSet();
        if (was) set(false);
        return was;
    }

    /** Throws where the calling thread is interrupted, which it then is no longer. */
    static void check(Surroundings here) throws InterruptedException {
        ThreadSignals own = own();
        if (!own.take()) {
            own.inARow = 0;
            return;
        }
        if (++own.inARow % MOST_IN_A_ROW == 0) here.await(() -> false, TURN_NANOS);
        throw new InterruptedException();
    }

    /** {@link Surroundings#await} for a wait that an interrupt ends. */
    static boolean await(Surroundings here, BooleanSupplier done, long nanos) throws InterruptedException {
        check(here);
        if (done.getAsBoolean()) return true;
        here.await(orInterrupted(done), nanos);
        return held(here, done);
    }

    /** The same for {@link Surroundings#awaitTogether}. */
    static boolean awaitTogether(Surroundings here, BooleanSupplier done, long nanos) throws InterruptedException {
        check(here);
        if (done.getAsBoolean()) return true;
        here.awaitTogether(orInterrupted(done)::getAsBoolean, nanos);
        return held(here, done);
    }

    /** The same for {@link Surroundings#awaitIn}. The flag of a carrier comes and goes there by real time, so it ends no wait. */
    static void awaitIn(Surroundings here, Object monitor, BooleanSupplier done, long nanos)
            throws InterruptedException {
        check(here);
        ThreadSignals own = own();
        here.awaitIn(monitor, () -> done.getAsBoolean() || own.isSet(), nanos);
        held(here, done);
    }

    /** The JDK's own futures interrupt the carrier. */
    private static BooleanSupplier orInterrupted(BooleanSupplier done) {
        ThreadSignals own = own();
        Thread carrier = Thread.currentThread();
        return () -> done.getAsBoolean() || own.isSet() || carrier.isInterrupted();
    }

    private static boolean held(Surroundings here, BooleanSupplier done) throws InterruptedException {
        if (done.getAsBoolean()) return true;
        check(here);
        return false;
    }
}
