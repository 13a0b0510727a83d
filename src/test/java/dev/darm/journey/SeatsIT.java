package dev.darm.journey;

import static dev.darm.journey.LocalCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.codec.Hash;
import dev.darm.crypto.SigningKey;
import dev.darm.ledger.block.Evidence;
import dev.darm.ledger.block.Vote;
import dev.darm.node.keys.KeyFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Validators of a running deployment change by the commands that users have, and what was proven before stays provable. */
@Tag("long")
@Tag("process")
class SeatsIT {

    private static final Duration PATIENCE = Duration.ofSeconds(150);

    @TempDir
    Path temp;

    private LocalCluster cluster;

    private String at(int node) {
        return "127.0.0.1:" + cluster.httpPorts.get(node);
    }

    /** The id of the record. */
    private String append(int node, String value) throws IOException, InterruptedException {
        return ok(cluster.tell("branch", "append", "notes", value, "--node", at(node)))
                .out()
                .strip();
    }

    /** Fetches the proof from {@code node}, once there is one, and checks it with the genesis alone. */
    private void proves(int node, String id) throws IOException, InterruptedException {
        String file = temp.resolve(id.substring(0, 8) + "-" + node + ".proof").toString();
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                cluster.call(node, "GET", "/darm/branches/proof?branch=notes&id=" + id, "", Map.of())
                                        .statusCode())
                        .isEqualTo(200));
        ok(cluster.tell("branch", "proof", "notes", id, "--out", file, "--node", at(node)));
        String genesis =
                cluster.folder.resolveSibling("data").resolve("genesis.json").toString();
        assertThat(ok(LocalCluster.darm("chain", "proof", "--verify", file, "--genesis", genesis))
                        .out())
                .contains("Proven: record " + id);
    }

    /** Of the proof that {@link #proves} fetched, in the same words where it does not hold. */
    private void bothRootsHoldByTheCommandAndOverHttp(int node, String id) throws IOException, InterruptedException {
        Path file = temp.resolve(id.substring(0, 8) + "-" + node + ".proof");
        String proof = Files.readString(file).strip();
        JsonNode byGenesis = check(node, proof, "");
        String hash = byGenesis.path("hash").asText();

        assertThat(byGenesis.path("valid").asBoolean()).as(byGenesis::toString).isTrue();
        assertThat(byGenesis.at("/record/id").asText()).isEqualTo(id);
        assertThat(hash)
                .isEqualTo(cluster.get(node, "/darm/chain/" + byGenesis.path("height"))
                        .path("hash")
                        .asText());
        assertThat(ok(LocalCluster.darm("chain", "proof", "--verify", file.toString(), "--trusted", hash))
                        .out())
                .contains("Proven: record " + id, "whose hash is the trusted one");
        assertThat(check(node, proof, hash).path("valid").asBoolean()).isTrue();

        String other = "ab".repeat(32);
        LocalCluster.Ran refused = LocalCluster.darm("chain", "proof", "--verify", file.toString(), "--trusted", other);
        JsonNode fault = check(node, proof, other);
        assertThat(refused.exit()).as(refused::toString).isEqualTo(74);
        assertThat(fault.path("valid").asBoolean(true)).isFalse();
        assertThat(refused.err())
                .contains("proves nothing: " + fault.path("fault").asText());
    }

    private JsonNode check(int node, String proof, String trusted) throws IOException, InterruptedException {
        var body = LocalCluster.JSON.createObjectNode().put("proof", proof);
        if (!trusted.isEmpty()) body.put("trusted", trusted);
        return LocalCluster.JSON.readTree(
                cluster.call(node, "POST", "/darm/chain/proof/verify", body.toString(), Map.of())
                        .body());
    }

    private void aKeyThatVotedTwiceStaysOutAndItsNodeComesBackAsItsLogSays() throws Exception {
        Path keys = cluster.folder.resolveSibling("data").resolve("keys");
        SigningKey key = KeyFolder.validatorKey(keys, "node-4");
        JsonNode chain = cluster.get(0, "/darm/chain");
        List<Vote> votes = Stream.of("one", "other")
                .map(block -> Vote.sign(
                        chain.path("chainId").asText(),
                        Vote.Type.PREVOTE,
                        chain.path("height").asLong(),
                        0,
                        Optional.of(Hash.of(block)),
                        key))
                .toList();
        String evidence = HexFormat.of()
                .formatHex(Evidence.of(votes.getFirst(), votes.getLast()).bytes());
        cluster.call(
                0,
                "POST",
                "/darm/chain/evidence",
                "{\"evidence\": \"" + evidence + "\"}",
                Map.of("Authorization", "Bearer " + cluster.token(), "Content-Type", "application/json"));
        for (int node : List.of(0, 3))
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(cluster.log(node))
                            .contains("node-4 said two different things in one round, and loses its seat"));

        assertThat(cluster.tell("validators", "join", "node-4").err()).contains("expected a new one");

        Files.move(keys.resolve("node-4.validator"), temp.resolve("caught"));
        ok(LocalCluster.darm("keys", cluster.folder.toString()));
        ok(LocalCluster.darm("down", cluster.folder.toString(), "--only", "node-4"));
        ok(cluster.up());
        assertThat(ok(cluster.tell("validators", "join", "node-4")).out()).contains("Validators now", "node-4");
    }

    @Test
    void aKeyIsChangedAndASeatGivenUpAndTaken() throws Exception {
        cluster = LocalCluster.write(temp, 4, "");
        try (LocalCluster closing = cluster) {
            ok(cluster.up());
            String before = append(1, "signed with the first key");
            proves(1, before);
            bothRootsHoldByTheCommandAndOverHttp(1, before);

            assertThat(ok(cluster.tell("validators", "rotate", "node-2")).out()).contains("start the node anew");
            LocalCluster.awaitCommands()
                    .atMost(PATIENCE)
                    .until(() ->
                            cluster.get(1, "/darm/status").path("step").asText().equals("follows"));
            assertThat(cluster.tell("validators", "leave", "node-3").err()).contains("node-2 runs and does not vote");
            Path token = cluster.folder.resolveSibling("data").resolve("token");
            Path aside = Files.move(token, token.resolveSibling("aside"));
            assertThat(ok(cluster.up()).out())
                    .contains("has changed since node-2 started", "is gone, or not that of node-1, node-2")
                    .doesNotContain("since node-1");
            Files.move(aside, token);
            assertThat(ok(LocalCluster.darm("down", cluster.folder.toString(), "--only", "node-2"))
                            .out())
                    .isEqualToIgnoringNewLines("node-2 stopped.");
            LocalCluster.awaitCommands()
                    .atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    ok(cluster.tell("validators", "list")).out())
                            .contains("out of reach"));
            assertThat(cluster.tell("validators", "leave", "node-3").err())
                    .contains("the chain would stand", "node-2 is out of reach");
            ok(cluster.up());
            String after = append(1, "signed with the second key");
            proves(1, after);
            proves(1, before);
            // asked of another node, which asks the one that signed it
            proves(0, before);

            ok(cluster.tell("validators", "leave", "node-4"));
            assertThat(ok(cluster.tell("validators", "list")).out())
                    .doesNotContain("node-4")
                    .contains("A block needs power 3 of 3.");
            String without = append(3, "written by a node without a seat");
            proves(3, without);
            assertThat(ok(cluster.tell("status")).out()).contains("seats      none for node-4");
            ok(cluster.tell("validators", "join", "node-4"));
            assertThat(ok(cluster.tell("validators", "list")).out()).contains("node-4", "A block needs power 3 of 4.");

            cluster.learn(0, "notes.md", "The lantern of the lighthouse burns whale oil.\n");
            LocalCluster.awaitCommands()
                    .atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(ok(cluster.tell("chain", "verify")).out())
                                    .contains("4 of 4 nodes", "all agree"));
            proves(0, without);
            aKeyThatVotedTwiceStaysOutAndItsNodeComesBackAsItsLogSays();

            Path file = cluster.folder.resolve("node-4.conf");
            Path away = Files.move(file, temp.resolve("node-4.away"));
            try {
                assertThat(ok(LocalCluster.darm("down", cluster.folder.toString()))
                                .out())
                        .contains("node-4 stopped.");
            } finally {
                Files.move(away, file);
            }
        }
    }
}
