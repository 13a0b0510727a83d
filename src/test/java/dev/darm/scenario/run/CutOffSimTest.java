package dev.darm.scenario.run;

import static dev.darm.scenario.run.FourNodes.pass;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayPort.AnswerView;
import dev.darm.memory.recall.MemoryFilter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that reaches no quorum says so in its answers. */
@Tag("simulated")
class CutOffSimTest {

    private static final String DOUBT = "This may be out of date: this node has reached no quorum for about";

    private static AnswerView code(Fleet fleet, String node) {
        return PortCalls.of(
                fleet, fleet.node(node), port -> port.ask("What is the code of the gate?", MemoryFilter.NONE));
    }

    @Test
    void anOldAnswerHasTheNoteAlsoAfterTheNodeHasStartedAnew() {
        FourNodes.run("cut-off.conf", fleet -> {
            FourNodes.feed(fleet, "n1", "gate.md", "The code of the gate is 4100.");

            for (int seconds : List.of(10, 120)) {
                pass(fleet, seconds);
                AnswerView alone = code(fleet, "n4");
                assertThat(alone.text()).contains("7300");
                assertThat(alone.reason()).startsWith(DOUBT).endsWith("(out of reach: n1, n2, n3).");
            }
            assertThat(PortCalls.of(fleet, fleet.node("n4"), port -> port.recall("gate", 3, true, MemoryFilter.NONE))
                            .note())
                    .startsWith(DOUBT);
            assertThat(code(fleet, "n1").text()).contains("4100");
            assertThat(code(fleet, "n1").reason()).isNull();
        });
    }

    @Test
    void theNoteEndsWhenAQuorumIsBack() {
        FourNodes.run(fleet -> {
            List<SimulatedNode> two = List.of(fleet.node("n3"), fleet.node("n4"));
            two.forEach(SimulatedNode::stop);
            pass(fleet, 30);
            assertThat(code(fleet, "n1").reason()).startsWith(DOUBT);

            two.forEach(SimulatedNode::start);
            pass(fleet, 60);

            assertThat(code(fleet, "n1").reason()).isNull();
        });
    }
}
