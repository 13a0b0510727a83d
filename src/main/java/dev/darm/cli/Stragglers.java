package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The nodes that do not know yet what the furthest knew at one moment. While blocks keep coming, all may never be as far at the same time. */
final class Stragglers {

    private final long height;
    private final Set<String> arrived = new HashSet<>();

    /** @param states the status of each node at that moment */
    Stragglers(List<JsonNode> states) {
        height = states.stream()
                .mapToLong(state -> state.path("height").asLong())
                .max()
                .orElse(0);
    }

    /** Why one of these nodes has not been that far yet, in words; empty when all have. */
    String see(List<JsonNode> states) {
        String first = "";
        for (JsonNode state : states) {
            String node = state.path("node").asText();
            Optional<String> why = behind(node, state);
            if (why.isEmpty()) arrived.add(node);
            else if (first.isEmpty() && !arrived.contains(node)) first = why.get();
        }
        return first;
    }

    private Optional<String> behind(String node, JsonNode state) {
        long texts = state.path("counts").path("ltm bodies missing").asLong();
        long blocks = state.path("height").asLong();
        if (texts > 0) return Optional.of("%s still fetches the texts of %d claims".formatted(node, texts));
        if (blocks < height) return Optional.of("%s has %d of %d blocks".formatted(node, blocks, height));
        return state.path("ready").asBoolean() ? Optional.empty() : Optional.of(node + " is not ready");
    }
}
