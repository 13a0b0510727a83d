package dev.darm.sim.weave;

import java.util.ArrayList;
import java.util.List;

/** The threads that a process has done when it ends by itself; a power cut leaves it no time for them. */
public final class ShutdownHooks {

    private final List<Thread> hooks = new ArrayList<>();
    private boolean ending;

    /**
     * Whether the hook that is being added is for this process alone: the application's, its tests' or one of Akka's, which has one for each actor system. Other
     * libraries add one for the whole JVM, and remember that they did. Here that would end what they do for all nodes, and be missing in the next run.
     */
    static boolean isOfProcess() {
        return !Started.inInitialiser()
                && Origin.caller()
                        .map(type -> type.getName().startsWith("akka.") || Origin.of(type) != Origin.LIBRARY)
                        .orElse(false);
    }

    void add(Thread hook) {
        requireGoing();
        if (hooks.contains(hook)) throw new IllegalArgumentException("Hook previously registered");
        hooks.add(hook);
    }

    boolean remove(Thread hook) {
        requireGoing();
        return hooks.remove(hook);
    }

    /** Whether the process has begun to end. */
    public boolean areUnderWay() {
        return ending;
    }

    private void requireGoing() {
        if (ending) throw new IllegalStateException("Shutdown in progress");
    }

    /** Has them done, each in a step of its own, and then {@code over}; nothing when that is under way. */
    public void run(Surroundings here, Runnable over) {
        if (ending) return;
        ending = true;
        if (hooks.isEmpty()) over.run();
        int[] left = {hooks.size()};
        for (Thread hook : hooks)
            here.executor().execute(() -> {
                PoolWork.run(hook);
                if (--left[0] == 0) over.run();
            });
    }

    /** In place of {@code System.exit}, which does not return either. */
    static void exit(Surroundings here, int status) {
        here.hooks().run(here, () -> here.exit(status));
        here.await(() -> false, Long.MAX_VALUE);
    }
}
