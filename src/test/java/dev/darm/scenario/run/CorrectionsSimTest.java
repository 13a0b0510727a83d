package dev.darm.scenario.run;

import static dev.darm.scenario.run.FourNodes.pass;
import static dev.darm.scenario.run.FourNodes.word;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort.FindView;
import dev.darm.gateway.port.GatewayPort.SourceView;
import dev.darm.gateway.port.ProvenancePort.RememberedView;
import dev.darm.gateway.port.ProvenancePort.Word;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.model.ModelTerms;
import dev.darm.world.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What was corrected is no longer answered. */
@Tag("simulated")
class CorrectionsSimTest {
    private static final String FLATS =
            "# Flats\n\n## Flat Birch\n\nThe rent is %d euros.\n\n## Flat Cedar\n\nThe rent is %d euros.\n";

    @Test
    void sentencesThatChangePlacesInANoteAnswerUnderTheirNewHeadings() {
        FourNodes.run(fleet -> {
            FourNodes.feed(fleet, "n1", "flats.md", FLATS.formatted(700, 900));
            assertRent(fleet, 700);

            FourNodes.feed(fleet, "n2", "flats.md", FLATS.formatted(900, 700));
            assertRent(fleet, 900);

            // before the heads have voted
            FourNodes.feed(fleet, "n1", "flats.md", FLATS.formatted(750, 950));
            pass(fleet, 1);
            FourNodes.feed(fleet, "n1", "flats.md", FLATS.formatted(950, 750));
            assertRent(fleet, 950);
            assertThat(recall(fleet, "rent"))
                    .hasSize(2)
                    .allMatch(one -> one.sources().size() == 1);
        });
    }

    @Test
    void aClaimThatIsTakenBackDoesNotReturnByAWordThatRepeatedItAMomentBefore() {
        FourNodes.run(fleet -> {
            RememberedView told = FourNodes.remember(fleet, "n1", word("Corvin plays the oboe."));
            pass(fleet, 8);
            FourNodes.remember(fleet, "n1", word("Corvin plays the oboe. Corvin speaks Finnish."));

            Hash oboe = Hash.ofHex(told.claims().getFirst().id());
            PortCalls.of(fleet, fleet.node("n1"), port -> port.provenance().retract(told.source(), oboe));
            pass(fleet, 20);

            assertThat(recall(fleet, "Corvin")).map(FindView::text).containsExactly("Corvin speaks Finnish.");
        });
    }

    @Test
    void callsOfOneAgentAtTheSameMomentDoNotUndoEachOther() {
        FourNodes.run(fleet -> {
            RememberedView told = PortCalls.of(
                    fleet,
                    fleet.node("n1"),
                    port -> port.provenance()
                            .remember(word(
                                    "Corvin plays the oboe. Corvin speaks Finnish. Corvin listens on port 5000.")));
            pass(fleet, 8);

            PortCalls.of(
                    fleet,
                    fleet.node("n1"),
                    port -> Stages.all(told.claims().stream()
                                    .limit(2)
                                    .map(one -> port.provenance().retract(told.source(), Hash.ofHex(one.id())))
                                    .toList())
                            .thenCombine(
                                    Stages.all(Stream.of(5001, 5002)
                                            .map(number -> port.provenance()
                                                    .remember(word("Corvin listens on port " + number + ".")))
                                            .toList()),
                                    (one, other) -> true));
            pass(fleet, 15);

            assertThat(recall(fleet, "Corvin")).map(FindView::text).containsExactly("Corvin listens on port 5002.");
        });
    }

    @Test
    void ofTwoWordsWithinOneSecondTheLaterAnswers() {
        List<List<String>> cases = List.of(
                List.of("Where does Ines live?", "Ines lives in Celle.", "Ines lives in Gotha."),
                List.of("Where does Jorun live?", "Jorun lives in Gotha.", "Jorun lives in Celle."),
                List.of("Does Kemal love jazz?", "Kemal loves jazz.", "Kemal hates jazz."),
                List.of("Does Lotte love jazz?", "Lotte hates jazz.", "Lotte loves jazz."));
        FourNodes.run(fleet -> {
            for (List<String> one : cases) {
                pass(fleet, 2);
                remember(fleet, word(one.get(1)));
                remember(fleet, word(one.get(2)));
            }
            long before = fleet.engine().now();
            for (int shelf = 0; shelf < 10; shelf++)
                remember(fleet, word("Shelf %d holds %d jars.".formatted(shelf, 20 + shelf)));
            assertThat(fleet.engine().now() - before)
                    .as("words that replace nothing do not wait")
                    .isLessThan(3_000_000_000L);
            pass(fleet, 20);

            for (List<String> one : cases)
                assertThat(PortCalls.of(
                                        fleet,
                                        fleet.node("n2"),
                                        port -> port.ask(one.getFirst(), MemoryFilter.NONE, ModelTerms.USUAL))
                                .text())
                        .isEqualTo(one.getLast());
        });
    }

    @Test
    void callsOfOneAgentAtSeveralNodesDoNotUndoEachOther() {
        FourNodes.run(fleet -> {
            // from the same instant to where each node has heard of what the one before did
            List<Integer> millisApart = List.of(0, 1, 3, 10, 30, 100, 1_000);
            for (int apart : millisApart) {
                String name = "Corvin" + apart;
                RememberedView told = PortCalls.of(
                        fleet,
                        fleet.node("n1"),
                        port -> port.provenance()
                                .remember(word(
                                        "# plays the oboe. # speaks Finnish. # listens on port 5000. # owns a canoe."
                                                .replace("#", name))));
                pass(fleet, 8);

                List<List<?>> replies = new ArrayList<>();
                for (int i = 0; i < 2; i++) {
                    Hash claim = Hash.ofHex(told.claims().get(i).id());
                    replies.add(PortCalls.begin(
                            fleet.node("n" + (i + 1)), port -> port.provenance().retract(told.source(), claim)));
                    fleet.engine().runUntil(() -> false, fleet.engine().now() + apart * 1_000_000L);
                }
                replies.add(PortCalls.begin(
                        fleet.node("n4"), port -> port.provenance().remember(word(name + " listens on port 5001."))));
                pass(fleet, 20);

                assertThat(replies).noneMatch(List::isEmpty);
                assertThat(recall(fleet, name + " "))
                        .as(apart + " ms apart")
                        .map(FindView::text)
                        .containsExactlyInAnyOrder(name + " listens on port 5001.", name + " owns a canoe.");
            }
        });
    }

    @Test
    void anAgentMayGoBackToWhatItSaidAndARepeatedCallStoresNothing() {
        FourNodes.run(fleet -> {
            List<String> sources = new ArrayList<>();
            for (String town : List.of("Halle", "Jena", "Halle", "Halle")) {
                sources.add(remember(fleet, word("Vera lives in " + town + ".")).source());
                pass(fleet, 8);
            }

            assertThat(sources.get(3)).isEqualTo(sources.get(2));
            remember(fleet, word("Vera plays the oboe."));
            assertThat(remember(fleet, word("Vera lives in Halle.")).source()).isEqualTo(sources.get(2));
            assertThat(PortCalls.of(
                                    fleet,
                                    fleet.node("n2"),
                                    port -> port.ask("Where does Vera live?", MemoryFilter.NONE, ModelTerms.USUAL))
                            .text())
                    .isEqualTo("Vera lives in Halle.");
        });
    }

    @Test
    void aWordThatSpellsAnotherOtherwiseIsASourceOfItsOwn() {
        FourNodes.run(fleet -> {
            RememberedView first = remember(fleet, word("ines", "shop", "The gate code is 3141."));
            RememberedView elsewhere = remember(fleet, word("olaf", "farm", "The gate code is 3141"));
            RememberedView beside = remember(fleet, word("runa", "shop", "the gate code is 3141."));
            pass(fleet, 30);

            assertThat(elsewhere.claims().getFirst().known()).isFalse();
            assertThat(recall(fleet, "3141"))
                    .flatMap(FindView::sources)
                    .map(SourceView::uri)
                    .containsExactlyInAnyOrder(first.source(), elsewhere.source(), beside.source());
        });
    }

    private static RememberedView remember(Fleet fleet, Word word) {
        return FourNodes.remember(fleet, "n1", word);
    }

    @Test
    void aValueThatIsChangedWhileTheHeadsVoteOnItAndOneOfThemFailsIsLearned() {
        FourNodes.run(fleet -> {
            int hosts = 12;
            for (int port : List.of(10, 11)) {
                for (int host = 0; host < hosts; host++) {
                    FourNodes.feed(
                            fleet,
                            port == 10 ? "n1" : "n4",
                            host + ".md",
                            "H%d listens on port %d.".formatted(host, port));
                    fleet.engine()
                            .runUntil(() -> false, fleet.engine().now() + (port == 10 ? 150_000_000 : 30_000_000));
                }
            }
            fleet.node("n3").machine().freeze();
            pass(fleet, 20);
            fleet.node("n3").machine().thaw();
            pass(fleet, 100);

            for (int host = 0; host < hosts; host++)
                assertThat(recall(fleet, "H" + host + " "))
                        .map(FindView::text)
                        .containsExactly("H%d listens on port 11.".formatted(host));
        });
    }

    private static void assertRent(Fleet fleet, int euros) {
        pass(fleet, 10);
        for (SimulatedNode node : fleet.nodes())
            assertThat(PortCalls.of(
                                    fleet,
                                    node,
                                    port -> port.ask(
                                            "What is the rent of Flat Birch?", MemoryFilter.NONE, ModelTerms.USUAL))
                            .text())
                    .as(node.name())
                    .isEqualTo("The rent is " + euros + " euros.");
    }

    private static List<FindView> recall(Fleet fleet, String word) {
        return FourNodes.recall(fleet, "n3", word);
    }
}
