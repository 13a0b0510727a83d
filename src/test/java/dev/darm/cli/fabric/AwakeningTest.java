package dev.darm.cli.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.cli.deployment.Failure;
import dev.darm.cli.fabric.Awakening.Sight;
import dev.darm.fabric.wake.WakeMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A machine that boots for a minute after its second signal, in a time that passes by itself. */
class AwakeningTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final List<String> told = new ArrayList<>();
    private final List<Long> signals = new ArrayList<>();
    private long nanos;
    private int needed = 2;

    private final Awakening.Time time = new Awakening.Time() {
        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void pass(Duration time) {
            nanos += time.toNanos();
        }
    };

    private final WakeMethod method = new WakeMethod() {
        @Override
        public String name() {
            return "a bell";
        }

        @Override
        public void wake() throws IOException {
            signals.add(Duration.ofNanos(nanos).toSeconds());
            if (needed > 4) throw new IOException("the bell is broken");
        }
    };

    private Sight look() {
        if (signals.size() < needed) return Sight.SILENT;
        long seconds = Duration.ofNanos(nanos).toSeconds() - signals.getLast();
        return seconds < 20 ? Sight.SILENT : seconds < 60 ? Sight.STARTING : Sight.READY;
    }

    private final Awakening awakening = new Awakening("node-7", this::look, time, told::add);

    @Test
    void theSignalIsRepeatedUntilTheNodeAnswersAndThenItIsWaitedFor() throws InterruptedException {
        awakening.wake(method, PATIENCE);

        assertThat(signals).containsExactly(0L, 30L);
        assertThat(told)
                .containsExactly(
                        "node-7 was sent its signal to wake once",
                        "node-7 was sent its signal to wake 2 times",
                        "node-7 answers, and starts");
    }

    @Test
    void aMachineThatGoesOffWhileItIsWaitedForDoesNotComeByItself() throws InterruptedException {
        assertThat(new Awakening("node-7", () -> nanos == 0 ? Sight.STARTING : Sight.SILENT, time, told::add)
                        .comesByItself())
                .isFalse();
        nanos = 0;
        assertThat(new Awakening("node-7", () -> nanos == 0 ? Sight.STARTING : Sight.READY, time, told::add)
                        .comesByItself())
                .isTrue();
    }

    @Test
    void aMachineThatDoesNotComeIsGivenUpWithTheReason() {
        needed = 9;

        assertThatThrownBy(() -> awakening.wake(method, PATIENCE))
                .isInstanceOf(Failure.class)
                .hasMessage("node-7 did not wake after 4 tries: the bell is broken");
        assertThat(signals).containsExactly(0L, 30L, 90L, 210L);
    }
}
