package dev.darm.fabric.sensor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SunSpecSensorTest {

    private static final Set<Integer> EVERY = IntStream.range(1, 1_000).boxed().collect(Collectors.toSet());

    private static Power power(Registers device) throws IOException {
        SunSpecSensor sensor = SunSpecSensor.of(URI.create("modbus://roof"), InstantSource.system());
        return sensor.power(SunSpecChain.read(device, EVERY), Instant.EPOCH);
    }

    private static Optional<Double> value(Optional<Gauge> gauge) {
        return gauge.map(Gauge::value);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40_000, 50_000})
    void theChainIsFoundAtEachOfItsPlacesAndFollowedPastUnknownModels(int start) throws IOException {
        SunSpecRegisters device = new SunSpecRegisters(start)
                .model(1, 66)
                .model(64_001, 7)
                .model(103, 50, 31, 1234, 32, -1)
                .end();

        assertThat(value(power(device).sunWatts())).contains(123.4);
        assertThat(power(device).watts()).isEmpty();
    }

    @Test
    void aDeviceWithoutTheMarkIsNoSunSpecDevice() {
        assertThatIOException()
                .isThrownBy(() -> power((address, count) -> Optional.of(new int[count])))
                .withMessageContaining("SunSpec switched on");
    }

    @Test
    void aChainWithoutItsEndEndsWhereTheRegistersDo() throws IOException {
        assertThat(value(power(new SunSpecRegisters(0).model(124, 24, 8, 55, 22, 0))
                        .charge()))
                .contains(0.55);
    }

    /** A naive reader takes them for −32,768 W, and for a scale of ten to the power of −32,768. */
    @Test
    void theValuesThatMeanNoneAreAbsent() throws IOException {
        for (int scale : new int[] {0x8000, 11, -11}) {
            assertThat(power(new SunSpecRegisters(0)
                                    .model(103, 50, 14, 500, 15, scale, 31, 500, 32, scale)
                                    .end())
                            .sunWatts())
                    .isEmpty();
        }
        assertThat(power(new SunSpecRegisters(0)
                        .model(103, 50, 14, 0x8000, 15, 0, 31, 0x8000, 32, 0)
                        .model(802, 62, 11, 0xFFFF, 56, 0)
                        .end()))
                .isEqualTo(Power.UNKNOWN);
    }

    @Test
    void anInverterWithoutItsSunTellsNoNegativeOne() throws IOException {
        assertThat(value(power(new SunSpecRegisters(0)
                                .model(101, 50, 14, -3, 15, 0, 31, 0x8000)
                                .end())
                        .sunWatts()))
                .contains(0.0);
    }

    @Test
    void aNumberInTwoRegistersIsReadInTheOrderOfTheMark() throws IOException {
        int bits = Float.floatToIntBits(512.5f);
        SunSpecRegisters usual = new SunSpecRegisters(0)
                .model(113, 60, 38, bits >>> 16, 39, bits)
                .end();
        SunSpecRegisters lowFirst = new SunSpecRegisters(0)
                .model(113, 60, 38, bits, 39, bits >>> 16)
                .end();
        lowFirst.set(0, 0x6E53);
        lowFirst.set(1, 0x5375);

        assertThat(value(power(usual).sunWatts())).contains(512.5);
        assertThat(value(power(lowFirst).sunWatts())).contains(512.5);
    }

    /** What an inverter with a battery gives at night is no sunlight. */
    @Test
    void theBatteryAmongTheInputsOfAnInverterIsNoSun() throws IOException {
        int length = 8 + 4 * 20;
        SunSpecRegisters device = new SunSpecRegisters(40_000)
                .model(103, 50, 31, 2500, 32, 0)
                .model(160, length, 4, -1, 8, 4, 21, 3000, 41, 1500, 61, 26098, 81, 0)
                .text(length, 11, "MPPT 1")
                .text(length, 31, "MPPT 2")
                .text(length, 51, "StCha 3")
                .text(length, 71, "StDisCha 4")
                .model(124, 24, 8, 8_050, 22, -2)
                .end();

        assertThat(value(power(device).sunWatts())).contains(450.0);
        assertThat(value(power(device).charge())).contains(0.805);

        SunSpecRegisters withoutInputs = new SunSpecRegisters(0)
                .model(103, 50, 31, 2500, 32, 0)
                .model(124, 24, 8, 80, 22, 0)
                .end();
        assertThat(power(withoutInputs).sunWatts()).isEmpty();
    }

    @Test
    void aMeterTellsWhatIsDrawnUnlessItStandsBesideAnInverter() throws IOException {
        assertThat(value(power(new SunSpecRegisters(0)
                                .model(203, 105, 18, 4213, 22, -2)
                                .end())
                        .watts()))
                .contains(42.13);
        assertThat(power(new SunSpecRegisters(0)
                                .model(203, 105, 18, -4213, 22, -2)
                                .end())
                        .watts())
                .isEmpty();
        assertThat(power(new SunSpecRegisters(0)
                                .model(101, 50)
                                .model(203, 105, 18, 4213, 22, -2)
                                .end())
                        .watts())
                .isEmpty();
    }

    private static Power measured(String address, Registers device) throws IOException {
        return SunSpecSensor.of(URI.create(address), InstantSource.system()).measure(device);
    }

    @Test
    void aBatteryFeedsTheMachineWhereItsOwnerSaysSoAndWithoutAWordTheNodeAsks() throws IOException {
        SunSpecRegisters battery =
                new SunSpecRegisters(0).model(713, 7, 4, 50, 8, -1).end();

        Power said = measured("modbus://hut?supply=battery", battery);

        assertThat(said.supply()).isEqualTo(Power.Supply.BATTERY);
        assertThat(value(said.charge())).contains(0.05);
        assertThat(said.warnings()).isEmpty();
        assertThat(measured("modbus://hut", battery).warnings())
                .singleElement()
                .asString()
                .contains("supply=battery");
    }

    @Test
    void aMeterInRealNumbersIsOneForAllThatReadItOverTheNetwork() throws IOException {
        int bits = Float.floatToIntBits(42.5f);
        SunSpecRegisters meter = new SunSpecRegisters(0)
                .model(213, 124, 28, bits >>> 16, 29, bits)
                .end();

        assertThat(value(measured("modbus://shelf", meter).watts())).contains(42.5);
        assertThat(measured("modbus://shelf", meter).watts().flatMap(Gauge::meter))
                .isPresent();
        assertThat(measured("modbus://127.0.0.1", meter).watts().flatMap(Gauge::meter))
                .isEmpty();
    }

    @Test
    void aDeviceWithNoModelThatIsReadSaysSo() {
        assertThatIOException()
                .isThrownBy(() -> measured(
                        "modbus://roof",
                        new SunSpecRegisters(0).model(1, 66).model(701, 153).end()))
                .withMessageContaining("none of the models");
    }

    @Test
    void anAddressIsOfTheNetworkOrOfALine() {
        assertThat(ModbusAddress.of(URI.create("modbus://roof:1502?unit=3"))).hasToString("roof:1502 unit 3");
        ModbusAddress line = ModbusAddress.of(URI.create("modbus:/dev/ttyUSB0?unit=2&baud=19200&parity=even"));
        assertThat(line)
                .isEqualTo(
                        new ModbusAddress(Optional.empty(), "/dev/ttyUSB0", 2, 19_200, "even", Power.Supply.UNKNOWN));
        for (String wrong : new String[] {
            "modbus:roof", "modbus://roof?unit=300", "modbus://roof?unit=x", "modbus://roof?id=1", "modbus://a_b"
        }) {
            assertThatIllegalArgumentException().isThrownBy(() -> ModbusAddress.of(URI.create(wrong)));
        }
    }
}
