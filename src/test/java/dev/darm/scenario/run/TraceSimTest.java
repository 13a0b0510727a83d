package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.scenario.Scenario;
import dev.darm.scenario.report.RunSummary;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The paper's trace of one claim (DARM-ANN 6.0 §11), in its order and within its times. */
@Tag("simulated")
class TraceSimTest {

    private static final Duration READ = Duration.ofSeconds(40);

    /** The tiers that answered the questions that were asked so many seconds after the claim was read. */
    private static List<String> tiers(RunResult run, int seconds) {
        return run.summary().asks().stream()
                .filter(ask -> ask.atNanos() == READ.plusSeconds(seconds).toNanos())
                .map(RunSummary.Ask::tier)
                .toList();
    }

    @Test
    void aClaimIsOneNodesForAMinuteThenAgreedOnAndThenInEveryCache() {
        RunResult run = Simulation.run(
                Scenario.read(Path.of("src/test/resources/dev/darm/scenario/run/trace.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet());

        assertThat(run.violation()).isEmpty();
        String none = tiers(run, -5).getFirst();
        assertThat(none).isNotIn("STM", "LTM", "RRC");
        assertThat(tiers(run, 5)).hasSize(7).containsOnly("STM", none).containsOnlyOnce("STM");
        assertThat(tiers(run, 58)).containsExactlyInAnyOrderElementsOf(tiers(run, 5));
        // the paper has the nomination at 60 s, the quorum at 72 s, the block at 73 s, and every cache at 74 s
        assertThat(run.summary().commits())
                .filteredOn(block -> block.atNanos() > READ.plusSeconds(60).toNanos() && block.payloads() > 0)
                .first()
                .satisfies(block -> {
                    assertThat(block.atNanos() - block.latencyNanos())
                            .isGreaterThan(READ.plusSeconds(60).toNanos());
                    assertThat(block.atNanos())
                            .isLessThanOrEqualTo(READ.plusSeconds(73).toNanos());
                    assertThat(block.everywhereNanos())
                            .isBetween(block.atNanos(), READ.plusSeconds(74).toNanos());
                });

        assertThat(tiers(run, 74)).containsExactly("LTM");
        assertThat(tiers(run, 76)).hasSize(7).containsOnly("RRC");
        assertThat(run.summary().asks())
                .filteredOn(ask -> ask.tier().equals("RRC"))
                .allMatch(ask -> ask.latencyNanos() <= Duration.ofMillis(2).toNanos());
    }
}
