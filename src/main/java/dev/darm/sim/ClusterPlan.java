package dev.darm.sim;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.sim.disk.DiskProfile;
import dev.darm.sim.engine.DeviceCosts;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.link.LinkProfile;
import dev.darm.sim.seed.Seeds;
import dev.darm.sim.trace.TraceRecorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A cluster to be simulated, in plain Java: nodes, links, faults, workload, checks. Each method returns the same plan, except
 * {@link #start}. Profiles are named as in {@code hardware/}: {@code lan-1g}, {@code starlink}, {@code sd-card}, {@code pi-5}.
 */
public final class ClusterPlan {

    record Pair(String from, String to, LinkProfile profile) {}

    record Happening(Duration at, Duration every, Consumer<SimulatedCluster> what) {}

    final String name;
    private String system;

    /** Of each node that is in a {@link #cluster} of its own, the one that was named first with it. */
    private final Map<String, String> clusters = new LinkedHashMap<>();

    final Map<String, ClusterNode.Start> nodes = new LinkedHashMap<>();
    private final TreeMap<String, Config> configs = new TreeMap<>();
    final TreeMap<String, LinkProfile> uplinks = new TreeMap<>();
    final List<Pair> links = new ArrayList<>();
    final List<Happening> happenings = new ArrayList<>();
    final Map<String, Predicate<SimulatedCluster>> checks = new LinkedHashMap<>();
    final List<Consumer<SimulatedCluster>> started = new ArrayList<>();
    boolean noDeadLetters;
    List<Class<? extends Throwable>> mayBeThrown = List.of(Throwable.class);
    Seeds seeds = new Seeds(1);
    Engine.Order order = Engine.Order.RANDOM;
    Duration longestStep = Engine.Options.LONGEST_STEP;
    Config config = ConfigFactory.empty();
    LinkProfile uplink = LinkProfile.IDEAL;
    DeviceCosts costs = new DeviceCosts(4, 2_500);
    DiskProfile disk = DiskProfile.read(Hardware.profile("disks", "nvme"));
    TraceRecorder recorder = new TraceRecorder();

    ClusterPlan(String name) {
        this.name = name;
        this.system = name;
    }

    /** The seed of everything that is left to chance; 1 when not stated. */
    public ClusterPlan seed(long seed) {
        seeds = new Seeds(seed);
        return this;
    }

    /** How the next step is chosen among those that are ready; by the seed when not stated. */
    public ClusterPlan order(Engine.Order other) {
        order = other;
        return this;
    }

    /** {@code count} more nodes, named {@code n1}, {@code n2} and so on. */
    public ClusterPlan nodes(int count, ClusterNode.Root root) {
        for (int i = 0; i < count; i++) node("n" + (nodes.size() + 1), root);
        return this;
    }

    /** One more node with a typed actor system; the node's name is its host name. */
    public ClusterPlan node(String node, ClusterNode.Root root) {
        return add(node, it -> ActorSystem.create(root.of(it), system, UserNodeSettings.ofFiles()));
    }

    /** One more node with a classic actor system, on which {@code begin} makes the first actors. */
    public ClusterPlan classic(String node, Consumer<akka.actor.ActorSystem> begin) {
        return add(node, it -> begin.accept(akka.actor.ActorSystem.create(system, UserNodeSettings.ofFiles())));
    }

    /**
     * One more node, which runs a program as it is: {@code plan.program("n1", Shop::main, "2551")}. Whatever actor system it makes gets the settings of a
     * simulated node; it finds the other nodes though its own seed nodes are those of a real network. The program may go on, wait for its system's end, or
     * call {@code System.exit}, which ends the node. All nodes of one {@link #cluster} must name their actor systems alike.
     */
    public ClusterPlan program(String node, ClusterNode.Main main, String... arguments) {
        return add(node, it -> main.main(arguments.clone()));
    }

    /** The name of the actor systems that the plan makes; the plan's own when not stated. */
    public ClusterPlan system(String other) {
        system = other;
        return this;
    }

    private ClusterPlan add(String node, ClusterNode.Start start) {
        if (!node.matches("[a-z0-9]([a-z0-9-]*[a-z0-9])?"))
            throw new IllegalArgumentException("'" + node + "': a node's name has small letters, digits and hyphens");
        if (nodes.put(node, start) != null) throw new IllegalArgumentException("two nodes " + node);
        return this;
    }

    /** Akka settings in HOCON, over those of {@code application.conf}. */
    public ClusterPlan config(String hocon) {
        return config(ConfigFactory.parseString(hocon));
    }

    public ClusterPlan config(Config settings) {
        config = settings.withFallback(config);
        return this;
    }

    /** The same for one node, over those for all: its roles, its data centre, its port. */
    public ClusterPlan config(String node, String hocon) {
        configs.merge(node, ConfigFactory.parseString(hocon), (before, more) -> more.withFallback(before));
        return this;
    }

    /** Makes {@code members} a cluster of their own, beside that of the other nodes: a second service, say. The first in the plan founds it. */
    public ClusterPlan cluster(String... members) {
        for (String node : members)
            if (clusters.put(node, members[0]) != null)
                throw new IllegalArgumentException(node + " is in two clusters");
        return this;
    }

    /** The settings of each node. */
    Map<String, UserNodeSettings> settings() {
        for (String node : configs.keySet())
            if (!nodes.containsKey(node))
                throw new IllegalArgumentException("settings for " + node + ", which is no node");
        for (String node : clusters.keySet())
            if (!nodes.containsKey(node))
                throw new IllegalArgumentException("a cluster with " + node + ", which is no node");
        Map<String, Config> stated = new LinkedHashMap<>();
        for (String node : nodes.keySet())
            stated.put(node, configs.getOrDefault(node, ConfigFactory.empty()).withFallback(config));
        Map<String, UserNodeSettings> settings = new LinkedHashMap<>();
        stated.forEach((node, own) -> settings.put(node, new UserNodeSettings(node, own, seedNodes(node, stated))));
        return settings;
    }

    /** The hosts and ports of the cluster of {@code node}; only the first of them may found it. */
    private List<String> seedNodes(String node, Map<String, Config> stated) {
        List<String> seedNodes = new ArrayList<>();
        stated.forEach((other, own) -> {
            if (Objects.equals(clusters.get(node), clusters.get(other)) && !UserNodeSettings.staysOutside(own))
                seedNodes.add(other + ":" + UserNodeSettings.port(own));
        });
        return seedNodes;
    }

    /** All nodes stand in one place with a wired network of 1 Gbit/s; without a word about links they are ideal. */
    public ClusterPlan lan() {
        return uplinks("lan-1g");
    }

    /** How each node is attached that says nothing else. */
    public ClusterPlan uplinks(String profile) {
        uplink = uplinkProfile(profile);
        return this;
    }

    /** How one node is attached. */
    public ClusterPlan uplink(String node, String profile) {
        uplinks.put(node, uplinkProfile(profile));
        return this;
    }

    /** Both directions between two nodes, in place of how they are attached. */
    public ClusterPlan link(String one, String other, String profile) {
        return link(one, other, uplinkProfile(profile));
    }

    public ClusterPlan link(String one, String other, LinkProfile profile) {
        links.add(new Pair(one, other, profile));
        links.add(new Pair(other, one, profile));
        return this;
    }

    /** Sets the device profile of all machines: the number of cores, and the cost of work. */
    public ClusterPlan device(String profile) {
        Config device =
                ConfigFactory.parseFile(Hardware.profile("devices", profile).toFile());
        costs = DeviceCosts.of(
                (int) device.getDouble("cores.value"), work -> device.getDouble("work-ns." + work + ".value"));
        return this;
    }

    /**
     * Has all nodes keep events and snapshots in one database, so that an entity finds them on whichever node it starts. An application whose settings name the
     * journal of a server, such as Cassandra, has it without this; any other keeps them on the disk of each node.
     */
    public ClusterPlan sharedJournal() {
        return config(UserNodeSettings.SHARED);
    }

    /** Sets the disk profile of all machines. */
    public ClusterPlan disk(String profile) {
        disk = DiskProfile.read(Hardware.profile("disks", profile));
        return this;
    }

    /** Does {@code what} at a moment after the start: a fault, or work; between steps. */
    public ClusterPlan at(Duration moment, Consumer<SimulatedCluster> what) {
        happenings.add(new Happening(moment, Duration.ZERO, what));
        return this;
    }

    /** Does {@code what} again and again, the first time after {@code period}; between steps. */
    public ClusterPlan every(Duration period, Consumer<SimulatedCluster> what) {
        if (period.isZero() || period.isNegative()) throw new IllegalArgumentException("a period of " + period);
        happenings.add(new Happening(period, period, what));
        return this;
    }

    /**
     * Adds a condition that must hold after every virtual second, and whenever the test has let time pass. Where it does not, {@link CheckFailed} ends the run.
     */
    public ClusterPlan check(String check, Predicate<SimulatedCluster> holds) {
        if (checks.put(check, holds) != null) throw new IllegalArgumentException("two checks '" + check + "'");
        return this;
    }

    /** How long a step may take of processor time; 5 s when not stated. */
    public ClusterPlan longestStep(Duration limit) {
        longestStep = limit;
        return this;
    }

    /** Sets the recorder that hears every event, such as one with a trace file. */
    public ClusterPlan recorder(TraceRecorder other) {
        recorder = other;
        return this;
    }

    /**
     * No message but Akka's own may be lost on a node that is up: sent to an actor of the same node that has ended, dropped
     * by a queue that is full, or left unhandled. What goes to another node, comes from one, or is too late for an ask or for
     * an actor without a name of its own may be. Looked at as a {@link #check}; the first that was lost is named.
     */
    public ClusterPlan noDeadLetters() {
        noDeadLetters = true;
        return this;
    }

    /**
     * No actor of the application, singletons and sharded entities included, may throw an exception, as it is made or over a message: a typed actor ends by that,
     * with nothing but a line in the log. One from which {@code Behaviors.supervise} restarts or resumes does not count; one of a classic actor does, whatever its parent decides. Looked at as a {@link #check}; the first is named.
     *
     * @param except classes of exceptions that may, also as the cause of another
     */
    @SafeVarargs
    public final ClusterPlan noActorFailures(Class<? extends Throwable>... except) {
        mayBeThrown = new ArrayList<>();
        for (Class<? extends Throwable> type : except) mayBeThrown.add(type);
        return this;
    }

    /** Calls {@code listener} with the cluster when it is started. */
    public ClusterPlan whenStarted(Consumer<SimulatedCluster> listener) {
        started.add(listener);
        return this;
    }

    /**
     * Switches all nodes on and lets each make its actor system, which takes a few microseconds of virtual time.
     *
     * @throws IllegalStateException when the JVM was not started for simulation; it says with which options it must be
     */
    public SimulatedCluster start() {
        Jvm.require();
        if (nodes.isEmpty()) throw new IllegalStateException("a cluster without nodes");
        SimulatedCluster cluster = new SimulatedCluster(this);
        try {
            for (Consumer<SimulatedCluster> listener : started) listener.accept(cluster);
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    private static LinkProfile uplinkProfile(String profile) {
        return LinkProfile.read(Hardware.profile("uplinks", profile));
    }
}
