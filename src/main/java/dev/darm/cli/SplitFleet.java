package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Nodes that are each ready, and yet are not one cluster, as for a minute or two after a network has failed. */
final class SplitFleet {

    private SplitFleet() {}

    /**
     * Who misses whom, and what comes next; empty where each reaches all the others.
     *
     * @param statuses what the nodes answer at {@code /darm/status}
     */
    static Optional<String> of(List<JsonNode> statuses) {
        List<String> names =
                statuses.stream().map(status -> status.path("node").asText()).toList();
        List<String> apart = new ArrayList<>();
        for (JsonNode status : statuses) {
            Set<String> reached = new HashSet<>();
            for (JsonNode member : status.path("members"))
                if (member.path("reachable").asBoolean())
                    reached.add(member.path("name").asText());
            List<String> missed =
                    names.stream().filter(name -> !reached.contains(name)).toList();
            if (!missed.isEmpty())
                apart.add(status.path("node").asText() + " does not reach " + String.join(", ", missed));
        }
        return apart.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "But they are not one cluster now: %s. They join by themselves once the network lets them; until then their answers may be old. `./darm status` shows how it goes."
                                .formatted(String.join("; ", apart)));
    }
}
