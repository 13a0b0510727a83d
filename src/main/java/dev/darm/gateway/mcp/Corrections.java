package dev.darm.gateway.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The end of a correction that a node leaves to the agent: a signed word is withdrawn once its agent has signed what stays true of it. */
final class Corrections {

    private Corrections() {}

    /**
     * Finishes those that a node's reply to a {@code told} word names, and takes the means to that out of the reply.
     *
     * @return a remark for the model where that failed; none otherwise
     */
    static CompletionStage<List<String>> finish(NodeCalls node, JsonNode told, Speaker speaker) {
        List<JsonNode> replaced = new ArrayList<>();
        for (JsonNode before : told.path("replaces")) {
            if (!before.path("toSign").isEmpty()) replaced.add(before.deepCopy());
            ((ObjectNode) before).remove("toSign");
        }
        return node.signRest(replaced, speaker.authorization())
                .thenApply(reply -> reply.status() < 300
                        ? List.of()
                        : List.of("What you said before is not withdrawn yet; call forget for it. "
                                + ToolText.error(reply)));
    }
}
