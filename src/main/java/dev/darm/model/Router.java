package dev.darm.model;

import dev.darm.metrics.Meter;
import dev.darm.world.Deadline;
import dev.darm.world.EnergyUse;
import dev.darm.world.HttpCaller;
import dev.darm.world.Power;
import dev.darm.world.World;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All models of a fleet as one (DARM-ANN 3.0 §5.5): a request goes to the cheapest that is likely to answer it, and on to the next when that fails or its gate refuses
 * what it wrote. Each node learns from that which model answers what. Safe for threads.
 */
public final class Router implements TextModel {

    private static final Logger LOG = LoggerFactory.getLogger(Router.class);

    /** After so long a question has the node look for models that were added through another. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(5);

    /** A question has so much more than one call, so that the first is not cut short by the moment before it. */
    private static final Duration BEGINNING = Duration.ofSeconds(1);

    private static final String NO_ODDS = "its server tells no probabilities of tokens, so every reply counts as sure";

    private static final Prompt PROBE = new Prompt("", "Count from one to ten, in words.");
    private static final int PROBE_TOKENS = 48;

    private final RouterSettings settings;
    private final World world;
    private final HttpCaller runtime;
    private final ModelCatalog catalog;
    private final RouterCore core;
    private final RandomGenerator random;

    private Deadline looked = Deadline.PASSED;
    private CompletionStage<?> looking = CompletableFuture.completedStage(true);
    private boolean restored;

    /** The router of the node {@code node}; it reads {@code book} only when it is used. */
    public Router(String node, RouterSettings settings, World world, RecordBook book) {
        this(node, settings, world, book, ModelEntry.NO_RUNTIME);
    }

    /** @param runtime answers for the models that {@linkplain ModelEntry#isInProcess run in this process}, as a server of OpenAI's would; the query of an address is the model's context in tokens */
    public Router(String node, RouterSettings settings, World world, RecordBook book, HttpCaller runtime) {
        this.runtime = runtime;
        this.settings = settings;
        this.world = world;
        this.catalog = new ModelCatalog(book, node);
        this.core = new RouterCore(node, settings);
        this.random = world.random("router");
    }

    @Override
    public void prepare() {
        CompletableFuture<Boolean> look = new CompletableFuture<>();
        synchronized (this) {
            if (!looked.isOver(world.elapsed())) return;
            looked = Deadline.after(world.elapsed(), LOOK_AGAIN);
            looking = look;
        }
        refresh().whenComplete((known, failure) -> {
            if (failure != null) LOG.debug("the models of the fleet are those of before", failure);
            look.complete(true);
        });
    }

    @Override
    public synchronized boolean isThere() {
        return core.affordsAny(supply(), world.elapsed());
    }

    private RouterCore.Supply supply() {
        return new RouterCore.Supply(
                world.power().supply() == Power.Supply.BATTERY, world.affords(EnergyUse.LARGE_MODELS));
    }

    private synchronized CompletionStage<?> latestLook() {
        return looking;
    }

    /** The models, the smallest first, with those that have been added meanwhile. */
    public CompletionStage<List<RouterCore.Known>> refresh() {
        return catalog.models().thenCompose(added -> {
            boolean first;
            synchronized (this) {
                core.modelsAre(added);
                first = !restored && !known().isEmpty();
                restored |= first;
            }
            CompletionStage<?> kept = first
                    ? catalog.kept(one -> take(one, Experience::restore))
                    : CompletableFuture.completedStage(true);
            // with one model there is nothing to choose
            return (known().size() < 2
                            ? kept
                            : kept.thenCompose(done -> catalog.shared(one -> take(one, Experience::adopt), this::take)))
                    .thenApply(done -> known());
        });
    }

    private synchronized void take(ModelCatalog.Learned learned, BiConsumer<Experience, String> way) {
        core.experience(learned).ifPresent(experience -> way.accept(experience, learned.weights()));
    }

    private synchronized void take(List<RoutingCurve> curves) {
        core.curvesAre(curves);
    }

    /** The smallest first. */
    public synchronized List<RouterCore.Known> known() {
        return core.known();
    }

    public RouterSettings.Rule rule() {
        return settings.rule();
    }

    /** The requests since the start, and what they cost. */
    public synchronized RouterCore.Tally tally() {
        return core.tally();
    }

    /** Takes note of the supply of another node, by which the models that it feeds are priced and allowed. */
    public synchronized void heardOf(String node, RouterCore.Supply supply) {
        core.heardOf(node, supply, world.elapsed());
    }

    /** Whether this node's own file has a model of that name, which no record changes. */
    public boolean isConfigured(String name) {
        return settings.servers().stream().anyMatch(model -> model.name().equals(name));
    }

    /** Gives all nodes {@code model} under {@code name}, or takes the one of that name away. */
    public CompletionStage<List<RouterCore.Known>> list(String name, Optional<ModelEntry> model) {
        return catalog.list(name, model).thenCompose(done -> refresh());
    }

    /** Has a model write a few words, by which its speed is known, or its trouble. Never fails. */
    public CompletionStage<?> probe(ModelEntry model) {
        Purse purse = new Purse(forOneQuestion(), world::nanoTime);
        return ask(model, PROBE, PROBE_TOKENS, purse)
                // one that thinks first may come to an end in the tokens of a question
                .exceptionallyCompose(failure -> ModelFailed.in(failure).onlyThought()
                        ? ask(model, PROBE, settings.calls().maxTokens(), purse)
                        : CompletableFuture.failedStage(failure))
                .handle((said, failure) -> true);
    }

    /** One call of that very model, with at most {@code tokens} in its reply; the router learns only its speed by it. */
    public CompletionStage<Completion> ask(ModelEntry model, Prompt prompt, int tokens, Purse purse) {
        var request = new ModelRequest(prompt, "", ModelRequest.USUAL, Grade.TINY, tokens, purse, any -> true, true);
        return call(model, request, 0, settings.calls().timeout(), 0, true);
    }

    private Budget forOneQuestion() {
        return new Budget(
                Long.MAX_VALUE,
                Integer.MAX_VALUE,
                Double.MAX_VALUE,
                settings.calls().timeout().plus(BEGINNING));
    }

    /** A request as a question to memory makes it. */
    public ModelRequest question(Prompt prompt, String question, ModelTerms terms) {
        return question(prompt, question, terms.difficulty(), purse(terms), any -> true);
    }

    private ModelRequest question(
            Prompt prompt, String question, double difficulty, Optional<Purse> purse, Predicate<Completion> good) {
        return new ModelRequest(
                prompt,
                question,
                difficulty,
                Grade.TINY,
                settings.calls().maxTokens(),
                purse.orElseGet(() -> new Purse(forOneQuestion(), world::nanoTime)),
                good,
                false);
    }

    /** The models in the order in which they would be asked, and behind them those that would not. */
    public List<RouterCore.Option> route(ModelRequest request) {
        return preview(request).options();
    }

    /** The same with the second opinion that {@code request} would get. */
    public RouterCore.Plan preview(ModelRequest request) {
        return plan(request.onTrial());
    }

    private synchronized RouterCore.Plan plan(ModelRequest request) {
        Optional<Double> taught = core.taughtGain(request);
        return core.plan(
                request,
                Collections.min(
                        List.of(request.purse().left().time(), settings.calls().timeout())),
                supply(),
                taught.orElse(settings.gain()),
                // it would lose answers that the curve has not counted
                !request.trial() && taught.isEmpty() && random.nextDouble() < settings.exploration(),
                world.elapsed());
    }

    @Override
    public CompletionStage<Completion> generate(Prompt prompt) {
        return generate(prompt, prompt.text(), any -> true);
    }

    @Override
    public CompletionStage<Completion> generate(Prompt prompt, String question, Predicate<Completion> good) {
        return on(ModelTerms.USUAL).generate(prompt, question, good);
    }

    @Override
    public List<String> names() {
        return known().stream().map(one -> one.model().name()).toList();
    }

    @Override
    public TextModel beginningWith(String name) {
        return on(ModelTerms.USUAL).beginningWith(name);
    }

    @Override
    public TextModel on(ModelTerms terms) {
        return new ForQuestion(terms, purse(terms), "");
    }

    /** No budget gives a question more time than it has without one. */
    private Optional<Purse> purse(ModelTerms terms) {
        return terms.budget().map(budget -> new Purse(budget.within(forOneQuestion()), world::nanoTime));
    }

    /** The models as one question to memory has them. */
    private final class ForQuestion implements TextModel {
        private final ModelTerms terms;
        private final Optional<Purse> purse;
        private final String first;

        /** @param first the name of a model to ask before its turn; empty for none */
        ForQuestion(ModelTerms terms, Optional<Purse> purse, String first) {
            this.terms = terms;
            this.purse = purse;
            this.first = first;
        }

        @Override
        public CompletionStage<Completion> generate(Prompt prompt) {
            return generate(prompt, prompt.text(), any -> true);
        }

        @Override
        public CompletionStage<Completion> generate(Prompt prompt, String question, Predicate<Completion> good) {
            // a purse counts each call, so none is repeated behind its back
            int retries = purse.isPresent() ? 0 : settings.calls().retries();
            // a server that was taken out meanwhile is not sent one more question
            return latestLook()
                    .thenCompose(done ->
                            routed(question(prompt, question, terms.difficulty(), purse, good), retries, first));
        }

        @Override
        public List<String> names() {
            return Router.this.names();
        }

        @Override
        public TextModel beginningWith(String name) {
            return new ForQuestion(terms, purse, name);
        }

        @Override
        public void wasWrong(String model, String question) {
            seen(model, question, terms.difficulty(), Outcome.WRONG);
        }
    }

    /**
     * The first completion that the gate lets through, else the last one that was written; it bears the name by which DARM knows its model. No call is repeated, for the
     * purse counts each.
     */
    public CompletionStage<Completion> generate(ModelRequest request) {
        return routed(request, 0, "");
    }

    /** @param first the name of a model to ask before its turn; empty for none */
    private CompletionStage<Completion> routed(ModelRequest request, int retries, String first) {
        RouterCore.Plan plan;
        List<RouterCore.Option> open;
        ModelEntry chosen;
        synchronized (this) {
            plan = plan(request);
            open = plan.open().stream()
                    .sorted(Comparator.comparing(
                            option -> !option.model().name().equals(first)
                                    || option.hindrance().compareTo(RouterCore.Hindrance.AWAY) >= 0))
                    .toList();
            if (open.isEmpty()) return CompletableFuture.failedStage(noneMayBeAsked(plan));
            chosen = plan.second()
                    .map(RouterCore.SecondOpinion::first)
                    .orElse(open.getFirst())
                    .model();
            core.coming(chosen, 1);
        }
        Escalation way = new Escalation(request, settings.calls().timeout(), new Servers(request));
        try {
            return way.along(open, plan.second(), retries)
                    .exceptionallyCompose(failure -> CompletableFuture.failedStage(unlessBarred(failure, plan)))
                    .thenApply(said -> {
                        synchronized (this) {
                            if (!request.trial()) core.answered(said.model(), way.asked(), open);
                        }
                        return said;
                    });
        } finally {
            synchronized (this) {
                core.coming(chosen, -1);
            }
        }
    }

    private static Throwable noneMayBeAsked(RouterCore.Plan plan) {
        String why = plan.options().isEmpty()
                ? "the fleet has no model; `./darm models add` gives it one"
                : plan.options().stream()
                        .map(one -> one.model().name() + ": " + one.hindrance().words)
                        .collect(Collectors.joining("; ", "no model may be asked. ", ""));
        boolean tooLong = plan.has(RouterCore.Hindrance.TOO_LONG) && !plan.has(RouterCore.Hindrance.BATTERY);
        return new ModelFailed(tooLong ? ModelFailed.Kind.TOO_LONG : ModelFailed.Kind.NO_MODEL, why, null);
    }

    /** A prompt is not to blame for its length while a model that could read it waits for its battery. */
    private static Throwable unlessBarred(Throwable failure, RouterCore.Plan plan) {
        ModelFailed failed = ModelFailed.in(failure);
        return failed.kind() == ModelFailed.Kind.TOO_LONG && plan.has(RouterCore.Hindrance.BATTERY)
                ? new ModelFailed(
                        ModelFailed.Kind.NO_MODEL,
                        failed.getMessage() + "; the battery is too low for another model",
                        failed)
                : failure;
    }

    /** The models of one request as their servers answer; nothing is learned of a measurement. */
    private final class Servers implements Escalation.Models {
        private final ModelRequest request;

        Servers(ModelRequest request) {
            this.request = request;
        }

        @Override
        public CompletionStage<Completion> call(RouterCore.Option option, Duration time, int retries, boolean last) {
            return Router.this.call(
                    option.model(), request, option.measured() ? option.seconds() : 0, time, retries, last);
        }

        @Override
        public boolean isWorthAnArbiter(RouterCore.SecondOpinion way, Completion said) {
            synchronized (Router.this) {
                return core.isWorthAnArbiter(way, said);
            }
        }

        @Override
        public void seen(String model, Outcome outcome) {
            if (!request.trial()) Router.this.seen(model, request.question(), request.difficulty(), outcome);
        }

        @Override
        public void compared(RouterCore.SecondOpinion way, boolean differed) {
            synchronized (Router.this) {
                if (!request.trial()) core.compared(way, differed);
            }
        }
    }

    /**
     * @param time that it may take, if the purse has as much
     * @param patient whether to wait for a server that is busy
     */
    private CompletionStage<Completion> call(
            ModelEntry model, ModelRequest request, double seconds, Duration time, int retries, boolean patient) {
        return request.purse()
                .setAside(model, request.prompt(), request.maxTokens(), seconds, time)
                .thenCompose(share -> {
                    ModelSettings one = new ModelSettings(
                            Optional.of(model.url()),
                            model.model(),
                            model.key(),
                            share.time(),
                            retries,
                            share.tokens());
                    long begun = world.nanoTime();
                    synchronized (this) {
                        core.begun(model);
                    }
                    world.meters().add(Meter.MODEL_CALLS, 1);
                    return new ServedModel(
                                    model.isInProcess() ? runtime(model) : world.http(),
                                    world::nanoTime,
                                    one,
                                    model.context(),
                                    model.sure() > 0)
                            .generate(request.prompt(), patient)
                            .handle((said, failure) -> {
                                world.meters().add(Meter.MODEL_CALLS, -1);
                                Duration took = Duration.ofNanos(Math.min(
                                        world.nanoTime() - begun, share.time().toNanos()));
                                if (said == null)
                                    throw new CompletionException(
                                            failed(model, request, share, took, ModelFailed.in(failure)));
                                ended(
                                        model,
                                        request.purse(),
                                        share,
                                        took,
                                        Optional.of(said),
                                        model.sure() > 0 && said.sureness().isEmpty() ? NO_ODDS : "",
                                        share.most().tokens());
                                return said.by(model.name());
                            });
                });
    }

    /** No request in the form of OpenAI's names a context, so its address does. */
    private HttpCaller runtime(ModelEntry model) {
        return (address, json, time) -> runtime.postJson(URI.create(address + "?" + model.context()), json, time);
    }

    /** Returns the failure as whoever asked is to see it: where the purse has cut a call short, its server is not to blame. */
    private ModelFailed failed(
            ModelEntry model, ModelRequest request, Purse.Share share, Duration took, ModelFailed failed) {
        Optional<Budget.Limit> limit = Optional.empty();
        if (failed.kind() == ModelFailed.Kind.TOO_SLOW) limit = share.hurriedBy();
        if (failed.kind() == ModelFailed.Kind.EMPTY && share.tokens() < request.maxTokens())
            limit = Optional.of(Budget.Limit.TOKENS);
        // or whoever is in a hurry would take the model from everybody
        boolean hurried = failed.kind() == ModelFailed.Kind.TOO_SLOW
                && share.time().multipliedBy(4).compareTo(settings.calls().timeout()) < 0;
        boolean away =
                !hurried && limit.isEmpty() && failed.counted().isEmpty() && failed.kind() != ModelFailed.Kind.TOO_LONG;
        synchronized (this) {
            if (away) core.away(model, world.elapsed());
        }
        // anybody may read it
        String trouble = String.valueOf(failed.getMessage()).replaceAll("//[^/ ]*@", "//");
        if (!model.key().isEmpty()) trouble = trouble.replace(model.key(), "…");
        ended(
                model,
                request.purse(),
                share,
                took,
                failed.counted(),
                away || limit.isEmpty() && failed.onlyThought() ? trouble : "",
                failed.wasNotRead() ? 0 : share.most().tokens());
        if (limit.isPresent()) return ModelFailed.cutShort(limit.get(), model);
        return failed.kind() == ModelFailed.Kind.TOO_SLOW
                ? new ModelFailed(
                        failed.kind(),
                        failed.getMessage() + " (darm.model.timeout); its server may still be loading it",
                        failed)
                : failed;
    }

    /** @param uncounted the tokens to pay for where the server has not counted them */
    private void ended(
            ModelEntry model,
            Purse purse,
            Purse.Share share,
            Duration took,
            Optional<Completion> counted,
            String trouble,
            long uncounted) {
        synchronized (this) {
            core.ended(model, took, counted, trouble, world.elapsed());
        }
        long tokens = counted.map(one -> (long) one.promptTokens() + one.outputTokens())
                .filter(count -> count > 0)
                .orElse(uncounted);
        purse.settle(share, Purse.cost(model, tokens, took));
    }

    @Override
    public void wasWrong(String model, String question) {
        seen(model, question, ModelRequest.USUAL, Outcome.WRONG);
    }

    private void seen(String model, String question, double difficulty, Outcome outcome) {
        learn(model, experience -> experience.seen(Classifier.features(question, difficulty), outcome));
    }

    /** Takes note of how {@code model} answered a {@code question} whose right answer is known. */
    public void learn(String model, String question, double difficulty, Outcome outcome) {
        learn(model, experience -> experience.examined(Classifier.features(question, difficulty), outcome));
    }

    /** A rehearsal among the present models. */
    public synchronized Rehearsal rehearsal() {
        return new Rehearsal(settings, core.models());
    }

    /** Has the teams of all nodes go by {@code curve}, in the place of any before. */
    public CompletionStage<?> goBy(RoutingCurve curve) {
        return catalog.share(curve).thenCompose(done -> refresh());
    }

    /** The cost and quality of routing among the present models, by their latest teaching; empty where they had none that was long enough. */
    public synchronized Optional<RoutingCurve.View> curve() {
        return core.curve().map(curve -> curve.view(settings.loss()));
    }

    /** Whether the battery that feeds the server of {@code model} allows for a call. */
    public synchronized boolean affords(ModelEntry model) {
        return core.affords(model, supply(), world.elapsed());
    }

    private void learn(String model, Consumer<Experience> lesson) {
        world.meters().count(Meter.ROUTER_OUTCOMES, 1);
        synchronized (this) {
            core.experience(model).ifPresent(lesson);
        }
        weights(Experience::toKeep).forEach(catalog::keep);
    }

    /** Tells all nodes what was learned from known answers, which makes it outlast a start too. */
    public CompletionStage<?> share() {
        List<CompletableFuture<?>> written = new ArrayList<>();
        weights(Experience::toShare)
                .forEach((model, text) -> written.add(catalog.share(model, text).toCompletableFuture()));
        return CompletableFuture.allOf(written.toArray(CompletableFuture[]::new));
    }

    private synchronized Map<ModelEntry, String> weights(Function<Experience, Optional<String>> due) {
        return core.weights(due);
    }
}
