package dev.darm.memory.library;

import static dev.darm.memory.library.LibraryFleet.document;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.library.LibraryMessage.Catalogue;
import dev.darm.memory.library.LibraryMessage.Entry;
import dev.darm.memory.library.LibraryMessage.Found;
import dev.darm.memory.library.LibraryMessage.Here;
import dev.darm.memory.library.LibraryMessage.Overdue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Thirteen heads, of which two keep each document: how the other eleven get at it. */
class FetchesTest {

    private static final List<String> NAMES =
            IntStream.rangeClosed(1, 13).mapToObj(i -> "node-" + i).toList();

    private static final long TICKET = 1_000;

    private final LibraryFleet fleet = new LibraryFleet(NAMES.toArray(String[]::new));
    private final Document lamps = document("lamps", "The lamp is green.");
    private final Passage lamp = lamps.passages().getFirst();

    FetchesTest() {
        fleet.seats(NAMES);
    }

    @Test
    void aPassageCostsOneQuestionAndBothKeepersAnswerSome() {
        Document manual = document(
                "manual", IntStream.range(0, 40).mapToObj(i -> "step " + i).toArray(String[]::new));
        fleet.feed("node-5", manual);
        fleet.told.clear();

        for (String node : NAMES)
            for (Passage passage : manual.passages())
                assertThat(fleet.passage(node, passage)).contains(passage);

        assertThat(fleet.told).containsOnlyKeys(fleet.keepers(manual));
        assertThat(questions()).isEqualTo(11 * 40);
    }

    @Test
    void aDocumentCostsOneQuestion() {
        for (int i = 0; i < 20; i++) {
            Document note = document("note " + i, "text " + i);
            fleet.feed(NAMES.get(i % 13), note);
            String asker = without(note);
            fleet.told.clear();

            fleet.tell(asker, new LibraryMessage.WantDocument(note.uri(), note.content(), TICKET + i));

            assertThat(fleet.node(asker).replies.get(TICKET + i))
                    .isEqualTo(new Found(Optional.empty(), Optional.of(note)));
            assertThat(questions()).isOne();
        }
    }

    @Test
    void aPassageOfAnOlderVersionIsFoundWhereverItLies() {
        fleet.feed("node-5", lamps);
        fleet.feed("node-9", document("lamps", "The lamp is red."));

        for (String node : NAMES) assertThat(fleet.passage(node, lamp)).contains(lamp);
    }

    @Test
    void aKeeperThatIsGoneIsNotWaitedFor() {
        fleet.feed("node-5", lamps);
        fleet.kill("node-5");

        for (String node : fleet.nodes.keySet())
            assertThat(fleet.passage(node, lamp)).contains(lamp);
    }

    @Test
    void theAnswerOfASlowKeeperCountsWhileOthersAreAsked() {
        String asker = askSilentNodes();
        long first = awaited(asker);
        fleet.fireTimers(asker);
        fleet.fireTimers(asker);

        fleet.tell(asker, new Here(first, Optional.of(lamp), Optional.empty()));

        assertThat(fleet.node(asker).replies.get(TICKET)).isEqualTo(new Found(Optional.of(lamp), Optional.empty()));
        assertThat(fleet.node(asker).timers.values()).noneMatch(Overdue.class::isInstance);
    }

    @Test
    void theAnswerOfASlowKeeperCountsAlsoWhenAllOthersHaveSaidNo() {
        fleet.feed("node-5", lamps);
        String asker = without(lamps);
        fleet.silent.addAll(fleet.keepers(lamps));
        fleet.tell(asker, new LibraryMessage.WantPassage(lamp.uri(), lamp.hash(), "node-5", TICKET));
        long first = awaited(asker);
        fleet.fireTimers(asker);
        fleet.fireTimers(asker);
        assertThat(fleet.told).hasSize(12);

        fleet.tell(asker, new Here(first, Optional.of(lamp), Optional.empty()));

        assertThat(fleet.node(asker).replies.get(TICKET)).isEqualTo(new Found(Optional.of(lamp), Optional.empty()));
    }

    @Test
    void whenTheLastSlowNodeSaysNoNothingMoreIsWaitedFor() {
        fleet.silent.add("node-5");
        fleet.tell("node-1", new LibraryMessage.WantPassage(lamp.uri(), lamp.hash(), "node-5", TICKET));
        long first = awaited("node-1");
        fleet.fireTimers("node-1");
        assertThat(fleet.node("node-1").replies).doesNotContainKey(TICKET);

        fleet.tell("node-1", new Here(first, Optional.empty(), Optional.empty()));

        assertThat(fleet.node("node-1").replies.get(TICKET)).isEqualTo(new Found(Optional.empty(), Optional.empty()));
    }

    @Test
    void oneThatFalselySaysThatItKeepsADocumentCostsOneQuestionMoreAtMost() {
        Document manual = document(
                "manual", IntStream.range(0, 40).mapToObj(i -> "step " + i).toArray(String[]::new));
        Instant at = fleet.feed("node-5", manual).orElseThrow().at();
        List<String> others = new ArrayList<>(NAMES);
        others.removeAll(fleet.keepers(manual));
        String asker = others.getFirst();
        fleet.tell(asker, new Catalogue(others.getLast(), List.of(new Entry(manual.uri(), manual.content(), at))));

        for (Passage passage : manual.passages()) {
            fleet.told.clear();
            assertThat(fleet.passage(asker, passage, "node-5")).contains(passage);
            assertThat(questions()).isLessThanOrEqualTo(2);
        }
    }

    @Test
    void aLateRefusalTakesNoTimeFromTheNodeThatIsBeingAsked() {
        String asker = askSilentNodes();
        long first = awaited(asker);
        fleet.fireTimers(asker);
        long second = awaited(asker);

        fleet.tell(asker, new Here(first, Optional.empty(), Optional.empty()));

        assertThat(awaited(asker)).isEqualTo(second);
    }

    @Test
    void whereAllAreSilentItSaysSoOnce() {
        String asker = askSilentNodes();
        long first = awaited(asker);
        for (int i = 0; i < 13; i++) fleet.fireTimers(asker);

        fleet.tell(asker, new Here(first, Optional.of(lamp), Optional.empty()));

        assertThat(fleet.node(asker).replies.get(TICKET)).isEqualTo(new Found(Optional.empty(), Optional.empty()));
    }

    /** Has a node that lacks {@link #lamp} ask for it while no other answers, and names that node. */
    private String askSilentNodes() {
        fleet.feed("node-5", lamps);
        String asker = without(lamps);
        fleet.silent.addAll(NAMES);
        fleet.silent.remove(asker);
        fleet.tell(asker, new LibraryMessage.WantPassage(lamp.uri(), lamp.hash(), "node-5", TICKET));
        return asker;
    }

    /** The one request of {@code node} that has a timer. */
    private long awaited(String node) {
        List<Overdue> timers = fleet.node(node).timers.values().stream()
                .filter(Overdue.class::isInstance)
                .map(Overdue.class::cast)
                .toList();
        assertThat(timers).hasSize(1);
        return timers.getFirst().request();
    }

    private String without(Document document) {
        List<String> nodes = new ArrayList<>(NAMES);
        nodes.removeAll(fleet.keepers(document));
        return nodes.getFirst();
    }

    private int questions() {
        return fleet.told.values().stream().mapToInt(Integer::intValue).sum();
    }
}
