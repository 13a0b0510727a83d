package dev.darm.sim.engine;

import dev.darm.sim.trace.VirtualTime;
import dev.darm.sim.weave.WorldThread;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import scala.util.control.ControlThrowable;

/** A thread that runs the engine's loop while it holds the baton. */
final class Loop extends WorldThread {

    private static final long LONGEST_END_MILLIS = 1_000;

    /** More waits than the finally blocks of one stack have. */
    private static final int MOST_TIMES_GONE = 1_000;

    final Machine.Step step = new Machine.Step();
    boolean inStep;

    /** Whether the step, of a machine that is gone, is taken back, since another wants a monitor that it keeps. */
    boolean unwinds;

    private volatile boolean ended;
    private int timesGone;
    private final Engine engine;

    Loop(Engine engine, int number) {
        super(engine, () -> {}, "darm-sim-" + number);
        this.engine = engine;
    }

    @Override
    public void run() {
        engine.baton().awaitTurn();
        try {
            engine.loop(this);
        } catch (Throwable e) {
            // outside of a step: whoever made the engine would wait for ever
            engine.abandon(e);
        }
    }

    /** By these names a pattern of the logger finds them: {@code %X{simTime}}. */
    @Override
    protected void logging() {
        if (!inStep) return;
        MDC.put("simTime", VirtualTime.text(engine.localNow()));
        MDC.put("simNode", String.valueOf(step.machine));
        MDC.put("simSeed", Long.toString(engine.options().seed().seed()));
        MDC.put("simStep", Long.toString(engine.steps()));
    }

    /** Goes on with a step that has waited. */
    void resume(Machine machine, int incarnation, long now) {
        step.begin(machine, now);
        step.incarnation = incarnation;
        step.cpu = 0;
        goOn();
    }

    void wake() {
        LockSupport.unpark(this);
    }

    /** Ends the thread, which waits for a turn that never comes: what is on its stack is unwound, and can be collected. */
    void end() {
        ended = true;
        wake();
        try {
            join(LONGEST_END_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the step that the thread is in, as soon as that can be done. */
    void giveUp() {
        giveUp(() -> {
            throw Baton.unchecked(new Gone());
        });
        // it may end a wait
        interrupt();
    }

    boolean isEnded() {
        return ended;
    }

    /** Throws {@link Gone}. A loop that catches everything and waits again would keep a processor busy for good: it sleeps instead. */
    private RuntimeException gone() {
        while (timesGone == MOST_TIMES_GONE) {
            Thread.interrupted();
            LockSupport.park(this);
        }
        timesGone++;
        return Baton.unchecked(new Gone());
    }

    /** Unwinds the stack of a step that nobody waits for any more; Scala's and Akka's handlers of failures let it through. */
    static final class Gone extends ControlThrowable {
        private static final long serialVersionUID = 1L;
    }

    /** Who may run; exactly one thread at any time. */
    static final class Baton {
        private volatile @Nullable Thread holder;
        private volatile boolean closed;

        Baton(Thread first) {
            holder = first;
        }

        boolean held() {
            return holder == Thread.currentThread();
        }

        void pass(Thread to) {
            holder = to;
            LockSupport.unpark(to);
        }

        /** Lets {@code to} run until it is the caller's turn again. */
        void lend(Thread to) {
            pass(to);
            awaitTurn();
        }

        /** @throws Gone when the calling thread is {@linkplain Loop#end ended} */
        void awaitTurn() {
            while (holder != Thread.currentThread()) {
                if (Thread.currentThread() instanceof Loop loop && loop.isEnded()) throw loop.gone();
                LockSupport.park(this);
            }
        }

        /** The same for a caller that holds {@code monitor} and lets others have it meanwhile. */
        void awaitTurnIn(Object monitor) {
            boolean interrupted = false;
            while (holder != Thread.currentThread()) {
                if (Thread.currentThread() instanceof Loop loop && loop.isEnded()) throw loop.gone();
                try {
                    // whoever has the baton then does not have the monitor, so nobody can notify this thread of its
                    // turn
                    monitor.wait(1);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
            if (interrupted) Thread.currentThread().interrupt();
        }

        @SuppressWarnings("unchecked")
        static <T extends Throwable> RuntimeException unchecked(Throwable gone) throws T {
            throw (T) gone;
        }

        /** Returns when the calling thread holds the baton, or when nobody will again. */
        void awaitTurnOrEnd() {
            while (holder != Thread.currentThread() && !closed) LockSupport.park(this);
        }

        void close() {
            holder = null;
            closed = true;
        }
    }
}
