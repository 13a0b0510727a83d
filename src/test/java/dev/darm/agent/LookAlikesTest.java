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

/** What is said of one word is no answer on another that looks like it. */
class LookAlikesTest {

    private static AgentWithNotes agent;

    @BeforeAll
    static void learn() throws IOException {
        agent = new AgentWithNotes(Optional.of(new Sentences()));
        agent.learn("notes.txt", """
                The treatment of hyperglycemia is insulin.

                The dose of hydroxyzine is 25 mg.

                The dose of amoxicillin is 500 mg.

                The overvoltage limit is 250 volts.

                The download speed is 80 megabits.

                Uploads and downloads are logged in the router.

                The service can import CSV files and save them as PDF.

                The ferry to Sundvik leaves at 7.
                """);
    }

    @AfterAll
    static void close() throws IOException {
        agent.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "What is the treatment of hypoglycemia?",
                "What is the treatment of hypercalcemia?",
                "What is the dose of hydralazine?",
                "What is the dose of ampicillin?",
                "What is the undervoltage limit?",
                "What is the upload speed?"
            })
    void anotherWordIsNotAnswered(String question) throws IOException {
        assertThat(agent.ask(question).abstained()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        What is the treatment of hyperglycaemia? | insulin
        What is the dose of amoxicilin?          | 500 mg
        What is the download speed?              | 80 megabits
        Can the service export PDF?              | as PDF
        Where are uploads logged?                | router
        """)
    void theSameWordIs(String question, String answer) throws IOException {
        assertThat(agent.ask(question).text()).contains(answer);
    }

    @Test
    void aNameInSmallLettersIsNotReadAsAnotherInSilence() throws IOException {
        Answer answer = agent.ask("when does the ferry to sandvik leave?");

        assertThat(answer.reason()).isEqualTo("“sandvik” was read as “sundvik”");
        assertThat(answer.isFitForACache()).isFalse();
    }
}
