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

/**
 * The {@code akka.*} settings that follow from a node's {@code darm.*} settings: addresses, transport and keys, roles, and the patience of many nodes on one machine. They go over whatever else a file says, so that {@code darm.network} cannot be
 * bypassed by chance.
 */
final class AkkaSettings {

    /** With more nodes on one machine they keep each other waiting longer than the usual times allow, most of all while each greets each by TLS. */
    private static final int CROWD = 6;

    /** Each is at least so long for each node of such a machine. No network can be cut within it, and a node that ended is replaced by its next start. */
    private static final Map<String, Duration> PATIENCE_FOR_EACH = Map.of(
            "akka.cluster.failure-detector.acceptable-heartbeat-pause", Duration.ofSeconds(4),
            "akka.cluster.split-brain-resolver.stable-after", Duration.ofMillis(1500),
            "akka.cluster.shutdown-after-unsuccessful-join-seed-nodes", Duration.ofSeconds(15),
            "akka.remote.artery.advanced.handshake-timeout", Duration.ofSeconds(5));

    private AkkaSettings() {}

    static Config of(NodeConfig node) {
        Map<String, Object> akka = new LinkedHashMap<>();
        remoting(node, akka);
        if (!node.network().bindHost().equals(node.network().self().host())) {
            akka.put("akka.remote.artery.bind.hostname", node.network().bindHost());
            akka.put("akka.management.http.bind-hostname", node.network().bindHost());
        }
        cluster(node, akka);
        patience(node, akka);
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

    private static void patience(NodeConfig node, Map<String, Object> akka) {
        List<NodeAddress> nodes = node.cluster().nodes();
        if (nodes.size() <= CROWD
                || nodes.stream().map(NodeAddress::host).distinct().count() > 1) return;
        PATIENCE_FOR_EACH.forEach((path, each) -> {
            Duration least = each.multipliedBy(nodes.size());
            if (!node.all().getString(path).equals("off")
                    && node.all().getDuration(path).compareTo(least) < 0) akka.put(path, least.toMillis() + " ms");
        });
    }
}
