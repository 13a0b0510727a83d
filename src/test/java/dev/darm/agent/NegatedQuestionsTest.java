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

/** A question with "not" may have an answer without it; the plain opposite is none. */
class NegatedQuestionsTest {

    private static AgentWithNotes agent;

    @BeforeAll
    static void learn() throws IOException {
        agent = new AgentWithNotes(Optional.of(new Sentences()));
        agent.learn("kiln.md", """
                # Kiln

                Using lead glazes in the kiln is strongly discouraged.

                The cellar door is locked at night.

                When the fan fails to start, press the red reset button.

                ## Cooling mode

                This mode does not accept any input.
                """);
    }

    @AfterAll
    static void close() throws IOException {
        agent.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Which glazes should I not use in the kiln?       | lead glazes
        What do I press when the fan doesn't start?      | reset button
        Which mode does not accept any input?            | This mode
        """)
    void itIsAnswered(String question, String answer) throws IOException {
        assertThat(agent.ask(question).text()).contains(answer);
    }

    @Test
    void whatIsLockedDoesNotTellWhatIsNot() throws IOException {
        assertThat(agent.ask("Which door is not locked at night?").abstained()).isTrue();
    }
}
