package dev.darm.memory.library;

import static dev.darm.memory.library.LibraryFleet.document;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Document;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class LostDocumentsTest {

    private static final List<String> NAMES = List.of("a", "b", "c");

    @Test
    void aDocumentHasOneCopyUntilTheNodeThatLostItHasAnother() {
        LibraryFleet fleet = new LibraryFleet("a", "b");
        fleet.feed("b", document("withdrawn", "two"));
        fleet.feed("b", document("withdrawn"));
        fleet.feed("a", document("doc", "one"));
        pass(fleet);
        assertThat(fleet.node("a").core.single()).isZero();

        wipe(fleet, "b");
        review(fleet);
        assertThat(fleet.node("a").core.single()).isEqualTo(1);

        fleet.kill("b");
        pass(fleet);
        assertThat(fleet.node("a").core.single()).as("while that one is away").isEqualTo(1);

        fleet.join("b");
        pass(fleet);
        assertThat(fleet.node("a").core.single()).isZero();
    }

    @Test
    void copiesAreMadeAsFastAsTheyAreConfirmedAndFewWhileNoneIs() {
        LibraryFleet fleet = new LibraryFleet("a", "b");
        for (int i = 0; i < 200; i++) fleet.feed("a", document("doc-" + i, "text " + i));
        wipe(fleet, "b");
        fleet.told.clear();
        fleet.now = fleet.now.plus(LibraryCore.CALM);

        fleet.silent.add("b");
        review(fleet);
        assertThat(fleet.told).containsEntry("b", LibraryCore.COPIES_AT_ONCE);

        fleet.silent.clear();
        review(fleet);
        assertThat(fleet.node("b").log).hasSize(200);
    }

    @Test
    void theLastCopyIsCopiedThoughItNeverGetsCalmAndIsStillStudiedOnce() {
        LibraryFleet fleet = new LibraryFleet("a", "b", "c");
        Document document = document("doc", "one");
        fleet.feed("a", document);

        wipe(fleet, "a");
        review(fleet);

        assertThat(fleet.keepers(document)).containsExactly("b", "c");
        pass(fleet);
        assertThat(fleet.nodes.values().stream().flatMap(node -> node.studies.stream()))
                .hasSize(1);
    }

    @Test
    void aDocumentWhoseTwoKeepersWereWipedIsNamedUntilItIsFedAgain() {
        LibraryFleet fleet = new LibraryFleet("a", "b", "c");
        Document document = document("doc", "one");
        fleet.feed("a", document);
        List<String> keepers = fleet.keepers(document);
        LibraryFleet.Node witness = fleet.node(keepers.contains("b") ? "c" : "b");

        keepers.forEach(name -> wipe(fleet, name));
        pass(fleet);

        assertThat(witness.published).containsExactly(new LibraryMessage.Lost(List.of("doc")));
        assertThat(witness.core.lost()).isEqualTo(1);
        fleet.feed("a", document);
        assertThat(witness.core.lost()).isZero();
    }

    @Test
    void theAuditWaitsForEveryHeadGoesOnAfterAMissedPageAndEnds() {
        LibraryFleet fleet = new LibraryFleet("a", "b");
        fleet.feed("b", document("kept", "one"));
        LibraryCore core = fleet.node("a").core;
        SourceAudit audit = new SourceAudit(core, () -> core.hasHeardAll(fleet.now));
        List<String> asked = new ArrayList<>();
        audit.of(uri -> {
            asked.add(uri);
            return new CompletableFuture<>();
        });
        pass(fleet);
        assertThat(audit.ask()).as("while c may keep some").isEmpty();

        fleet.join("c");
        pass(fleet);
        audit.ask();
        assertThat(audit.ask()).as("one page at a time").isEmpty();
        audit.take(Optional.of(List.of("agent:ada/1", "gone", "kept")));
        audit.ask();
        audit.take(Optional.empty());
        audit.ask();

        assertThat(audit.take(Optional.of(List.of()))).contains(new LibraryMessage.Lost(List.of("gone")));
        assertThat(audit.ask()).isEmpty();
        assertThat(asked).containsExactly("", "kept", "kept");
        assertThat(core.lost()).isEqualTo(1);
    }

    @Property(tries = 60)
    void whatIsCalledLostLiesNowhereAndWhatLiesNowhereIsCalledLostByWhoHeardOfIt(@ForAll long seed) {
        Random random = new Random(seed);
        LibraryFleet fleet = new LibraryFleet("a", "b", "c", "witness");
        List<Document> documents = new ArrayList<>();
        for (int step = 0; step < 12; step++) {
            String name = NAMES.get(random.nextInt(NAMES.size()));
            switch (random.nextInt(6)) {
                case 0 -> wipe(fleet, name);
                case 1 -> pass(fleet);
                case 3 -> review(fleet);
                case 2 -> documents.forEach(again -> fleet.feed(name, again));
                default -> {
                    documents.add(document("doc-" + step, "text " + step));
                    fleet.feed(name, documents.getLast());
                }
            }
        }
        pass(fleet);

        assertThat(fleet.node("witness").core.lost())
                .isEqualTo(documents.stream()
                        .filter(one -> fleet.keepers(one).isEmpty())
                        .count());
    }

    private static void wipe(LibraryFleet fleet, String name) {
        fleet.kill(name);
        fleet.join(name);
    }

    /** Two minutes, a review at a time. */
    private static void pass(LibraryFleet fleet) {
        for (int review = 0; review < 24; review++) review(fleet);
    }

    private static void review(LibraryFleet fleet) {
        fleet.now = fleet.now.plus(LibraryCore.REVIEW);
        List.copyOf(fleet.nodes.keySet()).forEach(fleet::fireTimers);
    }
}
