package dev.darm.gateway.http;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import akka.japi.Pair;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.Caller;
import dev.darm.gateway.port.GatewayDoor;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.Json;
import dev.darm.gateway.port.ProvenancePort;
import dev.darm.gateway.port.ProvenancePort.ReplacedView;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.Right;
import dev.darm.gateway.port.SwarmPort;
import dev.darm.memory.claim.AgentSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The endpoints for what agents tell, and for who said what. */
final class ProvenanceHandlers {

    static final String FORGET_BODY =
            "{\"id\": \"<commitment or claim id>\", \"reason\": \"requested\", \"personal\", \"confidential\" or"
                    + " \"legal\"}";
    static final String WITHDRAW_BODY =
            "{\"source\": \"…\"}: a document, a folder that ends with /, or agent:<name>, as answers name their sources";

    private static final String RETRACT_BODY =
            "{\"source\": \"agent:…\", \"claim\": \"<its id>\"}: a word of an agent and a claim of it, as /darm/history names them";

    static final String STANDINGS_BODY =
            "{\"claims\": [\"…\"]}: the ids of at most " + ProvenancePort.MOST_STANDINGS + " claims";

    /** An id in quotes takes 67. */
    static final int STANDINGS_BYTES = 80 * ProvenancePort.MOST_STANDINGS;

    private static final int MOST_EXPORTED = 1_000;

    private ProvenanceHandlers() {}

    static CompletionStage<HttpResponse> graph(ProvenancePort port, Query query) {
        List<String> names = new ArrayList<>();
        for (Pair<String, String> parameter : query.toList()) {
            if (!Set.of("name", "for-project", "for-user", "limit").contains(parameter.first()))
                throw Refusal.badRequest(
                        "unknown-parameter",
                        "unknown parameter '" + parameter.first() + "'",
                        "name, as often as needed, for-project, for-user, limit");
            if (parameter.first().equals("name")) names.add(parameter.second());
        }
        Query limit = query.get("limit")
                .map(most -> Query.create(Pair.create("limit", most)))
                .orElse(Query.EMPTY);
        long most = Parameters.of(limit, List.of("limit"))
                .number("limit", 1, ProvenancePort.MOST_WORDS)
                .orElse(ProvenancePort.MOST_WORDS);
        return port.graph(names, Filters.asker(query::get), (int) most).thenApply(Replies::json);
    }

    static CompletionStage<HttpResponse> history(ProvenancePort port, Query query) {
        Parameters asked = Parameters.of(query, List.of("claim", "for-project", "for-user"));
        String claim = asked.text("claim")
                .filter(words -> !words.isBlank())
                .orElseThrow(() -> Refusal.badRequest(
                        "missing-parameter", "no claim is named", "?claim=<the id or the words of a claim>"));
        return port.history(claim, Filters.asker(asked::text)).thenApply(Replies::json);
    }

    static CompletionStage<HttpResponse> conflicts(ProvenancePort port, Query query) {
        return port.conflicts(Filters.asker(Parameters.of(query, List.of("for-project", "for-user"))::text))
                .thenApply(Replies::json);
    }

    static Hash id(String claim, String expected) {
        if (!claim.matches("\\p{XDigit}{64}")) throw Refusal.badRequest("bad-id", "the claim is no id", expected);
        return Hash.ofHex(claim.toLowerCase(Locale.ROOT));
    }

    static CompletionStage<HttpResponse> export(ProvenancePort port, Query query) {
        Parameters asked = Parameters.of(query, List.of("before", "limit"));
        return port.export(asked.number("before", 0, Long.MAX_VALUE).orElse(Long.MAX_VALUE), (int)
                        asked.number("limit", 1, MOST_EXPORTED).orElse(MOST_EXPORTED))
                .thenApply(Replies::json);
    }

    static CompletionStage<HttpResponse> standings(ProvenancePort port, byte[] body) {
        ObjectNode object = Json.object(body, STANDINGS_BODY);
        Json.onlyFields(object, List.of("claims"), STANDINGS_BODY);
        if (!object.path("claims").isArray() || object.path("claims").size() > ProvenancePort.MOST_STANDINGS)
            throw Refusal.badRequest("bad-claims", "'claims' is no list, or too long a one", STANDINGS_BODY);
        List<Hash> claims = new ArrayList<>();
        object.path("claims").forEach(claim -> claims.add(id(claim.asText(), STANDINGS_BODY)));
        return port.standings(claims).thenApply(found -> Replies.json(Map.of("claims", found)));
    }

    /** An agent may withdraw what it told itself; for the rest it needs the right to forget. */
    static CompletionStage<HttpResponse> withdraw(GatewayDoor door, Caller caller, byte[] body) {
        ObjectNode object = Json.object(body, WITHDRAW_BODY);
        Json.onlyFields(object, List.of("source"), WITHDRAW_BODY);
        String source = Json.text(object, "source", WITHDRAW_BODY).strip();
        if (source.isEmpty() || source.equals("/") || source.equals(AgentSource.SCHEME))
            throw Refusal.badRequest("bad-source", "the source is '" + source + "'", WITHDRAW_BODY);
        requireOwn(source, caller);
        return door.port()
                .provenance()
                .withdraw(source)
                // not while a client only looks how far the heads are; and no swarm has words of agents
                .thenCompose(done -> SwarmHandlers.alsoInSwarm(
                        done,
                        door.swarm()
                                .filter(any -> (done.documents() > 0 || done.left() == 0)
                                        && !source.startsWith(AgentSource.SCHEME)),
                        swarm -> swarm.forgetSource(source)))
                .thenApply(Replies::json);
    }

    /** Forgets an entry of long-term memory, and its sentence in a swarm. */
    static CompletionStage<HttpResponse> forget(GatewayDoor door, byte[] body) {
        ObjectNode object = Json.object(body, FORGET_BODY);
        Json.onlyFields(object, List.of("id", "reason"), FORGET_BODY);
        String id = Json.text(object, "id", FORGET_BODY);
        String word = object.has("reason") ? Json.text(object, "reason", FORGET_BODY) : "requested";
        GatewayPort.Reason reason = Arrays.stream(GatewayPort.Reason.values())
                .filter(one -> one.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> Refusal.badRequest("bad-reason", "there is no reason '" + word + "'", FORGET_BODY));
        GatewayPort port = door.port();
        Optional<SwarmPort> swarm = door.swarm();
        if (swarm.isEmpty()) return port.forget(id, reason).thenApply(Replies::json);
        // afterwards nobody knows its text
        return port.memoryEntry(id)
                .thenCompose(entry -> port.forget(id, reason)
                        .thenCompose(done -> SwarmHandlers.alsoInSwarm(
                                done,
                                swarm.filter(any -> entry.isPresent()),
                                one -> one.forgetSentence(entry.orElseThrow().text()))))
                .thenApply(Replies::json);
    }

    /** Takes the same right as {@link #withdraw}. */
    static CompletionStage<ReplacedView> retract(ProvenancePort port, Caller caller, ObjectNode object) {
        Json.onlyFields(object, List.of("source", "claim"), RETRACT_BODY);
        String source = Json.text(object, "source", RETRACT_BODY);
        String claim = Json.text(object, "claim", RETRACT_BODY);
        if (AgentSource.of(source).isEmpty())
            throw Refusal.badRequest("bad-source", "the source is no word of an agent", RETRACT_BODY);
        Hash id = id(claim, RETRACT_BODY);
        requireOwn(source, caller);
        return port.retract(source, id);
    }

    private static void requireOwn(String source, Caller caller) {
        boolean own = caller.agent()
                .map(agent -> AgentSource.SCHEME + agent)
                .filter(mine -> source.equals(mine) || source.startsWith(mine + "/"))
                .isPresent();
        if (!own && !caller.rights().contains(Right.FORGET))
            throw new Refusal(
                    403,
                    "no-right",
                    caller.agent().orElse("this caller") + " may withdraw what it told itself and nothing else",
                    "a token with the right to forget");
    }
}
