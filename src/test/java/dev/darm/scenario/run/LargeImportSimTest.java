package dev.darm.scenario.run;

import static dev.darm.scenario.run.FourNodes.pass;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayPort;
import dev.darm.memory.recall.MemoryFilter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** More is fed, and withdrawn, than the queues of a node hold. */
@Tag("simulated")
class LargeImportSimTest {
    private static final int DOCUMENTS = 30;
    private static final int CLAIMS = 6;

    @Test
    void allOfItIsLearnedAndWithdrawnWhileAgentsGoOn() {
        FourNodes.run("large-import.conf", fleet -> {
            feed(fleet);
            assertThat(toldAndRecalled(fleet, "The boiler stands in the cellar."))
                    .isTrue();
            assertThat(learning(fleet).documents()).isPositive();
            awaitRest(fleet);

            assertThat(withdraw(fleet, "n1")).isEqualTo(DOCUMENTS * CLAIMS);
            assertThat(toldAndRecalled(fleet, "The kayak hangs in the attic.")).isTrue();
            awaitRest(fleet);

            assertThat(withdraw(fleet, "n2")).isZero();
        });
    }

    @Test
    void anImportThatIsWithdrawnHalfWayLeavesNothing() {
        FourNodes.run("large-import.conf", fleet -> {
            feed(fleet);
            pass(fleet, 15);

            assertThat(withdraw(fleet, "n3")).isBetween(1, DOCUMENTS * CLAIMS / 2);
            awaitRest(fleet);

            assertThat(withdraw(fleet, "n2")).isZero();
        });
    }

    @Test
    void aNewNoteDoesNotWaitForTheImportBeforeIt() {
        FourNodes.run("large-import.conf", fleet -> {
            feed(fleet);
            pass(fleet, 6);
            FourNodes.feed(fleet, "n1", "boiler.md", "The boiler stands in the cellar.");
            pass(fleet, 6);

            assertThat(isRecalled(fleet, "The boiler stands in the cellar.")).isTrue();
            assertThat(learning(fleet).documents()).isPositive();
        });
    }

    private static void feed(Fleet fleet) {
        for (int number = 0; number < DOCUMENTS; number++)
            FourNodes.feed(
                    fleet,
                    "n1",
                    "sheds/" + number + ".md",
                    IntStream.range(number * CLAIMS, (number + 1) * CLAIMS)
                            .mapToObj(shed -> "The shed S%d holds %d ladders.".formatted(shed, shed + 2))
                            .collect(Collectors.joining("\n\n")));
    }

    /** The number of claims that long-term memory still has from the import. */
    private static int withdraw(Fleet fleet, String node) {
        return PortCalls.of(fleet, fleet.node(node), port -> port.provenance().withdraw("sheds/"))
                .left();
    }

    private static boolean toldAndRecalled(Fleet fleet, String text) {

        PortCalls.of(fleet, fleet.node("n1"), port -> port.provenance().remember(FourNodes.word(text)));
        pass(fleet, 1);
        return isRecalled(fleet, text);
    }

    private static boolean isRecalled(Fleet fleet, String text) {
        List<GatewayPort.FindView> found = PortCalls.of(
                        fleet, fleet.node("n1"), port -> port.recall(text, 1, true, MemoryFilter.NONE))
                .found();
        return found.stream().anyMatch(one -> one.text().equals(text));
    }

    /** Until the status says that nothing is left to do. */
    private static void awaitRest(Fleet fleet) {
        for (int looks = 0; looks < 60; looks++) {
            pass(fleet, 5);
            GatewayPort.LearningView left = learning(fleet);
            if (left.documents() + left.claims() == 0) return;
        }
        throw new AssertionError("still to do: " + learning(fleet));
    }

    private static GatewayPort.LearningView learning(Fleet fleet) {
        return PortCalls.of(fleet, fleet.node("n1"), GatewayPort::status).learning();
    }
}
