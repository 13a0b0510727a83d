package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.scenario.Scenario;
import dev.darm.sim.trace.TraceRecorder;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole nodes whose chain changes its rules, while documents come and one node has a build of before. */
@Tag("simulated")
class RulesSimTest {

    private static final long SECOND = 1_000_000_000;

    private static final CommitTimes COMMITS = new CommitTimes();
    private static RunResult run;

    @BeforeAll
    static void play() {
        run = play(COMMITS);
    }

    private static RunResult play(CommitTimes commits) {
        TraceRecorder recorder = new TraceRecorder();
        recorder.record(commits);
        return Simulation.run(
                Scenario.read(Path.of("src/test/resources/dev/darm/scenario/run/rules.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().recording(recorder));
    }

    private static long commits(String node, long from, long until) {
        return COMMITS.of(node).stream()
                .filter(at -> at >= from * SECOND && at < until * SECOND)
                .count();
    }

    @Test
    void allInvariantsHold() {
        assertThat(run.violation()).isEmpty();
    }

    @Test
    void whoDoesNotKnowTheRulesStopsAtTheirHeightAndGoesOnOnceUpgraded() {
        assertThat(commits("n1", 130, 180)).isGreaterThan(5);
        assertThat(commits("n4", 130, 180)).isZero();
        assertThat(commits("n4", 0, 300)).isEqualTo(commits("n1", 0, 300));
    }

    @Tag("thorough")
    @Test
    void theSameSeedGivesTheSameRun() {
        assertThat(play(new CommitTimes()).summary().run().traceHash())
                .isEqualTo(run.summary().run().traceHash());
    }
}
