package dev.darm.fabric.sensor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.Power.Supply;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NutSensorTest {

    private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");

    private static Power power(String... variables) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < variables.length; i += 2) values.put(variables[i], variables[i + 1]);
        return new UpsVariables("cellar", values).power(NOW);
    }

    private static Power measure(String path, String answers) throws IOException {
        return measure(path, answers.getBytes(StandardCharsets.UTF_8));
    }

    private static Power measure(String path, byte[] answers) throws IOException {
        NutSensor sensor = NutSensor.of(URI.create("nut://ups.example" + path), InstantSource.fixed(NOW));
        return sensor.measure(
                new NutClient(new ByteArrayInputStream(answers), OutputStream.nullOutputStream(), () -> {}));
    }

    private static String variables(String... lines) {
        StringBuilder answer = new StringBuilder("BEGIN LIST VAR cellar\n");
        for (String line : lines) answer.append("VAR cellar ").append(line).append('\n');
        return answer.append("END LIST VAR cellar\n").toString();
    }

    @Test
    void aUpsTellsChargeSupplyAndTheTimeThatIsLeft() throws IOException {
        Power power = measure(
                "/cellar",
                variables(
                        "battery.charge \"087\"",
                        "battery.runtime \"1800\"",
                        "ups.mfr \"A \\\"B\\\" \\\\ \\#1\"",
                        "ups.realpower \"43.5\"",
                        "ups.status \"OL CHRG\""));

        assertThat(power)
                .isEqualTo(new Power(
                        Supply.GRID,
                        Optional.of(new Gauge(43.5, "all behind UPS cellar, at ups.example:3493", NOW)),
                        gauge(0.87),
                        Optional.empty(),
                        gauge(1800),
                        Optional.empty()));
    }

    private static Optional<Gauge> gauge(double value) {
        return Optional.of(new Gauge(value, "UPS cellar", NOW));
    }

    @ParameterizedTest
    @CsvSource({
        "OL, GRID",
        "OB DISCHRG LB, BATTERY",
        "OB LB, BATTERY",
        "LB OL CHRG, GRID",
        "ALARM OL FSD, GRID",
        "OL LB OVER RB BOOST, GRID",
        "OL DISCHRG, BATTERY",
        "ol, GRID",
        "'', UNKNOWN",
        "OFF, UNKNOWN",
        "BOB, UNKNOWN"
    })
    void theWordsOfTheStatusComeInAnyOrder(String status, Supply supply) {
        assertThat(power("ups.status", status).supply()).isEqualTo(supply);
    }

    @Test
    void withoutAStatusTheSupplyIsUnknown() {
        assertThat(power()).isEqualTo(Power.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-143", "1000", "", "XX.X", "NaN", "0x10", "1e1", "87 %", "8d"})
    void anAbsurdChargeIsAbsent(String charge) {
        assertThat(power("battery.charge", charge).charge()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1:57", "-60", "0", "65535", "3932100", "99999999999999999999"})
    void aRunningTimeThatMeansUnknownIsAbsent(String runtime) {
        assertThat(power("battery.runtime", runtime).secondsLeft()).isEmpty();
    }

    @Test
    void loadTimesNominalWattsIsAnEstimateThatSaysSo() {
        assertThat(power("ups.load", "12", "ups.realpower.nominal", "400").watts())
                .contains(new Gauge(48, "UPS cellar: load of 400 W nominal", NOW));
        assertThat(power("ups.load", "12", "ups.realpower.nominal", "400", "ups.realpower", "0")
                        .watts())
                .hasValueSatisfying(watts -> assertThat(watts.value()).isEqualTo(48));
        assertThat(power("ups.load", "562020", "ups.realpower.nominal", "400").watts())
                .isEmpty();
        assertThat(power("ups.load", "0", "ups.realpower.nominal", "400").watts())
                .isEmpty();
    }

    @Test
    void anEstimateThatNoUpsCanGiveIsAbsent() {
        assertThat(power("ups.load", "150", "ups.realpower.nominal", "1000000").watts())
                .isEmpty();
    }

    /** Volt-amperes are no watts. */
    @Test
    void loadTimesNominalVoltAmperesIsNothing() {
        assertThat(power("ups.load", "12", "ups.power.nominal", "700").watts()).isEmpty();
    }

    @Test
    void aValueThatFellApartIsAbsent() throws IOException {
        assertThat(measure("/cellar", variables("battery.charge \"8\" \"7\"")).charge())
                .isEmpty();
    }

    @Test
    void aDriverThatStillStartsIsNoMeasurement() {
        assertThatIOException()
                .isThrownBy(() -> measure("/cellar", variables("ups.status \"WAIT\"")))
                .withMessageContaining("still starting");
    }

    @ParameterizedTest
    @CsvSource({
        "DRIVER-NOT-CONNECTED, does not run",
        "DATA-STALE, heard nothing of the device",
        "ACCESS-DENIED, does not answer this machine",
        "SOMETHING-NEW, SOMETHING-NEW"
    })
    void aRefusalSaysWhatToDo(String code, String words) {
        assertThatIOException()
                .isThrownBy(() -> measure("/cellar", "ERR " + code + "\n"))
                .withMessageContaining("UPS cellar at ups.example:3493")
                .withMessageContaining(words);
    }

    @Test
    void aNameThatTheServerDoesNotKnowListsThoseThatItHas() {
        String ups = "BEGIN LIST UPS\nUPS attic \"a \\\"b\\\"\"\nUPS cellar \"\"\nEND LIST UPS\n";

        assertThatIOException()
                .isThrownBy(() -> measure("/shed", "ERR UNKNOWN-UPS\n" + ups))
                .withMessageContaining("no UPS shed")
                .withMessageContaining("attic, cellar");
        assertThatIOException().isThrownBy(() -> measure("", ups)).withMessageContaining("attic, cellar");
    }

    @Test
    void withoutANameTheOnlyUpsIsMeant() throws IOException {
        String ups = "BEGIN LIST UPS\nUPS cellar \"\"\nEND LIST UPS\n";

        assertThat(measure("", ups + variables("ups.status \"OB\"")).supply()).isEqualTo(Supply.BATTERY);
        assertThatIOException()
                .isThrownBy(() -> measure("", "BEGIN LIST UPS\nEND LIST UPS\n"))
                .withMessageContaining("has no UPS");
    }

    @Test
    void anAddressShowsNoPasswordWhenItIsRefused() {
        InstantSource clock = InstantSource.fixed(NOW);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NutSensor.of(URI.create("nut://me:hidden@a_b/ups"), clock))
                .satisfies(e -> assertThat(e.getMessage()).doesNotContain("hidden"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NutSensor.of(URI.create("nut://host/a%0Ab"), clock))
                .withMessageContaining("no name of a UPS");
    }
}
