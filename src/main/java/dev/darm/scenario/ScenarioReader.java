package dev.darm.scenario;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigValue;
import dev.darm.sim.engine.Engine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads a scenario file and refuses what is unknown, of the wrong type, impossible or contradictory. */
final class ScenarioReader {

    private static final String SHORT = "short";
    private static final String BARS = "bars";
    /** Values that the file refers to elsewhere; any keys. */
    private static final String LET = "let";

    private static final Duration LONGEST = Duration.ofDays(3650);

    private final Path file;
    private final Places places;
    private final Profiles profiles;
    private final FleetReader fleet;
    private final Set<String> invariants;

    private ScenarioReader(Path file, Path home, Set<String> invariants) {
        this.file = file;
        this.places = new Places(Objects.requireNonNullElse(file.getParent(), home), home);
        this.profiles = new Profiles(home);
        this.fleet = new FleetReader(places, profiles);
        this.invariants = invariants;
    }

    static Scenario read(Path file, Path home, Set<String> invariants) {
        if (!file.toFile().isFile()) throw new ScenarioError("no scenario file " + file);
        try {
            Config config = ConfigFactory.parseFile(
                            file.toFile(), ConfigParseOptions.defaults().setAllowMissing(false))
                    .resolve();
            return new ScenarioReader(file, home, invariants).both(config.root());
        } catch (ConfigException e) {
            throw ScenarioError.of(e);
        }
    }

    private Scenario both(ConfigObject root) {
        ConfigObject whole = root.withoutKey(SHORT);
        ConfigValue brief = root.get(SHORT);
        if (brief == null) return one(whole, false);
        if (!(brief instanceof ConfigObject overrides)) throw Section.bad(brief, SHORT, "a section { … }");
        if (!overrides.containsKey("duration"))
            throw ScenarioError.at(brief.origin(), "'short': missing key 'duration'");
        // First the whole, so that what is wrong with it is not reported as wrong with the short form.
        Scenario full = one(whole, false);
        // A bar of hours says nothing of minutes: the short form has its own, or none.
        Scenario shortened = one(overrides.withFallback(whole.withoutKey(BARS)), true);
        if (shortened.duration().compareTo(full.duration()) > 0)
            throw ScenarioError.at(
                    Objects.requireNonNull(overrides.get("duration")).origin(),
                    "'short': expected a duration of at most %s, the whole scenario's"
                            .formatted(Durations.text(full.duration())));
        return full.with(full.order(), Optional.of(shortened));
    }

    /** @param clip whether named faults that do not fit the duration are left out, as on a short horizon */
    private Scenario one(ConfigObject root, boolean clip) {
        Section section = new Section(root);
        section.value(LET);
        String name = section.text("name", file.getFileName().toString().replaceFirst("\\.conf$", ""));
        OptionalLong seed = section.has("seed")
                ? OptionalLong.of(section.whole("seed", Long.MIN_VALUE, Long.MAX_VALUE))
                : OptionalLong.empty();
        Engine.Order order = section.has("order")
                ? section.choice("order", List.of(Engine.Order.values()), Engine.Order::word)
                : Engine.Order.RANDOM;
        Duration duration = section.duration("duration", Duration.ofMillis(1), LONGEST);
        List<NodePlan> nodes = fleet.nodes(section);
        Targets targets = new Targets(nodes);
        boolean overBudget = section.flag("over-budget", false);
        if (overBudget && nodes.stream().noneMatch(NodePlan::validator))
            throw section.bad("over-budget", "off, because no machine is a validator");
        List<LinkPlan> links = fleet.links(section, targets);
        List<SitePlan> sites = new SiteReader(profiles, targets, fleet.devices()).read(section);
        for (NodePlan node : nodes)
            if ((node.power() == NodePlan.Power.BATTERY || node.power() == NodePlan.Power.SOLAR)
                    && sites.stream()
                            .noneMatch(site ->
                                    site.offGrid().isPresent() && site.nodes().contains(node.name())))
                throw ScenarioError.at(
                        section.required("nodes").origin(),
                        "%s has power = %s and would run on the grid; expected it in one of 'sites' with a battery (docs/scenarios.md, \"Sites\")"
                                .formatted(node.name(), node.power().word()));
        WorkloadReader workloads = new WorkloadReader(places, targets, duration, clip);
        Workload workload = section.section("workload").map(workloads::read).orElseGet(workloads::none);
        Optional<SwarmPlan> swarm =
                section.section("swarm").map(asked -> SwarmPlan.read(asked, places, nodes, duration));
        FaultsReader faults = new FaultsReader(nodes, fleet.devices(), duration, clip);
        Generator generator =
                section.section("generator").map(faults::generator).orElseGet(faults::none);
        List<TimedFault> timeline = faults.timeline(section, overBudget, generator);
        Optional<ChaosPlan> chaos = chaos(section);
        Optional<Liveness> liveness = section.section("liveness").map(faults::liveness);
        Invariants watched = section.section("invariants").map(this::invariants).orElse(Invariants.ALL);
        List<String> accounts = Stream.concat(sites.stream().map(SitePlan::name), Stream.of(SitePlan.GRID))
                .toList();
        List<Bar> bars = section.section(BARS)
                .map(asked -> BarsReader.read(asked, accounts))
                .orElse(List.of());
        section.done();
        return new Scenario(
                name,
                file,
                places.home(),
                seed,
                order,
                duration,
                nodes,
                fleet.devices(),
                links,
                sites,
                workload,
                swarm,
                timeline,
                generator,
                chaos,
                liveness,
                watched,
                bars,
                overBudget,
                Optional.empty());
    }

    private static Optional<ChaosPlan> chaos(Section section) {
        if (section.value("chaos").orElse(null) instanceof ConfigObject)
            return section.section("chaos").map(ChaosPlan::read);
        return section.flag("chaos", false)
                ? Optional.of(ChaosPlan.read(new Section(ConfigFactory.empty().root())))
                : Optional.empty();
    }

    /** Whether it is a sentence, and not on or off: why an invariant may go unchecked. */
    private static boolean isReason(ConfigValue value) {
        return value.unwrapped() instanceof String text && text.contains(" ");
    }

    private Invariants invariants(Section section) {
        boolean all = section.flag("all", true);
        TreeMap<String, Boolean> named = new TreeMap<>();
        TreeMap<String, String> reasons = new TreeMap<>();
        for (String key : section.keys()) {
            if (key.equals("all")) continue;
            if (!invariants.isEmpty() && !invariants.contains(key))
                throw ScenarioError.at(
                        section.required(key).origin(),
                        "no invariant '%s'%s; there are: %s"
                                .formatted(key, Nearest.hint(key, invariants), String.join(", ", invariants)));
            if (isReason(section.required(key))) reasons.put(key, section.text(key));
            else named.put(key, section.flag(key, true));
        }
        return new Invariants(all, named, reasons);
    }
}
