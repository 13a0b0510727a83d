package dev.darm.sim;

import akka.actor.typed.ActorSystem;
import dev.darm.sim.disk.DiskTime;
import dev.darm.sim.disk.ModelledDisk;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import dev.darm.sim.engine.SimulationFailed;
import dev.darm.sim.link.LinkFault;
import dev.darm.sim.link.LinkProfile;
import dev.darm.sim.link.LinkSet;
import dev.darm.sim.link.Network;
import dev.darm.sim.link.StreamRules;
import dev.darm.sim.net.LinkWire;
import dev.darm.sim.net.SharedDatabase;
import dev.darm.sim.net.Wiring;
import dev.darm.sim.seed.Seeds;
import dev.darm.sim.trace.EventKind;
import dev.darm.sim.trace.RunSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A cluster of actor systems in one JVM and in virtual time; a run of it is the same, event by event, whenever its plan and
 * seed are. The thread that starts it drives it: time passes only while {@link #run} or {@link #runUntil} does.
 */
public final class SimulatedCluster implements AutoCloseable {

    private static final long SECOND = 1_000_000_000L;

    /** How often a condition is looked at. */
    private static final long LOOK = 10_000_000L;

    private static final Duration LONGEST_START = Duration.ofMinutes(1);

    private static final String SITE = "site";

    private final ClusterPlan plan;
    private final Engine engine;
    private final Wiring fabric;
    private final Network network;
    private final Map<String, ClusterNode> nodes = new LinkedHashMap<>();
    private final Map<String, Predicate<SimulatedCluster>> checks;
    private final PriorityQueue<Happening> happenings =
            new PriorityQueue<>(Comparator.comparingLong(Happening::at).thenComparingLong(Happening::number));
    private final List<String> lost = new ArrayList<>();
    private final ActorFailures failures;
    private long planned;
    private long lookedAt;
    private long stepsLookedAt;
    private boolean looking;

    /** Whether a check has failed or the run is closed: the test has its verdict. */
    private boolean over;

    /**
     * An action of the test. The thread that drives the run does it, so it may ask nodes. It is repeated after
     * {@code every} nanoseconds, or done once if that is 0.
     */
    private record Happening(long at, long number, long every, Consumer<SimulatedCluster> what) {}

    /** A cluster to be simulated; see {@link ClusterPlan}. */
    public static ClusterPlan named(String name) {
        return new ClusterPlan(name);
    }

    SimulatedCluster(ClusterPlan plan) {
        this.plan = plan;
        this.checks = new LinkedHashMap<>(plan.checks);
        Engine.Options options = new Engine.Options(plan.seeds, plan.order, 1, plan.longestStep);
        this.failures = new ActorFailures(plan.mayBeThrown);
        this.engine = new Engine(options, new ClusterRecording(plan.recorder));
        LinkWire wire = new LinkWire(engine, plan.seeds.of("links"), StreamRules.LINUX);
        this.network = wire.network();
        this.fabric = new Wiring(engine, wire);
        try {
            setUp();
        } catch (RuntimeException | Error e) {
            // nobody else has it yet, and its threads would stay for good
            engine.close();
            throw e;
        }
    }

    private void setUp() {
        SharedDatabase database =
                new SharedDatabase(engine, plan.seeds.of("database").generator());
        network.site(SITE, LinkProfile.IDEAL);
        Map<String, UserNodeSettings> settings = plan.settings();
        plan.nodes.forEach((name, start) -> {
            Machine machine = engine.machine(name, plan.costs);
            plan.recorder.name(machine.index(), name);
            network.machine(name, SITE, plan.uplinks.getOrDefault(name, plan.uplink));
            nodes.put(
                    name,
                    new ClusterNode(
                            machine,
                            disk(machine),
                            fabric,
                            database,
                            start,
                            Objects.requireNonNull(settings.get(name))));
        });
        nodes.values().forEach(node -> node.failures(failures));
        if (plan.noDeadLetters) nodes.values().forEach(node -> node.lost(lost::add));
        for (String name : plan.uplinks.keySet()) node(name);
        for (ClusterPlan.Pair pair : plan.links) network.override(pair.from(), pair.to(), pair.profile());
        for (ClusterPlan.Happening one : plan.happenings)
            plan(one.at().toNanos(), one.every().toNanos(), one.what());
        for (ClusterNode node : nodes.values()) node.start();
        for (ClusterNode node : nodes.values()) begun(node);
    }

    /** Lets the first step of a node run, which makes its actor system. */
    private void begun(ClusterNode node) {
        if (!engine.runUntil(node::running, engine.now() + LONGEST_START.toNanos()))
            throw new SimulationFailed(
                    node.machine().isEnding()
                            ? node + " did not start: its program ended with status "
                                    + node.machine().exitStatus()
                                    + " before an actor system ran; does it lack an argument?"
                            : node + " did not start within " + LONGEST_START
                                    + " of virtual time: its program has no actor system that runs");
    }

    private ModelledDisk disk(Machine machine) {
        return new ModelledDisk(
                machine.name(),
                plan.disk,
                plan.seeds.of("disk").of(machine.name()),
                new DiskTime(engine),
                (now, operation, path, offset, bytes) -> engine.happened(
                        machine, EventKind.DISK, path, operation, (int) Math.min(bytes, Integer.MAX_VALUE)));
    }

    private void plan(long at, long every, Consumer<SimulatedCluster> what) {
        happenings.add(new Happening(at, planned++, every, what));
    }

    // ---- time

    /**
     * Lets virtual time pass.
     *
     * @throws CheckFailed when a check does not hold
     * @throws dev.darm.sim.engine.SimulationFailed when something left the world, or a step took too long
     */
    public SimulatedCluster run(Duration time) {
        go(() -> false, time, SECOND, () -> false);
        return this;
    }

    /**
     * Lets virtual time pass until {@code enough} holds, which is looked at every 10 ms, or {@code atMost} is over.
     *
     * @return whether it holds
     */
    public boolean runUntil(BooleanSupplier enough, Duration atMost) {
        return go(enough, atMost, LOOK, () -> false);
    }

    /**
     * Each time that the run stands still for a look costs as much as several steps.
     *
     * @param pause virtual time between two looks, at most a second
     * @param changed looked at after each step: whether it is time for a look already
     */
    private boolean go(BooleanSupplier enough, Duration atMost, long pause, BooleanSupplier changed) {
        boolean reached = advance(enough, atMost, pause, changed);
        // the test may end here, within its first second
        if (engine.now() > lookedAt || engine.steps() > stepsLookedAt) look();
        return reached;
    }

    private boolean advance(BooleanSupplier enough, Duration atMost, long pause, BooleanSupplier changed) {
        // "for ever" is more than a long holds
        long end = engine.now() + Math.min(TimeUnit.NANOSECONDS.convert(atMost), Long.MAX_VALUE - engine.now());
        while (!enough.getAsBoolean()) {
            if (engine.now() >= end) return false;
            Happening next = happenings.peek();
            long due = next == null ? Long.MAX_VALUE : next.at();
            if (next == null || due > engine.now()) {
                long now = engine.now();
                long last = Math.min(end, due);
                if (engine.runUntil(changed, Math.min(last, now - now % pause + pause)))
                    engine.runUntil(Math.min(last, Math.ceilDiv(engine.now(), LOOK) * LOOK));
                lookOncePerSecond();
            } else {
                happenings.remove();
                next.what().accept(this);
                if (next.every() > 0) plan(due + next.every(), next.every(), next.what());
            }
        }
        return true;
    }

    private void lookOncePerSecond() {
        if (engine.now() / SECOND > lookedAt / SECOND) look();
    }

    /** Lets virtual time pass until {@code stage} is complete, and returns what it gave. */
    public <T> T await(CompletionStage<T> stage, Duration atMost) {
        var future = stage.toCompletableFuture();
        if (!go(future::isDone, atMost, SECOND, future::isDone))
            throw new AssertionError("not complete after " + atMost + " of virtual time (seed " + seed() + ")");
        return future.join();
    }

    private void look() {
        // a check may ask a node, and wait for the answer
        if (looking) return;
        looking = true;
        try {
            if (failures.first().isPresent())
                throw failed("no actor failures", failures.first().get());
            if (!lost.isEmpty()) throw failed("no dead letters", lost.getFirst());
            checks.forEach((check, holds) -> {
                if (!holds.test(this)) throw failed(check, "");
            });
        } finally {
            looking = false;
            lookedAt = engine.now();
            stepsLookedAt = engine.steps();
        }
    }

    private CheckFailed failed(String check, String detail) {
        over = true;
        engine.happened(null, EventKind.CHECK, check, "violated", 0);
        return new CheckFailed(check, detail, now(), seed(), traceHash());
    }

    /** Virtual time since the start. */
    public Duration now() {
        return Duration.ofNanos(engine.now());
    }

    /** Does {@code what} after {@code delay}, between steps, by the thread that drives the run. */
    public void in(Duration delay, Runnable what) {
        plan(engine.now() + delay.toNanos(), 0, cluster -> what.run());
    }

    /** As {@link ClusterPlan#check}, from now on. */
    public void check(String check, Predicate<SimulatedCluster> holds) {
        if (checks.put(check, holds) != null) throw new IllegalArgumentException("two checks '" + check + "'");
    }

    // ---- nodes

    public ClusterNode node(String name) {
        ClusterNode node = nodes.get(name);
        if (node == null)
            throw new IllegalArgumentException("no node " + name + ": there are " + String.join(", ", nodes.keySet()));
        return node;
    }

    /** All nodes, in the order of the plan. */
    public List<ClusterNode> nodes() {
        return new ArrayList<>(nodes.values());
    }

    /** Does {@code work} as a step of a node, now, and returns what it gave: ask, tell, spawn, read. */
    public <T> T onNode(String name, Function<ActorSystem<?>, T> work) {
        ClusterNode node = node(name);
        Callable<T> step = () -> work.apply(node.system());
        return engine.on(node.machine(), step);
    }

    /** How many members a node sees that are up; 0 while it is none itself. */
    public int members(String name) {
        return node(name).members();
    }

    /** Lets virtual time pass until every node that runs sees {@code count} members that are up; one at least must run. Those that the plan gives another provider than a cluster's do not count. */
    public SimulatedCluster awaitMembers(int count, Duration atMost) {
        BooleanSupplier agreed = () -> (count == 0 || nodes.values().stream().anyMatch(ClusterNode::mayBeMember))
                && nodes.values().stream()
                        .filter(ClusterNode::mayBeMember)
                        .allMatch(node -> members(node.name()) == count);
        if (runUntil(agreed, atMost)) return this;
        List<String> seen = new ArrayList<>();
        for (ClusterNode node : nodes.values())
            seen.add(node + (node.running() ? " sees " + node.members() : " is down"));
        if (nodes.values().stream().allMatch(node -> node.running() && members(node.name()) == 0))
            seen.add(
                    "no cluster is there: is akka.actor.provider 'cluster', and do the nodes find each other, by seed nodes or Cluster Bootstrap?");
        if (nodes.values().stream()
                        .filter(ClusterNode::mayBeMember)
                        .map(node -> node.system().name())
                        .distinct()
                        .count()
                > 1)
            seen.add(
                    "their actor systems have different names: plan.cluster(…) makes some nodes a cluster of their own");
        if (!fabric.deadEnds().isEmpty())
            seen.add(
                    "messages went to " + fabric.deadEnds()
                            + ", where nobody ever listened: the host of a node is its name, and its port 25520 unless the test states another");
        throw new AssertionError(
                "not " + count + " members after " + atMost + " of virtual time: " + seen + " (seed " + seed() + ")");
    }

    // ---- faults

    /** Cuts a node's power: what it did not sync may be lost. */
    public void crash(String name) {
        fault("crash", name);
        node(name).crash(engine.now());
    }

    /** Switches a node on that is down, with the disk that it had. */
    public void restart(String name) {
        node(name).start();
        begun(node(name));
    }

    /** Ends a node's actor system in good order, and then its program: it leaves the cluster. That takes virtual time, which must pass before a {@link #restart}. */
    public void stop(String name) {
        ClusterNode node = node(name);
        node.machine().submit(node.incarnation(), node::stop);
    }

    /** Stops a node where it is, as a long garbage collection does, until {@link #thaw}. */
    public void freeze(String name) {
        fault("freeze", name);
        node(name).machine().freeze();
    }

    public void thaw(String name) {
        node(name).machine().thaw();
    }

    /** Makes what a node computes take {@code factor} times as long. */
    public void slow(String name, double factor) {
        fault("slow", name);
        node(name).machine().slow(factor);
    }

    /** Cuts both directions between two nodes. */
    public void cut(String one, String other) {
        node(one);
        begin(new LinkFault.Cut(), LinkSet.between(node(other).name(), one));
    }

    /** Cuts a node off from all others. */
    public void isolate(String name) {
        begin(new LinkFault.Cut(), LinkSet.touching(node(name).name()));
    }

    /** Cuts everything between these groups; nodes in none of them are one more. */
    @SafeVarargs
    public final void split(Collection<String>... groups) {
        for (Collection<String> group : groups) group.forEach(this::node);
        begin(new LinkFault.Cut(), LinkSet.across(List.of(groups)));
    }

    /**
     * Begins any fault of links, such as {@code disturb(new LinkFault.Slow(400_000_000L, 0), LinkSet.touching("n2"))}.
     *
     * @throws IllegalArgumentException where that is no link, as with a name that is misspelt: the test would pass without its fault
     */
    public void disturb(LinkFault fault, LinkSet where) {
        List<String> machines = network.machines();
        if (machines.stream().noneMatch(from -> machines.stream().anyMatch(to -> where.contains(from, to))))
            throw new IllegalArgumentException(
                    fault + " is for no link: there are those between " + String.join(", ", machines));
        begin(fault, where);
    }

    private void begin(LinkFault fault, LinkSet where) {
        fault(fault.toString(), "links");
        network.disturb(engine.now(), fault, where);
    }

    /** Ends all faults of links. */
    public void heal() {
        fault("heal", "links");
        network.heal(engine.now());
    }

    private void fault(String what, String whom) {
        engine.happened(null, EventKind.FAULT, whom, what, 0);
    }

    // ---- the run

    public long seed() {
        return plan.seeds.seed();
    }

    /** The run's seeds, from which a test takes what it leaves to chance: {@code seeds().of("orders").generator()}. */
    public Seeds seeds() {
        return plan.seeds.of("test");
    }

    /** Steps so far. */
    public long steps() {
        return engine.steps();
    }

    /** The hash of all that has happened so far: equal hashes, equal runs. */
    public long traceHash() {
        return plan.recorder.hash();
    }

    /** Hashes by node, checkpoints and the last events. */
    public RunSnapshot snapshot() {
        return plan.recorder.snapshot();
    }

    /**
     * The last look of a test that has passed so far; a test with {@code @Simulated} has it done by itself.
     *
     * @throws CheckFailed when a check does not hold, or a message was lost in the last moment
     * @throws AssertionError when the moment of an {@code at} of the plan has not come
     */
    public void finish() {
        if (over) return;
        for (Happening one : happenings)
            if (one.number() < plan.happenings.size() && one.every() == 0)
                throw new AssertionError(
                        "the test ends at %s, so what its plan does at %s was never tried: let more time pass, by cluster.run(…)"
                                .formatted(now(), Duration.ofNanos(one.at())));
        // a loss counts when its node has outlived it by a second
        if (plan.noDeadLetters) engine.runUntil(engine.now() + SECOND);
        if (engine.now() > lookedAt || engine.steps() > stepsLookedAt) look();
    }

    /** Ends the run and gives back what it took of the JVM; nothing is stopped in good order. */
    @Override
    public void close() {
        over = true;
        engine.close();
    }
}
