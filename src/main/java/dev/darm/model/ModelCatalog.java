package dev.darm.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The models that were added to a fleet, and what routers have learned of them, as records of branches. Of two records on one name that of the higher edition
 * counts, and of equal ones that of the higher id, so all nodes come to the same. Safe for threads.
 */
final class ModelCatalog {

    private static final String MODELS = "models";
    private static final String EXAMINATIONS = "examinations";
    private static final String CURVES = "routing-curves";
    private static final Logger LOG = LoggerFactory.getLogger(ModelCatalog.class);
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** @param model empty where it was taken out */
    private record Listing(long edition, String id, Optional<ModelEntry> model) {}

    private final RecordBook book;
    private final String weights;
    private final String node;

    /** The records that the log has named as bad. */
    private final Set<String> told = ConcurrentHashMap.newKeySet();

    /** The records of examinations that were handed on. */
    private final Set<String> taken = ConcurrentHashMap.newKeySet();

    /** The records that a branch had when it was last read. */
    private final Map<String, Integer> sizes = new ConcurrentHashMap<>();

    ModelCatalog(RecordBook book, String node) {
        this.book = book;
        this.node = node;
        this.weights = "router/" + node;
    }

    CompletionStage<List<ModelEntry>> models() {
        return book.read(MODELS).thenApply(this::listed);
    }

    private List<ModelEntry> listed(List<RecordBook.Written> records) {
        Map<String, Listing> listings = new TreeMap<>();
        for (RecordBook.Written record : records)
            try {
                JsonNode said = JSON.readTree(record.text());
                Optional<ModelEntry> model =
                        Optional.ofNullable(said.get("model")).map(json -> ModelEntry.parse(json.toString()));
                // or a node that lies could write one that no other ever follows
                if (said.path("edition").asLong() > records.size()) continue;
                listings.merge(
                        model.map(ModelEntry::name).orElse(said.path("name").asText()),
                        new Listing(said.path("edition").asLong(), record.id(), model),
                        BinaryOperator.maxBy(
                                Comparator.comparingLong(Listing::edition).thenComparing(Listing::id)));
            } catch (JsonProcessingException | ConfigException e) {
                if (told.add(record.id()))
                    LOG.warn(
                            "the record {} of {} in the branch {} names no model: {}",
                            record.id(),
                            record.author(),
                            MODELS,
                            e.getMessage());
            }
        return listings.values().stream()
                .flatMap(listing -> listing.model.stream())
                .toList();
    }

    /** Puts {@code model} under {@code name}, or nothing. Its edition is its place among the records that this node has. */
    CompletionStage<?> list(String name, Optional<ModelEntry> model) {
        return book.read(MODELS).thenCompose(before -> {
            ObjectNode record = JSON.createObjectNode().put("name", name).put("edition", before.size() + 1);
            model.ifPresent(one -> record.set("model", one.json()));
            return book.append(MODELS, record.toString());
        });
    }

    /**
     * The weights of a classifier.
     *
     * @param identity of the model; empty in records of earlier builds
     */
    record Learned(String model, String identity, String weights) {

        Learned {
            if (model == null || weights == null) throw new IllegalArgumentException("it has no model or no weights");
            if (identity == null) identity = "";
        }
    }

    /** For this node's next start. */
    void keep(ModelEntry model, String learned) {
        write(weights, model, learned).whenComplete((done, failure) -> {
            if (failure != null)
                LOG.info(
                        "what the router learned of {} will not outlast this start: {}",
                        model.name(),
                        failure.getMessage());
        });
    }

    /** For all nodes. */
    CompletionStage<?> share(ModelEntry model, String examined) {
        return write(EXAMINATIONS, model, examined);
    }

    private CompletionStage<?> write(String branch, ModelEntry model, String learned) {
        return book.append(
                branch,
                JSON.createObjectNode()
                        .put("model", model.name())
                        .put("identity", model.identity())
                        .put("weights", learned)
                        .toString());
    }

    /** @param edition its place among the records that its node had */
    private record Taught(long edition, RoutingCurve curve) {

        Taught {
            if (curve == null || curve.tasks() < RoutingCurve.FEWEST)
                throw new IllegalArgumentException("it has no curve of enough tasks");
        }
    }

    /** For all nodes. */
    CompletionStage<?> share(RoutingCurve curve) {
        return book.read(CURVES)
                .thenCompose(before -> book.append(
                        CURVES,
                        JSON.valueToTree(new Taught(before.size() + 1, curve)).toString()));
    }

    /** Hands on all that this node has kept, the oldest first. */
    CompletionStage<?> kept(Consumer<Learned> each) {
        return book.read(weights)
                .thenAccept(records -> records.stream()
                        .filter(record -> record.author().equals(node))
                        .forEach(record -> read(weights, record, Learned.class, each)));
    }

    /**
     * Hands on what any node has shared.
     *
     * @param examined gets each record once
     * @param curves gets all of them, the oldest first, when there is a new one
     */
    CompletionStage<?> shared(Consumer<Learned> examined, Consumer<List<RoutingCurve>> curves) {
        return ifGrown(
                        EXAMINATIONS,
                        records -> records.stream()
                                .filter(record -> taken.add(record.id()))
                                .forEach(record -> read(EXAMINATIONS, record, Learned.class, examined)))
                .thenCompose(done -> ifGrown(CURVES, records -> curves.accept(curves(records))));
    }

    private List<RoutingCurve> curves(List<RecordBook.Written> records) {
        List<Taught> all = new ArrayList<>();
        records.stream()
                .sorted(Comparator.comparing(RecordBook.Written::id))
                .forEach(record -> read(CURVES, record, Taught.class, all::add));
        // or a node that lies could write one that no other ever follows
        return all.stream()
                .filter(one -> one.edition <= records.size())
                .sorted(Comparator.comparingLong(Taught::edition))
                .map(Taught::curve)
                .toList();
    }

    /** A late record may stand anywhere, so a branch that has grown is read whole. */
    private CompletionStage<Void> ifGrown(String branch, Consumer<List<RecordBook.Written>> reader) {
        return book.read(branch, sizes.getOrDefault(branch, 0))
                .thenCompose(further -> further.isEmpty()
                        ? CompletableFuture.completedStage(null)
                        : book.read(branch)
                                .thenAccept(records -> sizes.compute(branch, (name, known) -> {
                                    if (known != null && known >= records.size()) return known;
                                    reader.accept(records);
                                    return records.size();
                                })));
    }

    private <T> void read(String branch, RecordBook.Written record, Class<T> kind, Consumer<T> taker) {
        try {
            taker.accept(JSON.treeToValue(object(record), kind));
        } catch (JsonProcessingException | IllegalArgumentException e) {
            if (told.add(record.id()))
                LOG.warn("the record {} in the branch {} is passed over: {}", record.id(), branch, e.getMessage());
        }
    }

    private static JsonNode object(RecordBook.Written record) throws JsonProcessingException {
        JsonNode said = JSON.readTree(record.text());
        if (!said.isObject()) throw new IllegalArgumentException("it is no object");
        return said;
    }
}
