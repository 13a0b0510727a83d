package dev.darm.node.learning;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.JobView;
import dev.darm.gateway.port.Jobs;
import dev.darm.gateway.port.Json;
import dev.darm.gateway.port.LearningPort;
import dev.darm.gateway.port.Refusal;
import dev.darm.learning.Declined;
import dev.darm.learning.JobControl;
import dev.darm.learning.Learner;
import dev.darm.learning.NodeAdapters;
import dev.darm.learning.RoundPlan;
import dev.darm.learning.chain.AdapterRegistry;
import dev.darm.learning.chain.Motion;
import dev.darm.learning.chain.Purpose;
import dev.darm.learning.reward.RewardedPolicy;
import dev.darm.learning.train.LocalTraining;
import dev.darm.memory.claim.SourceScope;
import dev.darm.settings.Checked;
import dev.darm.world.Stages;
import dev.darm.world.shell.WorldExtension;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The {@link LearningPort} of a node: it reads requests, and does their work within the node's {@link Learner}. */
public final class LearningDoor implements LearningPort {

    private static final String TRAIN =
            "{\"sources\": [\"notes/\"], \"feedback\": false, \"base\": \"tiny\", \"rounds\": 3, \"steps\": 40, \"rank\": 4, \"nf4\": false, \"task\": \"minutes\"}, each optional";
    private static final String PIECE =
            "{\"file\": \"<SHA-256>\", \"size\": 73000, \"offset\": 0, \"piece\": \"<Base64>\"}";
    private static final String ADAPTER = "{\"adapter\": \"<hash>\"}";
    private static final String IMPORT =
            "{\"adapter\": \"<hash>\", \"tier\": \"small\", \"task\": \"minutes\"}, the last two optional";
    private static final String ROLLBACK = "{\"base\": \"tiny\", \"to\": \"<hash, or base>\"}, each optional";
    private static final String TRIAL = "{\"text\": \"…\", \"base\": \"tiny\"}";
    private static final int USUAL_ROUNDS = 3;
    private static final int MOST_ROUNDS = 100;
    private static final int SHOWN_DECISIONS = 20;

    /**
     * The state of learning.
     *
     * @param height of the last block that this node has looked at for it
     * @param deployed the adapters in use
     * @param decisions the latest, the oldest first
     * @param reward of this node's answers since its start
     */
    public record Status(
            String node,
            long height,
            List<AdapterViews.BaseView> bases,
            List<AdapterViews.Details> deployed,
            List<AdapterViews.DecisionView> decisions,
            RewardedPolicy.View reward) {}

    /** The files of one node. */
    public record Verified(String node, List<AdapterViews.FileView> files) {}

    private final String node;
    private final ActorRef<Learner.Command> learner;
    private final RewardedPolicy policy;
    private final Jobs jobs;

    public LearningDoor(String node, ActorRef<Learner.Command> learner, RewardedPolicy policy, ActorSystem<?> system) {
        this.node = node;
        this.learner = learner;
        this.policy = policy;
        this.jobs = new Jobs(node, 1, "a change of adapters", WorldExtension.of(system), system);
    }

    private <T> CompletionStage<T> with(Function<NodeAdapters, CompletionStage<T>> work) {
        return Learner.with(learner, work).exceptionally(failure -> {
            Throwable cause = Stages.cause(failure);
            if (cause instanceof Declined || cause instanceof IllegalArgumentException)
                throw new Refusal(422, "declined", Stages.words(cause), "");
            throw new CompletionException(cause);
        });
    }

    private <T> CompletionStage<T> now(Function<NodeAdapters, T> work) {
        return with(learning -> CompletableFuture.completedStage(work.apply(learning)));
    }

    @Override
    public CompletionStage<Status> status() {
        return with(learning -> {
            AdapterRegistry registry = learning.registry();
            List<AdapterViews.BaseView> bases = registry.bases().stream()
                    .map(one -> AdapterViews.base(learning, one))
                    .toList();
            List<AdapterViews.DecisionView> decisions = registry.history().reversed().stream()
                    .limit(SHOWN_DECISIONS)
                    .map(AdapterViews::decision)
                    .toList()
                    .reversed();
            long height = registry.height();
            return Stages.all(registry.bases().stream()
                            .flatMap(one ->
                                    registry.find(registry.deployed(one.base().file())).stream())
                            .map(brought -> AdapterViews.details(learning, brought)
                                    // that its file is not here stands in the view
                                    .exceptionally(_ -> new AdapterViews.Details(
                                            AdapterViews.adapter(learning, brought), List.of(), new TreeMap<>(), 0, 0)))
                            .toList())
                    .thenApply(deployed -> new Status(node, height, bases, deployed, decisions, policy.view()));
        });
    }

    @Override
    public CompletionStage<Map<String, List<AdapterViews.AdapterView>>> adapters() {
        return now(learning -> Map.of(
                "adapters",
                learning.registry().adapters().stream()
                        .map(one -> AdapterViews.adapter(learning, one))
                        .toList()));
    }

    @Override
    public CompletionStage<AdapterViews.Details> adapter(String name) {
        return with(learning -> AdapterViews.details(learning, learning.adapter(name)));
    }

    @Override
    public CompletionStage<AdapterViews.PieceView> download(String hash, int offset) {
        return with(learning -> learning.download(Hash.ofHex(hash), offset))
                .thenApply(piece -> new AdapterViews.PieceView(
                        piece.size(),
                        Base64.getEncoder().encodeToString(piece.bytes().toBytes())));
    }

    @Override
    public CompletionStage<?> upload(ObjectNode piece) {
        Json.onlyFields(piece, List.of("file", "size", "offset", "piece"), PIECE);
        String file = Json.text(piece, "file", PIECE);
        String bytes = Json.text(piece, "piece", PIECE);
        int size = number(piece, "size", 1, Integer.MAX_VALUE, PIECE).orElse(0);
        int offset = number(piece, "offset", 0, Integer.MAX_VALUE, PIECE).orElse(0);
        return now(learning -> Map.of(
                "whole",
                onHead(learning)
                        .upload(
                                Hash.ofHex(file),
                                size,
                                offset,
                                Base64.getDecoder().decode(bytes))));
    }

    @Override
    public CompletionStage<Verified> verify() {
        return with(learning -> {
                    Map<Hash, String> kinds = new LinkedHashMap<>();
                    learning.registry().bases().stream()
                            .filter(Motion::runnable)
                            .forEach(one -> kinds.put(one.base().file(), "base"));
                    learning.registry()
                            .adapters()
                            .forEach(one -> kinds.put(one.motion().file(), "adapter"));
                    return Stages.all(kinds.entrySet().stream()
                            .map(file -> learning.verify(file.getKey())
                                    .thenApply(state -> new AdapterViews.FileView(
                                            file.getKey().hex(), file.getValue(), Checked.word(state))))
                            .toList());
                })
                .thenApply(files -> new Verified(node, files));
    }

    @Override
    public CompletionStage<?> trial(ObjectNode request) {
        Json.onlyFields(request, List.of("text", "base"), TRIAL);
        String text = Json.text(request, "text", TRIAL);
        String base = text(request, "base", TRIAL);
        return with(learning -> learning.trial(base, text));
    }

    @Override
    public CompletionStage<JobView> train(ObjectNode request) {
        Json.onlyFields(
                request, List.of("sources", "feedback", "base", "rounds", "steps", "rank", "nf4", "task"), TRAIN);
        List<JsonNode> sources = new ArrayList<>();
        request.path("sources").forEach(sources::add);
        if (request.has("sources")
                && !(request.path("sources").isArray() && sources.stream().allMatch(JsonNode::isTextual)))
            throw Refusal.badRequest("bad-sources", "'sources' must be a list of names of documents or folders", TRAIN);
        NodeAdapters.Order order = new NodeAdapters.Order(
                text(request, "base", TRAIN),
                sources.stream().map(one -> new SourceScope(one.asText())).toList(),
                Json.flag(request, "feedback", false, TRAIN),
                number(request, "rounds", 1, MOST_ROUNDS, TRAIN).orElse(USUAL_ROUNDS),
                number(request, "steps", 1, LocalTraining.Hyperparameters.MOST_STEPS, TRAIN),
                number(request, "rank", 1, RoundPlan.HIGHEST_RANK, TRAIN),
                Json.flag(request, "nf4", false, TRAIN),
                purpose(request, TRAIN).task());
        if (order.feedback() && !order.sources().isEmpty())
            throw Refusal.badRequest("bad-sources", "both documents and feedback are named", "one of them");
        return begin((learning, job) -> learning.train(order, job));
    }

    @Override
    public CompletionStage<JobView> adopt(ObjectNode request) {
        Json.onlyFields(request, List.of("adapter", "tier", "task"), IMPORT);
        String file = Json.text(request, "adapter", IMPORT);
        Purpose purpose = purpose(request, IMPORT);
        return begin((learning, job) ->
                learning.adopt(Hash.ofHex(file), purpose, job).thenApply(List::of));
    }

    private static Purpose purpose(ObjectNode request, String expected) {
        try {
            return new Purpose(text(request, "tier", expected), text(request, "task", expected));
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest("bad-purpose", Stages.words(e), expected);
        }
    }

    @Override
    public CompletionStage<JobView> deploy(ObjectNode request) {
        Json.onlyFields(request, List.of("adapter"), ADAPTER);
        String name = Json.text(request, "adapter", ADAPTER);
        return begin((learning, job) -> learning.deploy(name, job).thenApply(List::of));
    }

    @Override
    public CompletionStage<JobView> rollBack(ObjectNode request) {
        Json.onlyFields(request, List.of("base", "to"), ROLLBACK);
        String base = text(request, "base", ROLLBACK);
        String to = text(request, "to", ROLLBACK);
        return begin((learning, job) -> learning.rollBack(base, to, job).thenApply(List::of));
    }

    /** The result of the job is a list of decisions. */
    private CompletionStage<JobView> begin(
            BiFunction<NodeAdapters, JobControl, CompletionStage<List<AdapterRegistry.Decided>>> work) {
        return now(this::onHead)
                .thenCompose(_ -> jobs.await(
                        jobs.begin(
                                null,
                                null,
                                handle -> with(learning -> {
                                            JobControl job = new JobControl(
                                                    handle.progress(), handle.cancellation()::isCancelled);
                                            return learning.gathered(job).thenCompose(_ -> work.apply(learning, job));
                                        })
                                        .thenApply(all -> all.stream()
                                                .map(AdapterViews::decision)
                                                .toList())),
                        0,
                        0));
    }

    private NodeAdapters onHead(NodeAdapters learning) {
        if (!learning.isHead())
            throw new Refusal(503, "no-head", node + " is no head, and only heads change adapters", "a head");
        return learning;
    }

    @Override
    public CompletionStage<JobView> job(String id, int from, int seconds) {
        return jobs.await(id, from, seconds);
    }

    @Override
    public CompletionStage<JobView> cancel(ObjectNode request) {
        return jobs.cancel(request);
    }

    /** Empty where it is left out. */
    private static String text(ObjectNode request, String field, String expected) {
        return request.has(field) ? Json.text(request, field, expected) : "";
    }

    private static Optional<Integer> number(ObjectNode request, String field, int least, int most, String expected) {
        JsonNode value = request.get(field);
        if (value != null && !(value.isInt() && value.asInt() >= least && value.asInt() <= most))
            throw Refusal.badRequest(
                    "bad-" + field,
                    "'%s' must be a whole number from %d to %d".formatted(field, least, most),
                    expected);
        return Optional.ofNullable(value).map(JsonNode::asInt);
    }
}
