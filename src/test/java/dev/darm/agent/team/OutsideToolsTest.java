package dev.darm.agent.team;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.world.HttpCaller;
import dev.darm.world.Stages;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutsideToolsTest {

    private static final TeamSettings.Tools LIMITS = TeamBench.settings("""
            tools { fetch-below = ["https://wiki.example/docs"], mcp-servers = [{ name = other, url = "http://other/mcp", key = k }] }""").tools();

    private final List<HttpCaller.Request> sent = new ArrayList<>();

    private HttpCaller answering(Function<HttpCaller.Request, HttpCaller.Response> server) {
        return new HttpCaller() {
            @Override
            public CompletionStage<Response> postJson(URI address, String json, Duration timeout) {
                throw new AssertionError("a tool's answer has a limit");
            }

            @Override
            public CompletionStage<Response> send(Request request) {
                sent.add(request);
                return CompletableFuture.completedStage(server.apply(request));
            }
        };
    }

    @ParameterizedTest
    @CsvSource({
        "https://wiki.example/docs/boiler?lang=en, true",
        "https://wiki.example/docs, true",
        "https://wiki.example/docs-private, false",
        "https://wiki.example/docs/../admin, false",
        "https://wiki.example.org/docs/a, false",
        "https://wiki.example:8443/docs/a, false",
        "http://wiki.example/docs/a, false",
        "no address, false",
        "mailto:a@wiki.example, false"
    })
    void onlyWhatStandsBelowAnAllowedAddressIsFetched(String address, boolean allowed) {
        WebFetch fetch = new WebFetch(
                answering(any ->
                        new HttpCaller.Response(200, "<p>Hot <b>water</b></p>", Map.of("content-type", "text/html"))),
                LIMITS);

        String said = fetch.call(TeamTool.Client.of("crew"), address)
                .handle((page, failure) ->
                        page == null ? Stages.words(failure) : page.getFirst().text())
                .toCompletableFuture()
                .join();

        assertThat(said).startsWith(allowed ? "Hot water" : "that address is not below");
        assertThat(sent).hasSize(allowed ? 1 : 0);
    }

    @Test
    void aSessionIsBegunOnceAndAgainWhenItsServerHasForgottenIt() {
        AtomicInteger session = new AtomicInteger(1);
        McpTool tool = new McpTool(
                answering(request -> {
                    if (request.json().orElseThrow().contains("\"initialize\""))
                        return new HttpCaller.Response(
                                200, "{\"result\": {}}", Map.of("mcp-session-id", "s" + session));
                    if (!("s" + session).equals(request.headers().get("mcp-session-id")))
                        return new HttpCaller.Response(404, "");
                    return new HttpCaller.Response(
                            200,
                            "data: {\"method\": \"notifications/progress\"}\n\nevent: message\ndata: {\"result\":\ndata: {\"content\": [{\"text\": \"5\"}]}}\n\n",
                            Map.of("content-type", "text/event-stream"));
                }),
                LIMITS.servers().getFirst(),
                LIMITS);

        for (int call = 0; call < 3; call++) {
            if (call == 2) session.incrementAndGet();
            assertThat(TeamBench.done(tool.call(TeamTool.Client.of("crew"), "add {\"a\": 2, \"b\": 3}")))
                    .containsExactly(new TeamTool.Excerpt("other add", "5"));
        }

        assertThat(sent)
                .hasSize(3 + 1 + 4)
                .allMatch(request -> "Bearer k".equals(request.headers().get("Authorization")));
    }
}
