package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class AgentTurnsTest {
    private final AgentTurns turns = new AgentTurns();

    @Test
    void aChangeWaitsForThoseOfItsOwnAgentHoweverTheyEnd() {
        CompletableFuture<String> slow = new CompletableFuture<>();
        turns.take("ada", () -> slow).toCompletableFuture().cancel(true);
        for (int i = 2; i < AgentTurns.MOST_WAITING; i++)
            turns.take("ada", () -> {
                throw new IllegalStateException("refused");
            });
        CompletionStage<String> last = quick("ada");

        assertThat(last).isNotDone();
        assertThat(quick("ada")).as("one too many").isCompletedExceptionally();
        assertThat(quick("bob")).isCompleted();
        slow.complete("done");
        assertThat(last).isCompleted();
        assertThat(quick("ada")).isCompleted();
    }

    private CompletionStage<String> quick(String agent) {
        return turns.take(agent, () -> CompletableFuture.completedStage("done"));
    }
}
