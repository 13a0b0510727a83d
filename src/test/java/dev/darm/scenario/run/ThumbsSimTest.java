package dev.darm.scenario.run;

import static dev.darm.scenario.run.FourNodes.pass;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayPort.AnswerView;
import dev.darm.gateway.port.GatewayPort.Vote;
import dev.darm.memory.recall.MemoryFilter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An answer that was called wrong stays away at every node, until that is taken back. */
@Tag("simulated")
class ThumbsSimTest {

    private static final String QUESTION = "What is the code of the bike lock?";

    private static AnswerView ask(Fleet fleet, String node, String question) {
        return PortCalls.of(fleet, fleet.node(node), port -> port.ask(question, MemoryFilter.NONE));
    }

    private static List<String> answering(Fleet fleet) {
        return fleet.nodes().stream()
                .map(SimulatedNode::name)
                .filter(node ->
                        !ask(fleet, node, "What's the code of the bike lock").abstained())
                .toList();
    }

    @Test
    void aThumbReachesANodeThatWasAwayOutlastsAPowerCutAndIsTakenBackAtAnotherNode() {
        FourNodes.run(fleet -> {
            FourNodes.feed(fleet, "n1", "bike.md", "The code of the bike lock is 1111.");
            pass(fleet, 15);
            assertThat(answering(fleet)).hasSize(4);
            fleet.node("n4").crash();
            String id = ask(fleet, "n1", QUESTION).id();

            PortCalls.of(fleet, fleet.node("n1"), port -> port.feedback(id, Vote.DOWN, true));
            pass(fleet, 5);
            assertThat(ask(fleet, "n3", QUESTION).abstained()).isTrue();
            fleet.nodes().subList(0, 3).forEach(SimulatedNode::crash);
            fleet.nodes().forEach(node -> ComingBackSimTest.start(fleet, node.name()));
            pass(fleet, 90);
            assertThat(answering(fleet)).isEmpty();

            int undone = PortCalls.of(fleet, fleet.node("n4"), port -> port.pardon(QUESTION));
            pass(fleet, 5);
            assertThat(undone).isOne();
            assertThat(answering(fleet)).hasSize(4);
        });
    }
}
