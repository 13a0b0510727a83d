package dev.darm.gateway.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.agent.team.TeamResult;
import dev.darm.agent.team.TeamTool;
import dev.darm.gateway.port.JobView;
import dev.darm.gateway.port.TeamPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** Notes what it is asked. Its one job, {@code j-1}, ends with the answer {@code a-1} when somebody waits for it, looks at it or cancels it. */
final class FakeTeams implements TeamPort {

    private static final JobView UNDER_WAY = new JobView("j-1", null, null, List.of(), false, null, null, null, "n1");
    private static final TeamResult ANSWER = TeamResult.cached(
                    "Which port?", new TeamTool.Excerpt("ports.md:12", "25520"), 0.9)
            .as("a-1");
    private static final JobView ENDED = new JobView("j-1", null, null, List.of(), true, ANSWER, null, null, "n1");

    /** Each the name of a method and its request. */
    final List<String> asked = new CopyOnWriteArrayList<>();

    private <T> CompletionStage<T> asked(String what, T reply) {
        asked.add(what);
        return CompletableFuture.completedStage(reply);
    }

    @Override
    public CompletionStage<JobView> run(ObjectNode request, Optional<String> agent) {
        return asked("run " + request, request.has("wait") ? ENDED : UNDER_WAY);
    }

    @Override
    public CompletionStage<JobView> job(String id, int from, int seconds) {
        return asked("job " + id, ENDED);
    }

    @Override
    public CompletionStage<JobView> cancel(ObjectNode request) {
        return asked("cancel " + request, ENDED);
    }

    @Override
    public CompletionStage<?> teams() {
        return asked("teams", Map.of());
    }

    @Override
    public CompletionStage<?> history(String team) {
        return asked("history " + team, Map.of());
    }

    @Override
    public CompletionStage<?> models() {
        return asked("models", Map.of());
    }

    @Override
    public CompletionStage<?> save(ObjectNode request) {
        return asked("save " + request, Map.of());
    }

    @Override
    public CompletionStage<?> validate(ObjectNode request) {
        return asked("validate " + request, Map.of());
    }

    @Override
    public CompletionStage<?> rollBack(ObjectNode request) {
        return asked("rollBack " + request, Map.of());
    }

    @Override
    public CompletionStage<JobView> train(ObjectNode request) {
        return asked("train " + request, UNDER_WAY);
    }

    @Override
    public CompletionStage<?> addModel(ObjectNode request) {
        return asked("addModel " + request, Map.of());
    }

    @Override
    public CompletionStage<?> removeModel(ObjectNode request) {
        return asked("removeModel " + request, Map.of());
    }

    @Override
    public CompletionStage<?> probe(ObjectNode request) {
        return asked("probe " + request, Map.of());
    }

    @Override
    public CompletionStage<?> route(ObjectNode request) {
        return asked("route " + request, Map.of());
    }

    @Override
    public CompletionStage<JobView> teach(ObjectNode request) {
        return asked("teach " + request, UNDER_WAY);
    }

    @Override
    public CompletionStage<JobView> pull(ObjectNode request) {
        return asked("pull " + request, UNDER_WAY);
    }
}
