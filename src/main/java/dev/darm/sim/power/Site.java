package dev.darm.sim.power;

import dev.darm.energy.Battery;
import dev.darm.energy.Light;
import dev.darm.energy.Sky;
import dev.darm.sim.engine.Engine;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;

/**
 * A place whose machines are fed together: by the grid, or by one battery that panels fill. Once a minute of virtual time it adds up what all
 * drew. What came in is always what was used, stored, lost in the battery, and left over.
 */
public final class Site {

    /** How often the energy is added up, in nanoseconds. */
    public static final long TICK = 60_000_000_000L;

    private static final double SECONDS = TICK / 1e9;

    /**
     * The supply of a site without the grid.
     *
     * @param panels the watts that all panels give in a light
     * @param begins the date that the sky has when the run begins
     * @param coldestRoom of the battery, in °C: it is as cold as the air, but never colder than this
     */
    public record OffGrid(
            Battery battery, ToDoubleFunction<Light> panels, Sky sky, Instant begins, double coldestRoom) {}

    /** Hears when a battery switches the machines of its site off, and on again. */
    public interface Listener {

        void dark(Site site);

        void light(Site site);
    }

    /**
     * The energy of a site since the run began, in joules: {@code sun + grid = used + stored + lost + spilled}.
     *
     * @param sun that the panels could give
     * @param grid that the grid gave, or a generator that somebody brought
     * @param stored in the battery more than at the beginning; less when negative
     * @param lost in the battery
     * @param spilled that the panels could have given and nobody took
     */
    public record Totals(double sun, double grid, double used, double stored, double lost, double spilled) {

        static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0);

        private Totals fed(double joules) {
            return new Totals(sun, grid + joules, used + joules, stored, lost, spilled);
        }

        private Totals with(Battery.Flow flow) {
            return new Totals(
                    sun + flow.sun(),
                    grid,
                    used + flow.used(),
                    stored + flow.stored(),
                    lost + flow.lost(),
                    spilled + flow.spilled());
        }

        /** The energy that came in and is accounted for nowhere, in joules: zero, but for the rounding of sums. */
        public double unaccounted() {
            return sun + grid - used - stored - lost - spilled;
        }
    }

    private final Engine engine;
    private final String name;
    private final List<MachineDraw> machines;
    private final double otherWatts;
    private final Optional<OffGrid> offGrid;
    private final Listener listener;
    private Totals totals = Totals.NONE;
    private Rise uplink = new Rise(() -> 0);
    private boolean plugged;
    private double sunWatts;
    private double loadWatts;
    private double celsius = 20;

    /** @param otherWatts that a dish, a switch and whatever else is there draw all the time */
    public Site(
            Engine engine,
            String name,
            List<MachineDraw> machines,
            double otherWatts,
            Optional<OffGrid> offGrid,
            Listener listener) {
        this.engine = engine;
        this.name = name;
        this.machines = List.copyOf(machines);
        this.otherWatts = otherWatts;
        this.offGrid = offGrid;
        this.listener = listener;
        this.plugged = offGrid.isEmpty();
    }

    /** Adds the {@code joules} that the radio of its uplink has taken for bytes since the run began. */
    public void sendsFor(DoubleSupplier joules) {
        uplink = new Rise(joules);
    }

    public String name() {
        return name;
    }

    public List<MachineDraw> machines() {
        return machines;
    }

    public Optional<OffGrid> offGrid() {
        return offGrid;
    }

    /** Begins to add up. */
    public void start() {
        look();
        if (isDark()) listener.dark(this);
        engine.at(engine.now() + TICK, this::tick);
    }

    /** Feeds the machines from now on, as a generator that somebody brings; the sun still fills the battery. */
    public void plugIn() {
        boolean dark = isDark();
        plugged = true;
        if (dark) listener.light(this);
    }

    /** Whether the grid or a generator feeds it now. */
    public boolean plugged() {
        return plugged;
    }

    /** Whether its battery has switched the machines off. */
    public boolean isDark() {
        return !plugged && offGrid.map(supply -> supply.battery().off()).orElse(false);
    }

    public Totals totals() {
        return totals;
    }

    /** The watts that the panels could give now. */
    public double sunWatts() {
        return sunWatts;
    }

    /** Drawn by everything here in the last minute, on average. */
    public double loadWatts() {
        return loadWatts;
    }

    /** How long the battery lasts at what was drawn in the last minute, in seconds; absent where the grid feeds the site. */
    public Optional<Double> secondsLeft() {
        if (plugged || loadWatts <= 0) return Optional.empty();
        return offGrid.map(supply -> supply.battery().available(celsius) / loadWatts);
    }

    private void look() {
        offGrid.ifPresent(supply -> {
            Light light = supply.sky().at(supply.begins().plusNanos(engine.now()));
            sunWatts = supply.panels().applyAsDouble(light);
            celsius = Math.max(supply.coldestRoom(), light.celsius());
        });
    }

    private void tick() {
        boolean dark = isDark();
        double drawn = otherWatts + uplink.watts(TICK);
        for (MachineDraw machine : machines) drawn += machine.over(TICK);
        loadWatts = dark ? 0 : drawn;
        if (plugged) totals = totals.fed(loadWatts * SECONDS);
        offGrid.ifPresent(supply ->
                totals = totals.with(supply.battery().step(sunWatts, plugged ? 0 : loadWatts, SECONDS, celsius)));
        look();
        if (isDark() != dark) {
            if (dark) listener.light(this);
            else listener.dark(this);
        }
        engine.at(engine.now() + TICK, this::tick);
    }
}
