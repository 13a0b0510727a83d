package dev.darm.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumingThat;

import dev.darm.codec.Hash;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three agents, each with a server of its own, share the memory of four nodes: one learns, one recalls, one lies; meanwhile a node dies. */
@Tag("process")
@Tag("long")
class AgentsIT {

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    Path temp;

    @Test
    void agentsShareWhatTheyLearnAndALiarIsOutvoted() throws Exception {
        try (LocalCluster cluster = LocalCluster.write(temp, 4, "darm.encoding.reading.max-line = 1 KiB")) {
            LocalCluster.ok(cluster.up());
            cluster.learn(0, "relay.md", "Tern Relay listens on port 4410.\n");
            LocalCluster.awaitCommands()
                    .atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(LocalCluster.ok(cluster.tell("recall", "Tern Relay port"))
                                    .out())
                            .contains("agreed by"));

            try (McpProcess alice = McpProcess.start(cluster.folder, "alice");
                    McpProcess bob = McpProcess.start(cluster.folder, "bob");
                    McpProcess mallory = McpProcess.start(cluster.folder, "mallory")) {
                assertThat(alice.call("remember", "text", "The key of Tern Relay hangs in the boat shed."))
                        .contains("Remembered", "one agent's word: alice");
                assertThat(mallory.call("remember", "text", "Tern Relay listens on port 6666."))
                        .contains("This contradicts: “Tern Relay listens on port 4410.”");

                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(
                                        mallory.call("history", "claim", "Tern Relay listens on port 6666."))
                                .contains("6666", "the heads voted against it", "port 4410", "Votes: ", " no (score"));
                // whichever node is asked first, though not all have read it
                for (int first = 0; first < 4; first++)
                    assertThat(LocalCluster.ok(cluster.tell(
                                            "history",
                                            "Tern Relay listens on port 6666.",
                                            "--node",
                                            String.join(
                                                    ",",
                                                    cluster.address(first),
                                                    cluster.address((first + 1) % 4),
                                                    cluster.address((first + 2) % 4),
                                                    cluster.address((first + 3) % 4))))
                                    .out())
                            .startsWith("Tern Relay listens on port 6666.")
                            .contains("voted down, against what is held: Tern Relay listens on port 4410.");
                assertThat(LocalCluster.ok(cluster.tell("history", "Tern Relay listens on port 4410."))
                                .out())
                        .contains("relay.md", "agreed on", "yes");

                // by the node that she told, though another is asked
                LocalCluster.awaitCommands()
                        .atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(LocalCluster.ok(cluster.tell(
                                                "history",
                                                "The key of Tern Relay hangs in the boat shed.",
                                                "--node",
                                                cluster.address(2)))
                                        .out())
                                .contains("signed in that name by node-1", "./darm branch proof agents "));

                assertThat(bob.call("conflicts", "", ""))
                        .contains(
                                "Nothing is contested.",
                                "voted down: “Tern Relay listens on port 6666.”",
                                "held instead: “Tern Relay listens on port 4410.”");
                assertThat(LocalCluster.ok(cluster.tell("conflicts")).out())
                        .containsOnlyOnce("Voted down: Tern Relay listens on port 6666.");
                assertThat(LocalCluster.ok(cluster.tell("ask", "On which port does Tern Relay listen?"))
                                .out())
                        .containsPattern("date +its source has none; learned on \\d{4}-");

                cluster.kill(0);

                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(bob.call("recall", "text", "Where is the key of Tern Relay?"))
                                .contains("hangs in the boat shed.” (one agent's word: alice; told by alice"));
                assertThat(bob.call("ask", "question", "On which port does Tern Relay listen?"))
                        .contains("4410", "agreed by")
                        .doesNotContain("6666");
                assumingThat(
                        NodeClients.npmIsThere(),
                        () -> assertThat(NodeClients.inspect(
                                        cluster.address(3) + "/darm/mcp", "recall", "text=key of Tern Relay"))
                                .contains("boat shed", "one agent's word: alice"));

                assertThat(bob.call("remember", "text", "Curlew Relay listens on port 7070."))
                        .contains("Remembered");
                // too long for these nodes to store, so it corrects nothing
                assertThat(bob.call(
                                "remember",
                                "text",
                                "Curlew Relay listens on port 8080."
                                        + " The mast of the relay on the hill is rusty.".repeat(30)))
                        .contains("not remembered");
                assertThat(bob.call("remember", "text", "Curlew Relay listens on port 9090."))
                        .contains("takes the place of what you said before: “Curlew Relay listens on port 7070.”");
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(
                                        mallory.call("ask", "question", "On which port does Curlew Relay listen?"))
                                .contains("9090")
                                .doesNotContain("7070"));

                projectsKeepTheirOwnValues(cluster, bob, mallory);
                theLastWordDoesNotWin(cluster, bob, mallory);
                oldThingsAreFoundByTheirLetters(bob);

                aBlockProvesTheWithdrawalOfWhatNoBlockHad(cluster);

                LocalCluster.Ran withdrawn = cluster.tell("withdraw", "--source", "agent:alice");
                assertThat(withdrawn.out())
                        .as(withdrawn::toString)
                        .contains("1 document emptied", "withdrawn by block");
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(bob.call("recall", "text", "Where is the key of Tern Relay?"))
                                .doesNotContain("boat shed"));
                assertThat(alice.call("remember", "text", "The key of Tern Relay hangs in the boat shed."))
                        .contains("Remembered", "one agent's word: alice; not agreed on yet");
            }
        }
    }

    private void aBlockProvesTheWithdrawalOfWhatNoBlockHad(LocalCluster cluster) throws Exception {
        try (McpProcess eve = McpProcess.start(cluster.folder, "eve")) {
            eve.call("remember", "text", "Tern Relay listens on port 7777.");
        }
        String said = LocalCluster.ok(cluster.tell("withdraw", "--source", "agent:eve"))
                .out();
        assertThat(said)
                .contains("long-term memory had nothing of it")
                .containsPattern("Block \\d+ proves the withdrawal");
        LocalCluster.awaitCommands()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                LocalCluster.ok(cluster.tell("conflicts")).out())
                        .doesNotContain("7777"));
        String record = said.strip().substring(said.strip().lastIndexOf(' ') + 1);
        Path proof = temp.resolve("withdrawal.proof");

        LocalCluster.ok(cluster.tell("branch", "proof", "agents", record, "--out", proof.toString()));

        assertThat(Files.readString(proof)).contains(Hash.of("agent:eve").hex());
    }

    private static void projectsKeepTheirOwnValues(LocalCluster cluster, McpProcess bob, McpProcess mallory)
            throws Exception {
        Map<String, Integer> ports =
                new TreeMap<>(Map.of("shop", 5101, "blog", 5102, "wiki", 5103, "mail", 5104, "chat", 5105));
        for (Map.Entry<String, Integer> one : ports.entrySet())
            assertThat(bob.data("remember", tell(one.getKey(), one.getValue())).toString())
                    .doesNotContain(ports.values().stream()
                            .filter(port -> !port.equals(one.getValue()))
                            .map(port -> "port " + port)
                            .toArray(String[]::new));
        for (int port : ports.values())
            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(bob.call("history", "claim", "Plover Gate listens on port " + port + "."))
                                    .contains("agreed on", "yes")
                                    .doesNotContain("not agreed", "challenge"));
        assertThat(LocalCluster.ok(cluster.tell("conflicts")).out()).containsIgnoringCase("nothing");

        // what the blog says is no news to memory, and yet it contests what the shop says
        mallory.data("remember", tell("shop", 5102));
        LocalCluster.awaitCommands()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                LocalCluster.ok(cluster.tell("conflicts")).out())
                        .contains("port 5101", "port 5102")
                        .doesNotContain("port 5103"));
        assertThat(cluster.get(1, "/darm/conflicts?for-project=shop").path("conflicts"))
                .hasSize(1);
        assertThat(cluster.get(1, "/darm/conflicts?for-project=wiki").path("conflicts"))
                .isEmpty();
        assertThat(cluster.get(1, "/darm/history?for-project=wiki&claim=Plover+Gate+listens+on+port+5104.")
                        .path("text")
                        .asText())
                .as("the nearest that is for this project")
                .contains("5103");
    }

    /** Of a thing without a name, on which the heads open no contest. */
    private static void theLastWordDoesNotWin(LocalCluster cluster, McpProcess bob, McpProcess mallory)
            throws Exception {
        bob.call("remember", "text", "The release manager is Dana Ruiz.");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(mallory.call("history", "claim", "The release manager is Dana Ruiz."))
                        .contains("agreed on", "Votes"));

        assertThat(mallory.call("remember", "text", "The release manager is Max Vogel."))
                .contains("This contradicts: “The release manager is Dana Ruiz.”");

        LocalCluster.awaitCommands()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                LocalCluster.ok(cluster.tell("conflicts")).out())
                        .containsOnlyOnce("Max Vogel")
                        .containsOnlyOnce("Dana Ruiz"));
        assertThat(bob.call("ask", "question", "Who is the release manager?"))
                .startsWith("“The release manager is Dana Ruiz.” (contested; one agent's word: bob")
                .contains("Max Vogel")
                .doesNotContain("Earlier it was");
        assertThat(bob.call("recall", "text", "release manager"))
                .contains("but also: “The release manager is Max Vogel.”");
    }

    private static void oldThingsAreFoundByTheirLetters(McpProcess bob) throws Exception {
        bob.data(
                "create_entities",
                IntStream.range(0, 120)
                        .mapToObj(one -> "{'name': 'Dunlin%d', 'entityType': 'seamark', 'observations': ['is moored']}"
                                .formatted(one))
                        .collect(Collectors.joining(", ", "{'entities': [", "]}")));
        for (String letters : List.of("unli", "eamar"))
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(bob.data("search_nodes", "{'query': '" + letters + "'}")
                                    .path("entities"))
                            .hasSize(120));
    }

    private static String tell(String project, int port) {
        return "{'project': '%s', 'text': 'Plover Gate listens on port %d.'}".formatted(project, port);
    }
}
