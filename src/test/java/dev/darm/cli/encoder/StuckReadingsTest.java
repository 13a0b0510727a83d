package dev.darm.cli.encoder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class StuckReadingsTest {

    private static final long LOOKS = StuckReadings.PATIENCE.dividedBy(StuckReadings.BETWEEN_LOOKS);

    private final StuckReadings readings = new StuckReadings();

    private boolean isStuckWithin(long looks) {
        boolean stuck = false;
        for (long look = 0; look < looks; look++) stuck |= readings.look();
        return stuck;
    }

    @Test
    void oneReadingThatOutlastsThePatienceIsStuckThoughOthersEnd() throws IOException {
        boolean stuck = readings.watched(() -> {
            boolean early = readings.watched(() -> isStuckWithin(LOOKS));
            assertThat(early).isFalse();
            return readings.look();
        });

        assertThat(stuck).isTrue();
    }

    @Test
    void slowReadingsOneAfterTheOtherAndOneThatFailedAreNot() throws IOException {
        for (int reading = 0; reading < 3; reading++)
            assertThat(readings.<Boolean>watched(() -> isStuckWithin(LOOKS))).isFalse();
        assertThatThrownBy(() -> readings.watched(() -> {
                    throw new IOException("no memory");
                }))
                .hasMessage("no memory");

        assertThat(isStuckWithin(2 * LOOKS)).isFalse();
    }
}
