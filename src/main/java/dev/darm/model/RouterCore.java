package dev.darm.model;

import dev.darm.world.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The choice of models for a request, and what a node has learned of each; without calls, clock or disk. Not safe for threads. */
public final class RouterCore {

    static final double JOULES_OF_KWH = 3.6e6;

    /** Reading a token takes about this share of the time of writing one. Chosen. */
    private static final double READING = 0.1;

    /** Tokens of a completion, until one was seen. */
    private static final int USUAL_ANSWER = 48;

    /** The share by which a mean follows its latest value. Chosen. */
    private static final double FOLLOWS = 0.2;

    /** The latest calls of a model that tell how long one usually is. Chosen. */
    private static final int USUAL_OF = 100;

    /** Of all that an arbiter is right beyond a cheaper model, the share that lies where a witness differs. Chosen. */
    private static final double DISPUTED_GAIN = 0.9;

    /** The share of what is left of a budget that a second opinion may take. Chosen. */
    private static final double SPARED = 0.25;

    /** The share by which each request forgets that models differed more often than expected, so that a second opinion is tried again. Chosen. */
    private static final double FORGETS = 0.002;

    /** A model that costs up to so many times as much as another is about as dear. Chosen. */
    private static final double AS_DEAR = 1.25;

    /** One that is by no more than this less likely to answer well is as good. Chosen. */
    private static final double AS_GOOD = 0.02;

    /** The same between servers of one model, of which the one that was asked less seems worse: a classifier begins at 0.73. Chosen. */
    private static final double AS_GOOD_AS_ITSELF = 0.3;

    /** Why a model is not asked in its turn; those from {@link #TOO_SMALL} on are not asked at all. */
    public enum Hindrance {
        NONE(""),
        UNLIKELY("it is too unlikely to answer this well"),
        AWAY("it did not answer lately"),
        TOO_SLOW("it would not answer before the deadline"),
        TOO_DEAR("it would take more joules or tokens than the budget has"),
        TOO_SMALL("it is smaller than asked for"),
        TOO_LONG("the prompt is longer than its context"),
        BATTERY("the battery is too low for it");

        public final String words;

        Hindrance(String words) {
            this.words = words;
        }

        public boolean forbids() {
            return compareTo(TOO_SMALL) >= 0;
        }
    }

    /**
     * A model as it suits a request.
     *
     * @param likely that it answers well, 0 to 1
     * @param usually the same whatever the question
     * @param caught the share of its failures that the gate sees
     * @param cost the price of its tokens and its electricity
     * @param seconds until its answer, behind the calls that it is at
     * @param measured whether those rest on a call
     */
    public record Option(
            ModelEntry model,
            double likely,
            double usually,
            double caught,
            double cost,
            double seconds,
            boolean measured,
            Hindrance hindrance) {

        private Option but(Hindrance why) {
            return new Option(model, likely, usually, caught, cost, seconds, measured, why);
        }
    }

    /**
     * A gate for answers that are plausible and wrong: {@code first} answers, {@code witness} is asked the same, and {@code arbiter} only where the two differ. Two
     * wrong answers are seldom the same, so nearly all that a dear model gains lies in those cases (after Yue et al. 2024, cascades by the consistency of answers).
     *
     * @param rate the right answers that a unit of cost must bring
     */
    public record SecondOpinion(Option first, Option witness, Option arbiter, double rate) {

        /** How likely the two differ, if they do so whenever the weaker one is wrong. */
        private double disputed() {
            return 1 - Math.min(first.likely, witness.likely);
        }
    }

    /** The {@code options} in the order in which they are asked, unless a {@code second} opinion is worth more; and how likely each grade is needed. */
    public record Plan(List<Option> options, Optional<SecondOpinion> second, TierShares tiers) {

        /** Those that may be asked. */
        List<Option> open() {
            return options.stream()
                    .filter(option -> !option.hindrance.forbids())
                    .toList();
        }

        boolean has(Hindrance hindrance) {
            return options.stream().anyMatch(option -> option.hindrance == hindrance);
        }
    }

    /**
     * The state of a node's supply.
     *
     * @param affordsModels whether the battery allows for models that the fleet feeds
     */
    public record Supply(boolean battery, boolean affordsModels) {

        static final Supply GRID = new Supply(false, true);
    }

    /**
     * A model as this node has come to know it.
     *
     * @param tokensASecond 0 until it has answered
     * @param answers the requests that it had the last word on
     * @param outcomes that its classifier has learned from
     * @param trouble of its last call; empty when there was none
     */
    public record Known(
            ModelEntry model, double tokensASecond, long calls, long answers, long outcomes, String trouble) {}

    /**
     * The requests that were answered since the start, without those of measurements (DARM-ANN 3.0 §5.5).
     *
     * @param escalated those for which a dearer model was asked after the first
     * @param cost of all their calls, as it was reckoned beforehand
     * @param dearest the same if the dearest model had been asked each time, and no other
     */
    public record Tally(long requests, long escalated, double cost, double dearest) {}

    private record Heard(Supply supply, Deadline until) {}

    private static final class Server {
        final ModelEntry model;
        double tokensASecond;
        double answerTokens;
        int underWay;

        /** Calls that were routed to it and have not begun. */
        int coming;

        /** Read and written in a usual call. */
        double callTokens;

        long counted;
        long calls;
        long answers;
        Deadline restsUntil = Deadline.PASSED;
        String trouble = "";

        /** From then on its first call, which may have had to load the model, no longer rules it out as too slow; absent before that call and after the second. */
        Optional<Deadline> onTrial = Optional.empty();

        Server(ModelEntry model) {
            this.model = model;
        }

        boolean isDoubted(Instant now) {
            return onTrial.filter(until -> until.isOver(now)).isPresent();
        }

        double seconds(long promptTokens) {
            return (READING * promptTokens + answerTokens) / tokensASecond;
        }
    }

    /** Chosen: less than the five minutes for which Ollama keeps a model loaded. */
    private static final Duration TRIAL = Duration.ofMinutes(1);

    /** A node says it once a minute; over another node that may take two, and one word may be lost. */
    private static final Duration BELIEVED = Duration.ofMinutes(4);

    private final String node;
    private final Map<String, Heard> supplies = new TreeMap<>();
    private Tally tally = new Tally(0, 0, 0, 0);
    private final RouterSettings settings;
    private final Map<String, Server> servers = new TreeMap<>();
    /** By the name of a model and its {@linkplain ModelEntry#identity identity}. */
    private final Map<List<String>, Experience> experiences = new HashMap<>();

    /** By their models. */
    private final Map<List<String>, RoutingCurve> curves = new HashMap<>();

    /** A model that has not answered yet is taken to write as much as the one that did last, or it would never seem cheaper. */
    private double latestAnswer = USUAL_ANSWER;

    /** How often two models differed, and how often that was expected: answers in free words nearly always do. They begin as after a few that went as expected. */
    private double disputes = 2;

    private double expectedDisputes = 2;

    RouterCore(String node, RouterSettings settings) {
        this.node = node;
        this.settings = settings;
        modelsAre(List.of());
    }

    /** Those of the fleet; this node's own file goes before them. */
    void modelsAre(Collection<ModelEntry> added) {
        Map<String, ModelEntry> all = new TreeMap<>();
        Stream.concat(added.stream(), settings.servers().stream()).forEach(model -> all.put(model.name(), model));
        servers.values().removeIf(server -> !server.model.equals(all.get(server.model.name())));
        all.forEach((name, model) -> servers.computeIfAbsent(name, none -> new Server(model)));
    }

    /** Another node has said what its supply is. */
    void heardOf(String other, Supply supply, Instant now) {
        supplies.put(other, new Heard(supply, Deadline.after(now, BELIEVED)));
    }

    /** That which feeds the server of {@code model}; of several the worst. */
    private Supply supplyOf(ModelEntry model, Supply own, Instant now) {
        if (model.node().isEmpty()) return own;
        List<Supply> all = Stream.of(model.node().split(","))
                .map(name -> supplyOf(name.strip(), own, now))
                .toList();
        return new Supply(all.stream().anyMatch(Supply::battery), all.stream().allMatch(Supply::affordsModels));
    }

    /** A node that says nothing is taken to be on the grid. */
    private Supply supplyOf(String name, Supply own, Instant now) {
        if (name.equals(node)) return own;
        return Optional.ofNullable(supplies.get(name))
                .filter(heard -> !heard.until.isOver(now))
                .map(Heard::supply)
                .orElse(Supply.GRID);
    }

    boolean affords(ModelEntry model, Supply own, Instant now) {
        return model.watts() == 0 || supplyOf(model, own, now).affordsModels;
    }

    boolean affordsAny(Supply own, Instant now) {
        return servers.values().stream().anyMatch(server -> affords(server.model, own, now));
    }

    /** The model {@code name} had the last word on a request, after these were {@code asked} of those that were {@code open}. */
    void answered(String name, List<Option> asked, List<Option> open) {
        Optional.ofNullable(servers.get(name)).ifPresent(server -> server.answers++);
        double first = asked.getFirst().cost;
        tally = new Tally(
                tally.requests + 1,
                tally.escalated + (asked.stream().anyMatch(one -> one.cost > first) ? 1 : 0),
                tally.cost + asked.stream().mapToDouble(Option::cost).sum(),
                tally.dearest + open.stream().mapToDouble(Option::cost).max().orElse(0));
    }

    Tally tally() {
        return tally;
    }

    /** The smallest first. */
    List<Known> known() {
        return servers.values().stream()
                .sorted(Comparator.comparingDouble(server -> server.model.billions()))
                .map(one -> new Known(
                        one.model,
                        one.tokensASecond,
                        one.calls,
                        one.answers,
                        experience(one.model).outcomes(),
                        one.trouble))
                .toList();
    }

    /**
     * All models, in the order in which they are asked: the cheapest first that is worth a try. It is, where its answer is likely enough to pass the gate, it is likely to save more than it
     * costs, and the dearer ones do not give so many more right answers that they are worth their price. Behind them come those with a hindrance.
     *
     * @param gain see {@link RouterSettings#gain}
     * @param explores whether to try the cheapest however unlikely it is
     */
    Plan plan(ModelRequest request, Duration left, Supply supply, double gain, boolean explores, Instant now) {
        float[] features = Classifier.features(request.question(), request.difficulty());
        long tokens = request.prompt().usualTokens();
        Budget unspent = request.purse().unspent();
        List<Option> options = new ArrayList<>();
        for (Server server : servers.values()) {
            ModelEntry model = server.model;
            boolean measured = server.tokensASecond > 0
                    && !(server.isDoubted(now) && server.seconds(tokens) * 1e3 > left.toMillis());
            double answer = measured ? server.answerTokens : latestAnswer;
            double own = (READING * tokens + answer) / (measured ? server.tokensASecond : guessedSpeed(server));
            double cost = model.price() * (tokens + answer) / 1e6
                    + model.watts()
                            * own
                            / JOULES_OF_KWH
                            * (supplyOf(model, supply, now).battery ? settings.kwhOnBattery() : settings.kwh());
            double seconds = own * (1 + server.underWay);
            Hindrance hindrance = Hindrance.NONE;
            if (model.grade().compareTo(request.least()) < 0) hindrance = Hindrance.TOO_SMALL;
            else if (tokens + request.maxTokens() > model.context()) hindrance = Hindrance.TOO_LONG;
            else if (!affords(model, supply, now)) hindrance = Hindrance.BATTERY;
            else if (!server.restsUntil.isOver(now)) hindrance = Hindrance.AWAY;
            else if (measured && seconds * 1e3 > left.toMillis()) hindrance = Hindrance.TOO_SLOW;
            else if (measured && (model.watts() * own > unspent.joules() || tokens + answer > unspent.tokens()))
                hindrance = Hindrance.TOO_DEAR;
            Experience.Prospects prospects =
                    experience(model).prospects(features, request.answer().isPresent());
            options.add(new Option(
                    model,
                    prospects.likely(),
                    prospects.usually(),
                    prospects.caught(),
                    cost,
                    seconds,
                    measured,
                    hindrance));
        }
        // of two that cost the same the one that is less busy
        options.sort(Comparator.comparingDouble(Option::cost).thenComparingDouble(Option::seconds));
        List<Option> fit =
                options.stream().filter(one -> one.hindrance == Hindrance.NONE).toList();
        Optional<SecondOpinion> second = Optional.empty();
        TierShares tiers = TierShares.of(fit);
        if (!explores && settings.rule() == RouterSettings.Rule.LIKELIEST) beginWith(tiers.likeliest(), options);
        else if (!explores) {
            double dearest = fit.isEmpty() ? 0 : fit.getLast().cost;
            double rate = dearest == 0 ? 0 : gain / dearest;
            double worth = passOver(options, rate);
            if (request.answer().isPresent()) {
                if (!request.trial()) disputes += FORGETS * (expectedDisputes - disputes);
                second = secondOpinion(fit, worth, rate, request);
            }
        }
        options.sort(Comparator.comparing(Option::hindrance));
        if (!options.isEmpty()) spread(options);
        return new Plan(options, second, tiers);
    }

    /** Passes over smaller grades, and puts the likeliest model of {@code grade} before all that cost less. */
    private static void beginWith(Grade grade, List<Option> options) {
        options.replaceAll(
                one -> one.hindrance == Hindrance.NONE && one.model.grade().compareTo(grade) < 0
                        ? one.but(Hindrance.UNLIKELY)
                        : one);
        options.sort(Comparator.comparingDouble(one -> one.model.grade() == grade ? -one.likely : 1));
    }

    /** Tokens a second. Were it taken for slower than a server of its kind, it would seem dearer, and never be asked and measured. */
    private double guessedSpeed(Server unknown) {
        return servers.values().stream()
                .filter(other -> other != unknown
                        && other.model.watts() == unknown.model.watts()
                        && other.model.identity().equals(unknown.model.identity()))
                .mapToDouble(other -> other.tokensASecond)
                .reduce(unknown.model.grade().tokensASecond, Math::max);
    }

    /** Where the first of {@code options} is busy, puts before it the one that answers soonest of those that are as good and about as dear. */
    private void spread(List<Option> options) {
        Option first = options.getFirst();
        Server busy = server(first.model).orElseThrow();
        if (first.hindrance != Hindrance.NONE || busy.underWay + busy.coming == 0) return;
        Option soonest = options.stream()
                .filter(one -> one.hindrance.compareTo(Hindrance.AWAY) < 0 && isAlike(one, first))
                .min(Comparator.comparingDouble(this::secondsBehindAll))
                .orElse(first);
        options.remove(soonest);
        options.addFirst(soonest.but(Hindrance.NONE));
    }

    private static boolean isAlike(Option one, Option first) {
        double less = one.model.identity().equals(first.model.identity()) ? AS_GOOD_AS_ITSELF : AS_GOOD;
        return one.cost <= AS_DEAR * first.cost && one.likely >= first.likely - less;
    }

    private double secondsBehindAll(Option option) {
        Server server = server(option.model).orElseThrow();
        return option.seconds * (1 + server.underWay + server.coming) / (1 + server.underWay);
    }

    /** The best among {@code fit}, which are in the order of their costs, where it is worth more than {@code least} and the budget can spare its calls. */
    private Optional<SecondOpinion> secondOpinion(List<Option> fit, double least, double rate, ModelRequest request) {
        Budget left = request.purse().left();
        long tokens = request.prompt().mostTokens() + request.maxTokens();
        SecondOpinion best = null;
        double most = least;
        for (int arbiter = 2; arbiter < fit.size(); arbiter++)
            for (Option first : fit.subList(0, arbiter))
                for (Option witness : fit.subList(0, arbiter)) {
                    SecondOpinion one = new SecondOpinion(first, witness, fit.get(arbiter), rate);
                    if (first.equals(witness) || witness.likely > first.likely || !canSpare(left, one, tokens))
                        continue;
                    double worth = worth(one);
                    if (worth <= most) continue;
                    most = worth;
                    best = one;
                }
        return Optional.ofNullable(best);
    }

    /** Whether the three calls, of at most {@code tokens} each, leave most of the budget to those who come after. */
    private static boolean canSpare(Budget left, SecondOpinion way, long tokens) {
        List<Option> calls = List.of(way.first, way.witness, way.arbiter);
        double seconds = calls.stream()
                .filter(Option::measured)
                .mapToDouble(Option::seconds)
                .sum();
        double joules = calls.stream()
                .mapToDouble(one -> one.model.watts() * one.seconds)
                .sum();
        return calls.size() <= SPARED * left.calls()
                && calls.size() * tokens <= SPARED * left.tokens()
                && joules <= SPARED * left.joules()
                && seconds * 1e3 <= SPARED * left.time().toMillis();
    }

    /** The right answers that come of it, less its cost in right answers. */
    private double worth(SecondOpinion way) {
        return way.first.likely + gain(way) - way.rate * (way.first.cost + costAfterFirst(way));
    }

    /**
     * The right answers that the arbiter adds. Two classifiers differ on one question mostly by their errors, so this goes by what it adds to a dispute among all
     * questions, and by how likely there is one and the arbiter knows the answer.
     */
    private double gain(SecondOpinion way) {
        double first = way.first.usually;
        double arbiter = way.arbiter.usually;
        double ofDispute = (arbiter - first) / (1 - Math.min(first, way.witness.usually));
        // the arbiter alone is judged by its classifier, so this way must not count for less than that says
        return DISPUTED_GAIN
                * Math.max(
                        ofDispute * way.disputed() * way.arbiter.likely / arbiter,
                        way.arbiter.likely - way.first.likely);
    }

    private double costAfterFirst(SecondOpinion way) {
        double disputed = Math.min(1, way.disputed() * Math.max(1, disputes / expectedDisputes));
        return way.witness.cost + disputed * way.arbiter.cost;
    }

    /**
     * Whether to go on with {@code way} once its first model has {@code said} something. That shows how long the answer is, which no one knew before: the others will
     * write about as much, and an answer that is three times as long as usual is not three times as much worth having right.
     */
    boolean isWorthAnArbiter(SecondOpinion way, Completion said) {
        double length = server(way.first.model)
                .filter(server -> server.callTokens > 0)
                .map(server -> (said.promptTokens() + said.outputTokens()) / server.callTokens)
                .orElse(1.0);
        return gain(way) >= way.rate * length * costAfterFirst(way);
    }

    /** Takes note of whether the two of {@code asked} differed. */
    void compared(SecondOpinion asked, boolean differed) {
        if (differed) disputes++;
        expectedDisputes += asked.disputed();
    }

    /** Marks those of {@code options}, which are in the order of their costs, that are not worth a try; returns the worth of the first that is. */
    private double passOver(List<Option> options, double rate) {
        Option next = null;
        double worthOfNext = 0;
        for (int at = options.size() - 1; at >= 0; at--) {
            Option one = options.get(at);
            if (one.hindrance != Hindrance.NONE) continue;
            double refused = (1 - one.likely) * one.caught;
            // the right answers that come of beginning with this model, less its cost in right answers
            double worth = one.likely + refused * Math.max(0, worthOfNext) - rate * one.cost;
            if (next == null || one.likely >= next.likely || saves(one, 1 - refused, next) && worth >= worthOfNext) {
                next = one;
                worthOfNext = worth;
            } else options.set(at, one.but(Hindrance.UNLIKELY));
        }
        return worthOfNext;
    }

    /** @param passes how likely the gate lets the answer of {@code cheaper} through */
    private boolean saves(Option cheaper, double passes, Option dearer) {
        return passes >= settings.confidence() && passes * dearer.cost >= cheaper.cost;
    }

    /** So many more calls are on their way to {@code model}; the agents of a layer are all routed before any has begun its call. */
    void coming(ModelEntry model, int more) {
        server(model).ifPresent(server -> server.coming = Math.max(0, server.coming + more));
    }

    void begun(ModelEntry model) {
        server(model).ifPresent(server -> {
            server.underWay++;
            server.calls++;
        });
    }

    /** A call has ended after {@code time} with these counts, or else for this {@code trouble}. */
    void ended(ModelEntry model, Duration time, Optional<Completion> counted, String trouble, Instant now) {
        server(model).ifPresent(server -> {
            // calls side by side share a server, so each seems slower than it is
            int beside = Math.max(1, server.underWay);
            server.underWay = beside - 1;
            server.trouble = trouble;
            if (counted.isEmpty() && server.isDoubted(now)) server.onTrial = Optional.empty();
            counted.filter(one -> one.outputTokens() > 0 && time.isPositive()).ifPresent(one -> {
                double speed = beside * (READING * one.promptTokens() + one.outputTokens()) / (time.toNanos() / 1e9);
                double follows = server.tokensASecond == 0 || server.onTrial.isPresent() ? 1 : FOLLOWS;
                server.onTrial = server.tokensASecond == 0 ? Optional.of(Deadline.after(now, TRIAL)) : Optional.empty();
                server.tokensASecond += follows * (speed - server.tokensASecond);
                server.answerTokens += follows * (one.outputTokens() - server.answerTokens);
                latestAnswer = server.answerTokens;
                server.callTokens += (one.promptTokens() + one.outputTokens() - server.callTokens)
                        / Math.min(++server.counted, USUAL_OF);
                server.restsUntil = Deadline.PASSED;
            });
        });
    }

    /** The server of {@code model} did not answer, and is asked last for a while. */
    void away(ModelEntry model, Instant now) {
        server(model).ifPresent(server -> server.restsUntil = Deadline.after(now, settings.rest()));
    }

    private Optional<Server> server(ModelEntry model) {
        return Optional.ofNullable(servers.get(model.name())).filter(server -> server.model.equals(model));
    }

    Experience experience(ModelEntry model) {
        return experience(model.name(), model.identity());
    }

    /** Of the model that has this name now. */
    Optional<Experience> experience(String name) {
        return Optional.ofNullable(servers.get(name)).map(server -> experience(server.model));
    }

    Optional<Experience> experience(ModelCatalog.Learned of) {
        return of.identity().isEmpty() ? experience(of.model()) : Optional.of(experience(of.model(), of.identity()));
    }

    /** Those that are {@code due}; none with one model, for there is nothing to choose, and nothing worth a block. */
    Map<ModelEntry, String> weights(Function<Experience, Optional<String>> due) {
        Map<ModelEntry, String> weights = new LinkedHashMap<>();
        if (servers.size() > 1)
            for (Server one : servers.values())
                due.apply(experience(one.model)).ifPresent(text -> weights.put(one.model, text));
        return weights;
    }

    private Experience experience(String name, String identity) {
        return experiences.computeIfAbsent(List.of(name, identity), none -> new Experience());
    }

    /** In the order of their names. */
    List<ModelEntry> models() {
        return servers.values().stream().map(server -> server.model).toList();
    }

    /** That of the present models. */
    Optional<RoutingCurve> curve() {
        return curves.isEmpty() ? Optional.empty() : Optional.ofNullable(curves.get(RoutingCurve.named(models())));
    }

    /** The gain of that curve, which is of tasks whose answers can be compared and counts for no other requests. */
    Optional<Double> taughtGain(ModelRequest request) {
        return request.answer().flatMap(any -> curve()).map(curve -> curve.gain(settings.loss()));
    }

    /** Of two of the same models the later counts. */
    void curvesAre(List<RoutingCurve> all) {
        curves.clear();
        all.forEach(curve -> curves.put(curve.models(), curve));
    }
}
