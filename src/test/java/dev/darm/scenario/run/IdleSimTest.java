package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayDoor;
import dev.darm.gateway.port.LeavePort.LeaveView;
import dev.darm.node.DarmNode;
import dev.darm.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes with nothing to do fall asleep, and are woken by work long before their nap is over. */
@Tag("simulated")
class IdleSimTest {

    /** Notes when machines go off and on, and once asks a head to sleep while others do. */
    private static final class Diary implements Invariant {

        final TreeMap<String, List<Long>> changes = new TreeMap<>();
        final List<String> refused = new ArrayList<>();
        final List<LeaveView> granted = new ArrayList<>();
        private final TreeMap<String, Boolean> last = new TreeMap<>();
        final TreeMap<String, String> asleep = new TreeMap<>();
        private boolean asked;

        @Override
        public String name() {
            return "diary";
        }

        @Override
        public Optional<String> look(Fleet fleet) {
            long seconds = fleet.engine().now() / 1_000_000_000L;
            for (SimulatedNode node : fleet.nodes()) {
                boolean alive = node.machine().alive();
                if (!Boolean.valueOf(alive).equals(last.put(node.name(), alive)) && seconds > 5)
                    changes.computeIfAbsent(node.name(), any -> new ArrayList<>())
                            .add(seconds);
            }
            if (!asked && seconds >= 400) {
                asked = true;
                SimulatedNode head = fleet.node("home-1");
                DarmNode running = head.node();
                if (running != null) {
                    head.machine()
                            .submit(
                                    head.machine().incarnation(),
                                    () -> GatewayDoor.of(running.system())
                                            .port()
                                            .status()
                                            .thenAccept(status -> asleep.putAll(status.asleep())));
                    head.machine()
                            .submit(
                                    head.machine().incarnation(),
                                    () -> GatewayDoor.of(running.system())
                                            .leave()
                                            .leave(Optional.of(Duration.ofMinutes(10)))
                                            .whenComplete((view, failure) -> {
                                                if (view != null) granted.add(view);
                                                if (failure != null) refused.add(String.valueOf(failure.getMessage()));
                                            }));
                }
            }
            return Optional.empty();
        }

        @Override
        public Optional<String> atEnd(Fleet fleet) {
            return Optional.empty();
        }
    }

    @Test
    void spareMachinesSleepUntilThereIsWork() {
        Diary diary = new Diary();
        RunResult run = Simulation.run(
                Scenario.read(Path.of("src/test/resources/dev/darm/scenario/run/idle.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().checking(List.of(diary)));

        assertThat(run.violation()).isEmpty();
        // off after some minutes of nothing, one after the other, and on again soon after work came at minute 8
        assertThat(diary.changes).containsOnlyKeys("spare-1", "spare-2");
        diary.changes.values().forEach(times -> {
            assertThat(times).hasSizeGreaterThanOrEqualTo(2);
            assertThat(times.get(0)).isBetween(60L, 400L);
            assertThat(times.get(1)).isBetween(480L, 620L);
        });
        // they were to sleep for an hour; from when they are woken on nothing excuses them
        assertThat(run.summary().faults()).anyMatch(fault -> {
            Long until = fault.untilNanos();
            return fault.kind().equals("nap") && until != null && until < 620_000_000_000L;
        });
        // the others know that they are not lost
        assertThat(diary.asleep).containsOnlyKeys("spare-1", "spare-2");
        assertThat(diary.granted).isEmpty();
        assertThat(diary.refused)
                .singleElement()
                .asString()
                .contains("home-1 is needed", "spare-1, spare-2 are away already");
    }
}
