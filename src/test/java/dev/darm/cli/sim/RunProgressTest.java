package dev.darm.cli.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RunProgressTest {

    @Test
    void aLogGetsALineEveryNineSecondsThoughNoTenthIsDone() {
        StringWriter err = new StringWriter();
        RunProgress progress = RunProgress.lines("day", Duration.ofHours(24), new PrintWriter(err));

        for (int second = 1; second <= 30; second++)
            progress.at(Duration.ofSeconds(second).toNanos(), second, second);

        assertThat(err.toString().lines()).hasSize(3).allMatch(line -> line.startsWith("day: 0 %"));
    }
}
