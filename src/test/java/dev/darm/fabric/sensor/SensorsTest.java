package dev.darm.fabric.sensor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.darm.world.Power;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SensorsTest {

    @TempDir
    Path root;

    private LaidOutMachine machine;
    private double load = 0.5;

    @BeforeEach
    void start() {
        machine = new LaidOutMachine(root);
    }

    private Sensor open(String address) {
        return Sensors.open(address, root, machine, () -> load);
    }

    @Test
    void whatMeasuresTheWholeMachineComesBeforeThePartAndThePartBeforeTheEstimate() {
        machine.model("Raspberry Pi 4 Model B Rev 1.4");
        machine.files("sys/class/powercap/intel-rapl:0", "name", "package-0");
        machine.files("sys/class/thermal/thermal_zone0", "type", "cpu-thermal", "temp", 40_000);
        machine.files("sys/class/power_supply/AC", "type", "Mains", "online", 1);
        machine.chip(0, "i2c", "1-0040", "name", "ina219", "power1_input", 4_000_000);

        assertThat(Sensors.find(root, machine, () -> load))
                .extracting(Sensor::getClass)
                .containsExactly(
                        HwmonSensor.class,
                        BatterySensor.class,
                        ThermalSensor.class,
                        RaplSensor.class,
                        ProfileSensor.class);
    }

    @Test
    void aSmallBoxIsEstimatedAndTheUpsOfItsOwnServerFound() throws IOException {
        machine.files("proc", "cpuinfo", "processor\t: 0\nmodel\t\t: 190\nmodel name\t: Intel(R) N100\nstepping\t: 0");
        Path units = Files.createDirectories(root.resolve("run/systemd/units"));
        Files.createSymbolicLink(units.resolve("invocation:nut-server.service"), Path.of("0123abcd"));

        assertThat(Sensors.find(root, machine, () -> load))
                .extracting(Sensor::getClass)
                .containsExactly(NutSensor.class, ProfileSensor.class);
    }

    @Test
    void aMachineThatTellsNothingHasNoSensors() {
        assertThat(Sensors.find(root, machine, () -> load)).isEmpty();
    }

    @Test
    void onlyABoardWhoseProfileIsCertainIsEstimated() {
        for (String other : List.of("Raspberry Pi 400 Rev 1.0", "Raspberry Pi 3 Model A Plus Rev 1.0", "Orange Pi 5")) {
            machine.model(other);
            assertThat(Sensors.find(root, machine, () -> load)).as(other).isEmpty();
        }
    }

    @Test
    void everyAddressOpensItsSensorBeforeItsDeviceIsThere() {
        assertThat(open("hwmon")).isInstanceOf(HwmonSensor.class);
        assertThat(open("hwmon:ina3221/2")).isInstanceOf(HwmonSensor.class);
        assertThat(open("rapl")).isInstanceOf(RaplSensor.class);
        assertThat(open("battery")).isInstanceOf(BatterySensor.class);
        assertThat(open("pi")).isInstanceOf(PmicSensor.class);
        assertThat(open("thermal")).isInstanceOf(ThermalSensor.class);
        assertThat(open("vedirect:/dev/ttyUSB0").name()).endsWith("/dev/ttyUSB0");
        assertThat(open("profile:pi-4")).isInstanceOf(ProfileSensor.class);
    }

    @Test
    void anAddressThatIsNoneNamesThoseThatAre() {
        for (String wrong : List.of("ina219", "", "battery:1", "vedirect:ttyUSB0", "profile:pi-9", "profile:../pi-4"))
            assertThatThrownBy(() -> open(wrong))
                    .as(wrong)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("no sensor '" + wrong + "'", "hwmon", "vedirect:/dev/ttyUSB0", "rapl");
    }

    @Test
    void anEstimateLiesBetweenIdleAndPeakAndSaysWhatItIs() throws IOException {
        Sensor sensor = open("profile:pi-4");

        Power.Gauge watts = sensor.measure().watts().orElseThrow();
        assertThat(watts.value()).isCloseTo((2.6 + 7.2) / 2, within(1e-9));
        assertThat(watts.origin()).isEqualTo("estimated by load, from the profile pi-4");

        load = -1;
        assertThat(sensor.measure().watts()).isEmpty();
        load = Double.NaN;
        assertThat(sensor.measure().watts()).isEmpty();
    }
}
