package dev.darm.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.crypto.NativeCiphers;
import dev.darm.node.DarmNode;
import dev.darm.node.ExitCode;
import dev.darm.node.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The life of two nodes in short, in a folder of their own that is gone afterwards: start, meet, learn, answer from memory, stop. The
 * launcher runs it once a build with {@code -XX:AOTCacheOutput}, so that the JVM of every later node finds the classes
 * that it needs loaded and linked (JEP 514): a node is ready in half the time.
 */
@Command(
        name = "rehearse",
        hidden = true,
        mixinStandardHelpOptions = true,
        description = "Runs a node through a short life, for the launcher to record which classes a node needs.")
final class RehearseCommand implements Callable<Integer> {

    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** Enough for all on the way of a search to be compiled; the record keeps that (JEP 515), and later nodes compile it at its first use. */
    private static final int RECALLS = 600;

    private static final String QUESTION = "How much water does the kettle of the observatory hold?";
    private static final String TEXT = """
        # The kettle

        The kettle of the observatory holds two litres of water. It was made by Amelia Thornton in 1987.

        - Every evening the night assistant fills the kettle.
        - The dome of the telescope opens at sunset.
        """;

    @Option(names = "--commands", description = "Do what commands do instead.")
    boolean commands;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (commands) {
            Deployment.load(Path.of(Deployment.DEFAULT));
            return Darm.run("status", "--deployment", Deployment.DEFAULT);
        }
        Path folder = Files.createTempDirectory("darm-rehearsal");
        try {
            live(folder);
        } finally {
            delete(folder);
        }
        return ExitCode.OK.code();
    }

    private static void live(Path folder) throws IOException, InterruptedException {
        NativeCiphers.use();
        Deployment deployment = deployment(folder);
        Preparation.of(deployment);
        NodeConfig config = deployment.nodes().get(0);
        List<DarmNode> nodes = deployment.nodes().stream().map(DarmNode::start).toList();
        String address = deployment.addresses().get(0);
        NodeApi api = new NodeApi(
                List.of(address),
                Optional.of(Files.readString(config.tokenFile()).strip()));
        await(() -> api.isOk(address, "/ready"), "ready");
        ObjectNode body = NodeApi.JSON.createObjectNode();
        body.putArray("documents").addObject().put("uri", "kettle.md").put("text", TEXT);
        api.post("/darm/ingest", body, PATIENCE);
        await(() -> tier(api).equals("RRC"), "answering from its cache");
        for (int i = 0; i < RECALLS; i++) recall(api, i % 2 == 0 ? "What did Amelia Thornton make?" : QUESTION);
        api.get("/darm/status", PATIENCE);
        // not /metrics: every start would load what only nodes that Prometheus watches need
        CompletableFuture.allOf(nodes.stream()
                        .map(node -> node.stop().toCompletableFuture())
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    private static void recall(NodeApi api, String text) {
        api.post(
                "/darm/recall",
                NodeApi.JSON.createObjectNode().put("text", text).put("quick", true),
                PATIENCE);
    }

    private static String tier(NodeApi api) {
        ObjectNode question = NodeApi.JSON.createObjectNode().put("question", QUESTION);
        return api.post("/darm/ask", question, PATIENCE).path("tier").asText("");
    }

    private static Deployment deployment(Path folder) throws IOException {
        try (ServerSocket first = open();
                ServerSocket firstHttp = open();
                ServerSocket second = open();
                ServerSocket secondHttp = open()) {
            for (String name : List.of("first", "second"))
                Files.writeString(folder.resolve(name + ".conf"), """
                        darm {
                          cluster { name = rehearsal, nodes = [
                            { name = first, host = "127.0.0.1", port = %d, http-port = %d }
                            { name = second, host = "127.0.0.1", port = %d, http-port = %d }
                          ] }
                          node.name = %s
                          data-folder = "data/"${darm.node.name}
                          keys-folder = "data/keys"
                          genesis-file = "data/genesis.json"
                          # where nothing answers: the encoder of this machine has other work
                          encoding.sentences.url = "http://127.0.0.1:1"
                          consolidation { min-age = 0 s, nominate-every = 100 ms }
                        }
                        # a slow machine needs the record most
                        akka.cluster.failure-detector.acceptable-heartbeat-pause = 3 m
                        akka.cluster.shutdown-after-unsuccessful-join-seed-nodes = 10 m
                        akka.remote.artery.advanced.handshake-timeout = 3 m
                        """.formatted(
                                first.getLocalPort(),
                                firstHttp.getLocalPort(),
                                second.getLocalPort(),
                                secondHttp.getLocalPort(),
                                name));
        }
        return Deployment.load(folder);
    }

    private static ServerSocket open() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static void await(BooleanSupplier done, String what) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!done.getAsBoolean()) {
            if (System.nanoTime() > deadline)
                throw new Failure(
                        ExitCode.UNAVAILABLE, "the node was not " + what + " after " + PATIENCE.toMinutes() + " min");
            Thread.sleep(50);
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> below = Files.walk(folder)) {
            for (Path each : below.sorted(Comparator.reverseOrder()).toList()) Files.delete(each);
        }
    }
}
