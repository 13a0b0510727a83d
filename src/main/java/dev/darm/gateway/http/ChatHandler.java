package dev.darm.gateway.http;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.gateway.mcp.NodeCalls;
import dev.darm.gateway.mcp.ToolText;
import dev.darm.gateway.port.Caller;
import dev.darm.gateway.port.Json;
import dev.darm.gateway.port.Refusal;
import dev.darm.memory.claim.AgentSource;
import dev.darm.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The endpoint for chat programs, in the form of OpenAI's chat completions: memory and each team stand in the place of a model. The last message of the user is the
 * question; the user's earlier ones say what "it" is. All else of a request, such as a system prompt or tools, is passed over.
 */
final class ChatHandler {

    static final String BODY = "{\"model\": \"memory\", \"messages\": [{\"role\": \"user\", \"content\": \"…\"}]}";

    private static final String MEMORY = "memory";
    private static final String TEAM = "team/";

    /** Seconds after which a client that waits for a team gets a sign of life. */
    private static final int WAIT = 5;

    private final NodeCalls node;
    private final Supplier<World> world;
    private final int questionChars;

    /** @param questionChars that earlier questions may have together */
    ChatHandler(NodeCalls node, Supplier<World> world, int questionChars) {
        this.node = node;
        this.world = world;
        this.questionChars = questionChars;
    }

    CompletionStage<HttpResponse> models(HttpRequest request) {
        return node.call("/darm/teams", Optional.empty(), GatewayRoutes.token(request))
                .thenApply(ChatHandler::body)
                .thenApply(teams -> {
                    List<String> names = new ArrayList<>(List.of(MEMORY));
                    teams.path("teams").forEach(team -> names.add(TEAM + team.asText()));
                    ObjectNode list = object().put("object", "list");
                    ArrayNode data = list.putArray("data");
                    names.forEach(name -> data.addObject()
                            .put("id", name)
                            .put("object", "model")
                            .put("created", 0)
                            .put("owned_by", "darm"));
                    return Replies.json(list);
                });
    }

    CompletionStage<HttpResponse> answer(HttpRequest request, ByteString bytes, Caller caller) {
        ObjectNode body = Json.object(bytes.toArray(), BODY);
        String model = Json.text(body, "model", BODY);
        List<String> said = saidByUser(body);
        ChatForm form = new ChatForm(
                model, body.path("stream").asBoolean(), world.get().now().getEpochSecond());
        Optional<String> token = GatewayRoutes.token(request);
        if (model.equals(MEMORY))
            return call("/darm/ask", forUser(question(said), caller), token).thenApply(answer -> HttpResponse.create()
                    .withEntity(HttpEntities.create(
                            form.type(), form.whole(answer.path("id").asText(), ToolText.answerForPeople(answer), 0))));
        if (!model.startsWith(TEAM))
            throw Refusal.notFound(
                    "unknown-model",
                    "there is no model '" + model + "' here",
                    "one that /darm/v1/models lists, such as " + MEMORY);
        ObjectNode run = object().put("team", model.substring(TEAM.length())).put("task", said.getLast());
        return call("/darm/teams/run", forUser(run, caller), token).thenApply(job -> HttpResponse.create()
                .withEntity(HttpEntities.createChunked(form.type(), untilDone(job, form, token))));
    }

    /** Leaves out what was told for other users than that of the token. */
    private static ObjectNode forUser(ObjectNode request, Caller caller) {
        caller.agent().flatMap(AgentSource::user).ifPresent(user -> request.put("for-user", user));
        return request;
    }

    private static List<String> saidByUser(ObjectNode body) {
        List<String> said = new ArrayList<>();
        for (JsonNode message : body.path("messages")) {
            JsonNode content = message.path("content");
            if (message.path("role").asText().equals("user"))
                said.add(content.isArray() ? String.join("\n", content.findValuesAsText("text")) : content.asText(""));
        }
        if (said.isEmpty() || said.getLast().isBlank())
            throw Refusal.badRequest(
                    "empty-question", "the last message of the user has no text, or there is none", BODY);
        return said;
    }

    private ObjectNode question(List<String> said) {
        ObjectNode question = object().put("question", said.getLast());
        ArrayNode after = question.putArray("after");
        int room = questionChars;
        for (String earlier : said.subList(0, said.size() - 1).reversed()) {
            room -= earlier.length();
            if (room < 0 || after.size() == Handlers.MOST_BEFORE) break;
            if (!earlier.isBlank()) after.insert(0, earlier);
        }
        return question;
    }

    /** Signs of life, and then the answer. A client that leaves before ends the run, which nobody else could read. */
    private Source<ByteString, ?> untilDone(JsonNode begun, ChatForm form, Optional<String> token) {
        String id = begun.path("id").asText();
        return Source.unfoldAsync(Optional.of(begun), (Optional<JsonNode> job) -> {
                    if (job.isEmpty())
                        return CompletableFuture.completedStage(Optional.<Pair<Optional<JsonNode>, ByteString>>empty());
                    if (job.get().path("done").asBoolean()) {
                        ByteString last = form.whole(
                                id,
                                words(job.get()),
                                job.get().at("/result/cost/tokens").asLong());
                        return CompletableFuture.completedStage(
                                Optional.of(Pair.create(Optional.<JsonNode>empty(), last)));
                    }
                    return again(id, token)
                            .thenApply(next -> Optional.of(Pair.create(Optional.of(next), form.signOfLife())));
                })
                .watchTermination((any, ended) -> ended.whenComplete((done, failure) ->
                        node.call("/darm/teams/cancel", Optional.of(object().put("job", id)), token)));
    }

    private CompletionStage<JsonNode> again(String id, Optional<String> token) {
        return node.call("/darm/teams/jobs/" + id + "?wait=" + WAIT, Optional.empty(), token)
                .thenApply(reply -> reply.status() == 200
                        ? reply.body()
                        : object().put("done", true)
                                .put(
                                        "failure",
                                        reply.body().at("/error/message").asText()));
    }

    private static String words(JsonNode job) {
        if (job.has("failure")) return "It failed: " + job.path("failure").asText();
        JsonNode result = job.path("result");
        String answer = result.path("answer").asText();
        List<String> lines = new ArrayList<>(List.of(answer.isEmpty() ? "No answer." : answer, ""));
        String doubt = result.at("/verdict/doubt").asText();
        if (!doubt.isEmpty()) lines.add((answer.isEmpty() ? "One was withheld: " : "Doubtful: ") + doubt + ".");
        result.path("sources").forEach(source -> lines.add("Source: " + source.asText()));
        if (!answer.isEmpty() && result.path("sources").isEmpty())
            lines.add("No source was cited: this is the word of models.");
        lines.add(String.format(
                Locale.ROOT,
                "%,d tokens in %.1f s; %s.",
                result.at("/cost/tokens").asLong(),
                result.path("seconds").asDouble(),
                result.path("why").asText()));
        return String.join("\n", lines);
    }

    private CompletionStage<JsonNode> call(String path, ObjectNode body, Optional<String> token) {
        return node.call(path, Optional.of(body), token).thenApply(ChatHandler::body);
    }

    /** A refusal goes on to the client. */
    private static JsonNode body(NodeCalls.Reply reply) {
        if (reply.status() == 200) return reply.body();
        JsonNode error = reply.body().path("error");
        throw new Refusal(
                reply.status(),
                error.path("code").asText(),
                error.path("message").asText(),
                error.path("expected").asText());
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
