package dev.darm.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.http.javadsl.model.Uri;
import akka.management.javadsl.ManagementRouteProviderSettings;
import com.typesafe.config.ConfigFactory;
import dev.darm.gateway.port.AgentToken;
import dev.darm.gateway.port.ConversionPort;
import dev.darm.gateway.port.GatewayDoor;
import dev.darm.gateway.port.LeavePort;
import dev.darm.gateway.port.Right;
import dev.darm.memory.claim.Asker;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The token of an agent at a loopback port, before a fake node. */
class AgentRightsTest {

    private static final String TOKEN = "a-token-of-the-nodes";
    private static final String DOWN = "{\"answer\": \"a-1\", \"vote\": \"down\"}";
    private static final String QUESTION = "{\"question\": \"Which port?\"}";
    private static final String REMEMBER = """
            {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "remember", "arguments": {"text": "It rains."}}}""";

    @TempDir
    Path folder;

    private final FakeNode node = new FakeNode();
    private Runnable stop = () -> {};
    private int port;

    @SuppressWarnings("NullAway.Init")
    private GatewayDoor door;

    private void serve(boolean openToRead) throws Exception {
        ActorSystem system = ActorSystem.create(
                "rights",
                ConfigFactory.parseMap(Map.of(
                                "akka.loglevel",
                                "OFF",
                                "darm.data-folder",
                                folder.toString(),
                                "darm.gateway.open-to-read",
                                openToRead))
                        .withFallback(ConfigFactory.defaultReference()));
        stop = system::terminate;
        door = GatewayDoor.of(system);
        door.offer(new FakeTeams());
        GatewayDoor.of(system).open(node, TOKEN);
        port = GatewayServer.start(
                        system,
                        "127.0.0.1",
                        0,
                        new GatewayRoutes((ExtendedActorSystem) system)
                                .routes(ManagementRouteProviderSettings.create(Uri.create("http://127.0.0.1"))))
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS)
                .getPort();
    }

    @AfterEach
    void end() {
        stop.run();
    }

    @Test
    void anAgentJudgesItsOwnAnswersOnlyAndBindsNobody() throws Exception {
        serve(true);

        assertThat(send("ask", token("alice"), QUESTION).statusCode()).isEqualTo(200);
        assertThat(send("feedback", token("bob"), DOWN).statusCode()).isEqualTo(403);
        assertThat(send("feedback", token("alice"), DOWN).statusCode()).isEqualTo(200);

        assertThat(node.votes).containsExactly("DOWN of an agent");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        teams/run      | {"team": "crew", "task": "Which port?", "wait": 1}
        teams/jobs/j-1 | ''
        teams/cancel   | {"job": "j-1"}
        """)
    void theAnswerOfATeamIsExplainedToAndJudgedByTheAgentThatGotItOnly(String path, String body) throws Exception {
        serve(true);
        assertThat(send("answers/a-1", token("alice"), "").statusCode()).isEqualTo(403);

        assertThat(send(path, token("alice"), body).body()).contains("a-1");

        assertThat(send("answers/a-1", token("bob"), "").statusCode()).isEqualTo(403);
        assertThat(send("feedback", token("bob"), DOWN).statusCode()).isEqualTo(403);
        assertThat(send("answers/a-1", token("alice"), "").statusCode()).isEqualTo(200);
        assertThat(send("feedback", token("alice"), DOWN).statusCode()).isEqualTo(200);
        assertThat(node.votes).containsExactly("DOWN of an agent");
    }

    @Test
    void aNodeThatLeavesTakesNoRunAndLetsThoseUnderWayBeFollowedAndCancelled() throws Exception {
        serve(true);
        door.open(
                node,
                new LeavePort() {
                    @Override
                    public CompletionStage<LeaveView> leave(Optional<Duration> nap) {
                        throw new AssertionError("it has been told");
                    }

                    @Override
                    public boolean isClosed() {
                        return true;
                    }
                },
                Optional.empty(),
                TOKEN);

        assertThat(send("teams/run", TOKEN, "{\"team\": \"crew\", \"task\": \"Go.\"}")
                        .statusCode())
                .isEqualTo(503);
        assertThat(send("teams/jobs/j-1", TOKEN, "").statusCode()).isEqualTo(200);
        assertThat(send("teams/cancel", TOKEN, "{\"job\": \"j-1\"}").statusCode())
                .isEqualTo(200);
    }

    @Test
    void aFileOfMoreThanEightMebibytesReachesItsReader() throws Exception {
        serve(true);
        door.offer((ConversionPort) (name, file) -> CompletableFuture.completedStage(new ConversionPort.ConvertedView(
                List.of(new ConversionPort.TextView(name, "text", file.length + " bytes")), "")));
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + "/darm/convert?name=a.pdf"))
                .header("Authorization", "Bearer " + TOKEN)
                .header("Content-Type", "application/x-darm-file")
                .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[9_000_000]))
                .build();

        try (HttpClient client = HttpClient.newHttpClient()) {
            assertThat(client.send(request, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("9000000 bytes");
        }
    }

    @Test
    void aBodyOfLittleButBracketsIsRefusedBeforeItIsATree() throws Exception {
        serve(true);

        HttpResponse<String> reply = send("teams/validate", "", "{\"team\": [" + "[],".repeat(510_000) + "[]]}");

        assertThat(reply.statusCode()).isEqualTo(400);
        assertThat(reply.body()).contains("Token count");
    }

    @Test
    void anAgentCannotVoteOnTheAnswersThatOthersGotFromTheSwarm() throws Exception {
        serve(true);

        assertThat(send("swarm/feedback", token("alice"), DOWN).statusCode()).isEqualTo(403);
    }

    @Test
    void onlyTheTokenOfTheNodesJudgesAClaim() throws Exception {
        serve(true);
        String down = "{\"claim\": \"%s\", \"vote\": \"down\"}";

        assertThat(send("feedback", token("alice"), down.formatted(FakeProvenance.ID))
                        .statusCode())
                .isEqualTo(403);
        assertThat(send("feedback", TOKEN, down.formatted("lamp")).statusCode()).isEqualTo(400);
        assertThat(send("feedback", TOKEN, down.formatted(FakeProvenance.ID)).statusCode())
                .isEqualTo(200);
        assertThat(node.provenance.judged).containsExactly(false);
    }

    @Test
    void historyAndConflictsAreThoseOfTheAgentsProjectAndUser() throws Exception {
        serve(true);
        String call =
                "{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"tools/call\", \"params\": {\"name\": \"%s\", \"arguments\": {%s}}}";

        send("mcp?project=shop", token("alice@ada"), call.formatted("history", "\"claim\": \"lamp\""));
        send("mcp?project=shop", token("alice@ada"), call.formatted("conflicts", ""));

        assertThat(node.provenance.askers).hasSize(2).containsOnly(Asker.of(Optional.of("shop"), Optional.of("ada")));
    }

    @Test
    void whatIsWithdrawnCanStillBeDestroyedAndWhatNoBlockHasIsWithdrawn() throws Exception {
        serve(true);
        String forget =
                "{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"tools/call\", \"params\": {\"name\": \"forget\", \"arguments\": {\"claim\": \"The lamp is green.\"%s}}}";
        Function<String, String> mayForget = name -> new AgentToken(
                        name, EnumSet.of(Right.READ, Right.WRITE, Right.FORGET), LocalDate.of(2999, 1, 1))
                .sign(TOKEN);

        node.provenance.standing = "WITHDRAWN";
        assertThat(send("mcp", mayForget.apply("bob"), forget.formatted("")).body())
                .contains("withdrawn already");
        assertThat(send("mcp", mayForget.apply("alice"), forget.formatted("")).body())
                .contains("withdrawn already");
        send("mcp", mayForget.apply("alice"), forget.formatted(", \"reason\": \"confidential\""));
        assertThat(node.forgotten).containsExactly(FakeProvenance.ID + " CONFIDENTIAL");
        assertThat(node.provenance.withdrawn).isEmpty();

        node.provenance.standing = null;
        assertThat(send("mcp", token("bob"), forget.formatted("")).body()).contains("right to forget");
        send("mcp", mayForget.apply("bob"), forget.formatted(""));
        assertThat(node.provenance.withdrawn).containsExactly("agent:alice/-/-/1");
    }

    @Test
    void aToolIsNotCalledInAnotherAgentsName() throws Exception {
        serve(true);

        assertThat(send("mcp?agent=alice", token("mallory"), REMEMBER).body())
                .contains("mallory cannot speak in the name of alice");
        assertThat(node.provenance.told).isEmpty();
        assertThat(send("mcp?agent=alice", token("alice"), REMEMBER).body()).contains("Remembered");
    }

    @Test
    void aPortThatIsNotOpenToReadShowsNothingWithoutAToken() throws Exception {
        serve(false);

        for (Endpoint endpoint : Endpoint.values()) {
            if (!endpoint.path().startsWith("/darm/")
                    || endpoint == Endpoint.CONSOLE_FILE
                    || endpoint == Endpoint.OPENAPI) continue;
            String path = endpoint.path().substring("/darm/".length()).replaceAll("\\{\\w+}", "1");
            assertThat(send(path, "none", endpoint.method().equals("GET") ? "" : "{}")
                            .statusCode())
                    .as(path)
                    .isEqualTo(401);
        }
        assertThat(send("console/console.js", "none", "").statusCode()).isEqualTo(200);
        assertThat(send("ask", token("alice"), QUESTION).statusCode()).isEqualTo(200);
        assertThat(send("mcp", TOKEN, REMEMBER).body()).contains("Remembered");
    }

    private static String token(String agent) {
        return new AgentToken(agent, EnumSet.of(Right.READ, Right.WRITE), LocalDate.of(9999, 1, 1)).sign(TOKEN);
    }

    /** A GET where {@code body} is empty. */
    private HttpResponse<String> send(String path, String token, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/darm/" + path))
                .header("Authorization", "Bearer " + token);
        if (!body.isEmpty())
            request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body));
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
