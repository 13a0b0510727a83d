package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayPort;
import dev.darm.metrics.Meter;
import dev.darm.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes know what their fleet usually draws, and how each of the others does, though one of them lies and another is cut off. */
@Tag("simulated")
class GroupsSimTest {

    private static final Duration ASKED = Duration.ofSeconds(470);

    /** Notes what each node takes for usual at the end, and whom it has heard of just before. */
    private static final class Known implements Invariant {

        final TreeMap<String, Long> milliwatts = new TreeMap<>();
        final TreeMap<String, Long> told = new TreeMap<>();

        /** Of each node those of whom it heard in the last 70 s. */
        final TreeMap<String, TreeSet<String>> heardOf = new TreeMap<>();

        @Override
        public String name() {
            return "usual-watts-are-known";
        }

        @Override
        public Optional<String> look(Fleet fleet) {
            if (fleet.engine().now() < ASKED.toNanos() || !heardOf.isEmpty()) return Optional.empty();
            for (SimulatedNode node : fleet.nodes()) {
                TreeSet<String> others = new TreeSet<>();
                heardOf.put(node.name(), others);
                node.machine()
                        .submit(
                                node.machine().incarnation(),
                                () -> Objects.requireNonNull(node.port())
                                        .fleet(Integer.MAX_VALUE)
                                        .thenAccept(view -> recent(view, others)));
            }
            return Optional.empty();
        }

        private static void recent(GatewayPort.FleetView view, TreeSet<String> others) {
            long now = view.nodes().stream()
                    .mapToLong(node -> node.times().getLast())
                    .max()
                    .orElseThrow();
            for (GatewayPort.NodeView node : view.nodes())
                if (node.times().getLast() >= now - 70) others.add(node.name());
        }

        @Override
        public Optional<String> atEnd(Fleet fleet) {
            for (SimulatedNode node : fleet.nodes()) {
                node.meters().value(Meter.USUAL_DRAW).ifPresent(value -> milliwatts.put(node.name(), value));
                node.meters().value(Meter.USUAL_TOLD).ifPresent(value -> told.put(node.name(), value));
            }
            return Optional.empty();
        }
    }

    @Test
    void everyHonestNodeFindsAFigureBetweenThoseOfHonestNodes() {
        Known known = new Known();
        RunResult run = Simulation.run(
                Scenario.read(Path.of("src/test/resources/dev/darm/scenario/run/groups.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().checking(List.of(known)));

        assertThat(run.violation()).isEmpty();
        for (String node : List.of("head-1", "head-2", "head-3", "edge-1", "edge-2", "edge-3", "edge-4")) {
            // a Pi 5 draws 4 to 12.7 W, the liar 60 at least
            assertThat(known.milliwatts.get(node)).as(node).isBetween(4_000L, 12_700L);
            assertThat(known.told.get(node)).as(node).isEqualTo(8);
            assertThat(known.heardOf.get(node))
                    .as(node)
                    .containsExactly("edge-1", "edge-2", "edge-3", "edge-4", "head-1", "head-2", "head-3", "liar");
        }
    }
}
