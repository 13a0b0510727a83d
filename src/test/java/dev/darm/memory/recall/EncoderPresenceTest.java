package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** While an encoder is expected no cache learns an answer by words alone, so a machine without one must be told from one that loads. */
class EncoderPresenceTest {

    private static final Throwable REFUSED = new IOException("no answer", new ConnectException());

    private final EncoderPresence presence = new EncoderPresence();

    @Test
    void oneThatLoadsIsExpectedAndWhereNothingListensNoneIs() {
        assertThat(presence.isExpected()).isTrue();
        presence.heard(new TimeoutException(), NOPLogger.NOP_LOGGER);
        assertThat(presence.isExpected()).isTrue();

        presence.heard(REFUSED, NOPLogger.NOP_LOGGER);

        assertThat(presence.isExpected()).isFalse();
        assertThat(presence.works()).isFalse();
    }

    @Test
    void aProbeTellsThatNoneRunsAndChangesNothingForQuestions() {
        assertThat(presence.gap(5).encoderSilent()).isFalse();

        presence.probed(REFUSED);
        assertThat(presence.gap(5).encoderSilent()).isTrue();
        assertThat(presence.isExpected()).isTrue();

        presence.heard(null, NOPLogger.NOP_LOGGER);
        assertThat(presence.gap(5)).isEqualTo(new MeaningGap(false, 5, false));

        presence.probed(new TimeoutException());
        assertThat(presence.gap(5)).isEqualTo(new MeaningGap(false, 5, true));
    }

    @Test
    void oneThatHasAnsweredIsExpectedBack() {
        presence.heard(REFUSED, NOPLogger.NOP_LOGGER);
        presence.heard(null, NOPLogger.NOP_LOGGER);
        assertThat(presence.works()).isTrue();

        presence.heard(REFUSED, NOPLogger.NOP_LOGGER);
        presence.heard(REFUSED, NOPLogger.NOP_LOGGER);

        assertThat(presence.isExpected()).isTrue();
        assertThat(presence.works()).isFalse();
    }
}
