package dev.darm.fabric.sensor;

import dev.darm.world.Power.Supply;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The place of a Modbus device, on the network or on a serial line.
 *
 * @param network where it is, if it is on the network
 * @param line the serial line otherwise, such as {@code /dev/ttyUSB0}
 * @param unit its number on the line, or behind the gateway
 * @param baud bits a second on the line
 * @param parity {@code none}, {@code even} or {@code odd}
 * @param supply that feeds this machine, as its owner says: no register tells whether a house has the grid beside its battery
 */
record ModbusAddress(Optional<RemoteAddress> network, String line, int unit, int baud, String parity, Supply supply) {

    private static final int USUAL_PORT = 502;
    private static final String EXAMPLES =
            "modbus://host?unit=1&supply=battery and modbus:/dev/ttyUSB0?unit=1&baud=9600&parity=none";

    /** @throws IllegalArgumentException when it is none of the two forms */
    static ModbusAddress of(URI address) {
        Map<String, String> options = new HashMap<>();
        if (address.getQuery() != null) {
            for (String option : address.getQuery().split("&")) {
                int mark = option.indexOf('=');
                options.put(option.substring(0, Math.max(0, mark)), option.substring(mark + 1));
            }
        }
        int unit = number(options.remove("unit"), 1, 255);
        int baud = number(options.remove("baud"), 9_600, 4_000_000);
        String parity = Optional.ofNullable(options.remove("parity")).orElse("none");
        String fed = Optional.ofNullable(options.remove("supply")).orElse("unknown");
        Supply supply = fed.equals("battery") ? Supply.BATTERY : fed.equals("grid") ? Supply.GRID : Supply.UNKNOWN;
        boolean known = options.isEmpty() && fed.matches("battery|grid|unknown") && parity.matches("none|even|odd");
        if (known && address.getRawAuthority() != null)
            return new ModbusAddress(
                    Optional.of(RemoteAddress.of(address, USUAL_PORT)), "", unit, baud, parity, supply);
        if (known && address.getPath() != null && address.getPath().startsWith("/"))
            return new ModbusAddress(Optional.empty(), address.getPath(), unit, baud, parity, supply);
        throw new IllegalArgumentException("not the address of a Modbus device; such are " + EXAMPLES);
    }

    private static int number(@Nullable String text, int usual, int most) {
        if (text == null) return usual;
        if (text.matches("\\d{1,7}") && Integer.parseInt(text) <= most) return Integer.parseInt(text);
        throw new IllegalArgumentException(
                "a number from 0 to " + most + " is expected, not \"" + Told.plain(text) + "\"; see " + EXAMPLES);
    }

    @Override
    public String toString() {
        return network.map(RemoteAddress::toString).orElse(line) + " unit " + unit;
    }
}
