package dev.darm.gateway.http;

import akka.NotUsed;
import akka.actor.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import akka.http.javadsl.model.sse.ServerSentEvent;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.agent.AgentSettings;
import dev.darm.gateway.port.AgentUse;
import dev.darm.gateway.port.Askers;
import dev.darm.gateway.port.Caller;
import dev.darm.gateway.port.GatewayDoor;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.GatewayPort.EventView;
import dev.darm.gateway.port.GatewaySettings;
import dev.darm.gateway.port.Ingest;
import dev.darm.gateway.port.JobView;
import dev.darm.gateway.port.Json;
import dev.darm.gateway.port.LearningPort;
import dev.darm.gateway.port.MemoryImport;
import dev.darm.gateway.port.ModelBodies;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.Right;
import dev.darm.gateway.port.SwarmPort;
import dev.darm.gateway.port.TeamPort;
import dev.darm.gateway.port.Telling;
import dev.darm.gateway.port.WordBody;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.chain.LogQuestion;
import dev.darm.memory.encoding.Topic;
import dev.darm.memory.recall.AgendaQuery;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** The work of each endpoint: reads the request within its limits, asks the {@link GatewayPort}, writes the reply. */
final class Handlers {

    private static final Duration HEARTBEAT = Duration.ofSeconds(10);
    private static final String RECALL_BODY =
            "{\"text\": \"…\", \"most\": 10, \"quick\": false, \"source\": \"notes/\", \"project\": \"…\", \"tier\": \"ltm\", \"standing\":"
                    + " \"held\", \"since\": \"2026-03-04\"}, all but the text as needed";
    private static final int USUAL_FOUND = 10;
    private static final String ASK_BODY = "{\"question\": \"…\", \"after\": [\"<an earlier question>\", …]}";

    /** Questions before one that may say what "it" is. */
    static final int MOST_BEFORE = 20;

    private static final String CHANGE_BODY =
            "{\"change\": \"…\"}: the canonical bytes of a signed change in hexadecimal, as `./darm validators` and"
                    + " `./darm rules` make them";

    /** Bytes of the text of the largest change: approvals of a thousand validators, 96 bytes each. */
    private static final int MAX_CHANGE = 2 * 100_000;

    private static final String EVIDENCE_BODY =
            "{\"evidence\": \"…\"}: the canonical bytes of evidence in hexadecimal, as `./darm chain light` writes"
                    + " them";

    /** Bytes of the text of the largest evidence: two statements and two signatures. */
    private static final int MAX_EVIDENCE = 4_096;

    private final ActorSystem system;
    private final GatewayDoor door;
    private final GatewaySettings settings;
    private final Supplier<McpHandler> mcp;
    private final ChatHandler chat;
    private final ZoneId zone;
    private final Ingest ingest;
    private final Telling telling;
    private final AgentUse use = new AgentUse();
    private final Askers askers = new Askers();

    /** @param mcp the endpoint for agents; made when the first one comes, for most nodes never see any */
    Handlers(ActorSystem system, GatewayDoor door, GatewaySettings settings, Supplier<McpHandler> mcp, OwnCalls own) {
        this.system = system;
        this.door = door;
        this.settings = settings;
        this.mcp = mcp;
        this.chat = new ChatHandler(own, this::world, settings.maxQuestionSize());
        this.zone =
                AgentSettings.of(system.settings().config().getConfig("darm")).zone();
        this.ingest = new Ingest(settings, this::world);
        this.telling = new Telling(settings.rememberedAMinute());
    }

    CompletionStage<HttpResponse> handle(Endpoint.Match match, HttpRequest request, Caller caller) {
        return switch (match.endpoint()) {
            case CONSOLE -> done(ConsoleFiles.page());
            case CONSOLE_FILE -> done(ConsoleFiles.file(match.segments().getOrDefault("file", "")));
            case OPENAPI -> done(Replies.yaml(Replies.resource("openapi.yaml")));
            case ASK ->
                body(request, bodyLimit(settings.maxQuestionSize()), questionLimit())
                        .thenCompose(body -> ask(body, caller));
            case RECALL ->
                body(request, bodyLimit(settings.maxQuestionSize()), questionLimit())
                        .thenCompose(this::recall);
            case INGEST -> ingest(request);
            case CONVERT -> ConversionHandler.convert(door.conversion(), request, system);
            case FEEDBACK ->
                body(request, bodyLimit(FeedbackHandlers.LONGEST), FeedbackHandlers.BODY)
                        .thenCompose(body -> FeedbackHandlers.feedback(port(), askers, caller, body.toArray()));
            case MEMORY -> memory(request.getUri().query());
            case FORGET ->
                body(request, bodyLimit(256), ProvenanceHandlers.FORGET_BODY)
                        .thenCompose(body -> ProvenanceHandlers.forget(door, body.toArray()));
            case MEMORY_EXPORT ->
                ProvenanceHandlers.export(port().provenance(), request.getUri().query());
            case MEMORY_STANDINGS ->
                body(request, bodyLimit(ProvenanceHandlers.STANDINGS_BYTES), ProvenanceHandlers.STANDINGS_BODY)
                        .thenCompose(body -> ProvenanceHandlers.standings(port().provenance(), body.toArray()));
            case MEMORY_IMPORT ->
                body(request, settings.maxBodySize(), MemoryImport.BODY)
                        .thenCompose(body -> MemoryImport.of(
                                Json.object(body.toArray(), MemoryImport.BODY),
                                caller,
                                word -> telling.imported(word, caller, port().provenance(), world()),
                                port(),
                                system))
                        .thenApply(Replies::json);
            case MEMORY_ARCHIVE -> port().provenance().archive().thenApply(Replies::json);
            case EPISODES -> port().provenance().episodes().thenApply(Replies::json);
            case EXPLAIN ->
                port().provenance()
                        .explain(askers.own(caller, match.segments().getOrDefault("id", "")))
                        .thenApply(Replies::json);
            case MEMORY_ENTRY -> memoryEntry(match.segments().getOrDefault("id", ""));
            case DOCUMENTS -> documents(request.getUri().query());
            case DOCUMENT -> document(request.getUri().query());
            case REMEMBER ->
                body(request, bodyLimit(2 * WordBody.LONGEST_WORD), WordBody.EXPECTED)
                        .thenCompose(body -> remember(Json.object(body.toArray(), WordBody.EXPECTED), caller))
                        .thenApply(Replies::json);
            case WORDS ->
                described(
                        request,
                        body -> port().onTime()
                                .thenCompose(_ -> telling.several(body, caller, port().provenance(), world(), system)));
            case HISTORY ->
                ProvenanceHandlers.history(port().provenance(), request.getUri().query());
            case GRAPH ->
                ProvenanceHandlers.graph(port().provenance(), request.getUri().query());
            case GRAPH_PATH ->
                TraversalHandlers.path(port().traversal(), request.getUri().query());
            case GRAPH_AROUND ->
                TraversalHandlers.around(port().traversal(), request.getUri().query());
            case GRAPH_AUDIT ->
                TraversalHandlers.audit(port().traversal(), request.getUri().query());
            case GRAPH_LAWS -> port().traversal().laws().thenApply(Replies::json);
            case CONFLICTS ->
                ProvenanceHandlers.conflicts(
                        port().provenance(), request.getUri().query());
            case AGENTS -> done(Replies.json(Map.of("agents", use.view())));
            case RETRACT -> described(request, body -> ProvenanceHandlers.retract(port().provenance(), caller, body));
            case WITHDRAW ->
                body(request, bodyLimit(4_096), ProvenanceHandlers.WITHDRAW_BODY)
                        .thenCompose(body -> ProvenanceHandlers.withdraw(door, caller, body.toArray()));
            case CHAIN -> port().chain().thenApply(Replies::json);
            case CHAIN_VERIFY -> port().verifyChain().thenApply(Replies::json);
            case CHECK_PROOF ->
                body(request, settings.maxBodySize(), AuditHandlers.PROOF_BODY)
                        .thenCompose(body -> AuditHandlers.check(port().audit(), body.toArray()));
            case FOLLOW -> AuditHandlers.follow(port().audit(), request.getUri().query());
            case EXPORT -> AuditHandlers.export(port().audit(), request.getUri().query());
            case GENESIS -> port().audit().genesis().thenApply(Replies::genesis);
            case CHANGE_VALIDATORS ->
                body(request, bodyLimit(MAX_CHANGE), CHANGE_BODY).thenCompose(this::changeValidators);
            case RULES -> port().rules().now().thenApply(Replies::json);
            case CHANGE_RULES ->
                body(request, bodyLimit(2 * Payload.MAX_BYTES), CHANGE_BODY)
                        .thenCompose(body -> port().rules().change(change(body)).thenApply(Replies::json));
            case ACCUSE -> body(request, bodyLimit(MAX_EVIDENCE), EVIDENCE_BODY).thenCompose(this::accuse);
            case CHECKPOINT -> log(new LogQuestion.Newest());
            case CONSISTENCY ->
                log(new LogQuestion.Consistency(
                        height(match.segments().getOrDefault("from", "")),
                        height(match.segments().getOrDefault("to", ""))));
            case TILE, TILE_OF_TWO, TILE_OF_THREE -> log(TilePath.read(match.segments()));
            case BLOCK -> block(match.segments().getOrDefault("height", ""));
            case LIGHT -> light(match.segments().getOrDefault("height", ""));
            case BLOCKS -> blocks(match.segments().getOrDefault("height", ""));
            case PROOF ->
                proof(
                        match.segments().getOrDefault("height", ""),
                        match.segments().getOrDefault("position", ""));
            case BRANCHES -> port().branches().all().thenApply(Replies::json);
            case APPEND ->
                body(request, BranchHandlers.MAX_APPEND, BranchHandlers.APPEND_BODY)
                        .thenCompose(body -> BranchHandlers.append(port().branches(), body.toArray()));
            case RECORDS ->
                BranchHandlers.records(port().branches(), request.getUri().query());
            case MERGE ->
                BranchHandlers.merge(port().branches(), request.getUri().query());
            case BRANCH_PROOF ->
                BranchHandlers.proof(port().branches(), request.getUri().query());
            case SWARM -> swarm().status().thenApply(Replies::json);
            case SWARM_START -> swarm(request, settings.maxBodySize(), SwarmHandlers.START, SwarmHandlers::start);
            case SWARM_STOP -> swarm(request, bodyLimit(64), SwarmHandlers.STOP, SwarmHandlers::stop);
            case SWARM_ASK -> swarm(request, bodyLimit(settings.maxQuestionSize()), SwarmHandlers.ASK, this::askSwarm);
            case SWARM_FEEDBACK ->
                swarm(
                        request,
                        bodyLimit(FeedbackHandlers.LONGEST),
                        FeedbackHandlers.OF_SWARM,
                        FeedbackHandlers::ofSwarm);
            case SWARM_FORGET ->
                swarm(request, bodyLimit(FeedbackHandlers.LONGEST), SwarmHandlers.FORGET, SwarmHandlers::forget);
            case SWARM_LINEAGE -> swarm().lineage().thenApply(Replies::json);
            case SWARM_KEEP -> swarm(request, settings.maxBodySize(), SwarmHandlers.KEEP, SwarmHandlers::keep);
            case SWARM_EXPORT ->
                swarm().export(Parameters.of(request.getUri().query(), List.of("cursor"))
                                .text("cursor")
                                .orElse(""))
                        .thenApply(Replies::json);
            case SWARM_IMPORT -> swarm(request, settings.maxBodySize(), SwarmHandlers.IMPORT, SwarmHandlers::restore);
            case TEAMS -> door.teams().teams().thenApply(Replies::json);
            case TEAM_SAVE -> teams(request, TeamPort::save);
            case TEAM_VALIDATE -> teams(request, TeamPort::validate);
            case TEAM_RUN ->
                teams(request, (to, body) -> askers.got(caller, to.run(allowed(body, caller), caller.agent())));
            case TEAM_JOB -> job(match, request, caller, door.teams()::job);
            case TEAM_CANCEL -> teams(request, (to, body) -> askers.got(caller, to.cancel(body)));
            case TEAM_TRAIN -> teams(request, TeamPort::train);
            case TEAM_ROLLBACK -> teams(request, TeamPort::rollBack);
            case TEAM_HISTORY ->
                door.teams().history(match.segments().getOrDefault("name", "")).thenApply(Replies::json);
            case MODELS -> door.teams().models().thenApply(Replies::json);
            case MODEL_ADD -> teams(request, TeamPort::addModel);
            case MODEL_REMOVE -> teams(request, TeamPort::removeModel);
            case MODEL_FILE ->
                done(ModelFiles.file(
                        world().disk(),
                        match.segments().getOrDefault("hash", ""),
                        request.getUri().query()));
            case MODEL_PROBE -> teams(request, TeamPort::probe);
            case MODEL_TEACH -> teams(request, TeamPort::teach);
            case MODEL_PULL -> teams(request, TeamPort::pull);
            case MODEL_ROUTE -> teams(request, TeamPort::route);
            case LEARNING -> door.learning().status().thenApply(Replies::json);
            case ADAPTERS -> door.learning().adapters().thenApply(Replies::json);
            case ADAPTER ->
                door.learning()
                        .adapter(match.segments().getOrDefault("name", ""))
                        .thenApply(Replies::json);
            case ADAPTER_DOWNLOAD -> download(match.segments().getOrDefault("hash", ""), request);
            case ADAPTER_UPLOAD -> learning(request, LearningPort::upload);
            case ADAPTER_VERIFY -> learning(request, (learning, _) -> learning.verify());
            case ADAPTER_TRY -> learning(request, LearningPort::trial);
            case ADAPTER_TRAIN -> learning(request, LearningPort::train);
            case ADAPTER_IMPORT -> learning(request, LearningPort::adopt);
            case ADAPTER_DEPLOY -> learning(request, LearningPort::deploy);
            case ADAPTER_ROLLBACK -> learning(request, LearningPort::rollBack);
            case ADAPTER_JOB -> job(match, request, caller, door.learning()::job);
            case ADAPTER_CANCEL -> learning(request, LearningPort::cancel);
            case FLEET -> FleetHandler.fleet(port(), request.getUri().query());
            case LEAVE ->
                body(request, bodyLimit(64), LeaveHandler.BODY)
                        .thenCompose(body -> LeaveHandler.leave(door.leave(), body.toArray()));
            case STATUS ->
                StatusHandler.status(port(), world().meters(), request.getUri().query());
            case METRICS -> port().metrics().thenApply(Replies::metrics);
            case MCP ->
                body(request, settings.maxBodySize(), McpHandler.BODY)
                        .thenCompose(body -> mcp.get().answer(request, body, caller));
            case CHAT_MODELS -> chat.models(request);
            case CHAT ->
                body(request, settings.maxBodySize(), ChatHandler.BODY)
                        .thenCompose(body -> chat.complete(request, body, caller));
            case CHAT_MODEL -> chat.model(request, match.segments().getOrDefault("name", ""));
            case CHAT_RESPONSE ->
                body(request, settings.maxBodySize(), ChatHandler.BODY_OF_RESPONSE)
                        .thenCompose(body -> chat.respond(request, body, caller));
            case EVENTS -> throw new IllegalArgumentException("a stream, not a reply: see events()");
        };
    }

    /** Counts what {@code caller} asked, where it is an agent. */
    void note(Caller caller, HttpRequest request, HttpResponse response) {
        caller.agent()
                .ifPresent(agent -> use.note(
                        agent,
                        response.status().isFailure(),
                        request.entity().getContentLengthOption().orElse(0),
                        response.entity().getContentLengthOption().orElse(0),
                        world().now()));
    }

    private CompletionStage<?> remember(ObjectNode body, Caller caller) {
        return telling.one(body, caller, port().provenance(), world());
    }

    private World world() {
        return WorldExtension.of(Adapter.toTyped(system));
    }

    /** The one agent of a control has the tools of all roles, also of those that no task is meant to reach at once. */
    private static ObjectNode allowed(ObjectNode run, Caller caller) {
        if (run.has("alone") && !caller.rights().contains(Right.MANAGE))
            throw new Refusal(
                    403,
                    "no-right",
                    "a control takes the right to manage",
                    "a token with that right, or a run without 'alone'");
        return run;
    }

    private GatewayPort port() {
        return door.port();
    }

    private CompletionStage<HttpResponse> ask(ByteString body, Caller caller) {
        ObjectNode object = Json.object(body.toArray(), ASK_BODY);
        Json.onlyFields(object, Filters.fieldsOfSearchAnd("question", "after", "difficulty", "budget"), ASK_BODY);
        String asked = words(object, "question", ASK_BODY);
        List<String> before = before(object);
        String question = before.isEmpty() || AgendaQuery.isAskedBy(asked) ? asked : Topic.resolve(asked, before);
        MemoryFilter filter = filter(object, ASK_BODY);
        return port().ask(question, filter, ModelBodies.terms(object)).thenCompose(answer -> {
            askers.got(caller, answer.id());
            Object reply = question.equals(asked) ? answer : Json.with(answer, "understood", question);
            // the swarm knows nothing of sources and projects, so it is not asked in their name
            if (!answer.abstained()
                    || !filter.equals(MemoryFilter.NONE)
                    || door.swarm().isEmpty()) return done(Replies.json(reply));
            return swarm().guess(question)
                    .thenApply(guess ->
                            Replies.json(guess.isEmpty() ? reply : Json.with(reply, "unvalidated", guess.get())));
        });
    }

    private CompletionStage<HttpResponse> teams(
            HttpRequest request, BiFunction<TeamPort, ObjectNode, CompletionStage<?>> work) {
        return described(request, body -> work.apply(door.teams(), body));
    }

    private CompletionStage<HttpResponse> learning(
            HttpRequest request, BiFunction<LearningPort, ObjectNode, CompletionStage<?>> work) {
        return described(request, body -> work.apply(door.learning(), body));
    }

    private CompletionStage<HttpResponse> described(
            HttpRequest request, Function<ObjectNode, CompletionStage<?>> work) {
        String expected = "an object as /darm/openapi.yaml describes it";
        return body(request, settings.maxBodySize(), expected)
                .thenCompose(body ->
                        work.apply(Json.object(body.toArray(), expected)).thenApply(Replies::json));
    }

    private interface JobFinder {
        CompletionStage<JobView> job(String id, int from, int seconds);
    }

    private CompletionStage<HttpResponse> job(Endpoint.Match match, HttpRequest request, Caller by, JobFinder jobs) {
        Parameters asked = Parameters.of(request.getUri().query(), List.of("from", "wait"));
        int from = (int) asked.number("from", 0, Integer.MAX_VALUE).orElse(0);
        int seconds = (int) asked.number("wait", 0, JobView.LONGEST_WAIT).orElse(0);
        String id = match.segments().getOrDefault("id", "");
        return askers.got(by, jobs.job(id, from, seconds)).thenApply(Replies::json);
    }

    private CompletionStage<HttpResponse> download(String hash, HttpRequest request) {
        Parameters asked = Parameters.of(request.getUri().query(), List.of("offset"));
        int offset = (int) asked.number("offset", 0, Integer.MAX_VALUE).orElse(0);
        return door.learning().download(hash, offset).thenApply(Replies::json);
    }

    private SwarmPort swarm() {
        return door.swarm()
                .orElseThrow(() -> new Refusal(
                        503, "no-devices", "this node takes part in no swarm", "a node whose darm.swarm.devices is 1"));
    }

    private CompletionStage<HttpResponse> swarm(
            HttpRequest request,
            long limit,
            String expected,
            BiFunction<SwarmPort, ObjectNode, CompletionStage<?>> work) {
        return body(request, limit, expected)
                .thenCompose(body -> work.apply(swarm(), Json.object(body.toArray(), expected))
                        .thenApply(Replies::json));
    }

    private CompletionStage<?> askSwarm(SwarmPort swarm, ObjectNode body) {
        Json.onlyFields(body, List.of("question"), SwarmHandlers.ASK);
        return swarm.ask(words(body, "question", SwarmHandlers.ASK));
    }

    private MemoryFilter filter(ObjectNode object, String expected) {
        return Filters.of(
                field -> object.has(field) ? Optional.of(Json.text(object, field, expected)) : Optional.empty(), zone);
    }

    /** The questions before this one, the latest last; none when the request names none. */
    private List<String> before(ObjectNode object) {
        JsonNode after = object.path("after");
        if (after.isMissingNode()) return List.of();
        List<String> before = new ArrayList<>();
        for (JsonNode question : after) if (question.isTextual()) before.add(question.asText());
        int size = before.stream().mapToInt(String::length).sum();
        if (!after.isArray()
                || before.size() < after.size()
                || before.size() > MOST_BEFORE
                || size > settings.maxQuestionSize())
            throw Refusal.badRequest(
                    "bad-after",
                    "after is no list of short questions",
                    "at most %d questions, together at most %d characters"
                            .formatted(MOST_BEFORE, settings.maxQuestionSize()));
        return before;
    }

    private CompletionStage<HttpResponse> recall(ByteString body) {
        ObjectNode object = Json.object(body.toArray(), RECALL_BODY);
        Json.onlyFields(object, Filters.fieldsOfSearchAnd("text", "most", "quick"), RECALL_BODY);
        JsonNode most = object.path("most");
        if (!most.isMissingNode() && !(most.isInt() && most.asInt() >= 1 && most.asInt() <= GatewayPort.MOST_FOUND))
            throw Refusal.badRequest(
                    "bad-most", "most is " + most, "a whole number from 1 to " + GatewayPort.MOST_FOUND);
        if (object.has("quick") && !object.path("quick").isBoolean())
            throw Refusal.badRequest("bad-quick", "quick is " + object.path("quick"), "true or false");
        return port().recall(
                        words(object, "text", RECALL_BODY),
                        most.asInt(USUAL_FOUND),
                        object.path("quick").asBoolean(),
                        filter(object, RECALL_BODY))
                .thenApply(Replies::json);
    }

    /** A text to look for: not blank, and not too long. */
    private String words(ObjectNode object, String field, String expected) {
        String question = Json.text(object, field, expected);
        int size = question.getBytes(StandardCharsets.UTF_8).length;
        if (question.isBlank())
            throw Refusal.badRequest("empty-question", "the question is empty", "a question with at least one word");
        if (size > settings.maxQuestionSize())
            throw Refusal.tooLarge("the question has " + size + " bytes", questionLimit());
        return question;
    }

    private CompletionStage<HttpResponse> changeValidators(ByteString body) {
        return port().changeValidators(change(body)).thenApply(Replies::json);
    }

    private static String change(ByteString body) {
        ObjectNode object = Json.object(body.toArray(), CHANGE_BODY);
        Json.onlyFields(object, List.of("change"), CHANGE_BODY);
        return Json.text(object, "change", CHANGE_BODY);
    }

    private CompletionStage<HttpResponse> accuse(ByteString body) {
        ObjectNode object = Json.object(body.toArray(), EVIDENCE_BODY);
        Json.onlyFields(object, List.of("evidence"), EVIDENCE_BODY);
        return port().accuse(Json.text(object, "evidence", EVIDENCE_BODY)).thenApply(Replies::json);
    }

    private CompletionStage<HttpResponse> ingest(HttpRequest request) {
        if (RequestBodies.type(request).equals(Replies.NDJSON))
            return port().onTime()
                    .thenApply(_ -> Replies.lines(ingest.stream(
                            port(), request.entity().withoutSizeLimit().getDataBytes())));
        RequestBodies.requireJson(request, "application/json or " + Replies.NDJSON);
        return body(request, settings.maxBodySize(), Ingest.BODY)
                .thenCompose(body -> port().onTime().thenApply(_ -> body))
                .thenCompose(body -> ingest.batch(port(), body.toArray())
                        .runWith(Sink.seq(), system)
                        .thenApply(receipts -> Replies.json(Map.of("results", receipts))));
    }

    private CompletionStage<HttpResponse> memory(Query query) {
        Parameters parameters = Parameters.of(query, Filters.fieldsAnd("text", "limit"));
        int limit = (int) parameters
                .number("limit", 1, settings.maxMemoryEntries())
                .orElse(Math.min(50, settings.maxMemoryEntries()));
        return port().memory(parameters.text("text").orElse(""), limit, Filters.of(parameters::text, zone))
                .thenApply(entries -> Replies.json(Map.of("entries", entries)));
    }

    private CompletionStage<HttpResponse> documents(Query query) {
        Parameters parameters = Parameters.of(query, List.of("below", "limit"));
        int limit =
                (int) parameters.number("limit", 1, settings.maxMemoryEntries()).orElse(settings.maxMemoryEntries());
        return port().documents(parameters.text("below").orElse(""), limit).thenApply(Replies::json);
    }

    private CompletionStage<HttpResponse> document(Query query) {
        String uri = Parameters.of(query, List.of("uri"))
                .text("uri")
                .orElseThrow(() -> Refusal.badRequest(
                        "missing-parameter", "no document is named", "?uri=<one that /darm/documents lists>"));
        return port().document(uri)
                .thenApply(found -> Replies.json(found.orElseThrow(() -> Refusal.notFound(
                        "unknown-document",
                        "no document was fed as '" + uri + "'",
                        "one that /darm/documents lists"))));
    }

    private CompletionStage<HttpResponse> memoryEntry(String id) {
        return port().memoryEntry(id)
                .thenApply(entry -> Replies.json(entry.orElseThrow(() -> Refusal.notFound(
                        "unknown-entry",
                        "memory holds nothing with the id '" + id + "'",
                        "the id of an entry of this node"))));
    }

    private CompletionStage<HttpResponse> block(String word) {
        long height = height(word);
        return port().block(height).thenApply(block -> Replies.json(block.orElseThrow(() -> Refusal.noBlock(height))));
    }

    private CompletionStage<HttpResponse> light(String word) {
        long height = height(word);
        return port().light(height).thenApply(block -> Replies.json(block.orElseThrow(() -> Refusal.noBlock(height))));
    }

    private CompletionStage<HttpResponse> blocks(String word) {
        return port().blocks(height(word)).thenApply(Replies::json);
    }

    private CompletionStage<HttpResponse> log(LogQuestion question) {
        return port().log(question)
                .thenApply(answer -> Replies.logged(
                        question,
                        answer.orElseThrow(() -> Refusal.notFound(
                                "not-in-the-log",
                                "the log of this node has no " + question,
                                "what the size in /darm/chain/checkpoint allows, from a node that is a validator"))));
    }

    private static long height(String word) {
        if (!word.matches("\\d{1,18}"))
            throw Refusal.badRequest("bad-height", "the height is '" + word + "'", "a whole number from 1 on");
        return Long.parseLong(word);
    }

    private CompletionStage<HttpResponse> proof(String height, String position) {
        if (!height.matches("\\d{1,18}") || !position.matches("\\d{1,9}"))
            throw Refusal.badRequest(
                    "bad-place",
                    "the place is '" + height + "', '" + position + "'",
                    "a height from 1 on, and the position of a payload in it from 0 on");
        return port().proof(Long.parseLong(height), Integer.parseInt(position))
                .thenApply(proof -> Replies.json(proof.orElseThrow(() -> Refusal.notFound(
                        "unknown-payload",
                        "the chain has no payload " + position + " at height " + height,
                        "a payload that /darm/chain/{height} lists"))));
    }

    /** The stream behind {@link Endpoint#EVENTS}. */
    Source<ServerSentEvent, NotUsed> events() {
        return port().events().map(Handlers::event).keepAlive(HEARTBEAT, ServerSentEvent::heartbeat);
    }

    private static ServerSentEvent event(EventView event) {
        return ServerSentEvent.create(
                Json.write(event.data()),
                Optional.of(event.type()),
                Optional.of(Long.toString(event.id())),
                OptionalInt.empty());
    }

    private CompletionStage<ByteString> body(HttpRequest request, long limit, String expected) {
        return RequestBodies.read(request, limit, expected, system);
    }

    private String questionLimit() {
        return "a question of at most " + settings.maxQuestionSize() + " bytes (darm.gateway.max-question-size)";
    }

    /** JSON may write one character as six ({@code \}{@code u0041}); the frame around it is short. */
    private static long bodyLimit(int textLimit) {
        return 6L * textLimit + 1024;
    }

    private static CompletionStage<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedFuture(response);
    }
}
