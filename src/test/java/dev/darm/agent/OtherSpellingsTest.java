package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No rule of words refuses the right sentence for the way in which it, or the question, is written. */
class OtherSpellingsTest {

    private static final String[] NOTES = {
        "The library opens at 9am.",
        "Ada is 34 years old.",
        "Emil is 51 and lives in Celle.",
        "The fair is on 12 June.",
        "Basalt has 16GB of RAM.",
        "The 32 GB stick is in the drawer.",
        "The spare key is in the shed.",
        "The bakery is open on Sundays.",
        "The total of invoice 4711 is 80 euros.",
        "Bruno's birthday is in May.",
        "Cleo has one daughter.",
        "The office is at 12 May Street.",
        "Judges may not vote for their own cakes.",
        "Lunch is at 12:30.",
        "The ferry ticket is 90 euros.",
        "The wifi password is on the fridge.",
        "Restart the router after the firmware update.",
        "The kiosk opens at 9:00 on weekdays and at 10:00 at the weekend."
    };

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes agent;

    @BeforeAll
    static void learn() throws IOException {
        agent = new AgentWithNotes(Optional.empty());
        for (int i = 0; i < NOTES.length; i++) agent.learn("note-" + (char) ('a' + i) + ".txt", NOTES[i]);
    }

    @AfterAll
    static void close() throws IOException {
        agent.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            When does the library open?                 | 9am
            How old is Ada?                             | 34
            How old is Emil?                            | 51
            What date is the fair?                      | 12 June
            How much RAM does Basalt have?              | 16GB
            Where is the 32GB stick?                    | drawer
            I can't remember, where is the spare key?   | shed
            Isn't the bakery open on Sundays?           | is open
            Is the bakery open on Sundays or not?       | is open
            What is the total of invoice no. 4711?      | 80 euros
            When is Bruno's birthday?                   | May
            How many daughters does Cleo have?          | one daughter
            Which cakes may judges not vote for?        | their own
            Where is the office?                        | May Street
            What time is lunch?                         | 12:30
            How much does the ferry ticket cost?        | 90 euros
            Where is the Wi-Fi password?                | fridge
            What do I restart after the firmware update? | router
            When does the kiosk open on weekends?       | 10:00
            """)
    void itIsAnswered(String question, String expected) throws IOException {
        Answer answer = agent.ask(question);

        assertThat(answer.abstained()).as("%s", answer).isFalse();
        assertThat(answer.text()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "What do I restart before the firmware update?",
        "Where is the 64GB stick?",
        "What day is lunch?",
        "How old is Cleo?",
        "How old is Basalt?",
        "Where is the 32TB stick?"
    })
    void itIsNot(String question) throws IOException {
        assertThat(agent.ask(question).abstained()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "2nd, second, true",
        "3, three, true",
        "3, third, false",
        "2nd, two, false",
        "1, Pump 2 has one valve, false",
        "12a, Flat 12b has a door, false"
    })
    void aNumberIsItsWord(String asked, String said, boolean same) {
        assertThat(WrittenNumbers.areIn(asked, said::equals, said)).isEqualTo(same);
    }

    @ParameterizedTest
    @CsvSource({
        "The pool is heated from spring to autumn., false",
        "The pool is heated in winter., true",
        "The pool is heated from autumn to spring., true"
    })
    void aStretchOfSeasonsHasThoseBetween(String claim, boolean another) {
        assertThat(Cases.differ("Is the pool heated in summer?", claim)).isEqualTo(another);
    }
}
