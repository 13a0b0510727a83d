package dev.darm.scenario;

import dev.darm.energy.BatteryProfile;
import dev.darm.energy.Climate;
import dev.darm.energy.Light;
import dev.darm.energy.Panel;
import dev.darm.energy.Sky;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A place whose machines are fed together, and may share one way out.
 *
 * @param written its section, as the file has it
 * @param nodes that stand there
 * @param uplink name of the profile of the one uplink by which they reach everything elsewhere; without one each has its own
 * @param otherWatts that a dish, a switch and whatever else is there draw all the time
 * @param offGrid its battery and panels; the grid feeds a site without
 */
public record SitePlan(
        String name,
        String written,
        List<String> nodes,
        Optional<String> uplink,
        double otherWatts,
        Optional<OffGrid> offGrid) {

    /** The place of all machines that stand at no site of their own. */
    public static final String GRID = "grid";

    /**
     * A battery that panels fill.
     *
     * @param place whose usual weather it has
     * @param begins the date at which the weather begins
     * @param battery all of it, however many there are
     * @param charge of the battery at the beginning, 0 to 1
     * @param coldestRoom of the battery, in °C: it is as cold as the air, but never colder than this
     * @param panels all of them
     * @param noSunFrom from this moment of the run on no light reaches the panels
     * @param noSunFor for so long; zero where that never happens
     */
    public record OffGrid(
            Climate place,
            Instant begins,
            BatteryProfile battery,
            double charge,
            double coldestRoom,
            Panel panels,
            Duration noSunFrom,
            Duration noSunFor) {

        /** The light that reaches the panels, under the clouds that {@code seed} draws. */
        public Sky sky(long seed) {
            Sky drawn = place.sky(seed);
            Instant from = begins.plus(noSunFrom);
            Instant until = from.plus(noSunFor);
            return moment -> {
                Light light = drawn.at(moment);
                return moment.isBefore(from) || !moment.isBefore(until)
                        ? light
                        : new Light(0, 0, 0, light.celsius(), light.elevation(), light.azimuth());
            };
        }
    }
}
