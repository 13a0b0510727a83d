package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.BranchPort.BranchView;
import dev.darm.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole nodes whose clocks are set wrong and right again while they write in a branch: nobody notices. */
@Tag("simulated")
class ClockStepsSimTest {

    private static final long MINUTE = 60_000_000_000L;

    /** Two nodes write once a second for three minutes. */
    private static final long WRITTEN = 2 * 180;

    /** Asks each node at the end for what it has of the branch. */
    private static final class Branches implements Invariant {

        final TreeMap<String, BranchView> byNode = new TreeMap<>();

        @Override
        public String name() {
            return "looks-at-branches";
        }

        @Override
        public Optional<String> look(Fleet fleet) {
            return Optional.empty();
        }

        @Override
        public Optional<String> atEnd(Fleet fleet) {
            for (SimulatedNode node : fleet.nodes()) {
                List<BranchView> seen = new ArrayList<>();
                node.machine()
                        .submit(
                                node.machine().incarnation(),
                                () -> Objects.requireNonNull(node.port())
                                        .branches()
                                        .all()
                                        .thenAccept(all -> all.branches().forEach(seen::add)));
                fleet.engine().runUntil(() -> !seen.isEmpty(), fleet.engine().now() + MINUTE);
                for (BranchView branch : seen) if (branch.name().equals("log")) byNode.put(node.name(), branch);
            }
            return Optional.empty();
        }
    }

    private static RunResult run(Branches branches) {
        Scenario scenario = Scenario.read(
                Path.of("src/test/resources/dev/darm/scenario/run/clock-steps.conf"), Path.of(""), Set.of());
        return Simulation.run(scenario, 1, RunOptions.quiet().checking(List.of(branches)));
    }

    @Test
    void everyAppendIsTakenAndFoundOnAllNodesNobodyIsAccusedAndTheRunRepeats() {
        Branches branches = new Branches();
        RunResult run = run(branches);

        assertThat(run.violation()).isEmpty();
        assertThat(branches.byNode).hasSize(4);
        branches.byNode.forEach((node, branch) -> {
            assertThat(branch.records()).as("records on %s", node).isEqualTo(WRITTEN);
            assertThat(branch.equivocators()).as("accused by %s", node).isZero();
        });
        assertThat(run(new Branches()).summary().run().traceHash())
                .isEqualTo(run.summary().run().traceHash());
    }
}
