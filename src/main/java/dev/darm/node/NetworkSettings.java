package dev.darm.node;

import com.typesafe.config.Config;
import dev.darm.settings.Checked;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;

/**
 * {@code darm.network}: where the node listens and how it speaks to the others.
 *
 * @param self this node's own addresses
 * @param bindHost what it listens on: its host, or every address where the host is a name that only this machine maps to
 *     loopback
 * @param transport what carries messages between nodes
 * @param encrypted whether mutual TLS is on: the outcome of {@code tls} and the transport
 */
public record NetworkSettings(NodeAddress self, String bindHost, Transport transport, boolean encrypted) {

    /** The transport of messages between nodes. */
    public enum Transport {
        /** Artery over TCP, with mutual TLS unless it is turned off: on loopback too, where other users of the machine are. */
        TCP,
        /** Artery over Aeron: no encryption. */
        AERON_UDP
    }

    private static final String EVERY_ADDRESS = "0.0.0.0";

    private enum Tls {
        AUTO,
        ON,
        OFF
    }

    /** Whether the node takes {@code port} of 127.0.0.1. */
    public boolean listensOnLoopback(int port) {
        return (self.port() == port || self.httpPort() == port)
                && List.of("127.0.0.1", "localhost", EVERY_ADDRESS).contains(bindHost);
    }

    /** Reads the keys below {@code darm}; {@code self} is one of the nodes of {@code cluster}. */
    public static NetworkSettings of(Config darm, ClusterSettings cluster, NodeAddress self) {
        Checked network = Checked.section(darm, "network");
        Transport transport = network.choice("transport", Transport.class);
        Tls tls = network.choice("tls", Tls.class);
        boolean loopback = cluster.onLoopback();
        String bindHost = !loopback && isLoopback(self.host()) ? EVERY_ADDRESS : self.host();
        boolean open = !loopback && !network.flag("trusted-network");
        if (transport == Transport.AERON_UDP) {
            if (tls == Tls.ON) throw network.bad("tls", "auto or off, for aeron-udp has no encryption");
            if (open)
                throw network.bad(
                        "transport",
                        "tcp, for %s is not loopback and aeron-udp has no encryption (darm.network.trusted-network = on"
                                        .formatted(self.host())
                                + " allows it where every machine on the network may control the cluster)");
            return new NetworkSettings(self, bindHost, transport, false);
        }
        if (tls == Tls.OFF && open)
            throw network.bad(
                    "tls",
                    "auto or on, for %s is not loopback and without TLS anyone there could join"
                            .formatted(self.host()));
        return new NetworkSettings(self, bindHost, transport, tls != Tls.OFF);
    }

    /** Whether {@code host} names this machine only. A name that does not resolve is taken for a foreign one. */
    static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /**
     * Whether {@code host} may be the name of this machine that its own {@code /etc/hosts} maps to loopback, as Debian writes
     * it ({@code 127.0.1.1 pi1}): the others know that name by another address.
     */
    static boolean isNameForOthers(String host) {
        if (host.toLowerCase(Locale.ROOT).matches("(.*\\.)?(ip6-)?(localhost|loopback)(\\..*)?")) return false;
        try {
            InetAddress.ofLiteral(host);
            return false;
        } catch (IllegalArgumentException e) {
            return true;
        }
    }
}
