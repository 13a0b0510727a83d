package dev.darm.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.darm.energy.ClearSky;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FabricSettingsTest {

    private static FabricSettings with(String override) {
        return FabricSettings.of(ConfigFactory.parseString(override)
                .withFallback(ConfigFactory.parseResources("reference/fabric.conf"))
                .resolve()
                .getConfig("darm"));
    }

    @Test
    void byDefaultTheNodeTakesWhatItFinds() {
        assertThat(with("").sensors()).containsExactly("auto");
        assertThat(with("").every()).isEqualTo(Duration.ofSeconds(10));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hwmon",
                "vedirect:/dev/ttyUSB0",
                "profile:pi-4",
                "nut://10.0.0.2/ups",
                "snmp://public@switch/7",
                "modbus://inverter:502?unit=1"
            })
    void aSensorIsNamedByItsAddressAloneOrInAList(String address) {
        assertThat(with("darm.fabric.sensors = \"" + address + "\"").sensors()).containsExactly(address);
        assertThat(with("darm.fabric.sensors = [\"" + address + "\", auto]").sensors())
                .containsExactly(address, "auto");
    }

    @Test
    void anEmptyListAsksNoSensor() {
        assertThat(with("darm.fabric.sensors = []").sensors()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[batery]", "[\"vedirect:ttyUSB0\"]", "[\"nut://\"]", "[[auto]]", "7", "\"\""})
    void whatIsNoSensorIsRefusedWithWhatWasExpected(String sensors) {
        assertThatThrownBy(() -> with("darm.fabric.sensors = " + sensors))
                .isInstanceOf(ConfigException.BadValue.class)
                .hasMessageContaining("expected auto, or a list of hwmon");
    }

    /** Otherwise it would be missed only when the node runs, and all other sensors with it. */
    @Test
    void aSensorThatCannotBeOpenedIsRefusedAndItsSecretNotShown() {
        assertThatThrownBy(() -> with("darm.fabric.sensors = [auto, \"profile:pi-9\"]"))
                .hasMessageContaining("hardware/devices has no such profile");
        assertThatThrownBy(() -> with("darm.fabric.sensors = \"snmp://s3cr^t@switch/7\""))
                .hasMessageContaining("snmp:…@switch/7")
                .hasMessageNotContaining("s3cr");
        assertThatThrownBy(() -> with("darm.fabric.sensors = \"snmp:/s3cret@switch/7\""))
                .hasMessageContaining("expected auto, or a list of hwmon")
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void aPlaceIsNamedOrGivenInDegrees() {
        assertThat(with("").place()).isEmpty();
        assertThat(with("darm.fabric.place = berlin").place().orElseThrow().latitude())
                .isEqualTo(52.52);
        assertThat(with("darm.fabric.place { latitude = -33.9, longitude = 18.4 }")
                        .place())
                .hasValue(ClearSky.over(-33.9, 18.4));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"atlantis", "../berlin", "{ latitude = 52 }", "{ latitude = 52, longitude = 13, height = 3 }"})
    void whatIsNoPlaceIsRefusedWithWhatWasExpected(String place) {
        assertThatThrownBy(() -> with("darm.fabric.place = " + (place.startsWith("{") ? place : '"' + place + '"')))
                .isInstanceOf(ConfigException.BadValue.class)
                .hasMessageContaining("darm.fabric.place")
                .hasMessageContaining("expected the name of a place in hardware/places");
    }

    @Test
    void noPlaceLiesBeyondThePole() {
        assertThatThrownBy(() -> with("darm.fabric.place { latitude = 91, longitude = 0 }"))
                .hasMessageContaining("darm.fabric.place.latitude")
                .hasMessageContaining("a number from -90 to 90");
    }

    /** A figure counts for a minute, and must not be gone before the next one is there. */
    @Test
    void sensorsAreReadAtLeastTwiceAMinute() {
        assertThatThrownBy(() -> with("darm.fabric.every = 1 min")).hasMessageContaining("a duration from 1s to 30s");
    }

    @Test
    void theStepsOfSheddingKeepTheirOrder() {
        assertThat(with("darm.fabric.shed { background = 0, heads = 0.35 }").sleeps())
                .isTrue();
        assertThatThrownBy(() -> with("darm.fabric.shed { edge-nodes = 0.1, heads = 0.2 }"))
                .hasMessageContainingAll("shed.heads", "no more than the 0.1 of edge-nodes");
    }
}
