package dev.darm.fabric.sensor;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.Variable;

/**
 * A port of a switch that can cut the power of the machine behind it and give it back. The switch is asked each time: it may have been
 * started anew, number its ports otherwise, or have been told something else by others.
 */
public final class PoePort {

    private final String name;
    private final String port;
    private final SnmpClient.Opener device;

    PoePort(String host, String port, SnmpClient.Opener device) {
        this.name = "port " + port + " of " + host;
        this.port = port;
        this.device = device;
    }

    /**
     * @param address {@code snmp://community@host[:161]/port}; the community must be one that may write
     * @throws IllegalArgumentException when it has no host or no port
     */
    public static PoePort of(URI address) {
        RemoteAddress place = SnmpClient.port(address);
        return new PoePort(place.host(), place.part(), SnmpClient.opener(address));
    }

    /** The port and its switch, for people. */
    public String name() {
        return name;
    }

    /**
     * Switches the power of the port. A machine behind it has it some seconds later, when the switch has recognised it.
     *
     * @throws IOException when the switch does not confirm that it is so now
     */
    public synchronized void power(boolean on) throws IOException {
        try (SnmpTables tables = device.open()) {
            set(tables, PoeDirectory.find(tables, port), on);
        } catch (IOException e) {
            throw new IOException(name + ": " + e.getMessage(), e);
        }
    }

    /** Whether the switch says that the port may give power. */
    public synchronized boolean powered() throws IOException {
        try (SnmpTables tables = device.open()) {
            return on(tables, PoeDirectory.find(tables, port));
        } catch (IOException e) {
            throw new IOException(name + ": " + e.getMessage(), e);
        }
    }

    private static void set(SnmpTables tables, PoeRow row, boolean on) throws IOException {
        tables.set(row.control(), on ? row.table().on : row.table().off);
        if (on(tables, row) != on)
            throw new IOException("the switch took the command and the port is still " + (on ? "off" : "on")
                    + "; is it governed by a schedule or a profile there?");
    }

    private static boolean on(SnmpTables tables, PoeRow row) throws IOException {
        Map<OID, Variable> answer = tables.get(List.of(row.control()));
        Variable value = answer.get(row.control());
        OptionalLong state = value == null ? OptionalLong.empty() : SnmpTables.number(value);
        if (state.isPresent() && state.getAsLong() == row.table().on) return true;
        if (state.isPresent() && state.getAsLong() == row.table().off) return false;
        throw new IOException("the switch does not say whether it is on or off");
    }
}
