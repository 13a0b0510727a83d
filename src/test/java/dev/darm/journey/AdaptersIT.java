package dev.darm.journey;

import static dev.darm.journey.LocalCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.PeftFolder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on adapters against two real nodes, and what llama.cpp makes of an export. */
@Tag("process")
class AdaptersIT {

    private static final String BEGINNING = "Mira sowed the";

    /** In nats. Chosen: llama.cpp keeps its keys and values in 16 bits. */
    private static final double TIE = 0.05;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path temp;

    @SuppressWarnings("NullAway.Init")
    private static LocalCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private static JsonNode tried;

    private static String trained = "";

    @BeforeAll
    static void trainAndExport() throws Exception {
        cluster = LocalCluster.write(temp, 2, "");
        ok(cluster.up());
        assertThat(cluster.tell("adapter", "train").err()).contains("0 claims to learn", "ingest");
        ok(cluster.tell("ingest", "--wait", "sim/parts/garden.md"));
        trained = json("adapter", "train", "--rounds", "1", "--steps", "15", "--rank", "4", "--nf4", "--task", "sowing")
                .at("/0/adapter")
                .asText();
        tried = json("adapter", "try", BEGINNING);
        ok(cluster.tell(
                "adapter",
                "export",
                trained.substring(0, 6),
                temp.resolve("out").toString()));
    }

    @AfterAll
    static void stop() throws IOException {
        if (cluster != null) cluster.close();
    }

    private static JsonNode json(String... arguments) throws Exception {
        return LocalCluster.JSON.readTree(ok(cluster.tell(
                        Stream.concat(Stream.of(arguments), Stream.of("--json")).toArray(String[]::new)))
                .out());
    }

    @Test
    void llamaCppGoesOnWithAnExportAsTheNodeDoes() throws Exception {
        assumeTrue(LlamaServer.program().isPresent(), "llama-server (llama.cpp) is not on the path");
        Path out = temp.resolve("out");
        try (LlamaServer llama = new LlamaServer(
                        LlamaServer.program().get(),
                        temp,
                        FreePorts.take(),
                        out.resolve("base.gguf"),
                        List.of("--lora", out.resolve("adapter.gguf").toString()));
                HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(llama.url + "/completions"))
                    .POST(HttpRequest.BodyPublishers.ofString("{\"prompt\": \"" + BEGINNING
                            + "\", \"temperature\": 0, \"max_tokens\": 10, \"logprobs\": 2}"))
                    .build();
            String answer = await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .until(
                            () -> http.send(request, HttpResponse.BodyHandlers.ofString()),
                            response -> response.statusCode() == 200)
                    .body();

            JsonNode choice = LocalCluster.JSON.readTree(answer).at("/choices/0");
            assertThat(choice.at("/logprobs/content")).as(answer).hasSize(10);
            assertThat(couldHaveWritten(choice, tried.path("continued").asText()))
                    .as("%s beside %s", tried, answer)
                    .isTrue();
            assertThat(tried.path("continuedAlone").asText())
                    .doesNotStartWith(choice.path("text").asText());
        }
    }

    /** Token by token the same, up to one that llama.cpp finds as likely as its own: there rounding decides. */
    private static boolean couldHaveWritten(JsonNode choice, String text) {
        int at = 0;
        for (JsonNode step : choice.at("/logprobs/content")) {
            String token = step.path("token").asText();
            if (!text.startsWith(token, at)) {
                JsonNode second = step.at("/top_logprobs/1");
                double lead = step.path("logprob").asDouble();
                return text.startsWith(second.path("token").asText(), at)
                        && lead - second.path("logprob").asDouble(Double.NEGATIVE_INFINITY) < TIE;
            }
            at += token.length();
        }
        return true;
    }

    @Test
    void anAdapterIsVerifiedRolledBackImportedAndKeptFromComingBackOnceAnExampleIsForgotten() throws Exception {
        assertThat(ok(cluster.tell("learn", "status")).out())
                .contains(
                        "deployed: " + trained.substring(0, 12),
                        "trainer    node-2",
                        "garden.md",
                        "held-out loss",
                        "for sowing",
                        "tier       tiny");

        Files.writeString(cluster.data(1).resolve("adapters").resolve(trained), "damaged");
        assertThat(ok(cluster.tell("adapter", "verify")).out())
                .contains("node-1: 2 files verified", "is fetched again");

        String example = json("adapter", "show", trained).at("/examples/0").asText();
        assertThat(ok(cluster.tell("forget", example.substring(example.indexOf(':') + 1), "--yes"))
                        .out())
                .contains("The deployed adapter " + trained.substring(0, 12));
        assertThat(ok(cluster.tell("adapter", "rollback")).out()).contains("rolled back to the base alone");
        assertThat(cluster.tell("adapter", "deploy", trained).err()).contains("forgotten since");
        assertThat(cluster.tell("adapter", "import", temp.resolve("out/peft").toString())
                        .exit())
                .isNotZero();

        // as one from elsewhere, which names no examples
        AdapterFile ours = AdapterFile.read(Files.readAllBytes(temp.resolve("out/adapter.gguf")));
        Files.write(
                temp.resolve("out/peft").resolve(PeftFolder.WEIGHTS),
                PeftFolder.of(new AdapterFile(ours.base(), ours.lora()))
                        .weights()
                        .toBytes());
        String imported = json("adapter", "import", temp.resolve("out/peft").toString())
                .at("/0/adapter")
                .asText();
        ok(cluster.tell("adapter", "deploy", imported));
        assertThat(json("adapter", "try", BEGINNING).path("loss")).isEqualTo(tried.path("loss"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Stream.of(0, 1)
                        .noneMatch(node -> Files.exists(
                                cluster.data(node).resolve("adapters").resolve(trained))));
        assertThat(ok(cluster.tell("adapter", "list")).out())
                .containsPattern("trained in block \\d+, deleted.*\\n.*imported in block \\d+, deployed");
        assertThat(ok(cluster.tell("adapter", "sum", imported, imported)).out()).contains("kept");
        assertThat(ok(cluster.tell("adapter", "verify")).out()).doesNotContain("missing");
    }
}
