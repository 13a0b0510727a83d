package dev.darm.node;

import dev.darm.node.keys.KeyFolder;
import dev.darm.node.keys.UnusableKey;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** The checks before an actor system starts, each with the key to change and the code to end with. */
final class Preflight {

    private final NodeConfig config;

    private Preflight(NodeConfig config) {
        this.config = config;
    }

    /** Refuses a node that lacks a key, has a damaged one, or whose ports are taken. */
    static void check(NodeConfig config) {
        Preflight preflight = new Preflight(config);
        if (config.network().encrypted()) {
            preflight.requireKey(config.authorityFile());
            preflight.requireKey(config.certificateFile());
            preflight.requireKey(config.keyFile());
            preflight.requireUsable();
        }
        preflight.requirePort(config.network().self().port(), "port", "darm.network.port");
        preflight.requirePort(config.network().self().httpPort(), "http-port", "darm.network.http-port");
    }

    private void requireKey(Path file) {
        if (!Files.isReadable(file))
            throw new StartFailure(
                    ExitCode.NO_PERMISSION,
                    "%s %s, which node %s needs for mutual TLS on %s; make the keys of the deployment with: ./darm keys %s"
                            .formatted(
                                    Files.exists(file) ? "cannot read" : "there is no",
                                    file,
                                    config.node().name(),
                                    config.network().self().host(),
                                    config.file().getParent()));
    }

    private void requireUsable() {
        try {
            KeyFolder.requireUsable(config.keysFolder(), config.node().name(), Instant.now());
        } catch (UnusableKey e) {
            if (!(e instanceof UnusableKey.Ended))
                throw new StartFailure(ExitCode.NO_PERMISSION, String.valueOf(e.getMessage()), e);
            // a time server may yet set the clock, so it is tried again
            throw new StartFailure(
                    ExitCode.UNAVAILABLE,
                    "%s %s (or this machine's clock is wrong)"
                            .formatted(e.getMessage(), config.file().getParent()),
                    e);
        }
    }

    private void requirePort(int port, String entry, String key) {
        String host = config.network().bindHost();
        boolean udp = entry.equals("port") && config.network().transport() == NetworkSettings.Transport.AERON_UDP;
        InetSocketAddress address = new InetSocketAddress(host, port);
        // no fault of the settings, so that it is tried again: after a power cut a machine may be up before its router
        if (address.isUnresolved())
            throw new StartFailure(
                    ExitCode.UNAVAILABLE,
                    "the host '%s' of node %s does not resolve, or not yet"
                            .formatted(host, config.node().name()));
        try {
            if (udp) new DatagramSocket(address).close();
            else listen(address);
        } catch (BindException e) {
            String why = String.valueOf(e.getMessage());
            if (why.contains("assign"))
                throw new StartFailure(
                        ExitCode.UNAVAILABLE,
                        "%s is not an address of this machine, or not yet; expected one in darm.network.host or in the entry of %s in darm.cluster.nodes"
                                .formatted(host, config.node().name()),
                        e);
            throw new StartFailure(
                    ExitCode.UNAVAILABLE,
                    "port %d on %s is in use; stop what uses it, or change %s (or '%s' of %s in darm.cluster.nodes) in %s"
                            .formatted(
                                    port,
                                    host,
                                    key,
                                    entry,
                                    config.node().name(),
                                    config.file().getParent()),
                    e);
        } catch (IOException e) {
            throw new StartFailure(
                    ExitCode.UNAVAILABLE, "cannot listen on %s port %d: %s".formatted(host, port, e.getMessage()), e);
        }
    }

    /** With the address reusable, as Akka listens too, so that a connection in TIME_WAIT does not count as taken. */
    private static void listen(InetSocketAddress address) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
        }
    }
}
