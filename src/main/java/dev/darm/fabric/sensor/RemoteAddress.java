package dev.darm.fabric.sensor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;

/**
 * The place of a device on the network, without the secrets that stood in its address.
 *
 * @param host its name or number
 * @param port that it listens on
 * @param part of the device that is meant, such as a port of a switch; empty when the address names none
 */
record RemoteAddress(String host, int port, String part) {

    /** @throws IllegalArgumentException when {@code address} has no host; its words show nothing secret of it */
    static RemoteAddress of(URI address, int usualPort) {
        String host = address.getHost();
        if (host == null)
            throw new IllegalArgumentException("an address that begins with " + address.getScheme()
                    + ":// goes on with a host, of letters, digits, dots and hyphens");
        String path = address.getPath();
        return new RemoteAddress(
                host,
                address.getPort() < 0 ? usualPort : address.getPort(),
                path.startsWith("/") ? path.substring(1) : path);
    }

    /** @throws IOException when no host has this name */
    InetAddress resolved() throws IOException {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new IOException("there is no host " + host, e);
        }
    }

    /** Whether it is on another machine, and so the same device for all that name it so. */
    boolean isElsewhere() {
        return !host.matches("localhost|127\\..*|\\[?::1]?");
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
