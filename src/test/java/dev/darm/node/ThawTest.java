package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThawTest {

    private Instant now = Instant.EPOCH;
    private Duration slept = Duration.ZERO;
    private List<String> others = List.of("b", "c", "d");
    private final Thaw thaw = new Thaw(() -> now, () -> now.plus(slept), () -> others);

    private void run(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            now = now.plusSeconds(1);
            thaw.toAsk();
        }
    }

    @Test
    void aNodeThatRunsAsksNobody() {
        run(Duration.ofMinutes(1));

        assertThat(thaw.doubt()).isEmpty();
        assertThat(thaw.toAsk()).isEmpty();
    }

    @Test
    void aSingleNodeWaitsForNobody() {
        others = List.of();
        now = now.plusSeconds(60);

        assertThat(thaw.doubt()).isEmpty();
    }

    @Test
    void aSleepIsSeenByTheClockOfTheMachineAndSilenceIsNotWaitedForForEver() {
        slept = Duration.ofHours(1);
        assertThat(thaw.doubt().orElseThrow()).contains("3600 s");

        run(Thaw.LONGEST_DOUBT);

        assertThat(thaw.doubt()).isEmpty();
    }

    @Test
    void oneOfThreeOthersDecidesNothingNorDoesAnAnswerOfBefore() {
        now = now.plusSeconds(60);

        assertThat(thaw.hear("b", false, now)).isFalse();
        thaw.hear("c", true, now);
        thaw.hear("d", true, Instant.EPOCH);
        assertThat(thaw.doubt()).isPresent();

        thaw.hear("d", true, now);
        assertThat(thaw.doubt()).isEmpty();
        run(Thaw.WATCHED);
        assertThat(thaw.toAsk()).isEmpty();
    }

    @Test
    void aRemovalJustAfterTheThawIsFoundToo() {
        now = now.plusSeconds(11);
        others.forEach(node -> thaw.hear(node, true, now));
        run(Duration.ofSeconds(3));

        assertThat(thaw.toAsk().stream().map(node -> thaw.hear(node, false, now)))
                .containsExactly(false, true, false);
        assertThat(thaw.doubt().orElseThrow()).contains("the others have removed it");
    }
}
