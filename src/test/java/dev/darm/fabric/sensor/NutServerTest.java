package dev.darm.fabric.sensor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.darm.journey.FreePorts;
import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.Power.Supply;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real server of Network UPS Tools, with its driver for a UPS that is a file. */
@Tag("process")
class NutServerTest {

    /** Debian's {@code upsd} on the path is a script that does nothing until the machine's own settings allow it. */
    private static final String SERVER = "/lib/nut/upsd";

    private static final String DRIVER = "/lib/nut/dummy-ups";

    @TempDir
    Path folder;

    @Test
    void aRealServerIsUnderstoodBeforeWhileAndAfterItsDriverRuns() throws Exception {
        StartedProgram.assumeInstalled(SERVER, "nut-server");
        int port = FreePorts.take();
        Path ups = Files.writeString(folder.resolve("cellar.dev"), """
            ups.status: OB DISCHRG
            battery.charge: 87
            battery.runtime: 1800
            ups.load: 12
            ups.realpower.nominal: 400
            """);
        Files.writeString(folder.resolve("ups.conf"), """
            [cellar]
            driver = dummy-ups
            port = %s
            mode = dummy-once
            desc = "a \\"good\\" one"
            [attic]
            driver = dummy-ups
            port = %s
            """.formatted(ups, ups));
        Files.writeString(folder.resolve("upsd.conf"), "LISTEN 127.0.0.1 " + port + "\n");
        Files.writeString(folder.resolve("upsd.users"), "");
        Map<String, String> places = Map.of(
                "NUT_CONFPATH", folder.toString(),
                "NUT_STATEPATH", folder.toString(),
                "NUT_ALTPIDPATH", folder.toString());
        String user = System.getProperty("user.name");
        NutSensor sensor = sensor(port, "/cellar");

        assertThatIOException().isThrownBy(sensor::measure).withMessageContaining("nobody listens there");

        try (StartedProgram driver = StartedProgram.start(folder, places, DRIVER, "-a", "cellar", "-u", user, "-F")) {
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> Files.exists(folder.resolve("dummy-ups-cellar"))
                            || !driver.printed().isEmpty());
            try (StartedProgram server = StartedProgram.start(folder, places, SERVER, "-u", user, "-F")) {
                Power power = server.firstAnswer(sensor::measure);

                assertThat(power.supply()).isEqualTo(Supply.BATTERY);
                assertThat(power.charge()).map(Gauge::value).contains(0.87);
                assertThat(power.secondsLeft()).map(Gauge::value).contains(1800.0);
                assertThat(power.watts()).hasValueSatisfying(watts -> {
                    assertThat(watts.value()).isEqualTo(48);
                    assertThat(watts.origin()).contains("load of 400 W nominal");
                });
                assertThatIOException()
                        .isThrownBy(sensor(port, "")::measure)
                        .withMessageContaining("cellar")
                        .withMessageContaining("attic");
                assertThatIOException()
                        .isThrownBy(sensor(port, "/shed")::measure)
                        .withMessageContaining("no UPS shed");

                driver.close();
                await().atMost(Duration.ofSeconds(20))
                        .untilAsserted(() -> assertThatIOException()
                                .isThrownBy(sensor::measure)
                                .withMessageContaining("driver of cellar does not run"));
            }
        }
    }

    private static NutSensor sensor(int port, String path) {
        return NutSensor.of(URI.create("nut://127.0.0.1:" + port + path), InstantSource.system());
    }
}
