package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.actor.Peers;
import dev.darm.gateway.http.FakeNode;
import dev.darm.gateway.port.GatewayDoor;
import dev.darm.journey.FreePorts;
import dev.darm.node.keys.KeyFolder;
import dev.darm.node.keys.NodeIdentity;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes without DARM's own actors, in one JVM on loopback: who forms a cluster with whom. */
class ClusterFormationIT {

    private static final Duration LONG = Duration.ofSeconds(120);
    private static final Enrolled FLEET = Enrolled.equally("node-1", "node-2", "node-3");

    @TempDir
    Path folder;

    private final List<DarmNode> nodes = new ArrayList<>();

    @AfterEach
    void stopAll() {
        nodes.forEach(node -> node.cut());
        nodes.forEach(node -> node.ended().toCompletableFuture().join());
    }

    @Test
    void threeNodesFormOneClusterAndAMajorityFormsItAgainAfterAPowerLoss() throws Exception {
        write("tcp, tls = off", 3);
        start(1, 2, 3);
        awaitMembers("node-1", "node-2", "node-3");
        assertThat(status("/ready", 1)).isEqualTo(200);
        assertThat(status("/alive", 1)).isEqualTo(200);
        assertThat(status("/cluster/members", 1)).isEqualTo(200);
        String stranger = "/cluster/members/akka://t@127.0.0.1:1";
        assertThat(send(request(stranger, 1).DELETE())).isEqualTo(503);
        GatewayDoor.of(nodes.getFirst().system()).open(new FakeNode(), "a-token");
        assertThat(send(request(stranger, 1).DELETE())).isEqualTo(401);
        assertThat(send(request(stranger, 1).DELETE().header("Authorization", "Bearer a-token")))
                .isEqualTo(404);

        stopAll();
        nodes.clear();
        start(2, 3);

        awaitMembers("node-2", "node-3");
        assertThat(nodes.stream().map(node -> Cluster.get(node.system()).state().getLeader()))
                .containsOnly(Cluster.get(nodes.getFirst().system()).state().getLeader());
    }

    @Test
    void aMinorityFormsNoCluster() throws Exception {
        write("tcp, tls = off", 3);
        start(1);

        await().during(Duration.ofSeconds(5))
                .atMost(Duration.ofSeconds(7))
                .until(() -> members(nodes.getFirst()).isEmpty());
    }

    /** Where the end of its actor system meets its request for the port, nobody answers that: in about one start of seventy of these. */
    @Test
    @Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aNodeThatStopsAtAnyMomentOfItsStartComesToItsEnd() throws Exception {
        Config quiet = ConfigFactory.parseString(
                "akka { loglevel = OFF, coordinated-shutdown.run-by-jvm-shutdown-hook = off }");
        Path all = folder;
        for (int moment = 0; moment < 200; moment++) {
            // only the end of its process is sure to free the data folder of a node that did not start
            folder = Files.createDirectory(all.resolve("start-" + moment));
            write("tcp, tls = off", 1);
            Duration delay = Duration.ofNanos(moment * 60_000L);
            try {
                DarmNode node = DarmNode.start(
                        NodeConfig.load(folder.resolve("node-1.conf")), quiet, NodeGuardian.create(context -> {
                            Thread.sleep(delay);
                            throw new IOException("the chain is another");
                        }));
                node.ended().toCompletableFuture().join();
            } catch (StartFailure early) {
                assertThat(early).hasMessageContaining("the chain is another");
            }
        }
    }

    @Test
    void twoNodesFormAClusterOverAeron() throws Exception {
        write("aeron-udp", 2);
        start(1, 2);

        awaitMembers("node-1", "node-2");
    }

    @Test
    void twoNodesWithKeysOfOneAuthorityFormAClusterAndOneOfAnotherStaysOut() throws Exception {
        write("tcp", 3);
        keys("keys", "node-1", "node-2");
        keys("foreign", "node-3");
        Files.writeString(folder.resolve("node-3.conf"), "darm.keys-folder = foreign\n", StandardOpenOption.APPEND);
        start(1, 2);
        awaitMembers("node-1", "node-2");

        start(3);

        staysOut();
    }

    @Test
    void aNodeOfAnotherUserOfTheMachineWhoHasNoKeyStaysOut() throws Exception {
        write("tcp", 3);
        keys("keys", "node-1", "node-2");
        Files.writeString(folder.resolve("node-3.conf"), "darm.network.tls = off\n", StandardOpenOption.APPEND);
        start(1, 2);
        awaitMembers("node-1", "node-2");

        start(3);

        Cluster stranger = Cluster.get(nodes.get(2).system());
        stranger.join(Cluster.get(nodes.getFirst().system()).selfAddress());

        staysOut();
    }

    /** The third node is in no cluster and the first two go on without it. */
    private void staysOut() {
        await().during(Duration.ofSeconds(6))
                .atMost(Duration.ofSeconds(8))
                .until(() -> members(nodes.get(2)).isEmpty()
                        && members(nodes.getFirst()).size() == 2);
    }

    @Test
    void ofTwoClustersOneGivesWayAndItsNodeJoinsTheOtherOnceStartedAgain() throws Exception {
        write("tcp, tls = off", 3);
        // what partial reachability at a cold start could do: each begins a cluster of its own
        for (int number : new int[] {1, 2}) {
            DarmNode node = start(number, (context, config, notary) -> {
                Herald.of(context.getSystem()).signBy(notary);
                context.spawn(SplitWatch.create(config, notary), "split-watch");
            });
            Cluster.get(node.system()).join(Cluster.get(node.system()).selfAddress());
        }
        await().atMost(LONG)
                .until(() -> nodes.stream().allMatch(node -> members(node).size() == 1));

        start(3);

        // the third node joins the first that answers, which the other one then gives way to
        await().atMost(LONG)
                .until(() -> nodes.stream()
                        .anyMatch(node -> node.ended().toCompletableFuture().isDone()));
        int loser = nodes.getFirst().ended().toCompletableFuture().isDone() ? 1 : 2;
        assertThat(CoordinatedShutdown.get(nodes.get(loser - 1).system()).getShutdownReason())
                .hasValueSatisfying(reason -> assertThat(reason).isInstanceOf(StopReason.SecondCluster.class));
        nodes.remove(loser - 1);
        start(loser);
        awaitMembers("node-1", "node-2", "node-3");
    }

    @Test
    void ofTwoCopiesOfANodeThatBothGotInTheYoungerEnds() throws Exception {
        write("tcp, tls = off", 2);
        start(1, 2);
        awaitMembers("node-1", "node-2");

        // the same names under other ports
        write("tcp, tls = off", 2);
        Files.writeString(folder.resolve("node-2.conf"), "darm.data-folder = copy\n", StandardOpenOption.APPEND);
        DarmNode copy =
                start(2, (context, config, notary) -> context.spawn(SplitWatch.create(config, notary), "split-watch"));
        Cluster.get(copy.system()).join(Cluster.get(nodes.getFirst().system()).selfAddress());

        await().atMost(LONG).until(() -> copy.ended().toCompletableFuture().isDone());
        assertThat(CoordinatedShutdown.get(copy.system()).getShutdownReason())
                .hasValueSatisfying(reason -> assertThat(reason).isInstanceOf(StopReason.RunsTwice.class));
        nodes.remove(copy);
        awaitMembers("node-1", "node-2");
        assertThat(nodes).noneMatch(node -> node.ended().toCompletableFuture().isDone());
    }

    @Test
    void whoHoldsTheAddressOfAStoppedNodeIsNotBelieved() throws Exception {
        write("tcp, tls = off", 3);
        start(1, 2, 3);
        awaitMembers("node-1", "node-2", "node-3");
        DarmNode stopped = nodes.remove(2);
        stopped.cut();
        stopped.ended().toCompletableFuture().join();

        try (Liar liar = Liar.at(
                stopped.config().network().self(),
                nodes.getFirst().config().network().self())) {
            awaitMembers("node-1", "node-2");
            await().atMost(LONG).until(() -> liar.questions() > 10);
            assertThat(nodes)
                    .noneMatch(node -> node.ended().toCompletableFuture().isDone());

            // nor by a node that looks for its cluster
            DarmNode again = nodes.remove(1);
            again.stop();
            again.ended().toCompletableFuture().join();
            start(2);
            awaitMembers("node-1", "node-2");

            // nor by two that begin a cluster
            stopAll();
            nodes.clear();
            start(1, 2);
            awaitMembers("node-1", "node-2");
        }
        start(3);
        awaitMembers("node-1", "node-2", "node-3");
    }

    private void awaitMembers(String... names) {
        await().atMost(LONG).untilAsserted(() -> {
            for (DarmNode node : nodes) assertThat(members(node)).containsExactly(names);
        });
    }

    private static TreeSet<String> members(DarmNode node) {
        TreeSet<String> names = new TreeSet<>();
        for (Member member :
                Cluster.get(Adapter.toClassic(node.system())).state().getMembers())
            if (member.status().equals(MemberStatus.up())) names.add(Peers.nameOf(member));
        return names;
    }

    private interface Actors {
        void start(ActorContext<?> context, NodeConfig config, Notary notary);
    }

    private void start(int... numbers) {
        for (int number : numbers) start(number, Gathering::start);
    }

    private DarmNode start(int number, Actors actors) {
        NodeConfig config = NodeConfig.load(folder.resolve("node-" + number + ".conf"));
        DarmNode node = DarmNode.start(config, ConfigFactory.parseString("""
            akka.loglevel = WARNING
            akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
            akka.cluster.run-coordinated-shutdown-when-down = off
            """), NodeGuardian.create(context -> {
            actors.start(context, config, FLEET.notary(config.node().name()));
            return () -> CompletableFuture.completedFuture(Optional.empty());
        }));
        nodes.add(node);
        return node;
    }

    /** One file a node, each node on free ports. */
    private void write(String transport, int count) throws IOException {
        StringBuilder entries = new StringBuilder();
        for (int number = 1; number <= count; number++) {
            int artery = FreePorts.take();
            int http = FreePorts.take();
            entries.append("{ name = node-%d, host = \"127.0.0.1\", port = %d, http-port = %d }%n"
                    .formatted(number, artery, http));
        }
        Files.writeString(folder.resolve("deployment.conf"), """
            darm.cluster { name = t, form-after = 2 s, nodes = [
            %s] }
            darm.network { transport = %s }
            darm.data-folder = ${darm.node.name}
            darm.node.split-check-interval = 1 s
            """.formatted(entries, transport));
        for (int number = 1; number <= count; number++)
            Files.writeString(folder.resolve("node-" + number + ".conf"), """
                include required("deployment.conf")
                darm.node.name = node-%d
                """.formatted(number));
    }

    private void keys(String name, String... nodes) throws IOException {
        KeyFolder.createMissing(
                folder.resolve(name),
                Stream.of(nodes)
                        .map(node -> new NodeIdentity(node, List.of("127.0.0.1")))
                        .toList(),
                new SecureRandom(),
                Instant.now().minusSeconds(60));
    }

    private int status(String path, int number) throws Exception {
        return send(request(path, number).GET());
    }

    private HttpRequest.Builder request(String path, int number) {
        return HttpRequest.newBuilder(
                URI.create(nodes.get(number - 1).config().network().self().httpAddress() + path));
    }

    private static int send(HttpRequest.Builder request) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString())
                    .statusCode();
        }
    }
}
