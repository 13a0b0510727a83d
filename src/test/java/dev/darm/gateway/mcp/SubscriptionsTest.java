package dev.darm.gateway.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class SubscriptionsTest {

    private static final Speaker ALICE =
            new Speaker(Optional.of("alice"), Optional.empty(), Optional.empty(), Optional.empty());

    /** A node with one claim, and another of which it says {@code second}. */
    private static final class OneClaim implements NodeCalls {
        private String support = "not agreed on yet";
        private CompletionStage<Reply> second = reply(200);

        private static CompletionStage<Reply> reply(int status) {
            return CompletableFuture.completedFuture(
                    new Reply(status, JsonNodeFactory.instance.objectNode().put("id", "cd34")));
        }

        @Override
        public CompletionStage<Reply> call(String path, Optional<ObjectNode> body, Optional<String> authorization) {
            if (path.equals("/darm/history?claim=cd34")) return second;
            ObjectNode claim = JsonNodeFactory.instance.objectNode();
            return CompletableFuture.completedFuture(
                    path.equals("/darm/history?claim=ab12") || path.equals("/darm/history?claim=rain")
                            ? new Reply(
                                    200,
                                    claim.put("id", "ab12")
                                            .put("text", "It rains.")
                                            .put("support", support))
                            : new Reply(404, claim));
        }
    }

    private final OneClaim node = new OneClaim();
    private final McpDoor door = new McpDoor(node, "1", true);

    private String ask(String method, String uri) {
        String message = "{\"jsonrpc\": \"2.0\", \"id\": 7, \"method\": \"%s\", \"params\": {\"uri\": \"%s\"}}"
                .formatted(method, uri);
        return door.answer(message, ALICE, ToolGroup.USUAL)
                .toCompletableFuture()
                .join()
                .orElseThrow()
                .message();
    }

    @Test
    void aClientIsToldOnceThatAClaimHasChanged() {
        assertThat(ask("resources/subscribe", "darm://claim/ab12"))
                .isEqualTo("{\"jsonrpc\":\"2.0\",\"id\":7,\"result\":{}}");
        assertThat(door.news(ALICE).toCompletableFuture().join()).isEmpty();

        node.support = "agreed by 3 of 4";

        assertThat(door.news(ALICE).toCompletableFuture().join())
                .containsExactly(
                        "{\"jsonrpc\":\"2.0\",\"method\":\"notifications/resources/updated\",\"params\":{\"uri\":\"darm://claim/ab12\"}}");
        assertThat(door.news(ALICE).toCompletableFuture().join()).isEmpty();
    }

    @Test
    void whatCannotBeReadNowHidesNoChangeAndIsNone() {
        ask("resources/subscribe", "darm://claim/ab12");
        ask("resources/subscribe", "darm://claim/cd34");
        for (CompletionStage<NodeCalls.Reply> failing : List.of(
                OneClaim.reply(503),
                CompletableFuture.<NodeCalls.Reply>failedFuture(new IllegalStateException("no node answers")))) {
            node.second = failing;
            node.support += ", and more";

            assertThat(door.news(ALICE).toCompletableFuture().join())
                    .hasSize(1)
                    .allMatch(message -> message.contains("darm://claim/ab12"));
        }
        node.second = OneClaim.reply(200);
        assertThat(door.news(ALICE).toCompletableFuture().join()).isEmpty();

        node.second = OneClaim.reply(404);
        assertThat(door.news(ALICE).toCompletableFuture().join())
                .hasSize(1)
                .allMatch(message -> message.contains("darm://claim/cd34"));
    }

    @Test
    void aMalformedAddressIsAnsweredWithWhatWasExpected() {
        for (String method : List.of("resources/subscribe", "resources/read"))
            assertThat(ask(method, "darm://document/100%.md"))
                    .contains("\"error\"")
                    .contains("darm://document/100%25.md for the document 100%.md");
    }

    @Test
    void whoUnsubscribedHearsNothing() {
        ask("resources/subscribe", "darm://claim/ab12");
        ask("resources/unsubscribe", "darm://claim/ab12");
        node.support = "agreed by 3 of 4";

        assertThat(door.news(ALICE).toCompletableFuture().join()).isEmpty();
    }

    @Test
    void whatIsNotThereCannotBeSubscribedTo() {
        assertThat(ask("resources/subscribe", "darm://claim/ffff")).contains("there is no resource darm://claim/ffff");
        assertThat(ask("resources/subscribe", "http://x")).contains("there is no resource http://x");
    }

    @Test
    void aTransportWithoutAWayBackOffersNoSubscriptions() {
        String begin =
                "{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"initialize\", \"params\": {\"protocolVersion\": \"2025-06-18\","
                        + " \"capabilities\": {}, \"clientInfo\": {\"name\": \"a\", \"version\": \"1\"}}}";

        assertThat(door.answer(begin, ALICE, ToolGroup.USUAL)
                        .toCompletableFuture()
                        .join()
                        .orElseThrow()
                        .message())
                .contains("\"subscribe\":true");
        assertThat(new McpDoor(node, "1", false)
                        .answer(begin, ALICE, ToolGroup.USUAL)
                        .toCompletableFuture()
                        .join()
                        .orElseThrow()
                        .message())
                .contains("\"subscribe\":false");
    }

    @Test
    void theClaimThatIsOnlyNearestIsNoResource() {
        assertThat(ask("resources/read", "darm://claim/ab12")).contains("It rains.");
        assertThat(ask("resources/read", "darm://claim/rain")).contains("error").doesNotContain("It rains.");
    }
}
