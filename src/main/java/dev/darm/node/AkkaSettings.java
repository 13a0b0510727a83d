package dev.darm.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.actor.Peers;
import dev.darm.settings.Checked;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The {@code akka.*} settings that follow from a node's {@code darm.*} settings: addresses, transport and keys, roles, and the patience of many nodes on one machine, or of a slow one. They go over whatever else a file says, so that {@code darm.network} cannot be
 * bypassed by chance.
 */
final class AkkaSettings {

    /** With more nodes on one machine they keep each other waiting longer than the usual times allow, most of all while each greets each by TLS. */
    private static final int CROWD = 6;

    /** For each node of such a machine, the least times in which nodes must have met and be heard steadily. */
    private static final Map<String, Duration> TO_MEET = Map.of(
            "akka.cluster.shutdown-after-unsuccessful-join-seed-nodes", Duration.ofSeconds(15),
            "akka.remote.artery.advanced.handshake-timeout", Duration.ofSeconds(5),
            "akka.cluster.failure-detector.acceptable-early-pause", Duration.ofSeconds(5));

    /** The same before one is given up. They are for a fleet on one machine: no network can be cut within it, and a node that ended is replaced by its next start. */
    private static final Map<String, Duration> TO_GIVE_UP = Map.of(
            "akka.cluster.failure-detector.acceptable-heartbeat-pause", Duration.ofSeconds(4),
            "akka.cluster.split-brain-resolver.stable-after", Duration.ofMillis(1500));

    /** A machine counts as one with a node for each second that it takes to read a node's settings, but with no more than these, for the process may have been suspended. */
    private static final int MOST_BY_READING = 25;

    /** From so long a reading on the machine is slow for good, and not only while nodes meet. Four nodes with a tenth of two processors took 23 s. */
    static final Duration SLOW_READING = Duration.ofSeconds(10);

    private AkkaSettings() {}

    static Config of(NodeConfig node) {
        Map<String, Object> akka = new LinkedHashMap<>();
        remoting(node, akka);
        if (!node.network().bindHost().equals(node.network().self().host())) {
            akka.put("akka.remote.artery.bind.hostname", node.network().bindHost());
            akka.put("akka.management.http.bind-hostname", node.network().bindHost());
        }
        cluster(node, akka);
        int crowd = node.cluster().nodes().size();
        if (isOnOneMachine(node) && crowd > CROWD) {
            lengthen(node, TO_MEET, crowd, akka);
            lengthen(node, TO_GIVE_UP, crowd, akka);
        }
        akka.put("akka.management.http.hostname", node.network().self().host());
        akka.put("akka.management.http.port", node.network().self().httpPort());
        // the gateway's own timeouts come first: they answer with what was late
        akka.put(
                "akka.http.server.request-timeout",
                node.gateway().longest().plusSeconds(10).toMillis() + " ms");
        // a connection is idle while it waits for an answer
        akka.put(
                "akka.http.server.idle-timeout",
                node.gateway().longest().plusSeconds(30).toMillis() + " ms");
        if (node.wireVersion() == 2)
            akka.put("akka.actor.serialization-bindings.\"dev.darm.codec.WireMessage\"", "darm-wire-2");
        akka.put("darm.data-folder", node.dataFolder().toString());
        akka.put("darm.keys-folder", node.keysFolder().toString());
        akka.put("darm.genesis-file", node.genesisFile().toString());
        return ConfigFactory.parseMap(akka, "derived from darm.*");
    }

    private static void remoting(NodeConfig node, Map<String, Object> akka) {
        NodeAddress self = node.network().self();
        akka.put("akka.remote.artery.canonical.hostname", self.uriHost());
        akka.put("akka.remote.artery.canonical.port", self.port());
        boolean encrypted = node.network().encrypted();
        akka.put(
                "akka.remote.artery.transport",
                switch (node.network().transport()) {
                    case TCP -> encrypted ? "tls-tcp" : "tcp";
                    case AERON_UDP -> "aeron-udp";
                });
        if (!encrypted) return;
        String keys = "akka.remote.artery.ssl.rotating-keys-engine.";
        akka.put(
                "akka.remote.artery.ssl.ssl-engine-provider",
                "akka.remote.artery.tcp.ssl.RotatingKeysSSLEngineProvider");
        akka.put(keys + "key-file", node.keyFile().toString());
        akka.put(keys + "cert-file", node.certificateFile().toString());
        akka.put(keys + "ca-cert-file", node.authorityFile().toString());
        akka.put(keys + "protocol", "TLSv1.3");
        akka.put(keys + "enabled-algorithms", List.of("TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256"));
    }

    private static void cluster(NodeConfig node, Map<String, Object> akka) {
        List<String> roles = new ArrayList<>();
        node.node().roles().forEach(role -> roles.add(Checked.word(role)));
        roles.add(Peers.NAME_ROLE + node.node().name());
        akka.put("akka.cluster.roles", roles);
    }

    /** The longer times of a node whose process took {@code reading} for its settings. */
    static Config forItsPace(NodeConfig node, Duration reading) {
        Map<String, Object> akka = new LinkedHashMap<>();
        int crowd = (int) Math.min(MOST_BY_READING, reading.toSeconds());
        lengthen(node, TO_MEET, crowd, akka);
        if (reading.compareTo(SLOW_READING) >= 0 && isOnOneMachine(node)) lengthen(node, TO_GIVE_UP, crowd, akka);
        return ConfigFactory.parseMap(akka, "derived from a slow start");
    }

    private static boolean isOnOneMachine(NodeConfig node) {
        return node.cluster().nodes().stream().map(NodeAddress::host).distinct().count() == 1;
    }

    private static void lengthen(NodeConfig node, Map<String, Duration> times, int crowd, Map<String, Object> akka) {
        new TreeMap<>(times).forEach((path, each) -> {
            Duration least = each.multipliedBy(crowd);
            if (!node.all().getString(path).equals("off")
                    && node.all().getDuration(path).compareTo(least) < 0) akka.put(path, least.toMillis() + " ms");
        });
    }
}
