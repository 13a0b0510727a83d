package dev.darm.fabric.sensor;

import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.TimeTicks;
import org.snmp4j.smi.Variable;

/**
 * A port of a switch with Power over Ethernet, and the watts that it gives: {@code snmp://community@host/gi1/0/12}. The sum of all ports,
 * which every such switch tells, is no help: on some it is what is reserved, twice what is drawn.
 */
public final class PoeSensor implements Sensor {

    private static final OID UP_TIME = new OID("1.3.6.1.2.1.1.3.0");

    /** More than any standard allows at one port. */
    private static final double MOST_WATTS = 120;

    /** Chosen: no computer runs on less, and whole watts or tenths of them, taken for milliwatts, lie below it up to 25 W. */
    private static final double LEAST_WATTS = 0.25;

    private final String name;
    private final String port;
    private final SnmpClient.Opener device;
    private final InstantSource clock;
    private @Nullable PoeRow row;
    private long upTime;

    /** The columns that tell watts of one port, each with the watts of its unit: there is no one unit. */
    private enum Column {
        CISCO("1.3.6.1.4.1.9.9.402.1.2.1.9", 0.001, true),
        CISCO_SMALL_BUSINESS("1.3.6.1.4.1.9.6.1.101.108.1.1.5", 0.001, true),
        HP("1.3.6.1.4.1.11.2.14.11.1.9.1.1.1.8", 0.001, true),
        CAMBIUM("1.3.6.1.4.1.2076.103.1.3.1.5", 0.001, true),
        FOUNDRY("1.3.6.1.4.1.1991.1.1.2.14.2.2.1.6", 0.001, false),
        TP_LINK("1.3.6.1.4.1.11863.6.56.1.1.2.1.1.7", 0.1, false),
        /** Newer copies of the standard table have it. Column 17 beside it is the energy since the start, no power. */
        STANDARD("1.3.6.1.2.1.105.1.1.1.15", 0.001, true);

        private final OID column;
        private final double watts;
        private final boolean grouped;

        Column(String column, double watts, boolean grouped) {
            this.column = new OID(column);
            this.watts = watts;
            this.grouped = grouped;
        }

        private OID of(PoeRow row) {
            return grouped ? row.in(column) : row.alone(column);
        }
    }

    PoeSensor(String host, String port, SnmpClient.Opener device, InstantSource clock) {
        this.name = "port " + port + " of " + host;
        this.port = port;
        this.device = device;
        this.clock = clock;
    }

    /**
     * @param address {@code snmp://community@host[:161]/port}; the port by its name or as {@code group.port}
     * @throws IllegalArgumentException when it has no host or no port
     */
    public static PoeSensor of(URI address, InstantSource clock) {
        RemoteAddress place = SnmpClient.port(address);
        return new PoeSensor(place.host(), place.part(), SnmpClient.opener(address), clock);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Power measure() throws IOException {
        try (SnmpTables tables = device.open()) {
            Map<OID, Variable> answer = read(tables);
            for (Column column : Column.values()) {
                if (row == null) break;
                Variable value = answer.get(column.of(row));
                OptionalLong units = value == null ? OptionalLong.empty() : SnmpTables.number(value);
                if (units.isPresent()) return power(units.getAsLong(), column, clock.instant());
            }
        } catch (IOException e) {
            throw new IOException(name + ": " + e.getMessage(), e);
        }
        throw new IOException(name + ": this switch does not tell the watts of one port; measure them elsewhere");
    }

    private Power power(long units, Column column, Instant now) throws IOException {
        double watts = units * column.watts;
        if (watts != 0 && !(watts >= LEAST_WATTS && watts <= MOST_WATTS))
            throw new IOException(String.format(
                    Locale.ROOT,
                    "it says %d, which would be %.3f W; expected 0, or %.2f to %.0f W. Does this switch count in another unit?",
                    units,
                    watts,
                    LEAST_WATTS,
                    MOST_WATTS));
        Optional<Gauge> drawn = Optional.of(new Gauge(watts, name, now));
        return new Power(
                Power.Supply.UNKNOWN, drawn, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Looks the port up the first time, and when the switch was started anew since: a stack may number its boxes otherwise then. */
    private Map<OID, Variable> read(SnmpTables tables) throws IOException {
        if (row != null) {
            Map<OID, Variable> answer = tables.get(objects(row));
            if (upTime(answer) >= upTime) {
                upTime = upTime(answer);
                return answer;
            }
        }
        row = null;
        PoeRow found = PoeDirectory.find(tables, port);
        Map<OID, Variable> answer = tables.get(objects(found));
        row = found;
        upTime = upTime(answer);
        return answer;
    }

    private static List<OID> objects(PoeRow row) {
        List<OID> objects = new ArrayList<>(List.of(UP_TIME));
        for (Column column : Column.values()) objects.add(column.of(row));
        return objects;
    }

    private static long upTime(Map<OID, Variable> answer) {
        Variable ticks = answer.get(UP_TIME);
        return ticks instanceof TimeTicks ? ticks.toLong() : 0;
    }
}
