package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlipsTest {

    @ParameterizedTest
    @CsvSource({
        "grafnaa, grafana, true",
        "graffana, grafana, true",
        "peliness, pelliness, true",
        "kubrnetes, kubernetes, true",
        "christian, christina, false",
        "christina, christiana, false",
        "mario, maria, false",
        "daniel, daniela, false",
        "marta, martha, false",
        "alexandr, alexandra, false",
        "carla, clara, false",
        "pelwiness, pelliness, false"
    })
    void whatFingersDoIsASlipAndAnotherNameIsNot(String typed, String meant, boolean slip) {
        assertThat(Slips.is(typed, meant)).isEqualTo(slip);
    }

    @Test
    void theNameOfAFileMakesASlipLikely() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("releases/korintu.csv", "version,codename\n4,Heron\n5,Ibis\n");

            assertThat(agent.ask("What is the codename of Korinut version 5?").text())
                    .contains("Ibis");
        }
    }

    @Test
    void theAnswerSaysEachTimeHowANameWasRead() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn(
                    "pumps.txt", "The pump of Bordewick lifts 6507 litres an hour.\n\nThe mill of Husum grinds rye.\n");

            for (int time = 0; time < 2; time++) {
                Answer answer = agent.ask("How many litres does the pump of Bordeiwck lift?");
                assertThat(answer.text()).contains("6507");
                assertThat(answer.reason()).isEqualTo("“Bordeiwck” was read as “Bordewick”");
            }
            assertThat(agent.ask("How many litres does the pump of Bordewack lift?")
                            .abstained())
                    .isTrue();
        }
    }
}
