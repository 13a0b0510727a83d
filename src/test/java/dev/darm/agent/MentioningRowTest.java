package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A question about somebody gets their row, and not one that mentions them, unless it asks for that. */
class MentioningRowTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            What is Nora Quill's phone number?       | Firstname: Nora
            What is the phone number of Ivan Quill?  | Firstname: Ivan
            Which team is Nora Quill in?             | Firstname: Nora
            Whose emergency name is Rosa Lind?       | Firstname: Piet
            Which team does Rosa Lind manage?        | Team: Herons
            """)
    void theRowIsThatOfWhoIsAskedAbout(String question, String expected) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("club.csv", """
                    Firstname,Lastname,Phone,Team,EmergencyName,Manager
                    Nora,Quill,0770 05,Otters,Ivan Quill,Tom Berg
                    Ivan,Quill,0770 06,Voles,Nora Quill,Tom Berg
                    Piet,Vos,0770 07,Herons,Rosa Lind,Rosa Lind
                    Rosa,Lind,0770 08,Stoats,Ada Roe,Eva Kolm
                    """);
            Answer answer = agent.ask(question);

            assertThat(answer.abstained() ? answer.nearest().getFirst().text() : answer.text())
                    .as("%s", answer)
                    .contains(expected);
        }
    }
}
