package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.Thorough;
import dev.darm.scenario.Scenario;
import dev.darm.sim.trace.EventKind;
import dev.darm.sim.trace.TraceRecorder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shipped scenario of teams: what each run comes to, and that a second time all is the same. */
@Tag("simulated")
class TeamsSimTest {

    @Test
    void aTeamThatLosesANodeAServerItsBudgetAndItsBatteryEndsWithWhatItHas() {
        Scenario scenario = Scenario.read(Path.of("sim/teams.conf")).shortened().orElseThrow();
        List<String> lodge = new ArrayList<>();
        List<String> models = new ArrayList<>();
        List<String> ends = new ArrayList<>();
        TraceRecorder recorder = new TraceRecorder();
        recorder.record(event -> {
            if (event.kind() == EventKind.NODE && event.subject().equals("helpdesk")) ends.add(event.detail());
            if (event.kind() == EventKind.NODE && event.subject().equals("helpdesk models")) models.add(event.detail());
            if (event.kind() == EventKind.NODE && event.subject().matches("lodge( gate)?")) lodge.add(event.detail());
        });

        RunResult run = Simulation.run(scenario, 1, RunOptions.quiet().recording(recorder));

        assertThat(run.violation()).isEmpty();
        assertThat(ends)
                .containsExactly(
                        "DONE: 4100",
                        "CALLS: 12 euros",
                        "DONE: 0014",
                        "NO_MODEL: ",
                        "NODE_LOST: 12 euros",
                        "CALLS: 12 euros",
                        "NO_MODEL: ");
        assertThat(lodge)
                .containsExactly(
                        "DONE: at 9",
                        "COMMIT",
                        "DONE: at 22",
                        "FLAG",
                        "CACHED: The sauna opens at 9.",
                        "COMMIT",
                        "DONE: at 22",
                        "FLAG");
        assertThat(models.get(1)).as("with all nodes").isEqualTo("draft[small, small, small] check[]");
        assertThat(models.get(5))
                .as("the large model stands in for that of the lost node, until its server goes too")
                .isEqualTo("draft[large, large] check[]");
        assertThat(run.summary().asks())
                .filteredOn(ask -> ask.tier().contains("modelled"))
                .hasSize(8);
        // nodes alone work for a few joules; a minute of a small machine's cores is a tenth of a watt-hour
        assertThat(run.summary().sites())
                .filteredOn(site -> site.name().equals("grid"))
                .singleElement()
                .matches(site -> site.computing() > 0.05, "has the energy of the models");
        assertThat(Simulation.run(scenario, 1, RunOptions.quiet())
                        .summary()
                        .run()
                        .traceHash())
                .isEqualTo(run.summary().run().traceHash());
    }

    @Test
    void twoSidesOfAPartitionEachAddALayerWithinTheQuotaAndOneOfThemCounts() {
        Scenario scenario =
                Scenario.read(Path.of("sim/team-training.conf")).shortened().orElseThrow();
        List<String> ends = new ArrayList<>();
        TraceRecorder recorder = new TraceRecorder();
        recorder.record(event -> {
            if (event.kind() == EventKind.NODE && event.subject().equals("porter")) ends.add(event.detail());
        });

        RunResult run = Simulation.run(scenario, 1, RunOptions.quiet().recording(recorder));

        assertThat(run.violation()).isEmpty();
        assertThat(ends).hasSize(3).last().isEqualTo("DONE: 22");
        assertThat(ends.subList(0, 2))
                .allMatch(end -> end.startsWith("trained to version 2")
                        && end.matches(".*no layer is added.*darm.fabric.most-agents.*"));
        if (Thorough.RUN)
            assertThat(Simulation.run(scenario, 1, RunOptions.quiet())
                            .summary()
                            .run()
                            .traceHash())
                    .isEqualTo(run.summary().run().traceHash());
    }

    @Test
    void aNodeThatWasCutOffWhileTheRouterWasTaughtGoesByItAfterwards() {
        Scenario scenario =
                Scenario.read(Path.of("sim/router-teaching.conf")).shortened().orElseThrow();
        List<String> ends = new ArrayList<>();
        TraceRecorder recorder = new TraceRecorder();
        recorder.record(event -> {
            if (event.kind() == EventKind.NODE && List.of("porter", "router").contains(event.subject()))
                ends.add(event.detail());
        });

        assertThat(Simulation.run(scenario, 1, RunOptions.quiet().recording(recorder))
                        .violation())
                .isEmpty();

        assertThat(String.join("; ", ends))
                .matches("DONE: 99; taught: cost 0\\.[2-7]\\d, loss 0\\.0[012]\\d; DONE: 22");
    }
}
