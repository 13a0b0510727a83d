package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.scenario.Scenario;
import dev.darm.sim.trace.EventKind;
import dev.darm.sim.trace.TraceRecorder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulated")
class NeverAdmittedSimTest {

    @Test
    void nodesThatKnowEachOtherAndBecomeNoMembersEndSoThatTheyJoinAnew() {
        Map<String, Duration> ended = new TreeMap<>();
        TraceRecorder recorder = new TraceRecorder();
        recorder.record(event -> {
            if (event.kind() == EventKind.NODE && event.detail().equals("the node ended"))
                ended.putIfAbsent(event.node(), Duration.ofNanos(event.now()));
        });

        Simulation.run(
                Scenario.read(
                        Path.of("src/test/resources/dev/darm/scenario/run/never-admitted.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().recording(recorder));

        assertThat(ended).containsOnlyKeys("n1", "n2");
        assertThat(ended.values()).allMatch(at -> at.toMinutes() == 3);
    }
}
