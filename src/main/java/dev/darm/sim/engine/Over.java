package dev.darm.sim.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** A step's time is over; used again for another step once it has happened. */
final class Over extends Event implements Machine.Busy {
    private final Engine engine;
    private final ArrayDeque<Over> spares;
    private @Nullable Machine machine;
    private int incarnation;
    private boolean freesCore;

    /** The work that goes on until then; null where only the core is set free. */
    private @Nullable Runnable work;

    private ArrayList<Runnable> out = new ArrayList<>();

    /** @param spares where it goes when it has happened */
    Over(Engine engine, ArrayDeque<Over> spares) {
        this.engine = engine;
        this.spares = spares;
    }

    Over of(Machine.Step step, boolean freesCore) {
        this.machine = step.machine;
        this.incarnation = step.incarnation;
        this.freesCore = freesCore;
        return this;
    }

    /** Takes what the step handed out, and leaves it an empty list; its work goes on until then. */
    Over take(Machine.Step step) {
        ArrayList<Runnable> empty = out;
        out = step.handedOut;
        step.handedOut = empty;
        work = step.work;
        if (step.machine != null) step.machine.busy.add(this);
        return this;
    }

    @Override
    public boolean keeps(Runnable other) {
        if (work != other && !(other instanceof MachineExecutors.Task task && task.equals(work))) return false;
        out.add(other);
        return true;
    }

    @Override
    void happen() {
        Machine of = machine;
        if (of != null) of.busy.remove(this);
        if (of != null && of.runs(incarnation)) {
            if (freesCore) of.freeCores++;
            of.emit(incarnation, out);
            engine.refresh(of);
        }
        out.clear();
        work = null;
        machine = null;
        spares.addLast(this);
    }
}
