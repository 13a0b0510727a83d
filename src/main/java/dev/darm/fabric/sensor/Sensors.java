package dev.darm.fabric.sensor;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/** The sensors of this machine: those that it finds by itself, and those that somebody names by their address. */
public final class Sensors {

    private static final String KNOWN = """
            hwmon (a chip on the board; hwmon:ina3221/2 for one channel of several), \
            pi (the power chip of a Raspberry Pi 5), battery, thermal, voltage (the alarm of a Raspberry Pi), rapl (the processor alone), \
            vedirect:/dev/ttyUSB0 (a charger or monitor of Victron's), \
            nut://host/ups (Network UPS Tools), snmp://community@switch/port (Power over Ethernet), \
            modbus://host?unit=1 (SunSpec), profile:pi-4 (an estimate by load)""";

    /** Others may not look into the folder of Network UPS Tools, but systemd says to all which services it has started. */
    private static final String UPS_SERVER_RUNS = "/run/systemd/units/invocation:nut-server.service";

    private Sensors() {}

    /**
     * All that is found on this machine, the most trusted first: a device that measures all of it, then a counter of
     * the processor alone, then an estimate. Where a server of Network UPS Tools runs here, its UPS comes before the estimate. Other devices on a cable or a network are not looked for: those are named.
     *
     * @param root of the file system, {@code /} on a real machine
     * @param load of all cores since it was last asked, 0 to 1; negative or {@code NaN} when unknown
     */
    public static List<Sensor> find(Path root, InstantSource clock, DoubleSupplier load) {
        KernelFiles files = new KernelFiles(root);
        List<Sensor> found = new ArrayList<>(Stream.of(
                        new HwmonSensor("", files, clock),
                        new PmicSensor(files, clock),
                        new BatterySensor(files, clock),
                        new ThermalSensor(files, clock),
                        new VoltageSensor(files, clock),
                        new RaplSensor(files, clock))
                .filter(LocalSensor::there)
                .toList());
        if (Files.isSymbolicLink(files.at(UPS_SERVER_RUNS)))
            found.add(NutSensor.of(URI.create("nut://localhost"), clock));
        WattProfile.here(files).ifPresent(profile -> found.add(new ProfileSensor(profile, load, clock)));
        return found;
    }

    /**
     * The kind of this machine as {@code hardware/devices} names it, such as {@code pi-4}; empty where that is not certain.
     *
     * @param root as for {@link #find}
     */
    public static Optional<String> board(Path root) {
        return WattProfile.here(new KernelFiles(root)).map(WattProfile::name);
    }

    /**
     * The sensor at {@code address}, as the configuration names it. Its device need not be there yet.
     *
     * @param root as for {@link #find}
     * @param load as for {@link #find}
     * @throws IllegalArgumentException when there is no such kind of sensor, with those that there are
     */
    public static Sensor open(String address, Path root, InstantSource clock, DoubleSupplier load) {
        KernelFiles files = new KernelFiles(root);
        int colon = address.indexOf(':');
        String kind = colon < 0 ? address : address.substring(0, colon);
        String rest = colon < 0 ? "" : address.substring(colon + 1);
        return switch (kind) {
            case "hwmon" -> new HwmonSensor(rest, files, clock);
            case "vedirect" -> {
                if (!rest.startsWith("/")) throw unknown(address, "a full path must follow 'vedirect:'");
                yield new VeDirectSensor(files.at(rest), clock);
            }
            case "profile" ->
                new ProfileSensor(
                        WattProfile.named(rest)
                                .orElseThrow(() -> unknown(address, "hardware/devices has no such profile")),
                        load,
                        clock);
            case "nut" -> NutSensor.of(URI.create(address), clock);
            case "snmp" -> PoeSensor.of(URI.create(address), clock);
            case "modbus" -> SunSpecSensor.of(URI.create(address), clock);
            default -> {
                if (colon >= 0) throw unknown(address, "there is no such kind");
                yield plain(address, files, clock);
            }
        };
    }

    /** The sensor whose address is one word. */
    private static Sensor plain(String address, KernelFiles files, InstantSource clock) {
        return switch (address) {
            case "pi" -> new PmicSensor(files, clock);
            case "battery" -> new BatterySensor(files, clock);
            case "thermal" -> new ThermalSensor(files, clock);
            case "voltage" -> new VoltageSensor(files, clock);
            case "rapl" -> new RaplSensor(files, clock);
            default -> throw unknown(address, "there is no such kind");
        };
    }

    private static IllegalArgumentException unknown(String address, String why) {
        return new IllegalArgumentException("no sensor '" + address + "': " + why + ". Known are " + KNOWN);
    }
}
