package dev.darm.sim;

import akka.dispatch.ExecutorServiceConfigurator;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import dev.darm.sim.engine.MachineExecutors;
import dev.darm.sim.net.NodeDiscovery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * The settings of a node that is no node of DARM: those of the user's program as in production, with what a simulated node
 * has different laid over them.
 */
final class UserNodeSettings {

    private static final int PORT = 25520;
    private static final String PORT_PATH = "akka.remote.artery.canonical.port";

    private static final String DEFAULTS = """
            akka.actor.provider = cluster
            akka.loglevel = WARNING
            akka.stdout-loglevel = WARNING
            akka.loggers = ["akka.event.slf4j.Slf4jLogger"]
            akka.logging-filter = "akka.event.slf4j.Slf4jLoggingFilter"
            """;

    private static final String PROVIDER = "akka.actor.provider";
    private static final Pattern OUTSIDE = Pattern.compile("local|remote|.*\\.(?:Local|Remote)ActorRefProvider");

    private static final String MANAGEMENT_HOST = "akka.management.http.hostname";

    private static final String BOOTSTRAP_DISCOVERY =
            "akka.management.cluster.bootstrap.contact-point-discovery.discovery-method";

    private static final String AGGREGATED = "akka.discovery.aggregate.discovery-methods";

    /** The methods of discovery that ask a server. */
    private static final Pattern OF_A_SERVICE = Pattern.compile("dns|kubernetes|aws|azure|consul|marathon|eureka");

    private static final String ARTERY = "akka.remote.artery.enabled";
    private static final String INSTRUMENTS = "akka.remote.artery.advanced.instruments";

    private static final String EXIT = "akka.coordinated-shutdown.exit-jvm";
    private static final Pattern EXECUTOR =
            Pattern.compile("(?:(?:default|fork-join|thread-pool|affinity-pool|virtual-thread)-executor)?");
    private static final String FIXED_POOL = ".thread-pool-executor.fixed-pool-size";

    private static final String JOURNAL = "akka.persistence.journal.plugin";

    private static final String SNAPSHOTS = "akka.persistence.snapshot-store.plugin";
    private static final String OPTIONAL = ".snapshot-is-optional";

    private static final String ON_ITS_DISK = """
            akka.persistence.journal.plugin = "darm.journal.segment"
            akka.persistence.snapshot-store.plugin = "darm.journal.snapshots"
            """;

    /** The settings by which a node has its events and snapshots in the database of all. */
    static final String SHARED = """
            akka.persistence.journal.plugin = "darm.sim.shared.events"
            akka.persistence.snapshot-store.plugin = "darm.sim.shared.snapshots"
            darm.sim.shared.events.class = "dev.darm.journal.SharedJournal"
            darm.sim.shared.snapshots.class = "dev.darm.journal.SharedSnapshotStore"
            """;

    /** The names and classes of journals that each node has by itself; all others are servers. */
    private static final Pattern OWN_JOURNAL =
            Pattern.compile("(?i)in-?mem|(?<!shared)leveldb(?![-.]shared)|testkit|segment");

    /** The packages of the usual plugins for servers. */
    private static final Pattern OF_A_SERVER = Pattern.compile("persistence[.](?:cassandra|jdbc|r2dbc)[.]");

    private final String node;
    private final Config stated;
    private final int port;
    private final List<String> seeds;

    /**
     * @param stated by the test for this node, which goes before what the program says
     * @param seeds the hosts and ports of the nodes that a new one asks to take it in
     */
    UserNodeSettings(String node, Config stated, List<String> seeds) {
        this.node = node;
        this.stated = stated;
        this.port = port(stated);
        this.seeds = List.copyOf(seeds);
    }

    /** The port of a node for which the test states {@code stated}. */
    static int port(Config stated) {
        return stated.hasPath(PORT_PATH) ? stated.getInt(PORT_PATH) : PORT;
    }

    /** The settings of a program that says nothing of them: those of {@code application.conf}. */
    static Config ofFiles() {
        return ConfigFactory.load(ConfigFactory.defaultApplication().withFallback(ConfigFactory.parseString(DEFAULTS)));
    }

    /** True when a system of these settings listens at a port. */
    static boolean isRemote(Config settings) {
        String provider = settings.hasPath(PROVIDER) ? settings.getString(PROVIDER) : "local";
        return !provider.equals("local") && !provider.endsWith(".LocalActorRefProvider");
    }

    /**
     * The settings of an actor system.
     *
     * @param given by the program; its own seed nodes, host and port are those of a real network, and do not count
     * @param before how far its port lies behind the first of the node: each of its systems has its own
     */
    Config of(String system, Config given, int before) {
        Config users = stated.withFallback(given).resolve();
        for (String setting : unheeded(users))
            LoggerFactory.getLogger(UserNodeSettings.class).warn("{}: {}", node, setting);
        boolean shared = hasServer(users);
        Config overlay = ConfigFactory.parseResources("dev/darm/sim/overlay.conf");
        Map<String, Object> place = new TreeMap<>();
        for (String which : List.of("canonical", "bind")) {
            place.put("akka.remote.artery." + which + ".hostname", node);
            place.put("akka.remote.artery." + which + ".port", port + before);
        }
        // Cluster Bootstrap looks for itself among the names that it is given
        if (users.hasPath(MANAGEMENT_HOST) && users.getString(MANAGEMENT_HOST).equals("<hostname>")
                || discoversOutside(users) && !stated.hasPath(MANAGEMENT_HOST)) place.put(MANAGEMENT_HOST, node);
        if (discoversOutside(users)) {
            place.put(BOOTSTRAP_DISCOVERY, "simulated");
            place.put("akka.discovery.simulated.class", "dev.darm.sim.net.NodeDiscovery");
            place.put(
                    NodeDiscovery.NODES,
                    seeds.stream()
                            .map(seed -> seed.substring(0, seed.lastIndexOf(':')))
                            .toList());
        }
        // System.exit has a node leave its cluster, as in production
        for (String hook : List.of(
                "akka.jvm-shutdown-hooks",
                "akka.coordinated-shutdown.run-by-jvm-shutdown-hook",
                "akka.coordinated-shutdown.terminate-actor-system"))
            place.put(hook, !users.hasPath(hook) || users.getBoolean(hook));
        if (!stated.hasPath("akka.cluster.seed-nodes"))
            place.put(
                    "akka.cluster.seed-nodes",
                    seeds.stream()
                            .map(other -> "akka://" + system + "@" + other)
                            .toList());
        return ConfigFactory.parseMap(place)
                .withFallback(overlay)
                .withFallback(
                        inThePlaceOfTheirs(ConfigFactory.parseString(shared ? SHARED : ON_ITS_DISK), users, given))
                // a program that parses its settings and does not load them leaves the libraries' to Akka
                .withFallback(plugins(users.withFallback(ConfigFactory.defaultReference()), shared))
                .withFallback(dispatchers(users, overlay.resolve()))
                .withFallback(users)
                .resolve();
    }

    /** The settings that do nothing in a run though a program may count on them, each in words. */
    static List<String> unheeded(Config users) {
        List<String> found = new ArrayList<>();
        if (isRemote(users) && users.hasPath(ARTERY) && !users.getBoolean(ARTERY))
            found.add(ARTERY + " is off, but only Artery is simulated: a node is at the port of " + PORT_PATH
                    + ", and no address with .tcp:// reaches it");
        if (users.hasPath(INSTRUMENTS) && !users.getStringList(INSTRUMENTS).isEmpty())
            found.add("the classes of " + INSTRUMENTS + " are not called in a run");
        for (String path : sections(users, "executor")) {
            String name = users.getString(path + ".executor");
            if (!EXECUTOR.matcher(name).matches() && isExecutor(name) && !name.startsWith("dev.darm.sim.engine."))
                found.add("the executor " + name + " of " + path + " gives way to the simulator's;"
                        + " a dispatcher whose type is a class of yours is kept");
        }
        return found;
    }

    /** The name by which an actor system finds its own journal again after a restart: the folder of LevelDB, or else its own. */
    String journalName(String system, Config given) {
        Config users = stated.withFallback(given).resolve();
        String plugin = plugin(users, JOURNAL);
        if (!plugin.contains("leveldb")) return "system " + system;
        return "folder " + (users.hasPath(plugin + ".dir") ? users.getString(plugin + ".dir") : "journal");
    }

    /** The {@code before} with which {@link #of} made {@code settings}. */
    int portsBefore(Config settings) {
        return settings.getInt(PORT_PATH) - port;
    }

    /** Whether the process is to end with its actor system, whatever else it does. */
    boolean exitsWithItsSystem(Config given) {
        Config users = stated.withFallback(given).resolve();
        return users.hasPath(EXIT) && users.getBoolean(EXIT);
    }

    private static boolean discoversOutside(Config users) {
        if (!users.hasPath(BOOTSTRAP_DISCOVERY)) return false;
        String method = users.getString(BOOTSTRAP_DISCOVERY);
        // the name of the section stands for the method that it chooses
        String chosen = users.hasPath(method + ".method") ? users.getString(method + ".method") : method;
        List<String> asked = chosen.equals("aggregate") && users.hasPath(AGGREGATED)
                ? users.getStringList(AGGREGATED)
                : List.of(chosen);
        return asked.stream().anyMatch(OF_A_SERVICE.asPredicate());
    }

    /**
     * The simulated journal and snapshot store, with what Akka looks for in the sections of the user's: event adapters, and whether a snapshot may be unreadable. The user's
     * are not started.
     */
    private static Config inThePlaceOfTheirs(Config instead, Config users, Config given) {
        // a test that asks for the shared journal has named that one
        Config naming = plugin(users, JOURNAL).equals(instead.getString(JOURNAL)) ? given : users;
        String own = plugin(naming, JOURNAL);
        String store = plugin(naming, SNAPSHOTS);
        Config all = instead.withFallback(without(own, "akka.persistence.journal.auto-start-journals", users))
                .withFallback(without(store, "akka.persistence.snapshot-store.auto-start-snapshot-stores", users));
        if (!store.isEmpty() && users.hasPath(store + OPTIONAL))
            all = all.withValue(instead.getString(SNAPSHOTS) + OPTIONAL, users.getValue(store + OPTIONAL));
        for (String key : List.of(".event-adapters", ".event-adapter-bindings"))
            if (!own.isEmpty() && users.hasPath(own + key))
                all = all.withValue(instead.getString(JOURNAL) + key, users.getValue(own + key));
        return all;
    }

    private static Config without(String plugin, String list, Config users) {
        if (!users.hasPath(list)) return ConfigFactory.empty();
        return ConfigFactory.parseMap(Map.of(
                list,
                users.getStringList(list).stream()
                        .filter(one -> !one.equals(plugin))
                        .toList()));
    }

    /** Whether the test says of this node that it is no member of a cluster, as a client is none. */
    boolean staysOutside() {
        return staysOutside(stated);
    }

    static boolean staysOutside(Config stated) {
        return stated.hasPath(PROVIDER)
                && OUTSIDE.matcher(stated.getString(PROVIDER)).matches();
    }

    private static String plugin(Config settings, String path) {
        // an object there is no fault to Akka as long as each actor names its own
        return settings.hasPath(path) && settings.getValue(path).valueType() == ConfigValueType.STRING
                ? settings.getString(path)
                : "";
    }

    private static boolean hasServer(Config users) {
        String plugin = plugin(users, JOURNAL);
        if (plugin.isEmpty()) return false;
        return !OWN_JOURNAL
                .matcher(users.hasPath(plugin + ".class") ? users.getString(plugin + ".class") : plugin)
                .find();
    }

    /** Every dispatcher of the user's hands its work to the machine; one of a class of their own stays of that. */
    private static Config dispatchers(Config users, Config overlay) {
        Config redirected = ConfigFactory.empty();
        for (String path : sections(users, "executor")) {
            if (!isExecutor(users.getString(path + ".executor"))) continue;
            String type = users.hasPath(path + ".type") ? users.getString(path + ".type") : "";
            // those of Akka and of the journal wait for other things here than on a real machine
            if (!overlay.hasPath(path) && !type.equals("PinnedDispatcher") && hasFixedPool(users, path))
                redirected =
                        redirected.withValue(path + "." + MachineExecutors.THREADS, users.getValue(path + FIXED_POOL));
            ConfigValue executor = ConfigValueFactory.fromAnyRef("dev.darm.sim.engine.MachineExecutors");
            redirected = redirected
                    .withValue(path + ".executor", executor)
                    .withValue(path + ".type", ConfigValueFactory.fromAnyRef(type.contains(".") ? type : "Dispatcher"))
                    .withValue(path + ".throughput", ConfigValueFactory.fromAnyRef(1));
        }
        return redirected;
    }

    /** A program may have an "executor" of its own among its settings. */
    private static boolean isExecutor(String name) {
        try {
            return EXECUTOR.matcher(name).matches()
                    || ExecutorServiceConfigurator.class.isAssignableFrom(
                            Class.forName(name, false, Thread.currentThread().getContextClassLoader()));
        } catch (ClassNotFoundException noClass) {
            return false;
        }
    }

    private static boolean hasFixedPool(Config users, String path) {
        return users.getString(path + ".executor").equals("thread-pool-executor")
                && users.hasPath(path + FIXED_POOL)
                && !users.getString(path + FIXED_POOL).equals("off");
    }

    /** Stores of durable state on a server go to the database of all; with the journal so do all read journals, and the servers' journals that actors name. */
    private static Config plugins(Config users, boolean shared) {
        Map<String, String> classes = new TreeMap<>();
        for (String path : sections(users, "class")) {
            String name = users.getString(path + ".class");
            boolean server = OF_A_SERVER.matcher(name).find();
            String instead = "";
            if (server && name.endsWith("StateStoreProvider")) instead = "SharedStateStore";
            else if (shared && name.endsWith("ReadJournalProvider")) instead = "SharedReadJournal";
            else if (shared && server && name.endsWith("Journal")) instead = "SharedJournal";
            else if (shared && server && name.endsWith("SnapshotStore")) instead = "SharedSnapshotStore";
            if (!instead.isEmpty()) classes.put(path + ".class", "dev.darm.journal." + instead);
        }
        return ConfigFactory.parseMap(classes);
    }

    /** The paths of the sections in which {@code key} is a text. */
    private static List<String> sections(Config users, String key) {
        List<String> paths = new ArrayList<>();
        find("", users.root(), key, paths);
        return paths;
    }

    private static void find(String path, ConfigObject object, String wanted, List<String> found) {
        for (Map.Entry<String, ConfigValue> entry : new TreeMap<>(object).entrySet()) {
            String key = ConfigUtil.joinPath(entry.getKey());
            String below = path.isEmpty() ? key : path + "." + key;
            if (!(entry.getValue() instanceof ConfigObject child)) continue;
            ConfigValue value = child.get(wanted);
            if (value != null && value.valueType() == ConfigValueType.STRING) found.add(below);
            find(below, child, wanted, found);
        }
    }
}
