package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayPort;
import dev.darm.memory.claim.FedNames;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulated")
class BacklogSimTest {

    @Test
    void everyNodeTellsWhatIsLeftOfOneDocumentWhileOthersKeepComing() {
        FourNodes.run(fleet -> {
            FourNodes.feed(fleet, "n1", "barn.md", "The code of the barn is 7301.");
            FourNodes.pass(fleet, 1);
            assertThat(fleet.nodes()).allMatch(node -> left(fleet, node, "barn.md") == 1);

            for (int shed = 0; shed < 10; shed++) {
                FourNodes.feed(
                        fleet, "n1", "sheds/" + shed, "The shed S%d holds %d ladders.".formatted(shed, shed + 2));
                FourNodes.pass(fleet, 1);
            }

            assertThat(fleet.nodes())
                    .allMatch(node -> left(fleet, node, "barn.md") == 0)
                    .allMatch(node -> left(fleet, node, "sheds/") > 0);
        });
    }

    private static int left(Fleet fleet, SimulatedNode node, String name) {
        GatewayPort.LearningView left = PortCalls.of(fleet, node, port -> port.statusOf(new FedNames(List.of(name))))
                .learning();
        return left.documents() + left.claims();
    }
}
