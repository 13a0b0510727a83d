package dev.darm.cli.sim;

import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.Moment;
import dev.darm.node.ExitCode;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.ScenarioError;
import dev.darm.scenario.run.Simulation;
import dev.darm.sim.trace.Build;
import dev.darm.sim.trace.TraceEnding;
import dev.darm.sim.trace.TraceEvent;
import dev.darm.sim.trace.TraceHeader;
import dev.darm.sim.trace.TraceReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The run that a trace tells of.
 *
 * @param scenario as it was run
 * @param lastNanos when the last event was, virtual time since the start of the run
 */
record RecordedRun(TraceHeader header, Scenario scenario, TraceEnding ending, long lastNanos) {

    /**
     * Reads the whole trace, so that damage is known before a long run begins.
     *
     * @throws dev.darm.sim.trace.TraceUnreadable when it is damaged, or of another commit than this DARM
     */
    static RecordedRun read(Path file) throws IOException {
        try (TraceReader trace = TraceReader.open(file, Build.here())) {
            long last = 0;
            for (TraceEvent event = trace.next(); event != null; event = trace.next()) last = event.now();
            return new RecordedRun(trace.header(), scenario(file, trace.header()), trace.ending(), last);
        }
    }

    private static Scenario scenario(Path trace, TraceHeader header) throws IOException {
        Path copy = Files.createTempFile("darm-trace-", ".conf");
        try {
            Files.writeString(copy, header.scenarioText());
            return Scenario.read(copy, Deployment.home(), Simulation.invariants());
        } catch (ScenarioError e) {
            throw new Failure(
                    ExitCode.NO_INPUT,
                    trace + " needs the files that its run read where they were then. Its scenario, line "
                            + String.valueOf(e.getMessage())
                                    .replaceFirst("^" + Pattern.quote(copy + ":"), "")
                                    .replaceFirst(" \\(looked in .*?\\), found", ", found"));
        } finally {
            Files.delete(copy);
        }
    }

    /** The other differences from the recorded run, in Java, the settings or the files that it read, which may be why a replay strays. */
    List<String> doubts() throws IOException {
        List<String> doubts = new ArrayList<>();
        String jvm = System.getProperty("java.runtime.version");
        if (!header.jvm().equals(jvm)) doubts.add("recorded on Java " + header.jvm() + "; this is Java " + jvm);
        if (!header.configDigest().equals(TraceFile.digest(scenario)))
            doubts.add("recorded with other settings than this DARM has");
        for (String file : TraceInputs.changed(header.scenarioText(), scenario.home()))
            doubts.add(file + " has changed since the run was recorded");
        return doubts;
    }

    /** Whether a run has done all that a trace of an interrupted run tells of. */
    boolean past(long events) {
        return ending.state() != TraceEnding.State.COMPLETE && events >= ending.events();
    }

    /** Whether there are events after {@code moment}. */
    boolean endsAfter(@Nullable Moment moment) {
        return moment != null && moment.nanos() <= lastNanos;
    }
}
