package dev.darm.gateway.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.codec.Hash;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Forgetting for good is two steps, and the second needs a quorum. */
class MemoryToolsTest {

    private static final String ID = Hash.of("word").hex();

    private boolean withdrawn;
    private boolean quorum;
    private List<String> tellers = List.of("ada");

    private CompletionStage<NodeCalls.Reply> node(String path) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        if (path.equals("/darm/retract")) {
            body.put("text", withdrawn ? "" : "The code is 7300.");
            withdrawn = true;
        } else if (path.equals("/darm/memory/forget")) {
            if (!quorum) return CompletableFuture.failedStage(new IllegalStateException("no answer in time"));
            body.put("height", 9);
        } else {
            body.put("id", ID).put("text", "The code is 7300.").put("standing", "HELD");
            for (String teller : tellers)
                body.withArrayProperty("sources").addObject().put("uri", "agent:" + teller + "/-/-/1");
        }
        return CompletableFuture.completedStage(new NodeCalls.Reply(200, body));
    }

    private ToolResult forget() {
        return new MemoryTools((path, body, authorization) -> node(path))
                .call(
                        "forget",
                        JsonNodeFactory.instance.objectNode().put("claim", ID).put("reason", "confidential"),
                        new Speaker(
                                Optional.of(tellers.getFirst()), Optional.empty(), Optional.empty(), Optional.empty()))
                .toCompletableFuture()
                .join();
    }

    @Test
    void whatAnotherUserSaysTooIsWithdrawnForOneAndNotDestroyedForBoth() {
        tellers = List.of("aide@fay", "aide@gus");
        quorum = true;

        assertThat(forget().text()).contains("Withdrawn", "another user").doesNotContain("Forgotten for good");
    }

    @Test
    void projectsThatOnlyASignTellsApartStayTwo() {
        assertThat(Speaker.nameOfProject("lib c++")).contains("lib-cpp");
        assertThat(Speaker.nameOfProject("lib c#")).contains("lib-csharp");
    }

    @Test
    void aWordThatWasOnlyWithdrawnIsSaidToBeReadableAndIsDestroyedByTheNextCall() {
        assertThat(forget().text()).contains("Withdrawn", "stays readable", "call this again");
        assertThat(forget().text()).contains("stays readable");

        quorum = true;

        assertThat(forget().text()).contains("Forgotten for good");
    }
}
