package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Salience;
import dev.darm.metrics.Meter;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutcomesTest {

    private static final String QUESTION = "What does the dome of the observatory weigh?";

    private static AgentWithNotes agent() throws IOException {
        AgentWithNotes agent = new AgentWithNotes(Optional.empty());
        agent.learn("dome.md", "The dome of the observatory weighs 40 tonnes.");
        return agent;
    }

    @Test
    void answersThatAreCalledWrongAgainAndAgainAreGivenWithLessConfidenceButStillGiven() throws IOException {
        try (AgentWithNotes agent = agent()) {
            agent.ask(QUESTION);
            double before = agent.ask(QUESTION).confidence();
            for (int i = 0; i < 40; i++) {
                Answer answer = agent.ask(QUESTION);
                agent.feedback(answer, false);
                // only the first word on an answer counts
                agent.feedback(answer, false);
            }

            await().until(() -> agent.count(Meter.JUDGED_ANSWERS) == 40);
            assertThat(agent.count(Meter.CALIBRATION_ERROR)).isGreaterThan(50);
            Answer after = agent.ask(QUESTION);
            assertThat(after.text()).contains("40 tonnes");
            assertThat(after.confidence()).isLessThan(before / 2);
        }
    }

    @Test
    void aHitEarnsItsRewardAndLosesItWhenItWasWrong() throws IOException {
        try (AgentWithNotes agent = agent()) {
            agent.ask(QUESTION);
            Answer hit = agent.ask(QUESTION);
            agent.feedback(hit, false);

            assertThat(agent.explain(hit.id()).orElseThrow().stages())
                    .filteredOn(stage -> stage.kind() == Course.Kind.REWARD)
                    .extracting(stage -> stage.said().substring(0, 4))
                    .containsExactly("+0.3", "-0.3");
            await().until(() -> agent.count(Meter.REWARD_LOST) == 30);
        }
    }

    @Test
    void aClaimHasItsCreditWhenTheHeadsHaveDecidedAndOnlyOnce() {
        Rewards rewards = new Rewards();
        Hash agreed = Hash.of("agreed");
        Rewards.Encoded encoded = new Rewards.Encoded(new Salience.Signals(1, 1, 0, 1), false);
        rewards.encoded(agreed, encoded);

        assertThat(rewards.ended(agreed)).hasValue(encoded);
        assertThat(rewards.ended(agreed)).isEmpty();
        assertThat(rewards.ended(Hash.of("of another node"))).isEmpty();
    }
}
