package dev.darm.learning;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TrialTest {

    /** Work at the lowest priority is done here only while a test awaits it, as on a machine that is never idle. */
    @Test
    void aTryWaitsForNoWorkAtTheLowestPriority() {
        Heads heads = new Heads();
        heads.train();

        var trial = heads.node("a").learning.trial(heads.base().file().hex(), "Bed 3 is sown with beans.");

        assertThat(trial.toCompletableFuture())
                .isCompletedWithValueMatching(
                        done -> done.adapter().equals(heads.deployed().hex()));
    }
}
