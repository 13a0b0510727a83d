package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A question about somebody gets their row, and not one that mentions them, unless it asks for that. */
class MentioningRowTest {

    private static final String CLUB = """
            Firstname,Lastname,Phone,Team,EmergencyName,Manager,Notes
            Nora,Quill,0770 05,Otters,Ivan Quill,Tom Berg,new member
            Ivan,Quill,0770 06,Voles,Nora Quill,Tom Berg,Nora Quill borrowed the trailer
            Piet,Vos,0770 07,Herons,Rosa Lind,Rosa Lind,left early
            Rosa,Lind,0770 08,Stoats,Ada Roe,Eva Kolm,on leave
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            What is Nora Quill's phone number?      | Firstname: Nora
            What is the phone number of Ivan Quill? | Firstname: Ivan
            Which team is Nora Quill in?            | Firstname: Nora
            """)
    void theRowIsThatOfWhoIsAskedAbout(String question, String expected) throws IOException {
        assertThat(asked(question).text()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Whose emergency name is Rosa Lind?  | Firstname: Piet
            Which team does Rosa Lind lead?     | Team: Herons
            Which team is Rosa Lind manager of? | Team: Herons
            What did Nora Quill borrow?         | the trailer
            """)
    void aRowThatMayBeMeantIsStillShown(String question, String expected) throws IOException {
        assertThat(asked(question).toString()).contains(expected);
    }

    private static Answer asked(String question) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("club.csv", CLUB);
            return agent.ask(question);
        }
    }
}
