package dev.darm.scenario.run;

import static dev.darm.scenario.run.FourNodes.feed;
import static dev.darm.scenario.run.FourNodes.pass;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.recall.MemoryFilter;
import dev.darm.model.ModelTerms;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that look at a few claims first give the answers of those that look at all. */
@Tag("simulated")
class NarrowSearchSimTest {

    @Test
    void everyNodeFollowsAMoveThatSharesOnlyTheNameWithTheQuestion() {
        FourNodes.run("narrow-search.conf", fleet -> {
            feed(fleet, "n1", "2025-01-05.md", "Jorun lives in Celle.");
            for (String thing : List.of("harp", "canoe", "kiln", "loom", "lathe", "tuba"))
                feed(fleet, "n2", thing + ".md", "Jorun owns a " + thing + ".");
            pass(fleet, 15);
            assertHome(fleet, "Jorun lives in Celle.");

            feed(fleet, "n3", "2025-06-09.md", "Jorun has just moved from Celle to Gotha.");
            pass(fleet, 15);
            assertHome(fleet, "Jorun has just moved from Celle to Gotha.");
        });
    }

    private static void assertHome(Fleet fleet, String answer) {
        for (String node : List.of("n1", "n2", "n3", "n4"))
            assertThat(PortCalls.of(
                                    fleet,
                                    fleet.node(node),
                                    port -> port.ask("Where does Jorun live?", MemoryFilter.NONE, ModelTerms.USUAL))
                            .text())
                    .as(node)
                    .isEqualTo(answer);
    }
}
