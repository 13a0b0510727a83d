package dev.darm.gateway.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A search before a node that finds the same eight boats for any query, as a sentence encoder does. */
class GraphToolsTest {

    private static final Pattern BOAT = Pattern.compile("name=(boat\\d)");

    private static ObjectNode reply(String path) {
        ObjectNode reply = JsonNodeFactory.instance.objectNode();
        if (path.equals("/darm/recall"))
            for (int number = 0; number < 8; number++)
                reply.withArrayProperty("found")
                        .addObject()
                        .put("text", "It has a mast.")
                        .putArray("sources")
                        .addObject()
                        .put("uri", "agent:alice/-/-/" + number)
                        .put("heading", "boat" + number);
        BOAT.matcher(path).results().forEach(named -> reply.withArrayProperty("entities")
                .addObject()
                .put("name", named.group(1)));
        return reply;
    }

    private static ToolResult search(String query) {
        return new GraphTools((path, body, authorization) ->
                        CompletableFuture.completedFuture(new NodeCalls.Reply(200, reply(path))))
                .call(
                        "search_nodes",
                        JsonNodeFactory.instance.objectNode().put("query", query),
                        new Speaker(Optional.of("bob"), Optional.empty(), Optional.empty(), Optional.empty()))
                .orElseThrow()
                .toCompletableFuture()
                .join();
    }

    @Test
    void aWordThatOccursNowhereGivesFewThingsAndSaysThatTheyMayBeUnrelated() {
        ToolResult found = search("xylqorv");

        assertThat(found.data().path("entities")).hasSize(5);
        assertThat(found.text()).contains("may have nothing to do with it");
        assertThat(found.data().path("note").asText()).contains("may have nothing to do with it");
    }

    @Test
    void aWordThatOccursGivesAllThingsThatWereFound() {
        ToolResult found = search("mast");

        assertThat(found.data().path("entities")).hasSize(8);
        assertThat(found.data().has("note")).isFalse();
    }

    @Test
    void aWordForOneProjectDoesNotStandForOneForAll() {
        Speaker forAll = new Speaker(Optional.of("bob"), Optional.empty(), Optional.empty(), Optional.empty());
        Speaker inShop = new Speaker(Optional.of("bob"), Optional.of("shop"), Optional.empty(), Optional.empty());

        assertThat(forAll.toldHere("agent:bob/shop/-/1")).isFalse();
        assertThat(inShop.toldHere("agent:bob/shop/-/1")).isTrue();
        assertThat(inShop.toldHere("agent:bob/-/-/1")).isTrue();
    }
}
