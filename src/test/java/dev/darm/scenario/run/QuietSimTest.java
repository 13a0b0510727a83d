package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.scenario.Scenario;
import dev.darm.sim.trace.EventKind;
import dev.darm.sim.trace.TraceEvent;
import dev.darm.sim.trace.TraceRecorder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node with nothing to do leaves its processor alone, and takes up work as soon as there is some. */
@Tag("simulated")
class QuietSimTest {

    private static final long SECOND = 1_000_000_000L;
    private static final int NODES = 4;

    @Test
    void atRestFewMessagesGoRoundAndAClaimEndsTheRestAtOnce() {
        List<TraceEvent> delivered = new ArrayList<>();
        TraceRecorder recorder = new TraceRecorder();
        recorder.record(event -> {
            if (event.kind() == EventKind.DELIVERY && event.subject().contains("/user/")) delivered.add(event);
        });

        RunResult run = Simulation.run(
                Scenario.read(Path.of("src/test/resources/dev/darm/scenario/run/quiet.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().recording(recorder));

        assertThat(run.violation()).isEmpty();
        long atRest = delivered.stream()
                .filter(event -> event.now() >= 120 * SECOND && event.now() < 180 * SECOND)
                .count();
        assertThat(atRest / 60.0 / NODES).as("messages a node and second").isLessThan(10);

        TraceEvent remembered = delivered.stream()
                .filter(event -> event.detail().endsWith("StmShard$Remember"))
                .findFirst()
                .orElseThrow();
        assertThat(delivered)
                .as("looks for claims to nominate, in the three seconds after the first claim")
                .filteredOn(event -> event.subject().equals(remembered.subject())
                        && event.machine() == remembered.machine()
                        && event.detail().endsWith("StmShard$Nominable")
                        && event.now() > remembered.now()
                        && event.now() < remembered.now() + 3 * SECOND)
                .hasSizeGreaterThanOrEqualTo(2);
        assertThat(delivered).anyMatch(event -> event.detail().endsWith("StmShard$MarkPromoted"));
    }
}
