package dev.darm.gateway.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.memory.claim.Asker;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** The HTTP interface of a node, as its own process or another calls it. */
public interface NodeCalls {

    /**
     * Sends a request.
     *
     * @param path with its query
     * @param body of a POST; empty for a GET
     * @param authorization the header of that name
     * @return any answer of the node; a stage that fails when no node answers
     */
    CompletionStage<Reply> call(String path, Optional<ObjectNode> body, Optional<String> authorization);

    /** Withdraws these sources one after the other; answers as the last did, or as the first that was refused. */
    default CompletionStage<Reply> withdraw(Collection<String> sources, Optional<String> authorization) {
        return inTurn(sources, source -> post("/darm/withdraw", object().put("source", source), authorization));
    }

    /** Takes the claim with that id out of these words, and leaves their others; answers as {@link #withdraw} does, and with 404 where none made it. */
    default CompletionStage<Reply> retract(String claimId, Collection<String> sources, Optional<String> authorization) {
        AtomicBoolean any = new AtomicBoolean();
        // a word that the node has not heard of keeps none of the others
        AtomicReference<Reply> putOff = new AtomicReference<>();
        return inTurn(
                        sources,
                        source -> post(
                                        "/darm/retract",
                                        object().put("source", source).put("claim", claimId),
                                        authorization)
                                .thenCompose(reply -> {
                                    if (reply.status() == 503) {
                                        putOff.set(reply);
                                        return CompletableFuture.completedFuture(new Reply(200, object()));
                                    }
                                    if (!reply.body().path("text").asText().isEmpty()) any.set(true);
                                    return reply.body().path("toSign").isEmpty()
                                            ? CompletableFuture.completedFuture(reply)
                                            : signRest(List.of(reply.body()), authorization);
                                }))
                .thenApply(last -> Optional.ofNullable(putOff.get())
                        .orElseGet(() -> last.status() >= 300 || any.get() ? last : saidNoLonger()));
    }

    private static Reply saidNoLonger() {
        ObjectNode body = object();
        body.putObject("error")
                .put(
                        "message",
                        "The word that said this is withdrawn already, and the heads have not confirmed that yet")
                .put("expected", "patience; call this again if memory still holds it in some minutes");
        return new Reply(404, body);
    }

    /** Tells what each of the {@code replaced} words has to sign, and then withdraws it; answers as {@link #withdraw} does. */
    default CompletionStage<Reply> signRest(List<JsonNode> replaced, Optional<String> authorization) {
        return inTurn(
                replaced,
                word -> inTurn(
                                word.path("toSign").isEmpty() ? List.<JsonNode>of() : List.of(word.path("toSign")),
                                rest -> post("/darm/words", object().set("words", rest), authorization))
                        .thenCompose(told -> told.status() < 300
                                ? withdraw(List.of(word.path("source").asText()), authorization)
                                : CompletableFuture.completedFuture(told)));
    }

    private CompletionStage<Reply> post(String path, ObjectNode body, Optional<String> authorization) {
        return call(path, Optional.of(body), authorization);
    }

    private static <T> CompletionStage<Reply> inTurn(Collection<T> all, Function<T, CompletionStage<Reply>> call) {
        CompletionStage<Reply> done = CompletableFuture.completedFuture(new Reply(200, object()));
        for (T one : all)
            done = done.thenCompose(
                    before -> before.status() < 300 ? call.apply(one) : CompletableFuture.completedFuture(before));
        return done;
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /**
     * An answer of a node.
     *
     * @param status of HTTP
     * @param body JSON; of an error {@code {"error": {code, message, expected}}}
     */
    record Reply(int status, JsonNode body) {}

    /** {@code path} with {@code parameters}, and with those that leave out what is not for {@code asker}. */
    static String path(String path, List<String> parameters, Optional<Asker> asker) {
        StringJoiner whole = new StringJoiner("&", path + "?", "").setEmptyValue(path);
        parameters.forEach(whole::add);
        asker.flatMap(Asker::project).ifPresent(project -> whole.add(parameter("for-project", project)));
        asker.flatMap(Asker::user).ifPresent(user -> whole.add(parameter("for-user", user)));
        return whole.toString();
    }

    static String parameter(String name, String value) {
        return name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
