package dev.darm.fabric.sensor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.darm.world.Power;
import dev.darm.world.Power.Supply;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BatterySensorTest {

    private static final String SUPPLIES = "sys/class/power_supply/";

    @TempDir
    Path root;

    private LaidOutMachine machine;
    private BatterySensor sensor;

    @BeforeEach
    void start() {
        machine = new LaidOutMachine(root);
        sensor = new BatterySensor(machine.files(), machine);
    }

    private LaidOutMachine battery(String name, String status, Object... figures) {
        return machine.files(SUPPLIES + name, "type", "Battery", "present", 1, "status", status)
                .files(SUPPLIES + name, figures);
    }

    private LaidOutMachine mains(int online) {
        return machine.files(SUPPLIES + "AC", "type", "Mains", "online", online);
    }

    @Test
    void aLaptopOnItsBatteryTellsChargeWattsAndTime() throws IOException {
        mains(0);
        battery("BAT0", "Discharging", "energy_now", 30_000_000, "energy_full", 50_000_000, "power_now", 10_000_000);

        Power power = sensor.measure();

        assertThat(power.supply()).isEqualTo(Supply.BATTERY);
        assertThat(power.charge().orElseThrow().value()).isCloseTo(0.6, within(1e-9));
        assertThat(power.watts().orElseThrow()).isEqualTo(new Power.Gauge(10, "battery BAT0", machine.instant()));
        assertThat(power.secondsLeft().orElseThrow().value()).isCloseTo(3 * 3_600, within(1e-6));
    }

    @Test
    void aChargerOfAnyKindOfUsbIsTheGrid() throws IOException {
        mains(0).files(SUPPLIES + "charger", "type", "USB_PD", "online", 1);
        battery("BAT0", "Charging", "energy_now", 10_000_000, "energy_full", 50_000_000);

        assertThat(sensor.measure().supply()).isEqualTo(Supply.GRID);
    }

    @Test
    void whileItIsPluggedInTheWattsOfTheBatteryAreNotThoseOfTheMachine() throws IOException {
        mains(1);
        battery("BAT0", "Charging", "energy_now", 30_000_000, "energy_full", 50_000_000, "power_now", 25_000_000);
        assertThat(sensor.measure().supply()).isEqualTo(Supply.GRID);
        assertThat(sensor.measure().watts()).isEmpty();

        // a weak charger: both give
        battery("BAT0", "Discharging");
        assertThat(sensor.measure().supply()).isEqualTo(Supply.GRID);
        assertThat(sensor.measure().watts()).isEmpty();
        assertThat(sensor.measure().secondsLeft()).isEmpty();
    }

    @Test
    void theDirectionIsThatOfTheStatusWhateverTheSignOfTheCurrent() throws IOException {
        for (int current : new int[] {-2_000_000, 2_000_000}) {
            battery("BAT0", "Discharging", "current_now", current, "voltage_now", 12_000_000);

            assertThat(sensor.measure().watts().orElseThrow().value()).isEqualTo(24);
        }
    }

    @Test
    void aBatteryThatCountsChargeHoldsThatTimesItsNominalVoltage() throws IOException {
        battery("BAT0", "Discharging", "charge_now", 2_000_000, "charge_full", 4_000_000, "current_now", 1_000_000)
                .files(SUPPLIES + "BAT0", "voltage_min_design", 11_000_000, "voltage_now", 12_000_000);

        Power power = sensor.measure();

        assertThat(power.charge().orElseThrow().value()).isCloseTo(0.5, within(1e-9));
        assertThat(power.watts().orElseThrow().value()).isEqualTo(12);
        assertThat(power.secondsLeft().orElseThrow().value()).isCloseTo(22.0 / 12 * 3_600, within(1e-6));
    }

    @Test
    void ofTwoBatteriesTheLargerCountsMore() throws IOException {
        mains(0);
        battery("BAT0", "Not charging", "energy_now", 0, "energy_full", 20_000_000, "power_now", 0, "capacity", 0);
        battery("BAT1", "Discharging", "energy_now", 60_000_000, "energy_full", 60_000_000, "power_now", 8_000_000);

        Power power = sensor.measure();

        assertThat(power.charge().orElseThrow().value()).isCloseTo(0.75, within(1e-9));
        assertThat(power.charge().orElseThrow().origin()).isEqualTo("battery BAT0 and BAT1");
        assertThat(power.watts().orElseThrow().value()).isEqualTo(8);
    }

    @Test
    void aHatThatKnowsItsCapacityAloneTellsThat() throws IOException {
        battery("hat", "Unknown", "capacity", 87, "voltage_now", 4_050_000);

        Power power = sensor.measure();

        assertThat(power.charge().orElseThrow().value()).isCloseTo(0.87, within(1e-9));
        assertThat(power.supply()).as("nothing tells of the grid").isEqualTo(Supply.UNKNOWN);
        assertThat(power.watts()).isEmpty();
    }

    @Test
    void theMouseAndAnEmptySlotAreNoBatteriesOfTheMachine() throws IOException {
        mains(1);
        battery("hidpp_battery_0", "Discharging", "scope", "Device", "capacity", 5);
        battery("BAT1", "Unknown", "present", 0, "capacity", 0);

        Power power = sensor.measure();

        assertThat(power.supply()).as("a UPS may feed the adapter").isEqualTo(Supply.UNKNOWN);
        assertThat(power.charge()).isEmpty();
    }

    @Test
    void absurdFiguresAreAbsent() throws IOException {
        battery("BAT0", "Discharging", "energy_now", 30_000_000, "energy_full", 0, "power_now", 0, "capacity", 255);

        Power power = sensor.measure();

        assertThat(power.supply()).isEqualTo(Supply.BATTERY);
        assertThat(power.charge()).isEmpty();
        assertThat(power.watts()).isEmpty();
        assertThat(power.secondsLeft()).isEmpty();
    }

    /** Their mean would be a full battery. */
    @Test
    void anAbsurdCapacityBesideAnotherLeavesTheChargeUnknown() throws IOException {
        battery("BAT0", "Discharging", "capacity", 200);
        battery("BAT1", "Discharging", "capacity", 0);

        assertThat(sensor.measure().charge()).isEmpty();
    }

    @Test
    void aMachineWithoutAnySaysSo() {
        assertThat(sensor.there()).isFalse();
        assertThatThrownBy(sensor::measure).isInstanceOf(IOException.class).hasMessageContaining("neither a battery");
    }
}
