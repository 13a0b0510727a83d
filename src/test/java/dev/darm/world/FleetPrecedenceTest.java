package dev.darm.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FleetPrecedenceTest {

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1_000);
    private final FleetPrecedence precedence = new FleetPrecedence(nanos::get);

    @Test
    void learningWaitsUntilTheLastQuestionIsAnswered() throws InterruptedException {
        precedence.questionBegan();
        precedence.questionBegan();
        precedence.questionEnded();

        Thread learning = Thread.ofPlatform().daemon().start(precedence::giveWay);
        await().until(() -> learning.getState() == Thread.State.TIMED_WAITING);
        precedence.questionEnded();

        assertThat(learning.join(Duration.ofMinutes(1))).isTrue();
    }

    @Test
    void aQuestionWhoseEndIsLostHoldsNothingUpLater() {
        precedence.questionBegan();
        nanos.addAndGet(FleetPrecedence.CREDIT.toNanos());
        assertThat(precedence.pauseLeftNanos()).isZero();

        precedence.questionBegan();
        assertThat(precedence.pauseLeftNanos()).isPositive();
        precedence.questionEnded();
        assertThat(precedence.pauseLeftNanos()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 100, 1_400})
    void aFloodOfQuestionsLeavesLearningHalfOfTheTime(int millisApart) {
        long apart = Duration.ofMillis(millisApart).toNanos();
        long all = Duration.ofMinutes(2).toNanos();
        long paused = 0;

        for (long time = 0; time < all; time += apart) {
            precedence.questionBegan();
            paused += Math.min(apart, precedence.pauseLeftNanos());
            nanos.addAndGet(apart);
        }

        assertThat((double) paused / all).isBetween(0.48, 0.52);
    }
}
