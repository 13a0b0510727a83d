package dev.darm.model;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The router on recorded outcomes of several models: {@code <file> <price>…}, the cheapest first, with lines of {@code {"question", "right", "length", "answer"}}; the last three have
 * a value for each model. With {@code -Dtaught=true} it measures teams after a teaching only; with {@code -Daim=true} it does so on ten halvings, and fails where their mean misses the aim. It learns from one half, which {@code -Dseed} draws, or {@code -Dlessons} of it, and routes the other. No gate sees a failure, but where answers can be compared: there one sees a reply without an answer, and a second opinion what differs.
 */
final class RoutingBench {

    /**
     * @param length of question and answer, by which a call is paid
     * @param answer empty where it is not known
     */
    private record Asked(String question, List<Boolean> right, List<Integer> length, List<String> answer) {}

    /** @param model whose answer was taken */
    private record Routed(int model, List<Integer> called) {}

    /**
     * @param lost points beside the best model
     * @param millis that routing takes at the 99th percentile
     */
    private record Figures(double cost, double lost, double millis) {}

    private static final double[] GAINS = {0.3, 0.2, 0.15, 0.12, 0.1, 0.05, 0.02};

    private static final double[] LOSSES = {0.01, 0.02, 0.04};

    private static final int MOST_TOKENS = 4_096;

    /** The aim: a quarter of the dearest model's cost, at two points less than the best, and a millisecond. */
    private static final Figures AIM = new Figures(0.25, 2, 1);

    private static final int HALVINGS = 10;

    private final double[] prices;
    private final List<Asked> lessons;
    private final List<Asked> unseen;

    private RoutingBench(double[] prices, List<Asked> all) {
        this.prices = prices;
        this.lessons = all.subList(0, Math.min(all.size() / 2, Integer.getInteger("lessons", Integer.MAX_VALUE)));
        this.unseen = all.subList(all.size() / 2, all.size());
    }

    public static void main(String[] args) throws IOException {
        ObjectMapper json = new ObjectMapper();
        List<Asked> all = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of(args[0]))) all.add(json.readValue(line, Asked.class));
        double[] prices =
                Arrays.stream(args).skip(1).mapToDouble(Double::parseDouble).toArray();
        if (Boolean.getBoolean("aim")) requireAim(prices, all);
        else halved(prices, all, Long.getLong("seed", 1)).run();
    }

    private static RoutingBench halved(double[] prices, List<Asked> all, long seed) {
        List<Asked> mixed = new ArrayList<>(all);
        Collections.shuffle(mixed, new Random(seed));
        return new RoutingBench(prices, mixed);
    }

    /** One halving is off by up to three points, so only the mean can be held to the aim. */
    private static void requireAim(double[] prices, List<Asked> all) {
        double cost = 0;
        double lost = 0;
        double millis = 0;
        for (int seed = 1; seed <= HALVINGS; seed++) {
            Figures one = halved(prices, all, seed).route("loss = " + AIM.lost / 100, Outcome.WRONG, true);
            cost += one.cost / HALVINGS;
            lost += one.lost / HALVINGS;
            millis += one.millis / HALVINGS;
        }
        System.out.printf(
                "in the mean a cost of %.3f, at %.2f points less than the best model; routing took %.2f ms at 99 %%%n",
                cost, lost, millis);
        if (!(cost <= AIM.cost && lost <= AIM.lost && millis <= AIM.millis))
            throw new AssertionError("the aim is missed: " + AIM);
    }

    private List<Routed> always(int model) {
        return Collections.nCopies(unseen.size(), new Routed(model, List.of(model)));
    }

    private void run() {
        System.out.printf("%d unseen questions; each model alone, cost and right:", unseen.size());
        for (int model = 0; model < prices.length; model++)
            System.out.printf(" %.2f, %.1f %%;", cost(always(model)), right(always(model)));
        System.out.printf(
                "%nsetting | answered by each model | escalated | cost | right | misrouted: too low, too high | routing p50, p99 in us%n");
        route("rule = likeliest", Outcome.WRONG, false);
        if (lessons.stream().anyMatch(one -> !isBlank(one, 0))) {
            System.out.println("for teams after `models teach`:");
            for (double loss : LOSSES) route("loss = " + loss, Outcome.WRONG, true);
            if (Boolean.getBoolean("taught")) return;
            System.out.println("by a fixed gain:");
        }
        for (double gain : GAINS) route("gain = " + gain, Outcome.WRONG, false);
        if (prices.length > 2) {
            System.out.println("where answers can be compared, as those of a team are:");
            for (double gain : GAINS) route("gain = " + gain, Outcome.WRONG, true);
        }
        System.out.println("by a threshold alone, as where the gate had seen every failure that was learned from:");
        for (double confidence : new double[] {0.5, 0.6, 0.7, 0.8, 0.9})
            route("confidence = " + confidence, Outcome.REFUSED, false);
    }

    private Router taught(ScriptedServers world, String setting, Outcome failure) {
        boolean taught = setting.startsWith("loss");
        String servers = IntStream.range(0, prices.length)
                .mapToObj(model ->
                        "{ name = m%d, url = \"http://m%d/v1\", billions = %s, price = %s, watts = 0, context = 32000 }"
                                .formatted(model, model, prices[model], prices[model]))
                .collect(Collectors.joining(", ", "servers = [", "]\n"));
        Router router = world.router(servers + "router." + setting);
        Rehearsal rehearsal = router.rehearsal();
        for (Asked one : lessons)
            if (taught) {
                Map<String, Attempt> attempts = attempts(world, router, one);
                attempts.forEach(
                        (model, attempt) -> router.learn(model, one.question, ModelRequest.USUAL, attempt.outcome()));
                rehearsal.add(new Prompt("", one.question), one.question, attempts);
            } else
                for (int model = 0; model < prices.length; model++)
                    router.learn(
                            "m" + model,
                            one.question,
                            ModelRequest.USUAL,
                            one.right.get(model) ? Outcome.GOOD : failure);
        rehearsal.curve().ifPresent(router::goBy);
        return router;
    }

    /** As {@code ./darm models teach} has them. */
    private Map<String, Attempt> attempts(ScriptedServers world, Router router, Asked one) {
        serve(world, one);
        Map<String, Attempt> attempts = new TreeMap<>();
        for (RouterCore.Known known : router.known()) {
            Purse purse = purse(world);
            Completion said = router.ask(known.model(), new Prompt("", one.question), MOST_TOKENS, purse)
                    .toCompletableFuture()
                    .join();
            int model = number(said.model());
            Outcome outcome =
                    one.right.get(model) ? Outcome.GOOD : isBlank(one, model) ? Outcome.REFUSED : Outcome.WRONG;
            attempts.put(
                    known.model().name(),
                    new Attempt(outcome, one.answer.get(model), said, purse.passed(), purse.spent()));
        }
        return attempts;
    }

    /** Each reply is as long as it was, which the router learns only by calling. */
    private void serve(ScriptedServers world, Asked one) {
        world.calls.clear();
        for (int model = 0; model < prices.length; model++) {
            String reply = "x".repeat(Math.clamp(one.length.get(model) - one.question.length(), 1, 4 * MOST_TOKENS));
            world.serve("m" + model, call -> reply);
        }
    }

    private static Purse purse(ScriptedServers world) {
        return new Purse(new Budget(1_000_000, 40, 1e6, Duration.ofMinutes(1)), world::nanoTime);
    }

    private static boolean isBlank(Asked one, int model) {
        return one.answer.get(model).isEmpty();
    }

    private static int number(String model) {
        return Integer.parseInt(model.substring(1));
    }

    private Figures route(String setting, Outcome failure, boolean compared) {
        ScriptedServers world = new ScriptedServers();
        Router router = taught(world, setting, failure);
        List<Routed> routed = new ArrayList<>();
        long[] nanos = new long[unseen.size()];
        int low = 0;
        int high = 0;
        for (Asked one : unseen) {
            serve(world, one);
            Purse purse = purse(world);
            ModelRequest request = new ModelRequest(
                    new Prompt("", one.question),
                    one.question,
                    ModelRequest.USUAL,
                    Grade.TINY,
                    MOST_TOKENS,
                    purse,
                    said -> !compared || !isBlank(one, number(said.model())),
                    true);
            if (compared) request = request.comparedBy(said -> Optional.of(one.answer.get(number(said.model()))));
            long from = System.nanoTime();
            router.route(request);
            nanos[routed.size()] = System.nanoTime() - from;
            int model =
                    number(router.generate(request).toCompletableFuture().join().model());
            routed.add(new Routed(
                    model, world.hosts().stream().map(RoutingBench::number).toList()));
            if (!one.right.get(model) && beside(model, one.right.lastIndexOf(true)) > 0) low++;
            if (beside(model, one.right.indexOf(true)) < 0) high++;
        }
        Arrays.sort(nanos);
        System.out.printf(
                "%s | %s | %.0f %% | %.2f | %.1f %% | %.1f %%, %.1f %% | %d, %d%n",
                setting,
                IntStream.range(0, prices.length)
                        .mapToObj(model -> "%.0f %%"
                                .formatted(percent(routed.stream()
                                        .filter(one -> one.model == model)
                                        .count())))
                        .collect(Collectors.joining(", ")),
                percent(routed.stream()
                        .filter(one -> Collections.max(one.called) > one.called.getFirst())
                        .count()),
                cost(routed),
                right(routed),
                percent(low),
                percent(high),
                nanos[nanos.length / 2] / 1000,
                nanos[nanos.length * 99 / 100] / 1000);
        double best = IntStream.range(0, prices.length)
                .mapToDouble(model -> right(always(model)))
                .max()
                .orElseThrow();
        return new Figures(cost(routed), best - right(routed), nanos[nanos.length * 99 / 100] / 1e6);
    }

    /** How the grade of {@code other} compares with that of {@code model}, where a price stands for a size; 0 where there is no other. */
    private int beside(int model, int other) {
        return other < 0 ? 0 : Grade.of(prices[other]).compareTo(Grade.of(prices[model]));
    }

    /** Of all calls, beside always asking the dearest. */
    private double cost(List<Routed> routed) {
        double paid = 0;
        double most = 0;
        for (int at = 0; at < routed.size(); at++) {
            for (int model : routed.get(at).called)
                paid += prices[model] * unseen.get(at).length.get(model);
            most += prices[prices.length - 1] * unseen.get(at).length.getLast();
        }
        return paid / most;
    }

    private double right(List<Routed> routed) {
        return percent(IntStream.range(0, routed.size())
                .filter(at -> unseen.get(at).right.get(routed.get(at).model))
                .count());
    }

    private double percent(long count) {
        return 100.0 * count / unseen.size();
    }
}
