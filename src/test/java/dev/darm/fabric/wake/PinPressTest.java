package dev.darm.fabric.wake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class PinPressTest {

    @TempDir
    Path folder;

    /** The arguments of each call of a {@code gpioset} of that version, but for the question for it. */
    private List<String> calls(String version, String address) throws IOException {
        Path calls = folder.resolve("calls");
        Path program = Files.writeString(folder.resolve("gpioset"), """
                #!/bin/sh
                if [ "$1" = --version ]; then echo "gpioset (libgpiod) v%s"; else echo "$*" >>"%s"; fi
                """.formatted(version, calls));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        new PinPress((WakeAddress.Pin) WakeAddress.parse(address), program).wake();
        return Files.readAllLines(calls);
    }

    @Test
    void theFirstVersionIsToldToLetGoAgain() throws IOException {
        assertThat(calls("1.6.3", "gpio:gpiochip0/17"))
                .containsExactly("--mode=time --usec=500000 gpiochip0 17=1", "gpiochip0 17=0");
    }

    @Test
    void theSecondTogglesThePinBack() throws IOException {
        assertThat(calls("2.2.1", "gpio:gpiochip4/3/low")).containsExactly("--chip gpiochip4 --toggle 500ms,0 3=0");
    }

    @Test
    void aPinNeedsItsChipAndMayShutDownWhatRuns() {
        assertThatThrownBy(() -> WakeAddress.parse("gpio:17")).hasMessageContaining("gpio:gpiochip0/17");
        assertThat(WakeAddress.parse("gpio:gpiochip0/17").isHarmless()).isFalse();
    }
}
