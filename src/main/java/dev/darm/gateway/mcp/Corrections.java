package dev.darm.gateway.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The end of a correction that a node leaves to the agent: a signed word is withdrawn once its agent has signed what stays true of it. */
final class Corrections {

    private Corrections() {}

    /**
     * Finishes those that a node's replies to {@code told} words name, and takes the means to that out of the replies.
     *
     * @return a remark for the model where that failed; none otherwise
     */
    static CompletionStage<List<String>> finish(NodeCalls node, Iterable<JsonNode> told, Speaker speaker) {
        Map<String, JsonNode> replaced = new LinkedHashMap<>();
        Set<String> withdrawn = new HashSet<>();
        for (JsonNode word : told)
            for (JsonNode before : word.path("replaces")) {
                String source = before.path("source").asText();
                if (before.path("toSign").isEmpty()) withdrawn.add(source);
                replaced.merge(source, before.deepCopy(), Corrections::both);
                ((ObjectNode) before).remove("toSign");
            }
        replaced.keySet().removeAll(withdrawn);
        return node.signRest(List.copyOf(replaced.values()), speaker.authorization())
                .thenApply(reply -> reply.status() < 300
                        ? List.of()
                        : List.of("What you said before is not withdrawn yet; call forget for it. "
                                + ToolText.error(reply)));
    }

    /** Of a word that two others correct, only that stays true which both leave of it. */
    private static JsonNode both(JsonNode one, JsonNode other) {
        Set<JsonNode> left = new HashSet<>();
        other.path("toSign").forEach(left::add);
        GraphTools.remove(one.path("toSign"), word -> !left.contains(word));
        return one;
    }
}
