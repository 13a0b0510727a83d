package dev.darm.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.gateway.port.Ingest;
import dev.darm.gateway.port.Json;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.SwarmPort;
import dev.darm.world.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The endpoints of the swarm: they read requests for a {@link SwarmPort}. */
final class SwarmHandlers {

    static final String START =
            "{\"sources\": [{\"name\": \"notes.md\", \"text\": \"…\"}], \"settings\": {\"agents\": 64}}, or {} to go on after a stop";
    static final String IMPORT =
            "{\"charter\": \"…\", \"ancestor\": \"7.2\", \"settings\": {…}}, then each {\"piece\": \"…\", \"first\": 0}, then {\"complete\": true}";
    static final String STOP = "{\"wipe\": false}";
    static final String KEEP = "{\"lineage\": \"7.2\", \"keep\": true}";
    static final String FORGET = "{\"sentence\": \"…\"} or {\"source\": \"notes/old.md\"}";
    static final String ASK = "{\"question\": \"…\"}";

    private SwarmHandlers() {}

    static CompletionStage<?> start(SwarmPort port, ObjectNode body) {
        Json.onlyFields(body, List.of("sources", "settings"), START);
        if (body.isEmpty()) return port.run(true);
        List<SwarmPort.Source> sources = new ArrayList<>();
        for (JsonNode source : body.path("sources")) {
            if (!(source instanceof ObjectNode one))
                throw Refusal.badRequest("bad-source", "a source is no object", START);
            sources.add(new SwarmPort.Source(
                    Json.text(one, "name", START), Json.text(one, "text", START), Ingest.format(one, START)));
        }
        return port.found(sources, settings(body, START));
    }

    static CompletionStage<?> restore(SwarmPort port, ObjectNode body) {
        if (Json.flag(body, "complete", false, IMPORT)) return port.filled();
        if (body.has("charter")) {
            Json.onlyFields(body, List.of("charter", "ancestor", "settings"), IMPORT);
            Optional<String> ancestor =
                    body.has("ancestor") ? Optional.of(Json.text(body, "ancestor", IMPORT)) : Optional.empty();
            return port.restore(Json.text(body, "charter", IMPORT), ancestor, settings(body, IMPORT));
        }
        Json.onlyFields(body, List.of("piece", "first"), IMPORT);
        if (!body.path("first").isInt() || body.path("first").asInt() < 0)
            throw Refusal.badRequest("bad-first", "'first' must be the number of agents before this piece", IMPORT);
        return port.add(Json.text(body, "piece", IMPORT), body.path("first").asInt());
    }

    static CompletionStage<?> stop(SwarmPort port, ObjectNode body) {
        Json.onlyFields(body, List.of("wipe"), STOP);
        return Json.flag(body, "wipe", false, STOP) ? port.wipe() : port.run(false);
    }

    static CompletionStage<?> keep(SwarmPort port, ObjectNode body) {
        Json.onlyFields(body, List.of("lineage", "keep"), KEEP);
        return port.keep(Json.text(body, "lineage", KEEP), Json.flag(body, "keep", true, KEEP));
    }

    static CompletionStage<?> forget(SwarmPort port, ObjectNode body) {
        String field = body.has("source") ? "source" : "sentence";
        Json.onlyFields(body, List.of(field), FORGET);
        String what = Json.text(body, field, FORGET).strip();
        if (what.isEmpty() || what.equals("/") || what.length() > FeedbackHandlers.LONGEST)
            throw Refusal.badRequest("bad-" + field, "that is no " + field, FORGET);
        return body.has("source") ? port.forgetSource(what) : port.forgetSentence(what);
    }

    /**
     * The {@code reply} of memory, which has lost something, once the swarm has forgotten that too: else {@code ask} would go on giving it as a
     * guess. Its field {@code swarm} tells of what the swarm had, or of why it could not be asked.
     */
    static CompletionStage<Object> alsoInSwarm(
            Object reply, Optional<SwarmPort> swarm, Function<SwarmPort, CompletionStage<SwarmPort.Forgotten>> forget) {
        if (swarm.isEmpty()) return CompletableFuture.completedStage(reply);
        return forget.apply(swarm.get()).handle((forgotten, failure) -> {
            if (failure != null) {
                String trouble = Stages.cause(failure) instanceof Refusal refusal
                        ? String.valueOf(refusal.getMessage())
                        : "it did not answer in time";
                return Json.with(reply, "swarm", Map.of("trouble", trouble));
            }
            return forgotten.sentences() == 0 && forgotten.away().isEmpty()
                    ? reply
                    : Json.with(reply, "swarm", forgotten);
        });
    }

    private static Map<String, String> settings(ObjectNode body, String expected) {
        if (body.has("settings") && !body.path("settings").isObject())
            throw Refusal.badRequest("bad-settings", "'settings' must be an object", expected);
        Map<String, String> settings = new TreeMap<>();
        body.path("settings")
                .properties()
                .forEach(one -> settings.put(one.getKey(), one.getValue().asText()));
        return settings;
    }
}
