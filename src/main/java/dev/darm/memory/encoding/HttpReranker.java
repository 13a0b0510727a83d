package dev.darm.memory.encoding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.world.HttpCaller;
import java.io.IOException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/** A {@link Reranker} behind a path for each task, in the form of Jina and llama.cpp, with scores from 0 to 1: {@code ./darm encoder}. */
final class HttpReranker implements Reranker {

    private final Map<Task, ModelServer> servers = new EnumMap<>(Task.class);

    HttpReranker(EncodingSettings.Ollama settings, HttpCaller http) {
        for (Task task : Task.values()) servers.put(task, new ModelServer(settings, task.path, http));
    }

    @Override
    public CompletionStage<List<Double>> judge(Task task, String query, List<String> passages) {
        ModelServer server = Objects.requireNonNull(servers.get(task));
        ObjectNode request = ModelServer.JSON.createObjectNode().put("query", query);
        ArrayNode documents = request.putArray("documents");
        passages.forEach(documents::add);
        return server.ask(request, answer -> scores(server, answer, passages.size()));
    }

    private static List<Double> scores(ModelServer server, JsonNode answer, int count) throws IOException {
        Double[] scores = new Double[count];
        for (JsonNode one : answer.path("results")) {
            int place = one.path("index").asInt(-1);
            double score = one.path("relevance_score").asDouble(-1);
            if (place < 0 || place >= count || !(score >= 0 && score <= 1))
                throw server.failure(
                        "no score from 0 to 1 for a passage that was sent: " + ModelServer.brief(one.toString()));
            scores[place] = score;
        }
        if (Arrays.asList(scores).contains(null)) throw server.failure("no score for each of " + count + " passages");
        return List.of(scores);
    }
}
