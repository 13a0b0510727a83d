package dev.darm.scenario.run;

import static dev.darm.scenario.run.FourNodes.feed;
import static dev.darm.scenario.run.FourNodes.pass;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.recall.MemoryFilter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All nodes list the same open tasks. */
@Tag("simulated")
class ListsSimTest {

    private static final String TASKS = "# Boat\n\n- [%s] Paint the hull\n- [ ] Mend the sail\n- [ ] Oil the winch\n";

    @Test
    void aTaskThatIsTickedWhileANodeIsDownLeavesEveryList() {
        FourNodes.run(fleet -> {
            feed(fleet, "n1", "boat.md", TASKS.formatted(" "));
            pass(fleet, 10);
            assertThat(tasks(fleet, fleet.node("n4"))).hasSize(3);

            fleet.node("n4").crash();
            feed(fleet, "n2", "boat.md", TASKS.formatted("x"));
            pass(fleet, 20);
            ComingBackSimTest.start(fleet, "n4");
            pass(fleet, 60);

            for (SimulatedNode node : fleet.nodes())
                assertThat(tasks(fleet, node))
                        .as(node.name())
                        .containsExactly("Boat: To do: Mend the sail", "Boat: To do: Oil the winch");
        });
    }

    private static List<String> tasks(Fleet fleet, SimulatedNode node) {
        var answer = PortCalls.of(fleet, node, port -> port.ask("What is left to do?", MemoryFilter.NONE));
        return Stream.concat(Stream.of(answer.text()), answer.nearest().stream().map(near -> near.text()))
                .toList();
    }
}
