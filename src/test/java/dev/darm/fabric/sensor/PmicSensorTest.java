package dev.darm.fabric.sensor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PmicSensorTest {

    private static final String ANSWER = """
               3V3_SYS_A current(1)=0.10000000A
               VDD_CORE_A current(7)=2.00000000A
              VDD_CORE_V volt(15)=0.90000000V
               3V3_SYS_V volt(9)=3.30000000V
                EXT5V_V volt(24)=5.10000000V
                 BATT_V volt(25)=0.00000000V
            """;

    private static final double WALL = 1.145 * (0.33 + 1.8) + 0.59;

    @TempDir
    Path root;

    private LaidOutMachine machine(String program) {
        LaidOutMachine machine = new LaidOutMachine(root).model("Raspberry Pi 5 Model B Rev 1.0");
        machine.files("usr/bin", "vcgencmd", "#!/bin/sh\n" + program);
        assertThat(root.resolve("usr/bin/vcgencmd").toFile().setExecutable(true))
                .isTrue();
        return machine;
    }

    @Test
    void currentsMeetTheirVoltagesByNameInWhateverOrder() throws IOException {
        assertThat(PmicSensor.watts(ANSWER)).isCloseTo(WALL, within(1e-9));
    }

    @Test
    void halfAnAnswerIsNoneAndARefusalIsShown() {
        assertThatThrownBy(() -> PmicSensor.watts(ANSWER.substring(0, ANSWER.indexOf("3V3_SYS_V"))))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> PmicSensor.watts("error=1 error_msg=\"Command not registered\"\n"))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("Command not registered", "Raspberry Pi 5", "group video");
        assertThatThrownBy(() -> PmicSensor.watts("")).hasMessageContaining("but: nothing");
    }

    @Test
    void moreThanItsSocketGivesIsNoFigure() throws IOException {
        assertThat(PmicSensor.watts("3V3_SYS_A current(1)=55A 3V3_SYS_V volt(9)=3V"))
                .isNaN();
    }

    @Test
    void aCurrentInVoltsIsNone() {
        assertThatThrownBy(() -> PmicSensor.watts("3V3_SYS_A current(1)=3.3V\n3V3_SYS_V volt(9)=3.3V"))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> PmicSensor.watts("3V3_SYS_A volt(9)=3.3A\n3V3_SYS_V volt(9)=3.3V"))
                .isInstanceOf(IOException.class);
    }

    @Test
    void onlyAFifthPiWithTheProgramHasIt() {
        LaidOutMachine machine = machine("");
        assertThat(new PmicSensor(machine.files(), machine).there()).isTrue();

        machine.model("Raspberry Pi 4 Model B Rev 1.4");
        assertThat(new PmicSensor(machine.files(), machine).there()).isFalse();
    }

    @Test
    @Tag("process")
    void theProgramIsAskedForTheReadings() throws IOException {
        LaidOutMachine machine = machine("[ \"$*\" = pmic_read_adc ] && cat <<E\n" + ANSWER + "E");

        assertThat(new PmicSensor(machine.files(), machine)
                        .measure()
                        .watts()
                        .orElseThrow()
                        .value())
                .isCloseTo(WALL, within(1e-9));
    }

    @Test
    @Tag("process")
    void aProgramThatHangsIsEnded() {
        LaidOutMachine machine = machine("exec sleep 600");
        PmicSensor sensor = new PmicSensor(machine.files(), machine, Duration.ofMillis(100));

        assertThatThrownBy(sensor::measure)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no answer within 100 ms");
        // on a busy machine the signal takes a moment
        await().untilAsserted(() -> assertThat(
                        ProcessHandle.current().children().filter(ProcessHandle::isAlive))
                .noneMatch(child -> child.info().commandLine().orElse("").endsWith("sleep 600")));
    }
}
