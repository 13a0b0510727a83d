package dev.darm.node.team;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.gateway.port.Json;
import dev.darm.gateway.port.ModelBodies;
import dev.darm.gateway.port.Refusal;
import dev.darm.model.ModelEntry;
import dev.darm.model.ModelRequest;
import dev.darm.model.ModelTerms;
import dev.darm.model.Prompt;
import dev.darm.model.Router;
import dev.darm.model.RouterCore;
import dev.darm.model.RoutingCurve;
import dev.darm.settings.Checked;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The requests on the models of a fleet. */
record ModelDesk(Router router, ModelHosts hosts) {

    private static final String NAMED = "{\"name\": \"…\"}";
    private static final String ROUTE = "{\"question\": \"…\", \"difficulty\": 0.5}";

    /** Characters of the claims that a question to memory brings along, which count in its cost. */
    private static final int USUAL_SOURCES = 2_000;

    /**
     * A model.
     *
     * @param tokensASecond as this node has measured it; absent until it has answered
     * @param answers the requests that it had the last word on
     * @param trouble of its last call; absent when there was none
     * @param warning that its machine is too small for it; absent as a rule
     */
    record ModelView(
            String name,
            String url,
            String model,
            double billions,
            String grade,
            double price,
            double watts,
            @Nullable Integer context,
            @Nullable Double sure,
            @Nullable Double tokensASecond,
            long calls,
            long answers,
            long outcomes,
            @Nullable String trouble,
            @Nullable String warning) {}

    /** @param curve absent until these models were taught enough */
    record ModelsView(List<ModelView> models, RouterCore.Tally routed, RoutingCurve.@Nullable View curve) {}

    /** @param why it is asked when it is, or not at all */
    record OptionView(
            String name,
            String grade,
            double likely,
            double cost,
            double seconds,
            boolean measured,
            boolean asked,
            String why) {}

    /** @param tiers and the rest as {@link dev.darm.model.TierShares} has them */
    record RouteView(List<OptionView> models, Map<String, Double> tiers, double expectedCost, double speedUp) {}

    CompletionStage<?> models() {
        return router.refresh().thenApply(this::view);
    }

    private ModelsView view(List<RouterCore.Known> all) {
        return new ModelsView(
                all.stream()
                        .map(known -> {
                            ModelEntry model = known.model();
                            return new ModelView(
                                    model.name(),
                                    model.url().toString().replaceFirst("//[^/]*@", "//"),
                                    model.model(),
                                    model.billions(),
                                    Checked.word(model.grade()),
                                    model.price(),
                                    model.watts(),
                                    model.context() == Integer.MAX_VALUE ? null : model.context(),
                                    model.sure() > 0 ? model.sure() : null,
                                    known.tokensASecond() > 0 ? known.tokensASecond() : null,
                                    known.calls(),
                                    known.answers(),
                                    known.outcomes(),
                                    known.trouble().isEmpty() ? null : known.trouble(),
                                    hosts.warning(model).orElse(null));
                        })
                        .toList(),
                router.tally(),
                router.curve().orElse(null));
    }

    CompletionStage<?> add(ObjectNode body) {
        ModelEntry model = ModelBodies.read(() -> ModelEntry.parse(body.toString()));
        return router.list(notConfigured(model.name()), Optional.of(model)).thenApply(this::view);
    }

    CompletionStage<?> remove(ObjectNode body) {
        return named(body)
                .thenCompose(models -> router.list(notConfigured(Json.text(body, "name", NAMED)), Optional.empty()))
                .thenApply(this::view);
    }

    private String notConfigured(String name) {
        if (router.isConfigured(name))
            throw new Refusal(
                    409,
                    "configured",
                    name + " stands in this node's file",
                    "a change of darm.model there, or another name");
        return name;
    }

    /** All where the request names none. */
    private CompletionStage<List<ModelEntry>> named(ObjectNode body) {
        Json.onlyFields(body, List.of("name"), NAMED);
        return router.refresh().thenApply(all -> {
            List<ModelEntry> models = all.stream()
                    .map(RouterCore.Known::model)
                    .filter(model -> !body.has("name")
                            || model.name().equals(body.path("name").asText()))
                    .toList();
            if (models.isEmpty() && body.has("name"))
                throw Refusal.notFound(
                        "unknown-model",
                        "there is no model " + body.path("name"),
                        "one that `./darm models list` shows");
            return models;
        });
    }

    CompletionStage<?> probe(ObjectNode body) {
        return named(body)
                .thenCompose(models -> CompletableFuture.allOf(models.stream()
                        .map(model -> router.probe(model).toCompletableFuture())
                        .toArray(CompletableFuture[]::new)))
                .thenApply(done -> view(router.known()));
    }

    CompletionStage<?> route(ObjectNode body) {
        Json.onlyFields(body, List.of("question", "difficulty", "budget", "team"), ROUTE);
        String question = Json.text(body, "question", ROUTE);
        ModelTerms terms = ModelBodies.terms(body);
        return router.refresh().thenApply(known -> {
            ModelRequest asked = router.question(new Prompt(" ".repeat(USUAL_SOURCES), question), question, terms);
            ModelRequest request = body.path("team").asBoolean() ? asked.comparedBy(Optional::of) : asked;
            RouterCore.Plan plan = router.preview(request);
            Map<ModelEntry, String> parts = parts(plan.second());
            List<ModelEntry> order = List.copyOf(parts.keySet());
            List<OptionView> views = new ArrayList<>();
            for (RouterCore.Option one : plan.options().stream()
                    .sorted(Comparator.comparingInt(
                            option -> order.contains(option.model()) ? order.indexOf(option.model()) : order.size()))
                    .toList()) {
                String turn = views.isEmpty() ? router.rule().words : "asked when those before it do not answer well";
                views.add(new OptionView(
                        one.model().name(),
                        Checked.word(one.model().grade()),
                        one.likely(),
                        one.cost(),
                        one.seconds(),
                        one.measured(),
                        !one.hindrance().forbids(),
                        parts.getOrDefault(
                                one.model(),
                                one.hindrance() == RouterCore.Hindrance.NONE ? turn : one.hindrance().words)));
            }
            Map<String, Double> tiers = new LinkedHashMap<>();
            plan.tiers().shares().forEach((grade, share) -> tiers.put(Checked.word(grade), share));
            return new RouteView(
                    views, tiers, plan.tiers().expectedCost(), plan.tiers().speedUp());
        });
    }

    /** Those who take part, in their order, each with its part. */
    private static Map<ModelEntry, String> parts(Optional<RouterCore.SecondOpinion> second) {
        Map<ModelEntry, String> parts = new LinkedHashMap<>();
        second.ifPresent(way -> {
            parts.put(way.first().model(), "it answers first");
            parts.put(way.witness().model(), "it gives a second opinion");
            parts.put(way.arbiter().model(), "asked where the two differ");
        });
        return parts;
    }
}
