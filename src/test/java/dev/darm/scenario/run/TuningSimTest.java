package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.RulesPort.RulesView;
import dev.darm.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole nodes whose tuning changes a rule of the chain. */
@Tag("simulated")
class TuningSimTest {

    private record Rules(List<RulesView> seen) implements Invariant {

        @Override
        public String name() {
            return "rules";
        }

        @Override
        public Optional<String> look(Fleet fleet) {
            return Optional.empty();
        }

        @Override
        public Optional<String> atEnd(Fleet fleet) {
            for (SimulatedNode node : fleet.nodes())
                seen.add(PortCalls.of(fleet, node, port -> port.rules().now()));
            return Optional.empty();
        }
    }

    @Test
    void wrongAnswersAtMostHeadsRaiseTheShareOfTheirClassByOneStepAndTheChainGoesOn() {
        List<RulesView> all = new ArrayList<>();

        RunResult run = Simulation.run(
                Scenario.read(Path.of("src/test/resources/dev/darm/scenario/run/tuning.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().checking(List.of(new Rules(all))));

        assertThat(run.violation()).isEmpty();
        assertThat(all)
                .hasSize(4)
                .allSatisfy(rules -> assertThat(rules.changes()).singleElement().satisfies(change -> {
                    assertThat(change.sections().get("consolidation"))
                            .containsEntry("tau-c", List.of("0.72"))
                            .doesNotContainKey("high-stakes.tau-c");
                    assertThat(rules.height()).isGreaterThan(change.from());
                }));
    }
}
