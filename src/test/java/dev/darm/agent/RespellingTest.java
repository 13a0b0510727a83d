package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.recall.Found;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Typos that the words of the claims that were found mend, and names that are no typos. */
class RespellingTest {

    private static AgentWithNotes agent;

    @BeforeAll
    static void learn() throws IOException {
        agent = new AgentWithNotes(Optional.empty());
        agent.learn(
                "kilnmate/setup.md", "The dashboard listens on port 8140.\n\nThe coil has a resistance of 26 ohms.");
        agent.learn(
                "pond.md",
                "The otter eats 900 grams of fish a day.\n\nThe pump was released in 2019.\n\nPumpCheck runs at noon.");
        agent.learn("gardens.md", "The orchard of Bordewick has 41 trees.\n\nMartha keeps 12 beehives in the meadow.");
        agent.learn("Werkstatt.md", "Die grünen Schrauben liegen in der zweiten Schublade.");
        agent.learn("paint.md", "The favorite color of Francesco is green.");
        agent.learn("gifts.md", "The Stockfeller trust gave the benches.");
        agent.learn("seats.csv", "state,new,member\nIL,Y,Tammy Rowan\n");
    }

    @AfterAll
    static void close() throws IOException {
        agent.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        How much fish does the oter eat?               | How much fish does the otter eat?
        What is the resistence of the coil?            | What is the resistance of the coil?
        When was the pump relased?                     | When was the pump released?
        On which port does the kilnmte dashboard run?  | On which port does the kilnmate dashboard run?
        Wo liegen die grünen Schruaben?                | Wo liegen die grünen Schrauben?
        What lies betwen the pond and the orchard?     | What lies between the pond and the orchard?
        What did the Stockfeler trust give?            | What did the stockfeller trust give?
        When does PumpChek run?                        | When does pumpcheck run?
        How much fish does the widow eat?              | How much fish does the widow eat?
        How many ohms do the coils have?               | How many ohms do the coils have?
        How much fish does the outer pond have?        | How much fish does the outer pond have?
        """)
    void theRerankerIsGivenTheWordsThatWereMeant(String typed, String meant) throws IOException {
        assertThat(((Found.Context) agent.memory.look(typed)).spelt(typed)).isEqualTo(meant);
    }

    @Test
    void aNameIsMistypedWhereAnotherWordIsToo() throws IOException {
        Answer answer = agent.ask("How many trees does the orchrad of Bordewack have?");

        assertThat(answer.text()).contains("41");
        assertThat(answer.reason()).isEqualTo("“Bordewack” was read as “Bordewick”");
        assertThat(agent.ask("How many trees does the orchard of Bordewack have?")
                        .reason())
                .startsWith("No memory knows “Bordewack”");
    }

    @Test
    void soIsThatOfAFolder() throws IOException {
        assertThat(agent.ask("On which port does the dashboard of Kilnmaet listen?")
                        .text())
                .contains("8140");
    }

    @Test
    void aBritishSpellingIsNoOtherSlip() throws IOException {
        assertThat(agent.ask("What is the favourite colour of Francisco?").reason())
                .startsWith("No memory knows “Francisco”");
    }

    @Test
    void anotherFirstNameIsNoSlipEvenThen() throws IOException {
        assertThat(agent.ask("How many beehives does Marta keep in the maedow?").reason())
                .startsWith("No memory knows “Marta”");
    }

    @Test
    void aNameIsKnownInARowThatLooksFrench() throws IOException {
        assertThat(agent.ask("Which state has the member Tammy Rowan?").text()).contains("IL");
    }
}
