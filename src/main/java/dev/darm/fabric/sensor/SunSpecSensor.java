package dev.darm.fabric.sensor;

import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An inverter, a battery or a meter that speaks SunSpec over Modbus: {@code modbus://host?unit=1}, or {@code modbus:/dev/ttyUSB0?unit=1}.
 * Each measurement has a connection of its own, for many such devices serve one client at a time.
 *
 * <p>The watts that are drawn come from a meter alone. Beside an inverter a meter stands where the house meets the grid, and tells the
 * difference between what is drawn and what the sun gives; so it is not asked then.
 */
public final class SunSpecSensor implements Sensor {

    private static final Duration LIMIT = Duration.ofSeconds(3);
    private static final double MOST_WATTS = 1e7;

    private static final Set<Integer> INVERTERS = Set.of(101, 102, 103);
    private static final Set<Integer> INVERTERS_IN_REAL_NUMBERS = Set.of(111, 112, 113);
    private static final Set<Integer> METERS = Set.of(201, 202, 203, 204);
    private static final Set<Integer> METERS_IN_REAL_NUMBERS = Set.of(211, 212, 213, 214);
    private static final int CAPACITY = 713;
    private static final int INPUTS = 160;
    private static final int STORAGE = 124;
    private static final int BATTERY = 802;
    private static final Set<Integer> ALL = Stream.of(
                    INVERTERS,
                    INVERTERS_IN_REAL_NUMBERS,
                    METERS,
                    METERS_IN_REAL_NUMBERS,
                    Set.of(INPUTS, STORAGE, CAPACITY, BATTERY))
            .flatMap(Set::stream)
            .collect(Collectors.toUnmodifiableSet());

    /** Where the inputs begin in their model, and the registers of each. */
    private static final int FIRST_INPUT = 10;

    private static final int INPUT = 20;

    /** More are never read. */
    private static final int MOST_INPUTS = 20;

    private final ModbusAddress address;
    private final InstantSource clock;
    private final Duration limit;

    SunSpecSensor(ModbusAddress address, InstantSource clock, Duration limit) {
        this.address = address;
        this.clock = clock;
        this.limit = limit;
    }

    /**
     * @param address {@code modbus://host[:502]?unit=1} or {@code modbus:/dev/ttyUSB0?unit=1&baud=9600&parity=none}
     * @throws IllegalArgumentException when it is neither
     */
    public static SunSpecSensor of(URI address, InstantSource clock) {
        return new SunSpecSensor(ModbusAddress.of(address), clock, LIMIT);
    }

    @Override
    public String name() {
        return "SunSpec device at " + address;
    }

    @Override
    public Power measure() throws IOException {
        try (ModbusReader device = ModbusReader.open(address, limit)) {
            return measure(device);
        } catch (IOException e) {
            throw new IOException(name() + ": " + e.getMessage(), e);
        }
    }

    Power measure(Registers device) throws IOException {
        List<SunSpecModel> models = SunSpecChain.read(device, ALL);
        if (models.isEmpty()) throw new IOException("it has none of the models that are read: " + new TreeSet<>(ALL));
        return power(models, clock.instant());
    }

    Power power(List<SunSpecModel> models, Instant now) {
        Optional<Double> charge = first(models, Set.of(BATTERY), model -> model.unsigned(11, 56))
                .or(() -> first(models, Set.of(STORAGE), model -> model.unsigned(8, 22)))
                .or(() -> first(models, Set.of(CAPACITY), model -> model.unsigned(4, 8)))
                .filter(percent -> percent <= 100);
        boolean inverter = models.stream().anyMatch(model -> inverter(model.number()));
        Power power = new Power(
                address.supply(),
                inverter
                        ? Optional.empty()
                        : first(models, METERS, model -> model.signed(18, 22))
                                .or(() -> first(models, METERS_IN_REAL_NUMBERS, model -> model.real(28)))
                                .filter(watts -> watts >= 0 && watts <= MOST_WATTS)
                                .map(watts -> new Gauge(watts, "meter at " + address, now))
                                .map(watts -> address.network()
                                                .filter(RemoteAddress::isElsewhere)
                                                .isPresent()
                                        ? watts.shared()
                                        : watts),
                charge.map(percent -> new Gauge(percent / 100, "battery at " + address, now)),
                sun(models, charge.isPresent())
                        .filter(watts -> watts <= MOST_WATTS)
                        .map(watts -> new Gauge(Math.max(0, watts), "inverter at " + address, now)),
                Optional.empty(),
                Optional.empty());
        return charge.isPresent() && address.supply() == Power.Supply.UNKNOWN
                ? power.warning(
                        name()
                                + " does not say whether its battery is all that feeds this machine, so nothing is saved: add supply=battery or supply=grid to its address")
                : power;
    }

    private static boolean inverter(int model) {
        return INVERTERS.contains(model) || INVERTERS_IN_REAL_NUMBERS.contains(model);
    }

    /** Of an inverter with a battery only the inputs tell: its own figure holds what the battery gives, also at night. */
    private static Optional<Double> sun(List<SunSpecModel> models, boolean battery) {
        Optional<Double> inputs = first(models, Set.of(INPUTS), SunSpecSensor::inputs);
        if (inputs.isPresent() || battery) return inputs;
        return first(models, INVERTERS, model -> model.signed(31, 32))
                .or(() -> first(models, INVERTERS_IN_REAL_NUMBERS, model -> model.real(38)))
                .or(() -> first(models, INVERTERS, model -> model.signed(14, 15)))
                .or(() -> first(models, INVERTERS_IN_REAL_NUMBERS, model -> model.real(22)));
    }

    /** The sum over the inputs with panels. Some inverters list their battery among them, by names such as "StCha 3". */
    private static OptionalDouble inputs(SunSpecModel model) {
        List<Double> watts = new ArrayList<>();
        int count = Math.min(model.plain(8), MOST_INPUTS);
        for (int input = FIRST_INPUT; input < FIRST_INPUT + count * INPUT; input += INPUT) {
            String name = model.text(input + 1, 8).toLowerCase(Locale.ROOT);
            if (!name.contains("cha") && !name.contains("bat"))
                model.unsigned(input + 11, 4).ifPresent(watts::add);
        }
        return watts.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(
                        watts.stream().mapToDouble(Double::doubleValue).sum());
    }

    private static Optional<Double> first(
            List<SunSpecModel> models, Set<Integer> numbers, Function<SunSpecModel, OptionalDouble> value) {
        return models.stream()
                .filter(model -> numbers.contains(model.number()))
                .map(value)
                .filter(OptionalDouble::isPresent)
                .map(OptionalDouble::getAsDouble)
                .findFirst();
    }
}
