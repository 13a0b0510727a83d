package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "Correction:" or "Update:" before a sentence does not keep it from replacing another, and makes it replace no other fact. */
class LabelledCorrectionsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2026-03-01.md | 2026-03-02.md | Correction: the bike lock is in the garage. | garage
        2026-03-01.md | 2026-03-02.md | Actually, the bike lock is in the garage.   | garage
        b.md          | a.md          | Correction: the bike lock is in the garage. | garage
        2026-03-01.md | 2026-03-02.md | Update: the bike lock has a new key.        | cupboard
        b.md          | a.md          | Correction: the bike lock has a new key.    | cupboard
        """)
    void theAnswerIsWhatHoldsNow(String first, String second, String later, String answer) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn(first, "The bike lock is in the hall cupboard.\n");
            assertThat(agent.ask("Where is the bike lock?").text()).contains("cupboard");

            agent.learn(second, later + "\n");

            assertThat(agent.ask("Where is the bike lock?").text()).contains(answer);
        }
    }
}
