package dev.darm.scenario.run;

import static dev.darm.scenario.run.FourNodes.pass;
import static dev.darm.scenario.run.FourNodes.recall;
import static dev.darm.scenario.run.FourNodes.remember;
import static dev.darm.scenario.run.FourNodes.word;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.GatewayPort.FindView;
import dev.darm.gateway.port.GatewayPort.MemoryView;
import dev.darm.gateway.port.ProvenancePort.ConflictView;
import dev.darm.gateway.port.ProvenancePort.HistoryView;
import dev.darm.gateway.port.ProvenancePort.ObservationView;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.gateway.port.ProvenancePort.Word;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.recall.MemoryFilter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Where agents say otherwise than each other, every view shows both, and time decides nothing. */
@Tag("simulated")
class BothSidesSimTest {

    private static final String LIE = "Corvin listens on port 6000.";
    private static final String TRUTH = "Corvin listens on port 5000.";

    @Test
    void aLiarThatSpokeFirstDoesNotOutlastTheTruth() {
        FourNodes.run("short-contests.conf", fleet -> {
            assertThat(remember(fleet, "n1", word("mallory", "", LIE)).signatureDue())
                    .isFalse();
            pass(fleet, 8);
            remember(fleet, "n2", word("ada", "", TRUTH));
            pass(fleet, 90);

            assertThat(ask(fleet, port -> port.provenance().conflicts(Optional.empty()))
                            .conflicts())
                    .singleElement()
                    .matches(ConflictView::tied);
            List<MemoryView> listed = ask(fleet, port -> port.memory("Corvin", 10, MemoryFilter.NONE));
            assertThat(listed)
                    .extracting(MemoryView::text, MemoryView::support, one -> texts(one.against()))
                    .containsExactly(
                            tuple(TRUTH, "contested; one agent's word: ada", List.of(LIE)),
                            tuple(LIE, "contested; one agent's word: mallory", List.of(TRUTH)));
            assertThat(texts(history(fleet, TRUTH).against())).containsExactly(LIE);
            long height = ask(fleet, GatewayPort::chain).height();
            pass(fleet, 60);
            assertThat(ask(fleet, GatewayPort::chain).height())
                    .as("a tie costs no blocks")
                    .isEqualTo(height);

            ask(fleet, port -> port.provenance().withdraw("agent:mallory"));
            pass(fleet, 10);

            assertThat(recall(fleet, "n4", "Corvin"))
                    .extracting(FindView::text, FindView::support)
                    .containsExactly(tuple(TRUTH, "one agent's word: ada"));
        });
    }

    @Test
    void whatOpensNoContestIsContestedInItsHistoryAndInTheGraph() {
        FourNodes.run(fleet -> {
            String dana = "The release manager is Dana Ruiz.";
            String max = "The release manager is Max Vogel.";
            remember(fleet, "n1", word("ada", "", dana));
            remember(fleet, "n2", word("bob", "", max));
            remember(fleet, "n1", observation("ada", "The stand-up is at nine."));
            remember(fleet, "n1", observation("bob", "The stand-up is at ten."));
            remember(fleet, "n1", observation("bob", "The office has a kitchen."));
            pass(fleet, 10);

            assertThat(ask(fleet, port -> port.provenance().conflicts(Optional.empty()))
                            .conflicts())
                    .isEmpty();
            assertThat(history(fleet, dana).support()).startsWith("contested; one agent's word: ada");
            assertThat(texts(history(fleet, dana).against())).containsExactly(max);
            assertThat(ask(fleet, port -> port.provenance().graph(List.of("Lumen"), Optional.empty(), 10))
                            .entities()
                            .getFirst()
                            .observations())
                    .extracting(ObservationView::support, one -> one.against().size())
                    .containsExactlyInAnyOrder(
                            tuple("contested; one agent's word: ada", 1),
                            tuple("contested; one agent's word: bob", 1),
                            tuple("one agent's word: bob", 0));

            String duty = "The duty officer is Ivo Lang.";
            remember(fleet, "n1", word("ada", "", duty));
            remember(fleet, "n1", word("bob", "farm", "The duty officer is Pia Roth."));
            remember(fleet, "n2", word("cleo", "", dana));
            pass(fleet, 10);

            assertThat(history(fleet, dana).support()).startsWith("the word of 2 agents");
            assertThat(history(fleet, max).support()).startsWith("contested");
            for (String project : List.of("farm", "shop")) {
                Optional<Asker> asker = Optional.of(new Asker(Optional.of(project), Optional.empty()));
                assertThat(ask(fleet, port -> port.provenance().history(duty, asker))
                                .against())
                        .hasSize(project.equals("farm") ? 1 : 0);
            }
        });
    }

    @Test
    void aNodeThatHeardNoVoteKnowsWhichWordOfTheGraphCannotStand() {
        FourNodes.run(fleet -> {
            FourNodes.feed(fleet, "n1", "lumen.md", "Lumen listens on port 8443.");
            remember(fleet, "n1", observation("ada", "was born in 1950"));
            pass(fleet, 10);
            remember(fleet, "n2", observation("mallory", "listens on port 6666"));
            pass(fleet, 10);
            remember(fleet, "n2", observation("bob", "was born in 1960"));
            pass(fleet, 1);

            assertThat(ask(fleet, port -> port.provenance().graph(List.of("Lumen"), Optional.empty(), 10))
                            .entities()
                            .getFirst()
                            .observations())
                    .filteredOn(one -> !one.source().startsWith("agent:ada"))
                    .extracting(ObservationView::disbelieved, ObservationView::against)
                    .containsExactly(
                            tuple(true, List.of("Lumen listens on port 8443.")),
                            tuple(false, List.of("Lumen was born in 1950")));
        });
    }

    private static Word observation(String agent, String text) {
        Optional<String> none = Optional.empty();
        return new Word(agent, none, none, Optional.of("Lumen"), none, none, text, Optional.empty());
    }

    private static HistoryView history(Fleet fleet, String claim) {
        return ask(fleet, port -> port.provenance().history(claim, Optional.empty()));
    }

    /** At a node that was told nothing. */
    private static <T> T ask(Fleet fleet, Function<GatewayPort, CompletionStage<T>> call) {
        return PortCalls.of(fleet, fleet.node("n3"), call);
    }

    private static List<String> texts(List<SideView> claims) {
        return claims.stream().map(SideView::text).toList();
    }
}
