package dev.darm.fabric;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import dev.darm.energy.ClearSky;
import dev.darm.energy.Climate;
import dev.darm.fabric.sensor.Sensors;
import dev.darm.settings.Checked;
import dev.darm.world.EnergyUse;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * {@code darm.fabric}: how a node learns of its electricity.
 *
 * @param sensors their addresses, the most trusted first; {@link #AUTO} among them stands for whatever is found on the machine
 * @param every so often each is read
 * @param place the clear sky above the panels, where somebody says where they stand
 * @param sleeps whether the node sleeps when its battery is low
 * @param nap for how long
 * @param awakeLeast how long it stays awake at least
 * @param sleepCommand switches the machine off; empty leaves it on
 * @param sleepsIdle whether a node that is no head sleeps when it has nothing to do
 * @param idle for how long it must have had nothing to do
 * @param wakeAt when more pieces of work wait, heads wake a node for each so many
 * @param agents of teams in the whole fleet
 */
public record FabricSettings(
        List<String> sensors,
        Duration every,
        Optional<ClearSky> place,
        boolean sleeps,
        Duration nap,
        Duration awakeLeast,
        List<String> sleepCommand,
        boolean sleepsIdle,
        Duration idle,
        int wakeAt,
        AgentQuota agents) {

    public static final String AUTO = "auto";

    private static final String PLACE = "place";

    private static final Pattern ADDRESS = Pattern.compile(
            AUTO
                    + "|hwmon(:\\S+)?|rapl|battery|pi|thermal|voltage|vedirect:/\\S+|profile:[a-z0-9-]+|(nut|snmp|modbus)://[^\\s/?]\\S*|modbus:/[^\\s/]\\S*");

    /** Reads the keys below {@code darm}; a sensor that cannot be is refused with its own line. */
    public static FabricSettings of(Config darm) {
        Checked fabric = Checked.section(darm, "fabric");
        ConfigValue said = fabric.config().getValue("sensors");
        List<String> sensors = new ArrayList<>();
        for (ConfigValue one : said instanceof ConfigList several ? several : List.of(said)) {
            if (!(one.unwrapped() instanceof String address)
                    || !ADDRESS.matcher(address).matches()) throw refused(one, "");
            Optional<String> fault = fault(address);
            if (fault.isPresent()) throw refused(one, ": " + fault.get());
            sensors.add(address);
        }
        Checked shed = fabric.section("shed");
        requireOrder(shed);
        shed.number("higher", 0.01, 0.5);
        Checked sleep = fabric.section("sleep");
        List<String> command = List.copyOf(sleep.config().getStringList("command"));
        boolean sleepsIdle = sleep.flag("when-idle");
        if (sleepsIdle && command.isEmpty())
            throw sleep.bad(
                    "when-idle",
                    "a darm.fabric.sleep.command beside it that switches the machine off, for one that stays on hears no signal to wake");
        return new FabricSettings(
                List.copyOf(sensors),
                fabric.duration("every", Duration.ofSeconds(1), Duration.ofSeconds(30)),
                place(fabric),
                shed.fraction(EnergyUse.EDGE_NODES.word()) > 0 || shed.fraction(EnergyUse.HEADS.word()) > 0,
                sleep.duration("nap", Duration.ofMinutes(1), Duration.ofDays(7)),
                sleep.duration("awake-least", Duration.ofMinutes(1), Duration.ofDays(1)),
                command,
                sleepsIdle,
                fabric.duration("idle", Duration.ofMinutes(1), Duration.ofDays(1)),
                fabric.integer("wake-at", 1, 1_000_000),
                new AgentQuota(fabric.integer("most-agents", 1, 10_000_000)));
    }

    /** Of the steps that are on, none comes at a higher charge than one before it. */
    private static void requireOrder(Checked shed) {
        EnergyUse before = null;
        for (EnergyUse use : EnergyUse.values()) {
            double charge = shed.fraction(use.word());
            if (charge == 0) continue;
            if (before != null && charge > shed.fraction(before.word()))
                throw shed.bad(
                        use.word(),
                        "no more than the %s of %s, which are given up first"
                                .formatted(shed.fraction(before.word()), before.word()));
            before = use;
        }
    }

    /** Whether the machine is off while its node sleeps. */
    public boolean switchesOff() {
        return !sleepCommand.isEmpty();
    }

    /** An empty section is no place. */
    private static Optional<ClearSky> place(Checked fabric) {
        String expected =
                "the name of a place in hardware/places, such as berlin, or { latitude = 52.5, longitude = 13.4 }";
        if (!(fabric.config().getValue(PLACE) instanceof ConfigObject section)) {
            Optional<Climate> named = Climate.named(fabric.text(PLACE));
            if (named.isEmpty()) throw fabric.bad(PLACE, expected);
            return named.map(Climate::clear);
        }
        if (section.isEmpty()) return Optional.empty();
        if (!section.keySet().equals(Set.of("latitude", "longitude"))) throw fabric.bad(PLACE, expected);
        Checked place = fabric.section(PLACE);
        return Optional.of(ClearSky.over(place.number("latitude", -90, 90), place.number("longitude", -180, 180)));
    }

    /** Why there can be no such sensor. One that is opened in vain later would take all others with it. */
    private static Optional<String> fault(String address) {
        if (!address.matches("(profile|nut|snmp|modbus):.*")) return Optional.empty();
        try {
            Sensors.open(address, Path.of("/"), () -> Instant.EPOCH, () -> Double.NaN)
                    .close();
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            // the words of the first kind repeat the address, and a secret in it
            boolean repeats = e.getCause() instanceof URISyntaxException;
            return Optional.of(repeats ? "a character that no address may hold" : String.valueOf(e.getMessage()));
        }
    }

    /** Without what stands before an @, which may be a secret. */
    private static ConfigException refused(ConfigValue sensor, String why) {
        return new ConfigException.BadValue(
                sensor.origin(),
                "darm.fabric.sensors",
                "expected auto, or a list of hwmon, rapl, battery, pi, thermal, voltage, vedirect:/dev/ttyUSB0, profile:pi-4, nut://host/ups,"
                        + " snmp://community@host/port and modbus://host?unit=1, found "
                        + sensor.render(ConfigRenderOptions.concise()).replaceFirst(":.*@", ":…@")
                        + why);
    }
}
