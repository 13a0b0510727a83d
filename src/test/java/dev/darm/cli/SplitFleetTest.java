package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class SplitFleetTest {

    private static JsonNode status(String node, String... reached) {
        ObjectNode status = JsonNodeFactory.instance.objectNode().put("node", node);
        ArrayNode members = status.putArray("members");
        for (String name : reached) members.addObject().put("name", name).put("reachable", true);
        members.addObject().put("name", "b").put("reachable", false);
        return status;
    }

    @Test
    void nothingIsSaidOfOneCluster() {
        assertThat(SplitFleet.of(List.of(status("a", "a", "c"), status("c", "a", "c", "elsewhere"))))
                .isEmpty();
    }

    @Test
    void eachNodeIsNamedWithThoseThatItMisses() {
        assertThat(SplitFleet.of(List.of(status("a", "a", "c"), status("b", "b"), status("c", "a", "b", "c"))))
                .hasValueSatisfying(said -> assertThat(said).contains(": a does not reach b; b does not reach a, c. "));
    }
}
