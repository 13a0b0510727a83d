package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Questions that call a thing by another name than the one under which memory speaks of it. */
class OtherNamesTest {

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes farm;

    @BeforeAll
    static void learn() throws IOException {
        farm = new AgentWithNotes(Optional.empty());
        farm.learn("lathe.md", """
            ---
            aliases: [580471, Old Growler]
            owner: Runa Halvik
            ---
            # Fenwick lathe

            The Fenwick lathe weighs 840 kg.
            """);
        farm.learn("press.md", """
            ---
            owner: Ivo Marsh
            ---
            # Tolland press

            The Tolland press weighs 310 kg.
            """);
        farm.learn("yard.md", """
            Margarethe Voss is also called Greta or Mags.

            Margarethe Voss was born in Leer.

            The north barn, also known as the icebox, was built in 1931.

            The north barn holds 40 tonnes of hay.

            Perhaps Tomas Reel is also called Tiger.

            Tomas Reel was born in Cork.

            My sister is nicknamed Bee.

            Ivo's sister was born in Sligo.

            William Hart is also called Bill.

            William Hart was paid on 3 May.

            Oda Brenk is also called Odi, and she was born in Jever.
            """);
    }

    @AfterAll
    static void stop() throws IOException {
        farm.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Who is the owner of Old Growler?     | Runa Halvik | also called
        How much does Old Growler weigh?     | 840 kg      | also called
        how much does the old growler weigh  | 840 kg      | also called
        How much does 580471 weigh?          | 840 kg      | also called
        Where was Mags born?                 | Leer        | also called
        How much hay does the icebox hold?   | 40 tonnes   | also known as
        """)
    void theOtherNameIsFollowedAndTheStepIsShown(String question, String answer, String step) throws IOException {
        Answer given = farm.ask(question);

        assertThat(given.text()).contains(answer);
        assertThat(given.path())
                .singleElement()
                .matches(one -> one.said().text().contains(step));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "What did Old Growler cost?",
                "How much does Old Growler II weigh?",
                "Where was Tiger born?",
                "Where was Bee born?",
                "When did Greta marry?",
                "Which instrument does Greta play?"
            })
    void thatAThingHasTheNameAnswersNothingElse(String question) throws IOException {
        assertThat(farm.ask(question)).matches(Answer::abstained);
    }

    @Test
    void theClaimWithTheOtherNameAnswersWhatItSays() throws IOException {
        assertThat(farm.ask("When was the icebox built?").text()).contains("1931");
        assertThat(farm.ask("What is Old Growler?").text()).contains("Fenwick lathe");
        assertThat(farm.ask("What is the Fenwick lathe also called?").text()).contains("Old Growler");
        // words alone are not sure of it, and must not go looking elsewhere
        assertThat(farm.ask("What is Greta's real name?").nearest().getFirst().text())
                .contains("also called Greta");
        assertThat(farm.ask("In which town was Oda Brenk born?").text()).contains("Jever");
    }

    @Test
    void aNameIsNotTheWordThatIsSpeltLikeIt() throws IOException {
        assertThat(farm.ask("When was Bill paid?").path()).hasSize(1);
        assertThat(farm.ask("When was the bill paid?").path()).isEmpty();
    }
}
