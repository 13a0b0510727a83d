package dev.darm.scenario.run;

import static dev.darm.scenario.run.FourNodes.pass;
import static dev.darm.scenario.run.FourNodes.recall;
import static dev.darm.scenario.run.FourNodes.word;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.GatewayPort.FindView;
import dev.darm.gateway.port.GatewayPort.NodeView;
import dev.darm.gateway.port.GatewayPort.StatusView;
import dev.darm.gateway.port.ProvenancePort.RememberedView;
import dev.darm.memory.claim.Document;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.world.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that comes back, with its disk or an empty one, loses nothing and brings nothing back. */
@Tag("simulated")
class ComingBackSimTest {
    private static final List<String> NAMES = List.of("Alder", "Birch", "Cedar", "Elm", "Fir", "Hazel");

    @Test
    void wordsAreLearnedThoughTheNodeThatTookThemLostItsDiskAndWasBackAtOnce() {
        FourNodes.run("lost-disk.conf", fleet -> {
            NAMES.forEach(name -> tell(fleet, "n2", name + " plays the oboe."));

            comeBackEmpty(fleet, "n2");
            pass(fleet, 120);

            assertThat(recall(fleet, "n3", "oboe"))
                    .hasSameSizeAs(NAMES)
                    .allMatch(one -> one.tier() == GatewayPort.Tier.LTM);
        });
    }

    @Test
    void documentsThatWereLostWhileAllNodesWereDownAreToldOfUntilTheyAreFedAgainOrWithdrawn() {
        FourNodes.run(fleet -> {
            NAMES.forEach(name -> FourNodes.feed(fleet, "n2", name + ".md", name + " plays the oboe."));
            pass(fleet, 10);
            FourNodes.feed(fleet, "n2", "Alder.md", "");
            pass(fleet, 10);

            fleet.nodes().forEach(SimulatedNode::crash);
            List.of("n2", "n3", "n4").forEach(name -> fleet.node(name).disk().wipe());
            List.of("n1", "n2", "n3", "n4").forEach(name -> start(fleet, name));
            pass(fleet, 130);

            Supplier<Long> lost = () -> PortCalls.of(fleet, fleet.node("n1"), GatewayPort::status)
                    .counts()
                    .getOrDefault("documents lost", 0L);
            long unread = NAMES.stream()
                    .skip(1)
                    .filter(name -> PortCalls.of(fleet, fleet.node("n1"), port -> port.document(name + ".md"))
                            .isEmpty())
                    .count();
            assertThat(lost.get()).isPositive().isEqualTo(unread);

            NAMES.subList(1, 4).forEach(name -> FourNodes.feed(fleet, "n3", name + ".md", name + " plays the oboe."));
            for (String name : NAMES.subList(4, NAMES.size()))
                PortCalls.of(fleet, fleet.node("n3"), port -> port.provenance().withdraw(name + ".md"));
            pass(fleet, 10);
            assertThat(lost.get()).isZero();
        });
    }

    @Test
    void aNodeThatLostItsDiskIsNotReadyBeforeItHasTheChain() {
        FourNodes.run("far-apart.conf", fleet -> {
            for (String name : NAMES) {
                tell(fleet, "n1", name + " plays the oboe.");
                pass(fleet, 4);
            }

            for (String node : List.of("n1", "n2", "n3")) {
                comeBackEmpty(fleet, node);
                StatusView status;
                do {
                    long soon = fleet.engine().now() + Duration.ofMillis(50).toNanos();
                    fleet.engine().runUntil(() -> false, soon);
                    status = PortCalls.of(fleet, fleet.node(node), GatewayPort::status);
                } while (!status.ready());
                assertThat(status.height()).as(node).isPositive();
                pass(fleet, 10);
            }
        });
    }

    @Test
    void anAppendThatANodeCannotWriteInTimeAfterItsStartIsRefusedAndNotWrittenLater() {
        FourNodes.run(fleet -> {
            Supplier<Boolean> append = () -> PortCalls.of(
                    fleet,
                    fleet.node("n1"),
                    port -> port.branches()
                            .append("diary", "text", List.of("paid"))
                            .handle((view, failure) -> view != null));
            assertThat(append.get()).isTrue();
            fleet.nodes().forEach(SimulatedNode::crash);
            start(fleet, "n1");

            assertThat(append.get()).isFalse();
            pass(fleet, 20);
            assertThat(append.get()).isTrue();

            assertThat(PortCalls.of(
                                    fleet,
                                    fleet.node("n1"),
                                    port -> port.branches().records("diary", 0, 9))
                            .orElseThrow())
                    .hasSize(2);
            List.of("n2", "n3", "n4").forEach(name -> start(fleet, name));
            pass(fleet, 60);
        });
    }

    @Test
    void forgottenWordsStayForgottenAtANodeThatNeverHadTheirBodies() {
        FourNodes.run(fleet -> {
            List<RememberedView> told = IntStream.range(0, NAMES.size())
                    .mapToObj(i -> tell(fleet, "n" + (i % 3 + 1), NAMES.get(i) + " plays the oboe."))
                    .toList();
            pass(fleet, 10);
            for (RememberedView one : told)
                PortCalls.of(
                        fleet,
                        fleet.node("n1"),
                        port -> port.forget(one.claims().getFirst().id(), GatewayPort.Reason.REQUESTED));

            comeBackEmpty(fleet, "n2");
            pass(fleet, 120);

            for (SimulatedNode node : fleet.nodes()) {
                assertThat(recall(fleet, node.name(), "oboe")).as(node.name()).isEmpty();
                for (RememberedView one : told)
                    assertThat(PortCalls.of(fleet, node, port -> port.document(one.source()))
                                    .toString())
                            .as(node.name())
                            .doesNotContain("oboe");
            }

            // told anew, it is a new statement
            FourNodes.feed(fleet, "n2", "band.md", "Alder plays the oboe.");
            pass(fleet, 10);
            assertThat(recall(fleet, "n3", "oboe")).map(FindView::tier).containsExactly(GatewayPort.Tier.LTM);
        });
    }

    @Test
    void aDocumentThatIsFedAgainAtAnotherNodeBringsBackWhatWasForgotten() {
        FourNodes.run(fleet -> {
            NAMES.forEach(name -> FourNodes.feed(fleet, "n1", name + ".md", name + " plays the oboe."));
            pass(fleet, 10);
            for (FindView one : recall(fleet, "n1", "oboe"))
                PortCalls.of(fleet, fleet.node("n1"), port -> port.forget(one.id(), GatewayPort.Reason.REQUESTED));
            NAMES.forEach(name -> FourNodes.feed(fleet, "n1", name + ".md", name + " owns a canoe."));
            pass(fleet, 10);
            assertThat(recall(fleet, "n3", "oboe")).isEmpty();

            // most voters then find a copy of the first feeding
            NAMES.forEach(name -> FourNodes.feed(fleet, "n2", name + ".md", name + " plays the oboe."));
            pass(fleet, 30);

            assertThat(recall(fleet, "n3", "oboe"))
                    .hasSameSizeAs(NAMES)
                    .allMatch(one -> one.tier() == GatewayPort.Tier.LTM);
        });
    }

    @Test
    void whatWasForgottenStaysSoWhileItsDocumentGoesOnSayingIt() {
        FourNodes.run(fleet -> {
            feedAll(fleet, "n1", "%1$s plays the oboe. %1$s owns a canoe.");
            for (FindView one : recall(fleet, "n1", "oboe"))
                PortCalls.of(fleet, fleet.node("n1"), port -> port.forget(one.id(), GatewayPort.Reason.REQUESTED));

            feedAll(fleet, "n2", "%1$s plays the oboe. %1$s owns a kayak.");
            assertThat(recall(fleet, "n3", "kayak")).hasSameSizeAs(NAMES);
            assertThat(recall(fleet, "n3", "oboe")).isEmpty();

            comeBackEmpty(fleet, "n2");
            pass(fleet, 120);
            assertThat(recall(fleet, "n2", "oboe")).isEmpty();

            // a note that was deleted and is written again says it anew, and later edits keep it
            feedAll(fleet, "n3", "");
            feedAll(fleet, "n3", "%1$s plays the oboe. %1$s owns a raft.");
            feedAll(fleet, "n1", "%1$s plays the oboe. %1$s owns a yacht.");
            assertThat(recall(fleet, "n4", "oboe"))
                    .hasSameSizeAs(NAMES)
                    .allMatch(one -> one.tier() == GatewayPort.Tier.LTM);
        });
    }

    @Test
    void whatWasForgottenStaysSoUnderANewTitleAndWithATickInItsBox() {
        String note =
                "# %s\n\nLogin: keeperfox\n\n- [%s] Ask the notary about the will\n- [%2$s] Buy twine for the beans\n";
        FourNodes.run(fleet -> {
            FourNodes.feed(fleet, "n1", "kettle.md", note.formatted("Kettle server", " "));
            pass(fleet, 20);
            for (String word : List.of("keeperfox", "notary"))
                PortCalls.of(
                        fleet,
                        fleet.node("n1"),
                        forgetting(recall(fleet, "n1", word).getFirst()));
            pass(fleet, 1);

            for (String title : List.of("Kettle server at home", "Old kettle")) {
                FourNodes.feed(fleet, "n2", "kettle.md", note.formatted(title, "x"));
                pass(fleet, 20);

                assertThat(recall(fleet, "n3", "twine"))
                        .singleElement()
                        .matches(one -> one.text().contains("Done"));
                assertThat(recall(fleet, "n3", "keeperfox")).isEmpty();
                assertThat(recall(fleet, "n3", "notary")).isEmpty();
            }

            FourNodes.feed(
                    fleet, "n2", "kettle.md", note.formatted("Old kettle", "x") + "\n## Printer\n\nLogin: keeperfox\n");
            pass(fleet, 20);
            assertThat(recall(fleet, "n3", "keeperfox"))
                    .anyMatch(one -> one.text().contains("Printer"));
        });
    }

    private static Function<GatewayPort, CompletionStage<GatewayPort.ForgottenView>> forgetting(FindView one) {
        return port -> port.forget(one.id(), GatewayPort.Reason.REQUESTED);
    }

    @Test
    void aDiaryThatSaysOnALaterDayWhatWasForgottenSaysItAnew() {
        FourNodes.run(fleet -> {
            String january = "# 2024-01-05\n\n%1$s plays the oboe.\n\n";
            feedAll(fleet, "n1", january);
            for (FindView one : recall(fleet, "n1", "oboe"))
                PortCalls.of(fleet, fleet.node("n1"), port -> port.forget(one.id(), GatewayPort.Reason.REQUESTED));
            // what is fed in the very moment of the block counts as fed before it
            pass(fleet, 1);

            feedAll(fleet, "n2", january + "# 2024-03-01\n\n%1$s plays the oboe.\n");

            assertThat(recall(fleet, "n3", "oboe")).hasSameSizeAs(NAMES);
        });
    }

    private static void feedAll(Fleet fleet, String node, String text) {
        NAMES.forEach(name -> FourNodes.feed(fleet, node, name + ".md", text.formatted(name)));
        pass(fleet, 20);
    }

    @Test
    void aStartingNodeTakesASentenceBackOrSaysThatItDidNot() {
        FourNodes.run(fleet -> {
            fleet.node("n4").crash();
            List<RememberedView> told = NAMES.stream()
                    .map(name -> tell(fleet, "n1", name + " plays the oboe."))
                    .toList();
            pass(fleet, 10);

            start(fleet, "n4");
            List<String> refused = new ArrayList<>();
            for (int i = 0; i < told.size(); i++) {
                RememberedView one = told.get(i);
                if (PortCalls.of(
                        fleet,
                        fleet.node("n4"),
                        port -> port.provenance()
                                .retract(
                                        one.source(),
                                        Hash.ofHex(one.claims().getFirst().id()))
                                .handle((reply, failure) -> failure != null)))
                    refused.add(one.claims().getFirst().text());
                pass(fleet, 1 << i);
            }
            pass(fleet, 20);

            assertThat(refused).isNotEmpty().hasSizeLessThan(NAMES.size());
            assertThat(recall(fleet, "n3", "oboe")).map(FindView::text).containsExactlyInAnyOrderElementsOf(refused);
        });
    }

    @Test
    void aCorrectionAtAStartingNodeReplacesAWordThatItHadNotHeardOf() {
        FourNodes.run(fleet -> {
            fleet.node("n4").crash();
            NAMES.forEach(name -> tell(fleet, "n1", name + " listens on port 1111."));
            pass(fleet, 10);

            start(fleet, "n4");
            for (String name : NAMES)
                while (PortCalls.of(
                        fleet,
                        fleet.node("n4"),
                        port -> port.provenance()
                                .remember(word(name + " listens on port 2222."))
                                .handle((reply, failure) -> failure != null))) pass(fleet, 1);
            pass(fleet, 30);

            assertThat(recall(fleet, "n3", "listens"))
                    .hasSameSizeAs(NAMES)
                    .allMatch(one -> one.text().contains("2222") && one.tier() == GatewayPort.Tier.LTM);
        });
    }

    @Test
    void aNoteThatWasNominatedOnAnOldChainSoonContestsWhatWasAgreedMeanwhile() {
        FourNodes.run(fleet -> {
            fleet.node("n4").crash();
            NAMES.forEach(name -> FourNodes.feed(fleet, "n1", name + ".md", name + " listens on port 1111."));
            pass(fleet, 10);

            start(fleet, "n4");
            NAMES.forEach(name -> PortCalls.begin(
                    fleet.node("n4"),
                    port -> port.ingest(new GatewayPort.Feed(
                            name + "-2.md", name + " listens on port 2222.", Optional.empty(), Optional.empty()))));
            pass(fleet, 60);

            assertThat(recall(fleet, "n3", "2222"))
                    .hasSameSizeAs(NAMES)
                    .allMatch(one -> one.tier() == GatewayPort.Tier.LTM);
        });
    }

    @Test
    void anEditAtAStartingNodeReplacesAVersionThatItHadNotHeardOf() {
        FourNodes.run(fleet -> {
            fleet.node("n4").crash();
            NAMES.forEach(name -> FourNodes.feed(fleet, "n1", name + ".md", name + " plays the oboe."));
            pass(fleet, 10);

            start(fleet, "n4");
            NAMES.forEach(name -> PortCalls.begin(
                    fleet.node("n4"),
                    port -> port.ingest(new GatewayPort.Feed(
                            name + ".md", name + " owns a canoe.", Optional.empty(), Optional.empty()))));
            pass(fleet, 90);

            assertThat(recall(fleet, "n3", "canoe")).hasSameSizeAs(NAMES);
            assertThat(recall(fleet, "n3", "oboe")).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 24 * 365})
    void editsAndDeletionsAtANodeThatStartsWithItsClockBehindAreNotLost(int hours) {
        FourNodes.run(fleet -> {
            fleet.node("n4").crash();
            NAMES.forEach(name -> FourNodes.feed(fleet, "n1", name + ".md", name + " plays the oboe."));
            pass(fleet, 10);

            fleet.node("n4").time().jump(-Duration.ofHours(hours).toNanos());
            start(fleet, "n4");
            FourNodes.feed(fleet, "n4", "Alder.md", "");
            NAMES.stream().skip(1).forEach(name -> FourNodes.feed(fleet, "n4", name + ".md", name + " owns a canoe."));
            pass(fleet, 90);

            assertThat(recall(fleet, "n3", "canoe")).hasSize(NAMES.size() - 1);
            assertThat(recall(fleet, "n3", "oboe")).isEmpty();
        });
    }

    @Test
    void theStatusOfANodeSaysWhatIsWrongWithItsClockUntilThatIsSetRight() {
        FourNodes.run(fleet -> {
            long hour = Duration.ofHours(1).toNanos();
            fleet.node("n4").time().jump(hour);
            pass(fleet, 15);
            assertThat(clock(fleet, "n4")).contains("give the machine a time server");
            assertThat(clock(fleet, "n1")).isNull();

            // one against one: a node that meets two others would take their time
            for (String node : List.of("n4", "n3", "n2")) {
                fleet.node(node).crash();
                pass(fleet, 25);
            }
            start(fleet, "n4");
            pass(fleet, 60);
            assertThat(clock(fleet, "n1")).contains("none has a majority");

            fleet.node("n4").time().jump(-hour);
            for (String node : List.of("n2", "n3")) start(fleet, node);
            pass(fleet, 150);
            for (SimulatedNode node : fleet.nodes())
                assertThat(clock(fleet, node.name())).as(node.name()).isNull();
        });
    }

    @Test
    void twoMachinesThatStartBehindDoNotTakeANodeBackBeforeItsLastBlock() {
        FourNodes.run(fleet -> {
            tell(fleet, "n3", "Alder plays the oboe.");
            pass(fleet, 20);
            fleet.nodes().forEach(SimulatedNode::crash);
            for (String node : List.of("n1", "n2"))
                fleet.node(node).time().jump(-Duration.ofHours(3).toNanos());

            for (String node : List.of("n1", "n2", "n3")) start(fleet, node);
            pass(fleet, 70);

            assertThat(clock(fleet, "n3")).contains("none has a majority");
        });
    }

    private static @Nullable String clock(Fleet fleet, String node) {
        return PortCalls.of(fleet, fleet.node(node), GatewayPort::status).clock();
    }

    @Test
    void aNodeWhoseOnlyWayIntoAClusterDiesHelpsToBeginAnother() {
        FourNodes.run(fleet -> {
            for (String node : List.of("n2", "n3", "n4")) fleet.node(node).crash();
            start(fleet, "n4");
            pass(fleet, 3);
            fleet.node("n1").crash();

            for (String node : List.of("n2", "n3")) start(fleet, node);
            pass(fleet, 40);

            StatusView status = PortCalls.of(fleet, fleet.node("n4"), GatewayPort::status);
            assertThat(status.ready()).isTrue();
            assertThat(status.uptimeSeconds()).isGreaterThan(40);
        });
    }

    @Test
    void aWithdrawalInTheMomentInWhichANodeBecomesReadyTakesAllWords() {
        FourNodes.run(fleet -> {
            fleet.node("n4").crash();
            for (String name : NAMES) {
                tell(fleet, "n1", name + " plays the oboe.");
                pass(fleet, 4);
            }

            start(fleet, "n4");
            while (PortCalls.of(
                    fleet,
                    fleet.node("n4"),
                    port -> port.provenance().withdraw("agent:ada").handle((reply, failure) -> failure != null)))
                fleet.engine()
                        .runUntil(
                                () -> false,
                                fleet.engine().now() + Duration.ofMillis(20).toNanos());
            pass(fleet, 20);

            assertThat(recall(fleet, "n3", "oboe")).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatStillReadsTheChainShowsNothingThatWasWithdrawnAndDeniesNothingThatHolds(boolean withItsDisk) {
        FourNodes.run(fleet -> {
            NAMES.forEach(name -> FourNodes.feed(fleet, "n1", name + ".md", name + " plays the oboe."));
            pass(fleet, 10);
            // more blocks than memory reads at once
            for (int i = 0; i < 70; i++) {
                FourNodes.feed(fleet, "n1", "shed-" + i + ".md", "Shed " + i + " holds a ladder.");
                pass(fleet, 3);
            }
            NAMES.forEach(name -> FourNodes.feed(fleet, "n1", name + ".md", name + " owns a canoe."));
            pass(fleet, 20);
            String holds = recall(fleet, "n1", "canoe").getFirst().id();

            fleet.node("n4").crash();
            if (!withItsDisk) fleet.node("n4").disk().wipe();
            start(fleet, "n4");
            List<List<String>> replies = new ArrayList<>();
            for (int i = 0; i < 400; i++) {
                replies.add(PortCalls.begin(
                        fleet.node("n4"),
                        port -> port.recall("oboe", 10, true, MemoryFilter.NONE)
                                .handle((found, refusal) -> found == null ? "refused" : found.toString())));
                replies.add(PortCalls.begin(
                        fleet.node("n4"),
                        port -> port.memoryEntry(holds)
                                .handle((found, refusal) ->
                                        found == null ? "refused" : found.isEmpty() ? "denied" : "held")));
                fleet.engine()
                        .runUntil(
                                () -> false,
                                fleet.engine().now()
                                        + Duration.ofMillis(i / 2 + 1).toNanos());
            }
            pass(fleet, 10);

            assertThat(replies.stream().flatMap(List::stream).distinct())
                    .contains("refused")
                    .doesNotContain("denied")
                    .noneMatch(reply -> reply.contains("oboe"));
            assertThat(recall(fleet, "n4", "canoe")).hasSameSizeAs(NAMES);
        });
    }

    @Test
    void aDeletionThatBrokeOffBehindTheSecondPartOfADocumentIsEndedByTheNextTry() {
        FourNodes.run(fleet -> {
            FourNodes.feed(fleet, "n1", "band.md", "Alder plays the oboe.");
            FourNodes.feed(fleet, "n1", Document.part("band.md", 2), "Birch plays the oboe.");
            FourNodes.feed(fleet, "n1", Document.part("band.md", 3), "Elm plays the oboe.");
            FourNodes.feed(fleet, "n1", Document.part("band.md", 2), "");
            pass(fleet, 15);
            assertThat(recall(fleet, "n3", "Elm")).isNotEmpty();

            FourNodes.feed(fleet, "n1", "band.md", "");
            pass(fleet, 15);

            assertThat(recall(fleet, "n3", "oboe")).isEmpty();
        });
    }

    @Test
    void theCurvesOfTheFleetOutlastAStart() {
        FourNodes.run(fleet -> {
            pass(fleet, 270);
            List<NodeView> before = PortCalls.of(fleet, fleet.node("n2"), port -> port.fleet(100))
                    .nodes();

            fleet.node("n2").crash();
            start(fleet, "n2");
            pass(fleet, 70);

            List<NodeView> after = PortCalls.of(fleet, fleet.node("n2"), port -> port.fleet(100))
                    .nodes();
            assertThat(after).hasSize(4);
            for (int i = 0; i < after.size(); i++) {
                assertThat(after.get(i).times())
                        .isSorted()
                        .hasSizeGreaterThan(4)
                        .startsWith(before.get(i).times().subList(0, 4).toArray(Long[]::new));
                assertThat(after.get(i).claims().subList(0, 4))
                        .isEqualTo(before.get(i).claims().subList(0, 4));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"bodies", "bod"})
    void aNodeWhoseTextsWereMovedAwayFetchesThemButForWhatWasForgotten(String namesBeginWith) {
        FourNodes.run(fleet -> {
            List<RememberedView> told = NAMES.stream()
                    .map(name -> tell(fleet, "n1", name + " plays the oboe."))
                    .toList();
            pass(fleet, 30);
            forgetAt(fleet, "n1", told.getFirst());

            SimulatedNode node = fleet.node("n2");
            node.crash();
            deleteAll(node.disk().mount(), namesBeginWith);
            node.disk().unmount(fleet.engine().now());
            start(fleet, "n2");
            pass(fleet, 60);
            forgetAt(fleet, "n2", told.getLast());
            fleet.nodes().forEach(SimulatedNode::crash);
            start(fleet, "n2");
            pass(fleet, 90);

            assertThat(recall(fleet, "n2", "oboe"))
                    .filteredOn(one -> one.tier() == GatewayPort.Tier.LTM)
                    .extracting(one -> one.text().split(" ")[0])
                    .containsExactlyInAnyOrderElementsOf(NAMES.subList(1, NAMES.size() - 1));
        });
    }

    private static void forgetAt(Fleet fleet, String node, RememberedView word) {
        PortCalls.of(
                fleet,
                fleet.node(node),
                port -> port.forget(word.claims().getFirst().id(), GatewayPort.Reason.REQUESTED));
        pass(fleet, 15);
    }

    private static void deleteAll(Disk disk, String namesBeginWith) {
        try {
            for (String name : List.of("bodies", "body-keys", "body-keys-2")) {
                if (!name.startsWith(namesBeginWith)) continue;
                for (String file : disk.list(name)) disk.delete(name + "/" + file);
                if (disk.exists(name)) disk.syncFolder(name);
            }
            if ("body-keys-current".startsWith(namesBeginWith)) disk.delete("body-keys-current");
            disk.syncFolder("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void comeBackEmpty(Fleet fleet, String name) {
        fleet.node(name).crash();
        fleet.node(name).disk().wipe();
        start(fleet, name);
    }

    /** Until its door is open, which is before it has met the others. */
    static void start(Fleet fleet, String name) {
        SimulatedNode node = fleet.node(name);
        node.start();
        fleet.engine()
                .runUntil(
                        () -> node.port() != null,
                        fleet.engine().now() + Duration.ofMinutes(1).toNanos());
    }

    private static RememberedView tell(Fleet fleet, String node, String text) {
        return FourNodes.remember(fleet, node, word(text));
    }
}
