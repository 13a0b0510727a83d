package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.node.DarmNode;
import dev.darm.scenario.Scenario;
import dev.darm.world.SteadyClock;
import dev.darm.world.shell.WorldExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("simulated")
class StartedAheadSimTest {

    /** Notes at the end by how many days the machine of each running node is ahead of the node. */
    private static final class DaysAhead implements Invariant {

        final SortedMap<String, Long> byNode = new TreeMap<>();

        @Override
        public String name() {
            return "looks-at-clocks";
        }

        @Override
        public Optional<String> look(Fleet fleet) {
            return Optional.empty();
        }

        @Override
        public Optional<String> atEnd(Fleet fleet) {
            for (SimulatedNode node : fleet.nodes()) {
                DarmNode running = node.node();
                if (running == null || !node.machine().alive()) continue;
                node.machine().submit(node.machine().incarnation(), () -> {
                    SteadyClock clock = WorldExtension.of(running.system()).clock();
                    byNode.put(
                            node.name(),
                            Duration.between(clock.now(), clock.machine())
                                    .plusHours(1)
                                    .toDays());
                });
                fleet.engine()
                        .runUntil(
                                () -> byNode.containsKey(node.name()),
                                fleet.engine().now() + Duration.ofMinutes(1).toNanos());
            }
            return Optional.empty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"started-ahead", "started-ahead-all-anew"})
    void twoNodesThatStartAheadGoByTheOneThatRanOn(String scenario) {
        DaysAhead ahead = new DaysAhead();

        RunResult run = Simulation.run(
                Scenario.read(
                        Path.of("src/test/resources/dev/darm/scenario/run", scenario + ".conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().checking(List.of(ahead)));

        assertThat(ahead.byNode)
                .containsEntry("n2", 0L)
                .containsEntry("n3", 400L)
                .containsEntry("n4", 400L);
        assertThat(run.violation()).isEmpty();
    }
}
