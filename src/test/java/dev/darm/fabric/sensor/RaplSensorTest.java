package dev.darm.fabric.sensor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.darm.world.Power;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaplSensorTest {

    private static final long RANGE = 262_143_328_850L;

    @TempDir
    Path root;

    private static void counter(LaidOutMachine machine, String zone, String name, long energy) {
        machine.files("sys/class/powercap/" + zone, "name", name, "energy_uj", energy, "max_energy_range_uj", RANGE);
    }

    @Test
    void packagesAreSummedWithoutTheCoresInThemAndWithoutTheirSecondNames() throws IOException {
        LaidOutMachine machine = new LaidOutMachine(root);
        counter(machine, "intel-rapl:0", "package-0", 1_000_000);
        counter(machine, "intel-rapl:1", "package-1", RANGE - 40_000_000);
        RaplSensor sensor = new RaplSensor(machine.files(), machine);
        for (String other : new String[] {"intel-rapl:0:0", "intel-rapl-mmio:0", "intel-rapl:2"})
            counter(machine, other, other.endsWith("2") ? "psys" : "package-0", 0);

        assertThat(sensor.measure()).isEqualTo(Power.UNKNOWN);

        machine.goOn(10);
        counter(machine, "intel-rapl:0", "package-0", 151_000_000);
        counter(machine, "intel-rapl:1", "package-1", 60_000_000);
        counter(machine, "intel-rapl:0:0", "core", 90_000_000);
        Power.Gauge watts = sensor.measure().watts().orElseThrow();
        assertThat(watts.value()).isCloseTo(15 + 10, within(1e-6));
        assertThat(watts.origin()).contains("processor only");
    }

    @Property
    void whatACounterSaysIsNeverNegativeHoweverItWraps(
            @ForAll @LongRange(min = 1, max = 1L << 48) long range,
            @ForAll @LongRange(min = 0, max = 1L << 48) long start,
            @ForAll @LongRange(min = 0, max = 1L << 48) long drawn) {
        long before = start % range;
        long used = drawn % range;

        assertThat(RaplSensor.used(before, (before + used) % range, range)).isEqualTo(used);
        assertThat(RaplSensor.used(start, drawn, range))
                .satisfiesAnyOf(
                        joules -> assertThat(joules).isNotNegative(),
                        joules -> assertThat(joules).isNaN());
    }

    @Test
    void aCounterThatBeganAnewAndAClockThatWentBackGiveNoWatts() throws IOException {
        LaidOutMachine machine = new LaidOutMachine(root);
        counter(machine, "intel-rapl:0", "package-0", 90_000_000_000L);
        RaplSensor sensor = new RaplSensor(machine.files(), machine);
        sensor.measure();

        machine.goOn(10);
        counter(machine, "intel-rapl:0", "package-0", 5_000_000);
        assertThat(sensor.measure().watts()).as("after hibernation").isEmpty();

        machine.goOn(-3_600);
        counter(machine, "intel-rapl:0", "package-0", 105_000_000);
        assertThat(sensor.measure().watts()).as("a clock set back").isEmpty();

        machine.goOn(3_600);
        counter(machine, "intel-rapl:0", "package-0", 205_000_000);
        assertThat(sensor.measure().watts()).as("rounds that nobody counted").isEmpty();

        machine.goOn(10);
        counter(machine, "intel-rapl:0", "package-0", 305_000_000);
        assertThat(sensor.measure().watts().orElseThrow().value()).isCloseTo(10, within(1e-6));
    }

    @Test
    void aReadingThatItsCounterCannotHaveIsNone() {
        assertThat(RaplSensor.used(1_000, 999, 500)).isNaN();
        assertThat(RaplSensor.used(10, -5, 100)).isNaN();
        assertThat(RaplSensor.used(-5, 10, 100)).isNaN();
    }

    @Test
    void thatOnlyRootMayReadItIsSaidOnceWithWhatHelps() throws IOException {
        LaidOutMachine machine = new LaidOutMachine(root);
        counter(machine, "intel-rapl:0", "package-0", 0);
        boolean[] root = {false};
        KernelFiles files = new KernelFiles(machine.root()) {
            @Override
            String read(Path file) throws IOException {
                if (!root[0] && file.endsWith("energy_uj")) throw new AccessDeniedException(file.toString());
                return super.read(file);
            }
        };
        RaplSensor sensor = new RaplSensor(files, machine);

        assertThatThrownBy(sensor::measure)
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("only root", "intel-rapl:0", "/etc/tmpfiles.d");
        assertThat(sensor.measure()).isEqualTo(Power.UNKNOWN);

        root[0] = true;
        sensor.measure();
        machine.goOn(10);
        counter(machine, "intel-rapl:0", "package-0", 80_000_000);
        assertThat(sensor.measure().watts().orElseThrow().value()).isCloseTo(8, within(1e-6));
    }
}
