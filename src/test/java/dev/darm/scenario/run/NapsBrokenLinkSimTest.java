package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayDoor;
import dev.darm.node.DarmNode;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.report.RunSummary;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two heads are sent to sleep, and see different others awake. */
@Tag("simulated")
class NapsBrokenLinkSimTest {

    /** Sends one head to sleep, and another while the first one still leaves. */
    private static final class Wishes implements Invariant {

        private final TreeSet<String> asked = new TreeSet<>();

        @Override
        public String name() {
            return "wishes";
        }

        @Override
        public Optional<String> look(Fleet fleet) {
            Duration now = Duration.ofNanos(fleet.engine().now());
            if (now.toSeconds() >= 66) send(fleet.node("home-1"));
            if (now.toSeconds() >= 72) send(fleet.node("home-4"));
            return Optional.empty();
        }

        private void send(SimulatedNode head) {
            if (!asked.add(head.name())) return;
            DarmNode node = Objects.requireNonNull(head.node());
            head.machine()
                    .submit(
                            head.machine().incarnation(),
                            () -> GatewayDoor.of(node.system()).leave().leave(Optional.of(Duration.ofMinutes(10))));
        }

        @Override
        public Optional<String> atEnd(Fleet fleet) {
            return Optional.empty();
        }
    }

    @Test
    void noMoreHeadsSleepThanMay() {
        RunResult run = Simulation.run(
                Scenario.read(
                        Path.of("src/test/resources/dev/darm/scenario/run/naps-broken-link.conf"),
                        Path.of(""),
                        Set.of()),
                1,
                RunOptions.quiet().checking(List.of(new Wishes())));

        assertThat(run.violation()).isEmpty();
        assertThat(run.summary().faults().stream()
                        .filter(fault -> fault.kind().equals("nap"))
                        .map(RunSummary.Fault::target))
                .containsExactly("home-1");
    }
}
