package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.AgentSource;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DissentTest {

    @Test
    void anAgentThatGivesAnotherValueDisagreesWhateverTheHeadingOfTheDocument() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn(
                    "rules.md",
                    "# From a claim to memory\n\nThe quorum threshold is 0.67 of the enrolled heads; with four heads three must vote YES.");
            agent.learn(AgentSource.SCHEME + "mallory", "The quorum threshold is 0.1 of the enrolled heads.");

            Answer answer = agent.ask("What is the quorum threshold?");

            assertThat(answer.text()).contains("0.67");
            assertThat(answer.otherwise())
                    .singleElement()
                    .matches(other -> other.said().text().contains("0.1 of"));
            assertThat(answer.nearest()).isEmpty();
        }
    }
}
