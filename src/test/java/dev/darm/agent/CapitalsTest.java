package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Not every word with a capital is a name that memory must know. */
class CapitalsTest {

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes agent;

    @BeforeAll
    static void learn() throws IOException {
        agent = new AgentWithNotes(Optional.empty());
        agent.learn("town.md", """
                The library opens at 9 on weekdays.

                The ferry ticket costs 90 euros.

                The printer stands in the cellar.

                The password of the router is in the safe.

                The backup runs every night at 2.

                The Acme contract ends in May 2027.

                The Grafana dashboard listens on port 3000.

                The miller lives in Husum.

                The Palmer account has the number 4711.
                """);
    }

    @AfterAll
    static void close() throws IOException {
        agent.close();
    }

    @ParameterizedTest
    @CsvSource({
        "When does the Libary open?, at 9",
        "Where does the Prnter stand?, cellar",
        "Where is the Passwird of the Routr?, safe",
        "What is the Price of the ferry ticket?, 90 euros",
        "What Time does the library open?, at 9"
    })
    void aNounWithACapitalIsAnsweredAsWithout(String question, String answer) throws IOException {
        assertThat(agent.ask(question).text()).contains(answer);
    }

    @Test
    void aVerbThatOpensASentenceIsNoName() throws IOException {
        assertThat(agent.ask("One thing: Remind me when the backup runs").reason())
                .doesNotContain("No memory knows");
    }

    @Test
    void theAnswerSaysHowANounWasRead() throws IOException {
        assertThat(agent.ask("When does the Bakup run?").reason()).isEqualTo("“Bakup” was read as “Backup”");
    }

    @ParameterizedTest
    @CsvSource({
        "When does the Apple contract end?, Apple",
        "Which port does Slack listen on?, Slack",
        "Which Slack dashboard listens on a port?, Slack",
        "What is the port of Slack?, Slack",
        "Where does Millar live?, Millar",
        "What number has the Palmar account?, Palmar"
    })
    void aNameStaysOneThoughItLooksLikeAWord(String question, String name) throws IOException {
        assertThat(agent.ask(question).reason()).startsWith("No memory knows “" + name + "”");
    }

    @Test
    void aNameThatIsSpeltNearlySoIsOffered() throws IOException {
        assertThat(agent.ask("Which port does the Grafna dashboard listen on?").reason())
                .isEqualTo("No memory knows “Grafna”. Did you mean “Grafana”?");
    }
}
