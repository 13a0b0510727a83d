package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StandstillTest {

    private Instant now = Instant.EPOCH;
    private Duration slept = Duration.ZERO;
    private List<String> others = List.of("b", "c", "d");
    private final Standstill standstill = new Standstill(() -> now, () -> now.plus(slept), () -> others);

    private void run(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            now = now.plusSeconds(1);
            standstill.toAsk();
        }
    }

    @Test
    void aNodeThatRunsAsksNobody() {
        run(Duration.ofMinutes(1));

        assertThat(standstill.doubt()).isEmpty();
        assertThat(standstill.toAsk()).isEmpty();
    }

    @Test
    void aSingleNodeWaitsForNobody() {
        others = List.of();
        now = now.plusSeconds(60);

        assertThat(standstill.doubt()).isEmpty();
    }

    @Test
    void aSleepIsSeenByTheClockOfTheMachineAndSilenceIsNotWaitedForForEver() {
        slept = Duration.ofHours(1);
        assertThat(standstill.doubt().orElseThrow()).contains("3600 s");

        run(Standstill.LONGEST_DOUBT);

        assertThat(standstill.doubt()).isEmpty();
    }

    @Test
    void oneOfThreeOthersDecidesNothingNorDoesAnAnswerOfBefore() {
        now = now.plusSeconds(60);

        assertThat(standstill.hear("b", false, now)).isFalse();
        standstill.hear("c", true, now);
        standstill.hear("d", true, Instant.EPOCH);
        assertThat(standstill.doubt()).isPresent();

        standstill.hear("d", true, now);
        assertThat(standstill.doubt()).isEmpty();
        run(Standstill.WATCHED);
        assertThat(standstill.toAsk()).isEmpty();
    }

    @Test
    void aRemovalJustAfterTheThawIsFoundToo() {
        now = now.plusSeconds(11);
        others.forEach(node -> standstill.hear(node, true, now));
        run(Duration.ofSeconds(3));

        assertThat(standstill.toAsk().stream().map(node -> standstill.hear(node, false, now)))
                .containsExactly(false, true, false);
        assertThat(standstill.doubt().orElseThrow()).contains("the others have removed it");
    }
}
