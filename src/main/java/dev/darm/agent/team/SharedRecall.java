package dev.darm.agent.team;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The recall that the agents of a run get before their first call. Those of one layer with the same memory share one search, so that they vote on the same evidence;
 * and they see first what earlier layers have cited from that memory, which may have taken those several searches. For the actor of the run alone.
 */
final class SharedRecall {

    /** Half of what one result has room for. */
    private static final int MOST_CITED = 8;

    private final Optional<TeamTool> tool;
    private final TeamTool.Client client;
    private final String question;

    /** By the memory of a role, as the next. */
    private final Map<String, CompletionStage<List<TeamTool.Excerpt>>> ofTheLayer = new HashMap<>();

    private final Map<String, List<TeamTool.Excerpt>> cited = new HashMap<>();

    SharedRecall(Workshop workshop, TeamTool.Client client, String question) {
        this.tool = Optional.ofNullable(workshop.tools().get(Workshop.RECALL));
        this.client = client;
        this.question = question;
    }

    /** An earlier one may have remembered something. */
    void layerBegins() {
        ofTheLayer.clear();
    }

    /** Empty for a role that may not recall. */
    Optional<CompletionStage<List<TeamTool.Excerpt>>> of(TeamRole role) {
        if (!role.tools().contains(Workshop.RECALL)) return Optional.empty();
        return Optional.of(ofTheLayer.computeIfAbsent(role.memory(), memory -> {
            List<TeamTool.Excerpt> before = cited.getOrDefault(memory, List.of()).stream()
                    .distinct()
                    .limit(MOST_CITED)
                    .toList();
            return CompletableFuture.completedStage(question)
                    .thenCompose(words -> tool.orElseThrow(() -> new IllegalArgumentException("you have no such tool"))
                            .call(client.as(role), words))
                    .thenApply(found -> Stream.concat(before.stream(), found.stream())
                            .distinct()
                            .toList());
        }));
    }

    /** An agent has rested its answer on these, which it had {@code recalled} from {@code memory}. */
    void cited(String memory, List<TeamTool.Excerpt> recalled) {
        cited.computeIfAbsent(memory, none -> new ArrayList<>()).addAll(recalled);
    }
}
