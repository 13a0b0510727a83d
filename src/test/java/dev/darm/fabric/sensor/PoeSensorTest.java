package dev.darm.fabric.sensor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.offset;

import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snmp4j.smi.Gauge32;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.Null;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;

class PoeSensorTest {

    private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
    private static final String HP = "1.3.6.1.4.1.11.2.14.11.1.9.1.1.1.8.";

    private static PoeSensor sensor(SnmpTables device, String port) {
        return new PoeSensor("sw1", port, () -> device, InstantSource.fixed(NOW));
    }

    private static PoePort port(SnmpTables device) {
        return new PoePort("sw1", "1.2", () -> device);
    }

    @ParameterizedTest
    @CsvSource({
        "1.3.6.1.4.1.9.9.402.1.2.1.9.1.2, 4400, 4.4",
        "1.3.6.1.4.1.9.6.1.101.108.1.1.5.1.2, 4400, 4.4",
        "1.3.6.1.4.1.11.2.14.11.1.9.1.1.1.8.1.2, 4400, 4.4",
        "1.3.6.1.4.1.2076.103.1.3.1.5.1.2, 4400, 4.4",
        "1.3.6.1.4.1.1991.1.1.2.14.2.2.1.6.2, 4400, 4.4",
        "1.3.6.1.4.1.11863.6.56.1.1.2.1.1.7.2, 44, 4.4",
        "1.3.6.1.2.1.105.1.1.1.15.1.2, 4400, 4.4"
    })
    void eachMakeHasItsOwnUnit(String object, int units, double watts) throws IOException {
        Power power = sensor(MadeUpSwitch.withPower("1.1", "1.2").put(object, units), "1.2")
                .measure();

        assertThat(power.watts()).hasValueSatisfying(gauge -> {
            assertThat(gauge.value()).isCloseTo(watts, offset(1e-9));
            assertThat(gauge.origin()).isEqualTo("port 1.2 of sw1");
        });
    }

    @Test
    void aSwitchThatTellsOnlyItsSumOrItsEnergyTellsNoWatts() {
        MadeUpSwitch device = MadeUpSwitch.withPower("1.1", "1.2")
                .put("1.3.6.1.2.1.105.1.3.1.1.4.1", 115)
                .put("1.3.6.1.2.1.105.1.1.1.17.1.2", 5_000);

        assertThatIOException()
                .isThrownBy(sensor(device, "1.2")::measure)
                .withMessageContaining("does not tell the watts of one port");
    }

    /** The library gives 128 for the one and 129 for the other, and no error. */
    @Test
    void markersForWhatADeviceLacksAreNoNumbers() {
        assertThat(Null.noSuchObject.toLong()).isEqualTo(128);
        assertThat(SnmpTables.number(Null.noSuchObject)).isEmpty();
        assertThat(SnmpTables.number(Null.noSuchInstance)).isEmpty();
        assertThat(SnmpTables.number(new OctetString("128"))).isEmpty();
        assertThat(SnmpTables.number(new Gauge32(128))).hasValue(128);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 5, 52, 65_535_000, 2_147_483_647})
    void aFigureOfAnotherUnitIsNamedAndNotBelieved(int units) {
        assertThatIOException()
                .isThrownBy(sensor(MadeUpSwitch.withPower("1.2").put(HP + "1.2", units), "1.2")::measure)
                .withMessageContainingAll("port 1.2", "it says " + units, "another unit");
    }

    @Test
    void aSwitchThatWasStartedAnewIsAskedAgainWhichPortIsMeant() throws IOException {
        MadeUpSwitch device = MadeUpSwitch.withPower("1.1").port(7, "gi1").put(HP + "1.1", 1_000);
        PoeSensor sensor = sensor(device, "gi1");
        assertThat(sensor.measure().watts()).map(Gauge::value).contains(1.0);

        device.objects.remove(new OID(MadeUpSwitch.ADMIN + "1.1"));
        device.upFor(5).put(MadeUpSwitch.ADMIN + "2.1", 1).put(HP + "2.1", 2_000);

        assertThat(sensor.measure().watts()).map(Gauge::value).contains(2.0);
    }

    @Test
    void aPortIsSwitchedAndReadBack() throws IOException {
        MadeUpSwitch device = MadeUpSwitch.withPower("1.1", "1.2");
        PoePort port = port(device);

        port.power(false);

        assertThat(port.powered()).isFalse();
        assertThat(device.objects.get(new OID(MadeUpSwitch.ADMIN + "1.2"))).isEqualTo(new Integer32(2));
        assertThat(device.objects.get(new OID(MadeUpSwitch.ADMIN + "1.1"))).isEqualTo(new Integer32(1));

        device.stubborn = true;
        assertThatIOException().isThrownBy(() -> port.power(true)).withMessageContaining("still off");
    }

    @Test
    void tpLinkHasATableOfItsOwnInWhichOffIsZero() throws IOException {
        String control = "1.3.6.1.4.1.11863.6.56.1.1.2.1.1.2.";
        MadeUpSwitch device = new MadeUpSwitch().put(control + "1", 1).put(control + "2", 1);

        port(device).power(false);

        assertThat(device.objects.get(new OID(control + "2"))).isEqualTo(new Integer32(0));
    }

    @Test
    void theCommunityShowsNowhere() {
        PoeSensor sensor = PoeSensor.of(URI.create("snmp://hidden@127.0.0.1:1/gi1/0/12"), InstantSource.system());
        PoePort port = PoePort.of(URI.create("snmp://hidden@127.0.0.1:1/gi1/0/12"));

        assertThat(sensor.name()).isEqualTo("port gi1/0/12 of 127.0.0.1");
        assertThat(port.name()).isEqualTo("port gi1/0/12 of 127.0.0.1");
        for (String wrong : List.of("snmp://hidden@127.0.0.1", "snmp://hidden@a_b/gi1")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> PoePort.of(URI.create(wrong)))
                    .satisfies(e -> assertThat(e.getMessage()).doesNotContain("hidden"));
        }
    }
}
