package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.scenario.Scenario;
import dev.darm.sim.trace.EventKind;
import dev.darm.sim.trace.TraceRecorder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulated")
class LeftOutSimTest {

    private static final Duration MENDED = Duration.ofSeconds(130);

    @Test
    void aNodeThatHasNotHeardOfItsRemovalJoinsAnew() {
        List<String> ended = new ArrayList<>();
        CommitTimes commits = new CommitTimes();
        TraceRecorder recorder = new TraceRecorder();
        recorder.record(commits.and(event -> {
            if (event.kind() == EventKind.NODE && event.detail().equals("the node ended")) ended.add(event.node());
        }));

        RunResult run = Simulation.run(
                Scenario.read(Path.of("src/test/resources/dev/darm/scenario/run/left-out.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().recording(recorder));

        assertThat(run.violation()).isEmpty();
        assertThat(ended).containsExactly("stubborn");
        assertThat(commits.of("stubborn")).anyMatch(at -> at > MENDED.toNanos());
    }
}
