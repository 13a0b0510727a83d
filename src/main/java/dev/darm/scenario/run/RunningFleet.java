package dev.darm.scenario.run;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.darm.crypto.PublicKey;
import dev.darm.crypto.SigningKey;
import dev.darm.fabric.wake.WakeWay;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.RuleSections;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.knowledge.Contradiction;
import dev.darm.node.GenesisRules;
import dev.darm.node.NodeConfig;
import dev.darm.node.NodeMaterial;
import dev.darm.node.NodeSettings;
import dev.darm.scenario.DeviceProfile;
import dev.darm.scenario.NodePlan;
import dev.darm.scenario.Plan;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.SitePlan;
import dev.darm.scenario.SwarmPlan;
import dev.darm.sim.clock.MachineTime;
import dev.darm.sim.disk.DiskProfile;
import dev.darm.sim.disk.DiskTime;
import dev.darm.sim.disk.ModelledDisk;
import dev.darm.sim.engine.DeviceCosts;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import dev.darm.sim.link.LinkProfile;
import dev.darm.sim.link.Network;
import dev.darm.sim.net.Wiring;
import dev.darm.sim.seed.Seeds;
import dev.darm.sim.trace.EventKind;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** The fleet of a scenario, built: machines, disks, clocks, links, keys and the genesis, and a node on each machine. */
final class RunningFleet implements Fleet {

    private static final int PORT = 25_520;
    private static final int HTTP_PORT = 8_558;
    private static final int SECRET = 32;
    private static final Config NO_SWARM = ConfigFactory.parseString("devices = 0");

    /** No simulated machine runs a sentence encoder. */
    private static final Config NO_ENCODER = ConfigFactory.parseString("darm.encoding.kind = ngram");

    /** Where machines stand that share no uplink; chance follows from the name. */
    private static final String ELSEWHERE = "here";

    /** Before the name of a site, so that none has that name. */
    static final String AT = "at ";

    /** A disk that takes no time and has room. */
    private static final DiskProfile NO_DISK = new DiskProfile(
            "none",
            1L << 40,
            4096,
            0,
            new DiskProfile.Spread(1, 1, 1),
            new DiskProfile.Transfer(0, Long.MAX_VALUE),
            new DiskProfile.Transfer(0, Long.MAX_VALUE));

    private final Scenario scenario;
    private final Plan plan;
    private final Engine engine;
    private final Map<String, LinkProfile> uplinks = new LinkedHashMap<>();
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final TreeMap<String, SimulatedNode> byName = new TreeMap<>();

    RunningFleet(Scenario scenario, Plan plan, Engine engine) {
        this.scenario = scenario;
        this.plan = plan;
        this.engine = engine;
    }

    @Override
    public Scenario scenario() {
        return scenario;
    }

    @Override
    public Plan plan() {
        return plan;
    }

    @Override
    public Engine engine() {
        return engine;
    }

    @Override
    public List<SimulatedNode> nodes() {
        return nodes;
    }

    @Override
    public SimulatedNode node(String name) {
        SimulatedNode node = byName.get(name);
        if (node == null) throw new IllegalArgumentException("no machine " + name + " in this run");
        return node;
    }

    List<String> names() {
        return scenario.names();
    }

    /** Builds everything; no machine is switched on yet. */
    void build(Network network, Wiring fabric, Observations seen) {
        Seeds seeds = engine.options().seed();
        connect(network);
        Map<String, NodeConfig> configs = new LinkedHashMap<>();
        for (NodePlan node : scenario.nodes()) configs.put(node.name(), config(node, 1));
        Map<String, SigningKey> keys = new LinkedHashMap<>();
        Genesis genesis = genesis(configs, keys, seeds);
        TreeMap<String, List<PublicKey>> authors = new TreeMap<>();
        keys.forEach((name, key) -> authors.put(name, List.of(key.publicKey())));
        for (NodePlan node : scenario.nodes()) {
            Machine machine = engine.machine(node.name(), costs(scenario.device(node.name())));
            MachineTime time = new MachineTime();
            machine.clock(time);
            NodeConfig first = Objects.requireNonNull(configs.get(node.name()));
            requireWakeable(node.name(), first);
            IntFunction<NodeConfig> of = version -> version == 1 ? first : config(node, version);
            SimulatedNode made = new SimulatedNode(
                    machine,
                    of,
                    new NodeMaterial(
                            genesis,
                            node.validator() ? Optional.ofNullable(keys.get(node.name())) : Optional.empty(),
                            Optional.ofNullable(keys.get(node.name())),
                            authors),
                    new SimulatedNode.Parts(time, disk(node, machine, seeds), fabric, seen));
            made.reaches(name -> {
                if (!network.isCut(node.name(), name)) node(name).wake();
            });
            nodes.add(made);
            byName.put(node.name(), made);
            if (node.validator())
                seen.seats.enrol(node.name(), made.key().orElseThrow().publicKey(), node.votingPower());
        }
    }

    private static DeviceCosts costs(DeviceProfile device) {
        return DeviceCosts.of(
                device.cores(), word -> device.nanos(DeviceProfile.Work.valueOf(word.toUpperCase(Locale.ROOT))));
    }

    private ModelledDisk disk(NodePlan node, Machine machine, Seeds seeds) {
        DiskProfile profile = node.disk().equals("none")
                ? NO_DISK
                : DiskProfile.read(scenario.home().resolve("hardware/disks/" + node.disk() + ".conf"));
        return new ModelledDisk(
                node.name(),
                profile,
                seeds.of("disk").of(node.name()),
                new DiskTime(engine),
                (now, operation, path, offset, bytes) -> engine.happened(
                        machine, EventKind.DISK, path, operation, (int) Math.min(Integer.MAX_VALUE, bytes)));
    }

    /**
     * Machines behind one uplink stand in a site of their own, all others in one together, each with its uplink; what a link of its own leads to
     * has that.
     */
    private void connect(Network network) {
        network.site(ELSEWHERE, LinkProfile.IDEAL);

        for (SitePlan site : scenario.sites())
            site.uplink().ifPresent(uplink -> network.site(AT + site.name(), profile(uplink)));
        for (NodePlan node : scenario.nodes()) {
            String site = scenario.behindOneUplink(node.name())
                    .map(shared -> AT + shared.name())
                    .orElse(ELSEWHERE);
            network.machine(node.name(), site, profile(node.uplink()));
        }
        for (String from : names())
            for (String to : names())
                for (var link : scenario.links().reversed()) {
                    if (from.equals(to) || !link.covers(from, to)) continue;
                    network.override(from, to, profile(link.uplink()));
                    break;
                }
    }

    /** The profile by which the machine {@code node} is attached. */
    LinkProfile uplinkOf(String node) {
        return profile(scenario.node(node).uplink());
    }

    private LinkProfile profile(String name) {
        return uplinks.computeIfAbsent(
                name, any -> LinkProfile.read(scenario.home().resolve("hardware/uplinks/" + name + ".conf")));
    }

    private Genesis genesis(Map<String, NodeConfig> configs, Map<String, SigningKey> keys, Seeds seeds) {
        List<ValidatorSet.Member> members = new ArrayList<>();
        Optional<RuleSections> rules = Optional.empty();
        String chain = scenario.name();
        for (NodePlan node : scenario.nodes()) {
            NodeConfig config = Objects.requireNonNull(configs.get(node.name()));
            chain = config.cluster().name();
            if (rules.isEmpty()) rules = Optional.of(GenesisRules.asked(config));
            byte[] secret = new byte[SECRET];
            seeds.of("keys").of(node.name()).generator().nextBytes(secret);
            SigningKey key = SigningKey.ofSecret(secret);
            keys.put(node.name(), key);
            if (!node.validator()) continue;
            members.add(new ValidatorSet.Member(node.name(), key.publicKey(), Math.toIntExact(node.votingPower())));
        }
        return Genesis.of(
                chain, Instant.ofEpochSecond(Engine.EPOCH_SECONDS), new ValidatorSet(members), rules.orElseThrow());
    }

    private NodeConfig config(NodePlan node, int wireVersion) {
        Config over = ConfigFactory.parseString("darm.memory.short-term.store = journal\ndarm.codec.wire-version = "
                        + wireVersion
                        + (wireVersion == 1
                                ? ""
                                : "\ndarm.knowledge.contradiction.newest-reader = " + Contradiction.LATEST_READER))
                .withFallback(node.settings())
                .withFallback(scenario.swarm()
                        .map(SwarmPlan::settings)
                        .orElse(NO_SWARM)
                        .atPath("darm.swarm"));
        if (node.file().isPresent()) {
            Path file = node.file().get();
            return NodeConfig.of(
                    over.withFallback(ConfigFactory.parseFile(file.toFile())).withFallback(NO_ENCODER), file);
        }
        return NodeConfig.of(over.withFallback(generated(node)).withFallback(NO_ENCODER), scenario.file());
    }

    /** A deployment need not say what its machines are, but a scenario does. */
    private void requireWakeable(String name, NodeConfig config) {
        Optional<String> refusal = Optional.ofNullable(config.cluster().wake().get(name))
                .flatMap(scenario.device(name).wake()::refusal);
        if (refusal.isPresent())
            throw new ConfigException.Generic(scenario.file() + ": " + name + ": " + refusal.get());
    }

    private Config generated(NodePlan node) {
        List<Map<String, Object>> all = new ArrayList<>();
        for (int i = 0; i < names().size(); i++) {
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("name", names().get(i));
            one.put("host", "10.0.%d.%d".formatted(i / 250, i % 250 + 1));
            one.put("port", PORT);
            one.put("http-port", HTTP_PORT);
            // SimWorld switches the machine on, so this is only to say that somebody can
            if (scenario.device(names().get(i)).wake().ways().stream().anyMatch(way -> way != WakeWay.RTC))
                one.put("wake", "script:/simulated");
            all.add(one);
        }
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("darm.node.name", node.name());
        settings.put(
                "darm.node.roles",
                node.roles().stream()
                        .map(role -> role.name().toLowerCase(Locale.ROOT))
                        .toList());
        settings.put("darm.cluster.name", scenario.name());
        settings.put("darm.cluster.nodes", all);
        settings.put("darm.network.trusted-network", "on");
        settings.put("darm.network.tls", "off");
        // a system that ends writes past its log, such as of each request that it leaves open
        settings.put("akka.stdout-loglevel", "ERROR");
        return ConfigFactory.parseMap(settings, "made for " + scenario.file());
    }

    /** Whether the node of that name hosts agents, so that documents and questions may go to it. */
    boolean hosts(String name) {
        return scenario.node(name).roles().contains(NodeSettings.Role.EDGE);
    }
}
