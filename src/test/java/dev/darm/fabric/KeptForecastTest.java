package dev.darm.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.energy.ClearSky;
import dev.darm.world.FileDisk;
import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.Power.Supply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hut on panels and a battery, whose node ends and starts anew. */
class KeptForecastTest {

    private static final ClearSky HUT = ClearSky.over(45, 8);

    private final DialWorld world = new DialWorld();

    @TempDir
    Path folder;

    @BeforeEach
    void mount() {
        world.disk = new FileDisk(folder);
    }

    private Power measured() {
        return new Power(
                Supply.BATTERY,
                gauge(20),
                gauge(0.5),
                gauge(HUT.at(world.now()).global() / 10),
                gauge(27_000),
                Optional.empty());
    }

    private Optional<Gauge> gauge(double value) {
        return Optional.of(new Gauge(value, "test", world.now()));
    }

    /** A node that starts, and lives for so many hours. */
    private KeptForecast live(int hours) {
        KeptForecast forecast = new KeptForecast(HUT, world);
        for (int minutes = 0; minutes < 60 * hours; minutes += 10) {
            world.pass(Duration.ofMinutes(10));
            forecast.with(measured(), measured().watts());
        }
        return forecast;
    }

    @Test
    void aNodeThatStartsAnewForetellsAtOnce() {
        assertThat(live(0).with(measured(), measured().watts()).leastCharge()).isEmpty();
        live(30).keep();

        assertThat(live(0).with(measured(), measured().watts()).leastCharge()).isPresent();
    }

    @Test
    void afterAPowerCutItKnowsWhatItKnewAnHourBefore() {
        live(30);

        assertThat(live(0).with(measured(), measured().watts()).leastCharge()).isPresent();
    }

    @Test
    void aDamagedFileIsLeftAsideAndWrittenAnew() throws IOException {
        live(30).keep();
        Path file = folder.resolve(KeptForecast.FILE);
        byte[] bytes = Files.readAllBytes(file);
        bytes[12] ^= 1;
        Files.write(file, bytes);

        KeptForecast next = live(0);
        assertThat(next.with(measured(), measured().watts()).leastCharge()).isEmpty();
        next.keep();
        assertThat(Files.readAllBytes(file)).isNotEqualTo(bytes);
    }
}
