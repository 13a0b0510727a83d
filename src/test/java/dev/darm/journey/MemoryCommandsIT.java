package dev.darm.journey;

import static dev.darm.journey.LocalCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.memory.claim.Claim;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that explain an answer, ask for the past, and take memory from one fleet to another. */
@Tag("process")
class MemoryCommandsIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String TREASURER = "The treasurer is Ada Brandt.";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path temp;

    @SuppressWarnings("NullAway.Init")
    private static LocalCluster cluster;

    @BeforeAll
    static void serve() throws Exception {
        cluster = LocalCluster.write(temp, 1, "");
        ok(cluster.up());
        cluster.learn(0, "club.md", TREASURER + "\n\nAda Brandt was born in Husum.\n");
        cluster.learn(0, "2024-03-01.md", "The code of the hut is 5518.\n");
        cluster.learn(0, "2025-03-01.md", "The code of the hut is 7730.\n");
        awaitHeld("Husum", "5518", "7730");
    }

    @AfterAll
    static void stop() throws Exception {
        if (cluster != null) cluster.close();
    }

    private static void awaitHeld(String... words) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(cluster.get(0, "/darm/memory/export").toString())
                                .contains(words));
    }

    @Test
    void theGraphIsFollowedFromThingToThing() throws Exception {
        cluster.learn(0, "boats.md", "Gesa Voss owns Seeschwalbe.\n\nSeeschwalbe lies in Tönning.\n");
        awaitHeld("owns Seeschwalbe", "Tönning");

        assertThat(ok(cluster.tell("graph", "path", "gesa voss", "Tönning")).out())
                .containsSubsequence("Gesa Voss owns Seeschwalbe.", "boats.md", "lies in");
        assertThat(ok(cluster.tell("graph", "audit", "Seeschwalbe belongs to Gesa Voss."))
                        .out())
                .containsSubsequence("Follows from", "Gesa Voss owns", "the other way round");
        cluster.learn(0, "log/2024-03-10.md", "# Log\n\nGrafana runs on Basalt.\n");
        cluster.learn(0, "log/2024-09-15.md", "# Log\n\nGrafana runs on Quartz.\n");
        cluster.learn(0, "plan.md", "---\nstatus: superseded\n---\n# Plan\n\nGitea runs on Flint.\n");
        awaitHeld("on Basalt", "on Quartz", "on Flint");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(ok(cluster.tell("graph", "audit", "Grafana runs on Basalt."))
                                .out())
                        .containsSubsequence(
                                "Follows from what no longer holds", "Log", "outdated by Grafana runs on Quartz."));
        assertThat(ok(cluster.tell("graph", "around", "Flint")).out()).contains("its document calls itself superseded");
        assertThat(ok(cluster.tell("graph", "around", "Gesa")).out()).contains("No claim joins “Gesa”");
        assertThat(cluster.call(0, "GET", "/darm/graph/path?from=a&to=%3F", "", Map.of())
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void anAnswerIsExplainedWithoutWhatWasForgottenSince() throws Exception {
        String answer = ok(cluster.tell("ask", "Where was the treasurer born?")).out();
        assertThat(answer).containsSubsequence("Ada Brandt was born in Husum.", "Because:", TREASURER);
        String id = answer.strip().replaceFirst("(?s).*answer id +", "");

        assertThat(ok(cluster.tell("explain", id)).out())
                .containsSubsequence(
                        "retrieval cache", "miss", "long-term memory", "step", TREASURER, "Husum", "skepticism gate");

        ok(cluster.tell("forget", "--yes", TREASURER));
        LocalCluster.awaitCommands()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(ok(cluster.tell("explain", id)).out())
                        .contains("Husum")
                        .doesNotContain(TREASURER));
        assertThat(cluster.ask(0, "Where was the treasurer born?").path("path")).isEmpty();
        assertThat(cluster.get(0, "/darm/memory/export").toString()).doesNotContain(TREASURER);
    }

    @Test
    void theCodeOfADayIsThatOfTheLastNoteBeforeIt() throws Exception {
        assertThat(ok(cluster.tell("ask", "--as-of", "2024-12-31", "What is the code of the hut?"))
                        .out())
                .contains("As of 2024-12-31:", "5518")
                .doesNotContain("7730");
        assertThat(cluster.tell("ask", "--as-of", "last week", "What is the code of the hut?")
                        .err())
                .contains("'as-of' is 'last week'", "2026-03-04");
    }

    @Test
    void aPageOfTheExportIsImportedOverHttpAndABadEntryStopsAllOfIt() throws Exception {
        JsonNode page = cluster.get(0, "/darm/memory/export?limit=1");
        assertThat(page.path("entries")).hasSize(1);
        String gate = """
                {"id": "%s", "text": "The gate is 3 metres wide.", "standing": "HELD", "sources": [{"uri": "gate.md"}, {"uri": "agent:bo/-/-/2026-01-01-ab"}]}
                """.formatted(Claim.of("The gate is 3 metres wide.").id().hex());
        Map<String, String> token =
                Map.of("Authorization", "Bearer " + cluster.token(), "Content-Type", "application/json");
        String body = "{\"name\": \"yard\", \"entries\": [%s]}";

        assertThat(cluster.call(0, "POST", "/darm/memory/import", body.formatted(gate + ", {}"), token)
                        .body())
                .contains("entry 2 is none");
        assertThat(cluster.get(0, "/darm/documents?below=imported/yard/").path("documents"))
                .isEmpty();
        assertThat(cluster.call(0, "POST", "/darm/memory/import", body.formatted(gate), token)
                        .body())
                .isEqualTo("{\"documents\":1,\"words\":1,\"passedOver\":0,\"refused\":[]}");
        awaitHeld("3 metres wide", "imported/yard/gate.md");

        String held = Claim.of("The gate is 3 metres wide.").id().hex();
        String unknown = Claim.of("The gate is green.").id().hex();
        String both = "{\"claims\": [\"%s\", \"%s\"]}".formatted(held, unknown);
        assertThat(cluster.call(0, "POST", "/darm/memory/standings", both, token)
                        .body())
                .contains(held)
                .doesNotContain(unknown);
        assertThat(cluster.call(0, "POST", "/darm/memory/standings", "{\"claims\": 3}", token)
                        .body())
                .contains("bad-claims");
    }

    @Test
    void whatIsImportedIsVotedOnAndTheWordOfAnAgentStaysOne() throws Exception {
        String line = """
            {"id": "%s", "text": "%s", "standing": "%s", "sources": [{"uri": "%s", "line": 3, "heading": "Harbour"}]}
            """;
        Path file = Files.writeString(
                temp.resolve("other.jsonl"),
                line.formatted(
                                Claim.of("The pier is 80 metres long.").id().hex(),
                                "The pier is 80 metres long.",
                                "HELD",
                                "/notes/pier.md")
                        + line.formatted("1".repeat(64), "The pier is 60 metres long.", "WITHDRAWN", "/notes/pier.md")
                        + line.formatted(
                                Claim.of("The crane lifts two tonnes.").id().hex(),
                                "The crane lifts two tonnes.",
                                "HELD",
                                "agent:alice/-/-/2026-01-01-ab"));

        assertThat(ok(cluster.tell("memory", "import", file.toString())).out())
                .contains("1 document", "1 word", "left out 1 claim");
        awaitHeld("80 metres", "two tonnes");
        assertThat(ok(cluster.tell("memory", "import", file.toString())).out()).contains("0 words");

        Path exported = temp.resolve("memory.jsonl");
        ok(cluster.tell("memory", "export", exported.toString()));
        List<String> lines = Files.readAllLines(exported);
        assertThat(lines)
                .filteredOn(one -> one.contains("pier"))
                .singleElement()
                .asString()
                .contains("imported/other.jsonl/notes/pier.md", "Harbour", "agreed by 1 of 1");
        assertThat(lines)
                .filteredOn(one -> one.contains("crane"))
                .singleElement()
                .asString()
                .contains("one agent's word: alice");
    }

    @Test
    void importedWordsKeepTheirDatesSoTheLatestAnswers() throws Exception {
        StringBuilder lines = new StringBuilder();
        for (String word : List.of(
                "2026-03-01T10:00:00Z Bumped Marten to Java 21.",
                "2026-05-01T10:00:00Z Bumped Marten to Java 25.",
                "2026-01-01T10:00:00Z Marten runs on Java 17.")) {
            String[] told = word.split(" ", 2);
            lines.append("""
                {"id": "%s", "text": "%s", "standing": "HELD", "sources": [{"uri": "agent:ann/-/-/%s-ab", "line": 1, "heading": "%s"}]}
                """.formatted(Claim.of(told[1]).id().hex(), told[1], told[0].substring(0, 10), told[0]));
        }

        ok(cluster.tell(
                "memory",
                "import",
                Files.writeString(temp.resolve("marten.jsonl"), lines).toString()));

        awaitHeld("2026-01-01T10:00:00Z", "2026-03-01T10:00:00Z", "2026-05-01T10:00:00Z");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.ask(0, "Which Java does Marten run on?")
                                .path("text")
                                .asText())
                        .contains("Java 25"));
    }

    /** Posts {@code body} with the node's token. */
    private static void remember(String body) throws Exception {
        var reply =
                cluster.call(0, "POST", "/darm/remember", body, Map.of("Authorization", "Bearer " + cluster.token()));
        assertThat(reply.statusCode()).as(reply::body).isEqualTo(200);
    }

    @Test
    void aWordOfThePastTakesNoLaterOneBack() throws Exception {
        remember("{\"agent\": \"bea\", \"text\": \"The relay listens on port 9000.\"}");
        awaitHeld("port 9000");
        remember(
                "{\"agent\": \"bea\", \"text\": \"The relay listens on port 8558.\", \"said\": \"2020-01-01T00:00:00Z\"}");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.ask(0, "On which port does the relay listen?")
                                .toString())
                        .contains("8558"));
        assertThat(cluster.ask(0, "On which port does the relay listen?")
                        .path("text")
                        .asText())
                .contains("9000");
    }

    @Test
    void anImportBringsBackAWithdrawnWordOnRequestButNoneThatWasForgottenSince() throws Exception {
        String forgotten = "The safe of the lodge opens with 4471.";
        String line = """
            {"id": "%s", "text": "%s", "standing": "HELD", "sources": [{"uri": "agent:cy/-/-/2026-02-01-ab", "line": 1, "heading": "2026-02-01T10:00:00Z"}]}
            """.formatted(Claim.of(forgotten).id().hex(), forgotten);
        ok(cluster.tell(
                "memory",
                "import",
                Files.writeString(temp.resolve("safe.jsonl"), line).toString()));
        remember("{\"agent\": \"dee\", \"text\": \"The lodge has eleven beds.\"}");
        String toldHere = "The key of the lodge lies under the third step.";
        remember("{\"agent\": \"eve\", \"session\": \"s1\", \"text\": \"" + toldHere + "\"}");
        awaitHeld("4471", "eleven beds", "third step");
        Path old = temp.resolve("lodge.jsonl");
        ok(cluster.tell("memory", "export", old.toString()));
        Files.write(
                old,
                Files.readAllLines(old).stream()
                        .filter(one -> one.contains("lodge"))
                        .toList());
        ok(cluster.tell("forget", "--yes", forgotten));
        ok(cluster.tell("forget", "--yes", toldHere));
        ok(cluster.tell("withdraw", "--source", "agent:dee"));
        String beds = "How many beds has the lodge?";
        await().atMost(PATIENCE)
                .until(() -> cluster.ask(0, beds).path("abstained").asBoolean());

        assertThat(ok(cluster.tell("memory", "import", "--also-withdrawn", old.toString()))
                        .out())
                .contains("told 1 word", "Left out 2 claims");

        await().atMost(PATIENCE).untilAsserted(() -> {
            var answer = cluster.ask(0, beds);
            assertThat(answer.path("text").asText()).contains("eleven");
            assertThat(answer.path("tier").asText()).isIn("LTM", "RRC");
        });
        assertThat(cluster.get(0, "/darm/memory/export").toString()).doesNotContain("4471", "third step");
    }

    @Test
    void anOldExportDoesNotBringBackWhatItsDocumentSaysNoMore() throws Exception {
        Path note = Files.writeString(temp.resolve("dam.md"), "The Hask dam is 52 metres high.\n");
        ok(cluster.tell("ingest", note.toString()));
        awaitHeld("52 metres");
        Path old = temp.resolve("old.jsonl");
        ok(cluster.tell("memory", "export", old.toString()));
        Files.write(
                old,
                Files.readAllLines(old).stream()
                        .filter(line -> line.contains("Hask"))
                        .toList());
        Files.writeString(note, "The Hask dam is 58 metres high.\n");
        ok(cluster.tell("ingest", "--wait", note.toString()));

        assertThat(ok(cluster.tell("memory", "import", old.toString())).out())
                .contains("0 documents", "Left out 1 claim that held in the file", "--also-withdrawn");
        assertThat(ok(cluster.tell("memory", "import", "--also-withdrawn", old.toString()))
                        .out())
                .contains("Fed 1 document")
                .doesNotContain("Left out");
    }

    @Test
    void oneStepIsAnsweredWithAllStepsUnlessOneOfThemIsForgotten() throws Exception {
        String first = "Switch off the Orla pump at the wall.";
        Path note = Files.writeString(
                temp.resolve("filter.md"),
                "1. " + first + "\n2. Change the filter of the Orla pump with a strap wrench.\n");
        ok(cluster.tell("ingest", "--wait", note.toString()));
        String question = "How do I change the filter of the Orla pump?";

        assertThat(ok(cluster.tell("ask", question)).out()).contains("  | 1. " + first + "\n  | 2. Change");

        assertThat(ok(cluster.tell("forget", "--yes", first)).out()).contains("It still stands in " + note);
        assertThat(ok(cluster.tell("ask", question)).out())
                .contains("strap wrench")
                .doesNotContain("at the wall");
    }

    @Test
    void aNodeThatLetNothingGoSaysSo() throws Exception {
        assertThat(ok(cluster.tell("memory", "archive")).out()).contains("Nothing was let go.");
    }

    @Test
    void ofAFileWithABadLineNothingIsImported() throws Exception {
        Path file = Files.writeString(temp.resolve("bad.jsonl"), """
            {"id": "%s", "text": "The quay is wet.", "standing": "HELD", "sources": [{"uri": "quay.md", "line": 1}]}
            {"text": "The quay is dry."}
            """.formatted("2".repeat(64)));

        assertThat(cluster.tell("memory", "import", file.toString()).err()).contains("bad.jsonl, line 2: expected");
        assertThat(cluster.get(0, "/darm/documents").toString()).doesNotContain("quay");
    }
}
