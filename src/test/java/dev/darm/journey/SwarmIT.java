package dev.darm.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of a swarm on two real nodes, by the command line. */
@Tag("process")
class SwarmIT {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String QUESTION = "Tell me about Pelwick mill";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path temp;

    private static String swarm(LocalCluster cluster, String... arguments) throws Exception {
        return LocalCluster.ok(cluster.tell(Stream.concat(Stream.of("swarm"), Arrays.stream(arguments))
                        .toArray(String[]::new)))
                .out();
    }

    /** Memory holds nothing here, so the swarm is the rung that answers. */
    private static JsonNode guess(LocalCluster cluster, int node) {
        return await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> cluster.ask(node, QUESTION).path("unvalidated"), JsonNode::isObject);
    }

    @Test
    void aSwarmLearnsDividesAndComesBackFromAFile() throws Exception {
        Path text = Files.writeString(
                temp.resolve("mill.html"),
                "<h1>Sights</h1><p>Pelwick mill grinds rye.<p>Pelwick mill has four sails.<p>The ferry leaves at noon.");
        Path secret = Files.writeString(temp.resolve("safe.md"), "The code of the Harwick safe is 4821.\n");
        Path saved = temp.resolve("saved.swarm");
        try (LocalCluster cluster = LocalCluster.write(temp, 2, "")) {
            LocalCluster.ok(cluster.up());
            await().atMost(PATIENCE)
                    .until(() -> cluster.get(0, "/darm/swarm").path("nodes").size() == 2);
            assertThat(swarm(
                            cluster,
                            "start",
                            text.toString(),
                            secret.toString(),
                            "--set",
                            "agents=8",
                            "--set",
                            "threshold=1",
                            "--set",
                            "steps=20"))
                    .contains("4 sentences", "The swarm runs");

            JsonNode first = guess(cluster, 1);
            assertThat(first.path("heading").asText()).isEqualTo("Sights");
            assertThat(swarm(cluster, "ask", "The code of the Harwick safe?")).contains("4821", secret.toString());
            LocalCluster.ok(cluster.tell("ingest", secret.toString()));
            assertThat(LocalCluster.ok(cluster.tell("withdraw", "--source", secret.toString(), "--timeout", "60"))
                            .out())
                    .contains("The swarm has forgotten 1 sentence.");
            assertThat(swarm(cluster, "ask", "The code of the Harwick safe?")).startsWith("No answer");
            assertThat(cluster.tell(
                                    "explain",
                                    cluster.ask(1, "Who is there?").path("id").asText())
                            .exit())
                    .as("an answer of memory is looked for at the node that gave it")
                    .isZero();
            swarm(cluster, "feedback", first.path("id").asText(), "down");
            String better = guess(cluster, 0).path("text").asText();
            assertThat(better)
                    .contains("Pelwick mill")
                    .isNotEqualTo(first.path("text").asText());
            await().atMost(PATIENCE)
                    .until(() ->
                            cluster.get(0, "/darm/swarm/lineage").path("clades").size() > 9);

            String ferry = "The ferry leaves at noon.";
            cluster.learn(0, "ferry.md", ferry);
            await().atMost(PATIENCE)
                    .until(() -> cluster.ask(0, "When does the ferry leave?")
                            .path("tier")
                            .asText()
                            .matches("LTM|RRC"));
            assertThat(LocalCluster.ok(cluster.tell("forget", ferry, "--yes")).out())
                    .contains("The swarm has forgotten 1 sentence.");
            assertThat(cluster.ask(0, "When does the ferry leave?").has("unvalidated"))
                    .isFalse();

            int agents = Integer.parseInt(swarm(cluster, "export", saved.toString())
                    .replaceAll("(?s)Saved (\\d+) agents and \\d+ memories.*", "$1"));
            assertThat(swarm(cluster, "stop", "--wipe", "--yes")).contains("are deleted");
            Path damaged = Files.writeString(
                    temp.resolve("damaged.swarm"),
                    Files.readString(saved).replaceFirst("(\"piece\":\".{16}).{8}", "$1AAAAAAAA"));
            assertThat(cluster.tell("swarm", "import", damaged.toString()).err())
                    .contains("line 2", "hash", "Nothing was imported");

            assertThat(cluster.tell("swarm", "start", saved.toString(), "--from", "72.1")
                            .err())
                    .contains("no agent", "72.1");

            swarm(cluster, "import", saved.toString());
            assertThat(cluster.get(1, "/darm/swarm/lineage")
                            .at("/clades/0/living")
                            .asInt())
                    .isEqualTo(agents)
                    .isGreaterThan(8);
            assertThat(guess(cluster, 1).path("text").asText()).isEqualTo(better);
            swarm(cluster, "feedback", "--undo", QUESTION);
            swarm(cluster, "forget", better, "--yes");
            await().atMost(PATIENCE).until(() -> guess(cluster, 1).path("text").equals(first.path("text")));
            assertThat(swarm(cluster, "forget", QUESTION, "--yes")).contains("has forgotten 1 sentence");

            String fittest = cluster.get(0, "/darm/swarm").at("/top/0/lineage").asText();
            assertThat(swarm(cluster, "top")).contains("fitness");
            swarm(cluster, "keep", fittest);
            assertThat(cluster.get(0, "/darm/swarm").path("kept").toString()).contains(fittest);
            assertThat(swarm(cluster, "lineage", "--newick").strip())
                    .startsWith("(")
                    .endsWith(";");
            assertThat(swarm(cluster, "lineage", "--html")).contains("<svg");
            assertThat(swarm(cluster, "lineage", "--json")).contains("\"clades\"", fittest);
            swarm(cluster, "stop");
            assertThat(cluster.tell("swarm", "ask", QUESTION).err()).contains("stopped");
            swarm(cluster, "start");
            Map<String, String> operator = Map.of("Authorization", "Bearer " + cluster.token());
            assertThat(cluster.call(0, "POST", "/darm/swarm/import", "{\"piece\": \"AAAA\", \"first\": 0}", operator)
                            .statusCode())
                    .isEqualTo(400);
            assertThat(swarm(cluster, "status")).contains("The swarm runs", "2 × bad-genome");
            swarm(cluster, "stop", "--wipe", "--yes");
            swarm(cluster, "start", saved.toString(), "--from", fittest, "--set", "agents=4");
            assertThat(cluster.get(0, "/darm/swarm").at("/top/0/lineage").asText())
                    .startsWith(fittest + ".");
        }
    }
}
