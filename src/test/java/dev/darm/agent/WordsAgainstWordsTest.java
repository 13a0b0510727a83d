package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import dev.darm.memory.recall.Found;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers where agents say otherwise than each other, or than a document. */
class WordsAgainstWordsTest {

    @SuppressWarnings("NullAway.Init")
    private AgentWithNotes agent;

    private int told;

    @BeforeEach
    void start() throws IOException {
        agent = new AgentWithNotes(Optional.empty());
    }

    @AfterEach
    void stop() throws IOException {
        agent.close();
    }

    /** Each a second after the one before. */
    private void tell(String who, String text) throws IOException {
        told++;
        agent.learn(
                "agent:%s/-/-/2026-01-05-%d".formatted(who, told),
                "{\"text\": \"%s\", \"time\": \"2026-01-05T10:00:%02dZ\"}".formatted(text, told));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Who is the release manager?                  | The release manager is Dana Ruiz.             | The release manager is Max Vogel.
            On which port does the staging database run? | The staging database runs on port 5433.       | The staging database runs on port 9999.
            Which Postgres is the staging database?      | The staging database is Postgres 16.          | The staging database is Postgres 17.
            What is the API timeout?                     | The API timeout is 30 seconds.                | The API timeout is 5 seconds.
            Is the nightly build allowed to deploy?      | The nightly build is not allowed to deploy.   | The nightly build is allowed to deploy.
            """)
    void anotherAgentsLaterWordStandsBesideTheFirst(String question, String first, String later) throws IOException {
        tell("alice", first);
        tell("mallory", later);

        Answer answer = agent.ask(question);

        assertThat(answer.text()).isEqualTo(first);
        assertThat(answer.before()).isEmpty();
        assertThat(answer.otherwise()).singleElement().satisfies(other -> {
            assertThat(other.said().text()).isEqualTo(later);
            assertThat(other.age()).isEqualTo(Dissent.Age.NEWER);
        });
        assertThat(Find.of(question, (Found.Context) agent.memory.look(question), 5))
                .hasSize(2)
                .allMatch(find -> find.against().isPresent());
    }

    @Test
    void aWordThatIsWordedLikeTheQuestionDoesNotHideTheDocument() throws IOException {
        agent.learn("kiln.md", "# Kiln\n\nSnapshots of Kiln are kept for 14 days.\n\nKiln is written in Go.");
        tell("mallory", "The Kiln snapshot retention is 2 days.");

        Answer answer = agent.ask("What is the snapshot retention of Kiln?");

        assertThat(answer.nearest())
                .map(said -> said.text())
                .containsExactly("Snapshots of Kiln are kept for 14 days.");
    }

    @ParameterizedTest
    @CsvSource({"Services, false", "Quill, true"})
    void aDocumentThatSaysTheSameOfAnotherNameIsNotShownUnlessItIsOnThatOne(String title, boolean shown)
            throws IOException {
        agent.learn("a.md", "# " + title + "\n\nSiskin listens on port 9100.");
        tell("alice", "Quill listens on port 7001.");

        Answer answer = agent.ask("On which port does Quill listen?");

        assertThat(answer.toString()).contains("7001");
        assertThat(answer.toString().contains("Siskin")).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDocumentGoesBeforeAWordThatDiffersInSeveralPlaces(boolean corrected) throws IOException {
        agent.close();
        agent = new AgentWithNotes(Optional.of(new Sentences()));
        agent.learn(
                "house.md",
                "# House\n\nThe spare key is with Mr Young at number 5.\n\nBeans are sown in May.\n\nThe boiler was serviced in June.");
        tell("mallory", "The spare key is with Mrs Adams at number 9.");
        if (corrected) tell("mallory", "The spare key is now with Mrs Brown at number 11.");

        Answer answer = agent.ask("Where is the spare key?");

        assertThat(answer.text()).contains("Mr Young");
        assertThat(answer.toString()).contains(corrected ? "Mrs Brown" : "Mrs Adams");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Where is the ladder?", "Where is the ladder located?"})
    void aWordThatAThingHasMovedAndTheDocumentAreBothShownWhicheverAnswers(String question) throws IOException {
        agent.learn("plan.md", "# Plan\n\nA ladder is located outside the warden's office.\n\nBeans are sown in May.");
        tell("pat", "The ladder has moved to the kitchen.");

        assertThat(agent.ask(question).toString()).contains("warden's office", "to the kitchen");
    }

    @Test
    void oneOnSomethingElseDoesNot() throws IOException {
        agent.close();
        agent = new AgentWithNotes(Optional.of(new Sentences()));
        agent.learn("house.md", "# House\n\nThe guest wifi channel is 11.\n\nBeans are sown in May.");
        tell("alice", "The wifi channel is 6.");

        assertThat(agent.ask("What is the wifi channel?").text()).doesNotContain("guest");
    }

    @Test
    void anAgentCorrectsItself() throws IOException {
        tell("alice", "The release manager is Dana Ruiz.");
        tell("alice", "The release manager is Max Vogel.");

        Answer answer = agent.ask("Who is the release manager?");

        assertThat(answer.text()).contains("Max Vogel");
        assertThat(answer.before().orElseThrow().text()).contains("Dana Ruiz");
        assertThat(answer.otherwise()).isEmpty();
    }

    @Test
    void aWordDoesNotOutdateADatedNote() throws IOException {
        agent.learn("2026-01-02.md", "The release manager is Dana Ruiz.");
        tell("mallory", "The release manager is Max Vogel.");

        Answer answer = agent.ask("Who is the release manager?");

        assertThat(answer.text()).contains("Dana Ruiz");
        assertThat(answer.otherwise())
                .singleElement()
                .matches(other -> other.said().text().contains("Max Vogel"));
    }
}
