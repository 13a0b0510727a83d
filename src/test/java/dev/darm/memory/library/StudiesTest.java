package dev.darm.memory.library;

import static dev.darm.memory.library.LibraryFleet.document;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Document;
import dev.darm.memory.library.LibraryMessage.Study;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The order in which a library has its documents studied. */
class StudiesTest {
    private final LibraryFleet fleet = new LibraryFleet("a");

    @Test
    void aWordOfAnAgentAndAWithdrawalDoNotWaitForAnImport() {
        Document old = document("note", "one");
        Document word = document("agent:ada/-/-/1", "two");
        fleet.feed("a", old);
        fleet.tell("a", new LibraryMessage.StudyDone(old.content()));
        feedMany("manual-");

        fleet.feed("a", word);
        fleet.feed("a", document("note"));

        assertThat(fleet.node("a").studies)
                .extracting(Study::content)
                .hasSize(LibraryCore.STUDIES_MAX + 3)
                .endsWith(word.content(), document("note").content());
    }

    @Test
    void anAgentThatFloodsKeepsNoDocumentWaiting() {
        feedMany("agent:ada/-/-/");

        fleet.feed("a", document("note", "one"));

        assertThat(fleet.node("a").studies)
                .extracting(Study::content)
                .hasSize(LibraryCore.STUDIES_MAX + 1)
                .endsWith(document("note", "one").content());
    }

    @Test
    void anEditDoesNotOvertakeTheVersionThatStillWaits() {
        feedMany("manual-");

        fleet.feed("a", document("manual-19", "edited"));
        fleet.feed("a", document("manual-19", "edited again"));

        assertThat(fleet.node("a").studies).hasSize(LibraryCore.STUDIES_MAX);
    }

    @Test
    void anOldWithdrawalThatIsAskedForAgainIsCarriedOutAgain() {
        Document old = document("note", "one");
        for (Document version : List.of(old, document("note"))) {
            fleet.feed("a", version);
            fleet.tell("a", new LibraryMessage.StudyDone(version.content()));
        }
        fleet.feed("a", document("note"));
        assertThat(fleet.node("a").studies).hasSize(2);

        fleet.now = fleet.now.plus(CurrentVersions.WITHDRAWING).plusSeconds(1);
        fleet.feed("a", document("note"));

        assertThat(fleet.node("a").studies).hasSize(3);
        assertThat(fleet.node("a").studies.getLast().previous()).contains(old.content());
    }

    private void feedMany(String prefix) {
        for (int i = 0; i < 20; i++) fleet.feed("a", document(prefix + i, "text " + i));
    }
}
