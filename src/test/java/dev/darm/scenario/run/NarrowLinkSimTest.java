package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.GatewayPort.StatusView;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A head behind 100 kbit/s that was away: all that it lacks takes half a minute to carry, and many times that if it is sent in one piece and by everybody. */
@Tag("simulated")
class NarrowLinkSimTest {

    @Test
    void itCatchesUpAndStaysAMemberMeanwhile() {
        FourNodes.run("narrow-link.conf", fleet -> {
            StatusView stayed = PortCalls.of(fleet, fleet.node("n1"), GatewayPort::status);
            StatusView came = PortCalls.of(fleet, fleet.node("n4"), GatewayPort::status);

            assertThat(stayed.height()).isGreaterThan(10);
            assertThat(came.height()).isEqualTo(stayed.height());
            assertThat(came.ready()).isTrue();
            assertThat(came.learning()).isEqualTo(stayed.learning());
            assertThat(came.uptimeSeconds()).isGreaterThan(110);
        });
    }
}
