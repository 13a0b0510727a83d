package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import dev.darm.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fleet that has learned to wait for late heartbeats does not wait for those of a member that it has downed. */
@Tag("simulated")
class LateHeartbeatsSimTest {

    private static final long SECOND = 1_000_000_000;
    private static final long DOWNED = 75;

    /** Downs n3 while all reach it, and notes the seconds in which n1 counts fewer than four members that are up. */
    private static final class Operator implements Invariant {
        private final List<Long> incomplete = new ArrayList<>();
        private boolean downed;

        @Override
        public String name() {
            return "operator";
        }

        @Override
        public Optional<String> look(Fleet fleet) {
            long second = fleet.engine().now() / SECOND;
            if (second < DOWNED) return Optional.empty();
            SimulatedNode n1 = fleet.node("n1");
            int up = 0;
            for (Member member : cluster(n1).state().getMembers())
                if (member.status().equals(MemberStatus.up())) up++;
            if (up < 4) incomplete.add(second);
            if (!downed)
                n1.machine()
                        .submit(
                                n1.machine().incarnation(),
                                () -> cluster(n1).down(cluster(fleet.node("n3")).selfAddress()));
            downed = true;
            return Optional.empty();
        }

        private static Cluster cluster(SimulatedNode node) {
            return Cluster.get(Objects.requireNonNull(node.node()).system());
        }
    }

    @Test
    void aNodeThatWasDownedIsBackInHalfAMinute() {
        Operator operator = new Operator();

        RunResult run = Simulation.run(
                Scenario.read(
                        Path.of("src/test/resources/dev/darm/scenario/run/late-heartbeats.conf"),
                        Path.of(""),
                        Set.of()),
                1,
                RunOptions.quiet().checking(List.of(operator)));

        assertThat(operator.incomplete).isNotEmpty().allMatch(second -> second > DOWNED && second < DOWNED + 30);
        assertThat(run.violation()).isEmpty();
    }
}
