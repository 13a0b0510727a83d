package dev.darm.sim.engine;

import java.time.Duration;
import java.util.concurrent.Callable;

/** Work that a test has a machine do, and waits for. */
final class AwaitedWork {

    /** The other machines go on for ever, so the agenda does not run empty while it waits in vain. */
    private static final Duration LONGEST = Duration.ofHours(1);

    private AwaitedWork() {}

    /** See {@link Engine#on}. */
    static <T> T on(Machine machine, Callable<T> work) {
        Object[] result = new Object[2];
        int incarnation = machine.incarnation();
        machine.submit(incarnation, () -> {
            try {
                result[1] = work.call();
                result[0] = true;
            } catch (Exception e) {
                throw new SimulationFailed("on " + machine + ": " + e, e);
            }
        });
        Engine engine = machine.engine();
        engine.runUntil(() -> result[0] != null || !machine.runs(incarnation), engine.now() + LONGEST.toNanos());
        if (result[0] == null)
            throw new SimulationFailed(machine + " did not come to it, or not to its end: "
                    + (machine.runs(incarnation)
                            ? "it is frozen, has no free core, or the work has waited for " + LONGEST.toMinutes()
                                    + " virtual minutes"
                            : "it is down"));
        @SuppressWarnings("unchecked")
        T value = (T) result[1];
        return value;
    }
}
