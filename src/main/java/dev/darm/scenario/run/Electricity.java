package dev.darm.scenario.run;

import dev.darm.energy.Battery;
import dev.darm.fabric.PowerForecast;
import dev.darm.scenario.DeviceProfile;
import dev.darm.scenario.Fault;
import dev.darm.scenario.SitePlan;
import dev.darm.scenario.TimedFault;
import dev.darm.scenario.report.RunSummary;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.link.Network;
import dev.darm.sim.power.MachineDraw;
import dev.darm.sim.power.Site;
import dev.darm.sim.trace.EventKind;
import dev.darm.world.Power;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The electricity of a run: what each machine draws, and the sites whose batteries switch machines off and on. */
final class Electricity implements Site.Listener {

    static final String ADDS_UP = "energy-adds-up";

    /** The sums of a run are of some hundred million joules, and a double has sixteen digits. */
    private static final double JOULE = 1;

    private static final double JOULES_OF_WH = 3_600;
    private static final long MOST_UNFORESEEN = 5 * Site.TICK;
    private static final Duration DAYS_BEFORE = Duration.ofDays(3);
    private static final Power ON_GRID = new Power(
            Power.Supply.GRID,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    /** So many points a curve has at most. */
    private static final long POINTS = 500;

    private final RunningFleet fleet;
    private final Engine engine;
    private final Observations seen;
    private final Faulty faulty;
    private final Network network;
    private final ModelledServers servers;
    private final long every;
    private final TreeMap<String, Site> sites = new TreeMap<>();
    private final TreeMap<String, Blackout> dark = new TreeMap<>();
    private final TreeMap<String, Long> darkNanos = new TreeMap<>();
    private final TreeMap<String, List<RunSummary.Point>> charge = new TreeMap<>();
    private final TreeMap<String, List<RunSummary.Point>> sun = new TreeMap<>();
    private final TreeMap<String, List<RunSummary.Point>> drawn = new TreeMap<>();

    /** Of each site off the grid, learned from its battery as a whole. */
    private final TreeMap<String, PowerForecast> forecasts = new TreeMap<>();

    private final TreeMap<String, Power> foreseen = new TreeMap<>();

    /** A battery that is empty now; its place among the blackouts and faults that were seen, and how to end it. */
    private record Blackout(long since, int blackout, int fault, Runnable over) {}

    Electricity(RunningFleet fleet, Observations seen, Faulty faulty, Network network, ModelledServers servers) {
        this.network = network;
        this.servers = servers;
        this.fleet = fleet;
        this.engine = fleet.engine();
        this.seen = seen;
        this.faulty = faulty;
        this.every = Math.max(Site.TICK, fleet.plan().duration().toNanos() / POINTS);
        List<String> onGrid = new ArrayList<>(fleet.names());
        for (SitePlan plan : fleet.scenario().sites()) {
            onGrid.removeAll(plan.nodes());
            add(plan);
        }
        if (!onGrid.isEmpty()) add(new SitePlan(SitePlan.GRID, "", onGrid, Optional.empty(), 0, Optional.empty()));
    }

    private void add(SitePlan plan) {
        List<MachineDraw> machines = new ArrayList<>();
        for (String name : plan.nodes()) {
            DeviceProfile device = fleet.scenario().device(name);
            machines.add(new MachineDraw(
                            fleet.node(name).machine(),
                            fleet.node(name)::onNanos,
                            device.cores(),
                            device.offWatts().orElse(0),
                            device.idleWatts(),
                            device.peakWatts())
                    .unpluggedFor(fleet.node(name)::unpluggedNanos)
                    .beside(
                            fleet.uplinkOf(name).watts().orElse(0),
                            () -> network.joulesOfMachine(name) + servers.joules(name)));
        }
        Optional<Site.OffGrid> supply = plan.offGrid().map(this::supply);
        supply.ifPresent(
                fed -> forecasts.put(plan.name(), settled(plan.offGrid().orElseThrow(), fed)));
        Site site = new Site(engine, plan.name(), machines, plan.otherWatts(), supply, this);
        if (plan.uplink().isPresent()) site.sendsFor(() -> network.joulesOfSite(RunningFleet.AT + plan.name()));
        sites.put(plan.name(), site);
        for (MachineDraw machine : machines) {
            String name = machine.machine().name();
            String origin = "modelled: " + fleet.scenario().node(name).device();
            fleet.node(name).measures(now -> read(site, machine, origin, now));
        }
    }

    private Site.OffGrid supply(SitePlan.OffGrid plan) {
        long seed = engine.options().seed().of("sky").of(plan.place().name()).seed();
        return new Site.OffGrid(
                new Battery(plan.battery(), plan.charge()),
                plan.panels()::watts,
                plan.sky(seed),
                plan.begins(),
                plan.coldestRoom());
    }

    void begin() {
        faulty.whenHealed(this::plugIn);
        sites.values().forEach(Site::start);
        foresee();
        sample();
    }

    /** Somebody brings a generator to where machines must run. */
    private void plugIn(Set<String> core) {
        for (Site site : sites.values())
            if (site.machines().stream()
                    .anyMatch(one -> core.contains(one.machine().name()))) site.plugIn();
    }

    @Override
    public void dark(Site site) {
        List<String> names =
                site.machines().stream().map(one -> one.machine().name()).toList();
        engine.happened(null, EventKind.FAULT, site.name(), "blackout", 0);
        Fault fault = new Fault.PowerLoss(names, Fault.ALWAYS);
        seen.blackouts.add(new TimedFault(Duration.ofNanos(engine.now()), fault));
        seen.faults.add(new RunSummary.Fault(engine.now(), null, "blackout", site.name()));
        dark.put(
                site.name(),
                new Blackout(engine.now(), seen.blackouts.size() - 1, seen.faults.size() - 1, faulty.cutPower(names)));
    }

    @Override
    public void light(Site site) {
        Blackout over = dark.remove(site.name());
        if (over == null) return;
        engine.happened(null, EventKind.FAULT, site.name(), "light", 0);
        long lasted = engine.now() - over.since();
        TimedFault begun = seen.blackouts.get(over.blackout());
        seen.blackouts.set(
                over.blackout(), new TimedFault(begun.at(), begun.fault().lasting(Duration.ofNanos(lasted))));
        seen.faults.set(over.fault(), new RunSummary.Fault(over.since(), engine.now(), "blackout", site.name()));
        darkNanos.merge(site.name(), lasted, Long::sum);
        over.over().run();
    }

    private void sample() {
        for (Site site : sites.values()) {
            site.offGrid().ifPresent(supply -> {
                point(charge, site, 100 * supply.battery().charge());
                point(sun, site, site.sunWatts());
            });
            point(drawn, site, site.loadWatts());
            seen.told.merge(ADDS_UP, 1L, Long::sum);
            double missing = site.totals().unaccounted();
            if (Math.abs(missing) > JOULE)
                seen.broken.putIfAbsent(
                        ADDS_UP,
                        "at %s %.1f J are accounted for nowhere: %s".formatted(site.name(), missing, site.totals()));
        }
        engine.at(engine.now() + every, this::sample);
    }

    /** More often than a curve of a long run has points: a forecast learns from the sun as it comes. */
    private void foresee() {
        for (Site site : sites.values()) site.offGrid().ifPresent(supply -> foresee(site, supply));
        engine.at(engine.now() + Math.min(every, MOST_UNFORESEEN), this::foresee);
    }

    private void point(TreeMap<String, List<RunSummary.Point>> series, Site site, double value) {
        seen.point(series, site.name(), engine.now(), Math.round(value * 10) / 10.0);
    }

    private Power read(Site site, MachineDraw machine, String origin, Instant now) {
        Optional<Power.Gauge> watts = Optional.of(new Power.Gauge(machine.watts(), origin, now));
        Power here = site.offGrid().map(supply -> battery(site, supply, now)).orElse(ON_GRID);
        Power ahead = site.plugged() ? Power.UNKNOWN : foreseen.getOrDefault(site.name(), Power.UNKNOWN);
        return new Power(
                here.supply(),
                watts,
                here.charge(),
                here.sunWatts(),
                ahead.leastCharge().isPresent() ? at(now, ahead.secondsLeft()) : here.secondsLeft(),
                Optional.empty(),
                at(now, ahead.leastCharge()),
                at(now, ahead.secondsToSun()),
                List.of());
    }

    /** By the clock of the node that asks, which knows nothing of the date that the site's sky has. */
    private static Optional<Power.Gauge> at(Instant now, Optional<Power.Gauge> gauge) {
        return gauge.map(figure -> new Power.Gauge(figure.value(), figure.origin(), now));
    }

    /** As a meter at the battery of the whole site tells it. */
    private static Power battery(Site site, Site.OffGrid supply, Instant now) {
        String from = "modelled: " + site.name();
        return new Power(
                site.plugged() ? Power.Supply.GRID : Power.Supply.BATTERY,
                Optional.of(new Power.Gauge(site.loadWatts(), from, now)),
                Optional.of(new Power.Gauge(supply.battery().charge(), from, now)),
                Optional.of(new Power.Gauge(site.sunWatts(), from, now)),
                site.secondsLeft().map(seconds -> new Power.Gauge(seconds, from, now)),
                Optional.empty());
    }

    /** The forecast of nodes that have stood at this place for some days. */
    private static PowerForecast settled(SitePlan.OffGrid plan, Site.OffGrid supply) {
        PowerForecast forecast = new PowerForecast(plan.place().clear());
        for (Duration before = DAYS_BEFORE; !before.isNegative(); before = before.minusHours(1)) {
            Instant then = plan.begins().minus(before);
            double watts = supply.panels().applyAsDouble(supply.sky().at(then));
            Power sun = new Power(
                    Power.Supply.BATTERY,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(new Power.Gauge(watts, "modelled", then)),
                    Optional.empty(),
                    Optional.empty());
            forecast.with(sun, then);
        }
        return forecast;
    }

    private void foresee(Site site, Site.OffGrid supply) {
        Instant there = supply.begins().plusNanos(engine.now());
        PowerForecast forecast = Objects.requireNonNull(forecasts.get(site.name()));
        foreseen.put(site.name(), forecast.with(battery(site, supply, there), there));
    }

    /** Each site as the report shows it. */
    List<RunSummary.SiteEnergy> sites() {
        List<RunSummary.SiteEnergy> all = new ArrayList<>();
        for (Site site : sites.values()) {
            Site.Totals totals = site.totals();
            Blackout still = dark.get(site.name());
            long without = darkNanos.getOrDefault(site.name(), 0L) + (still == null ? 0 : engine.now() - still.since());
            List<RunSummary.Series> power = new ArrayList<>();
            if (sun.containsKey(site.name())) power.add(series("sun", sun, site));
            power.add(series("drawn", drawn, site));
            all.add(new RunSummary.SiteEnergy(
                    site.name(),
                    totals.sun() / JOULES_OF_WH,
                    totals.grid() / JOULES_OF_WH,
                    totals.used() / JOULES_OF_WH,
                    site.machines().stream()
                                    .mapToDouble(MachineDraw::computingJoules)
                                    .sum()
                            / JOULES_OF_WH,
                    totals.stored() / JOULES_OF_WH,
                    totals.lost() / JOULES_OF_WH,
                    totals.spilled() / JOULES_OF_WH,
                    without,
                    site.offGrid().isPresent() ? series("charge", charge, site) : null,
                    power));
        }
        return all;
    }

    private static RunSummary.Series series(String name, TreeMap<String, List<RunSummary.Point>> all, Site site) {
        return new RunSummary.Series(name, all.getOrDefault(site.name(), List.of()));
    }
}
