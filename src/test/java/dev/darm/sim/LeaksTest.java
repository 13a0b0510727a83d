package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.sun.net.httpserver.HttpServer;
import dev.darm.sim.engine.SimulationFailed;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("process")
@Tag("simulated")
class LeaksTest {

    private interface Leak {
        Object spring() throws Exception;
    }

    private static final Map<String, Leak> LEAKS = new LinkedHashMap<>();

    static {
        LEAKS.put("socket channel", SocketChannel::open);
        LEAKS.put("connected channel", () -> SocketChannel.open(new InetSocketAddress("127.0.0.1", 1)));
        LEAKS.put("SelectorProvider", () -> SelectorProvider.provider().openSelector());
        LEAKS.put("asynchronous socket", AsynchronousSocketChannel::open);
        LEAKS.put("Socket", () -> new Socket());
        LEAKS.put("SocketFactory", () -> SocketFactory.getDefault().createSocket());
        LEAKS.put("channel of a family", () -> SocketChannel.open(StandardProtocolFamily.INET));
        LEAKS.put("MulticastSocket", () -> new MulticastSocket(null));
        LEAKS.put("HttpServer", () -> HttpServer.create());
        LEAKS.put("ServerSocket", () -> new ServerSocket());
        LEAKS.put("DatagramSocket", () -> new DatagramSocket());
        LEAKS.put("HTTP client", () -> HttpClient.newHttpClient());
        LEAKS.put("URL", () -> URI.create("http://127.0.0.1:1/").toURL().openConnection());
        LEAKS.put("Pipe", () -> Pipe.open().sink());
        LEAKS.put("AsynchronousFileChannel", () -> AsynchronousFileChannel.open(Path.of("pom.xml")));
        LEAKS.put("WatchService", () -> {
            try (WatchService watch = FileSystems.getDefault().newWatchService()) {
                return String.valueOf(watch.poll());
            }
        });
        LEAKS.put("process", () -> new ProcessBuilder("true").start());
    }

    static Stream<String> leaks() {
        return LEAKS.keySet().stream();
    }

    private static Leak leak(String name) {
        return Objects.requireNonNull(LEAKS.get(name), name);
    }

    private static SimulatedCluster one() {
        return SimulatedCluster.named("one")
                .seed(11)
                .nodes(1, node -> Behaviors.ignore())
                .config("akka.actor.provider = local")
                .start();
    }

    @ParameterizedTest
    @MethodSource("leaks")
    void failsTheRunWithTheStackEvenIfTheCallerCatchesIt(String name) {
        try (SimulatedCluster cluster = one()) {
            Leak leak = leak(name);
            assertThatThrownBy(() -> cluster.onNode("n1", system -> {
                        try {
                            return leak.spring();
                        } catch (Exception | Error e) {
                            return e;
                        }
                    }))
                    .isInstanceOf(SimulationFailed.class)
                    .hasMessageContaining("leaves the world")
                    .hasMessageContaining("which " + LeaksTest.class.getName() + " wants")
                    .hasMessageContaining("n1")
                    .hasMessageContaining("seed 11")
                    .satisfies(e -> assertThat(e.getStackTrace())
                            .anyMatch(frame -> frame.getClassName().startsWith(LeaksTest.class.getName())));
        }
    }

    @ParameterizedTest
    @MethodSource("leaks")
    void leadsWhereItAlwaysDidOutsideARun(String name) {
        try {
            Object given = leak(name).spring();
            assertThat(given).isNotNull();
            if (given instanceof AutoCloseable closeable) closeable.close();
        } catch (Exception e) {
            assertThat(e).isInstanceOf(IOException.class);
        }
    }

    private static class Connected {
        static final HttpClient CLIENT = HttpClient.newHttpClient();
    }

    private static final class Shop extends Connected {}

    @Test
    void whatAStaticInitialiserWasRefusedFailsLaterRunsTooEvenIfTheyCatchTheError() {
        for (int run = 0; run < 2; run++)
            try (SimulatedCluster cluster = one()) {
                assertThatThrownBy(() -> cluster.onNode("n1", system -> {
                            try {
                                return new Shop() + " " + Connected.CLIENT;
                            } catch (LinkageError e) {
                                return "does without";
                            }
                        }))
                        .isInstanceOf(SimulationFailed.class)
                        .hasMessageContaining("an HTTP client, which " + Connected.class.getName() + " wants");
            }
    }

    @Test
    void aForeignThreadThatSpeaksToAnActorFailsTheRun() throws InterruptedException {
        try (SimulatedCluster cluster = one()) {
            cluster.run(Duration.ofSeconds(1));
            @SuppressWarnings("unchecked")
            ActorRef<Object> guardian =
                    (ActorRef<Object>) (ActorSystem<?>) cluster.node("n1").system();
            Thread foreign = new Thread(() -> guardian.tell("hello"), "foreign");
            foreign.start();
            foreign.join();

            assertThatThrownBy(() -> cluster.run(Duration.ofSeconds(1)))
                    .isInstanceOf(SimulationFailed.class)
                    .hasMessageContaining("a thread that is not of this world");
        }
    }
}
