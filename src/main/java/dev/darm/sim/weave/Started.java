package dev.darm.sim.weave;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/** Threads that a program starts in a world: what they do is a step of the machine, which goes on where it waits. */
final class Started {

    /** Whether each has ended. */
    private static final Map<Thread, boolean[]> ENDED = Collections.synchronizedMap(new WeakHashMap<>());

    private Started() {}

    static Thread start(Surroundings here, Thread thread, Runnable work) {
        requireRepeatable(here, "a thread that a class starts while it is initialised, '" + thread.getName() + "',");
        boolean[] ended = new boolean[1];
        if (ENDED.putIfAbsent(thread, ended) != null) throw new IllegalThreadStateException("started twice");
        here.executor().execute(() -> {
            ThreadValues.of(thread).run(() -> PoolWork.run(work));
            ended[0] = true;
        });
        return thread;
    }

    static boolean isKnown(Thread thread) {
        return ENDED.containsKey(thread);
    }

    /** Whether a thread that was started in a world is at its end. */
    static boolean hasEnded(Thread thread) {
        boolean[] ended = ENDED.get(thread);
        return ended == null || ended[0];
    }

    /** A class is initialised once in a JVM, so what it begins then would be missing in all runs but the first: that fails the run. */
    static void requireRepeatable(Surroundings here, String what) {
        if (inInitialiser()) throw here.leak(what);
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
