package dev.darm.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two documents contradict each other, a third decides: on a real node, with the rules that its genesis enrols. */
@Tag("process")
class ContestIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String OLD = "The round trip of Starlink is 40 ms.";
    private static final String NEW = "The round trip of Starlink is 30 ms.";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path temp;

    @Test
    void aFurtherDocumentDecidesAContestAndTheLoserIsNoAnswer() throws Exception {
        try (LocalCluster cluster = LocalCluster.write(temp, 1, "darm.consolidation.contest-votes = 1")) {
            LocalCluster.Ran up = cluster.up();
            assertThat(up.exit()).as(up::toString).isZero();

            feed(cluster, "a.md", OLD);
            standings(cluster, Map.of(OLD, "HELD"));
            feed(cluster, "b.md", NEW);
            standings(cluster, Map.of(OLD, "CONTESTED", NEW, "CONTESTED"));
            feed(cluster, "c.md", NEW + "\n\nPenguins live in the south.");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    entries(cluster).get(NEW).path("standing").asText())
                            .isEqualTo("HELD"));

            JsonNode lost = entries(cluster).get(OLD);
            assertThat(lost.path("standing").asText()).isEqualTo("SUPERSEDED");
            assertThat(lost.path("supersededBy").asText())
                    .isEqualTo(entries(cluster).get(NEW).path("id").asText());
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(cluster.ask(0, "What is the round trip of Starlink?")
                                    .path("text")
                                    .asText())
                            .contains("30 ms"));
            String next = "{\"question\": \"What is its round trip?\", \"after\": [\"Who runs Starlink?\"]}";
            assertThat(cluster.call(0, "POST", "/darm/ask", next, Map.of()).body())
                    .contains("\"understood\":\"What is Starlink's round trip?\"", "30 ms");

            whatIsSaidAgainIsTheLatest(cluster);
        }
    }

    /** Of notes that come at once, and of one diary that grows. */
    private static void whatIsSaidAgainIsTheLatest(LocalCluster cluster) throws Exception {
        String shed = "The spare key hangs in the shed.";
        for (int day : List.of(1, 2, 3, 4, 9)) feed(cluster, "2026-03-0" + day + ".md", shed);
        feed(cluster, "2026-03-06.md", "The spare key hangs in the cellar.");
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(entries(cluster)).containsKeys(shed, "The spare key hangs in the cellar.");
            assertThat(entries(cluster).get(shed).path("sources"))
                    .hasSize(5)
                    .allSatisfy(source -> assertThat(source.path("uri").asText())
                            .startsWith(source.path("heading").asText("none")));
            assertThat(answer(cluster, "Where does the spare key hang?", "")).isEqualTo(shed);
        });
        assertThat(answer(cluster, "Where does the spare key hang?", "2026-03-07"))
                .contains("cellar");
        assertThat(answer(cluster, "Where does the spare key hang?", "2026-03-05"))
                .contains("shed");

        String diary = "";
        int day = 0;
        for (String place : List.of("garage", "barn", "garage", "barn")) {
            String sentence = "The tandem stands in the " + place + ".";
            String date = "2026-04-0" + ++day;
            diary += "## " + date + "\n\n" + sentence + "\n\n";
            feed(cluster, "diary.md", diary);
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(entries(cluster)).containsKey(sentence);
                assertThat(entries(cluster)
                                .get(sentence)
                                .at("/sources/0/heading")
                                .asText())
                        .contains(date);
                assertThat(answer(cluster, "Where does the tandem stand?", "")).isEqualTo(sentence);
            });
        }
        feed(cluster, "diary.md", diary.substring(0, diary.indexOf("## 2026-04-04")));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(answer(cluster, "Where does the tandem stand?", ""))
                        .contains("garage"));
        feed(cluster, "diary.md", "The tandem was sold.");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(entries(cluster)
                                .get("The tandem stands in the barn.")
                                .path("standing")
                                .asText())
                        .isEqualTo("WITHDRAWN"));
    }

    private static String answer(LocalCluster cluster, String question, String asOf) throws Exception {
        ObjectNode body = LocalCluster.JSON.createObjectNode().put("question", question);
        if (!asOf.isEmpty()) body.put("as-of", asOf);
        String reply =
                cluster.call(0, "POST", "/darm/ask", body.toString(), Map.of()).body();
        return LocalCluster.JSON.readTree(reply).path("text").asText(reply);
    }

    private static void feed(LocalCluster cluster, String name, String text) throws Exception {
        cluster.learn(0, name, text + "\n");
    }

    private static void standings(LocalCluster cluster, Map<String, String> expected) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            Map<String, String> found = new TreeMap<>();
            entries(cluster)
                    .forEach((text, entry) ->
                            found.put(text, entry.path("standing").asText()));
            assertThat(found).isEqualTo(expected);
        });
    }

    private static Map<String, JsonNode> entries(LocalCluster cluster) throws Exception {
        String body =
                cluster.call(0, "GET", "/darm/memory?tier=ltm", "", Map.of()).body();
        Map<String, JsonNode> entries = new TreeMap<>();
        for (JsonNode entry : LocalCluster.JSON.readTree(body).path("entries"))
            entries.put(entry.path("text").asText(), entry);
        return entries;
    }
}
