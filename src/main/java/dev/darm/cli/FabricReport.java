package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.NodeApi;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;

/** The electricity of a fleet in one JSON object, put together from the answers of its nodes. */
final class FabricReport {

    private FabricReport() {}

    /** The names of all nodes that {@code statuses} know of. */
    static List<String> names(List<JsonNode> statuses) {
        TreeSet<String> names = new TreeSet<>();
        for (JsonNode status : statuses) {
            names.add(status.path("node").asText());
            status.path("members")
                    .forEach(member -> names.add(member.path("name").asText()));
            status.path("absent").forEach(name -> names.add(name.asText()));
        }
        return List.copyOf(names);
    }

    /**
     * @param statuses of the nodes that answer, at least one
     * @param vitals the last day of each node, as {@code /darm/fleet} tells it
     * @param energy of the fleet, as it tells it; missing when no node knows its watts
     */
    static ObjectNode of(List<JsonNode> statuses, SortedMap<String, JsonNode> vitals, JsonNode energy) {
        ObjectNode report = NodeApi.JSON.createObjectNode();
        ArrayNode nodes = report.putArray("nodes");
        for (String name : names(statuses)) {
            ObjectNode node = nodes.addObject().put("name", name);
            JsonNode member = member(statuses.getFirst(), name);
            boolean here = member.path("reachable").asBoolean()
                    || statuses.stream()
                            .anyMatch(status -> status.path("node").asText().equals(name));
            node.put("here", here);
            if (member.has("roles")) node.set("roles", member.path("roles"));
            if (!here) {
                told(statuses, "asleep", name).ifPresent(until -> node.put("asleepUntil", until));
                told(statuses, "givenUp", name).ifPresent(why -> node.put("givenUp", why));
            }
            JsonNode known = vitals.get(name);
            if (known == null) continue;
            if (here) {
                describe(node, known);
                Unusual.mark(node, statuses);
            } else
                node.put(
                        "since",
                        Instant.ofEpochSecond(last(known, "times").asLong()).toString());
        }
        if (energy.isObject()) report.set("energy", energy);
        return report;
    }

    private static void describe(ObjectNode node, JsonNode known) {
        node.put("load", last(known, "processor").asDouble());
        double uplink = last(known, "uplinkMillis").asDouble();
        if (uplink > 0) node.put("uplinkMillis", uplink);
        if (known.has("power")) node.set("power", known.path("power"));
    }

    /** The entry for {@code name} in {@code field}, if one of those who answer has one. */
    private static Optional<String> told(List<JsonNode> statuses, String field, String name) {
        return statuses.stream()
                .map(status -> status.path(field).path(name).asText())
                .filter(entry -> !entry.isEmpty())
                .findFirst();
    }

    private static JsonNode member(JsonNode status, String name) {
        for (JsonNode member : status.path("members"))
            if (member.path("name").asText().equals(name)) return member;
        return NodeApi.JSON.createObjectNode();
    }

    private static JsonNode last(JsonNode node, String list) {
        return node.path(list).path(node.path(list).size() - 1);
    }
}
