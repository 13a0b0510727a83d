package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.metrics.Meter;
import dev.darm.metrics.Meters;
import org.junit.jupiter.api.Test;

class NapHandsTest {

    private final Meters meters = new Meters();

    @Test
    void aNodeThatIsOnlySearchedIsNotIdle() {
        long before = NapHands.done(meters);

        meters.time(Meter.RECALL_TIME, 1);

        assertThat(NapHands.done(meters)).isGreaterThan(before);
    }

    @Test
    void aJobIsWorkUntilItHasEnded() {
        meters.count(Meter.JOBS, 2);
        meters.time(Meter.JOB_TIME, 1);

        assertThat(NapHands.jobs(meters)).isEqualTo(1);
    }
}
