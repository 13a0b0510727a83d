package dev.darm.sim.weave;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Calls that are left as they are, but first ask {@link Leaks#refuse}: in a world they fail its run. */
final class Refused {

    private static final String CONSTRUCTOR = "<init>";

    private static final String WATCH = "a watch on real files (a timer that reads them does without one)";

    /** The refused calls in words, by class and method. */
    private static final Map<String, Map<String, String>> CALLS = new TreeMap<>(Map.ofEntries(
            Map.entry("java/net/Socket", Map.of(CONSTRUCTOR, "a socket", "connect", "a socket")),
            Map.entry("javax/net/SocketFactory", Map.of("createSocket", "a socket")),
            Map.entry("javax/net/ssl/SSLSocketFactory", Map.of("createSocket", "a socket")),
            Map.entry("javax/net/ServerSocketFactory", Map.of("createServerSocket", "a server socket")),
            Map.entry("javax/net/ssl/SSLServerSocketFactory", Map.of("createServerSocket", "a server socket")),
            Map.entry("java/net/MulticastSocket", Map.of(CONSTRUCTOR, "a datagram socket")),
            Map.entry("com/sun/net/httpserver/HttpServer", Map.of("create", "a server socket")),
            Map.entry("com/sun/net/httpserver/HttpsServer", Map.of("create", "a server socket")),
            Map.entry("java/net/ServerSocket", Map.of(CONSTRUCTOR, "a server socket")),
            Map.entry("java/net/DatagramSocket", Map.of(CONSTRUCTOR, "a datagram socket")),
            Map.entry(
                    "java/nio/channels/spi/SelectorProvider",
                    Map.of(
                            "openSelector",
                            "a selector of sockets",
                            "openSocketChannel",
                            "a socket",
                            "openServerSocketChannel",
                            "a server socket",
                            "openDatagramChannel",
                            "a datagram socket")),
            Map.entry("java/nio/channels/Pipe", Map.of("open", "a pipe of the system (a BlockingQueue is simulated)")),
            Map.entry(
                    "java/nio/channels/AsynchronousFileChannel",
                    Map.of("open", "a file that real threads work on (FileChannel does without them)")),
            Map.entry("java/nio/file/WatchService", Map.of("take", WATCH, "poll", WATCH)),
            Map.entry("java/lang/ProcessBuilder", Map.of("start", "a process")),
            Map.entry("java/lang/Runtime", Map.of("exec", "a process"))));

    private Refused() {}

    /** The classes whose calls are looked at. */
    static Set<String> owners() {
        return CALLS.keySet();
    }

    /** A description of what leaves the world by this call; null when nothing does. */
    static @Nullable String reason(InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        String name = call.name().stringValue();
        Map<String, String> known = CALLS.get(owner);
        if (known == null) return null;
        return !name.equals(CONSTRUCTOR) || call.opcode() == Opcode.INVOKESPECIAL ? known.get(name) : null;
    }
}
