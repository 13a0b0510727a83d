package dev.darm.gateway.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class NodeCallsTest {

    @Test
    void aWordThatTheNodeHasNotHeardOfIsReportedAndTheOthersAreTakenBack() {
        List<String> asked = new ArrayList<>();
        NodeCalls node = (path, body, authorization) -> {
            String source = body.orElseThrow().path("source").asText();
            asked.add(source);
            return CompletableFuture.completedFuture(new NodeCalls.Reply(
                    source.equals("unheard") ? 503 : 200,
                    JsonNodeFactory.instance.objectNode().put("text", source)));
        };

        NodeCalls.Reply reply = node.retract("id", List.of("unheard", "known"), Optional.empty())
                .toCompletableFuture()
                .join();

        assertThat(asked).containsExactly("unheard", "known");
        assertThat(reply.status()).isEqualTo(503);
    }
}
