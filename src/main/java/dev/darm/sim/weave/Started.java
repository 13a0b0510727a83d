package dev.darm.sim.weave;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** Threads that a program starts in a world: what they do is a step of the machine, which goes on where it waits. */
final class Started {

    private static final class Life {
        private final ThreadSignals signals;
        private volatile boolean ended;

        private Life(Thread thread) {
            signals = new ThreadSignals(thread);
        }
    }

    private static final Map<Thread, Life> LIVES = Collections.synchronizedMap(new WeakHashMap<>());

    private Started() {}

    static Thread start(Surroundings here, Thread thread, Runnable work) {
        requireRepeatable(here, "a thread '" + thread.getName() + "' that a class starts while it is initialised");
        Life life = new Life(thread);
        if (LIVES.putIfAbsent(thread, life) != null) throw new IllegalThreadStateException("started twice");
        here.executor().execute(() -> {
            ThreadValues.of(thread, life.signals).run(() -> PoolWork.run(() -> handling(thread, work)));
            life.ended = true;
        });
        return thread;
    }

    /** A thread that has no handler of its own names its group. */
    private static void handling(Thread thread, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            Thread.UncaughtExceptionHandler handler = thread.getUncaughtExceptionHandler();
            if (handler == null || handler instanceof ThreadGroup) throw e;
            handler.uncaughtException(thread, e);
        }
    }

    static boolean isKnown(Thread thread) {
        return LIVES.containsKey(thread);
    }

    static @Nullable ThreadSignals signals(Thread thread) {
        Life life = LIVES.get(thread);
        return life == null ? null : life.signals;
    }

    /** Whether a thread that was started in a world is at its end. */
    static boolean hasEnded(Thread thread) {
        Life life = LIVES.get(thread);
        return life == null || life.ended;
    }

    /** A class is initialised once in a JVM, so what it begins then would be missing in all runs but the first: that fails the run. */
    static void requireRepeatable(Surroundings here, String what) {
        Optional<String> type = initialised();
        if (type.isPresent())
            throw LostClasses.leak(
                    here,
                    "%s (%s, which later runs of this JVM cannot use either; begin that work in a method, or switch it off where a library does it)"
                            .formatted(what, type.get()));
    }

    /** Whether a class is being initialised once for the JVM; one that each process initialises for itself is not, whoever uses it first. */
    static boolean inInitialiser() {
        return initialised().isPresent();
    }

    /** The name of the innermost such class. */
    static Optional<String> initialised() {
        return StackWalker.getInstance()
                .walk(frames -> frames.takeWhile(frame -> !frame.getMethodName().equals(FirstUses.METHOD))
                        .filter(frame -> frame.getMethodName().equals(ProcessBound.INITIALISER))
                        .map(StackWalker.StackFrame::getClassName)
                        .findFirst());
    }
}
