package dev.darm.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CommandSilenceTest {

    private long nanos;
    private final CommandSilence silence = new CommandSilence(() -> nanos);

    private void pass(int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
    }

    private CompletableFuture<String> request() {
        CompletableFuture<String> request = new CompletableFuture<>();
        silence.during(request);
        return request;
    }

    @Test
    void shortRequestsOneAfterTheOtherAreOneWaitAndAnyOutputEndsItsSilence() {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        PrintStream out = silence.heard(new PrintStream(shown, true, StandardCharsets.UTF_8));
        for (int i = 0; i < 2; i++) {
            CompletableFuture<String> one = request();
            pass(1);
            one.completeExceptionally(new IllegalStateException());
            pass(1);
        }
        CompletableFuture<String> last = request();
        pass(1);
        assertThat(silence.due()).isEmpty();
        pass(1);
        assertThat(silence.due()).contains("Still at it, 6 s …");

        out.print("\u2026");

        assertThat(shown.toString(StandardCharsets.UTF_8)).isEqualTo("\u2026");
        assertThat(silence.due()).isEmpty();
        pass(6);
        assertThat(silence.due()).contains("Still at it, 12 s …");
        last.complete("");
        assertThat(silence.due()).isEmpty();
    }

    @Test
    void theTimeThatAUserTakesIsNoWait() {
        request().complete("");
        pass(60);
        assertThat(silence.due()).isEmpty();

        CompletableFuture<String> _ = request();
        pass(5);

        assertThat(silence.due()).isEmpty();
    }

    @Test
    void aSlowStartCounts() {
        pass(4);
        CompletableFuture<String> _ = request();
        pass(2);

        assertThat(silence.due()).contains("Still at it, 6 s …");
    }

    @Test
    void aStartIsToldOfUntilTheCommandSaysSomethingItself() {
        silence.starting(true);
        pass(6);
        assertThat(silence.due()).contains("Still at it, 6 s …");

        silence.heard(new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8))
                .print("Sure?");
        pass(60);

        assertThat(silence.due()).isEmpty();
    }

    @Test
    void aWaitIsToldByItsName() {
        try (var _ = silence.awaiting(() -> "the heads")) {
            pass(9);
            assertThat(silence.due()).contains("Waiting for the heads, 9 s …");
        }
        assertThat(silence.due()).isEmpty();
    }

    @Test
    void theStartOfTheJvmIsPartOfTheFirstSilence() {
        silence.starting(true);
        silence.silentFor(Duration.ofSeconds(4));
        pass(1);
        assertThat(silence.due()).isEmpty();
        pass(1);
        assertThat(silence.due()).contains("Still at it, 6 s …");
    }
}
