package dev.darm.fabric.sensor;

import dev.darm.world.Power;
import dev.darm.world.Power.Supply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The batteries of a laptop or of a UPS on the board, and the adapter beside them, in {@code /sys/class/power_supply}.
 *
 * <p>The watts of a battery are those of the machine only while nothing else feeds it.
 */
final class BatterySensor implements LocalSensor {

    private static final String SUPPLIES = "/sys/class/power_supply";

    private final KernelFiles files;
    private final InstantSource clock;

    BatterySensor(KernelFiles files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
    }

    /** All that feeds the machine, listed each time: a battery that is taken out takes its folder with it. */
    private List<Path> supplies() {
        return files.in(files.at(SUPPLIES)).stream()
                // the battery of a mouse or a headset
                .filter(supply ->
                        !files.text(supply.resolve("scope")).orElse("").equals("Device"))
                .toList();
    }

    @Override
    public boolean there() {
        return !supplies().isEmpty();
    }

    @Override
    public String name() {
        return "batteries in " + SUPPLIES;
    }

    @Override
    public Power measure() throws IOException {
        List<BatteryPack> packs = new ArrayList<>();
        boolean plugged = false;
        boolean unplugged = false;
        for (Path supply : supplies()) {
            // chargers are also USB_PD, USB_C, USB_DCP and more
            switch (files.text(supply.resolve("type")).orElse("").replaceFirst("^USB_.*", "USB")) {
                case "Battery", "UPS" -> {
                    if (files.number(supply.resolve("present")) != 0) packs.add(BatteryPack.read(files, supply));
                }
                case "Mains", "USB", "Wireless" -> {
                    double online = files.number(supply.resolve("online")); // 2 for a charger that sets its voltage
                    plugged |= online > 0;
                    unplugged |= online == 0;
                }
                default -> {} // nothing that feeds a machine
            }
        }
        if (packs.isEmpty() && !plugged && !unplugged)
            throw new IOException("neither a battery nor a power adapter is in " + SUPPLIES);
        return power(packs, plugged, unplugged);
    }

    private Power power(List<BatteryPack> packs, boolean plugged, boolean unplugged) {
        // an adapter alone does not know what feeds it, and must not speak before a UPS that does
        if (packs.isEmpty()) return Power.UNKNOWN;
        List<BatteryPack> giving =
                packs.stream().filter(BatteryPack::discharging).toList();
        boolean fed = !plugged && (!giving.isEmpty() || unplugged);
        LocalReading reading =
                new LocalReading(clock.instant()).supply(plugged ? Supply.GRID : fed ? Supply.BATTERY : Supply.UNKNOWN);

        String origin = packs.stream().map(BatteryPack::name).collect(Collectors.joining(" and ", "battery ", ""));
        double hours = sum(packs, BatteryPack::wattHours);
        double charge = hours / sum(packs, BatteryPack::full);
        reading.charge(Double.isNaN(charge) ? sum(packs, BatteryPack::charge) / packs.size() : charge, origin);
        if (!plugged && !giving.isEmpty()) {
            double watts = sum(giving, BatteryPack::watts);
            reading.watts(watts, origin).secondsLeft(watts > 0 ? hours / watts * 3_600 : Double.NaN, origin);
        }
        return reading.power();
    }

    /** The sum, or {@code NaN} when one of them does not know. */
    private static double sum(List<BatteryPack> packs, ToDoubleFunction<BatteryPack> figure) {
        double sum = 0;
        for (BatteryPack pack : packs) sum += figure.applyAsDouble(pack);
        return sum;
    }
}
