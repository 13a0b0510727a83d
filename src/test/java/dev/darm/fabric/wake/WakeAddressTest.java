package dev.darm.fabric.wake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import java.io.File;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WakeAddressTest {

    private static final String MAC = "02:1b:21:0a:0b:0c";

    private static WakeProfile device(String name) {
        return WakeProfile.of(name, ConfigFactory.parseFile(new File("hardware/devices/" + name + ".conf")));
    }

    @Test
    void aMagicPacketIsAddressedAsPeopleAndProgramsWriteIt() {
        assertThat(WakeAddress.parse("wol:02-1B-21-0A-0B-0C"))
                .isEqualTo(new WakeAddress.Lan(MAC, Optional.empty(), Optional.empty(), OptionalInt.empty()));
        assertThat(WakeAddress.parse(" wol:" + MAC + "/01:02:03:04:05:06@10.0.0.255:9 "))
                .isEqualTo(new WakeAddress.Lan(
                        MAC, Optional.of("01:02:03:04:05:06"), Optional.of("10.0.0.255"), OptionalInt.of(9)));
    }

    @Test
    void secretsAreNotShown() {
        assertThat(WakeAddress.parse("poe:snmp://s3cret@switch-1/ge-0/0/7"))
                .hasToString("poe:snmp://switch-1/ge-0/0/7");
        assertThat(WakeAddress.parse("wol:" + MAC + "/01:02:03:04:05:06")).hasToString("wol:" + MAC);
        assertThatThrownBy(() -> WakeAddress.parse("poe:s3cret@switch"))
                .hasMessageContaining("poe:snmp://community@switch/port")
                .hasMessageNotContaining("s3cret");
        assertThatThrownBy(() -> WakeAddress.parse("poe:snmp://s3cret@switch/Port 7"))
                .hasMessageContaining("a space is written %20")
                .hasMessageNotContaining("s3cret");
        assertThat(WakeAddress.parse("poe:snmp://s3cret@switch/Port%207")).hasToString("poe:snmp://switch/Port%207");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "wol",
                "wol:02:1b:21:0a:0b",
                "wol:ff:ff:ff:ff:ff:ff",
                "wol:00:00:00:00:00:00",
                "wol:02:1b:21:0a:0b:0c@10.0.0.255:0",
                "wol:02:1b:21:0a:0b:0c@fe80::1",
                "poe:switch/3",
                "script:wake.sh",
                "ipmi:10.0.0.3"
            })
    void whatWakesNothingIsRefusedInWords(String address) {
        assertThatThrownBy(() -> WakeAddress.parse(address))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageMatching("(?s).{20,}");
    }

    @ParameterizedTest
    @CsvSource({
        "pi-3, wol:02:1b:21:0a:0b:0c",
        "pi-4, wol:02:1b:21:0a:0b:0c",
        "pi-5, wol:02:1b:21:0a:0b:0c",
        "pi-4, rtc",
        "pi-3, rtc",
        "laptop, poe:snmp://public@switch/3",
        "x86-gpu, poe:snmp://public@switch/3"
    })
    void aMachineIsNotPairedWithAWayThatCannotWakeIt(String device, String address) {
        assertThat(device(device).refusal(WakeAddress.parse(address)))
                .hasValueSatisfying(words -> assertThat(words)
                        .contains("cannot wake a " + device + ": ")
                        .contains("This works: ")
                        .doesNotContain("public"));
    }

    @ParameterizedTest
    @CsvSource({
        "pi-4, poe:snmp://public@switch/3",
        "pi-5, rtc",
        "x86-mini-server, wol:02:1b:21:0a:0b:0c",
        "pi-3, script:/opt/press-the-button"
    })
    void otherPairsAreGood(String device, String address) {
        assertThat(device(device).refusal(WakeAddress.parse(address))).isEmpty();
    }

    @Test
    void aProfileThatContradictsItselfIsRefused() {
        assertThatThrownBy(
                        () -> WakeProfile.of("x", ConfigFactory.parseString("wake = [lan]\nno-wake { lan = \"no\" }")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("not in 'wake'");
        assertThatThrownBy(() -> WakeProfile.of("x", ConfigFactory.parseString("wake = [wifi]")))
                .hasMessageContaining("lan or rtc or poe or button");
        assertThat(WakeProfile.of("x", ConfigFactory.empty()).refusal(new WakeAddress.Alarm()))
                .isEmpty();
    }
}
