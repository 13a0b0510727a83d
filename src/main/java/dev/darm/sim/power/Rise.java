package dev.darm.sim.power;

import java.util.function.DoubleSupplier;

/** Turns a count of joules that only rises into the watts since it was last read. */
final class Rise {

    private final DoubleSupplier joules;
    private double before;

    Rise(DoubleSupplier joules) {
        this.joules = joules;
    }

    /** The mean over the {@code nanos} since the call before. */
    double watts(long nanos) {
        double now = joules.getAsDouble();
        double since = now - before;
        before = now;
        return since * 1e9 / nanos;
    }
}
