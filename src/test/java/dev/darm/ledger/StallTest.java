package dev.darm.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StallTest {

    private final Stall stall = new Stall();

    private boolean isStuckAt(long height) {
        return stall.toldIn(new LedgerStatus("a", height, 0, "prevote", List.of(), "waiting for prevotes", 1, 9, 0, 0))
                .isStuck();
    }

    @Test
    void aChainThatIsAlwaysInTheMiddleOfABlockMoves() {
        for (long height = 1; height < 5 * Stall.TICKS; height++) stall.tick(height / 2, true);

        assertThat(isStuckAt(5 * Stall.TICKS / 2 - 1)).isFalse();
    }

    @Test
    void aRestIsNoStallButWorkAtOneHeightIsUntilTheNextBlock() {
        for (int tick = 0; tick < 3 * Stall.TICKS; tick++) stall.tick(7, false);
        for (int tick = 0; tick < Stall.TICKS; tick++) {
            assertThat(isStuckAt(7)).isFalse();
            stall.tick(7, true);
        }

        assertThat(isStuckAt(7)).isTrue();
        assertThat(isStuckAt(8)).isFalse();
    }
}
