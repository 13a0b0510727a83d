package dev.darm.fabric.sensor;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The processor time in which a node reads the sensors of a Raspberry Pi with a meter and a battery once, from files that are laid out as the kernel's. */
public final class SensorBench {

    private static final int READINGS = 1_000;

    private SensorBench() {}

    /** The argument is a folder to lay them out in. */
    public static void main(String[] arguments) throws IOException {
        LaidOutMachine machine = new LaidOutMachine(Files.createTempDirectory(Path.of(arguments[0]), "machine"))
                .model("Raspberry Pi 4 Model B Rev 1.4")
                .files("sys/class/thermal/thermal_zone0", "type", "cpu-thermal", "temp", 40_000)
                .files("sys/class/power_supply/BAT0", "type", "Battery", "status", "Discharging", "capacity", 80)
                .chip(0, "i2c", "1-0040", "name", "ina219", "power1_input", 4_000_000);
        List<Sensor> sensors = Sensors.find(machine.root(), machine, () -> 0.1);
        long from = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        for (int reading = 0; reading < READINGS; reading++) {
            machine.goOn(10);
            for (Sensor sensor : sensors) sensor.measure();
        }
        double micros = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - from) / 1e3 / READINGS;
        System.out.printf(
                Locale.ROOT,
                "%d sensors: %.0f µs a reading of all, %.4f %% of a core at one in 10 s%n",
                sensors.size(),
                micros,
                micros / 1e5);
    }
}
