package dev.darm.journey;

import static dev.darm.journey.LocalCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.darm.cli.encoder.TinyOnnxModel;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.AgentToken;
import dev.darm.gateway.port.Right;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on teams and models against a real node, with a server that speaks the wire format, and with llama.cpp's own. */
@Tag("process")
class TeamsIT {

    private static final List<String> FORMS_OF_CHAT = List.of("whole", "streamed", "response", "streamedResponse");

    private static final CompletableFuture<Boolean> HANGING = new CompletableFuture<>();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path temp;

    @SuppressWarnings("NullAway.Init")
    private static LocalCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private static HttpServer scripted;

    @BeforeAll
    static void serve() throws Exception {
        scripted = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        scripted.createContext("/api/generate", exchange -> {
            JsonNode request = LocalCluster.JSON.readTree(exchange.getRequestBody());
            if (request.toString().contains("Task: Wait for nobody")) return;
            if (request.toString().contains("Task: Take for ever")) {
                HANGING.complete(true);
                return;
            }
            byte[] body = LocalCluster.JSON.writeValueAsBytes(Map.of(
                    "response",
                    reply(request.path("system").asText()
                            + request.path("prompt").asText()),
                    "done",
                    true,
                    "prompt_eval_count",
                    100,
                    "eval_count",
                    10));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        scripted.start();
        cluster = LocalCluster.write(temp, 1, "");
        // the node is its own other server of the Model Context Protocol
        Files.writeString(
                cluster.file(0),
                "\ndarm.team.tools.mcp-servers = [{ name = other, url = \"%s/darm/mcp\" }]\n"
                        .formatted(cluster.address(0)),
                StandardOpenOption.APPEND);
        ok(cluster.up());
        cluster.learn(0, "hut.md", "The code of the gate is 4100.\n");
    }

    private static String reply(String prompt) {
        if (prompt.contains("You are the critic")) return "ADD: Be polite.";
        if (prompt.contains("def first(xs)")) return "ANSWER: ```python\ndef first(xs):\n    return xs[0]\n```";
        if (prompt.contains("Task: Greet"))
            return prompt.contains("Be polite.") ? "ANSWER: Good morning" : "ANSWER: Oi";
        if (prompt.contains("Task: Ask the other") && !prompt.contains("It gave:"))
            return "TOOL other: recall {\"text\": \"code of the gate\"}";
        if (prompt.contains("Task: Note") && !prompt.contains("Stored:"))
            return "TOOL remember: The ladder hangs in the shed.";
        if (prompt.contains("Question:")) return "The code of the gate is 4100 [1].";
        return prompt.contains("4100") ? "It stands there [1]. ANSWER: 4100" : "ANSWER: UNKNOWN";
    }

    @AfterAll
    static void stop() throws Exception {
        if (cluster != null) cluster.close();
        if (scripted != null) scripted.stop(0);
    }

    private static String team(String name, String agent) throws IOException {
        return Files.writeString(
                        temp.resolve(name + ".conf"),
                        "name = %s, layers = [{ name = only, agents = [{ name = a, role = clerk, %s }] }]"
                                .formatted(name, agent))
                .toString();
    }

    @Test
    void aTeamIsWrittenRunTrainedAndRolledBack() throws Exception {
        String file = temp.resolve("Help Desk.conf").toString();
        ok(LocalCluster.darm("team", "new", file));
        // whether the cache would learn the answer depends on how far the heads are
        Files.writeString(Path.of(file), Files.readString(Path.of(file)).replace("cache = on", "cache = off"));
        assertThat(cluster.tell("team", "run", file, "What is the code of the gate?")
                        .err())
                .contains("the fleet has none", "models add");

        assertThat(ok(cluster.tell(
                                "models",
                                "add",
                                "scripted",
                                "http://127.0.0.1:" + scripted.getAddress().getPort(),
                                "--billions",
                                "3"))
                        .out())
                .containsPattern("scripted +small +3 +0 +8 +\\d");
        try {
            LocalCluster.Ran run = ok(cluster.tell("team", "run", file, "What is the code of the gate?"));
            String id = run.out().replaceAll("(?s).*\n  id +([^,]+),.*", "$1");
            assertThat(ok(cluster.tell("explain", id)).out())
                    .contains("agents answered", "scripted", "reasoning", "answered “", "commit");
            assertThat(ok(cluster.tell("explain")).out()).contains(id);
            ok(cluster.tell("feedback", id, "down"));
            assertThat(run.err())
                    .containsSubsequence(
                            "help-desk, version 1", "draft: 3 agents begin", "check/checker: “4100” (scripted)");
            assertThat(run.out())
                    .startsWith("4100")
                    .contains("source   hut.md:1", "440 tokens, 4 calls", "all layers have worked");
            assertThat(cluster.ask(0, "Which code has the gate?")
                            .path("inference")
                            .asText())
                    .isEqualTo("model:scripted");

            String tools = team("tools", "tools = [other, remember]");
            assertThat(ok(cluster.tell("team", "run", tools, "Ask the other for the code."))
                            .out())
                    .startsWith("4100")
                    .contains("other recall");
            assertThat(mcp("team", "{\"team\": \"tools\", \"task\": \"Note where the ladder is.\"}"))
                    .contains("No answer.", "all layers have worked");
            assertThat(cluster.get(0, "/darm/documents?below=agent:").toString())
                    .contains("agent:ada/yard/");
            assertThat(mcp("models", "{\"probe\": \"scripted\"}")).contains("tokensASecond");
            assertThat(mcp("team", "{\"cancel\": \"none\"}")).contains("isError", "none");

            Path tasks = Files.write(
                    temp.resolve("tasks.jsonl"),
                    IntStream.range(0, 20)
                            .mapToObj(who -> "{\"task\": \"Greet " + who + "\", \"answer\": \"good morning\"}")
                            .toList());
            assertThat(ok(cluster.tell(
                                    "team", "train", team("greeter", "count = 1"), tasks.toString(), "--rounds", "1"))
                            .out())
                    .contains("Version 2 counts now", "0.00 → 1.00", "fewer than the 100 tasks");
            assertThat(ok(cluster.tell("team", "show", "greeter")).out()).contains("beside one agent, on ");
            aBatchKeepsItsOrderAndHasItsControl(tasks);
            aQuestionKeepsToItsBudgetAndLeavesATrace();
            anAgentManagesOnlyWithThatRight();
            allModelsAreTaught(tasks);
            assertThat(ok(cluster.tell(
                                    "team",
                                    "study",
                                    team("pupil", "count = 1"),
                                    tasks.toString(),
                                    "--hours",
                                    "2",
                                    "--runs",
                                    "2"))
                            .out())
                    .containsPattern("0 +2 +0.00 \\(0.00 to 0.00\\).*\\n +2 +2 +1.00");
            assertThat(ok(cluster.tell("team", "rollback", "greeter")).out())
                    .contains("Version 3 (rollback, signed by ");

            assertThat(cluster.tellUntil(HANGING, "team", "run", "greeter", "Take for ever.")
                            .out())
                    .contains("it was cancelled in the layer only");
        } finally {
            ok(cluster.tell("models", "remove", "scripted"));
        }
    }

    @Test
    void aChatProgramAsksMemoryAndTeamsAsItWouldAModel() throws Exception {
        assumeTrue(NodeClients.npmIsThere(), "npm is not installed, which has OpenAI's client");
        cluster.learn(0, "boat.md", "Morwen is a sailing boat. Morwen lies in the harbour of Flensburg.\n");
        String node = cluster.address(0);

        JsonNode memory = NodeClients.chat(node, "any", "memory", "What is Morwen?", "In which harbour does it lie?");
        for (String form : FORMS_OF_CHAT)
            assertThat(memory.path(form).asText()).contains("Flensburg", "boat.md, line 1");
        cluster.call(
                0,
                "POST",
                "/darm/remember",
                "{\"agent\": \"desk@bo\", \"text\": \"The locker of Morwen has the number 61.\"}",
                Map.of("Authorization", "Bearer " + cluster.token(), "Content-Type", "application/json"));
        String locker = "Which number has the locker of Morwen?";
        await().atMost(Duration.ofMinutes(1))
                .until(() -> cluster.ask(0, locker).toString().contains("number 61"));
        String ofAda = new AgentToken(
                        "desk@ada",
                        EnumSet.of(Right.READ),
                        LocalDate.now(ZoneOffset.UTC).plusDays(2))
                .sign(cluster.token());
        assertThat(NodeClients.chat(node, ofAda, "memory", locker).path("whole").asText())
                .isNotEmpty()
                .doesNotContain("61");
        assertThat(NodeClients.chat(node, ofAda.substring(0, ofAda.length() - 1), "memory", locker)
                        .path("status")
                        .asInt())
                .as("a token that was cut short")
                .isEqualTo(401);
        assertThat(NodeClients.chat(node, "any", "gpt", "Hello").toString()).contains("404", "no model 'gpt'");

        ok(cluster.tell(
                "models",
                "add",
                "scripted",
                "http://127.0.0.1:" + scripted.getAddress().getPort(),
                "--billions",
                "3"));
        try {
            ok(cluster.tell("team", "run", team("chatter", "tools = [recall]"), "Hello"));
            assertThat(NodeClients.chat(node, "any", "team/chatter", "Hello")
                            .path("status")
                            .asInt())
                    .isEqualTo(401);
            JsonNode team = NodeClients.chat(node, cluster.token(), "team/chatter", "What is the code of the gate?");
            assertThat(team.path("models").toString()).contains("memory", "team/chatter");
            assertThat(team.path("retrieved").asText()).isEqualTo("team/chatter");
            for (String form : FORMS_OF_CHAT)
                assertThat(team.path(form).asText()).startsWith("4100").contains("Source: hut.md:1");

            Path slow = Path.of(team("slow", "count = 1"));
            ok(cluster.tell(
                    "team",
                    "run",
                    Files.writeString(slow, "\nbudget.time = 6s", StandardOpenOption.APPEND)
                            .toString(),
                    "Hello"));
            JsonNode late = NodeClients.chat(node, cluster.token(), "team/slow", "Wait for nobody.");
            for (String form : FORMS_OF_CHAT)
                assertThat(late.path(form).asText()).startsWith("No answer.").contains("budget of time");
        } finally {
            ok(cluster.tell("models", "remove", "scripted"));
        }
        assertThat(NodeClients.chat(node, cluster.token(), "team/chatter", "Is any model there?")
                        .toString())
                .contains("\"status\":409", "the fleet has none");
        cluster.tell("models", "add", "gone", "http://127.0.0.1:" + FreePorts.take() + "/v1", "--billions", "3");
        try {
            // a run that takes more than a second to fail says so in its text
            assertThat(NodeClients.chat(node, cluster.token(), "team/chatter", "Is any model there?")
                            .toString())
                    .containsAnyOf("\"status\":503", "No answer.")
                    .containsAnyOf("nothing listens there", "no model");
        } finally {
            ok(cluster.tell("models", "remove", "gone"));
        }
    }

    @Test
    void theFileOfAModelIsPulledByItsHashFromWhereItBrokeOffAndADamagedOneIsRefused() throws Exception {
        byte[] weights = new byte[700_000];
        new Random(1).nextBytes(weights);
        String hash = Hash.of(weights).hex();
        Path shared = Path.of(ok(cluster.tell(
                        "models",
                        "share",
                        Files.write(temp.resolve("weights.gguf"), weights).toString()))
                .out()
                .strip());
        assertThat(shared).hasFileName(hash);
        try (LocalCluster other = LocalCluster.write(Files.createDirectory(temp.resolve("other")), 1, "")) {
            Path folder = Files.createDirectories(other.data(0).resolve("models"));
            String[] pull = {"models", "pull", hash, "--node", cluster.address(0), "--token", cluster.token()};
            Files.write(folder.resolve(hash + ".part"), Arrays.copyOf(weights, 300_001));
            // only who goes on behind what it has gets past this
            Files.write(shared, new byte[100], StandardOpenOption.WRITE);

            ok(other.tell(pull));
            assertThat(folder.resolve(hash)).hasBinaryContent(weights);

            Files.delete(folder.resolve(hash));
            assertThat(other.tell(pull).err()).contains("its file has another hash");
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void aModelThatIsAFolderIsPulledWhole() throws Exception {
        Path model = Files.createDirectories(temp.resolve("export/onnx")).resolveSibling("");
        Files.writeString(model.resolve("onnx/model.onnx"), "weights");
        Files.createSymbolicLink(model.resolve("config.json"), Files.writeString(temp.resolve("blob"), "{}"));
        Files.writeString(model.resolve(".token"), "not to be shared");
        String hash = ok(cluster.tell("models", "share", model.toString()))
                .out()
                .strip()
                .replaceAll(".*/|\\.folder", "");
        try (LocalCluster other = LocalCluster.write(Files.createDirectory(temp.resolve("puller")), 1, "")) {
            Files.createDirectories(other.data(0));

            Path pulled = Path.of(
                    ok(other.tell("models", "pull", hash, "--node", cluster.address(0), "--token", cluster.token()))
                            .out()
                            .strip());

            assertThat(pulled.resolve("onnx/model.onnx")).hasContent("weights");
            assertThat(pulled.resolve("config.json")).hasContent("{}");
            assertThat(pulled.resolve(".token")).doesNotExist();
        }
        assertThat(pulledByNode(hash).at("/result/path").asText()).endsWith(hash + ".folder");
        assertThat(pulledByNode("0".repeat(64)).path("failure").asText()).contains("it has not got it");
    }

    private static JsonNode pulledByNode(String hash) throws Exception {
        Map<String, String> token = Map.of("Authorization", "Bearer " + cluster.token());
        JsonNode job = LocalCluster.JSON.readTree(
                cluster.call(0, "POST", "/darm/teams/pull", "{\"hash\": \"" + hash + "\"}", token)
                        .body());
        return LocalCluster.JSON.readTree(
                cluster.call(0, "GET", "/darm/teams/jobs/" + job.path("id").asText() + "?wait=30", "", token)
                        .body());
    }

    private static void allModelsAreTaught(Path tasks) throws Exception {
        assertThat(cluster.tell("models", "teach", tasks.toString()).err()).contains("the router has no choice");
        ok(cluster.tell(
                "models",
                "add",
                "twin",
                "http://127.0.0.1:" + scripted.getAddress().getPort(),
                "--billions",
                "9"));
        try {
            assertThat(ok(cluster.tell("models", "teach", tasks.toString())).out())
                    .contains("scripted: 0 of 20 right (0 %); 2,200 tokens, 20 calls", "twin: 0 of 20");
            assertThat(cluster.get(0, "/darm/branches").toString()).contains("examinations");
        } finally {
            ok(cluster.tell("models", "remove", "twin"));
        }
    }

    private static void aBatchKeepsItsOrderAndHasItsControl(Path tasks) throws Exception {
        Path alone = temp.resolve("alone.jsonl");
        // more at one time than the node takes
        List<String> lines = ok(cluster.tell(
                        "team", "batch", "greeter", tasks.toString(), "--jobs", "6", "--control", alone.toString()))
                .out()
                .lines()
                .toList();
        assertThat(lines).hasSize(20).allMatch(line -> line.contains("\"quality\":1.0"));
        assertThat(lines.getLast()).startsWith("{\"task\":\"Greet 19\",\"answer\":\"Good morning\"");
        assertThat(Files.readAllLines(alone)).hasSize(20).allMatch(line -> line.contains("Good morning"));
        ok(cluster.tell(
                "team",
                "batch",
                "greeter",
                tasks.toString(),
                "--most",
                "1",
                "--tokens",
                "3",
                "--force",
                "--control",
                alone.toString()));
        assertThat(Files.readString(alone)).contains("\"stop\":\"TOKENS").doesNotContain("Good morning");

        Path code = Files.writeString(
                temp.resolve("code.jsonl"),
                "{\"task_id\": \"T/0\", \"entry_point\": \"first\", \"prompt\": \"def first(xs):\"}");
        assertThat(LocalCluster.JSON
                        .readTree(ok(cluster.tell("team", "batch", "greeter", code.toString()))
                                .out())
                        .path("completion")
                        .asText())
                .isEqualTo("\ndef first(xs):\n    return xs[0]\n\n");
    }

    private static void aQuestionKeepsToItsBudgetAndLeavesATrace() throws Exception {
        assertThat(ok(cluster.tell("ask", "What code does the gate have?", "--source", "hut.md", "--tokens", "20"))
                        .out())
                .contains("4100", "no model answer", "tokens");
        ok(cluster.tell("ask", "Who tunes the harpsichord?"));
        assertThat(ok(cluster.tell("explain")).out())
                .containsSubsequence(
                        "answered   What code does the gate have?", "no answer  Who tunes the harpsichord?");
        assertThat(cluster.get(0, "/darm/status").at("/state/M_EB/darm_traces").asInt())
                .isGreaterThan(2);

        // only what the heads have agreed on is cached
        await().atMost(Duration.ofMinutes(2))
                .until(() -> cluster.ask(0, "Which code has the gate?")
                        .path("tier")
                        .asText()
                        .equals("RRC"));
        String cached = Files.writeString(
                        temp.resolve("thrifty.conf"),
                        "name = thrifty, cache = on, layers = [{ name = only, agents = [{ name = a, role = clerk }] }]")
                .toString();
        assertThat(ok(cluster.tell("team", "run", cached, "Which code has the gate?"))
                        .out())
                .contains("4100", "hut.md:1", "0 calls", "the cache");
    }

    private static void anAgentManagesOnlyWithThatRight() throws Exception {
        String writer = new AgentToken("ada", EnumSet.of(Right.READ, Right.WRITE), LocalDate.of(2999, 1, 1))
                .sign(cluster.token());
        assertThat(cluster.call(
                                0,
                                "POST",
                                "/darm/teams/run",
                                "{\"team\": \"greeter\", \"task\": \"Greet\", \"alone\": 500}",
                                Map.of("Authorization", "Bearer " + writer, "Content-Type", "application/json"))
                        .statusCode())
                .isEqualTo(403);
        String team =
                "\"request\": {\"name\": \"own\", \"layers\": [{\"name\": \"a\", \"agents\": [{\"name\": \"a\", \"role\": \"clerk\"}]}]}}";
        String token = new AgentToken("ada", EnumSet.of(Right.READ, Right.MANAGE), LocalDate.of(2999, 1, 1))
                .sign(cluster.token());

        assertThat(mcp("manage", "{\"action\": \"validate\", " + team)).contains("50000");
        assertThat(mcp("manage", "{\"action\": \"save\", " + team)).contains("not to manage");
        assertThat(mcp("manage", "{\"action\": \"save\", " + team, token)).contains("as it was written");
    }

    private static String mcp(String tool, String arguments) throws Exception {
        return mcp(tool, arguments, cluster.token());
    }

    private static String mcp(String tool, String arguments, String token) throws Exception {
        return cluster.call(
                        0,
                        "POST",
                        "/darm/mcp?agent=ada&project=yard&tools=teams",
                        """
                {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "%s", "arguments": %s}}""".formatted(tool, arguments),
                        Map.of("Authorization", "Bearer " + token, "Content-Type", "application/json"))
                .body();
    }

    @Test
    void llamaServerAnswersWithinTheBudgetUntilItIsKilled() throws Exception {
        assumeTrue(LlamaServer.program().isPresent(), "llama-server (llama.cpp) is not on the path");
        try (LlamaServer llama = new LlamaServer(LlamaServer.program().get(), temp, FreePorts.take())) {
            ok(cluster.tell("models", "add", "llama", llama.url, "--billions", "0.00003", "--sure", "0.01"));
            LocalCluster.awaitCommands()
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> cluster.tell("models", "probe").exit() == 0);
            assertThat(ok(cluster.tell("models", "list")).out()).doesNotContain("tells no probabilities");
            String file = team("many", "count = 9");

            // this model has a token for each byte, the most that a budget reckons with
            JsonNode result = LocalCluster.JSON.readTree(
                    ok(cluster.tell("team", "run", file, "What is the answer?", "--tokens", "2000", "--json"))
                            .out());
            assertThat(result.path("answer").asText()).isEqualTo("42");
            assertThat(result.path("stop").asText()).isEqualTo("TOKENS");
            assertThat(result.at("/cost/tokens").asInt()).isBetween(300, 2000);

            llama.kill();
            LocalCluster.Ran without = cluster.tell("team", "run", file, "What is the answer?");
            assertThat(without.exit()).isEqualTo(69);
            assertThat(without.out()).contains("No answer.", llama.url);
        } finally {
            cluster.tell("models", "remove", "llama");
        }
    }

    @Test
    void aModelInOnnxIsServedByTheLauncherAndAnswersTheFleet() throws Exception {
        Path folder = TinyOnnxModel.write(temp.resolve("echo"), "past_key_values.0.key");
        int port = FreePorts.take();
        Path log = temp.resolve("serve.log");
        ProcessBuilder serve =
                new ProcessBuilder("./darm", "models", "serve", folder.toString(), "--port", String.valueOf(port));
        serve.environment().put("DARM_NO_BUILD", "1");
        Process server =
                serve.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> !server.isAlive() || Files.readString(log).contains("--billions"));
            String url = "http://127.0.0.1:" + port + "/v1";
            assertThat(log).content().contains("./darm models add echo " + url + " --context 900");

            ok(cluster.tell("models", "add", "echo", url, "--context", "900", "--billions", "0.00001"));

            assertThat(ok(cluster.tell("models", "probe")).out()).contains("echo");
        } finally {
            server.destroy();
            cluster.tell("models", "remove", "echo");
        }
    }

    @Test
    void modelsInOnnxAndGgufRunInTheProcessOfANode() throws Exception {
        Path folder = TinyOnnxModel.write(temp.resolve("my models"), "past_key_values.0.key");
        try (LocalCluster own = LocalCluster.write(Files.createDirectory(temp.resolve("own")), 1, "")) {
            Files.writeString(own.file(0), """

                    darm.model.timeout = 2m
                    darm.model.servers = [{ name = echo, url = "onnx:%s", billions = 0.00001 }, { name = none, url = "onnx:/no/such", billions = 1 },
                      { name = deep, url = "gguf:%s", billions = 2 }]
                    """.formatted(folder, FortyTwo.write(temp)), StandardOpenOption.APPEND);
            ok(own.up());

            JsonNode models = LocalCluster.JSON
                    .readTree(own.tell("models", "probe", "--json").out())
                    .path("models");

            assertThat(models.get(0).has("trouble")).as(models.toString()).isFalse();
            assertThat(models.get(0).path("tokensASecond").asDouble()).isPositive();
            assertThat(models.get(1).path("trouble").asText()).contains("there is no folder or file /no/such");
            assertThat(models.get(2).path("tokensASecond").asDouble())
                    .as(models.toString())
                    .isPositive();
            aRunWhoseNodeIsKilledEndsWithWhatItHas(own);
        }
    }

    /** The first layer is answered by the model in GGUF, the second a large one that hangs. */
    private static void aRunWhoseNodeIsKilledEndsWithWhatItHas(LocalCluster own) throws Exception {
        ok(own.tell(
                "models",
                "add",
                "slow",
                "http://127.0.0.1:" + scripted.getAddress().getPort(),
                "--billions",
                "70"));
        Path file = Files.writeString(temp.resolve("doomed.conf"), """
            name = doomed, layers = [{ name = first, agents = [{ name = a, role = clerk, grade = small }] }
              { name = second, agents = [{ name = b, role = sceptic, grade = large }] }]""");
        ProcessBuilder command = new ProcessBuilder(
                "./darm", "team", "run", file.toString(), "Wait for nobody", "--deployment", own.folder.toString());
        command.environment().put("DARM_NO_BUILD", "1");
        Path said = temp.resolve("doomed.log");
        Process run =
                command.redirectErrorStream(true).redirectOutput(said.toFile()).start();
        try {
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> !run.isAlive() || Files.readString(said).contains("second: 1 agent begins"));

            own.kill(0);

            assertThat(run.waitFor()).as(Files.readString(said)).isEqualTo(69);
            assertThat(said)
                    .content()
                    .containsSubsequence(
                            "trying on", "node-1 has lost the job", "\n42\n", "its node was lost in the layer second");
        } finally {
            run.destroy();
        }
    }
}
