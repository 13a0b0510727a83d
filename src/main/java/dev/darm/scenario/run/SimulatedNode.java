package dev.darm.scenario.run;

import akka.actor.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.crypto.SigningKey;
import dev.darm.gateway.port.GatewayDoor;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.TeamPort;
import dev.darm.ledger.block.Genesis;
import dev.darm.metrics.Meters;
import dev.darm.node.DarmNode;
import dev.darm.node.Nap;
import dev.darm.node.NodeConfig;
import dev.darm.node.NodeMaterial;
import dev.darm.sim.SimWorld;
import dev.darm.sim.clock.MachineClock;
import dev.darm.sim.clock.MachineTime;
import dev.darm.sim.disk.ModelledDisk;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import dev.darm.sim.net.LostMessages;
import dev.darm.sim.net.Wiring;
import dev.darm.sim.trace.EventKind;
import dev.darm.world.Disk;
import dev.darm.world.HttpCaller;
import dev.darm.world.Power;
import dev.darm.world.Unlikely;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A DARM node on a machine, kept running as a service manager would: when it ends by itself, it is started again. */
public final class SimulatedNode {

    /** The token of every simulated node. */
    static final String TOKEN = "simulated-token-0123456789abcdef";

    /** How long the service manager waits before it starts a node that ended, doubled each time up to the longest. */
    private static final long RESTART_AFTER = 2_000_000_000L;

    /** How long corrupted bytes may still come in: links hold them back, and actors that wait for something. */
    private static final long FORGED_NANOS = 60_000_000_000L;

    private static final long LONGEST_RESTART_AFTER = 60_000_000_000L;

    /** The messages of DARM's own protocols. */
    private static final Predicate<String> DARM = message -> message.startsWith("dev.darm.")
            && !message.startsWith("dev.darm.sim.")
            && !message.startsWith("dev.darm.scenario.");

    private static final Config OVERLAY =
            ConfigFactory.parseResources("dev/darm/sim/overlay.conf").resolve();

    /** The parts of a machine that a node runs on. */
    record Parts(MachineTime time, ModelledDisk disk, Wiring fabric, Observations seen) {}

    private final Engine engine;
    private final Machine machine;
    private final IntFunction<NodeConfig> configs;
    private final NodeMaterial material;
    private final Parts parts;
    private final EnumMap<Unlikely, Double> chances = new EnumMap<>(Unlikely.class);
    private final EnumMap<Unlikely, RandomGenerator> draws = new EnumMap<>(Unlikely.class);
    private Meters meters = new Meters();
    private SimWorld.Gauges gauges = now -> Power.UNKNOWN;
    private SimWorld.@Nullable Switches switches;
    private @Nullable HttpCaller servers;
    private int version = 1;
    private boolean wanted;
    private boolean asleep;

    /** Since when the node sleeps on a machine that stays on, or -1; and for how long it did so before. */
    private long dozesSince = -1;

    private long unplugged;
    private long unpluggedSince = -1;

    private long dozed;
    private long restartAfter = RESTART_AFTER;

    /** @param configs the node's configuration for a version of the wire */
    SimulatedNode(Machine machine, IntFunction<NodeConfig> configs, NodeMaterial material, Parts parts) {
        this.engine = machine.engine();
        this.machine = machine;
        this.configs = configs;
        this.material = material;
        this.parts = parts;
    }

    /** A node of its own, with a clock that is right, outside a scenario. */
    public static SimulatedNode of(
            Machine machine, NodeConfig config, NodeMaterial material, ModelledDisk disk, Wiring fabric) {
        MachineTime time = new MachineTime();
        machine.clock(time);
        return new SimulatedNode(
                machine, version -> config, material, new Parts(time, disk, fabric, new Observations(1)));
    }

    public String name() {
        return machine.name();
    }

    public Machine machine() {
        return machine;
    }

    public ModelledDisk disk() {
        return parts.disk();
    }

    /** The meters of the node since its last start, also when it is down now. */
    public Meters meters() {
        return meters;
    }

    MachineClock time() {
        return parts.time().clock();
    }

    Optional<SigningKey> key() {
        return material.signingKey();
    }

    String chainId() {
        return material.genesis().chainId();
    }

    Genesis genesis() {
        return material.genesis();
    }

    NodeConfig config() {
        return configs.apply(version);
    }

    boolean wanted() {
        return wanted;
    }

    /** From its next start the node can tell what its machine draws, and what feeds it. */
    void measures(SimWorld.Gauges power) {
        gauges = power;
    }

    /** From its next start the node reaches these servers outside the cluster. */
    void calls(HttpCaller outside) {
        servers = outside;
    }

    /** From its next start the node can wake others. */
    void reaches(SimWorld.Switches others) {
        switches = others;
    }

    /** Switches the machine on if its node sleeps, as a signal over the network would. */
    void wake() {
        engine.at(engine.localNow(), () -> {
            if (!asleep || !wanted || machine.alive()) return;
            engine.happened(machine, EventKind.NODE, name(), "woken", 0);
            machine.start(this::begin);
        });
    }

    /** From its next start the node speaks this version of the wire. */
    void speak(int wireVersion) {
        version = wireVersion;
    }

    /** The unlikely branch {@code point} of the code is taken with {@code probability} each time it is passed. */
    void chance(Unlikely point, double probability) {
        chances.put(point, probability);
    }

    /** Each node draws for each point from a generator of its own, so that one more point changes nothing for the others. */
    private boolean take(Unlikely point) {
        parts.seen().passed.merge(point, 1L, Long::sum);
        double chance = chances.getOrDefault(point, 0.0);
        if (chance == 0) return false;
        RandomGenerator draw = draws.computeIfAbsent(
                point,
                any -> engine.options()
                        .seed()
                        .of("chaos")
                        .of(name())
                        .of(point.word())
                        .generator());
        if (draw.nextDouble() >= chance) return false;
        parts.seen().fired.merge(point, 1L, Long::sum);
        engine.happened(machine, EventKind.FAULT, name(), point.word(), 0);
        return true;
    }

    /** Whatever made it restart slowly, or do what is unlikely, is over. */
    void calm() {
        restartAfter = RESTART_AFTER;
        chances.clear();
    }

    /** Switches the machine on. */
    public void start() {
        wanted = true;
        if (!machine.alive()) machine.start(this::begin);
    }

    private void begin() {
        machine.own(Wiring.class, parts.fabric());
        machine.own(Disk.class, parts.disk().mount());
        machine.own(SimWorld.Chances.class, this::take);
        machine.own(SimWorld.Gauges.class, gauges);
        if (switches != null) machine.own(SimWorld.Switches.class, switches);
        if (servers != null) machine.own(HttpCaller.class, servers);
        asleep = false;
        endDoze();
        unplugged = unpluggedNanos();
        unpluggedSince = -1;
        parts.seen().begins(name(), engine.localNow());
        meters = new Meters();
        machine.own(Meters.class, meters);
        int incarnation = machine.incarnation();
        try {
            DarmNode node = DarmNode.start(config(), material, TOKEN, OVERLAY);
            machine.own(DarmNode.class, node);
            Witness.on(node.system(), name(), engine, parts.seen());
            LostMessages.watch(
                    node.system(),
                    name(),
                    engine,
                    DARM,
                    () -> parts.seen().forgedSince(Math.max(0, engine.now() - FORGED_NANOS)),
                    parts.seen()::lost);
            node.ended().whenComplete((done, failure) -> {
                Optional<Duration> nap = node.nap();
                nap.ifPresent(lasting -> parts.seen().asleep(name(), engine.localNow(), lasting));
                if (node.isSentAway()) {
                    wanted = false;
                    parts.seen().sentAway(name(), engine.localNow());
                }
                ended(incarnation, nap.isPresent() ? "the node sleeps" : "the node ended", nap);
            });
        } catch (RuntimeException e) {
            ended(incarnation, String.valueOf(e.getMessage()), Optional.empty());
        }
    }

    private void ended(int incarnation, String why, Optional<Duration> nap) {
        if (machine.incarnation() != incarnation) return;
        engine.happened(machine, EventKind.NODE, name(), why, 0);
        engine.at(engine.localNow(), () -> {
            if (!machine.runs(incarnation)) return;
            machine.crash();
            parts.disk().unmount(engine.now());
            if (!wanted) return;
            asleep = nap.isPresent();
            if (asleep && !Nap.switchesOff(config())) dozesSince = engine.now();
            engine.at(engine.now() + nap.map(Duration::toNanos).orElse(restartAfter), () -> {
                // whoever started it meanwhile has ended this wait: its next nap has an alarm of its own
                if (wanted && !machine.alive() && machine.incarnation() == incarnation) machine.start(this::begin);
            });
            if (nap.isPresent()) return;
            restartAfter = Math.min(2 * restartAfter, LONGEST_RESTART_AFTER);
        });
    }

    /** For how long its machine has been on since the run began: without a command that switches it off, also while the node sleeps. */
    long onNanos() {
        return machine.upNanos() + dozed + (dozesSince < 0 ? 0 : engine.now() - dozesSince);
    }

    /** Its machine has no power until it starts again. */
    void losePower() {
        crash();
        if (unpluggedSince < 0) unpluggedSince = engine.now();
    }

    /** For how long its machine has had no power since the run began. */
    long unpluggedNanos() {
        return unplugged + (unpluggedSince < 0 ? 0 : engine.now() - unpluggedSince);
    }

    private void endDoze() {
        if (dozesSince >= 0) dozed += engine.now() - dozesSince;
        dozesSince = -1;
    }

    /** Cuts the power: nothing is flushed, what was not synced may be lost. */
    public void crash() {
        endDoze();
        wanted = false;
        machine.crash();
        parts.disk().crash(engine.now());
    }

    /** Cuts the power, and a {@link Stranger} has the node's address until it starts again. */
    void replaceByStranger() {
        crash();
        machine.start(() -> {
            machine.own(Wiring.class, parts.fabric());
            machine.own(ActorSystem.class, Stranger.begin(config(), OVERLAY));
        });
    }

    /** Leaves the cluster and stops, as for an upgrade. */
    public void stop() {
        wanted = false;
        DarmNode node = node();
        if (node != null) machine.submit(machine.incarnation(), node::stop);
        else crash();
    }

    /** The running node, or null. */
    public @Nullable DarmNode node() {
        return machine.alive() ? machine.belonging(DarmNode.class) : null;
    }

    /** The port for requests to the node, to be called in a step of its machine; null while the node is down or starting. */
    public @Nullable GatewayPort port() {
        DarmNode node = node();
        if (node == null) return null;
        try {
            return GatewayDoor.of(node.system()).port();
        } catch (Refusal starting) {
            return null;
        }
    }

    /** Gives {@code work} the node's teams and models in a step of its machine; nothing happens while the node is down or starting. */
    void withTeams(Consumer<TeamPort> work) {
        machine.submit(machine.incarnation(), () -> {
            DarmNode node = node();
            if (node != null && port() != null)
                work.accept(GatewayDoor.of(node.system()).teams());
        });
    }
}
