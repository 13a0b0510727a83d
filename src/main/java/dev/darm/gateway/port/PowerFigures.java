package dev.darm.gateway.port;

import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.Power.Supply;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The electricity of a node on its way to the others. Each figure stands under its name, so that a build reads those that it knows,
 * whether the teller knows more of them or fewer.
 *
 * @param supply the name of a {@link Supply}
 * @param gauges by the names of the components of {@link Power}, {@link #SPARING}, {@link #NO_MODELS} and {@link #WARNING}
 */
public record PowerFigures(String supply, SortedMap<String, Gauge> gauges) {

    /** Stands there, whatever its value, while the node leaves to others what they could do as well. */
    private static final String SPARING = "sparing";

    /** The same while its battery allows for no language model. */
    private static final String NO_MODELS = "no models";

    /** With a number behind it, names a gauge whose origin is the words of a warning. */
    private static final String WARNING = "warning ";

    PowerFigures sparingSince(Instant time) {
        return marked(SPARING, time);
    }

    PowerFigures withoutModelsSince(Instant time) {
        return marked(NO_MODELS, time);
    }

    boolean withoutModels() {
        return gauges.containsKey(NO_MODELS);
    }

    private PowerFigures marked(String name, Instant time) {
        TreeMap<String, Gauge> more = new TreeMap<>(gauges);
        more.put(name, new Gauge(1, "", time));
        return new PowerFigures(supply, more);
    }

    boolean sparing() {
        return gauges.containsKey(SPARING);
    }

    static PowerFigures of(Power power) {
        TreeMap<String, Gauge> gauges = new TreeMap<>();
        power.watts().ifPresent(gauge -> gauges.put("watts", gauge));
        power.charge().ifPresent(gauge -> gauges.put("charge", gauge));
        power.sunWatts().ifPresent(gauge -> gauges.put("sunWatts", gauge));
        power.secondsLeft().ifPresent(gauge -> gauges.put("secondsLeft", gauge));
        power.celsius().ifPresent(gauge -> gauges.put("celsius", gauge));
        power.leastCharge().ifPresent(gauge -> gauges.put("leastCharge", gauge));
        power.secondsToSun().ifPresent(gauge -> gauges.put("secondsToSun", gauge));
        for (int i = 0; i < power.warnings().size(); i++)
            gauges.put(WARNING + i, new Gauge(0, power.warnings().get(i), Instant.EPOCH));
        return new PowerFigures(power.supply().name(), gauges);
    }

    Power power() {
        Supply known = Supply.UNKNOWN;
        for (Supply each : Supply.values()) if (each.name().equals(supply)) known = each;
        return new Power(
                known,
                gauge("watts"),
                gauge("charge"),
                gauge("sunWatts"),
                gauge("secondsLeft"),
                gauge("celsius"),
                gauge("leastCharge"),
                gauge("secondsToSun"),
                gauges.entrySet().stream()
                        .filter(named -> named.getKey().startsWith(WARNING))
                        .map(named -> named.getValue().origin())
                        .toList());
    }

    private Optional<Gauge> gauge(String name) {
        return Optional.ofNullable(gauges.get(name));
    }
}
