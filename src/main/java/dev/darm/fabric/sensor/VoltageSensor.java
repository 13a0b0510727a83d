package dev.darm.fabric.sensor;

import dev.darm.world.Power;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The alarm of a Raspberry Pi whose supply is too weak. Such a board slows down, drops its USB disks and damages its card.
 *
 * <p>Source: Linux, {@code Documentation/hwmon/raspberrypi-hwmon.rst}.
 */
final class VoltageSensor implements LocalSensor {

    /** The alarm is on for seconds only, and nobody looks that often. */
    private static final Duration SHOWN = Duration.ofHours(1);

    private static final String WEAK =
            "the supply's voltage was too low within the last hour: take a stronger supply or a shorter cable";

    private final KernelFiles files;
    private final InstantSource clock;
    private Instant low = Instant.MIN;

    VoltageSensor(KernelFiles files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
    }

    private Optional<Path> alarm() {
        return files.in(files.at("/sys/class/hwmon")).stream()
                .filter(chip -> files.text(chip.resolve("name")).equals(Optional.of("rpi_volt")))
                .map(chip -> chip.resolve("in0_lcrit_alarm"))
                .findFirst();
    }

    @Override
    public boolean there() {
        return alarm().isPresent();
    }

    @Override
    public String name() {
        return "alarm of low voltage";
    }

    @Override
    public Power measure() throws IOException {
        double alarm = alarm().map(files::number).orElse(Double.NaN);
        if (Double.isNaN(alarm)) throw new IOException("/sys/class/hwmon has no rpi_volt, as a Raspberry Pi has");
        Instant now = clock.instant();
        if (alarm > 0) low = now;
        return !now.isBefore(low) && now.isBefore(low.plus(SHOWN)) ? Power.UNKNOWN.warning(WEAK) : Power.UNKNOWN;
    }
}
