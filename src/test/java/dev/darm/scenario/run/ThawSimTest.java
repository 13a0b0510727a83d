package dev.darm.scenario.run;

import static dev.darm.scenario.run.FourNodes.pass;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ExtendedActorSystem;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.GatewayPort.StatusView;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that go on after they stood still. */
@Tag("simulated")
class ThawSimTest {

    @Test
    void aNodeThatWasRemovedMeanwhileSaysSoAndJoinsAnew() {
        FourNodes.run(fleet -> {
            SimulatedNode node = fleet.node("n4");
            int before = node.machine().incarnation();
            deafToQuarantine(fleet, node);
            node.machine().freeze();
            pass(fleet, 30);
            FourNodes.feed(fleet, "n1", "gate.md", "The code of the gate is 9100.");
            pass(fleet, 10);
            node.machine().thaw();

            StatusView thawed = status(fleet, node);

            assertThat(thawed.ready()).isFalse();
            assertThat(thawed.waiting()).contains("this node stood still for 4");
            assertThat(FourNodes.feed(fleet, "n4", "gate.md", "The code of the gate is 7300.")
                            .status())
                    .as("the version that it takes for the newest")
                    .isEqualTo(GatewayPort.Outcome.FAILED);
            pass(fleet, 25);
            assertThat(node.machine().incarnation()).isGreaterThan(before);
            assertThat(status(fleet, node).ready()).isTrue();
        });
    }

    @Test
    void nodesThatSleptTogetherGoOnAtOnce() {
        FourNodes.run(fleet -> {
            List<Integer> before = incarnations(fleet);
            fleet.nodes().forEach(node -> node.machine().freeze());
            pass(fleet, 120);
            fleet.nodes().forEach(node -> node.machine().thaw());
            assertThat(status(fleet, fleet.node("n1")).uptimeSeconds()).isGreaterThan(120);

            pass(fleet, 2);

            assertThat(fleet.nodes()).allMatch(node -> status(fleet, node).ready());
            pass(fleet, 25);
            assertThat(incarnations(fleet)).isEqualTo(before);
        });
    }

    private static List<Integer> incarnations(Fleet fleet) {
        return fleet.nodes().stream().map(node -> node.machine().incarnation()).toList();
    }

    private static StatusView status(Fleet fleet, SimulatedNode node) {
        return PortCalls.of(fleet, node, GatewayPort::status);
    }

    /** The simulator's transport tells a removed node of its quarantine at once; on real nodes nothing did. */
    private static void deafToQuarantine(Fleet fleet, SimulatedNode node) {
        ExtendedActorSystem system = (ExtendedActorSystem)
                Objects.requireNonNull(node.node()).system().classicSystem();
        boolean listened = fleet.engine()
                .on(
                        node.machine(),
                        () -> system.eventStream()
                                .unsubscribe(
                                        system.provider()
                                                .resolveActorRef(system.systemGuardian()
                                                                .path() + "/cluster/core/daemon/downingProvider"),
                                        ThisActorSystemQuarantinedEvent.class));
        assertThat(listened).isTrue();
    }
}
