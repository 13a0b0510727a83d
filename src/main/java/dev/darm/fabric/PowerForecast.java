package dev.darm.fabric;

import dev.darm.energy.ClearSky;
import dev.darm.energy.EnergyForecast;
import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.Power.Supply;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;

/** The forecast of a node's own battery, added to what its sensors measure: does it last until the sun feeds the load again, and the next day? */
public final class PowerForecast {

    /** The sun does not hurry, and a small machine takes a millisecond for a day of it. */
    private static final Duration EVERY = Duration.ofMinutes(1);

    private static final String ORIGIN = "forecast by the sun of the last days";

    /** Chosen. A monitor may count its time down to a floor above nothing, so that a battery seems the smaller the emptier it is. */
    private static final double TELLS_ITS_SIZE = 0.9;

    private static final String TOO_SMALL = "the battery does not last a night at this load, even when it is full";
    private static final String NO_SUN =
            "there is no forecast: darm.fabric.place is set, but no sensor tells what the panels give";

    private final EnergyForecast forecast;
    private boolean tooSmall;
    private Optional<EnergyForecast.Outlook> outlook = Optional.empty();
    private Instant looked = Instant.MIN;

    /** @param clear above the panels */
    public PowerForecast(ClearSky clear) {
        forecast = new EnergyForecast(clear);
    }

    /** See {@link EnergyForecast#learned}. */
    Optional<EnergyForecast.Learned> learned() {
        return forecast.learned();
    }

    /** See {@link EnergyForecast#resume}. */
    void resume(EnergyForecast.Learned before, Instant now) {
        forecast.resume(before, now);
    }

    /** The same as below where the watts that were measured are those of all that hangs on the battery. */
    public Power with(Power measured, Instant now) {
        return with(measured, measured.watts(), now);
    }

    /**
     * {@code measured}, which is also learned from, with the forecast where there is one; the same while the grid feeds the machine.
     *
     * @param load the watts of all that hangs on the battery
     */
    Power with(Power measured, Optional<Gauge> load, Instant now) {
        double charge = value(measured.charge());
        forecast.learn(
                now,
                new EnergyForecast.Reading(
                        charge, value(load), value(measured.secondsLeft()), value(measured.sunWatts())));
        if (measured.supply() != Supply.BATTERY || Double.isNaN(charge)) {
            looked = Instant.MIN;
            return measured;
        }
        if (now.isBefore(looked) || !now.isBefore(looked.plus(EVERY))) {
            outlook = forecast.ahead(now, charge);
            if (charge >= TELLS_ITS_SIZE
                    && load.isPresent()
                    && measured.secondsLeft().isPresent()) tooSmall = !forecast.lastsANight(now);
            looked = now;
        }
        Power power = outlook.map(ahead -> with(measured, ahead)).orElse(measured);
        if (tooSmall) power = power.warning(TOO_SMALL);
        return outlook.isEmpty() && measured.sunWatts().isEmpty() ? power.warning(NO_SUN) : power;
    }

    private Power with(Power measured, EnergyForecast.Outlook ahead) {
        return new Power(
                measured.supply(),
                measured.watts(),
                measured.charge(),
                measured.sunWatts(),
                gauge(ahead.secondsLeft()),
                measured.celsius(),
                gauge(OptionalDouble.of(ahead.leastCharge())),
                gauge(ahead.secondsToSun()),
                measured.warnings());
    }

    private Optional<Gauge> gauge(OptionalDouble value) {
        return value.isPresent() ? Optional.of(new Gauge(value.getAsDouble(), ORIGIN, looked)) : Optional.empty();
    }

    private static double value(Optional<Gauge> gauge) {
        return gauge.map(Gauge::value).orElse(Double.NaN);
    }
}
