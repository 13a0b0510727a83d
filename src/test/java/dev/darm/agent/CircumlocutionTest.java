package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Questions that describe what they ask about, where the claim that names it is a sentence like any other. */
class CircumlocutionTest {

    private static final String MINUTES = """
        # Rowing club

        ## Boats

        After a long search Ottilie found out, with some luck, why the winch kept jamming in the cold.

        Baldur promised, if nobody objects, to repaint the trailer before the regatta.

        The plumber who fixed the boiler charged 240 euros.

        ## People

        Ottilie works at the shipyard in Kappeln.

        Gesine works at the pharmacy in Arnis.

        The boathouse is owned by Ruderbund Schlei, a registered association, founded in Kappeln in 1921.
        """;

    private static final String CHAT = """
        [19:02] <wiebke> hello all, I organised the harbour festival last year, and it was a lot of work
        [19:03] <tjark> I have only ever sold tickets there
        [19:05] <wiebke> I plan to visit Finland in autumn
        [19:06] <tjark> I plan to visit Portugal in spring
        [19:07] <wiebke> good night
        """;

    private static final String MANUAL = """
        # Clocks

        Tickord is built for bad links; it synchronises faster than the others, and survives long outages.

        Slewd aims to be small, and has no options.

        The `tick-base` package provides Tickord and its service.

        The `slew-tools` package provides Slewd and its service.
        """;

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes agent;

    @SuppressWarnings("NullAway.Init")
    private static Sentences sentences;

    @BeforeAll
    static void learn() throws IOException {
        sentences = new Sentences();
        agent = new AgentWithNotes(Optional.of(sentences));
        agent.learn("minutes.md", MINUTES);
        agent.learn("channel.log", CHAT);
        agent.learn("clocks.md", MANUAL);
    }

    @AfterAll
    static void stop() throws IOException {
        agent.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Where does the person who found out why the winch kept jamming work?            | shipyard  | Ottilie found out
        Which country does the member who has only ever sold tickets plan to visit?     | Portugal  | sold tickets
        Which package provides the daemon that synchronises faster than the others?     | tick-base | built for bad links
        """)
    void theNameIsTakenFromTheClaimThatHasTheDescription(String question, String answer, String step)
            throws IOException {
        Answer given = agent.ask(question);

        assertThat(given.text()).as("after %s", agent.followed()).contains(answer);
        assertThat(given.path())
                .singleElement()
                .satisfies(one -> assertThat(one.said().text()).contains(step));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Where does the person who promised to repaint the trailer work?",
                "How old is the person who found out why the winch kept jamming in the cold?",
                "Where does the person who sank the dinghy work?"
            })
    void neitherTheStepNorWhatIsSaidOfAnotherIsAnAnswer(String question) throws IOException {
        assertThat(agent.ask(question).text()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        Unlike Sanna, Bruno passed the radio exam.                 | passed the radio exam
        Sanna might paint the long fence.                          | painted the long fence
        Sanna refused to sign the new lease.                       | signed the new lease
        Until 2019 Sanna kept the cash book.                       | keeps the cash book
        Sanna's brother donated the old piano.                     | donated the old piano
        Somebody broke the tall mast, as we heard from Sanna.      | broke the tall mast
        Last week Sanna, at long last, rebuilt the staging cluster. | rebuilt the production cluster
        """)
    void aNameThatOnlyStandsBesideTheDeedIsNoStep(String sentence, String deed) throws IOException {
        try (AgentWithNotes own = new AgentWithNotes(Optional.of(sentences))) {
            own.learn("notes.md", sentence + "\n\nSanna lives in Eutin.\n\nBruno lives in Malente.\n");

            assertThat(own.ask("Where does the person who " + deed + " live?").text())
                    .doesNotContain("Eutin");
        }
    }

    @Test
    void aClaimThatDescribesAsTheQuestionDoesAnswersIt() throws IOException {
        assertThat(agent.ask("What did we pay the plumber who fixed the boiler?")
                        .text())
                .contains("240 euros");
    }

    @Test
    void oneClaimMayTellBothWhoIsMeantAndTheAnswer() throws IOException {
        assertThat(agent.ask("Where was the association that owns the boathouse founded?")
                        .text())
                .contains("founded in Kappeln");
    }

    @Test
    void aQuestionThatIsAnsweredTakesNoStep() throws IOException {
        assertThat(agent.ask("What is the aim of Slewd?").text()).contains("small");
        assertThat(agent.followed()).isEmpty();
    }
}
