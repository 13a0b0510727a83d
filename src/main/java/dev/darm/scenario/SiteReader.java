package dev.darm.scenario;

import dev.darm.energy.BatteryProfile;
import dev.darm.energy.Climate;
import dev.darm.energy.DrawnSky;
import dev.darm.energy.Panel;
import dev.darm.energy.PanelProfile;
import dev.darm.energy.SwitchProfile;
import dev.darm.sim.link.LinkProfile;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads {@code sites}: which machines share a battery, panels and a sky, and an uplink. */
final class SiteReader {

    /** The run's clock begins in January of the year after. */
    private static final int YEAR = 2025;

    /** Few kinds of batteries may be charged in the cold, so they stand indoors. */
    private static final double ROOM = 15;

    private static final String DAY = "01-01";
    private static final Duration STEP = Duration.ofMinutes(10);
    private static final Duration LONGEST = Duration.ofDays(365);
    private static final double MOST_WATTS = 1e6;
    private static final int MOST_PIECES = 10_000;

    private final Profiles profiles;
    private final Targets targets;
    private final Map<String, DeviceProfile> devices;

    SiteReader(Profiles profiles, Targets targets, Map<String, DeviceProfile> devices) {
        this.profiles = profiles;
        this.targets = targets;
        this.devices = devices;
    }

    List<SitePlan> read(Section scenario) {
        List<SitePlan> sites = new ArrayList<>();
        Map<String, String> owners = new TreeMap<>();
        for (Section entry : scenario.sections("sites")) {
            SitePlan site = site(entry);
            if (sites.stream().anyMatch(other -> other.name().equals(site.name())))
                throw entry.bad("name", "a name that no other site has");
            if (site.name().equals(SitePlan.GRID))
                throw entry.bad(
                        "name", "another name: '%s' are the machines that stand at no site".formatted(SitePlan.GRID));
            for (String node : site.nodes()) {
                String other = owners.put(node, site.name());
                if (other != null)
                    throw entry.bad("nodes", "machines of this site alone; %s stands in '%s'".formatted(node, other));
            }
            sites.add(site);
        }
        return List.copyOf(sites);
    }

    private SitePlan site(Section entry) {
        String name = entry.text("name");
        List<String> nodes = targets.read(entry, "nodes");
        Optional<LinkProfile> uplink = entry.has("uplink")
                ? Optional.of(profiles.read(entry, "uplink", "uplinks", LinkProfile::read))
                : Optional.empty();
        double dish = uplink.map(profile -> profile.watts().orElse(0)).orElse(0.0);
        double others = entry.number("other-watts", 0, MOST_WATTS, dish + switchWatts(entry, nodes.size()));
        boolean fedByItself = Stream.of("battery", "panel", "place").anyMatch(entry::has);
        Optional<SitePlan.OffGrid> offGrid =
                fedByItself ? Optional.of(offGrid(entry, nodes, others)) : Optional.empty();
        entry.done();
        return new SitePlan(name, entry.written(), nodes, uplink.map(LinkProfile::name), others, offGrid);
    }

    private double switchWatts(Section entry, int machines) {
        if (!entry.has("switch")) return 0;
        SwitchProfile hub = profiles.read(entry, "switch", "switches", SwitchProfile::read);
        if (machines > hub.ports())
            throw entry.bad(
                    "switch",
                    "one with a port for each of %d machines: this one has %d".formatted(machines, hub.ports()));
        return hub.watts();
    }

    private SitePlan.OffGrid offGrid(Section entry, List<String> nodes, double others) {
        BatteryProfile battery = profiles.read(entry, "battery", "batteries", BatteryProfile::read)
                .times(entry.integer("batteries", 1, MOST_PIECES, 1));
        Climate place = profiles.read(entry, "place", "places", Climate::read);
        PanelProfile panel = profiles.read(entry, "panel", "panels", PanelProfile::read);
        Panel panels = panel.panel(
                entry.integer("panels", 0, MOST_PIECES, 1),
                entry.number("tilt", 0, 90, Math.min(90, Math.abs(place.latitude()) + 15)),
                entry.number("facing", 0, 360, Panel.towardsEquator(place.latitude())));
        Instant begins = begins(entry);
        Optional<Section> noSun = entry.section("no-sun");
        SitePlan.OffGrid offGrid = new SitePlan.OffGrid(
                place,
                begins,
                battery,
                entry.number("charge", 0, 1, 1),
                entry.number("coldest-room", -60, 40, ROOM),
                panels,
                noSun.map(time -> time.duration("from", Duration.ZERO, LONGEST)).orElse(Duration.ZERO),
                noSun.map(time -> time.duration("for", Duration.ofMinutes(1), LONGEST))
                        .orElse(Duration.ZERO));
        noSun.ifPresent(Section::done);
        if (!entry.flag("dark-nights", false)) outlastsANight(entry, offGrid, idle(nodes) + others);
        return offGrid;
    }

    private static Instant begins(Section entry) {
        String written = entry.text("from", DAY);
        try {
            String time = written.length() > DAY.length() ? written : written + "T00:00";
            return LocalDateTime.parse(YEAR + "-" + time).toInstant(ZoneOffset.UTC);
        } catch (DateTimeException e) {
            ScenarioError clearer = entry.bad(
                    "from", "a month and a day, or a moment of it in UTC, such as \"12-14\" or \"12-14T11:30\"");
            clearer.addSuppressed(e);
            throw clearer;
        }
    }

    private double idle(List<String> nodes) {
        return nodes.stream()
                .map(name -> targets.nodes().stream()
                        .filter(node -> node.name().equals(name))
                        .findFirst()
                        .orElseThrow())
                .mapToDouble(node ->
                        Objects.requireNonNull(devices.get(node.device())).idleWatts())
                .sum();
    }

    /** A battery that is empty each morning is a slip of the pen more often than a plan. */
    private static void outlastsANight(Section entry, SitePlan.OffGrid offGrid, double idleWatts) {
        if (idleWatts > offGrid.battery().mostOutWatts())
            throw entry.bad(
                    "battery",
                    "one that gives the %.0f W that everything here draws idle: this one gives %.0f W"
                            .formatted(idleWatts, offGrid.battery().mostOutWatts()));
        DrawnSky sky = offGrid.place().sky(0);
        double night = 0;
        double longest = 0;
        for (Duration at = Duration.ZERO; at.toDays() < 2; at = at.plus(STEP)) {
            boolean dark = sky.at(offGrid.begins().plus(at)).elevation() <= 0;
            night = dark ? night + STEP.toMinutes() / 60.0 : 0;
            longest = Math.max(longest, night);
        }
        BatteryProfile battery = offGrid.battery();
        double lasts = battery.wattHours() * battery.depth() * battery.outOfIt() / idleWatts;
        if (lasts < longest)
            throw entry.bad(
                    "battery",
                    "one that lasts a night of %.1f h: this one lasts %.1f h at %.0f W idle (dark-nights = on says that this is meant)"
                            .formatted(longest, lasts, idleWatts));
    }
}
