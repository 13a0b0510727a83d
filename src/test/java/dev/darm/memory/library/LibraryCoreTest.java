package dev.darm.memory.library;

import static dev.darm.memory.library.LibraryFleet.document;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Document;
import dev.darm.memory.library.LibraryMessage.FeedReply;
import dev.darm.memory.library.LibraryMessage.Outcome;
import dev.darm.memory.library.LibraryMessage.Study;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class LibraryCoreTest {

    private final LibraryFleet fleet = new LibraryFleet("a", "b", "c");

    @Test
    void aDocumentIsAcknowledgedWhenTwoNodesKeepIt() {
        FeedReply reply = fleet.feed("a", document("doc", "one")).orElseThrow();

        assertThat(reply.outcome()).isEqualTo(Outcome.ACCEPTED);
        assertThat(reply.copies()).isEqualTo(2);
        assertThat(fleet.nodes.values().stream().filter(node -> node.keeps(reply.content())))
                .hasSize(2);
    }

    @Test
    void aNodeAloneAcknowledgesWithOneCopy() {
        LibraryFleet alone = new LibraryFleet("a");

        assertThat(alone.feed("a", document("doc", "one")).orElseThrow().copies())
                .isEqualTo(1);
    }

    @Test
    void aDeadReplicaIsReplacedByTheNext() {
        Document document = document("doc", "one");
        String first = fleet.node("a").replicaFor(document);
        fleet.silent.add(first);

        assertThat(fleet.feed("a", document)).isEmpty();
        fleet.fireTimers("a");

        FeedReply reply = fleet.node("a").lastFeedReply().orElseThrow();
        assertThat(reply.copies()).isEqualTo(2);
    }

    @Test
    void aNodeThatComesIntoReachMeanwhileIsAskedAsWell() {
        Document document = document("doc", "one");
        fleet.tell("a", new LibraryMessage.InReach(new TreeSet<>(List.of("a", "b"))));
        fleet.silent.add("b");

        assertThat(fleet.feed("a", document)).isEmpty();
        fleet.tell("a", new LibraryMessage.InReach(new TreeSet<>(List.of("a", "b", "c"))));
        fleet.fireTimers("a");

        FeedReply reply = fleet.node("a").lastFeedReply().orElseThrow();
        assertThat(reply.outcome()).isEqualTo(Outcome.ACCEPTED);
        assertThat(reply.copies()).isEqualTo(2);
    }

    @Test
    void whenNoOtherNodeConfirmsTheFeedFailsAndCanBeRepeated() {
        Document document = document("doc", "one");
        fleet.silent.addAll(List.of("b", "c"));
        fleet.feed("a", document);
        fleet.fireTimers("a");
        fleet.fireTimers("a");
        assertThat(fleet.node("a").lastFeedReply().orElseThrow().outcome()).isEqualTo(Outcome.FAILED);

        fleet.silent.clear();
        FeedReply again = fleet.feed("a", document).orElseThrow();

        assertThat(again.outcome()).isEqualTo(Outcome.UNCHANGED);
        assertThat(again.copies()).isEqualTo(2);
        assertThat(fleet.nodes.values().stream().filter(node -> node.keeps(document.content())))
                .hasSize(2);
    }

    @Test
    void aDocumentThatWasToldOfAndThenLostIsKeptWhenItIsFedAgain() {
        Document document = document("doc", "one");
        LibraryMessage.Entry told = new LibraryMessage.Entry(document.uri(), document.content(), fleet.now);
        fleet.tell("b", new LibraryMessage.Catalogue("a", List.of(told)));
        fleet.kill("a");
        fleet.now = fleet.now.plusSeconds(3_600);

        assertThat(fleet.feed("b", document).orElseThrow().copies()).isEqualTo(2);
        assertThat(fleet.keepers(document)).containsExactly("b", "c");
        assertThat(fleet.node("b").studies).hasSize(1);
    }

    @Test
    void aDocumentFedTwiceAddsNothingOnAnyNode() {
        fleet.feed("a", document("doc", "one"));
        int before = fleet.records();

        for (String node : List.of("a", "b", "c"))
            assertThat(fleet.feed(node, document("doc", "one")).orElseThrow().outcome())
                    .isEqualTo(Outcome.UNCHANGED);

        assertThat(fleet.records()).isEqualTo(before);
    }

    @Test
    void theStewardStudiesAnEditedDocumentWithTheVersionBefore() {
        Document first = document("doc", "one");
        fleet.feed("a", first);
        fleet.feed("a", document("doc", "one", "two"));
        fleet.tell("a", new LibraryMessage.StudyDone(first.content()));

        List<Study> studies = fleet.node("a").studies;
        assertThat(studies).hasSize(2);
        assertThat(studies.get(1).previous()).contains(first.content());
        assertThat(fleet.node("b").studies).isEmpty();
        assertThat(fleet.node("c").studies).isEmpty();
    }

    @Test
    void aNewerVersionIsNotStudiedBeforeAnOlderOneThatIsNotDone() {
        Document first = document("doc", "one");
        Document second = document("doc", "two");
        fleet.feed("a", first);
        fleet.feed("a", second);
        fleet.feed("a", document("other", "three"));
        assertThat(fleet.node("a").studies)
                .extracting(Study::content)
                .containsExactly(first.content(), document("other", "three").content());

        fleet.tell("a", new LibraryMessage.StudyFailed(first.content()));
        fleet.now = fleet.now.plus(LibraryCore.REVIEW);
        fleet.fireTimers("a");
        fleet.tell("a", new LibraryMessage.StudyDone(first.content()));

        assertThat(fleet.node("a").studies.subList(2, 4))
                .extracting(Study::content)
                .containsExactly(first.content(), second.content());
    }

    @Test
    void theOtherCustodianTakesOverAfterTheStewardIsGoneForLong() {
        Document document = document("doc", "one");
        String replica = fleet.node("a").replicaFor(document);
        fleet.feed("a", document);
        assertThat(fleet.node(replica).core.unstudied()).isZero();
        fleet.kill("a");
        fleet.fireTimers(replica);
        assertThat(fleet.node(replica).studies).isEmpty();
        assertThat(fleet.node(replica).core.unstudied())
                .as("what it says is still to be read")
                .isOne();

        fleet.now = fleet.now.plus(Stewards.TAKEOVER);
        fleet.fireTimers(replica);

        assertThat(fleet.node(replica).studies).hasSize(1);
        assertThat(fleet.node(replica).core.unstudied()).isOne();
    }

    @Test
    void theOtherCustodianStudiesAndCopiesWhatTheStewardLostWithItsDisk() {
        Document document = document("doc", "one");
        String replica = fleet.node("a").replicaFor(document);
        fleet.feed("a", document);

        fleet.kill("a");
        fleet.join("a");
        fleet.rest();

        assertThat(fleet.node(replica).studies).hasSize(1);
        fleet.tell(replica, new LibraryMessage.StudyDone(document.content()));
        fleet.rest();
        assertThat(fleet.keepers(document)).hasSize(LibraryCore.COPIES);
        assertThat(fleet.node("a").studies).isEmpty();
    }

    @Test
    void whoTakesOverDoesNotStudyAVersionThatWasReplaced() {
        Document old = document("doc", "one");
        String replica = fleet.node("a").replicaFor(old);
        fleet.feed("a", old);
        fleet.tell("a", new LibraryMessage.StudyDone(old.content()));
        fleet.feed("a", document("doc", "two"));
        fleet.kill("a");
        fleet.now = fleet.now.plus(Stewards.TAKEOVER.multipliedBy(2));
        fleet.fireTimers(replica);
        fleet.now = fleet.now.plus(Stewards.TAKEOVER.multipliedBy(2));
        fleet.fireTimers(replica);

        assertThat(fleet.node(replica).studies)
                .noneMatch(study -> study.content().equals(old.content()));
    }

    /** The newest one went to another node, or came before it. Whichever of them is studied first, nothing that it dropped comes back. */
    @Test
    void whatReplacedAVersionIsReadInItsPlace() {
        Document first = document("doc", "one");
        Document second = document("doc", "two");
        Document third = document("doc", "three");
        Instant later = fleet.now.plusSeconds(1);
        LibraryMessage elsewhere = new LibraryMessage.Catalogue(
                "b", List.of(new LibraryMessage.Entry("doc", third.content(), later.plusSeconds(1))));
        LibraryMessage here = new LibraryMessage.Keep("a", third, List.of("a", "c"), later.plusSeconds(1));

        for (LibraryMessage newest : List.of(elsewhere, here)) {
            LibraryFleet fleet = new LibraryFleet("a", "b", "c");
            fleet.tell("c", new LibraryMessage.Keep("a", first, List.of("c", "a"), fleet.now));
            if (newest == here) fleet.tell("c", newest);
            fleet.tell("c", new LibraryMessage.Keep("a", second, List.of("c", "a"), later));
            fleet.tell("c", newest);
            fleet.tell("c", new LibraryMessage.StudyDone(first.content()));

            Study study = fleet.node("c").studies.getLast();
            assertThat(study.content()).isEqualTo(second.content());
            assertThat(study.newest()).contains(third.content());
        }
    }

    @Test
    void whatWasStudiedIsNotStudiedAgainAfterARestart() {
        Document document = document("doc", "one");
        fleet.feed("a", document);
        fleet.tell("a", new LibraryMessage.StudyDone(document.content()));
        fleet.restart("a");

        assertThat(fleet.node("a").studies).isEmpty();
        assertThat(fleet.node("a").core.unstudied()).isZero();
    }

    @Test
    void afterALossOfShortTermMemoryTheCurrentVersionsAreStudiedAgainAlsoAcrossARestart() {
        Document current = document("doc", "two");
        for (Document version : List.of(document("doc", "one"), current)) {
            fleet.feed("a", version);
            fleet.tell("a", new LibraryMessage.StudyDone(version.content()));
        }

        fleet.node("a").log.add(new LibraryEvent.Unstudied().bytes());
        fleet.restart("a");

        assertThat(fleet.node("a").studies).extracting(Study::content).containsExactly(current.content());
        fleet.tell("a", new LibraryMessage.StudyDone(current.content()));
        fleet.restart("a");
        assertThat(fleet.node("a").studies).isEmpty();
    }

    @Test
    void whatWasNotStudiedIsStudiedAfterARestart() {
        fleet.feed("a", document("doc", "one"));
        fleet.restart("a");

        assertThat(fleet.node("a").studies).hasSize(1);
    }

    @Test
    void aPassageIsFoundFromAnyNodeAndAnUnknownOneIsNot() {
        Document document = document("doc", "one", "two");
        fleet.feed("a", document);

        for (String node : List.of("a", "b", "c")) {
            assertThat(fleet.passage(node, document.passages().get(1)))
                    .contains(document.passages().get(1));
            assertThat(fleet.passage(node, document("doc", "three").passages().getFirst()))
                    .isEmpty();
        }
    }

    @Test
    void aPassageThatDoesNotMatchItsHashIsNotTaken() {
        Document document = document("doc", "one");
        fleet.feed("a", document);
        String without = fleet.nodes.keySet().stream()
                .filter(name -> !fleet.node(name).keeps(document.content()))
                .findFirst()
                .orElseThrow();
        fleet.forger = true;

        assertThat(fleet.passage(without, document.passages().get(0))).isEmpty();
    }

    @Test
    void aHeadThatJoinsKeepsWhatOneThatLeftKept() {
        Document document = document("doc", "one");
        fleet.feed("a", document);
        String replica = fleet.node("a").replicaFor(document);
        fleet.join("d");
        fleet.seats(fleet.without("d", "a"));

        fleet.rest();

        assertThat(fleet.keepers(document)).contains("a", replica).hasSize(3);
        assertThat(fleet.node(replica).studies).as("the steward left").hasSize(1);
    }

    @Test
    void nothingIsCopiedWhileTheHeadsStayTheSame() {
        for (int i = 0; i < 20; i++) fleet.feed("abc".substring(i % 3, i % 3 + 1), document("doc " + i, "text " + i));
        int before = fleet.records();

        fleet.kill("c");
        fleet.rest();
        for (String node : List.of("a", "b")) fleet.restart(node);
        fleet.rest();

        assertThat(fleet.records()).isEqualTo(before - fleet.lost);
    }

    @Test
    void oneThatLeftIsNeitherAskedNorGivenAnything() {
        fleet.join("d");
        for (int i = 0; i < 30; i++) fleet.feed("abc".substring(i % 3, i % 3 + 1), document("doc " + i, "text " + i));
        fleet.seats(fleet.without("d", "a"));
        fleet.rest();
        fleet.told.clear();

        for (int i = 0; i < 30; i++) {
            Document document = document("doc " + i, "text " + i);
            for (String node : List.of("b", "c", "d"))
                assertThat(fleet.passage(node, document.passages().getFirst())).isPresent();
            assertThat(fleet.feed("b", document("later " + i, "more " + i))
                            .orElseThrow()
                            .copies())
                    .isEqualTo(2);
        }

        assertThat(fleet.told.getOrDefault("a", 0)).as("but the catalogues").isZero();
        assertThat(fleet.told.getOrDefault("d", 0)).isPositive();
    }

    @Test
    void anEditThroughANodeThatIsNoHeadIsStudiedWithTheVersionBefore() {
        fleet.join("edge");
        Document first = document("doc", "one");
        fleet.feed("edge", first);
        fleet.feed("edge", document("doc", "two"));
        for (String head : List.of("a", "b", "c")) fleet.tell(head, new LibraryMessage.StudyDone(first.content()));

        assertThat(fleet.nodes.values().stream().flatMap(node -> node.studies.stream()))
                .extracting(Study::previous)
                .containsExactly(Optional.empty(), Optional.of(first.content()));
    }

    /** Each head leaves in turn and its disk goes away soon after; another joins each time. Some messages are lost. */
    @Property(tries = 30)
    void noAcknowledgedDocumentIsLostWhenAllHeadsAreReplacedOneByOne(@ForAll long seed) {
        LibraryFleet fleet = new LibraryFleet("a", "b", "c");
        Random random = new Random(seed);
        List<String> heads = new ArrayList<>(List.of("a", "b", "c"));
        List<Document> acknowledged = new ArrayList<>();
        int fed = 0;
        for (int turn = 0; turn < 6; turn++) {
            for (int i = 0; i < 8; i++, fed++) {
                Document document = document("doc " + fed % 20, "text " + fed);
                String at = heads.get(random.nextInt(heads.size()));
                if (fleet.feed(at, document)
                        .filter(reply -> reply.outcome() == Outcome.ACCEPTED)
                        .isPresent()) acknowledged.add(document);
            }
            String leaver = heads.remove(random.nextInt(heads.size()));
            String joiner = "n" + turn;
            heads.add(joiner);
            fleet.join(joiner);
            fleet.seats(heads);
            fleet.loss = 0.3;
            fleet.random = random;
            fleet.rest();
            if (random.nextBoolean()) fleet.restart(heads.get(random.nextInt(heads.size())));
            fleet.rest();
            fleet.loss = 0;
            fleet.rest();
            fleet.kill(leaver);
        }

        assertThat(acknowledged).hasSizeGreaterThan(40);
        for (Document document : acknowledged) {
            assertThat(fleet.keepers(document)).hasSizeGreaterThanOrEqualTo(2);
            for (String node : heads)
                assertThat(fleet.passage(node, document.passages().getFirst())).isPresent();
        }
    }

    @Test
    void aWithdrawalThroughANodeThatKnewNothingOfTheTextIsStudiedWhereThatWas() {
        Document word = document("doc", "one");
        fleet.feed("a", word);
        fleet.tell("a", new LibraryMessage.StudyDone(word.content()));
        fleet.nodes.put("d", new LibraryFleet.Node("d", fleet));
        fleet.feed("d", document("doc"));

        fleet.reach();

        assertThat(fleet.node("a").studies).last().satisfies(study -> {
            assertThat(study.content()).isEqualTo(document("doc").content());
            assertThat(study.previous()).contains(word.content());
        });
        int records = fleet.records();
        fleet.restart("a");
        fleet.restart("d");
        assertThat(fleet.records()).as("once").isEqualTo(records);
    }

    @Test
    void aVersionThatIsPutBackHasItsNewTimeAtBothKeepersAndIsStudiedByOne() {
        LibraryFleet two = new LibraryFleet("a", "d");
        Document first = document("doc", "one");
        for (Document version : List.of(first, document("doc", "two"))) {
            two.feed("d", version);
            two.tell("a", new LibraryMessage.StudyDone(version.content()));
        }
        two.node("a").studies.clear();

        two.feed("d", first);

        assertThat(two.node("a").studies).extracting(Study::content).containsExactly(first.content());
        assertThat(two.node("d").studies).isEmpty();
        two.restart("a");
        assertThat(two.node("a").core.current("doc").orElseThrow().at()).isEqualTo(two.now);
    }

    @Test
    void aCopyThatComesAgainIsNoNewerForTheNanosecondsThatTheLogHasDropped() {
        Document document = document("doc", "one");
        LibraryMessage.Keep copy =
                new LibraryMessage.Keep("a", document, List.of("a", "b"), fleet.now.plusNanos(5_000));

        fleet.tell("b", copy);
        fleet.tell("b", copy);

        assertThat(fleet.node("b").log).hasSize(1);
    }
}
