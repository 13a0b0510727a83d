package dev.darm.scenario.run;

import static dev.darm.scenario.run.FourNodes.pass;
import static dev.darm.scenario.run.FourNodes.recall;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.FedVersion;
import dev.darm.gateway.port.GatewayPort.Feed;
import dev.darm.gateway.port.GatewayPort.Outcome;
import dev.darm.gateway.port.GatewayPort.Receipt;
import dev.darm.gateway.port.GatewayPort.Tier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who gives back the version of the last receipt neither undoes the edit of another, nor loses a revert. */
@Tag("simulated")
class TwoFeedersSimTest {

    private static final String OBOE = "Alder plays the oboe.";
    private static final String CANOE = "Alder owns a canoe.";

    @Test
    void aStaleCopyLeavesTheEditOfAnotherUnlessItIsToOverwriteIt() {
        FourNodes.run(fleet -> {
            Receipt first = FourNodes.feed(fleet, "n1", "a.md", OBOE);
            pass(fleet, 1);
            Receipt again = feed(fleet, "n3", "a.md", OBOE, first, false);
            assertThat(again.status()).isEqualTo(Outcome.UNCHANGED);
            assertThat(again.version()).isEqualTo(first.version());
            FourNodes.feed(fleet, "n2", "a.md", CANOE);
            pass(fleet, 20);

            assertThat(feed(fleet, "n3", "a.md", OBOE, first, false).status()).isEqualTo(Outcome.OUTDATED);
            pass(fleet, 20);
            holds(fleet, "canoe", "oboe");

            assertThat(feed(fleet, "n3", "a.md", OBOE, first, true).status()).isEqualTo(Outcome.ACCEPTED);
            pass(fleet, 30);
            holds(fleet, "oboe", "canoe");
        });
    }

    @Test
    void anEditThatBothMadeIsOneAndWhatWasWithdrawnCanBeFedAgain() {
        FourNodes.run(fleet -> {
            Receipt first = FourNodes.feed(fleet, "n1", "a.md", OBOE);
            pass(fleet, 1);
            FourNodes.feed(fleet, "n2", "a.md", CANOE);
            pass(fleet, 1);

            Receipt second = feed(fleet, "n3", "a.md", CANOE, first, false);
            assertThat(second.status()).isEqualTo(Outcome.UNCHANGED);

            FourNodes.feed(fleet, "n2", "a.md", "");
            pass(fleet, 1);
            assertThat(feed(fleet, "n3", "a.md", CANOE, second, false).status()).isEqualTo(Outcome.ACCEPTED);
        });
    }

    @Test
    void aRevertAtANodeThatHasNotHeardOfTheEditHolds() {
        FourNodes.run(fleet -> {
            List<String> others = List.of("n1", "n2", "n3");
            FourNodes.feed(fleet, "n4", "a.md", OBOE);
            pass(fleet, 15);
            fleet.node("n4").crash();
            pass(fleet, 30);
            Receipt edit = FourNodes.feed(fleet, "n1", "a.md", CANOE);
            pass(fleet, 60);
            others.forEach(name -> fleet.node(name).crash());
            ComingBackSimTest.start(fleet, "n4");
            pass(fleet, 70);

            assertThat(feed(fleet, "n4", "a.md", OBOE, edit, false).status()).isEqualTo(Outcome.ACCEPTED);
            others.forEach(name -> ComingBackSimTest.start(fleet, name));
            pass(fleet, 150);

            holds(fleet, "oboe", "canoe");
        });
    }

    @Test
    void aStaleCopyAtANodeThatHasNotHeardOfItReplacesNothingNewer() {
        FourNodes.run(fleet -> {
            List<String> others = List.of("n1", "n2", "n3");
            fleet.node("n4").crash();
            pass(fleet, 30);
            Receipt first = FourNodes.feed(fleet, "n1", "a.md", OBOE);
            pass(fleet, 15);
            FourNodes.feed(fleet, "n1", "a.md", CANOE);
            pass(fleet, 60);
            others.forEach(name -> fleet.node(name).crash());
            ComingBackSimTest.start(fleet, "n4");
            pass(fleet, 70);

            assertThat(feed(fleet, "n4", "a.md", OBOE, first, false).version()).isEqualTo(first.version());
            others.forEach(name -> ComingBackSimTest.start(fleet, name));
            pass(fleet, 150);

            for (String node : List.of("n1", "n4")) {
                assertThat(recall(fleet, node, "canoe")).hasSize(1);
                assertThat(recall(fleet, node, "oboe")).noneMatch(one -> one.tier() == Tier.LTM);
            }
        });
    }

    private static void holds(Fleet fleet, String there, String gone) {
        for (String node : List.of("n1", "n4")) {
            assertThat(recall(fleet, node, there)).as(there + " at " + node).hasSize(1);
            assertThat(recall(fleet, node, gone)).as(gone + " at " + node).isEmpty();
        }
    }

    private static Receipt feed(Fleet fleet, String node, String uri, String text, Receipt last, boolean overwrite) {
        Optional<FedVersion> version = FedVersion.parse(Objects.requireNonNull(last.version()));
        Feed feed = new Feed(uri, text, Optional.empty(), Optional.empty(), version, overwrite);
        return PortCalls.of(fleet, fleet.node(node), port -> port.ingest(feed));
    }
}
