package dev.darm.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.http.javadsl.model.Uri;
import akka.management.javadsl.ManagementRouteProviderSettings;
import com.typesafe.config.ConfigFactory;
import dev.darm.gateway.port.AgentToken;
import dev.darm.gateway.port.GatewayDoor;
import dev.darm.gateway.port.Right;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentFeedbackTest {

    private static final String TOKEN = "a-token-of-the-nodes";
    private static final String DOWN = "{\"answer\": \"a-1\", \"vote\": \"down\"}";

    @Test
    void anAgentJudgesItsOwnAnswersOnlyAndBindsNobody(@TempDir Path folder) throws Exception {
        ActorSystem system = ActorSystem.create(
                "feedback",
                ConfigFactory.parseMap(Map.of("akka.loglevel", "OFF", "darm.data-folder", folder.toString()))
                        .withFallback(ConfigFactory.defaultReference()));
        try {
            FakeNode node = new FakeNode();
            GatewayDoor.of(system).open(node, TOKEN);
            int port = GatewayServer.start(
                            system,
                            "127.0.0.1",
                            0,
                            new GatewayRoutes((ExtendedActorSystem) system)
                                    .routes(ManagementRouteProviderSettings.create(Uri.create("http://127.0.0.1"))))
                    .toCompletableFuture()
                    .get(10, TimeUnit.SECONDS)
                    .getPort();

            assertThat(post(port, "ask", "alice", "{\"question\": \"Which port?\"}"))
                    .isEqualTo(200);
            assertThat(post(port, "feedback", "bob", DOWN)).isEqualTo(403);
            assertThat(post(port, "feedback", "alice", DOWN)).isEqualTo(200);

            assertThat(node.votes).containsExactly("DOWN of an agent");
        } finally {
            system.terminate();
        }
    }

    private static int post(int port, String path, String agent, String body) throws Exception {
        String token = new AgentToken(agent, EnumSet.of(Right.READ, Right.WRITE), LocalDate.of(9999, 1, 1)).sign(TOKEN);
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/darm/" + path))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }
}
