package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayDoor;
import dev.darm.gateway.port.LeavePort.LeaveView;
import dev.darm.node.DarmNode;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.report.RunSummary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that is sent away finishes what it has begun, leaves, and is not started again; the others go on. */
@Tag("simulated")
class DrainSimTest {

    /** Asks n4 to leave every other second from the second minute on, as the command does. */
    private static final class Sender implements Invariant {

        final List<LeaveView> views = new ArrayList<>();
        long lastAlive;
        long end;

        @Override
        public String name() {
            return "sender";
        }

        @Override
        public Optional<String> look(Fleet fleet) {
            end = fleet.engine().now() / 1_000_000_000L;
            SimulatedNode away = fleet.node("n4");
            if (away.machine().alive()) lastAlive = end;
            DarmNode running = away.node();
            if (end >= 120 && end % 2 == 0 && running != null)
                away.machine()
                        .submit(
                                away.machine().incarnation(),
                                () -> GatewayDoor.of(running.system())
                                        .leave()
                                        .leave(Optional.empty())
                                        .thenAccept(views::add));
            return Optional.empty();
        }

        @Override
        public Optional<String> atEnd(Fleet fleet) {
            return Optional.empty();
        }
    }

    @Test
    void aNodeThatIsSentAwayStaysAway() {
        Sender sender = new Sender();
        RunResult run = Simulation.run(
                Scenario.read(Path.of("src/test/resources/dev/darm/scenario/run/drain.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().checking(List.of(sender)));

        assertThat(run.violation()).isEmpty();
        assertThat(sender.views).isNotEmpty();
        assertThat(sender.lastAlive).isBetween(120L, 300L);
        assertThat(sender.end).isGreaterThanOrEqualTo(359);
        assertThat(run.summary().faults())
                .extracting(RunSummary.Fault::kind, RunSummary.Fault::target)
                .containsExactly(org.assertj.core.groups.Tuple.tuple("drain", "n4"));
    }
}
