package dev.darm.sim.weave;

import java.io.IOException;
import java.net.ProtocolFamily;
import java.net.SocketAddress;
import java.net.http.HttpClient;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Ways out of a world: taken in one, they fail its run; outside they lead where they always did. */
public final class Leaks {

    private Leaks() {}

    /** Fails the run of the calling thread, if it belongs to one, because {@code what} leaves it. */
    public static void refuse(String what) {
        Surroundings here = WorldThread.here();
        if (here != null) throw LostClasses.leak(here, what + callers());
    }

    /** Who wants it, and for which line of the application: in the stack that may be thirty frames down. */
    private static String callers() {
        List<StackWalker.StackFrame> frames = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(all -> all.dropWhile(frame -> frame.getClassName().startsWith(Leaks.class.getPackageName() + "."))
                        .toList());
        if (frames.isEmpty()) return "";
        String user = frames.stream()
                .skip(1)
                .filter(frame -> Origin.of(frame.getDeclaringClass()) == Origin.APPLICATION
                        && !frame.getClassName().startsWith("dev.darm.sim."))
                .findFirst()
                .or(() -> nextLibrary(frames))
                .map(frame -> " for " + frame.toStackTraceElement())
                .orElse("");
        return ", which " + frames.getFirst().getClassName() + " wants" + user + ",";
    }

    /** Where no line of the application is on the stack, the library that uses the first one tells what this is about: a driver of a database behind Netty. */
    private static Optional<StackWalker.StackFrame> nextLibrary(List<StackWalker.StackFrame> frames) {
        String first = frames.getFirst().getClassName().replaceFirst("^(\\w+\\.\\w+\\.).*", "$1");
        return frames.stream()
                .filter(frame -> Stream.of(first, "java.", "jdk.", "scala.", "dev.darm.")
                        .noneMatch(frame.getClassName()::startsWith))
                .findFirst();
    }

    public static final class Sockets {
        private Sockets() {}

        public static SocketChannel open() throws IOException {
            refuse("a socket");
            return SocketChannel.open();
        }

        public static SocketChannel open(ProtocolFamily family) throws IOException {
            refuse("a socket");
            return SocketChannel.open(family);
        }

        public static SocketChannel open(SocketAddress address) throws IOException {
            refuse("a socket");
            return SocketChannel.open(address);
        }
    }

    public static final class ServerSockets {
        private ServerSockets() {}

        public static ServerSocketChannel open() throws IOException {
            refuse("a server socket");
            return ServerSocketChannel.open();
        }

        public static ServerSocketChannel open(ProtocolFamily family) throws IOException {
            refuse("a server socket");
            return ServerSocketChannel.open(family);
        }
    }

    public static final class AsynchronousSockets {
        private AsynchronousSockets() {}

        public static AsynchronousSocketChannel open() throws IOException {
            refuse("a socket");
            return AsynchronousSocketChannel.open();
        }

        public static AsynchronousSocketChannel open(AsynchronousChannelGroup group) throws IOException {
            refuse("a socket");
            return AsynchronousSocketChannel.open(group);
        }
    }

    public static final class AsynchronousServerSockets {
        private AsynchronousServerSockets() {}

        public static AsynchronousServerSocketChannel open() throws IOException {
            refuse("a server socket");
            return AsynchronousServerSocketChannel.open();
        }

        public static AsynchronousServerSocketChannel open(AsynchronousChannelGroup group) throws IOException {
            refuse("a server socket");
            return AsynchronousServerSocketChannel.open(group);
        }
    }

    public static final class Datagrams {
        private Datagrams() {}

        public static DatagramChannel open() throws IOException {
            refuse("a datagram socket");
            return DatagramChannel.open();
        }

        public static DatagramChannel open(ProtocolFamily family) throws IOException {
            refuse("a datagram socket");
            return DatagramChannel.open(family);
        }
    }

    public static final class Selectors {
        private Selectors() {}

        public static Selector open() throws IOException {
            refuse("a selector of sockets");
            return Selector.open();
        }
    }

    public static final class HttpClients {
        private HttpClients() {}

        public static HttpClient newHttpClient() {
            refuse("an HTTP client");
            return HttpClient.newHttpClient();
        }

        public static HttpClient.Builder newBuilder() {
            refuse("an HTTP client");
            return HttpClient.newBuilder();
        }
    }
}
