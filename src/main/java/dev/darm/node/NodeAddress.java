package dev.darm.node;

/**
 * The address of a node.
 *
 * @param name its {@code darm.node.name}
 * @param host a name or address that the other nodes reach it at
 * @param port for messages between nodes
 * @param httpPort for HTTP
 */
public record NodeAddress(String name, String host, int port, int httpPort) {

    public NodeAddress {
        host = host.replaceFirst("^\\[(.*)]$", "$1");
    }

    /** The host as it stands in a URI: an IPv6 address in brackets. */
    String uriHost() {
        return host.contains(":") ? "[" + host + "]" : host;
    }

    /** Where its HTTP is, such as {@code http://127.0.0.1:8551}. */
    public String httpAddress() {
        return "http://" + uriHost() + ":" + httpPort;
    }
}
