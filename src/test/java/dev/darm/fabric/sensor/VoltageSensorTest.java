package dev.darm.fabric.sensor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoltageSensorTest {

    private Instant now = Instant.EPOCH;

    @Test
    void aDipOfTheSupplyIsShownForAnHour(@TempDir Path root) throws IOException {
        LaidOutMachine machine = new LaidOutMachine(root);
        VoltageSensor sensor = new VoltageSensor(machine.files(), () -> now);
        assertThat(sensor.there()).isFalse();
        machine.chip(1, "platform", "raspberrypi-hwmon", "name", "rpi_volt", "in0_lcrit_alarm", 0);
        assertThat(sensor.measure().warnings()).isEmpty();

        machine.files("sys/class/hwmon/hwmon1", "in0_lcrit_alarm", 1);
        sensor.measure();
        machine.files("sys/class/hwmon/hwmon1", "in0_lcrit_alarm", 0);

        now = now.plusSeconds(3_599);
        assertThat(sensor.measure().warnings()).singleElement().asString().contains("too low");
        now = now.plusSeconds(1);
        assertThat(sensor.measure().warnings()).isEmpty();
    }
}
