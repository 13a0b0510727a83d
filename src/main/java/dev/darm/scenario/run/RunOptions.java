package dev.darm.scenario.run;

import dev.darm.sim.trace.Build;
import dev.darm.sim.trace.TraceRecorder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The options of a run; none of it changes what happens in it, but for {@code until}, which ends it early.
 *
 * @param recorder hears every event; a trace file, a watch for differences or a breakpoint hang on it
 * @param until ends the run at this moment when it comes before the scenario's end
 * @param progress is told now and then how far the run is
 * @param interrupted looked at between events: true ends the run as interrupted
 * @param checks invariants beside DARM's own
 * @param logs where the nodes' log lines go
 * @param build which DARM this is, for reports
 * @param swarmSaving where the swarm is saved when a run has ended without a violation; {@code recorder} hears that too, behind all that the result tells of
 */
public record RunOptions(
        TraceRecorder recorder,
        Optional<Duration> until,
        Progress progress,
        BooleanSupplier interrupted,
        List<Invariant> checks,
        Logs logs,
        Build build,
        Optional<SwarmSaving> swarmSaving) {

    /** Hears how far a run is. */
    @FunctionalInterface
    public interface Progress {
        /** @param virtualNanos how far the run is; {@code wallSeconds} and {@code events} since its start */
        void at(long virtualNanos, double wallSeconds, long events);
    }

    /** Hears what nodes log. */
    @FunctionalInterface
    public interface Logs {
        /** A line that {@code machine} logged at the virtual moment {@code now}; {@code level} as in SLF4J. */
        void line(long now, String machine, String level, String logger, String message);
    }

    /** @param failed is told why it was not saved; the run has its result all the same */
    public record SwarmSaving(Path file, Consumer<IOException> failed) {}

    public RunOptions {
        checks = List.copyOf(checks);
    }

    /** A run that only its result tells of. */
    public static RunOptions quiet() {
        return new RunOptions(
                new TraceRecorder(),
                Optional.empty(),
                (virtual, wall, events) -> {},
                () -> false,
                List.of(),
                (now, machine, level, logger, message) -> {},
                Build.here(),
                Optional.empty());
    }

    public RunOptions recording(TraceRecorder other) {
        return new RunOptions(other, until, progress, interrupted, checks, logs, build, swarmSaving);
    }

    public RunOptions until(Duration moment) {
        return new RunOptions(recorder, Optional.of(moment), progress, interrupted, checks, logs, build, swarmSaving);
    }

    public RunOptions telling(Progress listener) {
        return new RunOptions(recorder, until, listener, interrupted, checks, logs, build, swarmSaving);
    }

    public RunOptions interruptedBy(BooleanSupplier signal) {
        return new RunOptions(recorder, until, progress, signal, checks, logs, build, swarmSaving);
    }

    public RunOptions checking(List<Invariant> more) {
        return new RunOptions(recorder, until, progress, interrupted, more, logs, build, swarmSaving);
    }

    public RunOptions logging(Logs sink) {
        return new RunOptions(recorder, until, progress, interrupted, checks, sink, build, swarmSaving);
    }

    public RunOptions of(Build other) {
        return new RunOptions(recorder, until, progress, interrupted, checks, logs, other, swarmSaving);
    }

    public RunOptions savingSwarm(Path file, Consumer<IOException> failed) {
        return new RunOptions(
                recorder,
                until,
                progress,
                interrupted,
                checks,
                logs,
                build,
                Optional.of(new SwarmSaving(file, failed)));
    }
}
