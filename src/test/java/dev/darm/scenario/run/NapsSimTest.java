package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.gateway.port.GatewayPort;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.report.RunSummary;
import dev.darm.sim.SimWorld;
import dev.darm.world.Power;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes whose battery is low sleep in turn and come back, and the fleet goes on meanwhile. */
@Tag("simulated")
class NapsSimTest {

    /** Counts who is awake at each moment, and hears what the hut foretells of its battery. */
    private static final class Awake implements Invariant {

        long fewest = Long.MAX_VALUE;
        double leastCharge = 1;

        /** Those of whom a node at home ever said that they sleep. */
        final TreeSet<String> asleep = new TreeSet<>();

        @Override
        public String name() {
            return "more-than-half-are-awake";
        }

        @Override
        public Optional<String> look(Fleet fleet) {
            long awake = fleet.nodes().stream()
                    .filter(node -> node.machine().alive())
                    .count();
            fewest = Math.min(fewest, awake);
            SimulatedNode home = fleet.node("home-1");
            if (fleet.engine().now() / 1_000_000_000 % 60 == 0)
                home.machine().submit(home.machine().incarnation(), () -> {
                    GatewayPort port = home.port();
                    if (port != null)
                        port.status()
                                .thenAccept(
                                        status -> asleep.addAll(status.asleep().keySet()));
                });
            SimWorld.Gauges hut = fleet.node("hut-1").machine().belonging(SimWorld.Gauges.class);
            if (hut != null)
                leastCharge = Math.min(
                        leastCharge,
                        hut.read(Instant.EPOCH)
                                .leastCharge()
                                .map(Power.Gauge::value)
                                .orElse(1.0));
            return 2 * awake > fleet.nodes().size() ? Optional.empty() : Optional.of(awake + " are awake");
        }

        @Override
        public Optional<String> atEnd(Fleet fleet) {
            return Optional.empty();
        }
    }

    @Test
    void machinesWithALowBatterySleepInTurnAndNeverHalfOfTheFleet() {
        Awake awake = new Awake();
        RunResult run = Simulation.run(
                Scenario.read(Path.of("src/test/resources/dev/darm/scenario/run/naps.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().checking(List.of(awake)));

        assertThat(run.violation()).isEmpty();
        assertThat(awake.fewest).isEqualTo(4);
        assertThat(awake.leastCharge).isLessThan(0.05);
        List<String> slept = run.summary().faults().stream()
                .filter(fault -> fault.kind().equals("nap"))
                .map(RunSummary.Fault::target)
                .toList();
        assertThat(slept).hasSizeGreaterThan(3).allMatch(node -> node.startsWith("hut-"));
        assertThat(Set.copyOf(slept)).hasSizeGreaterThanOrEqualTo(3);
        // no command switches them off, so all four draw the 2.6 W of an idle board all the time
        assertThat(run.summary().sites())
                .filteredOn(site -> site.name().equals("hut"))
                .allMatch(site -> site.used() > 0.98 * 4 * 2.6 * 14 / 60);
        assertThat(awake.asleep).hasSizeGreaterThanOrEqualTo(3).isSubsetOf(slept);
    }

    @Test
    void edgeNodesSleepNoLaterThanHeadsWould(@TempDir Path folder) throws IOException {
        String naps = Files.readString(Path.of("src/test/resources/dev/darm/scenario/run/naps.conf"));
        Path file = Files.writeString(folder.resolve("naps.conf"), naps.replace("edge-nodes = 0.5", "heads = 0.5"));

        RunResult run = Simulation.run(
                Scenario.read(file, Path.of(""), Set.of()),
                1,
                RunOptions.quiet().until(Duration.ofMinutes(4)));

        assertThat(run.summary().faults()).anyMatch(fault -> fault.kind().equals("nap"));
    }

    @Test
    void aSignalThatCannotWakeTheScenariosDeviceIsRefused(@TempDir Path folder) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("cluster-configs/off-grid"))) {
            for (Path file : files.filter(Files::isRegularFile).toList())
                Files.writeString(
                        folder.resolve(file.getFileName().toString()),
                        Files.readString(file)
                                .replace("{ name = hut-1,", "{ name = hut-1, wake = \"wol:aa:bb:cc:dd:ee:01\","));
        }
        Path file = Files.writeString(
                Files.createDirectory(folder.resolve("sim")).resolve("hut.conf"),
                "name = hut, duration = 1 m, nodes = [{ folder = \"%s\", device = pi-4 }]".formatted(folder));

        assertThatThrownBy(() -> Simulation.run(Scenario.read(file, Path.of(""), Set.of()), 1, RunOptions.quiet()))
                .hasMessageContainingAll("hut-1", "cannot wake a pi-4");
    }
}
