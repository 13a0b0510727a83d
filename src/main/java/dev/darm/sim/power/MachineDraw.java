package dev.darm.sim.power;

import dev.darm.sim.engine.Machine;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/** The power that one machine draws: more, the more its cores work. */
public final class MachineDraw {

    private final Machine machine;
    private final LongSupplier onNanos;
    private final int cores;
    private final double offWatts;
    private final double idleWatts;
    private final double peakWatts;
    private long workedBefore;
    private long upBefore;
    private double watts;
    private double computingJoules;
    private Rise besides = new Rise(() -> 0);
    private double attachedWatts;
    private LongSupplier unpluggedNanos = () -> 0;
    private long unpluggedBefore;

    /**
     * @param offWatts drawn while it is switched off and plugged in
     * @param peakWatts drawn while all {@code cores} work
     */
    public MachineDraw(Machine machine, int cores, double offWatts, double idleWatts, double peakWatts) {
        this(machine, machine::upNanos, cores, offWatts, idleWatts, peakWatts);
    }

    /** @param onNanos for how long it has been switched on since the run began, where that is more than its process ran */
    public MachineDraw(
            Machine machine, LongSupplier onNanos, int cores, double offWatts, double idleWatts, double peakWatts) {
        this.machine = machine;
        this.onNanos = onNanos;
        this.cores = cores;
        this.offWatts = offWatts;
        this.idleWatts = idleWatts;
        this.peakWatts = peakWatts;
        this.watts = idleWatts;
    }

    /**
     * Adds what is not the work of its node: a radio, the server of a model.
     *
     * @param watts drawn while the machine is switched on
     * @param joules taken on top of them since the run began
     */
    public MachineDraw beside(double watts, DoubleSupplier joules) {
        attachedWatts = watts;
        besides = new Rise(joules);
        this.watts += watts;
        return this;
    }

    /** @param nanos for how long it has had no power since the run began, and so drew nothing */
    public MachineDraw unpluggedFor(LongSupplier nanos) {
        unpluggedNanos = nanos;
        return this;
    }

    public Machine machine() {
        return machine;
    }

    /** The mean of the last {@code nanos}, which {@link #watts} tells from then on. */
    double over(long nanos) {
        long worked = machine.coreNanos();
        long up = onNanos.getAsLong();
        double on = Math.clamp((double) (up - upBefore) / nanos, 0, 1);
        double load = Math.clamp((double) (worked - workedBefore) / cores / nanos, 0, on);
        long unplugged = unpluggedNanos.getAsLong();
        double off = Math.max(0, 1 - on - (double) (unplugged - unpluggedBefore) / nanos);
        unpluggedBefore = unplugged;
        workedBefore = worked;
        upBefore = up;
        double computing = load * (peakWatts - idleWatts) + besides.watts(nanos);
        computingJoules += computing * nanos / 1e9;
        watts = on * (idleWatts + attachedWatts) + off * offWatts + computing;
        return watts;
    }

    /** Drawn since the run began beyond what an idle machine draws. */
    public double computingJoules() {
        return computingJoules;
    }

    /** Drawn in the last minute, on average. */
    public double watts() {
        return watts;
    }
}
