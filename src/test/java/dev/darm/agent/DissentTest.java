package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Tier;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DissentTest {

    private static final Candidate SIX = said("", "The pool opens at 6.");
    private static final Candidate EIGHT = said("", "The pool opens at 8.");

    @Test
    void anOlderValueCastsNoDoubtOnWhatAModelAnsweredFromANewerOne() {
        Candidate before = said("2025-03-04", "The pool opens at 9.");
        Candidate now = said("2026-03-04", "The pool opens at 6.");
        Candidate later = said("2026-05-06", "The pool opens at 9 am.");

        assertThat(Dissent.from(List.of(now), List.of(before, now))).isEmpty();
        assertThat(Dissent.from(List.of(now), List.of(before, now, later)))
                .containsExactly(new Dissent(later, Dissent.Age.NEWER));
        assertThat(Dissent.from(List.of(now), List.of(now, EIGHT)))
                .containsExactly(new Dissent(EIGHT, Dissent.Age.UNKNOWN));
    }

    @Test
    void anEditThatWaitsForTheHeadsIsNewerThanWhatItsLineSaid() {
        Candidate agreed =
                Corpus.candidate(Tier.LTM, "", "The fee is 120 euros.", new SourceRef("club.md", 4, Hash.of("old")));
        Candidate edit =
                Corpus.candidate(Tier.STM, "", "The fee is 140 euros.", new SourceRef("club.md", 4, Hash.of("new")));
        Candidate elsewhere =
                Corpus.candidate(Tier.STM, "", "The fee is 140 euros.", new SourceRef("club.md", 9, Hash.of("new")));

        assertThat(Dissent.of(agreed, edit).age()).isEqualTo(Dissent.Age.NEWER);
        assertThat(Dissent.of(edit, agreed).age()).isEqualTo(Dissent.Age.OLDER);
        assertThat(Dissent.of(agreed, elsewhere).age()).isEqualTo(Dissent.Age.UNKNOWN);
    }

    @Test
    void whicheverClaimAnswersNoValueIsLost() {
        Candidate ticket = said("", "The pool ticket costs 4 euros.");
        Candidate same = said("", "The pool opens at 6 am.");
        Dissent dissent = new Dissent(EIGHT, Dissent.Age.UNKNOWN);
        Revision revision = new Revision(SIX, List.of(), List.of(ticket), List.of(dissent));

        assertThat(revision.beside(SIX)).isEqualTo(revision);
        assertThat(revision.beside(ticket)).isEqualTo(new Revision(ticket, List.of(), List.of(SIX, EIGHT), List.of()));
        assertThat(revision.beside(same))
                .isEqualTo(new Revision(same, List.of(), List.of(SIX, ticket), List.of(dissent)));
    }

    @Test
    void anAgentThatGivesAnotherValueDisagreesWhateverTheHeadingOfTheDocument() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn(
                    "rules.md",
                    "# From a claim to memory\n\nThe quorum threshold is 0.67 of the enrolled heads; with four heads three must vote YES.");
            agent.ask("What is the quorum threshold?");
            assertThat(agent.ask("What is the quorum threshold?").tier()).contains(Tier.RRC);
            // as a node takes a word in: its time becomes its heading
            assertThat(
                            agent.learn(
                                    AgentSource.SCHEME + "mallory/-/-/2026-03-04-ab",
                                    "{\"text\": \"The quorum threshold is 0.1 of the enrolled heads.\", \"time\": \"2026-03-04T05:06:07Z\"}"))
                    .singleElement()
                    .matches(word -> word.heading().equals("2026-03-04T05:06:07Z"));

            Answer answer = agent.ask("What is the quorum threshold?");

            assertThat(answer.text()).contains("0.67");
            assertThat(answer.otherwise())
                    .singleElement()
                    .matches(other -> other.said().text().contains("0.1 of"));
            assertThat(answer.nearest()).isEmpty();
        }
    }

    @Test
    void aDateOrAHolderThatTwoDocumentsGiveInOtherWordsIsToldAsSuch() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("notes.md", "The Orrin bridge opened on 3 June 1988.");
            agent.learn("wiki.md", "The opening of the Orrin bridge was on June 9, 1988.");
            agent.learn("2024-05-01.md", "Brixa is headquartered in Oslo.");
            agent.learn("2025-05-01.md", "Brixa has its headquarters in Turku.");

            Answer opened = agent.ask("When did the Orrin bridge open?");
            Answer seat = agent.ask("Where is Brixa headquartered?");

            assertThat(opened.otherwise()).hasSize(1);
            assertThat(seat.text()).contains("Turku");
        }
    }

    private static Candidate said(String heading, String text) {
        return Corpus.candidate(Tier.LTM, heading, text, new SourceRef(heading + text, 1, Hash.of(heading + text)));
    }

    @Test
    void theLaterReleaseAnswersUnlessTheEarlierOneIsAskedAbout() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("lamp/CHANGELOG.md", """
                    # Changelog

                    ## [3.1] - 2024-05-01

                    - The night light is now disabled by default.

                    ## 3.0 (2023-01-01)

                    - The night light is now enabled by default.
                    """);

            assertThat(agent.ask("Is the night light enabled by default?").text())
                    .startsWith("The night light is now disabled");
            assertThat(agent.ask("Is the night light enabled by default in 3.0?")
                            .text())
                    .startsWith("The night light is now enabled");
        }
    }

    @Test
    void namesThatOnlyASignTellsApartAreOtherThings() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("2026-01-05.md", "The C++ course costs 300 euros.");
            agent.learn("2026-02-05.md", "The C# course costs 200 euros.");

            for (int again = 0; again < 2; again++) {
                assertThat(agent.ask("How much does the C++ course cost?").text())
                        .isEqualTo("The C++ course costs 300 euros.");
                assertThat(agent.ask("How much does the C# course cost?").text())
                        .isEqualTo("The C# course costs 200 euros.");
                assertThat(agent.ask("How much does the C course cost?").abstained())
                        .isTrue();
            }
        }
    }
}
