package dev.darm.memory.library;

import static dev.darm.memory.library.LibraryFleet.document;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Document;
import dev.darm.memory.library.LibraryMessage.Study;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The library while the batteries of some nodes are low. */
class SparingNodesTest {

    private final LibraryFleet fleet = new LibraryFleet("a", "b", "c");

    @Test
    void withALowBatteryDocumentsAreReadOneARoundAndNoneIsLeftOut() {
        LibraryFleet alone = new LibraryFleet("a");
        alone.sparing("a");
        for (int i = 0; i < 6; i++) alone.feed("a", document("doc " + i, "text " + i));

        List<Study> studies = alone.node("a").studies;
        for (int round = 0; round < 10; round++) {
            int before = studies.size();
            for (Study study : List.copyOf(studies)) alone.tell("a", new LibraryMessage.StudyDone(study.content()));
            alone.now = alone.now.plus(LibraryCore.REVIEW);
            alone.sparing("a");
            assertThat(studies.size() - before).isLessThanOrEqualTo(1);
        }

        assertThat(studies).extracting(Study::content).hasSize(6).doesNotHaveDuplicates();
    }

    @Test
    void whatIsFedToANodeWithALowBatteryIsStudiedByOthersAndByItselfOnceTheyAreGone() {
        fleet.sparing("a");
        for (int i = 0; i < 10; i++) fleet.feed("a", document("doc " + i, "text " + i));

        assertThat(fleet.node("a").core.unstudied()).isZero();
        assertThat(fleet.node("b").core.unstudied() + fleet.node("c").core.unstudied())
                .isEqualTo(10);

        fleet.kill("b");
        fleet.kill("c");
        fleet.now = fleet.now.plus(Stewards.TAKEOVER);
        fleet.fireTimers("a");

        assertThat(fleet.node("a").core.unstudied()).isEqualTo(10);
    }

    @Test
    void whatNobodyElseTookInIsStudiedWhereItWasFed() {
        fleet.sparing("a");
        fleet.silent.addAll(List.of("b", "c"));
        fleet.feed("a", document("doc", "one"));

        fleet.now = fleet.now.plus(LibraryCore.REVIEW);
        fleet.fireTimers("a");
        fleet.now = fleet.now.plus(LibraryCore.REVIEW);
        fleet.fireTimers("a");

        assertThat(fleet.node("a").studies).hasSize(1);
    }

    @Test
    void whatNobodyElseTookInIsStudiedThoughOthersComeAndGoBefore() {
        fleet.sparing("a");
        fleet.silent.addAll(List.of("b", "c"));
        Document first = document("doc", "one");
        Document second = document("other", "two");
        for (Document document : List.of(first, second)) fleet.feed("a", document);
        for (int i = 0; i < 2; i++) {
            fleet.now = fleet.now.plus(LibraryCore.REVIEW);
            fleet.fireTimers("a");
        }

        fleet.reach();
        fleet.tell("a", new LibraryMessage.StudyDone(first.content()));
        fleet.rest();

        assertThat(fleet.node("a").studies)
                .extracting(Study::content)
                .containsExactly(first.content(), second.content());
    }

    /** The other one lost its power as the document came, and each could leave the study to the other. */
    @Test
    void ofTwoHeadsOneStudiesWhatWasAcknowledgedWhileTheOtherWasAway() {
        LibraryFleet two = new LibraryFleet("a", "b");
        two.sparing("a");
        two.silent.add("b");
        two.feed("a", document("doc", "one"));
        two.restart("a");
        two.kill("b");
        assertThat(two.feed("a", document("doc", "one")).orElseThrow().outcome())
                .isEqualTo(LibraryMessage.Outcome.UNCHANGED);

        two.silent.clear();
        two.join("b");
        two.rest();

        assertThat(two.keepers(document("doc", "one"))).containsExactly("a", "b");
        assertThat(two.nodes.values().stream().flatMap(node -> node.studies.stream()))
                .isNotEmpty();
    }

    @Test
    void whoStudiedAVersionForANodeWithALowBatteryStudiesTheNextOneToo() {
        Document first = document("doc", "one");
        fleet.sparing("a");
        fleet.feed("a", first);
        String reader = fleet.node("a").replicaFor(first);
        fleet.tell(reader, new LibraryMessage.StudyDone(first.content()));

        fleet.now = fleet.now.plus(SparingNodes.BELIEVED);
        for (String text : List.of("two", "three", "four")) {
            Document next = document("doc", text);
            fleet.feed("a", next);
            fleet.tell(reader, new LibraryMessage.StudyDone(next.content()));
        }

        assertThat(fleet.node("a").studies).isEmpty();
        assertThat(fleet.node(reader).studies)
                .extracting(Study::previous)
                .containsExactly(
                        Optional.empty(),
                        Optional.of(first.content()),
                        Optional.of(document("doc", "two").content()),
                        Optional.of(document("doc", "three").content()));
    }

    @Test
    void anEditGoesToAHeadThoughAnotherNodeStudiedTheVersionBefore() {
        LibraryFleet edges = new LibraryFleet("e", "f");
        edges.sparing("e");
        edges.feed("e", document("doc", "one"));
        edges.join("a");
        Document edited = document("doc", "two");
        edges.feed("e", edited);

        assertThat(edges.keepers(edited)).containsExactly("a", "e");
    }

    @Test
    void documentsAreAskedOfNodesWithPowerToSpareFirst() {
        List<Document> documents = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            documents.add(document("doc " + i, "text " + i));
            fleet.feed("a", documents.getLast());
        }
        fleet.join("edge");
        fleet.sparing("a");
        fleet.told.clear();

        for (Document document : documents)
            assertThat(fleet.passage("edge", document.passages().getFirst())).isPresent();

        assertThat(fleet.told).containsOnlyKeys("b", "c");
    }

    @Test
    void whileAllWhoHaveADocumentAreLowOnPowerOnlyTheLastCopyIsCopied() {
        fleet.join("d");
        Document document = document("doc", "one");
        fleet.feed("a", document);
        String replica = fleet.keepers(document).getLast();
        fleet.seats(fleet.without("d", replica));

        for (String node : List.of("a", replica)) fleet.sparing(node);
        fleet.rest();
        assertThat(fleet.keepers(document)).containsExactly("a", replica);

        fleet.kill(replica);
        fleet.sparing("a");
        fleet.rest();
        assertThat(fleet.keepers(document)).hasSize(2);
    }

    @Test
    void aCopyThatWaitedForPowerIsMadeOnceThereIsSome() {
        fleet.join("d");
        Document document = document("doc", "one");
        fleet.feed("a", document);
        String replica = fleet.keepers(document).getLast();
        fleet.seats(fleet.without("d", replica));
        for (String node : List.of("a", replica)) fleet.sparing(node);
        fleet.rest();

        fleet.now = fleet.now.plus(SparingNodes.BELIEVED);
        fleet.rest();

        assertThat(fleet.keepers(document)).hasSize(3);
    }
}
