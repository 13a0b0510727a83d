package dev.darm.scenario.run;

import dev.darm.scenario.Coverage;
import dev.darm.scenario.Fault;
import dev.darm.scenario.FaultKind;
import dev.darm.scenario.Plan;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.TimedFault;
import dev.darm.scenario.Violation;
import dev.darm.scenario.report.RunSummary;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.link.StreamRules;
import dev.darm.sim.net.LinkWire;
import dev.darm.sim.net.Wiring;
import dev.darm.sim.seed.Seeds;
import dev.darm.sim.trace.Build;
import dev.darm.sim.trace.RollingHash;
import dev.darm.sim.trace.VirtualTime;
import dev.darm.world.Unlikely;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Carries out scenarios. The same scenario and seed always give the same run, event by event. */
public final class Simulation {

    private static final long SECOND = 1_000_000_000L;

    private final Scenario scenario;
    private final Plan plan;
    private final RunOptions options;
    private final Observations seen;
    private final Coverage coverage;
    private final RunRecording recording;
    private final Engine engine;
    private final LinkWire wire;
    private final RunningFleet fleet;
    private final Checks checks;
    private final Optional<SwarmUsers> swarm;
    private final long wallStart = System.nanoTime();
    private final long cpuStart = cpu();
    private @Nullable Electricity electricity;
    private boolean interrupted;
    /** Whether the run came to its end, and all was looked at. */
    private boolean ended;

    private Simulation(Scenario scenario, Plan plan, RunOptions options) {
        this.scenario = scenario;
        this.plan = plan;
        this.seen = new Observations(scenario.nodes().size());
        this.options = options;
        this.coverage = new Coverage(kinds(scenario, plan), States.NAMES);
        this.recording = new RunRecording(options.recorder(), options.logs());
        Seeds seeds = new Seeds(plan.seed());
        this.engine = new Engine(new Engine.Options(seeds, scenario.order(), 1), recording);
        this.wire = new LinkWire(engine, seeds.of("network"), StreamRules.LINUX);
        this.fleet = new RunningFleet(scenario, plan, engine);
        this.swarm = scenario.swarm().map(asked -> new SwarmUsers(fleet, asked));
        List<Invariant> more = new ArrayList<>(options.checks());
        swarm.ifPresent(users -> more.addAll(users.watch().invariants()));
        this.checks = new Checks(fleet, seen, wire.network(), more);
    }

    /** Carries out {@code scenario} with {@code seed}. */
    public static RunResult run(Scenario scenario, long seed, RunOptions options) {
        return run(scenario, scenario.plan(seed), options);
    }

    /** Carries out exactly {@code plan} on the fleet of {@code scenario}. */
    public static RunResult run(Scenario scenario, Plan plan, RunOptions options) {
        return new Simulation(scenario, plan, options).run();
    }

    /** The kinds of faults that the scenario can bring with any seed, and those of the plan. */
    private static Set<FaultKind> kinds(Scenario scenario, Plan plan) {
        Set<FaultKind> kinds = new TreeSet<>(scenario.generator().rates().keySet());
        kinds.removeIf(FaultKind::compound);
        plan.faults().forEach(fault -> kinds.add(fault.fault().kind()));
        return kinds;
    }

    /** The names of all invariants that DARM watches. */
    public static Set<String> invariants() {
        Set<String> names = new TreeSet<>(Checks.NAMES.keySet());
        names.addAll(SwarmWatch.NAMES);
        return names;
    }

    private RunResult run() {
        try {
            carryOut();
            RunSummary summary = summary();
            RunResult result = new RunResult(
                    summary.judged(BarCheck.judge(scenario.bars(), summary, ended)),
                    checks.violation(),
                    options.recorder().snapshot(),
                    coverage);
            if (result.violation().isEmpty() && !interrupted)
                options.swarmSaving().ifPresent(saving -> swarm.orElseThrow().save(saving));
            return result;
        } finally {
            swarm.ifPresent(SwarmUsers::close);
            engine.close();
        }
    }

    private void carryOut() {
        NodeLogs.install();
        Wiring fabric = new Wiring(engine, wire);
        fleet.build(wire.network(), fabric, seen);
        for (SimulatedNode node : fleet.nodes())
            options.recorder().name(node.machine().index(), node.name());
        recording.restarts(checks::restarted);
        Lies lies = new Lies(fleet, engine.options().seed().of("lies"), seen::forged);
        boolean locks = !fleet.nodes().getFirst().genesis().hasFastPath();
        Wiring.Tampering ballots = new Ballots(lies, engine, seen, locks);
        fabric.tampering(scenario.swarm()
                .<Wiring.Tampering>map(asked -> new SwarmLies(
                        asked.liars(), engine.options().seed().of("swarm lies").generator(), ballots))
                .orElse(ballots));
        States states = new States(fleet, seen, wire.network());
        Faulty faulty = new Faulty(
                fleet, wire.network(), seen, lies, kind -> states.now().forEach(state -> coverage.met(kind, state)));
        faulty.plan(plan.faults());
        ModelledServers servers = new ModelledServers(fleet, wire.network());
        electricity = new Electricity(fleet, seen, faulty, wire.network(), servers);
        electricity.begin();
        new Working(fleet, seen, servers).plan(plan.work());
        swarm.ifPresent(SwarmUsers::begin);
        // a battery may be empty from the start
        for (SimulatedNode node : fleet.nodes()) if (!faulty.keepsDown(node.name())) node.start();
        long end = options.until()
                .map(Duration::toNanos)
                .map(limit -> Math.min(limit, plan.duration().toNanos()))
                .orElse(plan.duration().toNanos());
        goOn(end, states);
        boolean whole = !interrupted && engine.now() >= plan.duration().toNanos();
        if (whole && checks.violation().isEmpty()) checks.atEnd();
        ended = whole && checks.violation().isEmpty();
        chaos().forEach(point -> {
            coverage.canFire(point.name());
            coverage.fired(point.name(), point.fired());
        });
        coverage.endOfSeed();
    }

    /** A virtual second at a time, with a look at the invariants after each. */
    private void goOn(long end, States states) {
        while (engine.now() < end && checks.violation().isEmpty() && !interrupted) {
            engine.runUntil(options.interrupted(), Math.min(end, engine.now() + SECOND));
            interrupted = options.interrupted().getAsBoolean();
            checks.look();
            states.now().forEach(coverage::reached);
            for (SimulatedNode node : fleet.nodes())
                seen.point(
                        seen.queues, node.name(), engine.now(), node.machine().backlog());
            // or a chart goes on with what the node saw last
            for (String node : down()) seen.point(seen.members, node, engine.now(), 0);
            options.progress().at(engine.now(), wall(), options.recorder().events());
        }
    }

    private List<String> down() {
        return fleet.nodes().stream()
                .filter(node -> !node.machine().alive())
                .map(SimulatedNode::name)
                .toList();
    }

    private double wall() {
        return (System.nanoTime() - wallStart) / 1e9;
    }

    private static long cpu() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                ? system.getProcessCpuTime()
                : 0;
    }

    private RunSummary summary() {
        Optional<Violation> violation = checks.violation();
        Build build = options.build();
        RunSummary.Outcome outcome = violation.isPresent()
                ? RunSummary.Outcome.FAILED
                : interrupted ? RunSummary.Outcome.INTERRUPTED : RunSummary.Outcome.PASSED;
        List<RunSummary.Commit> commits = seen.chain.values().stream()
                .map(block -> new RunSummary.Commit(
                        block.at(), block.height(), block.latency(), block.payloads(), seen.everywhere(block.height())))
                .toList();
        List<RunSummary.Link> links = new ArrayList<>();
        wire.network().each(link -> {
            var counters = link.counters();
            links.add(new RunSummary.Link(
                    link.from(), link.to(), counters.messages(), counters.bytes(), counters.lost()));
        });
        List<RunSummary.Tier> tiers = new ArrayList<>();
        seen.tiers.forEach((name, hits) -> tiers.add(new RunSummary.Tier(name, hits)));
        return new RunSummary(
                new RunSummary.Run(
                        scenario.name(),
                        plan.seed(),
                        build.version(),
                        build.commit(),
                        outcome,
                        violation
                                .map(broken -> broken.invariant() + " at "
                                        + VirtualTime.text(broken.at().toNanos()) + ": " + broken.message())
                                .orElse(""),
                        text(),
                        RollingHash.hex(options.recorder().hash()),
                        ended ? RunRemarks.of(scenario.workload(), plan, down()) : List.of()),
                new RunSummary.Cost(
                        wall(),
                        (cpu() - cpuStart) / 1e9,
                        engine.now(),
                        engine.steps(),
                        options.recorder().events(),
                        converged()),
                checks.results(),
                seen.faults,
                commits,
                new RunSummary.Recall(seen.asked, tiers),
                links,
                series(seen.members),
                series(seen.queues),
                seen.asks,
                chaos(),
                series(seen.roots),
                checks.meters(),
                electricity == null ? List.of() : electricity.sites(),
                swarm.map(users -> users.watch().summary()).orElse(null),
                List.of(),
                List.copyOf(seen.adapters));
    }

    /** The unlikely branches of the code, when the scenario or the plan has any on. */
    private List<RunSummary.ChaosPoint> chaos() {
        TreeSet<Unlikely> on = new TreeSet<>();
        for (TimedFault fault : plan.faults()) if (fault.fault() instanceof Fault.Chaos chaos) on.add(chaos.point());
        List<RunSummary.ChaosPoint> points = new ArrayList<>();
        if (on.isEmpty() && scenario.chaos().isEmpty()) return points;
        for (Unlikely point : Unlikely.values())
            points.add(new RunSummary.ChaosPoint(
                    point.word(),
                    on.contains(point),
                    seen.passed.getOrDefault(point, 0L),
                    seen.fired.getOrDefault(point, 0L)));
        return points;
    }

    /** From the healing of the core to the first block after it. */
    private @Nullable Long converged() {
        if (plan.liveness().isEmpty()) return null;
        long healed = plan.liveness().get().at().toNanos();
        return seen.chain.values().stream()
                .filter(block -> block.at() > healed)
                .findFirst()
                .map(block -> block.at() - healed)
                .orElse(null);
    }

    private static List<RunSummary.Series> series(TreeMap<String, List<RunSummary.Point>> byName) {
        List<RunSummary.Series> series = new ArrayList<>();
        byName.forEach((name, points) -> series.add(new RunSummary.Series(name, points)));
        return series;
    }

    private String text() {
        try {
            return Files.readString(scenario.file());
        } catch (IOException e) {
            return "cannot read " + scenario.file() + ": " + e.getMessage();
        }
    }
}
