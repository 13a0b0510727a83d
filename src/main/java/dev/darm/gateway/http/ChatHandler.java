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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The endpoint for chat programs, in the forms of OpenAI's chat completions and responses: memory and each team stand in the place of a model. The last message of the user is the
 * question; the user's earlier ones say what "it" is. All else of a request, such as a system prompt or tools, is passed over.
 */
final class ChatHandler {

    static final String BODY = "{\"model\": \"memory\", \"messages\": [{\"role\": \"user\", \"content\": \"…\"}]}";

    static final String BODY_OF_RESPONSE = "{\"model\": \"memory\", \"input\": \"…\"}, or a list of messages as input";

    /** Files and selections, as editors put them into a message: the name of the file stands behind the fence. */
    private static final Pattern ATTACHED =
            Pattern.compile("(?ms)^ {0,3}(`{3,}+)(?=[^`\\n]{0,300}\\w\\.[a-z])[^`\\n]*+\\n.*?^ {0,3}\\1");

    private static final Pattern POINTING =
            Pattern.compile("(?i)\\b(?:this|that|these|those|following|above|below|here|its?|their)\\b");

    /** The ends of a run at which no model has answered, and another try may do better. */
    private static final Set<String> UNAVAILABLE = Set.of("NO_MODEL", "NO_ROOM");

    private static final String MEMORY = "memory";
    private static final String TEAM = "team/";

    /** Seconds after which a client that waits for a team gets a sign of life. */
    private static final int WAIT = 5;

    /** Seconds for which the status of a reply waits for a run that fails at once. */
    private static final int FIRST_WAIT = 1;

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
        return names(request).thenApply(names -> {
            ObjectNode list = object().put("object", "list");
            list.putArray("data").addAll(names.stream().map(ChatHandler::model).toList());
            return Replies.json(list);
        });
    }

    /** @param name as it stands in a path */
    CompletionStage<HttpResponse> model(HttpRequest request, String name) {
        String asked = name.replaceAll("%2[Ff]", "/");
        return names(request).thenApply(names -> {
            if (!names.contains(asked)) throw unknown(asked);
            return Replies.json(model(asked));
        });
    }

    private CompletionStage<List<String>> names(HttpRequest request) {
        return node.call("/darm/teams", Optional.empty(), GatewayRoutes.token(request))
                .thenApply(ChatHandler::body)
                .thenApply(teams -> {
                    List<String> names = new ArrayList<>(List.of(MEMORY));
                    teams.path("teams").forEach(team -> names.add(TEAM + team.asText()));
                    return names;
                });
    }

    private static ObjectNode model(String name) {
        return object().put("id", name).put("object", "model").put("created", 0).put("owned_by", "darm");
    }

    private static Refusal unknown(String model) {
        return Refusal.notFound(
                "unknown-model",
                "there is no model '" + model + "' here",
                "one that /darm/v1/models lists, such as " + MEMORY);
    }

    CompletionStage<HttpResponse> complete(HttpRequest request, ByteString bytes, Caller caller) {
        ObjectNode body = Json.object(bytes.toArray(), BODY);
        String model = Json.text(body, "model", BODY);
        ChatReply form = new ChatForm(
                model, body.path("stream").asBoolean(), world.get().now().getEpochSecond());
        return answer(model, saidByUser(body.path("messages"), BODY), form, GatewayRoutes.token(request), caller);
    }

    CompletionStage<HttpResponse> respond(HttpRequest request, ByteString bytes, Caller caller) {
        ObjectNode body = Json.object(bytes.toArray(), BODY_OF_RESPONSE);
        String model = Json.text(body, "model", BODY_OF_RESPONSE);
        for (String kept : List.of("previous_response_id", "conversation"))
            if (body.hasNonNull(kept))
                throw Refusal.badRequest(
                        "nothing-kept",
                        "'" + kept + "' is given, but no conversation is kept here",
                        "the earlier messages in 'input'");
        JsonNode input = body.path("input");
        JsonNode messages = input.isTextual()
                ? body.arrayNode().add(object().put("role", "user").put("content", input.asText()))
                : input;
        ChatReply form = new ResponseForm(
                model, body.path("stream").asBoolean(), world.get().now().getEpochSecond());
        return answer(model, saidByUser(messages, BODY_OF_RESPONSE), form, GatewayRoutes.token(request), caller);
    }

    private CompletionStage<HttpResponse> answer(
            String model, List<String> said, ChatReply form, Optional<String> token, Caller caller) {
        if (model.equals(MEMORY))
            return call(
                            "/darm/ask",
                            forUser(
                                    question(said.stream()
                                            .map(ChatHandler::withoutAttached)
                                            .toList()),
                                    caller),
                            token)
                    .thenApply(answer -> HttpResponse.create()
                            .withEntity(HttpEntities.create(
                                    form.type(),
                                    form.whole(answer.path("id").asText(), ToolText.answerForPeople(answer), 0))));
        if (!model.startsWith(TEAM)) throw unknown(model);
        ObjectNode run = object().put("team", model.substring(TEAM.length())).put("task", said.getLast());
        return call("/darm/teams/run", forUser(run, caller), token)
                .thenCompose(begun -> again(begun.path("id").asText(), FIRST_WAIT, token))
                .thenApply(job -> {
                    JsonNode result = job.path("result");
                    if (UNAVAILABLE.contains(result.path("stop").asText())
                            && result.path("answer").asText().isEmpty())
                        throw new Refusal(
                                503,
                                "team-unavailable",
                                result.path("why").asText(),
                                "another try later; `./darm models probe` tries the models");
                    return HttpResponse.create()
                            .withEntity(HttpEntities.createChunked(form.type(), untilDone(job, form, token)));
                });
    }

    /** Memory is asked the words around attached files, unless these point at them: it would look for each name in the code. */
    static String withoutAttached(String message) {
        String rest = ATTACHED.matcher(message).replaceAll("").strip();
        return !rest.isEmpty() && !POINTING.matcher(rest).find() ? rest : message;
    }

    /** Leaves out what was told for other users than that of the token. */
    private static ObjectNode forUser(ObjectNode request, Caller caller) {
        caller.agent().flatMap(AgentSource::user).ifPresent(user -> request.put("for-user", user));
        return request;
    }

    private static List<String> saidByUser(JsonNode messages, String expected) {
        List<String> said = new ArrayList<>();
        for (JsonNode message : messages) {
            JsonNode content = message.path("content");
            if (message.path("role").asText().equals("user"))
                said.add(content.isArray() ? String.join("\n", content.findValuesAsText("text")) : content.asText(""));
        }
        if (said.isEmpty() || said.getLast().isBlank())
            throw Refusal.badRequest(
                    "empty-question", "the last message of the user has no text, or there is none", expected);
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
    private Source<ByteString, ?> untilDone(JsonNode begun, ChatReply form, Optional<String> token) {
        String id = begun.path("id").asText();
        Runnable cancel = () -> node.call("/darm/teams/cancel", Optional.of(object().put("job", id)), token);
        // the reply to a client that has left already is never read
        AtomicBoolean read = new AtomicBoolean();
        again(id, WAIT, token).thenRun(() -> {
            if (!read.get()) cancel.run();
        });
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
                    return again(id, WAIT, token)
                            .thenApply(next -> Optional.of(Pair.create(Optional.of(next), form.signOfLife())));
                })
                .watchTermination((any, ended) -> {
                    read.set(true);
                    return ended.whenComplete((done, failure) -> cancel.run());
                });
    }

    private CompletionStage<JsonNode> again(String id, int seconds, Optional<String> token) {
        return node.call("/darm/teams/jobs/" + id + "?wait=" + seconds, Optional.empty(), token)
                .thenApply(reply -> reply.status() == 200
                        ? reply.body()
                        : object().put("id", id)
                                .put("done", true)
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
