package dev.darm.gateway.http;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.gateway.port.Askers;
import dev.darm.gateway.port.Caller;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.GatewayPort.Vote;
import dev.darm.gateway.port.Json;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.SwarmPort;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The endpoints for a thumb up or down: on an answer, on a claim, or on a guess of the swarm. */
final class FeedbackHandlers {

    static final String OF_ANSWER = "{\"answer\": \"<id>\", \"vote\": \"up\" or \"down\"}";
    static final String BODY =
            OF_ANSWER + ", or \"claim\" with the id of one instead of \"answer\", or {\"undo\": \"<question>\"}";

    static final String OF_SWARM = OF_ANSWER + ", or {\"undo\": \"<question>\"}";

    /** Characters of a question that is looked at. */
    static final int LONGEST = 10_000;

    private FeedbackHandlers() {}

    static CompletionStage<HttpResponse> feedback(GatewayPort port, Askers askers, Caller caller, byte[] body) {
        ObjectNode object = Json.object(body, BODY);
        if (object.has("undo")) return undo(port, caller, object);
        if (object.has("claim")) return ofClaim(port, caller, object);
        Vote vote = vote(object, "answer", BODY);
        String answer = Json.text(object, "answer", BODY);
        return port.feedback(askers.own(caller, answer), vote, caller.agent().isEmpty())
                .thenApply(known -> {
                    if (!known)
                        throw Refusal.notFound(
                                "unknown-answer",
                                "no answer has the id '" + answer + "'",
                                "the id of an answer of this node; a guess of the swarm takes `./darm swarm feedback`");
                    return taken("answer", answer, vote);
                });
    }

    private static CompletionStage<HttpResponse> undo(GatewayPort port, Caller caller, ObjectNode object) {
        requireNoAgent(caller);
        String question = questionToUndo(object, BODY);
        return port.pardon(question).thenApply(thumbs -> {
            if (thumbs == 0)
                throw Refusal.notFound(
                        "no-thumb",
                        "no answer of memory to this question was called wrong",
                        "the question as it was asked; for a guess of the swarm `./darm swarm feedback --undo`");
            return Replies.json(Map.of("undone", thumbs));
        });
    }

    private static String questionToUndo(ObjectNode object, String expected) {
        Json.onlyFields(object, List.of("undo"), expected);
        String question = Json.text(object, "undo", expected);
        if (question.length() > LONGEST) throw Refusal.badRequest("too-long", "that is no question", expected);
        return question;
    }

    /** An agent believes what it reads, so its thumbs weaken nothing. */
    private static void requireNoAgent(Caller caller) {
        if (caller.agent().isPresent())
            throw new Refusal(
                    403,
                    "no-right",
                    "an agent gives feedback on its own answers only",
                    "'answer', or the token of the nodes");
    }

    private static CompletionStage<HttpResponse> ofClaim(GatewayPort port, Caller caller, ObjectNode object) {
        Vote vote = vote(object, "claim", BODY);
        requireNoAgent(caller);
        return port.provenance()
                .judge(ProvenanceHandlers.id(Json.text(object, "claim", BODY), BODY), vote == Vote.UP)
                .thenApply(judged -> taken("claim", judged.id(), vote));
    }

    static CompletionStage<?> ofSwarm(SwarmPort swarm, ObjectNode object) {
        if (object.has("undo"))
            return swarm.pardon(questionToUndo(object, OF_SWARM).strip());
        return swarm.feedback(Json.text(object, "answer", OF_SWARM), vote(object, "answer", OF_SWARM) == Vote.UP);
    }

    private static Vote vote(ObjectNode object, String on, String expected) {
        Json.onlyFields(object, List.of(on, "vote"), expected);
        return switch (Json.text(object, "vote", expected)) {
            case "up" -> Vote.UP;
            case "down" -> Vote.DOWN;
            default -> throw Refusal.badRequest("bad-vote", "the vote is neither up nor down", expected);
        };
    }

    private static HttpResponse taken(String on, String id, Vote vote) {
        return Replies.json(Map.of(on, id, "vote", vote.name().toLowerCase(Locale.ROOT)));
    }
}
