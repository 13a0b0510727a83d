package dev.darm.sim.net;

import dev.darm.sim.engine.Machine;
import java.util.ArrayDeque;

/** The end of a connection in one process. A machine takes up its work in any order, so each step does what came first. */
final class Inbox {

    private final Machine machine;
    private final int incarnation;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

    Inbox(Machine machine, int incarnation) {
        this.machine = machine;
        this.incarnation = incarnation;
    }

    /** Has {@code work} done in a step of the machine, after all that was added before; never when the process is over. */
    void add(Runnable work) {
        if (!machine.runs(incarnation)) return;
        waiting.add(work);
        machine.submit(incarnation, () -> waiting.remove().run());
    }
}
