package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.scenario.Scenario;
import dev.darm.scenario.report.RunSummary;
import dev.darm.sim.trace.EventKind;
import dev.darm.sim.trace.TraceRecorder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shipped scenarios in which a fleet trains adapters. */
@Tag("simulated")
class AdaptersSimTest {

    @Test
    void aPoisonerIsOutvotedAndNamedACrashEndsNoRoundAndASecondRunIsTheSame() {
        Scenario scenario = Scenario.read(Path.of("sim/adapter-poisoning.conf"));
        List<String> decisions = new ArrayList<>();
        TraceRecorder recorder = new TraceRecorder();
        recorder.record(event -> {
            if (event.kind() == EventKind.NODE && event.subject().equals("adapters")) decisions.add(event.detail());
        });

        RunResult run = Simulation.run(scenario, 1, RunOptions.quiet().recording(recorder));

        assertThat(run.violation()).isEmpty();
        assertThat(run.summary().bars()).allMatch(bar -> bar.verdict() == RunSummary.Verdict.REACHED);
        assertThat(run.summary().adapters().subList(0, 2))
                .allMatch(round -> round.farthest().equals("n4"));
        assertThat(decisions).hasSize(4).last().isEqualTo(decisions.get(1).replace("deploy", "roll-back"));
        assertThat(Simulation.run(scenario, 1, RunOptions.quiet())
                        .summary()
                        .run()
                        .traceHash())
                .isEqualTo(run.summary().run().traceHash());
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"v4-continual-learning", "v5-propagation", "v9-end-to-end", "v10-self-improvement"})
    void anExperimentReachesItsBars(String name) {
        RunResult run = Simulation.run(Scenario.read(Path.of("sim", name + ".conf")), 1, RunOptions.quiet());

        assertThat(run.violation()).isEmpty();
        assertThat(run.summary().bars()).isNotEmpty().allMatch(bar -> bar.verdict() == RunSummary.Verdict.REACHED);
    }
}
