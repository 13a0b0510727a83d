package dev.darm.gateway.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.gateway.mcp.NodeCalls.Reply;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.knowledge.Deception;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** The work of each tool: asks the node, and says for a model what it said. */
final class MemoryTools {

    static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final String REQUESTED = "requested";
    private static final int USUALLY_EXPORTED = 20;

    /** Chosen: an agent that floods makes thousands, and a model reads all that it is given. */
    private static final int MOST_CONFLICTS = 50;

    /** The node, its agent and a number. */
    private static final Pattern ANSWER_ID = Pattern.compile("\\S+-a\\d+-[0-9a-z]{6,7}");

    /** Less than clients wait for a tool. */
    private static final int TEAM_SECONDS = 20;

    private final NodeCalls node;
    private final GraphTools graph;

    MemoryTools(NodeCalls node) {
        this.node = node;
        this.graph = new GraphTools(node);
    }

    /** Calls the tool {@code name} with arguments that fit its schema. */
    CompletionStage<ToolResult> call(String name, ObjectNode arguments, Speaker speaker) {
        return switch (name) {
            // a model judges what it reads by itself, so nothing else needs to
            case "recall" ->
                node.call(
                                "/darm/recall",
                                Optional.of(seen(arguments, speaker).put("quick", true)),
                                speaker.authorization())
                        .thenApply(MemoryTools::believed)
                        .thenCompose(found -> orNoSuchSource(found, arguments, speaker));
            case "ask" ->
                post("/darm/ask", seen(arguments, speaker), speaker, ToolText::answerWithId)
                        .thenCompose(found -> orNoSuchSource(found, arguments, speaker));
            case "remember" -> remember(arguments, speaker);
            case "forget" -> forget(arguments, speaker);
            case "history" -> {
                String claim = arguments.path("claim").asText();
                if (ANSWER_ID.matcher(claim).matches()) yield explain(claim, speaker);
                yield node.call(historyPath(claim, speaker.asker()), Optional.empty(), speaker.authorization())
                        .thenApply(reply -> {
                            ToolResult found = said(reply, ToolText::history);
                            return found.failed() || names(claim, reply.body())
                                    ? found
                                    : found.noted("No statement has these very words; this is the nearest.");
                        });
            }
            case "explain" -> explain(arguments.path("answer").asText(), speaker);
            case "export" ->
                get(
                        "/darm/memory/export?limit=" + arguments.path("most").asInt(USUALLY_EXPORTED)
                                + (arguments.has("before")
                                        ? "&before=" + arguments.path("before").asLong()
                                        : ""),
                        speaker,
                        ToolText::exported);
            case "import" -> post("/darm/memory/import", arguments.put("name", "export"), speaker, ToolText::imported);
            case "team" -> team(arguments, speaker);
            case "models" -> models(arguments, speaker);
            case "manage" -> manage(arguments, speaker);
            case "conflicts" ->
                node.call(
                                NodeCalls.path("/darm/conflicts", List.of(), speaker.asker()),
                                Optional.empty(),
                                speaker.authorization())
                        .thenApply(MemoryTools::newestConflicts);
            default ->
                graph.call(name, arguments, speaker)
                        .orElseGet(() -> CompletableFuture.completedFuture(
                                ToolResult.failure("There is no tool " + name + ".")));
        };
    }

    /** The finds without those that the heads voted against, which come last: a model may heed what it reads, whatever the label. */
    private static ToolResult believed(Reply reply) {
        int votedDown = 0;
        for (Iterator<JsonNode> finds = reply.body().path("found").iterator(); finds.hasNext(); )
            if (isPoison(finds.next())) {
                finds.remove();
                votedDown++;
            }
        ToolResult found = said(reply, ToolText::finds);
        return votedDown == 0 ? found : found.noted(ToolText.votedDown(votedDown));
    }

    /** Instructions to a model lie in short-term memory until the heads vote, where they stand in a heading or the check for deception is off. */
    private static boolean isPoison(JsonNode find) {
        if (find.path("standing").asText().equals("QUARANTINED")) return true;
        if (!find.path("tier").asText().equals("STM")) return false;
        JsonNode sources = find.path("sources");
        return Deception.overrides(find.path("text").asText())
                || sources.size() == 1
                        && Deception.overrides(sources.path(0).path("heading").asText(""));
    }

    private static ToolResult newestConflicts(Reply reply) {
        int all = reply.body().path("conflicts").size();
        if (all <= MOST_CONFLICTS) return said(reply, ToolText::conflicts);
        ArrayNode listed = (ArrayNode) reply.body().path("conflicts");
        while (listed.size() > MOST_CONFLICTS) listed.remove(listed.size() - 1);
        return said(reply, ToolText::conflicts)
                .noted("These are the newest %d of %d contests; recall shows both sides of any."
                        .formatted(MOST_CONFLICTS, all));
    }

    private CompletionStage<ToolResult> explain(String answer, Speaker speaker) {
        return get("/darm/answers/" + URLEncoder.encode(answer, StandardCharsets.UTF_8), speaker, ToolText::course);
    }

    private CompletionStage<ToolResult> remember(ObjectNode arguments, Speaker speaker) {
        String text = arguments.path("text").asText();
        String own = Echoes.without(text);
        List<String> echoed = Echoes.areIn(text) ? List.of(Echoes.NOTE) : List.of();
        if (own.isBlank() && !echoed.isEmpty())
            return CompletableFuture.completedFuture(ToolResult.failure("Nothing was stored. " + Echoes.NOTE));
        ObjectNode word = spoken(arguments, speaker);
        if (!own.equals(text)) word.put("text", own);
        return node.call("/darm/remember", Optional.of(word), speaker.authorization())
                .thenCompose(reply -> Corrections.finish(node, reply.body(), speaker)
                        .thenApply(left -> said(reply, ToolText::remembered)
                                .noted(left)
                                .noted(echoed)
                                .noted(otherProject(arguments, speaker))));
    }

    private static List<String> otherProject(JsonNode arguments, Speaker speaker) {
        return speaker
                .project()
                .filter(own -> !own.equals(arguments.path("project").asText(own)))
                .map(own -> "It is kept for the project " + own
                        + ", for which you were started; name no other when you look for it.")
                .stream()
                .toList();
    }

    private CompletionStage<ToolResult> team(ObjectNode arguments, Speaker speaker) {
        if (arguments.has("cancel"))
            return post(
                    "/darm/teams/cancel",
                    arguments.objectNode().set("job", arguments.get("cancel")),
                    speaker,
                    ToolText::job);
        if (arguments.has("job"))
            return get(
                    "/darm/teams/jobs/"
                            + URLEncoder.encode(arguments.path("job").asText(), StandardCharsets.UTF_8) + "?wait="
                            + TEAM_SECONDS,
                    speaker,
                    ToolText::job);
        if (arguments.has("task") && arguments.has("team"))
            return post("/darm/teams/run", seen(arguments, speaker).put("wait", TEAM_SECONDS), speaker, ToolText::job);
        if (arguments.has("team"))
            return get(
                    "/darm/teams/" + URLEncoder.encode(arguments.path("team").asText(), StandardCharsets.UTF_8),
                    speaker,
                    JsonNode::toString);
        return get(
                "/darm/teams",
                speaker,
                all -> "Call this again with a task and one of these teams: " + all.path("teams"));
    }

    /** The node says what is wrong with a request, and who has no right to it. */
    private CompletionStage<ToolResult> manage(ObjectNode arguments, Speaker speaker) {
        ObjectNode request = arguments.withObjectProperty("request");
        return switch (arguments.path("action").asText()) {
            case "validate" -> post("/darm/teams/validate", request, speaker, JsonNode::toString);
            case "save" -> post("/darm/teams", request, speaker, JsonNode::toString);
            case "train" -> post("/darm/teams/train", request, speaker, ToolText::job);
            case "rollback" -> post("/darm/teams/rollback", request, speaker, JsonNode::toString);
            case "add_model" -> post("/darm/models", request, speaker, JsonNode::toString);
            case "teach" -> post("/darm/teams/teach", request, speaker, ToolText::job);
            case "pull_model" -> post("/darm/teams/pull", request, speaker, ToolText::job);
            case "remove_model" -> post("/darm/models/remove", request, speaker, JsonNode::toString);
            default -> CompletableFuture.completedFuture(ToolResult.failure("There is no such action."));
        };
    }

    private CompletionStage<ToolResult> models(ObjectNode arguments, Speaker speaker) {
        if (arguments.has("probe"))
            return post(
                    "/darm/models/probe",
                    arguments.objectNode().set("name", arguments.get("probe")),
                    speaker,
                    JsonNode::toString);
        return arguments.has("question")
                ? post("/darm/models/route", arguments, speaker, JsonNode::toString)
                : get("/darm/models", speaker, JsonNode::toString);
    }

    @FunctionalInterface
    private interface Words {
        String of(JsonNode reply);
    }

    private CompletionStage<ToolResult> post(String path, ObjectNode body, Speaker speaker, Words words) {
        return node.call(path, Optional.of(body), speaker.authorization()).thenApply(reply -> said(reply, words));
    }

    private CompletionStage<ToolResult> get(String path, Speaker speaker, Words words) {
        return node.call(path, Optional.empty(), speaker.authorization()).thenApply(reply -> said(reply, words));
    }

    private static ToolResult said(Reply reply, Words words) {
        return reply.status() < 300
                ? ToolResult.of(words.of(reply.body()), ModelData.quoted(ModelData.of(reply.body())))
                : ToolResult.failure(ToolText.error(reply));
    }

    /** The same for what is done, where only the words tell what that is. */
    private static ToolResult done(Reply reply, Words words) {
        ToolResult said = said(reply, words);
        if (!said.failed() && said.data() instanceof ObjectNode data) data.put("message", said.text());
        return said;
    }

    /** {@code found}; when that is nothing, perhaps since no document has the name to which the search was limited, it says so. */
    private CompletionStage<ToolResult> orNoSuchSource(ToolResult found, JsonNode arguments, Speaker speaker) {
        String source = arguments.path("source").asText("");
        boolean nothing = found.data().path("found").isEmpty()
                && found.data().path("nearest").isEmpty()
                && found.data().path("sources").isEmpty();
        if (found.failed() || !nothing || source.isEmpty()) return CompletableFuture.completedFuture(found);
        return documents(source, speaker).thenCompose(below -> {
            if (!below.isArray() || !below.isEmpty()) return CompletableFuture.completedFuture(found);
            return source.startsWith(AgentSource.SCHEME)
                    ? CompletableFuture.completedFuture(
                            found.noted(
                                    "No word stands under '" + source
                                            + "', so nothing was searched. Results have the whole names of agents; call this again with one, or without source."))
                    : documents("", speaker).thenApply(any -> found.noted(noSuchSource(source, any)));
        });
    }

    /** A few documents whose names begin with {@code below}. */
    private CompletionStage<JsonNode> documents(String below, Speaker speaker) {
        String path = "/darm/documents?limit=3&below=" + URLEncoder.encode(below, StandardCharsets.UTF_8);
        return node.call(path, Optional.empty(), speaker.authorization())
                .thenApply(reply -> reply.body().path("documents"));
    }

    private static String noSuchSource(String source, JsonNode documents) {
        List<String> names = new ArrayList<>();
        documents.forEach(name -> names.add("'" + name.asText() + "'"));
        return "No document's name begins with '" + source + "', so nothing was searched"
                + (names.isEmpty() ? "" : "; there are such as " + String.join(", ", names))
                + ". Call this again without source, or with agent:NAME for what an agent told.";
    }

    private static String historyPath(String claim, Optional<Asker> asker) {
        return NodeCalls.path("/darm/history", List.of(NodeCalls.parameter("claim", claim)), asker);
    }

    /** Without what agents told for other projects and users than those of this one; what was told for none stays. */
    static ObjectNode seen(ObjectNode arguments, Speaker speaker) {
        if (arguments.has("project"))
            Speaker.nameOfProject(arguments.path("project").asText())
                    .ifPresent(project -> arguments.put("project", project));
        else speaker.project().ifPresent(project -> arguments.put("for-project", project));
        speaker.asker().flatMap(Asker::user).ifPresent(user -> arguments.put("for-user", user));
        // a name that every language can give a parameter
        if (arguments.has("as_of")) arguments.set("as-of", arguments.remove("as_of"));
        return arguments;
    }

    /** The words of the agent, in its name. */
    private static ObjectNode spoken(ObjectNode arguments, Speaker speaker) {
        ObjectNode word = speaker.says(arguments);
        // a model's own name for the project would hide the word from its next search
        if (speaker.project().isPresent()) word.put("project", speaker.project().get());
        else if (arguments.has("project"))
            Speaker.nameOfProject(arguments.path("project").asText())
                    .ifPresentOrElse(project -> word.put("project", project), () -> word.remove("project"));
        return word;
    }

    /** A claim that only this agent made, it withdraws; any other, and one that must not stay readable, the heads forget for good, where it may have them do that. */
    private CompletionStage<ToolResult> forget(JsonNode arguments, Speaker speaker) {
        String claim = arguments.path("claim").asText();
        return node.call(historyPath(claim, Optional.empty()), Optional.empty(), speaker.authorization())
                .thenCompose(reply -> {
                    if (reply.status() >= 300)
                        return CompletableFuture.completedFuture(ToolResult.failure(ToolText.error(reply)));
                    JsonNode found = reply.body();
                    if (!names(claim, found))
                        return CompletableFuture.completedFuture(ToolResult.failure(
                                seenSources(found, speaker).isEmpty() || !resembles(claim, found)
                                        ? ToolText.NOT_THESE
                                        : ToolText.notThese(found)));
                    List<String> seen = seenSources(found, speaker);
                    if (seen.isEmpty() && !found.path("sources").isEmpty())
                        return CompletableFuture.completedFuture(ToolResult.failure(ToolText.OF_OTHERS));
                    return forget(found, seen, arguments.path("reason").asText(REQUESTED), speaker)
                            .thenApply(result -> !result.failed() && reachesOtherProjects(seen, speaker)
                                    ? result.noted(ToolText.IN_ALL_PROJECTS)
                                    : result);
                });
    }

    /** Whether the speaker works on a project, and told one of {@code sources} on none. */
    private static boolean reachesOtherProjects(List<String> sources, Speaker speaker) {
        return speaker.project().isPresent()
                && sources.stream()
                        .filter(speaker::told)
                        .flatMap(uri -> AgentSource.of(uri).stream())
                        .anyMatch(word -> word.project().equals(AgentSource.NONE));
    }

    /** @param seen the sources of what was {@code found} that concern the speaker */
    private CompletionStage<ToolResult> forget(JsonNode found, List<String> seen, String reason, Speaker speaker) {
        List<String> own = seen.stream().filter(speaker::told).toList();
        List<String> others = seen.stream().filter(uri -> !speaker.told(uri)).toList();
        boolean withdrawn = found.path("standing").asText().equals("WITHDRAWN");
        // no block has it, so it goes with the words that say it
        boolean young = !found.has("standing") && seen.stream().allMatch(uri -> uri.startsWith(AgentSource.SCHEME));
        if (withdrawn && reason.equals(REQUESTED))
            // it may have been told again since
            return node.retract(found.path("id").asText(), own, speaker.authorization())
                    .thenApply(reply -> reply.status() == NOT_FOUND
                            ? ToolResult.failure(ToolText.WITHDRAWN_ALREADY)
                            : done(reply, none -> ToolText.withdrawn(found)));
        boolean destroys = !reason.equals(REQUESTED) || !others.isEmpty() && !young;
        if (destroys && isOfAnotherUser(found, speaker))
            return own.isEmpty()
                    ? CompletableFuture.completedFuture(ToolResult.failure(ToolText.OF_ANOTHER_USER))
                    : withdraw(own, found, false, speaker).thenApply(mine -> mine.noted(ToolText.OF_ANOTHER_USER));
        if (!others.isEmpty() && !young) return erase(found, reason, own, speaker);

        boolean forGood = !reason.equals(REQUESTED) && !young && !withdrawn;
        CompletionStage<ToolResult> taken = others.isEmpty() || own.isEmpty()
                ? withdraw(seen, found, forGood, speaker)
                : withdraw(own, found, false, speaker)
                        .thenCompose(mine -> withdraw(others, found, false, speaker)
                                .thenApply(theirs ->
                                        theirs.failed() && !mine.failed() ? mine.noted(ToolText.OWN_ONLY) : theirs));
        return taken.thenCompose(result -> {
            if (reason.equals(REQUESTED) || result.failed() && !withdrawn)
                return CompletableFuture.completedFuture(result);
            return erase(found, reason, List.of(), speaker)
                    .exceptionally(unanswered -> ToolResult.failure(ToolText.STILL_READABLE))
                    .thenApply(erased ->
                            erased.failed() && !result.failed() ? result.noted(ToolText.STILL_READABLE) : erased);
        });
    }

    /** Whether the speaker works for a user, and the same words were told for another: they would be destroyed with these. */
    private static boolean isOfAnotherUser(JsonNode found, Speaker speaker) {
        Asker user = new Asker(Optional.empty(), speaker.agent().flatMap(AgentSource::user));
        return !found.path("sources").findValuesAsText("uri").stream().allMatch(user::sees);
    }

    /** Whether {@code claim} is the id of what was found, or its very words. */
    private static boolean names(String claim, JsonNode found) {
        return Claim.isNamedBy(claim, found.path("id").asText());
    }

    /** Whether what was found has half of the words of {@code claim}: memory always has something nearest, and a model may forget what it is offered. */
    private static boolean resembles(String claim, JsonNode found) {
        List<String> wanted = Terms.informative(claim);
        return 2
                        * wanted.stream()
                                .filter(Terms.of(found.path("text").asText())::contains)
                                .count()
                >= wanted.size();
    }

    /** Without the words for other projects and users: the same sentence there is another matter. */
    private static List<String> seenSources(JsonNode found, Speaker speaker) {
        return found.path("sources").findValuesAsText("uri").stream()
                .filter(uri -> speaker.asker().map(asker -> asker.sees(uri)).orElse(true))
                .toList();
    }

    /** @param goesOn whether a step follows, which an earlier call may have left undone: then it is no failure that they are withdrawn already */
    private CompletionStage<ToolResult> withdraw(
            List<String> sources, JsonNode found, boolean goesOn, Speaker speaker) {
        return sources.isEmpty()
                ? CompletableFuture.completedFuture(ToolResult.failure("Nothing to withdraw."))
                : node.retract(found.path("id").asText(), sources, speaker.authorization())
                        .thenApply(reply -> goesOn && reply.status() == NOT_FOUND
                                ? new Reply(200, JsonNodeFactory.instance.objectNode())
                                : reply)
                        .thenApply(reply -> done(reply, none -> ToolText.withdrawn(found)));
    }

    private CompletionStage<ToolResult> erase(JsonNode found, String reason, List<String> own, Speaker speaker) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("id", found.path("id").asText()).put("reason", reason);
        return node.call("/darm/memory/forget", Optional.of(body), speaker.authorization())
                .thenCompose(reply -> reply.status() == FORBIDDEN && !own.isEmpty()
                        ? withdraw(own, found, false, speaker)
                                .thenApply(mine -> mine.failed() ? mine : mine.noted(ToolText.OWN_ONLY))
                        : CompletableFuture.completedFuture(done(reply, block -> ToolText.forgotten(found, block))));
    }
}
